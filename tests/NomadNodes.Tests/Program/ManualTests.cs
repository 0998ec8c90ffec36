using System.Net;
using System.Text.RegularExpressions;
using NomadNodes.Tests.OpenApi;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Program;

/// <summary>The documentation as the program shows it to a browser.</summary>
public sealed partial class ManualTests(ProgramHostTests.Factory program) : IClassFixture<ProgramHostTests.Factory>
{
    private const string Start = "/_emulator/manual/";

    // The manual leaves these subjects to pages that the navigation does not list.
    private static readonly string[] LinkedPages =
    [
        .. new[] { "tools/rare-differences", "samples/Autoscaler/README", "fixtures/python/INTERNALS", "fixtures/javascript/INTERNALS" }
            .Select(page => $"{Start}{page}.md"),
    ];

    private readonly HttpClient _client = program.CreateDefaultClient();

    [Fact]
    public async Task StartPage_SaysWhereToBegin() =>
        Assert.Equal(await _client.GetStringAsync(Start + "docs/README.md"), await _client.GetStringAsync(Start));

    [Fact]
    public async Task StartPage_ListsEveryPage()
    {
        var table = (await _client.GetStringAsync(Start)).Split("<table>")[^1].Split("</table>")[0];
        var links = Links().Matches(table).Select(link => link.Groups[1].Value);

        Assert.Equal(Pages().Order(), links.Append(Start + "README.md").Append(Start + "docs/README.md").Order());
    }

    [Fact]
    public async Task Navigation_HasTheGroupsOfAllPages_AndEveryPageOnce()
    {
        // On any other page, the navigation also has the sections of that page.
        using var withoutPage = await BrowseAsync(_client, Start + "missing.md");
        var navigation = (await withoutPage.Content.ReadAsStringAsync()).Split("<nav")[1];

        var rows = File.ReadLines(Repository.PathOf("docs", "README.md"))
            .SkipWhile(line => line != "## All pages")
            .Where(line => MarkdownLinks().IsMatch(line))
            .Select(line => line.Split('|', StringSplitOptions.TrimEntries))
            .ToList();
        var groups = navigation.Split("<h2>")[1..].Select(group => group.Split("</h2>")).ToList();
        Assert.True(groups.Count > 3);
        Assert.Equal(rows.Count, groups.Count);
        foreach (var group in groups)
        {
            var row = Assert.Single(rows, row => row[1] == WebUtility.HtmlDecode(group[0]));
            Assert.Equal(
                MarkdownLinks().Matches(string.Concat(row))
                    .Select(link => $"{Start}docs/{link.Groups[1].Value}".Replace("docs/../", "", StringComparison.Ordinal)),
                Links().Matches(group[1]).Select(link => link.Groups[1].Value));
        }

        Assert.Equal(Pages().Order(), Links().Matches(navigation).Select(link => link.Groups[1].Value).Order());
    }

    [Fact]
    public async Task EveryLinkAnchorAndPicture_Exists()
    {
        Dictionary<string, string?> fetched = [];
        async Task<string?> GetAsync(string path)
        {
            if (!fetched.TryGetValue(path, out var text))
            {
                using var response = await BrowseAsync(_client, path);
                text = fetched[path] = response.StatusCode is HttpStatusCode.OK or HttpStatusCode.Found or HttpStatusCode.MovedPermanently
                    ? await response.Content.ReadAsStringAsync()
                    : null;
            }

            return text;
        }

        List<string> dead = [];
        foreach (var page in Pages().Concat(LinkedPages).Append(Start))
        {
            var html = (await GetAsync(page))!;
            var links = Links().Matches(html).Select(link => WebUtility.HtmlDecode(link.Groups[1].Value));
            foreach (var link in links.Where(link => link is ['/' or '#', ..] || !link.Contains("://", StringComparison.Ordinal)))
            {
                var parts = link.Split('#');
                var target = parts[0] is "" ? html : await GetAsync(parts[0]);
                var needsAnchor = parts is [var path, _] && (path is "" || path.StartsWith(Start, StringComparison.Ordinal));
                if (target is null || (needsAnchor && !target.Contains($"id=\"{parts[1]}\"", StringComparison.Ordinal)))
                {
                    dead.Add($"{page}: {link}");
                }
            }

            var files = Files().Matches(html).Select(file => file.Groups[1].Value);
            dead.AddRange(files.Where(file => !Path.Exists(Repository.PathOf(file))).Select(file => $"{page}: {file}"));
        }

        Assert.True(dead.Count == 0, string.Join('\n', dead));
    }

