using System.Net;
using System.Text.Json;
using NomadNodes.Settings;
using NomadNodes.State;
using NomadNodes.Tests.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

public sealed class SnapshotTests : ServerTest
{
    private const string Snapshot = "/_emulator/snapshots/before";

    [Fact]
    public async Task Restore_BringsBackTheState_ByteForByte()
    {
        await Server.RegisterAsync(more: ", \"NodePool\": \"gpu\"");
        var state = await ReadStateAsync();
        await Server.SendOkAsync("PUT", Snapshot);
        await Server.RegisterAsync(TestServer.OtherId);
        await Server.SendOkAsync("DELETE", $"/_emulator/node/{TestServer.NodeId}");

        var response = await Server.SendOkAsync("POST", $"{Snapshot}/restore");

        Assert.Equal("""{"Index":8}""", response.GetRawText());
        Assert.Equal(state, await ReadStateAsync());
    }

    [Fact]
    public async Task Keep_ReturnsItsIndex_AndWritesNothing()
    {
        await Server.RegisterAsync();

        Assert.Equal("""{"Name":"before","Index":8}""", (await Server.SendOkAsync("PUT", Snapshot)).GetRawText());
        Assert.Equal(8ul, Server.Index);
    }

    [Fact]
    public async Task Keep_ReplacesTheOneOfThatName()
    {
        await Server.SendOkAsync("PUT", Snapshot);
        await Server.RegisterAsync();

        await Server.SendOkAsync("PUT", Snapshot);

        Assert.Equal(
            """{"Snapshots":[{"Name":"before","Index":8}]}""",
            (await Server.SendOkAsync("GET", "/_emulator/snapshots")).GetRawText());
    }

    [Fact]
    public async Task Show_IsTheDocumentOfThen_AndOtherServersTakeIt()
    {
        await Server.RegisterAsync();
        var state = await ReadStateAsync();
        await Server.SendOkAsync("PUT", Snapshot);
        await Server.SendOkAsync("POST", "/_emulator/reset");
        var (_, document) = await Server.SendAsync("GET", Snapshot);
        var other = await TestServer.StartAsync();

        await other.SendOkAsync("PUT", "/_emulator/state", document);

        Assert.Equal(state, document);
        Assert.Equal(state, (await other.SendAsync("GET", "/_emulator/state")).Text);
        await other.DisposeAsync();
    }

    [Fact]
    public async Task Show_IncludesSecrets_OnRequest()
    {
        await Server.RegisterAsync();
        await Server.SendOkAsync("PUT", Snapshot);

        string SecretIn(JsonElement state) => state.GetProperty("Nodes")[0].GetProperty("SecretID").GetString()!;
        Assert.Equal(TestServer.NodeId, SecretIn(await Server.SendOkAsync("GET", Snapshot + "?secrets=true")));
        Assert.Equal("", SecretIn(await Server.SendOkAsync("GET", Snapshot)));
    }

    [Fact]
    public async Task Snapshots_OutliveAReset_AndCanBeForgotten()
    {
        await Server.SendOkAsync("PUT", "/_emulator/snapshots/b");
        await Server.SendOkAsync("PUT", "/_emulator/snapshots/a.1_x-y");
        await Server.SendOkAsync("POST", "/_emulator/reset");
        var kept = await Server.SendOkAsync("GET", "/_emulator/snapshots");

        var response = await Server.SendOkAsync("DELETE", "/_emulator/snapshots/b");

        Assert.Equal("""{"Snapshots":[{"Name":"a.1_x-y","Index":7},{"Name":"b","Index":7}]}""", kept.GetRawText());
        Assert.Equal("""{"Index":7}""", response.GetRawText());
        Assert.Equal(
            """{"Snapshots":[{"Name":"a.1_x-y","Index":7}]}""",
            (await Server.SendOkAsync("GET", "/_emulator/snapshots")).GetRawText());
    }

    [Fact]
    public async Task Restore_LeavesReadersWaiting_IfItsIndexIsNotAboveTheirs()
    {
        await Server.RegisterAsync();
        await Server.SendOkAsync("PUT", Snapshot);
        await Server.RegisterAsync(TestServer.OtherId);
        var reader = await BlockedReader.StartAsync(Server, "/v1/nodes", 9);
        var runs = Server.App.Cluster.Get<BlockingQuery>().Runs;

        await Server.SendOkAsync("POST", $"{Snapshot}/restore");
        await BlockedReader.WaitForRunsAsync(Server, runs + 1);
        var waitedOn = !reader.Response.IsCompleted;
        await Server.RegisterAsync(TestServer.OtherId);
        await BlockedReader.WaitForRunsAsync(Server, runs + 2);
        await Server.RegisterAsync(TestServer.OtherId, ", \"NodeClass\": \"index-10\"");

        Assert.True(waitedOn);
        Assert.Contains("index-10", await reader.Response);
    }

    [Fact]
    public async Task Restore_WakesReaders_IfItsIndexIsAboveTheirs()
    {
        await Server.RegisterAsync();
        await Server.SendOkAsync("PUT", Snapshot);
        await Server.SendOkAsync("POST", "/_emulator/reset");
        var reader = await BlockedReader.StartAsync(Server, "/v1/nodes", 7);

        await Server.SendOkAsync("POST", $"{Snapshot}/restore");

        Assert.Contains(TestServer.NodeId, await reader.Response);
    }

