using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json;
using NomadNodes.Emulator.Journal;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

public sealed class FailedCheckTests : WarningTest
{
    private const string Unmet = "/_emulator/history/check/drained-before-removal";
    private const string NoRequest = "The journal has no request of a service.";
    private const string NotOpenedAgain = "These streams and watches have ended, and were not opened again:";

    [Fact]
    public async Task RunWithoutTrouble_HasNoExplanation()
    {
        await Server.SendOkAsync("POST", "/_emulator/faults", """{"Path": "/v1/jobs", "Status": 500}""");
        await Server.SendOkAsync("GET", "/v1/nodes?index=1");
        (await RawStream.OpenAsync(Server.Port)).Dispose();
        await AllRequestsHaveEndedAsync();

        Assert.Null(await ExplanationAsync(Server));
    }

    [Fact]
    public async Task StreamThatItsClientCloses_DuringItsEvents_IsNotNamed()
    {
        await Server.SendOkAsync("POST", "/_emulator/nodes/scale", """{"Count": 100}""");

        for (var round = 0; round < 30; round++)
        {
            // Each stream has another topic, so that it does not count as the earlier one that was opened again.
            (await RawStream.OpenAsync(Server.Port, $"?index=1&topic=Node&topic=Job:{round}")).Dispose();
        }

        await AllRequestsHaveEndedAsync();
        Assert.DoesNotContain(NotOpenedAgain, await ExplanationAsync(Server) ?? "", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Unmet)]
    [InlineData("/_emulator/requests/check?path=/v1/agent/self")]
    [InlineData("/_emulator/faults/check?name=other")]
    public async Task EachCheck_TellsTheFaultsConditionsFailuresAndMistakes(string check)
    {
        await Server.SendOkAsync("POST", "/_emulator/faults", """{"Name": "f", "Path": "/v1/jobs", "Status": 500}""");
        await Server.SendAsync("GET", "/v1/jobs");
        await AdvanceAsync("5s");
        await Server.SendAsync("GET", "/v1/jobs");
        await Server.SendOkAsync("PUT", "/_emulator/condition", """{"Lagging": true}""");
        await AdvanceAsync("5s");
        await Server.SendOkAsync("PUT", "/_emulator/condition", "{}");
        await Server.SendOkAsync("GET", "/v1/nodes?per-page=1");
        await Server.SendOkAsync("PUT", $"/v1/node/{Nodes[0]}/purge");

        Assert.Collection(
            (await ExplanationAsync(Server, check))!.Split('\n'),
            line => Assert.Equal("The test has injected these failures:", line),
            line => Assert.Equal("  2 times from 00:00:00 to 00:00:05: the fault rule f was applied to /v1/jobs", line),
            line => Assert.Equal("  at 00:00:05: the condition was set: lagging", line),
            line => Assert.Equal("  at 00:00:10: the condition was cleared", line),
            line => Assert.StartsWith("These requests have failed", line, StringComparison.Ordinal),
            line => Assert.Contains("GET /v1/jobs: 500", line, StringComparison.Ordinal),
            line => Assert.Equal("The server warns of these mistakes:", line),
            line => Assert.StartsWith("  ignored-parameter", line, StringComparison.Ordinal),
            line => Assert.Equal("These may be mistakes:", line),
            line => Assert.StartsWith("  purged-while-alive", line, StringComparison.Ordinal));
        await Server.SendOkAsync("POST", "/_emulator/reset");
        Assert.Equal(NoRequest, await ExplanationAsync(Server));
    }

    [Fact]
    public async Task SilentService_IsNamed_UntilItsFirstRequest()
    {
        await using var server = await TestServer.StartAsync();
        Assert.Equal(NoRequest, await ExplanationAsync(server));

        await server.SendOkAsync("GET", "/v1/nodes");

        Assert.Null(await ExplanationAsync(server));
    }

    [Fact]
    public async Task CheckOfTheWarnings_DoesNotRepeatThem()
    {
        await Server.SendOkAsync("GET", "/v1/nodes?per-page=1");

        Assert.Null(await ExplanationAsync(Server, "/_emulator/warnings/check"));
    }

    [Theory]
    [InlineData("/v1/event/stream?topic=Node", "/v1/event/stream?topic=Node&index=5")]
    [InlineData("/v1/nodes?index=999", "/v1/nodes")]
    public async Task InterruptedWatch_IsNamed_UntilItIsOpenedAgain(string watch, string again)
    {
        var begun = Server.Cluster.Get<RequestJournal>().Read(new JournalQuery()).Last;
        // A new connection, because HttpClient repeats a read whose used connection was closed.
        using var client = new TcpClient();
        await client.ConnectAsync(IPAddress.Loopback, Server.Port);
        await client.GetStream().WriteAsync(Encoding.ASCII.GetBytes($"GET {watch} HTTP/1.1\r\nHost: localhost\r\n\r\n"));
        await Server.SendOkAsync("GET", $"/_emulator/requests/wait?after={begun}");
        await AdvanceAsync("5s");

        await Server.SendOkAsync("POST", "/_emulator/requests/interrupt");
        await AllRequestsHaveEndedAsync();

        Assert.EndsWith($"{NotOpenedAgain}\n  at 00:00:05: request {begun + 1}: GET {watch} (interrupted)", await ExplanationAsync(Server));
        using var response = await Server.Client.GetAsync(new Uri(again, UriKind.Relative), HttpCompletionOption.ResponseHeadersRead);
        Assert.DoesNotContain(NotOpenedAgain, await ExplanationAsync(Server), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Restart_IsTold_WithTheStreamThatItEnded_AndTheEarlierTrouble()
    {
        var directory = Directory.CreateTempSubdirectory("nomadnodes-test-");
        try
        {
            await using var server = await TestServer.StartAsync(
                settings => settings with { Data = new DataSettings { Directory = directory.FullName } });
            await server.SendOkAsync("PUT", "/_emulator/condition", """{"Follower": true}""");
            using var stream = await RawStream.OpenAsync(server.Port);

            await server.RestartAsync();

            Assert.Matches($"(?s)set: follower.*the server restarted.*{NotOpenedAgain}", await ExplanationAsync(server));
        }
        finally
        {
            directory.Delete(recursive: true);
        }
    }

    [Fact]
    public async Task Fault_IsTold_WithoutAJournal_AndWithoutSecrets()
    {
        await using var server = await TestServer.StartAsync(settings => settings with { Journal = new JournalSettings { Capacity = 0 } });
        const string Secret = "5ec4e700-0000-4000-8000-000000000001";
        await server.SendOkAsync("PUT", "/_emulator/nodes", $$"""{"Name": "a", "SecretID": "{{Secret}}"}""");
        await server.SendOkAsync("POST", "/_emulator/faults", $$"""{"Path": "/v1/node/{{Secret}}", "Status": 500}""");

        await server.SendAsync("GET", $"/v1/node/{Secret}");

        Assert.EndsWith("the fault rule fault-1 was applied to /v1/node/redacted", await ExplanationAsync(server));
    }

    private static async Task<string?> ExplanationAsync(TestServer server, string check = Unmet)
    {
        var (status, text) = await server.SendAsync("GET", check);
        Assert.Equal(HttpStatusCode.ExpectationFailed, status);
        return JsonSerializer.Deserialize<JsonElement>(text).TryGetProperty("Explanation", out var member) ? member.GetString() : null;
    }
}
