using System.Collections.Concurrent;
using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.Tests.Simulation;
using NomadNodes.Tests.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>
/// An imported state can have any number, text and time. None of them may stop the simulation, nor keep it busy for ever, nor break a
/// response, nor prevent the next start. A round sets one time, one number and one string of a state to an extreme, each in a separate
/// import.
/// </summary>
public sealed class ExtremeValueTests : IAsyncLifetime
{
    private static readonly string[] Numbers = ["9223372036854775807", "-9223372036854775808", "18446744073709551615"];
    private static readonly string[] Texts = ["\"\"", $"\"\\u0000\\uffff😀{new string('x', 5000)}\""];
    private static readonly string[] Times =
        ["\"9999-12-31T23:59:59-23:59\"", "\"0001-01-01T00:00:00+23:59\"", "\"2026-01-01T00:00:00+15:00\""];

    private static readonly string[] Reads =
    [
        "/v1/nodes?resources=true", "/v1/jobs", "/v1/allocations?resources=true", "/v1/evaluations",
        "/v1/deployments", "/v1/metrics", "/v1/jobs/statuses", "/_emulator/clock", "/_emulator/state",
        "/_emulator/health", "/_emulator/history", "/_emulator/explanation",
    ];

    private readonly ConcurrentQueue<string> _log = new();
    private readonly StorageDirectory _directory = new();
    private readonly TestServer _server;

    public ExtremeValueTests() => _server = new TestServer(
        settings => settings with
        {
            Clock = new ClockSettings { Mode = ClockMode.Manual },
            Data = new DataSettings { Directory = _directory.Path, Synchronous = Durability.Off },
            Simulation = new SimulationSettings { Seed = 7 },
            Log = new LogSettings { Level = LogDetail.Error },
        },
        log: _log.Enqueue);

