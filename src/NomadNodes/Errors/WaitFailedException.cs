namespace NomadNodes.Errors;

/// <summary>Ends a request whose wait has failed: a query that has lost its leader, or a write that a reset has overtaken.</summary>
internal sealed class WaitFailedException(ApiError error) : Exception(error.Text)
{
    public ApiError Error => error;
}
