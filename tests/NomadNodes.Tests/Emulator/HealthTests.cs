using System.Net;
using NomadNodes.Emulator.History;
using NomadNodes.Simulation;
using NomadNodes.State;
using NomadNodes.Tests.Simulation;
using NomadNodes.Tests.State;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>No part of a cluster ends the writer, or stops without a report.</summary>
public sealed class HealthTests : ServerTest
{
    private const string Health = "/_emulator/health";

    [Fact]
    public async Task FailingObserver_DoesNotStopWrites_AndIsReportedUntilAReset()
    {
        var (store, failed, failing) = (Server.Cluster.Store, Server.Cluster.Get<FailedParts>(), new FailingObserver());
        store.Observe(new StateObservers(failed, [failing], failing, Server.Cluster.Get<SimulationLoop>()));

        failing.IsFailing = true;
        await Server.RegisterAsync();
        await Server.RegisterAsync(TestServer.OtherId);
        var (status, text) = await Server.SendAsync("GET", Health);
        failing.IsFailing = false;
        await Server.SendOkAsync("POST", "/_emulator/reset");

        Assert.Equal(HttpStatusCode.ServiceUnavailable, status);
        Assert.Contains("FailingObserver has failed and missed a change: Broken. Reset the cluster.", text, StringComparison.Ordinal);
        await Server.SendOkAsync("GET", Health);
    }

    [Fact]
    public async Task HistoryThatHasMissedAChange_GivesNoEvidence()
    {
        Server.Cluster.Get<FailedParts>().Notify(Server.Cluster.Get<RunHistory>(), 0, (_, _) => throw new InvalidOperationException());

        var errors = await Server.ErrorsAsync(HttpStatusCode.InternalServerError, "GET", "/_emulator/history");

        Assert.StartsWith("RunHistory has failed", Assert.Single(errors), StringComparison.Ordinal);
    }

    [Fact]
    public async Task FailingComponent_IsReported_UntilAStepOfItSucceeds()
    {
        var isFailing = true;
        await using var bench = new SimulationBench(
            new ScriptedComponent(_ => isFailing ? throw new InvalidOperationException("Broken.") : new(StepResult.Idle)));
        await bench.InitializeAsync();
        await Assert.ThrowsAsync<InvalidOperationException>(bench.SettleAsync);

        Assert.Contains("fails: Broken.", Assert.Single(bench.Loop.Failures), StringComparison.Ordinal);
        isFailing = false;
        bench.RealTime.Advance(TimeSpan.FromSeconds(1));
        await bench.SettleAsync();
        Assert.Empty(bench.Loop.Failures);
    }

    [Fact]
    public async Task ComponentThatMissesACommit_IsReported_AndTheOthersGetIt()
    {
        var (failing, other) = (new FailingObserver(), new ScriptedComponent(_ => new(StepResult.Idle)));
        await using var bench = new SimulationBench(failing, other);
        await bench.InitializeAsync();
        await bench.SettleAsync();

        failing.IsFailing = true;
        var index = await bench.Store.PutAsync(1);
        await bench.SettleAsync();

        Assert.Contains($"committed {index}", other.Notes);
        Assert.StartsWith("FailingObserver has failed", Assert.Single(bench.Get<FailedParts>().Reasons), StringComparison.Ordinal);
    }

    [Fact]
    public async Task WriterThatHasEnded_IsReported()
    {
        await Assert.ThrowsAsync<InvalidOperationException>(() =>
            Server.Cluster.Store.ReplaceAsync((state, _) => state, published: () => throw new InvalidOperationException("Broken.")));

        var (status, text) = await Server.SendAsync("GET", Health);

        Assert.Equal(HttpStatusCode.ServiceUnavailable, status);
        Assert.Contains("The writer has stopped: Broken.", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task DrainWithAnyOffset_IsImported()
    {
        await Server.SendOkAsync("PUT", "/_emulator/state", """
            {"Nodes": [{"Status": "ready", "DrainStrategy": {"StartedAt": "2026-01-01T00:00:00+15:00"}}]}
            """);

        await Server.SendOkAsync("GET", Health);
        Assert.Equal(1, (await Server.SendOkAsync("GET", "/_emulator/history")).GetProperty("MostDraining").GetInt32());
    }

    private sealed class FailingObserver : IWriteObserver, ICommitObserver, ISimulationComponent
    {
        public string Name => "failing";

        public bool IsFailing { get; set; }

        public void OnWritten(WriteRecord write) => Fail();

        public void OnCommitted(Snapshot snapshot, IReadOnlyList<StateChange> changes) => Fail();

        public void OnReplaced(Snapshot snapshot) => Fail();

        public ValueTask<StepResult> StepAsync(SimulationContext context) => new(StepResult.Idle);

        private void Fail()
        {
            if (IsFailing)
            {
                throw new InvalidOperationException("Broken.");
            }
        }
    }
}
