using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using NomadNodes.Cli;
using NomadNodes.Cli.Nomad;
using NomadNodes.Settings;
using NomadNodes.Tests.Processes;

namespace NomadNodes.Tests.Program.Nomad;

/// <summary>
/// Replays the configurations that a real agent was given, without a process for each: what reads them and the server that runs are those
/// of the program.
/// </summary>
public sealed partial class ConfigCaseTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("nomadnodes-test-").FullName;
    private readonly (string Word, string Value)[] _words;

    public ConfigCaseTests()
    {
        string[] names = ["PORT_HTTP", "PORT_RPC", "PORT_SERF"];
        _words =
        [
            // In HCL and JSON, a backslash begins an escape.
            ("FILES", Path.Combine(_folder, "files").Replace('\\', '/')),
            .. names.Zip(FreePorts.Take(3).Select(port => port.ToString(CultureInfo.InvariantCulture))),
        ];
    }

    public static TheoryData<string> Names() => [.. ConfigCase.All.Keys];

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Agent_DoesWhatARealOneDid(string name)
    {
        var recorded = ConfigCase.All[name];
        using var errors = new StringWriter { NewLine = "\n" };
        try
        {
            var (_, settings) = AgentCommand.Prepare(AgentCommandLine.Parse([.. Arguments(recorded)]), errors);
            // With a manual clock, a node registers at once.
            await using var app = await AgentCommand.StartAsync(settings with
            {
                Clock = new ClockSettings { Mode = ClockMode.Manual, Start = DateTimeOffset.UtcNow },
                Log = new LogSettings { Level = LogDetail.Off },
            });
            Assert.Null(recorded.Says);
            using var client = new HttpClient { BaseAddress = app.Address };
            foreach (var question in recorded.Shows)
            {
                await AssertShownAsync(client, question);
            }
        }
        catch (AgentConfigException error)
        {
            errors.WriteLine($"==> {error.Message}");
            Assert.Equal(Orderly(recorded.Says ?? []), Orderly(Messages(errors.ToString())));
        }
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private IEnumerable<string> Arguments(ConfigCase recorded)
    {
        foreach (var (name, content) in recorded.Files)
        {
            var path = Path.Combine(_folder, "files", name);
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            File.WriteAllBytes(path, content.ValueKind is JsonValueKind.String
                ? Encoding.UTF8.GetBytes(Fill(content.GetString()!))
                : content.GetProperty("base64").GetBytesFromBase64());
        }

        var ports = Path.Combine(_folder, "ports.json");
        File.WriteAllText(ports, Fill("""{"ports": {"http": PORT_HTTP, "rpc": PORT_RPC, "serf": PORT_SERF}}"""));
        return ["-config", ports, .. recorded.Arguments.Select(Fill)];
    }

    private string Fill(string text) =>
        _words.Aggregate(text, (filled, word) => filled.Replace(word.Word, word.Value, StringComparison.Ordinal));

    private string[] Messages(string errors) =>
        _words.Aggregate(errors, (messages, word) => messages.Replace(word.Value, word.Word, StringComparison.Ordinal))
            .Replace($"FILES{Path.DirectorySeparatorChar}", "FILES/", StringComparison.Ordinal)
            .Split('\n', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Nomad lists sets in any order.</summary>
    private static IEnumerable<string> Orderly(IEnumerable<string> lines) =>
        lines.Select(line =>
            SetPattern().Replace(line, set => string.Join(' ', set.Groups[1].Value.Split(' ').Order(StringComparer.Ordinal))));

    private static async Task AssertShownAsync(HttpClient client, ConfigQuestion question)
    {
        var end = DateTime.UtcNow + Support.Timeouts.Long;
        var expected = JsonNode.Parse(question.Is.GetRawText());
        JsonNode? shown;
        bool mayChange;
        do
        {
            mayChange = question.Method is null && await IsComingAsync(client);
            shown = await LookAsync(client, question);
        }
        while (!JsonNode.DeepEquals(expected, shown) && mayChange && DateTime.UtcNow < end);

        Assert.Equal(Support.SortedJson.Of(expected)?.ToJsonString(), Support.SortedJson.Of(shown)?.ToJsonString());
    }

    /// <summary>Whether the node of the agent is still to come: only then may a value change.</summary>
    private static async Task<bool> IsComingAsync(HttpClient client)
    {
        using var response = await client.GetAsync("/v1/nodes");
        return response.IsSuccessStatusCode
            && !(await response.Content.ReadAsStringAsync()).Contains("\"ready\"", StringComparison.Ordinal);
    }

    private static async Task<JsonNode?> LookAsync(HttpClient client, ConfigQuestion question)
    {
        var path = question.Path;
        if (path.Contains("NODE", StringComparison.Ordinal))
        {
            var nodes = JsonNode.Parse(await client.GetStringAsync("/v1/nodes"))!.AsArray();
            path = path.Replace("NODE", nodes.Count > 0 ? nodes[0]!["ID"]!.GetValue<string>() : "none", StringComparison.Ordinal);
        }

        using var request = new HttpRequestMessage(new HttpMethod(question.Method ?? "GET"), path);
        request.Content = question.Body is { } body ? new StringContent(body.GetRawText()) : null;
        using var response = await client.SendAsync(request);
        var text = await response.Content.ReadAsStringAsync();
        if (question.Header is { } header)
        {
            return response.Headers.TryGetValues(header, out var values) ? values.First() : null;
        }

        if (question.Pointer is { } pointer)
        {
            return response.IsSuccessStatusCode ? At(JsonNode.Parse(text), pointer) : "nothing there";
        }

        var status = (int)response.StatusCode;
        return status >= 400 ? new JsonArray(status, text.Trim()) : status;
    }

    private static JsonNode? At(JsonNode? node, string pointer)
    {
        foreach (var part in pointer.Split('/').Skip(1))
        {
            switch (node)
            {
                case JsonArray list when int.Parse(part, CultureInfo.InvariantCulture) is var index && index < list.Count:
                    node = list[index];
                    break;
                case JsonObject members when members.ContainsKey(part):
                    node = members[part];
                    break;
                default:
                    return "nothing there";
            }
        }

        return node;
    }

    [GeneratedRegex(@"(?<=\[)(.*?)(?=\])")]
    private static partial Regex SetPattern();
}
