using NomadNodes.Settings;
using NomadNodes.Testing.Records;
using NomadNodes.Testing.Tests.Support;

namespace NomadNodes.Testing.Tests;

/// <summary>Test frameworks print records when an assertion fails, so each has a text of one line.</summary>
public sealed class RecordTextTests
{
    [Theory]
    [InlineData("itself", "")]
    [InlineData("deadline", ", by its deadline")]
    [InlineData("force", ", by force")]
    public void EndOfADrain_NamesItsCause(string endedBy, string cause)
    {
        var change = new HistoryChange { Index = 7, Kind = "node", Name = "old", Change = "drain-completed", EndedBy = endedBy };

        Assert.Equal($"index 7, 00:00:00.000: node old: drain-completed{cause}", change.ToString());
    }

    [Fact]
    public void Change_NamesItsRequest_WithItsNumberInTheJournal()
    {
        var request = new HistoryRequest { Method = "DELETE", Path = "/v1/node/pool/gpu" };
        var change = new HistoryChange { Kind = "pool", Name = "gpu", Change = "removed", Request = request with { Sequence = 3 } };

        Assert.EndsWith("pool gpu: removed, by request 3: DELETE /v1/node/pool/gpu", change.ToString());
        Assert.Equal("DELETE /v1/node/pool/gpu", request.ToString());
    }

    [Fact]
    public void JobAndPool_HaveTheirNames()
    {
        Assert.Equal("web: running", new NomadJobStub { ID = "web", Status = "running" }.ToString());
        Assert.Equal("web: dead, stopped", new NomadJobStub { ID = "web", Status = "dead", Stop = true }.ToString());
        Assert.Equal("gpu", new NomadPool { Name = "gpu" }.ToString());
    }

    [Fact]
    public void Drain_NamesEachReason() =>
        Assert.Equal("The drain of old waits for web; db.", new NomadDrain { Name = "old", WaitsFor = ["web", "db"] }.ToString());

    [Fact]
    public async Task TimeoutOnALongList_ShowsTenNodes_AndCountsTheOthers()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        await nomad.Nodes.AddAsync(12);
        var first = (await nomad.Nodes.ListAsync())[0];

        var error = await Assert.ThrowsAsync<NomadTimeoutException>(() => nomad.Nodes.WaitForAllAsync(_ => false, Timeouts.Short));

        Assert.Contains($"{first.Name} ({first.ID[..8]}): ready, eligible; ", error.Message);
        Assert.Contains("; and 2 more", error.Message);
    }
}
