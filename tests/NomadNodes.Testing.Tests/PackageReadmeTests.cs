using System.Net.Http.Json;
using NomadNodes.Filtering;
using NomadNodes.Filtering.Description;
using NomadNodes.Settings;

namespace NomadNodes.Testing.Tests;

/// <summary>Runs the examples of the packages' README files. Each must be in this file line by line.</summary>
public sealed class PackageReadmeTests
{
    [Theory]
    [InlineData("NomadNodes")]
    [InlineData("NomadNodes.Filtering")]
    [InlineData("NomadNodes.Testing")]
    public void Readme_HasTheExampleOfThisFile(string project)
    {
        var folder = new DirectoryInfo(AppContext.BaseDirectory);
        while (!File.Exists(Path.Combine(folder.FullName, "NomadNodes.sln")))
        {
            folder = folder.Parent!;
        }

        var source = File.ReadAllLines(
            Path.Combine(folder.FullName, "tests", "NomadNodes.Testing.Tests", $"{nameof(PackageReadmeTests)}.cs"))
            .Select(line => line.Trim())
            .ToHashSet();
        var readme = File.ReadAllLines(Path.Combine(folder.FullName, "src", project, "README.md"));
        var example = readme.SkipWhile(line => line != "```csharp")
            .Skip(1)
            .TakeWhile(line => line != "```")
            .Where(line => !line.StartsWith("using NomadNodes", StringComparison.Ordinal))
            .ToList();

        Assert.NotEmpty(example);
        Assert.All(example, line => Assert.Contains(line.Trim(), source));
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

    private sealed record Machine(string Name, ulong Cores, Dictionary<string, string> Meta);
}
