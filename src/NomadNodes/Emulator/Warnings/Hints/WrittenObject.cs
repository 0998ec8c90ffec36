using NomadNodes.Emulator.Journal;
using NomadNodes.Emulator.Requests;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Emulator.Warnings;

/// <summary>An object that a client has changed. It knows which reads show the change.</summary>
/// <param name="Path">The decoded path that reads the object.</param>
/// <param name="Id">The ID or the name, with which a prefix is compared.</param>
/// <param name="Namespace">The namespace, or null if the object has none.</param>
/// <param name="Lists">The paths of the lists that contain it.</param>
internal sealed record WrittenObject(string Path, string Id, string? Namespace, IReadOnlyList<string> Lists)
{
    private const string AllPools = "/v1/node/pool/all";

    private static readonly JsonPointer Name = JsonPointer.Parse("/Name")!;

    // The objects that a WriteRecord does not have: the start of their paths, and their list.
    private static readonly (string Start, string List)[] Others =
    [
        ("/v1/var", "/v1/vars"),
        ("/v1/namespace", "/v1/namespaces"),
        ("/v1/acl/policy", "/v1/acl/policies"),
        ("/v1/acl/token", "/v1/acl/tokens"),
        ("/v1/acl/role", "/v1/acl/roles"),
        ("/v1/acl/auth-method", "/v1/acl/auth-methods"),
        ("/v1/acl/binding-rule", "/v1/acl/binding-rules"),
    ];

    /// <summary>Gets the node before and after the change, for filters. A filtered list of other objects proves nothing.</summary>
    private List<Node> Nodes { get; init; } = [];

    private bool IsNew { get; init; }

    /// <summary>Gets the nodes, node pools and jobs of a write. Its request can name them in its body, or not at all.</summary>
    public static IEnumerable<WrittenObject> AllOf(WriteRecord write) =>
    [
        .. write.Nodes.Select(edit => Of([.. new[] { edit.Before, edit.After }.OfType<Node>()])),
        .. write.Pools.Select(edit => Of((edit.After ?? edit.Before)!) with { IsNew = edit.Before is null }),
        // A new status alone is a side effect, such as that of a purged node.
        .. write.Jobs
            .Where(edit => edit.Before?.JobModifyIndex != edit.After?.JobModifyIndex)
            .Select(edit => Of((edit.After ?? edit.Before)!) with { IsNew = edit.Before is null }),
    ];

    /// <summary>Gets the object that the request of a write names.</summary>
    public static WrittenObject Of(ClientExchange exchange)
    {
        var (path, query) = (PathOf(exchange.Request), GoQuery.Parse(exchange.Request.Target));
        var (start, list) = Array.Find(Others, one => exchange.Request.Route == one.Start || exchange.Request.Route == $"{one.Start}/:id");
        if (start is null)
        {
            return new WrittenObject(path, "", NamespaceOf(query), []);
        }

        var id = path.Length > start.Length + 1 ? path[(start.Length + 1)..] : JournalBody.Of(exchange.Body).Find(Name).Text ?? "";
        return new WrittenObject($"{start}/{id}", id, list is "/v1/vars" ? NamespaceOf(query) : null, [list]);
    }

    public static string PathOf(ClassifiedRequest request)
    {
        var path = Uri.UnescapeDataString(RawTarget.Path(request.Target));
        return request.Route is "/v1/node/:id" ? path.ToLowerInvariant() : path;
    }

    /// <summary>Checks whether a read is that of the object, or of a list with it.</summary>
    /// <param name="path">The result of <see cref="PathOf"/>.</param>
    public bool IsShownBy(string path, in GoQuery query, ApiVersion version) =>
        (path == Path || (Lists.Contains(path) && IsSelected(query, version))) && IsInNamespace(query);

    /// <summary>Checks whether a read is that of a part of a new object, such as the summary of a job.</summary>
    public bool HasPart(string path, string route, in GoQuery query) =>
        IsNew && route.Split(":id") is [_, [_, ..] part] && path == Path + part && IsInNamespace(query);

    private static WrittenObject Of(List<Node> states)
    {
        var node = states[^1];
        return new($"/v1/node/{node.ID}", node.ID, null, ["/v1/nodes", $"{AllPools}/nodes", $"/v1/node/pool/{node.NodePool}/nodes"])
        {
            Nodes = states,
        };
    }

    private static WrittenObject Of(NodePool pool) => new($"/v1/node/pool/{pool.Name}", pool.Name, null, ["/v1/node/pools"]);

    private static WrittenObject Of(Job job) => new(
        $"/v1/job/{job.ID}",
        job.ID,
        job.Namespace,
        ["/v1/jobs", "/v1/jobs/statuses", $"{AllPools}/jobs", $"/v1/node/pool/{job.NodePool}/jobs"]);

    private static string NamespaceOf(in GoQuery query) => query.Get("namespace") is { Length: > 0 } name ? name : "default";

    private bool IsInNamespace(in GoQuery query) => Namespace is null || NamespaceOf(query) is "*" || NamespaceOf(query) == Namespace;

    private bool IsSelected(in GoQuery query, ApiVersion version)
    {
        var text = query.Get("filter");
        return Id.StartsWith(query.Get("prefix"), StringComparison.Ordinal) && (text.Length == 0 || HasNodeFor(text, version));
    }

    private bool HasNodeFor(string text, ApiVersion version) =>
        Nodes.Count > 0
        && RowFilter<Node>.Create(text, version, NodeFilterType.In, OlderRecords.In).Succeeded(out var filter, out _)
        && Nodes.Any(node => filter.Matches(node, out _));
}
