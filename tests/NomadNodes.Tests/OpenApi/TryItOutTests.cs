using System.Net.Http.Json;
using System.Text.RegularExpressions;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.OpenApi;

/// <summary>Executes every operation of the Swagger page on a new demo cluster, as a user does who follows the page's notes.</summary>
public sealed partial class TryItOutTests
{
    // Their notes ask for something other than requests.
    private static readonly Dictionary<string, int> Refused = new()
    {
        ["GET /v1/agent/servers"] = 501,
        ["PUT /v1/agent/servers"] = 501,
        ["PUT /v1/agent/join"] = 400,
        ["GET /_emulator/requests/watchers"] = 408,
        ["POST /_emulator/restart"] = 409,
    };

    public static TheoryData<string> Operations() => [.. PageOperation.All.Keys];

    [Theory]
    [MemberData(nameof(Operations))]
    public async Task Execute_GivesAMeaningfulResponse(string name)
    {
        var operation = PageOperation.All[name];
        await using var app = await TestServer.StartAsync(TestServer.Settings with { Seed = "demo", Simulation = new() });
        using var client = new HttpClient { BaseAddress = app.Address, Timeout = TimeSpan.FromSeconds(20) };
        var paste = await FollowNoteAsync(client, operation);
        using var request = operation.Request(paste);

        var isEndless = operation.Note.Contains("The stream does not end", StringComparison.Ordinal);
        using var response = await client.SendAsync(
            request, isEndless ? HttpCompletionOption.ResponseHeadersRead : HttpCompletionOption.ResponseContentRead);

        var (status, body) = ((int)response.StatusCode, isEndless ? "" : await response.Content.ReadAsStringAsync());
        Assert.True(operation.Statuses.Contains($"{status}"), $"Not described: {status} {body}");
        if (isEndless)
        {
            Assert.Contains($"\"{operation.Template}\"", await client.GetStringAsync("/swagger/page.js"), StringComparison.Ordinal);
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

    /// <returns>A function that pastes the copied IDs in place of the examples.</returns>
    private static async Task<Func<string, string>> FollowNoteAsync(HttpClient client, PageOperation operation)
    {
        var examples = new Queue<string>(Id().Matches($"{operation.Target} {operation.Body}").Select(id => id.Value).Distinct());
        Dictionary<string, string> copied = [];
        string Paste(string text) => Id().Replace(text, id => copied.GetValueOrDefault(id.Value, id.Value));

        var last = "";
        foreach (var step in Step().Matches(operation.Note).Select(match => match.Groups))
        {
            if (step["request"].Success)
            {
                var body = step["body"].Success ? step["body"].Value : null;
                using var request = PageOperation.All[step["request"].Value].Request(Paste, body);
                using var response = await client.SendAsync(request);
                last = await response.Content.ReadAsStringAsync();
                // The time that a user takes for the next step.
                (await client.PostAsJsonAsync("/_emulator/clock/advance", new { By = "5s" })).EnsureSuccessStatusCode();
            }
            else if (step["member"].Success)
            {
                copied.Add(examples.Dequeue(), ValueOf(step["member"].Value, last));
            }
            else
            {
                client.DefaultRequestHeaders.Add("X-Nomad-Token", ValueOf("SecretID", last));
            }
        }

        return Paste;
    }

    private static string ValueOf(string member, string response)
    {
        var value = Regex.Match(response, $"\"{member}\":\"([^\"]+)\"");
        Assert.True(value.Success, $"There is no {member} in {response}");
        return value.Groups[1].Value;
    }

    [GeneratedRegex("[Ee]xecute `(?<request>[A-Z]+ /[^`]*)`( with `(?<body>[^`]+)`)?|copy `(?<member>\\w+)`|under Authorize")]
    private static partial Regex Step();

    [GeneratedRegex("(_nomad-task-)?[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}[a-z-]*")]
    private static partial Regex Id();
}
