using System.Text;
using NomadNodes.Errors;
using NomadNodes.Filtering;
using NomadNodes.Model;

namespace NomadNodes.Variables;

/// <summary>The errors of the endpoints of variables.</summary>
internal static class VariableErrors
{
    /// <summary>Nomad: the status is 400, but almost all other endpoints return 405.</summary>
    public static readonly ApiError InvalidMethod = new(400, "Invalid method");

    public static readonly ApiError MissingPath = new(400, "missing variable path");

    public static readonly ApiError MissingItems = new(400, "variable missing required Items object");

    public static readonly ApiError NotFound = new(404, "variable not found");

    public static readonly ApiError ReservedPath =
        Rejected(
            "only paths at \"nomad/jobs\" or \"nomad/job-templates\" and below are valid paths under the top-level \"nomad\" directory");

    public static readonly ApiError ReservedRoot = Rejected(
        "\"nomad\" is a reserved top-level directory path, but you may write variables to \"nomad/jobs\", \"nomad/job-templates\", "
        + "\"nomad/sentinel\", or below");

    public static readonly ApiError ReservedTemplatePath = Rejected(
        "\"nomad/job-templates\" is a reserved directory path, but you may write variables at the level below it, for example, "
        + "\"nomad/job-templates/template-name\"");

    public static readonly ApiError WildcardNamespace = Rejected("can not target wildcard (\"*\")namespace");

    public static readonly ApiError TooLarge = Rejected("variables are limited to 64KiB in total size");

    /// <summary>Nomad: the text is the JSON of the variable.</summary>
    public static ApiError Conflict(Variable stored) => new(409, Encoding.UTF8.GetString(WireBytes.Of(stored))) { IsRecord = true };

    public static ApiError BadCheckIndex(string reason) => new(400, "can not parse cas: " + reason);

    public static ApiError InvalidPath(string path) => Rejected("invalid path " + GoText.Quote(path));

    // Nomad: the text contains the status code of the inner error.
    private static ApiError Rejected(string text) => new(400, "RPC Error:: 400," + text);
}
