namespace NomadNodes.Errors;

/// <summary>Ends a blocking query with an error while it waits. The exception is expected and is not logged.</summary>
internal sealed class WaitFailedException(ApiError error) : Exception(error.Text)
{
    public ApiError Error => error;
}
