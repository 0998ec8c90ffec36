using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.Nodes;

namespace NomadNodes.Allocations;

/// <summary>
/// The endpoint for the files of an allocation. There are only folders, because simulated tasks do not write files. See
/// https://developer.hashicorp.com/nomad/api-docs/client.
/// </summary>
internal static class FileSystemEndpoints
{
    private static readonly Dictionary<string, FileAction> Actions = new()
    {
        ["ls"] = new(NamespaceCapability.ReadFs, List),
        ["stat"] = new(NamespaceCapability.ReadFs, Describe) { Validate = ValidatePath },
        ["cat"] = new(NamespaceCapability.ReadFs, NoFile) { Validate = ValidatePath, ErrorOf = FileSystemErrors.AsContent },
        ["readat"] = new(NamespaceCapability.ReadFs, NoFile) { Validate = ValidatePath, ErrorOf = FileSystemErrors.AsContent },
        ["stream"] = new(NamespaceCapability.ReadFs, NoFileToStream) { Validate = ValidatePath, ErrorOf = FileSystemErrors.OfStream },
        ["logs"] = new(NamespaceCapability.ReadLogs | NamespaceCapability.ReadFs, static (_, _) => Response.Empty)
        {
            Validate = ValidateLog,
            ErrorOf = FileSystemErrors.OfStream,
        },
    };

    public static void MapFileSystem(this RouteGroupBuilder v1)
    {
        var group = v1.MapGroup("").WithTags("Clients");
        group.Map("/client/fs/{id}", Read).WithMetadata(CrossOrigin.Reads).Describe(() => FileSystemDocs.Read);
    }

    /// <summary>Nomad: the path consists of an action, a slash and the ID of the allocation.</summary>
    private static Response Read(string id, UncheckedReadRequest request, NodeClientFinder finder)
    {
        if (!Actions.TryGetValue(id.Split('/', 2)[0], out var action))
        {
            return FileSystemErrors.NoSuchAction;
        }

        if (request.ParameterError is { } malformed)
        {
            return malformed;
        }

        var allocationId = id.Split('/', 2) is [_, var rest] ? rest : "";
        if ((allocationId.Length == 0 ? FileSystemErrors.NoAllocation : action.Validate(request)) is { } invalid)
        {
            return invalid;
        }

        if (!request.ReachAllocation(finder, allocationId, action.Capabilities).Succeeded(out var alloc, out var error)
            || !action.Read(request, alloc).Succeeded(out var response, out error))
        {
            return action.ErrorOf(error);
        }

        return response;
    }

    private static ApiError? ValidateLog(ReadRequest request)
    {
        if (request.Query.Get("task").Length == 0)
        {
            return FileSystemErrors.NoTask;
        }

        return request.Query.Get("type") is "stdout" or "stderr" ? null : FileSystemErrors.NoLogType;
    }

    private static ApiError? ValidatePath(ReadRequest request) => request.Query.Get("path").Length == 0 ? FileSystemErrors.NoPath : null;

    private static Outcome<Response> List(ReadRequest request, Allocation alloc)
    {
        if (AllocationFolders.Find(alloc, PathOf(request)) is not { } folders)
        {
            return NoFile(request, alloc);
        }

        return Response.Json(WireBytes.Of((Folders: folders, Time: alloc.CreateTime), static (w, list) =>
        {
            w.BeginArray();
            foreach (var folder in list.Folders)
            {
                WriteFolder(w, (folder, list.Time));
            }

            w.EndArray();
        }));
    }

    private static Outcome<Response> Describe(ReadRequest request, Allocation alloc) =>
        AllocationFolders.Find(alloc, PathOf(request)) is null
            ? NoFile(request, alloc)
            : Response.Json(WireBytes.Of((AllocationFolders.NameOf(alloc, PathOf(request)), alloc.CreateTime), WriteFolder));

    private static Outcome<Response> NoFile(ReadRequest request, Allocation alloc) => FileSystemErrors.NoFile(PathOf(request));

    private static Outcome<Response> NoFileToStream(ReadRequest request, Allocation alloc) =>
        FileSystemErrors.NoFileToStream(PathOf(request));

    private static void WriteFolder(GoWriter w, (string Name, long Time) folder)
    {
        w.BeginObject();
        w.Member("Name"u8, folder.Name);
        w.Member("IsDir"u8, true);
        w.Member("Size"u8, 4096L);
        w.Member("FileMode"u8, "drwxrwxrwx");
        w.Member("ModTime"u8, Timestamp.FromUnixNanoseconds(folder.Time));
        w.Member("ContentType"u8, "");
        w.EndObject();
    }

    private static string PathOf(ReadRequest request) => request.Query.Get("path") is { Length: > 0 } path ? path : "/";

    /// <param name="Capabilities">The caller needs one of them in the namespace of the allocation.</param>
    /// <param name="Read">Returns the response or an error.</param>
    private sealed record FileAction(NamespaceCapability Capabilities, Func<ReadRequest, Allocation, Outcome<Response>> Read)
    {
        /// <summary>Gets a function that validates the parameters. It returns null if they are valid.</summary>
        public Func<ReadRequest, ApiError?> Validate { get; init; } = static _ => null;

        /// <summary>Nomad: each action returns errors in a different form.</summary>
        public Func<ApiError, ApiError> ErrorOf { get; init; } = static error => error;
    }
}

/// <summary>The folders that a client creates for an allocation. Simulated tasks do not write files into them.</summary>
internal static class AllocationFolders
{
    private const string Shared = "alloc";

    private static readonly string[] OfAllocation = ["data", "logs", "tmp"];

    private static readonly string[] OfTask = ["local", "private", "secrets", "tmp"];

    /// <summary>Lists the names of the folders in a folder. Returns null if the folder does not exist.</summary>
    public static IReadOnlyList<string>? Find(Allocation alloc, string path)
    {
        var names = NamesOf(path);
        if (names.Length == 0)
        {
            return [Shared, .. TasksOf(alloc)];
        }

        var inside = names[0] == Shared ? OfAllocation : TasksOf(alloc).Contains(names[0]) ? OfTask : null;
        return names.Length == 1 || inside is null ? inside : names.Length == 2 && inside.Contains(names[1]) ? [] : null;
    }

    /// <summary>Gets the name of a folder. The name of the root is the ID of the allocation.</summary>
    public static string NameOf(Allocation alloc, string path) => NamesOf(path) is [.., var last] ? last : alloc.ID;

    private static string[] NamesOf(string path) => [.. path.Split('/').Where(name => name is not ("" or "."))];

    private static IEnumerable<string> TasksOf(Allocation alloc) =>
        alloc.AllocatedResources?.Tasks?.Keys.Order(StringComparer.Ordinal) ?? Enumerable.Empty<string>();
}
