using System.Text.Json.Nodes;
using NomadNodes.Model;

namespace NomadNodes.Cli.Export;

/// <summary>Describes the version of the exported cluster, which a seed does not contain.</summary>
internal static class RemoteVersion
{
    /// <summary>Gets the sentences for the summary, with a space before them.</summary>
    /// <param name="suitsRehearsal">Whether the seed has the allocations that a rehearsal needs.</param>
    public static async Task<string> DescribeAsync(RemoteCluster cluster, bool suitsRehearsal)
    {
        if (await FindAsync(cluster) is not { } text)
        {
            return " The cluster did not report its version.";
        }

        var advice = EmulatedVersion.Parse(text) switch
        {
            { Api: ApiVersion.Default } => "",
            not null when suitsRehearsal => $" Start the server with --NomadVersion {text}. Pass that to nomadnodes rehearse too.",
            not null => $" Start the server with --NomadVersion {text}.",
            null when EmulatedVersion.NeighboursOf(text) is var (older, newer) =>
                $" The nearest values of --NomadVersion are {older} and {newer}.",
            null => " NomadNodes does not emulate this version.",
        };
        return $" The cluster runs Nomad {text}.{advice}";
    }

    // Unlike /v1/agent/self, the members need only the permission that the nodes need.
    private static async Task<string?> FindAsync(RemoteCluster cluster)
    {
        try
        {
            var (list, _) = await cluster.FindAsync("/v1/agent/members");
            var members = (list?["Members"] as JsonArray ?? []).OfType<JsonObject>().ToList();
            var name = $"{list?["ServerName"]}.{list?["ServerRegion"]}";
            var own = members.Find(member => member["Name"]?.ToString() == name) ?? members.FirstOrDefault();
            return (own?["Tags"] as JsonObject)?["build"]?.ToString() is { Length: > 0 } build ? build : null;
        }
        catch (ExportException)
        {
            // The version is optional for a seed, so the error is ignored.
            return null;
        }
    }
}
