using System.Net;
using System.Text;
using NomadNodes.Emulator.Journal;
using NomadNodes.Http;
using NomadNodes.Settings;
using NomadNodes.Tests.Http;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>A check has no result only if what the journal has dropped or cut off could change it.</summary>
public sealed class MissingEvidenceTests
{
    private const string Cut = """{"name": "big", "Tags": ["a", {"b": 1}], "Empty": {}, "Meta": {"k": 7, "long": "xxxxxxxxxxxxxxxxxxxx""";

    [Theory]
    [InlineData("method=PUT&path=/v1/node/*/drain", 1)]
    [InlineData("method=DELETE", 0)]
    [InlineData("path=/v1/jobs", 0)]
    [InlineData("status=403", 0)]
    [InlineData("pending=true", 0)]
    [InlineData("token=" + TestServer.OtherId, 0)]
    [InlineData("pointer=/DrainSpec", 1)]
    [InlineData("""path=/v1/nodes&query={"per_page":null}""", 0)]
    [InlineData("""query={"stale":"*"}""", 0)]
    [InlineData("""query={"region":"west"}""", 0)]
    [InlineData("""headers={"User-Agent":"*"}""", 0)]
    [InlineData("path=/v1/nodes&after=4", 1)]
    [InlineData("path=/v1/nodes", null)]
    [InlineData("path=/v1/n*&status=200", null)]
    [InlineData("path=/v1/nodes&after=3", null)]
    [InlineData("""query={"per_page":"2"}""", null)]
    [InlineData("""query={"region":"global"}""", null)]
    [InlineData("""headers={"Host":"*"}""", null)]
    public async Task Count_IsKnown_UnlessADroppedRequestMayMatch(string filter, int? expected)
    {
        await using var server = await TestServer.StartAsync(settings => settings with { Journal = new JournalSettings { Capacity = 2 } });
        await server.RegisterAsync();
        for (var i = 1; i <= 5; i++)
        {
            await server.SendOkAsync("GET", $"/v1/nodes?per_page={i}&region=global");
        }

        await server.SendOkAsync("PUT", $"/v1/node/{TestServer.NodeId}/drain", """{"DrainSpec": {}}""");
        var (status, text) = await server.SendAsync("GET", $"/_emulator/requests/count?{filter}");

        Assert.Equal(expected is null ? HttpStatusCode.ExpectationFailed : HttpStatusCode.OK, status);
        Assert.Contains(expected is null ? "may match: GET /v1/nodes" : $"\"Count\":{expected}", text, StringComparison.Ordinal);
    }

    /// <summary>The summary is bounded, so many paths make it coarser. It must never rule out a request that matches.</summary>
    [Theory]
    [InlineData(1, 20)]
    [InlineData(2, 3000)]
    [InlineData(3, 30_000)]
    public void Summary_NeverRulesOutAMatchingRequest(int seed, int requests)
    {
        var random = new Random(seed);
        var (all, summary) = (new RequestJournal(requests, TimeProvider.System), new DroppedRequests());
        for (var i = 0; i < requests; i++)
        {
            var target = $"/v1/{Pick("node", "job", $"s{random.Next(500)}")}/{Pick("a", "a%2Fb", $"{i}")}{Pick("", "?x=1", "?x=2&y")}";
            var context = Requests.Get(target);
            (context.Request.Method, context.Response.StatusCode) = (Pick("GET", "PUT"), Pick(200, 404));
            context.Request.Headers[Pick("A", "B")] = Pick("1", "2");
            var entry = all.Begin(context, target, Pick("", "t"))!;
            entry.End();
            summary.Add(entry);
        }

        var ruledOut = Enumerable.Range(0, 300).Select(_ => RandomQuery()).Where(query => summary.FindPossible(query) is null).ToList();

        Assert.All(ruledOut, query => Assert.Empty(all.Read(query).Entries));
        Assert.NotEmpty(ruledOut);

        T Pick<T>(params T[] choices) => choices[random.Next(choices.Length)];

        JournalQuery RandomQuery() => new()
        {
            Method = Pick(null, "GET", "WRITE", "DELETE"),
            Path = new PathPattern(Pick("*", "/v1/node/*", "/v1/job/a/b", "/v1/*/7", "/v1/s7/*", "/v2/*", $"/v1/job/{requests - 1}")),
            Token = Pick(null, "t"),
            Status = Pick<int?>(null, 200, 500),
            Query = [new NamedCondition(Pick("x", "y", "z"), Pick(null, "*", "1"))],
            Headers = [new NamedCondition(Pick("a", "C"), Pick(null, "*", "2"))],
        };
    }

