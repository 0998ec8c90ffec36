using System.Text.Json;

namespace NomadNodes.Testing.Tests.Past;

/// <summary>
/// The objects of a cluster by labels such as <c>node web-1</c>, <c>pool gpu</c> and <c>job team/web</c>. An agent belongs to its node,
/// and an allocation to its job.
/// </summary>
internal sealed class ClusterPicture(ILookup<string, string> objects)
{
    // A node also changes with its heartbeats and its allocations, and a pool gets its hash in a restore.
    private static readonly string[] Volatile = ["ModifyIndex", "LastAllocUpdateIndex", "StatusUpdatedAt", "Hash"];

    private ILookup<string, string> Objects => objects;

    public static async Task<ClusterPicture> TakeAsync(NomadServer nomad)
    {
        using var document = JsonDocument.Parse(await nomad.State.ExportAsync());
        var state = document.RootElement;
        List<(string Label, string Text)> found =
        [
            .. ListOf(state, "NodePools").Select(pool => ($"pool {pool.GetProperty("Name")}", LastingFieldsOf(pool))),
            .. ListOf(state, "Jobs").Select(job => (JobLabel(job, "ID"), job.GetRawText())),
            .. ListOf(state, "Allocs").Select(allocation => (JobLabel(allocation, "JobID"), allocation.GetRawText())),
            .. ListOf(state.GetProperty("ACL"), "Tokens").Select(token => ($"token {token.GetProperty("Name")}", token.GetRawText())),
            .. ListOf(state.GetProperty("ACL"), "Policies").Select(policy => ($"policy {policy.GetProperty("Name")}", policy.GetRawText())),
        ];
        foreach (var node in ListOf(state, "Nodes"))
        {
            var agent = await nomad.Nodes.AgentAsync(node.GetProperty("ID").GetString()!);
            found.Add(($"node {agent.Name}", $"{LastingFieldsOf(node)} {agent with { LastHeartbeat = null }}"));
        }

        return new ClusterPicture(found.ToLookup(one => one.Label, one => one.Text));
    }

    /// <summary>Gets the labels of the objects that were added, changed or removed.</summary>
    public IEnumerable<string> DifferencesFrom(ClusterPicture earlier) => Objects.Concat(earlier.Objects)
        .Select(group => group.Key)
        .Distinct()
        .Where(label => !Objects[label].ToHashSet().SetEquals(earlier.Objects[label]));

    private static string LastingFieldsOf(JsonElement owner) =>
        string.Join(',', owner.EnumerateObject().Where(field => !Volatile.Contains(field.Name)));

    private static string JobLabel(JsonElement owner, string idField) =>
        $"job {owner.GetProperty("Namespace")}/{owner.GetProperty(idField)}";

    private static List<JsonElement> ListOf(JsonElement parent, string name) =>
        parent.TryGetProperty(name, out var list) && list.ValueKind is JsonValueKind.Array ? [.. list.EnumerateArray()] : [];
}
