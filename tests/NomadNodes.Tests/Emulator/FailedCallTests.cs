using System.Net;
using NomadNodes.Settings;
using NomadNodes.Storage;
using NomadNodes.Tests.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

public sealed class FailedCallTests : IDisposable
{
    private readonly StorageDirectory _directory = new();

    [Theory]
    [InlineData("PUT", "/_emulator/nodes", "{}")]
    [InlineData("POST", "/_emulator/reset", null)]
    public async Task Call_SaysWhatFailedAsJson_IfTheStateCannotBeSaved(string method, string path, string? body)
    {
        var server = await TestServer.StartAsync(settings => settings with { Data = new DataSettings { Directory = _directory.Path } });
        using (var other = SqlitePragmas.Connect(_directory.Database, Durability.Off))
        {
            other.Run("DROP TABLE meta");
        }

        Assert.Equal(
            ["the write could not be saved, and nothing has changed; see the server's log for the reason"],
            await server.ErrorsAsync(HttpStatusCode.InternalServerError, method, path, body));
        Assert.Equal(
            (
                HttpStatusCode.InternalServerError,
                "the write could not be saved, and nothing has changed; see the server's log for the reason"),
            await server.SendAsync("PUT", "/v1/node/pool/x", """{"Name": "x"}"""));

        await server.DisposeAsync();
    }

    [SystemFact(Needs.MovingOpenFiles)]
    public async Task Health_ReportsFailingWrites_UntilTheCauseIsGone()
    {
        var (data, aside) = (Path.Combine(_directory.Path, "data"), Path.Combine(_directory.Path, "aside"));
        var server = await TestServer.StartAsync(settings => settings with { Data = new DataSettings { Directory = data } });
        var index = server.Index;
        Directory.Move(data, aside);
        await server.SendAsync("PUT", "/v1/node/pool/x", """{"Name": "x"}""");

        var (status, text) = await server.SendAsync("GET", "/_emulator/health");

        Assert.Equal(HttpStatusCode.ServiceUnavailable, status);
        Assert.StartsWith("""{"Status":"failing","Errors":["The database """, text, StringComparison.Ordinal);
        Assert.Contains("was deleted, moved or replaced", text, StringComparison.Ordinal);

        Directory.Move(aside, data);

        Assert.Equal((HttpStatusCode.OK, """{"Status":"ok"}"""), await server.SendAsync("GET", "/_emulator/health"));
        Assert.Equal(index, server.Index);
        await server.DisposeAsync();
    }

    [SystemFact(Needs.MovingOpenFiles)]
    public async Task Metadata_HasNoEffect_IfItIsNotSaved()
    {
        var (data, aside) = (Path.Combine(_directory.Path, "data"), Path.Combine(_directory.Path, "aside"));
        var server = await TestServer.StartAsync(settings => settings with
        {
            Data = new DataSettings { Directory = data },
            Clock = new ClockSettings { Mode = ClockMode.Manual },
        });
        var id = (await server.SendOkAsync("PUT", "/_emulator/nodes", "{}")).GetProperty("Nodes")[0].GetProperty("ID").GetString();
        var target = $"/v1/client/metadata?node_id={id}";
        await server.SendOkAsync("POST", target, """{"Meta": {"before": "1"}}""");
        Directory.Move(data, aside);

        var refused = await Task.WhenAll(
            Enumerable.Range(0, 10).Select(n => server.SendAsync("POST", target, $$$"""{"Meta": {"refused{{{n}}}": "1"}}""")));

        Directory.Move(aside, data);
        await server.SendOkAsync("POST", "/_emulator/clock/advance", """{"By": "1m"}""");
        Assert.All(refused, response => Assert.Equal(HttpStatusCode.InternalServerError, response.Status));
        Assert.Equal("""{"before":"1"}""", (await server.SendOkAsync("GET", target)).GetProperty("Meta").GetRawText());
        Assert.Equal("""{"before":"1"}""", (await server.SendOkAsync("GET", $"/v1/node/{id}")).GetProperty("Meta").GetRawText());
        await server.DisposeAsync();
    }

    public void Dispose() => _directory.Dispose();
}