    [Fact]
    public void Summary_KeepsTheSectionOfTheApi_IfThereAreTooManyPaths()
    {
        var journal = new RequestJournal(1, TimeProvider.System);
        for (var i = 0; i < 5000; i++)
        {
            journal.Begin(Requests.Get("/"), $"/v1/node/{i}", "").End();
        }

        Assert.Null(journal.FindDropped(new JournalQuery { Path = new PathPattern("/v1/jobs") }));
        Assert.Null(journal.FindDropped(new JournalQuery { Method = "PUT" }));
        Assert.Equal("GET /v1/node/*", journal.FindDropped(new JournalQuery { Path = new PathPattern("/v1/node/4000") }));
    }

    [Theory]
    [InlineData("/Name", "big", true)]
    [InlineData("/Name", "gpu", false)]
    [InlineData("/Name/a", null, false)]
    [InlineData("/Tags/0", "a", true)]
    [InlineData("/Tags/1/b", "1", true)]
    [InlineData("/Tags/2", null, false)]
    [InlineData("/Empty", "{}", true)]
    [InlineData("/Empty/a", null, false)]
    [InlineData("/Meta", null, true)]
    [InlineData("/Meta/k", "7", true)]
    [InlineData("/Meta/long", null, true)]
    [InlineData("/Meta/long", "y", false)]
    [InlineData("/Meta/long", "xxxxxxxxxxxxxxxxxxxxxxxx", null)]
    [InlineData("/Meta/later", null, null)]
    [InlineData("/Description", "a", null)]
    public void CutBody_Decides_WhereItsStoredPartDoes(string place, string? value, bool? expected) =>
        Assert.Equal(expected, PartialJson.Find(Encoding.UTF8.GetBytes(Cut), JsonPointer.Parse(place)!.Steps).Matches(value));

    [Theory]
    [InlineData("""{"Meta": """, "/Meta/k", null)]
    [InlineData("""{"Tags": ["a", "b""", "/Tags/2", null)]
    [InlineData("""{"Name": web, "Meta": """, "/Meta", false)]
    public void CutBody_DoesNotDecideAfterItsEnd_UnlessItIsNoJson(string start, string place, bool? expected) =>
        Assert.Equal(expected, PartialJson.Find(Encoding.UTF8.GetBytes(start), JsonPointer.Parse(place)!.Steps).Matches(wanted: null));

    [Fact]
    public void Summary_RulesOutNoParameter_IfThereAreTooManyNames()
    {
        var journal = new RequestJournal(1, TimeProvider.System);
        for (var i = 0; i < 50; i++)
        {
            journal.Begin(Requests.Get($"/v1/nodes?p{i}=1"), $"/v1/nodes?p{i}=1", "").End();
        }

        Assert.All(
            Enumerable.Range(0, 49),
            i => Assert.NotNull(journal.FindDropped(new JournalQuery { Query = [new NamedCondition($"p{i}", "1")] })));
    }

    [Fact]
    public async Task CheckByBody_HasNoResult_IfTheEndpointDidNotWaitForTheBody()
    {
        await using var server = await TestServer.StartAsync();
        using var connection = new RawHttp(server.Port);

        Assert.Equal(405, connection.Send("PUT /v1/nodes", "Content-Length: 10").Status);

        await server.SendOkAsync("GET", "/_emulator/requests/check?method=PUT&count=1");
        await server.ErrorsAsync(HttpStatusCode.ExpectationFailed, "GET", "/_emulator/requests/check?pointer=/Name&count=0");
    }

    [Fact]
    public async Task CheckByBody_Works_BesideALargeBody()
    {
        await using var server = await TestServer.StartAsync();
        await server.SendOkAsync("PUT", "/v1/node/pools", $$$"""{"Name": "big", "Meta": {"a": "{{{new string('x', 70_000)}}}"}}""");
        await server.SendOkAsync("PUT", "/v1/node/pools", """{"Name": "gpu"}""");

        await server.SendOkAsync("GET", "/_emulator/requests/check?pointer=/Name&equals=gpu&count=1");
        await server.SendOkAsync("GET", "/_emulator/requests/check?pointer=/Name&equals=big&count=1");
        await server.ErrorsAsync(HttpStatusCode.ExpectationFailed, "GET", "/_emulator/requests/check?pointer=/Description&count=0");
    }
}