    [Fact]
    public async Task Restore_BringsBackHowAgentsBehaved()
    {
        await Server.RegisterAsync();
        await Server.SendOkAsync("PUT", $"/_emulator/node/{TestServer.NodeId}/reachable", """{"Reachable": false}""");
        await Server.SendOkAsync("PUT", Snapshot);
        await Server.SendOkAsync("PUT", $"/_emulator/node/{TestServer.NodeId}/reachable", """{"Reachable": true}""");
        await Server.RegisterAsync(TestServer.OtherId);
        await Server.SendOkAsync("PUT", $"/_emulator/node/{TestServer.OtherId}/silence", """{"Silent": true}""");

        await Server.SendOkAsync("POST", $"{Snapshot}/restore");
        await Server.RegisterAsync(TestServer.OtherId);

        Assert.False((await Server.SendOkAsync("GET", $"/_emulator/node/{TestServer.NodeId}")).GetProperty("Reachable").GetBoolean());
        Assert.False((await Server.SendOkAsync("GET", $"/_emulator/node/{TestServer.OtherId}")).GetProperty("Silent").GetBoolean());
    }

    [Fact]
    public async Task Restore_BringsBackWhatAResetHadChosen()
    {
        await Server.SendOkAsync("POST", "/_emulator/reset", """{"Edition": "community", "Acl": true}""");
        await Server.SendOkAsync("PUT", Snapshot);
        await Server.SendOkAsync("POST", "/_emulator/reset");

        await Server.SendOkAsync("POST", $"{Snapshot}/restore");

        var status = await Server.SendOkAsync("GET", "/_emulator");
        Assert.Equal(("community", true), (status.GetProperty("Edition").GetString(), status.GetProperty("Acl").GetBoolean()));
        Assert.Equal(HttpStatusCode.Forbidden, (await Server.SendAsync("GET", "/v1/nodes")).Status);
    }

    [Fact]
    public async Task Restore_IsSaved()
    {
        using var directory = new StorageDirectory();
        ServerSettings Stored(ServerSettings settings) => settings with { Data = new DataSettings { Directory = directory.Path } };
        var first = await TestServer.StartAsync(Stored);
        await first.RegisterAsync();
        await first.SendOkAsync("PUT", Snapshot);
        await first.SendOkAsync("POST", "/_emulator/reset");
        await first.SendOkAsync("POST", $"{Snapshot}/restore");
        var state = (await first.SendAsync("GET", "/_emulator/state")).Text;
        await first.DisposeAsync();

        var second = await TestServer.StartAsync(Stored);

        Assert.Equal(state, (await second.SendAsync("GET", "/_emulator/state")).Text);
        Assert.Equal("""{"Snapshots":[]}""", (await second.SendOkAsync("GET", "/_emulator/snapshots")).GetRawText());
        await second.DisposeAsync();
    }

    [Fact]
    public async Task Keep_IsRejected_IfThereAreTooMany()
    {
        var server = await TestServer.StartAsync(settings => settings with { Control = new ControlSettings { MaxSnapshots = 1 } });
        await server.SendOkAsync("PUT", Snapshot);

        var errors = await server.ErrorsAsync(HttpStatusCode.Conflict, "PUT", "/_emulator/snapshots/another");
        await server.SendOkAsync("PUT", Snapshot);

        Assert.Equal(
            [
                "There are 1 snapshots, which is the limit. Delete one with DELETE /_emulator/snapshots/:name, "
                    + "or raise Control:MaxSnapshots.",
            ],
            errors);
        await server.DisposeAsync();
    }

    [Theory]
    [InlineData("GET", "/_emulator/snapshots/x")]
    [InlineData("DELETE", "/_emulator/snapshots/x")]
    [InlineData("POST", "/_emulator/snapshots/x/restore")]
    public async Task Call_IsRejected_IfThereIsNoSuchSnapshot(string method, string path)
    {
        var none = await Server.ErrorsAsync(HttpStatusCode.NotFound, method, path);
        await Server.SendOkAsync("PUT", Snapshot);

        Assert.Equal(["The snapshot 'x' does not exist. There are no snapshots."], none);
        Assert.Equal(
            ["The snapshot 'x' does not exist. The snapshots are before."],
            await Server.ErrorsAsync(HttpStatusCode.NotFound, method, path));
    }

    [Theory]
    [InlineData("a%20b", "a b")]
    [InlineData("%C3%A4", "ä")]
    public async Task Keep_IsRejected_IfTheNameIsNotValid(string path, string name) => Assert.Equal(
        [$"'{name}' is not a valid snapshot name. Use up to 128 letters, digits, dots, hyphens and underscores."],
        await Server.ErrorsAsync(HttpStatusCode.BadRequest, "PUT", "/_emulator/snapshots/" + path));

    [Theory]
    [InlineData("PUT", Snapshot, "Send an empty object or no body.")]
    [InlineData("POST", $"{Snapshot}/restore", "The fields are AsNomad.")]
    public async Task Call_IsRejected_IfItsBodyHasOtherMembers(string method, string path, string hint) =>
        Assert.Equal(
            [$"Index: is not a known field. {hint}"],
            await Server.ErrorsAsync(HttpStatusCode.BadRequest, method, path, """{"Index": 8}"""));

    private async Task<string> ReadStateAsync() => (await Server.SendAsync("GET", "/_emulator/state")).Text;
}
