using System.Text.Json.Nodes;
using NomadNodes.Model;

namespace NomadNodes.Cli.Export;

/// <summary>Describes the version of the exported cluster, which a seed does not contain.</summary>
/// <remarks>Nomad 1.9 stores other defaults, so on its copy an unchanged job file creates a version, and can repeat batch work.</remarks>
internal static class RemoteVersion
{
    private const string NotEmulated = " NomadNodes does not emulate this version.";

    /// <summary>Gets the sentences for the summary, with a space before them.</summary>
    /// <param name="suitsRehearsal">Whether the seed has the allocations that a rehearsal needs.</param>
    public static async Task<string> DescribeAsync(RemoteCluster cluster, bool suitsRehearsal)
    {
        var members = await FindMembersAsync(cluster);
        var suffix = HasMacJson(members) ? EmulatedVersion.MacSuffix : "";
        if (VersionIn(members) is not { } text)
        {
            return $" The cluster did not report its version.{(suffix.Length > 0 ? Recommend(EmulatedVersion.DefaultText) : "")}";
        }

        var advice = EmulatedVersion.Parse(text) switch
        {
            { Api: ApiVersion.Default } when suffix.Length == 0 => "",
            not null => Recommend(text),
            null when EmulatedVersion.NeighboursOf(text) is var (older, newer) =>
                $" The nearest values of --NomadVersion are {ValueFor(older)} and {ValueFor(newer)}.",
            null when suffix.Length == 0 => NotEmulated,
            null => $"{NotEmulated} --NomadVersion {ValueFor(EmulatedVersion.DefaultText)} gives only the same form of JSON.",
        };
        return $" The cluster runs Nomad {text}.{advice}";

        string ValueFor(string version) => EmulatedVersion.WithSuffix(version, suffix);

        string Recommend(string version) => $" Start the server with --NomadVersion {ValueFor(version)}."
            + (suitsRehearsal ? " Pass that to nomadnodes rehearse too." : "");
    }

    // Unlike /v1/agent/self, the members need only the permission that the nodes need.
    private static async Task<JsonObject?> FindMembersAsync(RemoteCluster cluster)
    {
        try
        {
            var (list, _) = await cluster.FindAsync("/v1/agent/members");
            return list as JsonObject;
        }
        catch (ExportException)
        {
            // The version is optional for a seed, so the error is ignored.
            return null;
        }
    }

    // Nomad: ServerName is the first field, unless the server sorts the fields.
    private static bool HasMacJson(JsonObject? list) => list?.IndexOf("ServerName") is 0;

    private static string? VersionIn(JsonObject? list)
    {
        var members = (list?["Members"] as JsonArray ?? []).OfType<JsonObject>().ToList();
        var name = $"{list?["ServerName"]}.{list?["ServerRegion"]}";
        var own = members.Find(member => member["Name"]?.ToString() == name) ?? members.FirstOrDefault();
        return (own?["Tags"] as JsonObject)?["build"]?.ToString() is { Length: > 0 } build ? build : null;
    }
}
