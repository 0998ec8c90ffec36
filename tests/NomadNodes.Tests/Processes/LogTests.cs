using System.Text.Json;
using System.Text.RegularExpressions;

namespace NomadNodes.Tests.Processes;

/// <summary>The lines that the server writes to standard output after its banner.</summary>
[Trait("Level", "Landing")]
public sealed class LogTests : IDisposable
{
    private const int BannerLines = 6;

    private readonly AgentDirectory _directory = new();

    [Fact]
    public async Task Debug_GivesOneLineARequest_AndNothingOfTheFramework()
    {
        var lines = await LinesAsync("--Log:Level", "debug");

        Assert.Collection(
            lines,
            line => Assert.Matches(RequestLine("/v1/nodes", "200", " index [0-9]+"), line),
            line => Assert.Matches(RequestLine("/nowhere", "404", ""), line));
    }

    [Fact]
    public async Task Info_GivesNothing() => Assert.Empty(await LinesAsync());

    [Fact]
    public async Task Json_GivesOneObjectALine()
    {
        var lines = await LinesAsync("--Log:Level", "debug", "--Log:Json", "true");

        using var first = JsonDocument.Parse(lines[0]);
        var properties = first.RootElement.GetProperty("Properties");
        Assert.Equal(2, lines.Count);
        Assert.Equal("Debug", first.RootElement.GetProperty("Level").GetString());
        Assert.Equal("GET", properties.GetProperty("Method").GetString());
        Assert.Equal("/v1/nodes", properties.GetProperty("Path").GetString());
        Assert.Equal(200, properties.GetProperty("Status").GetInt32());
    }

    [Fact]
    public async Task ResponseThatARuleCutsOff_IsNoFailure() => Assert.Empty(await LinesAsync([], CutAsync));

    [Theory]
    [InlineData("--Log:Form", "plain")]
    [InlineData("--Log:Form", "nomad")]
    [InlineData("--Log:Json", "true")]
    public async Task TextOfUsers_IsEscaped(params string[] args)
    {
        var lines = await LinesAsync(args, async client =>
        {
            using var node = new StringContent("""{"a\nforged\u001b\u009b": 1}""");
            using var response = await client.PutAsync(new Uri("/_emulator/nodes", UriKind.Relative), node);
        });

        Assert.Contains(@"a\nforged\u001b\u009b", Assert.Single(lines), StringComparison.OrdinalIgnoreCase);
    }

    [Theory]
    [InlineData("a\nforged\u001b")]
    [InlineData("--Seed", "a\nforged\u001b")]
    [InlineData("-ready-file", "a\nforged\u001b/ready")]
    [InlineData("agent", "-a\nforged\u001b")]
    [InlineData("agent", "-dev", "-config", "a\nforged\u001b")]
    public async Task TextOfUsers_IsEscaped_IfTheStartFails(params string[] args)
    {
        var (_, _, errors) = await AgentProcess.RunAsync(_directory, args);

        Assert.Contains(@"a\nforged\u001b", errors, StringComparison.Ordinal);
        Assert.DoesNotContain('\u001b', errors);
    }

    public void Dispose() => _directory.Dispose();

    private static async Task CutAsync(HttpClient client)
    {
        using var rule = new StringContent("""{"Truncate": 1}""");
        using var put = await client.PutAsync(new Uri("/_emulator/faults", UriKind.Relative), rule);
        put.EnsureSuccessStatusCode();
        await Assert.ThrowsAsync<HttpRequestException>(() => client.GetStringAsync(new Uri("/v1/nodes", UriKind.Relative)));
    }

    private static async Task AskTwiceAsync(HttpClient client)
    {
        using var found = await client.GetAsync(new Uri("/v1/nodes?prefix=1a", UriKind.Relative));
        using var missing = await client.GetAsync(new Uri("/nowhere", UriKind.Relative));
    }

    private static Regex RequestLine(string path, string status, string end) =>
        new($@"^\d{{4}}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{{3}}\S* \[DBUG\] GET {path} {status} \d+\.\d\d ms{end}$");

    /// <summary>The lines between the banner and the goodbye.</summary>
    private Task<IReadOnlyList<string>> LinesAsync(params string[] args) => LinesAsync(args, AskTwiceAsync);

    private async Task<IReadOnlyList<string>> LinesAsync(string[] args, Func<HttpClient, Task> ask)
    {
        using var agent = await AgentProcess.StartAsync(_directory, [.. args, "--Data:Directory="]);
        using (var client = agent.CreateClient())
        {
            await ask(client);
        }

        var (_, output, _) = await agent.StopAsync();
        var lines = output.Split(['\r', '\n'], StringSplitOptions.RemoveEmptyEntries);
        Assert.Equal("Stopping.", lines[^1]);
        return lines[BannerLines..^1];
    }
}
