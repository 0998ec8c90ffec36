using System.Collections.Concurrent;
using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.Tests.Simulation;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Processes;

/// <summary>The server is killed while clients write, again and again, over one data directory. A round is one kill.</summary>
public sealed class CrashTests : IDisposable
{
    private const int Writers = 4;
    private const int WritesBeforeTheKill = 60;

    private readonly AgentDirectory _directory = new();

    [Theory]
    [InlineData(1)]
    [InlineData(3, Traits = ["Level", "Landing"])]
    public async Task EveryAcknowledgedWrite_IsThere_AfterAKill(int rounds)
    {
        var acknowledged = new ConcurrentDictionary<string, ulong>();
        var kills = Histories.Seeds(rounds).ToList();
        foreach (var round in kills)
        {
            using var agent = await AgentProcess.StartAsync(_directory, "--Seed", "empty");
            await AssertKeptAsync(agent, acknowledged);
            await WriteUntilKilledAsync(agent, round, acknowledged);
        }

        using var last = await AgentProcess.StartAsync(_directory);
        await AssertKeptAsync(last, acknowledged);
        Assert.InRange(acknowledged.Count, kills.Count * WritesBeforeTheKill, int.MaxValue);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(3, Traits = ["Level", "Landing"])]
    public async Task RandomHistories_KeepToTheRules_AfterEachKill(int rounds)
    {
        foreach (var seed in Histories.Seeds(rounds))
        {
            using (var agent = await AgentProcess.StartAsync(_directory, "--Seed", "empty", "--Clock:Mode", "manual"))
            {
                await Task.WhenAll(PlayUntilKilledAsync(agent, seed), PlayUntilKilledAsync(agent, -seed));
                await agent.EndAsync();
            }

            await using var server = await TestServer.StartAsync(settings => settings with
            {
                Data = new DataSettings { Directory = _directory.Data },
                Clock = new ClockSettings { Mode = ClockMode.Manual },
            });
            await server.Cluster.Lifecycle.SettleAsync(CancellationToken.None);
            SettledState.Check(server.Cluster.Store.Current, server.Cluster.Get<ClockDriver>().Clock.GetUtcNow());
        }
    }

    public void Dispose() => _directory.Dispose();

    private static async Task PlayUntilKilledAsync(AgentProcess agent, int seed)
    {
        using var client = agent.CreateClient();
        var left = new Random(seed).Next(20, 120);
        var history = new HttpHistory(client, seed, () =>
        {
            if (--left == 0)
            {
                agent.Kill();
            }
        });
        await Assert.ThrowsAnyAsync<HttpRequestException>(() => history.PlayAsync(int.MaxValue));
    }

    private static async Task AssertKeptAsync(AgentProcess agent, IReadOnlyDictionary<string, ulong> acknowledged)
    {
        using var client = agent.CreateClient();
        var found = await client.GetNodesAsync();
        var next = await client.PutNodesAsync($"after-restart-{Guid.NewGuid()}");

        Assert.All(acknowledged, write => Assert.Equal(write.Value, found[write.Key]));
        Assert.True(acknowledged.Values.All(index => index < next), "The index went back.");
        Assert.True(found.Values.All(index => index < next), "The index is behind what is stored.");
    }

    private static async Task WriteUntilKilledAsync(AgentProcess agent, int round, ConcurrentDictionary<string, ulong> acknowledged)
    {
        using var client = agent.CreateClient();
        var enough = acknowledged.Count + WritesBeforeTheKill;
        var writers = Enumerable.Range(0, Writers).Select(writer => Task.Run(async () =>
        {
            for (var number = 0; ; number++)
            {
                var name = $"{round}-{writer}-{number}";
                acknowledged[name] = await client.PutNodesAsync(name);
                // The others are in the middle of a write then.
                if (acknowledged.Count >= enough)
                {
                    agent.Kill();
                }
            }
        })).ToList();
        foreach (var writer in writers)
        {
            await Assert.ThrowsAnyAsync<HttpRequestException>(() => writer);
        }

        await agent.EndAsync();
    }
}
