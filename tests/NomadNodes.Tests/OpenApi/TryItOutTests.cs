using System.Text;
using System.Text.Json.Nodes;
using NomadNodes.Http;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.OpenApi;

/// <summary>Executes every operation of the Swagger page on a new demo cluster, after the steps that the page takes.</summary>
public sealed class TryItOutTests
{
    // Their notes ask for something other than requests.
    private static readonly Dictionary<string, int> Refused = new()
    {
        ["GET /v1/agent/servers"] = 501,
        ["PUT /v1/agent/servers"] = 501,
        ["PUT /v1/agent/join"] = 400,
        ["GET /_emulator/requests/watchers"] = 408,
        ["GET /_emulator/history/check/drained-before-removal"] = 417,
        ["GET /_emulator/history/check/drained-without-force"] = 417,
        ["GET /_emulator/history/check/in-order"] = 417,
        ["POST /_emulator/restart"] = 409,
    };

    public static TheoryData<string> Operations() => [.. PageOperation.All.Keys];

    [Theory]
    [MemberData(nameof(Operations))]
    public async Task Execute_GivesAMeaningfulResponse(string name)
    {
        var operation = PageOperation.All[name];
        await using var server = await TestServer.StartAsync(settings => settings with { Seed = "demo" });
        using var client = new HttpClient { BaseAddress = server.Address, Timeout = TimeSpan.FromSeconds(20) };
        var example = await TakeStepsAsync(client, operation);
        // The document leaves out an example that is an empty object, and Swagger UI derives it from the schema.
        using var request = MessageOf(example with { Body = example.Body ?? (operation.HasBody ? "{}" : null) });

        var isEndless = operation.Note.Contains("The stream does not end", StringComparison.Ordinal);
        using var response = await client.SendAsync(
            request, isEndless ? HttpCompletionOption.ResponseHeadersRead : HttpCompletionOption.ResponseContentRead);

        var (status, body) = ((int)response.StatusCode, isEndless ? "" : await response.Content.ReadAsStringAsync());
        Assert.True(operation.Statuses.Contains($"{status}"), $"Not described: {status} {body}");
        if (isEndless)
        {
            Assert.Contains($"\"{operation.Template}\"", await client.GetStringAsync("/swagger/streams.js"), StringComparison.Ordinal);
        }

        if (Refused.TryGetValue(name, out var refusal))
        {
            Assert.Equal(refusal, status);
            Assert.NotEmpty(operation.Note);
        }
        else if (operation.Statuses.Any(described => described[0] == '2'))
        {
            Assert.True(response.IsSuccessStatusCode, $"{status} {body}");
            // The server has no volumes and runs no checks.
            var canBeEmpty = operation.Section == "Volumes" || name.EndsWith("/checks", StringComparison.Ordinal);
            Assert.False(body.Trim() is "[]" or "null" && operation.Method == "GET" && !canBeEmpty, "The result is empty.");
        }
    }

    /// <returns>The example with the copied IDs.</returns>
    private static async Task<ExampleRequest> TakeStepsAsync(HttpClient client, PageOperation operation)
    {
        var example = operation.Example;
        var paste = (string text) => text;
        foreach (var step in operation.Steps)
        {
            JsonNode? found = null;
            if (step.Make is { } make)
            {
                using var request = MessageOf(make);
                using var response = await client.SendAsync(request);
                Assert.True(response.IsSuccessStatusCode || make.Method == "GET", $"{step.Text}: {response.StatusCode}");
                found = step.Find is null ? (await response.Content.ReadFromJsonAsync<JsonObject>())!["OneTimeToken"] : null;
                (await client.PostAsJsonAsync("/_emulator/clock/advance", new { By = "5s" })).EnsureSuccessStatusCode();
            }

            if (step.Token is { } token)
            {
                client.DefaultRequestHeaders.Add("X-Nomad-Token", token);
            }

            if (step.Find is { } path)
            {
                found = await client.GetFromJsonAsync<JsonNode>(paste(path));
                Assert.True(step.Shows is null || Shows(found, step.Shows), $"{step.Text}: {found}");
                found = found is JsonArray items ? items.FirstOrDefault(item => Shows(item, step.Shows ?? new JsonObject())) : found;
            }

            if (step.Replaces is { } id)
            {
                var (before, copy) = (paste, (string)found![step.Copy!]!);
                paste = text => before(text).Replace(id, copy, StringComparison.Ordinal);
            }
            else if (step.Into is { } member)
            {
                // On a new cluster, the example has the right value.
                Assert.True(JsonNode.DeepEquals(JsonNode.Parse(example.Body!)![member], found![step.Copy!]));
            }
        }

        return example with { Target = paste(example.Target), Body = example.Body is null ? null : paste(example.Body) };
    }

    private static bool Shows(JsonNode? value, JsonNode? pattern) =>
        value is JsonArray items ? items.Any(item => Shows(item, pattern))
        : pattern is JsonObject members ? value is not null && members.All(member => Shows(value[member.Key], member.Value))
        : JsonNode.DeepEquals(value, pattern);

    private static HttpRequestMessage MessageOf(ExampleRequest request) => new(HttpMethod.Parse(request.Method), request.Target)
    {
        Content = request.Body is null ? null : new StringContent(request.Body, Encoding.UTF8, ResponseDoc.Json),
    };
}
