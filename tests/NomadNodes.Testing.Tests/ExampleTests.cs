using System.Net;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Hosting;
using NomadNodes.Filtering;
using NomadNodes.Filtering.Description;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Testing.Tests;

/// <summary>
/// Runs the first C# example of some pages or sections. Each must be in this file line by line.
/// </summary>
public sealed partial class ExampleTests
{
    [Theory]
    [InlineData("README.md")]
    [InlineData("docs/acls.md")]
    [InlineData("docs/node-pools.md")]
    [InlineData("docs/testing.md", "Host the server with WebApplicationFactory")]
    [InlineData("docs/testing.md", "Run a host")]
    [InlineData("docs/testing.md", "Use a server that runs elsewhere")]
    [InlineData("src/NomadNodes/README.md")]
    [InlineData("src/NomadNodes.Filtering/README.md")]
    [InlineData("src/NomadNodes.Testing/README.md")]
    public void Page_HasTheExampleOfThisFile(string page, string? section = null)
    {
        var source = File.ReadLines(Repository.PathOf("tests", "NomadNodes.Testing.Tests", $"{nameof(ExampleTests)}.cs"))
            .Select(line => line.Trim())
            .ToHashSet();
        var example = CodeBlock.AllOf(page, "csharp").First(block => section is null || block.Section == section).Lines
            .Where(line => !line.StartsWith("using NomadNodes", StringComparison.Ordinal))
            .Select(line => line.Replace("""new Uri("http://127.0.0.1:4646")""", "server.Address", StringComparison.Ordinal))
            .ToList();

        Assert.NotEmpty(example);
        Assert.All(example, line => Assert.Contains(line.Trim(), source));
    }

    [Fact]
    public async Task ExampleOfASharedServer_Runs_BesideTheClusterOfAStoppedRun()
    {
        await using var server = await NomadServer.StartAsync();
        await using var shared = NomadServer.Connect(server.Address);

        await RunAsync(first => RunAsync(second =>
        {
            Assert.NotEqual(first.Address, second.Address);
            return Task.CompletedTask;
        }));

        async Task RunAsync(Func<NomadServer, Task> test)
        {
            var name = $"test-{Guid.NewGuid()}";
            await using var mine = await shared.Clusters.CreateAsync(name, o => (o.Clock, o.Port) = (ClockMode.Manual, 0));
            await test(mine);
        }
    }

    [Fact]
    public void ExampleOfFiltering_Runs()
    {
        Machine[] machines = [new("web-1", 8, new() { ["rack"] = "r1" }), new("db-1", 16, new() { ["rack"] = "r1" })];
        var found = new List<string>();
        var Console = new { WriteLine = (Action<string>)found.Add };

        // Describe the type once. Each member has the name that expressions use, and a delegate that reads it.
        var type = FilterTypes.Struct<Machine>("Machine", members => members
            .String("Name", machine => machine.Name)
            .UInt64("Cores", machine => machine.Cores)
            .Map("Meta", machine => machine.Meta, FilterTypes.String));

        // Parse and compile an expression once for each request.
        var filter = Filter.Parse("""Meta.rack == r1 and Name matches "^web-" """).Compile(type);

        foreach (var machine in machines)
        {
            var result = filter.Evaluate(machine);
            if (result.Error is not null)
            {
                throw new InvalidOperationException(result.Error);
            }

            if (result.IsMatch)
            {
                Console.WriteLine(machine.Name);
            }
        }

        Assert.Equal(["web-1"], found);
    }

    [Fact]
    public async Task ExampleOfServer_Runs()
    {
        var settings = new ServerSettings
        {
            Http = new() { Port = 0 },          // any free port
            Data = new() { Directory = "" },    // in memory
            Seed = "demo",                      // a cluster with some nodes and jobs
        };
        await using var server = await ServerApp.StartAsync(settings);
        Console.WriteLine($"{server.NodeCount} nodes at {server.Address}v1/nodes");

        Assert.NotEqual(0, server.NodeCount);
    }

    [Fact]
    public async Task ExampleOfTesting_Runs()
    {
        await using var nomad = await NomadServer.StartAsync(options => options.Clock = ClockMode.Manual);

        // Arrange: two nodes and a job
        var nodes = await nomad.Nodes.AddAsync(2);
        await nomad.Jobs.RunAsync("web", count: 3);

        // Act: your service drains a node at nomad.Address. Here, it is an HTTP client.
        using var http = nomad.CreateClient();
        await http.PutAsJsonAsync($"/v1/node/{nodes[0].ID}/drain", new { DrainSpec = new { Deadline = 3_600_000_000_000 } });
        await nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(10));

