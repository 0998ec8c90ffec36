using System.Text.Json;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Hosting;
using NomadNodes.Http;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.OpenApi;

/// <summary>Validates responses against the API document: those of a real server, and those of this one.</summary>
public sealed class DescribedResponsesTests
{
    private static readonly string Recordings = Repository.PathOf("tests", "NomadNodes.Conformance", "recordings");

    private static readonly ILookup<GoRoute, RouteEndpoint> Routes = SharedPipeline.Endpoints
        .Where(endpoint => endpoint.Metadata.GetMetadata<GoRoute>() is not null)
        .ToLookup(endpoint => endpoint.Metadata.GetRequiredMetadata<GoRoute>());

    private static readonly string[] Waiting = ["/stream", "/monitor", "/feed", "/wait", "/watchers", "/pprof"];

    // The list that has the IDs for the templates with this beginning, and the member with the ID.
    private static readonly (string Start, string List, string Member)[] Lists =
    [
        ("/v1/node/pool/", "/v1/node/pools", "Name"),
        ("/v1/node/", "/v1/nodes", "ID"),
        ("/_emulator/node/", "/v1/nodes", "ID"),
        ("/v1/job/", "/v1/jobs", "ID"),
        ("/v1/allocation/", "/v1/allocations", "ID"),
        ("/v1/client/allocation/", "/v1/allocations", "ID"),
        ("/v1/evaluation/", "/v1/evaluations", "ID"),
        ("/v1/deployment/", "/v1/deployments", "ID"),
    ];

    public static TheoryData<string> Folders() => [.. Directory.EnumerateDirectories(Recordings).Select(path => Path.GetFileName(path))];

    [Theory]
    [MemberData(nameof(Folders))]
    public void RecordedResponses_AreDescribed(string folder) =>
        AssertNone(Directory.EnumerateFiles(Path.Combine(Recordings, folder), "*.json").SelectMany(CheckRecording));

    [Theory]
    [InlineData("demo", "2.0")]
    [InlineData("demo", "2.0-macos")]
    [InlineData("empty", "2.0")]
    public async Task Reads_AreDescribed(string seed, string version)
    {
        await using var server = await TestServer.StartAsync(
            settings => TestServer.WithoutSimulation(settings) with { Seed = seed, NomadVersion = version });
        using var client = new HttpClient { BaseAddress = server.Address };
        var templates = CheckedInDocument.Root.GetProperty("paths").EnumerateObject()
            .Where(path => path.Value.TryGetProperty("get", out _) && !Waiting.Any(path.Name.Contains))
            .Select(path => path.Name);
        List<string> errors = [];
        foreach (var template in templates)
        {
            foreach (var path in await PathsAsync(client, template))
            {
                using var response = await client.GetAsync(path);
                var body = await response.Content.ReadAsStringAsync();
                var type = body.Length == 0 ? null : response.Content.Headers.ContentType!.MediaType;
                errors.AddRange(CheckedInDocument.Check("GET", template, (int)response.StatusCode, type, ValuesOf(type, body)));
            }
        }

        AssertNone(errors);
    }

    private static async Task<IEnumerable<string>> PathsAsync(HttpClient client, string template)
    {
        if (template.Split('{', '}') is not [var start, _, var end])
        {
            // Without a timeout, this read waits half a minute for a crash.
            return [template == "/_emulator/sweep/crash" ? template + "?timeout=0s" : template];
        }

        List<string?> ids = ["00000000-0000-0000-0000-000000000000"];
        foreach (var (_, list, member) in Lists.Where(one => start.StartsWith(one.Start, StringComparison.Ordinal)).Take(1))
        {
            ids.AddRange((await client.GetFromJsonAsync<JsonElement[]>(list))!.Take(12).Select(one => one.GetProperty(member).GetString()));
        }

        return ids.Select(id => start + id + end);
    }

    private static IEnumerable<string> CheckRecording(string file)
    {
        var recording = JsonSerializer.Deserialize<JsonElement>(File.ReadAllBytes(file));
        // The plain builds are of Nomad 1.11.3, whose jobs lack some members of 2.0.
        var hasOlderJobs = recording.TryGetProperty("server", out var server) && Text(server, "build") == "plain";
        Dictionary<string, JsonElement> requests = [];
        foreach (var step in recording.GetProperty("steps").EnumerateArray())
        {
            var request = (Text(step, "watch") ?? Text(step, "stream")) is { } earlier ? requests[earlier] : step;
            if (Text(step, "as") is { } label && Text(step, "path") is not null)
            {
                requests[label] = step;
            }

            if (step.TryGetProperty("answer", out var response)
                && !(hasOlderJobs && Text(response, "body")!.Contains("\"TaskGroups\":[", StringComparison.Ordinal)))
            {
                var isStream = Text(step, "do") == "lines";
                foreach (var error in CheckResponse(Text(request, "method") ?? "GET", Text(request, "path")!, response, isStream))
                {
                    yield return $"{Path.GetFileName(file)}: {error}";
                }
            }
        }
    }

    private static IEnumerable<string> CheckResponse(string method, string target, JsonElement response, bool isStream)
    {
        var status = response.GetProperty("status").GetInt32();
        var path = Uri.UnescapeDataString(target.Split('?')[0]);
        var endpoint = EndpointOf(method, path);
        // The router's redirects and its responses to preflight requests come before any operation.
        if (status == 307 || (method, status) is ("OPTIONS", 204))
        {
            return [];
        }

        if (endpoint is null || EndpointDocSource.MethodsOf(endpoint) is not [var shown, ..] methods)
        {
            // The document leaves out the web interface, and the paths and methods that are rejected whatever the request has.
            var isLeftOut = path.StartsWith("/ui/", StringComparison.Ordinal) || (endpoint is null ? status is 404 or 405 : status >= 400);
            return isLeftOut ? [] : [$"{method} {path} {status}: the operation is not described"];
        }

        var (headers, body) = (response.GetProperty("headers"), Text(response, "body")!);
        var type = body.Length == 0 ? null : Text(headers, "Content-Type")?.Split(';')[0];
        // A recording has a compressed body only as text, and the lines of a stream as a list.
        var values = Text(headers, "Content-Encoding") is null ? ValuesOf(type, body) : [];
        return CheckedInDocument.Check(
            methods.Contains(method) ? method : shown,
            GoRouting.TemplateOf(endpoint),
            status,
            type,
            isStream ? values.SelectMany(lines => lines.EnumerateArray()) : values);
    }

    private static RouteEndpoint? EndpointOf(string method, string path) => Routes
        .Where(route => route.Key.Matches(path))
        .MaxBy(route => (route.Key.Prefix.Length, route.Key.Suffix.Length))
        ?.OrderBy(endpoint => endpoint.Metadata.GetMetadata<IHttpMethodMetadata>() is null)
        .FirstOrDefault(endpoint => endpoint.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods.Contains(method) ?? true);

    private static JsonElement[] ValuesOf(string? type, string body) =>
        type is ResponseDoc.Json ? [JsonSerializer.Deserialize<JsonElement>(body)] : [];

    private static string? Text(JsonElement owner, string name) => owner.TryGetProperty(name, out var value) ? value.GetString() : null;

    // Assert.Empty shortens the errors.
    private static void AssertNone(IEnumerable<string> errors)
    {
        var text = string.Join('\n', errors.Distinct().Take(30));
        Assert.True(text.Length == 0, text);
    }
}
