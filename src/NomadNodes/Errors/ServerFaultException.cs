namespace NomadNodes.Errors;

/// <summary>An error in the environment of the server, such as a full disk. It has a text for clients.</summary>
public abstract class ServerFaultException(string message, Exception? inner) : Exception(message, inner)
{
    /// <summary>Gets the error that the API returns. The message of the exception is for the operator of the server.</summary>
    internal abstract ApiError Error { get; }
}
