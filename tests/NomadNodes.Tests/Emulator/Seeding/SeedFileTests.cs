using System.Net;
using System.Text.Json;
using NomadNodes.Settings;
using NomadNodes.Tests.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>Seeds that are files: named by the settings, or in a folder.</summary>
public sealed class SeedFileTests : IDisposable
{
    private const string OneNode = """{"$schema": "https://example/seed.schema.json", "Nodes": [{"Name": "from-the-file"}]}""";

    private readonly StorageDirectory _folder = new();

    public SeedFileTests() => Directory.CreateDirectory(_folder.Path);

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Start_TakesAFile_AndSoDoesAReset()
    {
        var file = Write("mine.json", OneNode);
        var server = await TestServer.StartAsync(settings => settings with { Seed = file });
        var started = await NamesAsync(server);
        await server.SendOkAsync("POST", "/_emulator/reset", """{"Seed": "empty"}""");
        var emptied = await NamesAsync(server);

        await server.SendOkAsync("POST", "/_emulator/reset");

        Assert.Equal(["from-the-file"], started);
        Assert.Empty(emptied);
        Assert.Equal(["from-the-file"], await NamesAsync(server));
        await server.DisposeAsync();
    }

    /// <summary>
    /// The validation of registrations applies only to clients. A seed that an earlier version accepted must still start a server.
    /// </summary>
    [Fact]
    public async Task Start_TakesAJob_ThatARegistrationRejects()
    {
        const string Job =
            """{"ID": "old", "Type": "batch", "Priority": 0, "Update": {"MaxParallel": 1},"""
            + """ "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Services": [{"Name": "x y","""
            + """ "Checks": [{"Interval": "10s"}]}]}]}]}""";
        var file = Write("old.json", $$"""{"Jobs": [{{Job}}]}""");
        await using var server = await TestServer.StartAsync(settings => settings with { Seed = file });

        var group = (await server.SendOkAsync("GET", "/v1/job/old")).GetProperty("TaskGroups")[0];

        Assert.Equal(JsonValueKind.Null, group.GetProperty("Update").ValueKind);
        Assert.Equal("x y", group.GetProperty("Tasks")[0].GetProperty("Services")[0].GetProperty("Name").GetString());
        Assert.Contains(
            "Missing task driver",
            (await server.SendAsync("PUT", "/v1/jobs", $$"""{"Job": {{Job.Replace("\"10s\"", "1", StringComparison.Ordinal)}}}""")).Text,
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task Reset_ReadsAFileAnew()
    {
        var file = Write("mine.json", OneNode);
        var server = await TestServer.StartAsync(settings => settings with { Seed = file });
        Write("mine.json", """{"Nodes": [{"Name": "changed"}]}""");

        await server.SendOkAsync("POST", "/_emulator/reset");

        Assert.Equal(["changed"], await NamesAsync(server));
        await server.DisposeAsync();
    }

    [Fact]
    public async Task Folder_GivesNames_ForStartResetAndClusters()
    {
        Write("one.json", OneNode);
        Write("two.json", """{"Nodes": [{"Name": "a"}, {"Name": "b"}]}""");
        Write("notes.txt", "no seed");
        var server = await TestServer.StartAsync(settings =>
            settings with { Seed = "one", Seeds = new SeedSettings { Directory = _folder.Path } });
        var started = await NamesAsync(server);

        await server.SendOkAsync("POST", "/_emulator/reset", """{"Seed": "two"}""");
        await server.SendOkAsync("POST", "/_emulator/clusters/x", """{"Seed": "two"}""");

        Assert.Equal(["from-the-file"], started);
        Assert.Equal(["a", "b"], await NamesAsync(server));
        Assert.Equal(2, server.App.Clusters.Find("x")!.Cluster.Store.Current.Nodes.Count);
        await server.DisposeAsync();
    }

    [Theory]
    [InlineData("three")]
    [InlineData("notes")]
    [InlineData("../one")]
    [InlineData("one.json")]
    [InlineData("ONE")]
    public async Task Reset_IsRejected_IfTheFolderHasNoSuchSeed(string name)
    {
        Write("one.json", OneNode);
        Write("notes.txt", OneNode);
        var server = await TestServer.StartAsync(settings => settings with { Seeds = new SeedSettings { Directory = _folder.Path } });

        var errors = await server.ErrorsAsync(HttpStatusCode.BadRequest, "POST", "/_emulator/reset", $$"""{"Seed": "{{name}}"}""");

        Assert.StartsWith($"Seed: '{name}' is not one of demo, empty, one.", Assert.Single(errors), StringComparison.Ordinal);
        await server.DisposeAsync();
    }

    [Fact]
    public async Task Reset_ReadsNoOtherFileOfTheMachine()
    {
        var file = Write("mine.json", OneNode);
        var server = await TestServer.StartAsync();

        var errors = await server.ErrorsAsync(
            HttpStatusCode.BadRequest, "POST", "/_emulator/reset", JsonSerializer.Serialize(new { Seed = file }));

        Assert.Equal([$"Seed: '{file}' is not one of demo, empty."], errors);
        await server.DisposeAsync();
    }

    [Fact]
    public async Task Start_IsRejected_IfTheFileIsWrong()
    {
        var file = Write("bad.json", """{"Nodes": [{"Status": "up"}], "Sead": 1}""");

        var wrong = await Assert.ThrowsAsync<SettingsException>(() => TestServer.StartAsync(settings => settings with { Seed = file }));

        Assert.Equal([$"Seed {file}: Sead: is not a known field."], wrong.Faults.Select(error => error.Split(" The fields")[0]));
    }

    [Fact]
    public async Task Reset_IsRejected_IfTheFileIsWrong_AndTheStateStays()
    {
        Write("bad.json", """{"Nodes": [{"Status": "up"}]}""");
        var server = await TestServer.StartAsync(settings => settings with { Seeds = new SeedSettings { Directory = _folder.Path } });
        await server.RegisterAsync();

        var errors = await server.ErrorsAsync(HttpStatusCode.BadRequest, "POST", "/_emulator/reset", """{"Seed": "bad"}""");

        Assert.Equal(
            [
                $"Seed {Path.Combine(_folder.Path, "bad.json")}: Nodes[0].Status: 'up' is not one of initializing, "
                    + "ready, down, disconnected.",
            ],
            errors);
        Assert.Equal(1, server.App.NodeCount);
        await server.DisposeAsync();
    }

    [Fact]
    public async Task ExportedState_IsASeedToo_AndPutInPlaceAsItIs()
    {
        var first = await TestServer.StartAsync();
        await first.RegisterAsync(more: ", \"NodePool\": \"gpu\"");
        var (_, state) = await first.SendAsync("GET", "/_emulator/state");
        await first.DisposeAsync();
        var file = Write("exported.json", state);

        var second = await TestServer.StartAsync(settings => settings with { Seed = file });
        var started = (await second.SendAsync("GET", "/_emulator/state")).Text;
        await second.RegisterAsync(TestServer.OtherId);
        await second.SendOkAsync("POST", "/_emulator/reset");

        Assert.Equal(state, started);
        Assert.Equal(state, (await second.SendAsync("GET", "/_emulator/state")).Text);
        await second.DisposeAsync();
    }

    [Fact]
    public async Task NewCluster_IsRejected_IfTheSeedHasBecomeUnreadable()
    {
        var file = Write("mine.json", OneNode);
        await using var server = await TestServer.StartAsync(settings => settings with { Seed = file });
        await using var locked = new FileStream(file, FileMode.Open, FileAccess.ReadWrite, FileShare.None);

        var errors = await server.ErrorsAsync(HttpStatusCode.BadRequest, "POST", "/_emulator/clusters/other");

        Assert.Contains("mine.json", Assert.Single(errors), StringComparison.Ordinal);
        await server.ErrorsAsync(HttpStatusCode.NotFound, "DELETE", "/_emulator/clusters/other");
    }

    private static async Task<IEnumerable<string?>> NamesAsync(TestServer server) =>
        [.. (await server.SendOkAsync("GET", "/v1/nodes")).EnumerateArray().Select(node => node.GetProperty("Name").GetString()).Order()];

    private string Write(string name, string text)
    {
        var path = Path.Combine(_folder.Path, name);
        File.WriteAllText(path, text);
        return path;
    }
}
