using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using NomadNodes.Settings;
using NomadNodes.Tests.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Documents;

/// <summary>The examples in the folder <c>requests</c>.</summary>
public sealed partial class RequestFileTests
{
    public static TheoryData<string> Files =>
        [.. Directory.GetFiles(Repository.PathOf("requests"), "*.http").Select(file => Path.GetFileName(file))];

    [Theory]
    [MemberData(nameof(Files))]
    public async Task Examples_SucceedInTheirOrder_UnlessTheTitleEndsWithAStatus(string name)
    {
        var text = (await File.ReadAllTextAsync(Repository.PathOf("requests", name))).ReplaceLineEndings("\n");
        using var directory = new StorageDirectory();
        await using var server = await TestServer.StartAsync(settings => settings with
        {
            Seed = "demo",
            Data = new DataSettings { Directory = directory.Path },
            Acl = new AclSettings { Enabled = text.Contains("--Acl:Enabled true", StringComparison.Ordinal) },
        });
        var file = new RequestFile(text, new Dictionary<string, string> { ["host"] = "", ["wait"] = "1ms" });

        var results = await file.SendAsync(server.Client).ToListAsync();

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
        var document = JsonNode.Parse(File.ReadAllText(Repository.PathOf("src", "NomadNodes", "Http", "OpenApi", "v1.json")))!;
        var calls = document["paths"]!.AsObject()
            .SelectMany(path => path.Value!.AsObject().Select(operation => CallOf(operation.Key, path.Key)))
            .Distinct()
            .ToList();

        var shown = Directory.GetFiles(Repository.PathOf("requests"), "*.http")
            .SelectMany(file => RequestLine().Matches(File.ReadAllText(file)))
            .Select(line => CallOf(line.Groups["method"].Value, line.Groups["path"].Value))
            .Select(example => RouteOf(example, calls));

        Assert.NotEmpty(calls);
        Assert.Empty(calls.Except(shown));
    }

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
