using System.Net;
using Microsoft.Extensions.DependencyInjection;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.State;
using NomadNodes.Tests.State;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Simulation;

/// <summary>A defect of a component cannot make the server work for ever.</summary>
public sealed class NoProgressTests
{
    private const string Advance = "/_emulator/clock/advance";
    private const string Health = "/_emulator/health";
    private const string Stalled = $"The simulation makes no progress: its component 'looping' works on the node {TestServer.NodeId} again";

    [Theory]
    [InlineData("DELETE", $"/_emulator/node/{TestServer.NodeId}")]
    [InlineData("POST", "/_emulator/reset")]
    public async Task Loop_FailsTheAdvanceAndTheHealth_UntilItsCauseIsGone(string method, string path)
    {
        await using var server = await StartLoopingAsync(ClockMode.Manual);
        await server.RegisterAsync();

        var errors = await server.ErrorsAsync(HttpStatusCode.InternalServerError, "POST", Advance, """{"By": "1m"}""");
        var index = server.Index;
        await server.ErrorsAsync(HttpStatusCode.InternalServerError, "POST", Advance, """{"By": "1m"}""");
        var health = await server.SendAsync("GET", Health);

        Assert.StartsWith(Stalled, Assert.Single(errors), StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.ServiceUnavailable, health.Status);
        Assert.Contains(Stalled, health.Text, StringComparison.Ordinal);
        Assert.Equal(index, server.Index);
        Assert.Equal(1, (await server.SendOkAsync("GET", "/v1/nodes")).GetArrayLength());
        await server.SendOkAsync(method, path);
        await server.SendOkAsync("POST", Advance, """{"By": "1m"}""");
        await server.SendOkAsync("GET", Health);
    }

    [Fact]
    public async Task Loop_WithARunningClock_IsStopped()
    {
        await using var server = await StartLoopingAsync(ClockMode.Real);

        await server.RegisterAsync();

        var loop = server.Cluster.Get<SimulationLoop>();
        await Timeouts.WaitUntilAsync(() => loop.Failures.Any());
        Assert.StartsWith(Stalled, Assert.Single(loop.Failures), StringComparison.Ordinal);
    }

    [Fact]
    public async Task AlarmThatIsAlwaysDue_FailsTheAdvance()
    {
        await using var bench = new SimulationBench(new ScriptedComponent(context => new(StepResult.Until(context.Now))));
        await bench.InitializeAsync();

        await Assert.ThrowsAsync<NoProgressException>(() => bench.AdvanceAsync(TimeSpan.FromMinutes(1)));
    }

    [Fact]
    public async Task ChainOfNewObjects_FailsTheAdvance()
    {
        var number = 0;
        await using var bench = new SimulationBench(new ScriptedComponent(_ => new(StepResult.ActedOn("evaluation", ++number))));
        await bench.InitializeAsync();

        var error = await Assert.ThrowsAsync<NoProgressException>(() => bench.AdvanceAsync(TimeSpan.FromMinutes(1)));

        Assert.Contains($"the evaluation {number} ", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task StepsThatWritesCause_AreNoLoop_AlsoAtOneInstant()
    {
        var work = 0;
        await using var bench = new SimulationBench(
            new ScriptedComponent(_ => new(work > 0 && --work > 0 ? StepResult.ActedOn("node", 1) : StepResult.Idle)));
        await bench.InitializeAsync();

        for (var i = 0; i < 20; i++)
        {
            await bench.Store.PutAsync(1);
            await bench.SettleAsync();
            bench.Loop.Post(() => work = 200);
            await bench.SettleAsync();
        }

        Assert.Equal(0, work);
    }

    [Fact]
    public async Task ManyNodes_ThatGoDownAtOneInstant_AreNoLoop()
    {
        const int Count = 2000;
        await using var server = await TestServer.StartAsync(Manual);
        await server.SendOkAsync("POST", "/_emulator/nodes/scale", $$"""{"Count": {{Count}}}""");
        var (store, states) = (server.Cluster.Store, server.Cluster.Get<NodeAgentStates>());
        await store.WriteAsync(write => write.Nodes.Rows().Records().Count(node =>
        {
            states.SetSilent(UuidKey.Of(node.ID), true);
            return true;
        }));
        // After an election, all nodes have the same time for their next heartbeat.
        await server.SendOkAsync("POST", "/_emulator/election");

        await server.SendOkAsync("POST", Advance, """{"By": "1h"}""");

        var nodes = Tables.RecordsOf(store.Current.Nodes).ToList();
        Assert.Equal(Count, nodes.Count(node => node.Status == NodeStatus.Down));
        Assert.Single(nodes.Select(node => node.StatusUpdatedAt).Distinct());
    }

    [Theory]
    [InlineData("down", 0)]
    [InlineData("disconnected", 1)]
    public async Task TerminatedNode_ThatRegisteredAsUnavailable_IsWrittenAtMostOnce(string status, ulong writes)
    {
        await using var server = await TestServer.StartAsync(Manual);
        await server.RegisterAsync(more: $$""", "Status": "{{status}}" """);
        await server.SendOkAsync("PUT", $"/_emulator/node/{TestServer.NodeId}/terminate");
        var index = server.Index;

        await server.SendOkAsync("POST", Advance, """{"By": "2m"}""");

        Assert.Equal(index + writes, server.Index);
        Assert.Equal("down", (await server.ReadNodeAsync()).GetProperty("Status").GetString());
    }

    private static ServerSettings Manual(ServerSettings settings) =>
        settings with { Clock = new ClockSettings { Mode = ClockMode.Manual } };

    /// <summary>Starts a server with a component that adds events to a node for as long as it exists.</summary>
    private static async Task<TestServer> StartLoopingAsync(ClockMode mode)
    {
        var id = UuidKey.Of(TestServer.NodeId);
        var server = new TestServer(settings => settings with { Clock = new ClockSettings { Mode = mode } })
        {
            AddServices = (services, _) => services.AddScoped<ISimulationComponent>(cluster => new ScriptedComponent(
                async context =>
                {
                    if (context.Snapshot.Nodes.Find(id) is null)
                    {
                        return StepResult.Idle;
                    }

                    await cluster.GetRequiredService<NodeAgents>().AddEventsAsync(id, [new NodeEvent { Message = "again" }]);
                    return StepResult.ActedOn("node", id);
                },
                "looping")),
        };
        await server.InitializeAsync();
        return server;
    }
}