    [Fact]
    public async Task EveryLinkOfTheApiDocument_LeadsToAPageAndItsHeading()
    {
        // The Swagger page has all descriptions of the API document, and adds a few.
        var links = LinksToPages().Matches(PageOperation.Document.GetRawText());
        Assert.NotEmpty(links);

        List<string> dead = [];
        foreach (var link in links.Select(link => link.Groups[1].Value).Distinct())
        {
            var parts = link.Split('#');
            var page = parts[0].Replace("/_emulator/docs/", Start + "docs/", StringComparison.Ordinal);
            var exists = Pages().Contains(page)
                && (parts is [_] || (await _client.GetStringAsync(page)).Contains($"id=\"{parts[1]}\"", StringComparison.Ordinal));
            if (!exists)
            {
                dead.Add(link);
            }
        }

        Assert.True(dead.Count == 0, $"Correct these links in the …Docs files, and run build/renew.sh:\n{string.Join('\n', dead)}");
    }

    [Fact]
    public async Task EveryTable_IsConverted()
    {
        foreach (var page in Pages().Concat(LinkedPages))
        {
            Assert.DoesNotContain("|---", await _client.GetStringAsync(page), StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData("/_emulator/docs", Start)]
    [InlineData("/_emulator/docs/README.md", Start + "README.md")]
    [InlineData("/_emulator/docs/CHANGELOG.md", Start + "CHANGELOG.md")]
    [InlineData("/_emulator/docs/settings.md", Start + "docs/settings.md")]
    [InlineData("/_emulator/docs?cluster=a", Start + "?cluster=a")]
    [InlineData("/_emulator/docs/settings.md?cluster=a", Start + "docs/settings.md?cluster=a")]
    public async Task Browser_IsSentToTheManual_AndOtherClientsAreNot(string path, string page)
    {
        using var browser = await BrowseAsync(_client, path);
        using var other = await _client.GetAsync(path);

        Assert.Equal((HttpStatusCode.Found, page), (browser.StatusCode, browser.Headers.Location?.OriginalString));
        Assert.Equal((HttpStatusCode.OK, "Accept"), (other.StatusCode, other.Headers.Vary.Single()));
        await using var library = await TestServer.StartAsync();
        using var client = new HttpClient { BaseAddress = library.Address };
        Assert.Equal(await client.GetStringAsync(path), await other.Content.ReadAsStringAsync());
    }

    [Fact]
    public async Task UnknownPage_IsNotFound_AndItsNameStaysText()
    {
        using var response = await BrowseAsync(_client, Start + "%3Cb%3E.md");

        Assert.Equal(HttpStatusCode.NotFound, response.StatusCode);
        Assert.Contains("&lt;b&gt;.md", await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Control:Token", "secret", HttpStatusCode.OK)]
    [InlineData("Control:Access", "off", HttpStatusCode.NotFound)]
    public async Task Manual_FollowsControlAccess_ButNeedsNoToken(string setting, string value, HttpStatusCode status)
    {
        await using var guarded = program.WithWebHostBuilder(builder => builder.UseSetting(setting, value));

        using var response = await BrowseAsync(guarded.CreateClient(), "/_emulator/docs/settings.md");

        Assert.Equal(status, response.StatusCode);
    }

    private static IEnumerable<string> Pages() =>
        Directory.GetFiles(Repository.PathOf("docs"), "*.md").Select(file => $"{Start}docs/{Path.GetFileName(file)}")
            .Concat([Start + "README.md", Start + "CHANGELOG.md"])
            .Concat(Directory.GetFiles(Repository.PathOf(), "CONTRIBUTING*.md").Select(file => Start + Path.GetFileName(file)));

    private static async Task<HttpResponseMessage> BrowseAsync(HttpClient client, string path)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, path) { Headers = { { "Accept", "text/html,*/*;q=0.8" } } };
        return await client.SendAsync(request);
    }

    [GeneratedRegex("<(?:a|img|link|script) [^>]*?(?:href|src)=\"([^\"]*)\"")]
    private static partial Regex Links();

    [GeneratedRegex(@"\]\(((?:\.\./)?[\w-]+\.md)\)")]
    private static partial Regex MarkdownLinks();

    [GeneratedRegex(@"\]\(([^)\s]*\.md[^)\s]*)\)")]
    private static partial Regex LinksToPages();

    [GeneratedRegex("<code class=\"file\"[^>]*>([^<]*)")]
    private static partial Regex Files();
}