        // Assert: the drain is complete, and the service has sent one request
        await nomad.Nodes.WaitForAsync(nodes[0].ID, node => node.LastDrain?.Status == "complete");
        await nomad.Requests.ShouldHaveAsync("WRITE", "/v1/node/*/drain", count: 1);
    }

    [Fact]
    public async Task Drain_KeepsTheJobRunning()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        var nodes = await nomad.Nodes.AddAsync(3);
        await nomad.Jobs.RunAsync("web", count: 3);

        using var http = nomad.CreateClient(); // Or give nomad.Address to your service.
        await http.PutAsJsonAsync($"/v1/node/{nodes[0].ID}/drain", new { DrainSpec = new { Deadline = 3_600_000_000_000 } });
        await nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(10));

        await nomad.Warnings.ShouldBeEmptyAsync();
        Assert.Equal("complete", (await nomad.Nodes.GetAsync(nodes[0].ID)).LastDrain?.Status);
        await nomad.History.ShouldHaveRunAtLeastAsync("web", 2);
    }

    [Fact]
    public async Task MachineThatEndsDuringItsDrain_IsNamedInTheFailure()
    {
        await using var nomad = await NomadServer.StartAsync(o => (o.Clock, o.SimulationSeed) = (ClockMode.Manual, 1));
        var old = await nomad.Nodes.AddAsync(n => n.Named("old-1"));
        await nomad.Jobs.RunAsync("web", count: 3);
        await nomad.Nodes.AddAsync(n => n.Named("new-1").JoinsAfter(TimeSpan.FromSeconds(90)));

        using var http = nomad.CreateClient();
        await http.PutAsJsonAsync($"/v1/node/{old.ID}/drain", new { DrainSpec = new { Deadline = 3_600_000_000_000 } });
        await nomad.Nodes.TerminateAsync(old.ID, byService: true);
        await nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(10));

        var failure = await Assert.ThrowsAsync<NomadAssertionException>(() => nomad.History.ShouldHaveRunAtLeastAsync("web", 2));
        const string Expected = """
            Expected web.group never to run fewer than 2 allocation(s), but 0 ran at index 17, 00:00:01.700,
            when one stopped on old-1. These drains and lost nodes caused it:
              index 17, 00:00:01.700: node old-1: drain-started, by request 1: PUT /v1/node/db538f85-…/drain
              index 17, 00:00:01.700: node old-1: turned-off
            The server warns of these mistakes:
              removed-while-running: The machine of old-1 was turned off during its drain, while it ran 3 allocation(s) of web.
              First request: PUT /v1/node/db538f85-…/drain.
              Wait until its DrainStrategy is null, and no allocation of a service or batch job on the node is running or pending.
            """;
        Assert.True(Incidental().Replace(failure.Message, "") == Incidental().Replace(Expected, ""), failure.Message);
    }

    [Fact]
    public async Task ExampleOfNodePools_Runs()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        await nomad.Pools.AddAsync("batch", p => p.WithDescription("Nightly work").WithScheduler("spread"));
        await nomad.Nodes.AddAsync(2, (n, _) => n.InPool("batch"));
        await nomad.Jobs.RunAsync("report", count: 2, j => j.InPool("batch"));

        Assert.Equal(2, (await nomad.Pools.NodesAsync("batch")).Count);
    }

    [Fact]
    public async Task ExampleOfAcls_Runs()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Acl = true);
        var node = await nomad.Nodes.AddAsync();
        var reader = await nomad.Tokens.CreateAsync(t => t.WithPolicy("reader", """node { policy = "read" }"""));

        using var http = nomad.CreateClient(reader.SecretID);
        using var response = await http.PutAsync($"/v1/node/{node.ID}/purge", null);

        Assert.Equal(HttpStatusCode.Forbidden, response.StatusCode);
    }

    [Fact]
    public async Task ExampleOfTheFactory_Runs()
    {
        await using var factory = new WebApplicationFactory<Program>().WithWebHostBuilder(host => host
            .UseSetting("Data:Directory", "")
            .UseSetting("Control:Access", "any"));
        using var http = factory.CreateClient();

        Assert.Contains("nomad-4", await http.GetStringAsync("/v1/nodes"));
        using var reset = await http.PostAsync("/_emulator/reset", null);
        Assert.Equal(HttpStatusCode.OK, reset.StatusCode);
    }

    [Fact]
    public async Task ExampleOfAHost_Runs()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);

        var builder = Host.CreateApplicationBuilder();
        builder.Configuration.AddInMemoryCollection(nomad.EnvironmentVariables!);
        // Register your service here.
        Hosts.NodeWatcher.AddTo(builder.Services, new Uri(builder.Configuration["NOMAD_ADDR"]!), wait: "1m");
        builder.Services.AddNomadClock(nomad);
        using var host = builder.Build();
        try
        {
            await host.StartAsync();
            await nomad.Clock.RunForAsync(host, TimeSpan.FromMinutes(10));
            await nomad.Warnings.ShouldBeEmptyAsync();
        }
        finally
        {
            await host.StopAsync();
        }

        await nomad.Requests.ShouldHaveAsync("WATCH", "/v1/nodes");
    }

    // Line breaks, indexes, times and IDs.
    [GeneratedRegex(@"index \d+, [\d:.]+|(?<=/v1/node/)[^/]+|\s")]
    private static partial Regex Incidental();

    private sealed record Machine(string Name, ulong Cores, Dictionary<string, string> Meta);
}
