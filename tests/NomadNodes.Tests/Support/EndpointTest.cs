using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Mvc.Testing;
using NomadNodes.Storage;

namespace NomadNodes.Tests.Support;

/// <summary>Gives each test the whole program on a test host, with a new SQLite file that starts from <see cref="Seed"/>.</summary>
public abstract class EndpointTest : IAsyncLifetime
{
    protected const string WebNodeId = "5eed0001-0000-4000-8000-000000000001";
    protected const string SpareNodeId = "5eed0002-0000-4000-8000-000000000002";

    private const string Seed = $$"""
        {
          "Fill": true,
          "NodePools": [{"Name": "web", "Description": "Web servers"}, {"Name": "unused"}],
          "Nodes": [
            {"ID": "{{WebNodeId}}", "Name": "web-1", "NodePool": "web", "Status": "ready"},
            {"ID": "{{SpareNodeId}}", "Name": "spare-1", "Status": "ready"}
          ],
          "Jobs": [{"ID": "shop", "NodePool": "web", "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker"}]}]}],
          "Allocs": [{"JobID": "shop", "NodeID": "{{WebNodeId}}", "ClientStatus": "running"}]
        }
        """;

    private readonly string _folder = Directory.CreateTempSubdirectory("nomadnodes-test-").FullName;
    private WebApplicationFactory<global::Program> _factory = new();

    protected HttpClient Client { get; private set; } = null!;

    private string SeedFile => Path.Combine(_folder, "seed.json");

    private string DataDirectory => Path.Combine(_folder, "data");

    public async ValueTask InitializeAsync()
    {
        await File.WriteAllTextAsync(SeedFile, Seed);
        Client = StartProgram();
    }

    public async ValueTask DisposeAsync()
    {
        await StopProgramAsync();
        Directory.Delete(_folder, recursive: true);
    }

    protected static string Header(HttpResponseMessage response, string name) => response.Headers.GetValues(name).Single();

    /// <summary>Reads one field of each element of a list.</summary>
    protected static async Task<List<string>> ValuesAsync(HttpResponseMessage response, string field)
    {
        var list = await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonArray>();
        return [.. list!.Select(element => (string)element![field]!)];
    }

    /// <summary>Stops the program, and starts it again with the same SQLite file.</summary>
    protected async Task RestartAsync()
    {
        await StopProgramAsync();
        _factory = new();
        Client = StartProgram();
    }

    protected Task WaitUntilBlockedAsync(string path) => Client.GetStringAsync($"/_emulator/requests/watchers?path={path}&timeout=60s");

    private HttpClient StartProgram() => _factory
        .WithWebHostBuilder(host => host
            .UseSetting("Data:Directory", DataDirectory)
            .UseSetting("Seed", SeedFile)
            // Only the test changes the cluster.
            .UseSetting("Simulation:Mode", "manual")
            // A request of the test host has no remote address, so it does not count as one from this machine.
            .UseSetting("Control:Access", "any")
            .UseSetting("Log:Level", "off"))
        .CreateClient();

    // The factory does not wait for the program's entry point, which can still be closing the database.
    private async Task StopProgramAsync()
    {
        await _factory.DisposeAsync();
        await Timeouts.WaitUntilAsync(IsDataDirectoryFree);
    }

    private bool IsDataDirectoryFree() => Record.Exception(() => DirectoryLock.Take(DataDirectory).Dispose()) is null;
}
