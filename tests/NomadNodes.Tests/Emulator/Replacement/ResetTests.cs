using System.Net;
using System.Text.Json;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

public sealed class ResetTests : ServerTest
{
    [Theory]
    [InlineData(null)]
    [InlineData("{}")]
    public async Task Reset_GoesBackToTheSeed(string? body)
    {
        await Server.RegisterAsync(more: ", \"NodePool\": \"gpu\"");

        var response = await Server.SendOkAsync("POST", "/_emulator/reset", body);

        Assert.Equal("""{"Index":7}""", response.GetRawText());
        Assert.Equal("[]", (await Server.SendOkAsync("GET", "/v1/nodes")).GetRawText());
    }

    [Fact]
    public async Task Reset_TakesOtherSeed_UntilTheNextOne()
    {
        await Server.SendOkAsync("POST", "/_emulator/reset", """{"Seed": "demo"}""");
        var demo = Server.App.NodeCount;

        await Server.SendOkAsync("POST", "/_emulator/reset");

        Assert.True(demo > 0);
        Assert.Equal(0, Server.App.NodeCount);
    }

    [Theory]
    [InlineData("""{"Simulation": "manual"}""", "Simulation", "manual", "auto")]
    [InlineData("""{"Edition": "community"}""", "Edition", "community", "enterprise")]
    [InlineData("""{"edition": "community"}""", "Edition", "community", "enterprise")]
    public async Task Reset_OverridesAMode_UntilTheNextOne(string body, string mode, string then, string later)
    {
        await Server.SendOkAsync("POST", "/_emulator/reset", body);
        var overridden = await Server.SendOkAsync("GET", "/_emulator");
        await Server.SendOkAsync("POST", "/_emulator/reset");

        Assert.Equal(then, overridden.GetProperty(mode).GetString());
        Assert.Equal(later, (await Server.SendOkAsync("GET", "/_emulator")).GetProperty(mode).GetString());
    }

    [Fact]
    public async Task Reset_ForgetsHowAgentsBehave()
    {
        await Server.RegisterAsync();
        await Server.SendOkAsync("PUT", $"/_emulator/node/{TestServer.NodeId}/silence", """{"Silent": true}""");

        await Server.SendOkAsync("POST", "/_emulator/reset");
        await Server.RegisterAsync();

        Assert.False((await Server.SendOkAsync("GET", $"/_emulator/node/{TestServer.NodeId}")).GetProperty("Silent").GetBoolean());
    }

    [Fact]
    public async Task Reset_WakesBlockedReaders_ThoughTheIndexIsLower()
    {
        await Server.RegisterAsync();
        var reader = await BlockedReader.StartAsync(Server, "/v1/nodes", Server.Index);

        await Server.SendOkAsync("POST", "/_emulator/reset");

        Assert.Equal("[]", await reader.Response);
    }

    [Theory]
    [InlineData("""{"Seed": "nope"}""", "Seed: 'nope' is not one of demo, empty.")]
    [InlineData("""{"Simulation": "fast"}""", "Simulation: 'fast' is not one of auto, manual.")]
    [InlineData("""{"Edition": "pro"}""", "Edition: 'pro' is not one of enterprise, community.")]
    [InlineData("""{"Acl": "yes"}""", "Acl: has the wrong type or is out of range.")]
    [InlineData("""{"Seed": 1e999}""", "Seed: has the wrong type or is out of range.")]
    [InlineData("""{"Sead": "empty"}""", "Sead: is not a known field. Did you mean Seed?")]
    [InlineData("""["empty"]""", "The body is not a JSON object.")]
    [InlineData("null", "The body is not a JSON object.")]
    [InlineData("{\"Seed\": }", "The body is not valid JSON (line 1, byte 10).")]
    [InlineData("{\"Seed\": \"empty\"} {}", "The body is not valid JSON (line 1, byte 19).")]
    public async Task Reset_IsRejected_IfTheBodyDoesNotFit(string body, string error)
    {
        await Server.RegisterAsync();
        var before = Server.Index;

        Assert.Equal([error], await Server.ErrorsAsync(HttpStatusCode.BadRequest, "POST", "/_emulator/reset", body));
        Assert.Equal(before, Server.Index);
    }

    [Fact]
    public async Task Reset_ListsEveryError()
    {
        var errors = await Server.ErrorsAsync(
            HttpStatusCode.BadRequest, "POST", "/_emulator/reset", """{"Seed": "nope", "Edition": "pro", "Simulation": "fast"}""");

        Assert.Equal(3, errors.Length);
    }

    [Fact]
    public async Task Reset_KeepsTheServersIdentity()
    {
        var before = (await Server.SendOkAsync("GET", "/_emulator/state")).GetProperty("Identity").GetRawText();

        await Server.SendOkAsync("POST", "/_emulator/reset");

        var after = await Server.SendOkAsync("GET", "/_emulator/state");
        Assert.Equal(before, after.GetProperty("Identity").GetRawText());
        Assert.Equal(JsonValueKind.Object, after.ValueKind);
    }
}
