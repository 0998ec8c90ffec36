using NomadNodes.Errors;

namespace NomadNodes.Allocations;

/// <summary>The errors of the endpoint for the files of allocations.</summary>
internal static class FileSystemErrors
{
    public static readonly ApiError NoAllocation = new(400, "must provide a valid alloc id");

    public static readonly ApiError NoPath = new(400, "must provide a file name");

    public static readonly ApiError NoTask = new(400, "must provide task name");

    public static readonly ApiError NoLogType = new(400, "log type must be stdout or stderr");

    /// <summary>Nomad: an unknown action has the text for an invalid method, but another status.</summary>
    public static readonly ApiError NoSuchAction = new(404, "Invalid method");

    public static ApiError NoFile(string path) => new(404, $"stat {path}: no such file or directory");

    /// <summary>Nomad: a stream returns 400 for a missing file.</summary>
    public static ApiError NoFileToStream(string path) => new(400, NoFile(path).Text);

    /// <summary>Nomad: the response starts before the file is read, so the error text replaces the content.</summary>
    public static ApiError AsContent(ApiError error) => new(200, error.Text);

    /// <summary>Nomad: a stream returns 500 for a missing permission.</summary>
    public static ApiError OfStream(ApiError error) => error.Status == 403 ? new(500, error.Text) : error;
}
