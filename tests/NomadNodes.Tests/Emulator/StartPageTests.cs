using System.Net;
using System.Text.RegularExpressions;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>The pages at the server's address and at /ui/, for browsers alone.</summary>
public sealed partial class StartPageTests : IAsyncLifetime
{
    private const string Browser = "Accept: text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8";

    private TestServer _server = null!;

    public async ValueTask InitializeAsync() => _server = await TestServer.StartAsync();

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Fact]
    public void Browser_IsSentToTheDashboard()
    {
        var response = RawHttp.Exchange(_server.Address.Port, "GET /", Browser);

        Assert.Equal((302, "/_emulator/ui/"), (response.Status, response.Header("Location")));
    }

    [Theory]
    [InlineData("/?cluster=sw", "/_emulator/ui/?cluster=sw")]
    [InlineData("/?cluster=%0D%0A%C3%A4", "/_emulator/ui/?cluster=%0D%0A%C3%A4")]
    [InlineData("/swagger", "/swagger/index.html")]
    [InlineData("/swagger?cluster=sw", "/swagger/index.html?cluster=sw")]
    [InlineData("/swagger/?cluster=sw", "/swagger/index.html?cluster=sw")]
    public void Redirect_KeepsTheQuery(string target, string location)
    {
        var response = RawHttp.Exchange(_server.Address.Port, $"GET {target}", Browser);

        Assert.Equal((302, location), (response.Status, response.Header("Location")));
    }

    [Fact]
    public void LinkAtNomadsUi_KeepsTheQuery_AsText()
    {
        var page = RawHttp.Exchange(_server.Address.Port, "GET /ui/?cluster=sw&a=%22%3E", Browser);

        Assert.Equal("/_emulator/ui/?cluster=sw&amp;a=%22%3E", Links().Match(page.Text).Groups[1].Value);
    }

    [Fact]
    public async Task Browser_WithoutTheControlApi_GetsAPageWhoseLinksAllWork()
    {
        await using var server = await StartWithoutSendOkAsync();

        var page = RawHttp.Exchange(server.Address.Port, "GET /", Browser);

        Assert.Equal(200, page.Status);
        Assert.Equal("text/html; charset=utf-8", page.Header("Content-Type"));
        using var client = new HttpClient { BaseAddress = server.Address };
        var links = Links().Matches(page.Text).Select(match => match.Groups[1].Value).ToList();
        Assert.Contains("/swagger/index.html", links);
        foreach (var link in links)
        {
            using var response = await client.GetAsync(link);
            Assert.Equal((link, HttpStatusCode.OK), (link, response.StatusCode));
        }
    }

    [Fact]
    public async Task Documentation_HasEveryPageOfTheRepository()
    {
        using var client = new HttpClient { BaseAddress = _server.Address };
        var links = Links().Matches(await client.GetStringAsync("/_emulator/docs")).Select(match => match.Groups[1].Value).ToList();

        var files = Directory.GetFiles(Repository.PathOf("docs"), "*.md").Append("CHANGELOG.md");
        Assert.Equal(
            files.Select(file => "/_emulator/docs/" + Path.GetFileName(file)).Order(StringComparer.Ordinal),
            links.Order(StringComparer.Ordinal));
        Assert.Equal(
            await File.ReadAllTextAsync(Repository.PathOf("docs", "control-api.md")),
            await client.GetStringAsync("/_emulator/docs/control-api.md"));
        Assert.Equal(await File.ReadAllTextAsync(Repository.PathOf("README.md")), await client.GetStringAsync("/_emulator/docs/README.md"));
        using var missing = await client.GetAsync("/_emulator/docs/control-ap.md");
        Assert.Equal(HttpStatusCode.NotFound, missing.StatusCode);
        Assert.Contains("Did you mean control-api.md?", await missing.Content.ReadAsStringAsync());
    }

    [Theory]
    [InlineData("/_emulator/docs", "same-origin", HttpStatusCode.OK)]
    [InlineData("/_emulator/docs/settings.md", "same-origin", HttpStatusCode.OK)]
    [InlineData("/_emulator/docs", "cross-site", HttpStatusCode.Forbidden)]
    [InlineData("/_emulator/state", "same-origin", HttpStatusCode.Forbidden)]
    public async Task Documentation_NeedsNoToken(string path, string site, HttpStatusCode status)
    {
        await using var server = await TestServer.StartAsync(settings => settings with { Control = new() { Token = "secret" } });
        using var client = new HttpClient { BaseAddress = server.Address, DefaultRequestHeaders = { { "Sec-Fetch-Site", site } } };

        using var response = await client.GetAsync(path);

        Assert.Equal(status, response.StatusCode);
    }

    [Theory]
    [InlineData("GET /")]
    [InlineData("GET /", "Accept: */*")]
    [InlineData("GET /", "Accept: application/json, text/html;q=0")]
    [InlineData("POST /", Browser)]
    public void OtherRequest_GetsTheRedirectOfARealServer(string line, params string[] headers)
    {
        var response = RawHttp.Exchange(_server.Address.Port, line, headers);

        Assert.Equal((307, "/ui/"), (response.Status, response.Header("Location")));
    }

    [Fact]
    public async Task Head_HasTheHeadersOfTheBrowsersPage_AndNoBody()
    {
        await using var server = await StartWithoutSendOkAsync();

        var head = RawHttp.Exchange(server.Address.Port, "HEAD /", Browser);

        Assert.Equal(200, head.Status);
        Assert.Equal(RawHttp.Exchange(server.Address.Port, "GET /", Browser).Header("Content-Length"), head.Header("Content-Length"));
    }

    [Theory]
    [InlineData("/ui/")]
    [InlineData("/ui/clients/f7476465-4d6e-c0de-26d0-e383c49be941")]
    public void Browser_AtNomadsUi_GetsALinkToTheDashboard(string path)
    {
        var page = RawHttp.Exchange(_server.Address.Port, $"GET {path}", Browser);

        Assert.Equal((200, "/_emulator/ui/"), (page.Status, Links().Match(page.Text).Groups[1].Value));
    }

    [Theory]
    [InlineData(ControlAccess.Loopback, "GET /ui/")]
    [InlineData(ControlAccess.Loopback, "GET /ui/", "Accept: */*")]
    [InlineData(ControlAccess.Loopback, "POST /ui/", Browser)]
    [InlineData(ControlAccess.Off, "GET /ui/", Browser)]
    public async Task OtherRequest_AtNomadsUi_GetsThePageOfARealServer(ControlAccess access, string line, params string[] headers)
    {
        await using var server = await TestServer.StartAsync(settings => settings with { Control = new() { Access = access } });

        var page = RawHttp.Exchange(server.Address.Port, line, headers);

        Assert.Equal(("<html><p>Nomad UI is disabled</p></html>", "Accept-Encoding"), (page.Text, page.Header("Vary")));
    }

    private static Task<TestServer> StartWithoutSendOkAsync() =>
        TestServer.StartAsync(settings => settings with { Control = new ControlSettings { Access = ControlAccess.Off } });

    [GeneratedRegex("<a href=\"([^\"]+)\"")]
    private static partial Regex Links();
}
