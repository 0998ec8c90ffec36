using NomadNodes.State;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>A blocking query that has begun to wait.</summary>
internal sealed class BlockedReader
{
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(30);

    private BlockedReader(Task<string> response) => Response = response.WaitAsync(MaxWait);

    public Task<string> Response { get; }

    /// <param name="server">Whose only reader this is.</param>
    /// <param name="path">Without index and wait.</param>
    /// <param name="index">An index that is not below that of the current response, so that the reader waits.</param>
    public static async Task<BlockedReader> StartAsync(TestServer server, string path, ulong index)
    {
        var runs = server.App.Cluster.Get<BlockingQuery>().Runs;
        var reader = new BlockedReader(server.Client.GetStringAsync($"{path}{(path.Contains('?') ? '&' : '?')}index={index}&wait=300s"));
        await WaitForRunsAsync(server, runs + 1);
        return reader;
    }

    /// <summary>Waits until queries have run a number of times. It polls, because there is no notification.</summary>
    public static Task WaitForRunsAsync(TestServer server, long runs) => Task.Run(() =>
        Assert.True(SpinWait.SpinUntil(() => server.App.Cluster.Get<BlockingQuery>().Runs >= runs, MaxWait), "The query did not run."));
}
