using NomadNodes.Errors;

namespace NomadNodes.Storage;

/// <summary>
/// The exception that is thrown when the state cannot be read or saved. The message is for the operator of the server. It contains the
/// error, the file and a solution.
/// </summary>
public sealed class StorageException(string message, Exception? inner = null) : ServerFaultException(message, inner)
{
    internal override ApiError Error => Response;

    /// <summary>Gets what the clients are told.</summary>
    internal ApiError Response { get; init; } = RequestErrors.NotSaved;

    /// <summary>Gets whether the error is in the stored data, and not in the choice of the directory.</summary>
    internal bool IsOfContent { get; init; }
}
