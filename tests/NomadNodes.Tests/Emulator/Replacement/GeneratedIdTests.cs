using NomadNodes.Settings;
using NomadNodes.State;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>With a seed, IDs repeat from run to run, but a new object never gets the ID or the secret of an existing one.</summary>
public sealed class GeneratedIdTests : IAsyncLifetime
{
    private const string TwoNodes = """{"Nodes": [{}, {}]}""";

    private readonly TestServer _server = new(settings => settings with
    {
        Clock = new ClockSettings { Mode = ClockMode.Manual },
        Simulation = new SimulationSettings { Seed = 1 },
    });

    public Task InitializeAsync() => _server.InitializeAsync();

    public Task DisposeAsync() => _server.DisposeAsync();

    [Fact]
    public async Task AfterARestoreAsNomad()
    {
        await AddTwoAsync();
        await _server.SendOkAsync("PUT", "/_emulator/snapshots/two");
        await _server.SendOkAsync("POST", "/_emulator/reset");
        await _server.SendOkAsync("POST", "/_emulator/snapshots/two/restore", """{"AsNomad": true}""");

        await AddTwoAsync();

        await AssertFourNodesAsync();
    }

    [Fact]
    public async Task AfterTheSameImportTwice()
    {
        await _server.SendOkAsync("PUT", "/_emulator/state", TwoNodes);
        await _server.SendOkAsync("PUT", "/_emulator/state", TwoNodes);

        await AddTwoAsync();

        await AssertFourNodesAsync();
    }

    [Fact]
    public async Task InASeedThatHasNodesOfAnEarlierRun()
    {
        var earlier = (await _server.SendOkAsync("PUT", "/_emulator/nodes", TwoNodes)).GetProperty("Nodes");
        await _server.SendOkAsync("POST", "/_emulator/reset");

        await _server.SendOkAsync("PUT", "/_emulator/state", $$"""{"Nodes": [{}, {}, {{earlier[0]}}, {{earlier[1]}}]}""");

        await AssertFourNodesAsync();
    }

    [Fact]
    public async Task AfterTheRegistrationOfANodeOfAnEarlierRun()
    {
        var earlier = (await _server.SendOkAsync("PUT", "/_emulator/nodes", TwoNodes)).GetProperty("Nodes");
        await _server.SendOkAsync("POST", "/_emulator/reset");
        await _server.SendOkAsync("PUT", "/_emulator/nodes", earlier.GetRawText());

        await AddTwoAsync();

        Assert.Equal(4, _server.App.NodeCount);
    }

    [Theory]
    [InlineData("AccessorID")]
    [InlineData("SecretID")]
    public async Task InASeedWhoseTokenHasTheIdOfAnEarlierNode(string member)
    {
        await _server.SendOkAsync("PUT", "/_emulator/state", TwoNodes);
        var id = (await _server.SendOkAsync("GET", "/v1/nodes"))[0].GetProperty("ID").GetString();
        await _server.SendOkAsync("POST", "/_emulator/reset");

        await _server.SendOkAsync("PUT", "/_emulator/state", $$"""
            {"Nodes": [{}, {}], "ACL": {"Tokens": [{"{{member}}": "{{id}}", "Type": "management"}]} }
            """);

        Assert.Equal(2, _server.App.NodeCount);
        Assert.DoesNotContain(Tables.RecordsOf(_server.Cluster.Store.Current.Nodes), node => node.ID == id || node.SecretID == id);
    }

    private async Task AddTwoAsync() => await _server.SendOkAsync("PUT", "/_emulator/nodes", TwoNodes);

    private async Task AssertFourNodesAsync()
    {
        var nodes = (await _server.SendOkAsync("GET", "/_emulator/state?secrets=true")).GetProperty("Nodes").EnumerateArray();
        var ids = nodes.SelectMany(node => new[] { node.GetProperty("ID").GetString(), node.GetProperty("SecretID").GetString() });
        Assert.Equal(8, ids.Distinct().Count());
    }
}
