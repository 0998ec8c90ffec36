using System.Text;
using Microsoft.AspNetCore.Http;
using NomadNodes.Settings;

namespace NomadNodes.Hosting;

/// <summary>Runs a job on a temporary cluster. After that, the first job of a user does not wait for the compiler.</summary>
internal static class FirstJob
{
    private static readonly (string Method, string Path, string Body)[] Requests =
    [
        (HttpMethods.Post, "/_emulator/nodes/scale", """{"Count": 1}"""),
        (
            HttpMethods.Put,
            "/v1/jobs",
            """{"Job": {"ID": "j", "Name": "j", "Datacenters": ["*"], "TaskGroups": [{"Name": "g", "Count": 1, "Tasks": [{"Name": "t", "Driver": "docker", "Config": {"image": "i"}, "Resources": {"CPU": 50, "MemoryMB": 32}}]}]}}"""),
        (HttpMethods.Get, "/v1/job/j/allocations", ""),
        (HttpMethods.Get, "/v1/nodes", ""),
        (HttpMethods.Get, "/v1/job/j", ""),
        (HttpMethods.Post, "/v1/job/j/scale", """{"Count": 1, "Target": {"Group": "g"}}"""),
    ];

    /// <summary>Gets how long the job waits for the first response of the server.</summary>
    internal static TimeSpan LongestDelay => TimeSpan.FromMilliseconds(100);

    /// <param name="services">The services of the server.</param>
    /// <param name="settings">The settings of the server.</param>
    /// <param name="clusters">Creates the temporary cluster.</param>
    /// <param name="stopping">Ends the run before its next request.</param>
    /// <returns>The number of allocations that were placed.</returns>
    internal static async Task<int> RunAsync(
        ServerServices services, ServerSettings settings, ClusterDirectory clusters, CancellationToken stopping)
    {
        await using var cluster = await clusters.OpenTemporaryAsync(DateTimeOffset.UnixEpoch);
        var pipeline = new ClusterPipeline(services, settings, cluster, clusters);
        foreach (var (method, path, body) in Requests)
        {
            if (stopping.IsCancellationRequested)
            {
                break;
            }

            await pipeline.HandleQuietlyAsync(method, path, Encoding.UTF8.GetBytes(body));
            await cluster.SettleAsync(stopping);
        }

        var placed = cluster.Store.Current.Allocs.Count;
        cluster.EndWaits();
        return placed;
    }
}