    public ValueTask InitializeAsync() => _server.InitializeAsync();

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        _directory.Dispose();
    }

    [Theory]
    [InlineData("1e308", 1)]
    [InlineData("-1e-400", 1)]
    [InlineData("\"\\ud800\"", 1)]
    [InlineData("1", 50)]
    [InlineData("1", 58)]
    [InlineData("1", 64)]
    [InlineData("1", 900)]
    [InlineData("1", 9000)]
    public async Task AcceptedJob_IsThereAfterARestart_WhateverItsConfigIs(string value, int depth)
    {
        await _server.SendOkAsync("POST", "/_emulator/nodes/scale", """{"Count": 1}""");
        var (status, text) = await _server.SendAsync("PUT", "/v1/jobs", $$"""
            {"Job": {"ID": "web", "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker",
             "Config": {"a": {{new string('[', depth)}}{{value}}{{new string(']', depth)}} } }]}]} }
            """);
        var before = await _server.SendAsync("GET", "/v1/job/web");

        await _server.RestartAsync();

        Assert.True(status is HttpStatusCode.OK or HttpStatusCode.BadRequest, text);
        Assert.Equal(before, await _server.SendAsync("GET", "/v1/job/web"));
        await _server.SendOkAsync("GET", "/_emulator/health");
        Assert.Empty(_log);
    }

    /// <summary>A release tries all times: they are few, and the simulation calculates with them.</summary>
    [Theory]
    [InlineData(7, 5, 3)]
    [InlineData(int.MaxValue, 30, 10, Traits = ["Level", "Release"])]
    public async Task ImportedState_KeepsWorking_WhateverItsValuesAre(int times, int numbers, int texts)
    {
        var state = await CreateStateAsync();
        var found = new List<string>();
        var accepted = 0;
        var variants = Histories.Some(VariantsOf(state, Times), times)
            .Concat(Histories.Some(VariantsOf(state, Numbers), numbers))
            .Concat(Histories.Some(VariantsOf(state, Texts), texts));
        foreach (var (name, value) in variants)
        {
            accepted += await TryAsync(Replace(state, name, value), $"{name}: {value[..Math.Min(value.Length, 40)]}", found) ? 1 : 0;
        }

        Assert.Empty(found);
        Assert.NotEqual(0, accepted);
    }

    private async Task<string> CreateStateAsync()
    {
        await _server.SendAsync(
            "POST",
            "/_emulator/nodes/scale",
            """{"Count":5,"Template":{"Drivers":{"mock_driver":{"Detected":true,"Healthy":true}}}}""");
        await RegisterAsync(
            "failing",
            "service",
            """ "Disconnect":{"LostAfter":600000000000},"ReschedulePolicy":{"Delay":5000000000,"DelayFunction":"exponential","MaxDelay":60000000000,"Unlimited":true}""",
            """{"run_for":"20s","exit_code":1}""");
        await RegisterAsync("rolling", "service", """ "Update":{"MaxParallel":1,"Canary":1,"AutoPromote":true}""", """{"run_for":"9h"}""");
        await RegisterAsync(
            "periodic",
            "batch",
            "\"Count\":1",
            """{"run_for":"20s"}""",
            ",\"Periodic\":{\"Enabled\":true,\"Spec\":\"* * * * *\",\"SpecType\":\"cron\"}");
        await RegisterAsync("everywhere", "system", "\"Count\":1", "{}");
        await _server.SendAsync("POST", "/_emulator/clock/advance", """{"By":"70s"}""");
        await RegisterAsync("rolling", "service", """ "Update":{"MaxParallel":1,"Canary":1,"AutoPromote":true}""", """{"run_for":"10h"}""");
        await _server.SendAsync("POST", "/_emulator/clock/advance", """{"By":"500ms"}""");
        var nodes = JsonNode.Parse(await _server.Client.GetStringAsync("/v1/nodes"))!.AsArray();
        await _server.SendAsync("PUT", $"/_emulator/node/{nodes[0]!["ID"]}/expire", "{}");
        await _server.SendAsync("PUT", $"/_emulator/node/{nodes[2]!["ID"]}/silence", """{"Silent":true}""");
        await _server.SendAsync("PUT", $"/v1/node/{nodes[1]!["ID"]}/drain", """{"DrainSpec":{"Deadline":1800000000000}}""");
        return await _server.Client.GetStringAsync("/_emulator/state?secrets=true");
    }

    private async Task RegisterAsync(string id, string type, string group, string config, string more = "")
    {
        var (status, text) = await _server.SendAsync("PUT", "/v1/jobs", $$"""
            {"Job":{"ID":"{{id}}","Type":"{{type}}","Datacenters":["*"]{{more}},"TaskGroups":[{"Name":"g","Count":3,{{group}},
             "Tasks":[{"Name":"t","Driver":"mock_driver","Config":{{config}},"Resources":{"CPU":100,"MemoryMB":64} }]}]} }
            """);
        Assert.True(status == HttpStatusCode.OK, text);
    }

    private async Task<bool> TryAsync(string document, string variant, List<string> found)
    {
        _log.Clear();
        var (status, text) = await _server.SendAsync("PUT", "/_emulator/state", document);
        if (status == HttpStatusCode.BadRequest)
        {
            return false;
        }

        void Expect(string request, HttpStatusCode got, string response)
        {
            if (got >= HttpStatusCode.InternalServerError)
            {
                found.Add($"{variant}: {request}: {got} {response}");
            }
        }

        Expect("import", status, text);
        await _server.RestartAsync();
        Assert.False(_server.App.Stopping.IsCancellationRequested, $"{variant}: the restart has failed");
        foreach (var by in new[] { "0s", "20m" })
        {
            var (advanced, error) = await _server.SendAsync("POST", "/_emulator/clock/advance", $$"""{"By":"{{by}}"}""");
            Expect("advance", advanced, error);
        }

        foreach (var path in Reads)
        {
            var (read, error) = await _server.SendAsync("GET", path);
            Expect(path, read, error);
        }

        found.AddRange(_log.Select(line => $"{variant}: {line}"));
        return true;
    }

    private static List<(string Name, string Value)> VariantsOf(string state, string[] kind)
    {
        var names = new SortedDictionary<string, string[]>(StringComparer.Ordinal);
        Visit(JsonNode.Parse(state), (member, value) =>
        {
            if (ValuesFor(value) == kind)
            {
                names[member] = kind;
            }

            return null;
        });
        return [.. names.SelectMany(name => name.Value.Select(value => (name.Key, value)))];
    }

    private static string[]? ValuesFor(JsonValue value) => value.GetValueKind() switch
    {
        JsonValueKind.Number => Numbers,
        JsonValueKind.String when Timestamp.TryParse(value.GetValue<string>(), out _) => Times,
        JsonValueKind.String => Texts,
        _ => null,
    };

    /// <summary>Gives all members of a name the same value, because a job is also a part of its allocations.</summary>
    private static string Replace(string state, string name, string value)
    {
        var root = JsonNode.Parse(state)!;
        Visit(root, (member, old) => member == name && ValuesFor(old)?.Contains(value) is true ? JsonNode.Parse(value) : null);
        return root.ToJsonString();
    }

    private static void Visit(JsonNode? node, Func<string, JsonValue, JsonNode?> change)
    {
        switch (node)
        {
            case JsonObject members:
                foreach (var (name, value) in members.ToList())
                {
                    if (value is JsonValue scalar)
                    {
                        if (change(name, scalar) is { } other)
                        {
                            members[name] = other;
                        }
                    }
                    else
                    {
                        Visit(value, change);
                    }
                }

                break;
            case JsonArray elements:
                foreach (var element in elements)
                {
                    Visit(element, change);
                }

                break;
        }
    }
}
