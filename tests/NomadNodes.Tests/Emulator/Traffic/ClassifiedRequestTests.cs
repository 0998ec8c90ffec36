using System.Text.RegularExpressions;
using NomadNodes.Emulator.Requests;
using NomadNodes.Hosting;
using NomadNodes.Settings;
using NomadNodes.Tests.Architecture;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

public sealed partial class ClassifiedRequestTests
{
    private const string Statuses = "/v1/jobs/statuses";

    [Theory]
    [InlineData("GET", "/v1/nodes", "read")]
    [InlineData("HEAD", "/v1/nodes?index=0", "read")]
    [InlineData("GET", "/v1/nodes?index=7", "read watch")]
    [InlineData("POST", "/v1/jobs/statuses?index=7", "read watch")]
    [InlineData("PUT", "/v1/s%65arch", "read")]
    [InlineData("GET", "/v1/agent/members?index=7", "read")]
    [InlineData("GET", "/v1/event/stream", "read watch stream")]
    [InlineData("GET", "/v1/agent/monitor", "read stream")]
    [InlineData("PUT", "/v1/job/web/plan", "")]
    [InlineData("PUT", "/v1/job/plan?index=7", "write")]
    [InlineData("DELETE", "/v1/node/pool/a", "write")]
    public void Request_HasItsKinds(string method, string target, string expected)
    {
        var request = new ClassifiedRequest(method, target);

        (bool Applies, string Name)[] kinds =
            [(request.IsRead, "read"), (request.IsWrite, "write"), (request.IsWatch, "watch"), (request.IsStream, "stream")];
        Assert.Equal(expected, string.Join(' ', kinds.Where(kind => kind.Applies).Select(kind => kind.Name)));
    }

    [Theory]
    [InlineData("/v1/nodes", false, true)]
    [InlineData("/v1/nodes", true, false)]
    [InlineData("/_emulator/clock", false, false)]
    public void Request_IsOfAClient_UnlessTheTestSendsIt(string target, bool isUnseen, bool expected) =>
        Assert.Equal(expected, new ClassifiedRequest("GET", target, isUnseen).IsOfClient);

    [Fact]
    public void EachPathOfTheTable_HasARoute()
    {
        var routes = SharedPipeline.Endpoints.Select(endpoint => "/" + endpoint.RoutePattern.RawText!.TrimStart('/')).ToList();
        var paths = QuotedPath().Matches(SourceFile.All.Single(file => file.Name == nameof(LeaderRoutes)).Text);

        Assert.NotEmpty(paths);
        Assert.All(
            paths.Select(path => path.Groups[1].Value),
            path => Assert.Contains(
                routes, route => path.EndsWith('/') ? route.StartsWith(path, StringComparison.Ordinal) : route == path));
    }

    [Theory]
    [InlineData("web", 1000, true)]
    [InlineData("db", 1000, false)]
    [InlineData("web", 0, true)]
    [InlineData("db", 0, false)]
    public async Task ReadWithABody_Polls_IfItsBodyIsRepeated(string second, int journal, bool polls)
    {
        await using var server = await TestServer.StartAsync(settings => settings with
        {
            Clock = new ClockSettings { Mode = ClockMode.Manual },
            Journal = new JournalSettings { Capacity = journal },
        });

        await server.SendOkAsync("POST", Statuses, """{"Jobs": [{"ID": "web"}]}""");
        await server.SendOkAsync("POST", Statuses, $$"""{"Jobs": [{"ID": "{{second}}"}]}""");
        var step = await server.SendOkAsync("POST", "/_emulator/clock/step", """{"Timeout": "0s", "Pause": "0s"}""");

        Assert.Equal(polls, step.GetProperty("Waiting").GetBoolean());
    }

    [GeneratedRegex("\"(/v1/[^\"]*)\"")]
    private static partial Regex QuotedPath();
}
