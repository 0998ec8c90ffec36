using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using NomadNodes.Tests.Support;
using static NomadNodes.Tests.Support.ManualCluster;

namespace NomadNodes.Tests.Emulator.Drivers;

/// <summary>Replays what tools/recorder/driver_health.py has recorded on a real agent.</summary>
public sealed partial class RecordedDriverTests
{
    private static readonly string[] Watched =
        ["/v1/nodes", "/v1/node/ID", "/v1/node/ID/allocations", "/v1/node/pool/default/nodes", "/v1/evaluations", "/v1/jobs"];

    /// <summary>Gets the pattern of attributes such as driver.docker.version, which a real agent reads from its machine.</summary>
    [GeneratedRegex("""^ *"driver\.\w+\.\w+": .*\n""", RegexOptions.Multiline)]
    private static partial Regex MachineDetails { get; }

    /// <param name="version">Nomad 1.6.3, 1.9.7 and 1.11.3 give the same recording, apart from the details of the machine.</param>
    [Theory]
    [InlineData("1.6")]
    [InlineData("1.11")]
    [InlineData("2.0")]
    public async Task EachStep_HasTheResultOfARealAgent(string version)
    {
        var recording = ReadRecording();
        await using var server = await StartAsync(version);
        await AddNodeAsync(server, members: $""" "Drivers": {recording["Drivers"]}, """);

        foreach (var step in recording["steps"]!.AsArray())
        {
            var result = WithoutDetails((await ObserveAsync(server, () => ActAsync(server, step!)))!.ToString());

            Assert.True(JsonNode.DeepEquals(step!["result"], result), $"{step.GetPath()} is {step}, but the result is {result}");
        }
    }

    [Fact]
    public async Task UndetectedDrivers_OfFill_HaveTheFormOfARealAgent()
    {
        await using var server = await StartAsync();

        await AddNodeAsync(server);

        var drivers = DriversOf(await server.ReadNodeAsync());
        Assert.All(["java", "qemu"], name => Assert.True(JsonNode.DeepEquals(ReadRecording()["Drivers"]!["qemu"], drivers[name])));
    }

    private static JsonNode ReadRecording() =>
        WithoutDetails(File.ReadAllText(Repository.PathOf("tests", "NomadNodes.Tests", "Emulator", "Drivers", "driver-health.json")));

    private static JsonNode WithoutDetails(string indentedJson) =>
        JsonNode.Parse(MachineDetails.Replace(indentedJson, ""), documentOptions: new() { AllowTrailingCommas = true })!;

    private static async Task ActAsync(TestServer server, JsonNode step)
    {
        foreach (var job in step["jobs"]?.AsArray() ?? [])
        {
            await server.SendOkAsync("PUT", "/v1/jobs", $$"""{"Job": {{job}} }""");
        }

        if ((string?)step["driver"] is { } name)
        {
            var health = step["result"]!["Drivers"]![name]!.DeepClone().AsObject();
            health.Remove("Attributes");
            health["Name"] = name;
            await server.SendOkAsync("PUT", $"/_emulator/node/{TestServer.NodeId}/driver", health.ToJsonString());
        }
    }

    private static async Task<JsonNode?> ObserveAsync(TestServer server, Func<Task> act)
    {
        var (before, index) = (await server.ReadNodeAsync(), server.Index);
        await act();
        await AdvanceAsync(server, "15s");

        var node = await server.ReadNodeAsync();
        var evaluations = (await server.SendOkAsync("GET", "/v1/evaluations")).EnumerateArray();
        var allocations = (await server.SendOkAsync("GET", "/v1/allocations")).EnumerateArray();
        return JsonSerializer.SerializeToNode(new
        {
            Drivers = DriversOf(node),
            Attributes = node.GetProperty("Attributes").EnumerateObject()
                .Where(attribute => attribute.Name.StartsWith("driver.", StringComparison.Ordinal))
                .ToDictionary(attribute => attribute.Name, attribute => attribute.Value),
            HasNewClass = Text(node, "ComputedClass") != Text(before, "ComputedClass"),
            HasNewModifyIndex = Text(node, "ModifyIndex") != Text(before, "ModifyIndex"),
            Events = node.GetProperty("Events").EnumerateArray()
                .Skip(before.GetProperty("Events").GetArrayLength())
                .Select(one => new[] { one.GetProperty("Subsystem"), one.GetProperty("Message"), one.GetProperty("Details") }),
            Woken = await Watched.ToAsyncEnumerable().Where(async (path, _) => await IndexOfAsync(server, path) > index).ToListAsync(),
            Stream = await StreamedSinceAsync(server, index),
            Evaluations = evaluations.Where(one => one.GetProperty("ModifyIndex").GetUInt64() > index)
                .Select(one => Text(one, "JobID", "TriggeredBy", "Status"))
                .Order(StringComparer.Ordinal),
            Allocations = allocations.Select(one => Text(one, "JobID", "DesiredStatus", "ClientStatus")).Order(StringComparer.Ordinal),
        });
    }

    private static string Text(JsonElement record, params string[] members) =>
        string.Join(' ', members.Select(member => record.GetProperty(member).ToString()));

    private static JsonObject DriversOf(JsonElement node)
    {
        var drivers = JsonObject.Create(node.GetProperty("Drivers"))!;
        foreach (var (_, driver) in drivers)
        {
            driver!.AsObject().Remove("UpdateTime");
        }

        return drivers;
    }

    private static async Task<ulong> IndexOfAsync(TestServer server, string path)
    {
        using var response = await server.Client.GetAsync(path.Replace("ID", TestServer.NodeId, StringComparison.Ordinal));
        return ulong.Parse(response.Headers.GetValues("X-Nomad-Index").Single(), CultureInfo.InvariantCulture);
    }

    /// <summary>Gets the sorted types of the node's events. The event of a new pool marks their end.</summary>
    private static async Task<List<string>> StreamedSinceAsync(TestServer server, ulong index)
    {
        await server.SendOkAsync("PUT", "/v1/node/pools", $$"""{"Name": "after-{{index}}"}""");
        var path = $"/v1/event/stream?topic=Node&topic=NodePool&index={index + 1}";
        using var stream = new StreamReader(await server.Client.GetStreamAsync(path));
        List<string> types = [];
        while (!types.Remove("NodePoolUpserted"))
        {
            var events = JsonNode.Parse((await stream.ReadLineAsync())!)!["Events"]?.AsArray() ?? [];
            types.AddRange(events.Select(one => (string)one!["Type"]!));
        }

        return [.. types.Where(type => type.StartsWith("Node", StringComparison.Ordinal)).Order(StringComparer.Ordinal)];
    }
}
