using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using NomadNodes.Settings;
using NomadNodes.Tests.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Documents;

/// <summary>The examples in the folder <c>requests</c>.</summary>
public sealed partial class RequestFileTests
{
    internal static readonly Dictionary<string, string> Overrides = new() { ["host"] = "", ["wait"] = "1ms" };

    public static TheoryData<string> Files => [.. Names];

    private static IEnumerable<string> Names =>
        Directory.GetFiles(Repository.PathOf("requests"), "*.http").Select(file => Path.GetFileName(file));

    [Theory]
    [MemberData(nameof(Files))]
    public async Task Examples_SucceedInTheirOrder_UnlessTheTitleEndsWithAStatus(string name)
    {
        var text = await ReadAsync(name);
        using var directory = new StorageDirectory();
        await using var server = await TestServer.StartAsync(
            settings => ForFile(text, settings) with { Data = new DataSettings { Directory = directory.Path } });

        var results = await new RequestFile(text, Overrides).SendAsync(server.Client).ToListAsync();

        Assert.Equal(RequestLine().Count(text), results.Count);
        foreach (var (title, status) in results)
        {
            var named = NamedStatus().Match(title);
            Assert.True(named.Success ? named.Value == $": {status}" : status is >= 200 and < 300, $"'{title}' has the status {status}.");
        }
    }

    [Fact]
    public void EveryCallOfTheApiDocument_HasAnExample()
    {
        var calls = CallsOfTheDocument(_ => true);

        var shown = Directory.GetFiles(Repository.PathOf("requests"), "*.http")
            .SelectMany(file => RequestLine().Matches(File.ReadAllText(file)))
            .Select(line => CallOf(line.Groups["method"].Value, line.Groups["path"].Value))
            .Select(example => RouteOf(example, calls));

        Assert.NotEmpty(calls);
        Assert.Empty(calls.Except(shown));
    }

    [Fact]
    public async Task EveryWriteWithABody_HasTheSameResult_IfTheBodyComesInChunks()
    {
        var calls = CallsOfTheDocument(_ => true);
        var untried = CallsOfTheDocument(operation => operation["requestBody"] is not null)
            .FindAll(call => call.Contains(" /v1/", StringComparison.Ordinal));
        Assert.NotEmpty(untried);

        foreach (var name in Names.Where(name => name != "emulator.http"))
        {
            var text = await ReadAsync(name);
            var whole = await SendBodiesAsync(text, isChunked: false);

            Assert.Equal(whole, await SendBodiesAsync(text, isChunked: true));
            whole.ForEach(write => untried.Remove(RouteOf(CallOf(write.Method, write.Path), calls)!));
        }

        Assert.Empty(untried);
    }

    private static async Task<string> ReadAsync(string name) =>
        (await File.ReadAllTextAsync(Repository.PathOf("requests", name))).ReplaceLineEndings("\n");

    private static ServerSettings ForFile(string text, ServerSettings settings) => settings with
    {
        Seed = "demo",
        Acl = new AclSettings { Enabled = text.Contains("--Acl:Enabled true", StringComparison.Ordinal) },
    };

    /// <summary>Sends the examples to a server that always has the same history, and returns the results of those with a body.</summary>
    private static async Task<List<BodyFraming.Write>> SendBodiesAsync(string text, bool isChunked)
    {
        await using var server = await TestServer.StartAsync(settings => ForFile(text, settings) with
        {
            Clock = new ClockSettings { Mode = ClockMode.Manual },
            Simulation = new SimulationSettings { Seed = 7 },
        });
        using var framing = new BodyFraming(isChunked);
        using var client = new HttpClient(framing) { BaseAddress = server.Client.BaseAddress };
        await new RequestFile(text, Overrides).SendAsync(client).ToListAsync();
        return framing.Writes;
    }

    private static List<string> CallsOfTheDocument(Func<JsonNode, bool> isWanted) =>
    [
        .. JsonNode.Parse(File.ReadAllText(Repository.PathOf("src", "NomadNodes", "Http", "OpenApi", "v1.json")))!["paths"]!.AsObject()
            .SelectMany(path => path.Value!.AsObject().Where(one => isWanted(one.Value!)).Select(one => CallOf(one.Key, path.Key)))
            .Distinct(),
    ];

    // Nomad: PUT and POST mean the same, so one example shows both.
    private static string CallOf(string method, string path) =>
        $"{method.ToUpperInvariant().Replace("POST", "PUT", StringComparison.Ordinal)} {path}";

    // An example counts only for the most specific route: /v1/job/web/versions does not show /v1/job/{id}.
    private static string? RouteOf(string example, List<string> calls) => calls
        .Where(call => Regex.IsMatch(example, $"^{Parameter().Replace(call, ".+")}$"))
        .MaxBy(call => Parameter().Replace(call, "").Length);

    [GeneratedRegex(@"^(?<method>[A-Z]+) \{\{host\}\}(?<path>[^\s?]*)", RegexOptions.Multiline)]
    private static partial Regex RequestLine();

    [GeneratedRegex(@": \d{3}$")]
    private static partial Regex NamedStatus();

    [GeneratedRegex(@"\{[^}]*\}")]
    private static partial Regex Parameter();
}
