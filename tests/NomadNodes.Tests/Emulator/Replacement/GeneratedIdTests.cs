using NomadNodes.Settings;
using NomadNodes.State;
using NomadNodes.Tests.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>With a seed, IDs repeat from run to run, but a new object never gets the ID or the secret of an existing one.</summary>
public sealed class GeneratedIdTests : IAsyncLifetime
{
    private const string TwoNodes = """{"Nodes": [{}, {}]}""";

    private readonly TestServer _server = new(Seeded);

    public ValueTask InitializeAsync() => _server.InitializeAsync();

    public ValueTask DisposeAsync() => _server.DisposeAsync();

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

    [Fact]
    public async Task InASeedWhoseRoleAndBindingRuleHaveTheIdsOfEarlierNodes()
    {
        await _server.SendOkAsync("PUT", "/_emulator/state", TwoNodes);
        var ids = Tables.RecordsOf(_server.Cluster.Store.Current.Nodes).Select(node => node.ID).ToList();
        await _server.SendOkAsync("POST", "/_emulator/reset");

        await _server.SendOkAsync("PUT", "/_emulator/state", $$"""
            {"Nodes": [{}, {}], "ACL": {
              "Policies": [{"Name": "read", "Rules": "node { policy = \"read\" }"}],
              "Roles": [{"ID": "{{ids[0]}}", "Name": "reader", "Policies": [{"Name": "read"}]}],
              "AuthMethods": [{"Name": "ci", "Type": "JWT", "TokenLocality": "local", "MaxTokenTTL": 3600000000000, "Config": {} }],
              "BindingRules": [{"ID": "{{ids[1]}}", "AuthMethod": "ci", "BindType": "management"}]} }
            """);
        await AddTwoAsync();

        await AssertFourNodesAsync();
        var nodes = Tables.RecordsOf(_server.Cluster.Store.Current.Nodes);
        Assert.DoesNotContain(nodes, node => ids.Contains(node.ID) || ids.Contains(node.SecretID));
    }

    [Fact]
    public async Task AfterAStartFromAnExportedState()
    {
        const string Job = """
            {"Job": {"ID": "NAME", "TaskGroups": [{"Name": "g", "Scaling": {"Max": 2}, "Tasks": [{"Name": "t", "Driver": "docker"}]}]}}
            """;
        await _server.SendOkAsync("PUT", "/_emulator/nodes", """{"Fill": true, "Nodes": [{"Status": "ready"}]}""");
        await _server.SendOkAsync("PUT", "/v1/jobs", Job.Replace("NAME", "old", StringComparison.Ordinal));
        using var directory = new StorageDirectory();
        var file = Path.Combine(Directory.CreateDirectory(directory.Path).FullName, "exported.json");
        await File.WriteAllTextAsync(file, (await _server.SendAsync("GET", "/_emulator/state")).Text);
        await using var other = await TestServer.StartAsync(settings => Seeded(settings) with { Seed = file });

        await other.SendOkAsync("PUT", "/v1/jobs", Job.Replace("NAME", "new", StringComparison.Ordinal));

        var state = await other.SendOkAsync("GET", "/_emulator/state");
        string[] tables = ["Allocs", "Evals", "Deployments", "ScalingPolicies"];
        var ids = tables.SelectMany(table => state.GetProperty(table).EnumerateArray()).Select(row => row.GetProperty("ID").GetString());
        Assert.Equal(8, ids.Distinct().Count());
    }

    private static ServerSettings Seeded(ServerSettings settings) => settings with
    {
        Clock = new ClockSettings { Mode = ClockMode.Manual },
        Simulation = new SimulationSettings { Seed = 1 },
    };

    private async Task AddTwoAsync() => await _server.SendOkAsync("PUT", "/_emulator/nodes", TwoNodes);

    private async Task AssertFourNodesAsync()
    {
        var nodes = (await _server.SendOkAsync("GET", "/_emulator/state?secrets=true")).GetProperty("Nodes").EnumerateArray();
        var ids = nodes.SelectMany(node => new[] { node.GetProperty("ID").GetString(), node.GetProperty("SecretID").GetString() });
        Assert.Equal(8, ids.Distinct().Count());
    }
}
