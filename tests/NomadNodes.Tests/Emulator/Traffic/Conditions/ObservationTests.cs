using System.Text.Json;
using System.Text.RegularExpressions;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>Compares the responses under each condition with those of three real servers (see observations/README.md).</summary>
public sealed partial class ObservationTests
{
    private const string Follower = """{"Follower": true}""";

    [Theory]
    [InlineData("leader", "{}")]
    [InlineData("follower", Follower)]
    public async Task ReadsAndRejectedWrites_AreThoseOfTheRole(string role, string condition)
    {
        await using var server = await TroubledServer.StartAsync();
        await server.SetAsync(condition);
        var steady = Observations.Read("steady");
        var seen = steady.GetProperty("reads").EnumerateObject().Concat(steady.GetProperty("rejected writes").EnumerateObject())
            .Where(one => one.Name.StartsWith(role + " ", StringComparison.Ordinal)).ToList();

        Assert.Equal(27, seen.Count);
        foreach (var one in seen)
        {
            var words = one.Name.Split(' ', 4);
            var reply = words.Length == 2 ? await server.GetAsync(words[1]) : await server.SendAsync(words[1], words[2], words[3]);
            AssertSame(one.Name, one.Value, reply, withText: reply.Status != 400);
        }
    }

    [Theory]
    [InlineData("steady", "steady", Follower, false, 0)]
    [InlineData("kill", "just after", Follower, true, 0.2)]
    [InlineData("kill", "new leader", Follower, true, 19)]
    [InlineData("kill", "85 s later", Follower, true, 85)]
    [InlineData("quorum-follower", "no quorum", """{"Follower": true, "NoQuorum": true}""", false, 8)]
    [InlineData("quorum-follower", "no quorum, later", """{"Follower": true, "NoQuorum": true}""", false, 45)]
    [InlineData("quorum-leader", "no quorum", """{"NoQuorum": true}""", false, 8)]
    public async Task StatusEndpoints_DescribeThreeServers(string file, string moment, string condition, bool elects, double seconds)
    {
        await using var server = await TroubledServer.StartAsync();
        await server.SetAsync(condition);
        await (elects ? server.ElectAsync() : Task.CompletedTask);
        await server.AdvanceAsync(seconds);
        var seen = Observations.Read(file).GetProperty("status").GetProperty(moment)
            .GetProperty(condition.Contains("Follower", StringComparison.Ordinal) ? "follower" : "leader").EnumerateObject().ToList();

        var replies = new List<Task<Reply>>();
        foreach (var one in seen)
        {
            replies.Add(await server.BeginAsync("GET", one.Name));
        }

        await (server.Held > 0 ? server.AdvanceAsync(5) : Task.CompletedTask);
        Assert.Equal(9, seen.Count);
        foreach (var (one, reply) in seen.Zip(await Task.WhenAll(replies)))
        {
            AssertSame(one.Name, one.Value, reply);
            var real = one.Value.GetProperty("body").GetString()!;
            if (real.StartsWith('{'))
            {
                Assert.Equal(NamesIn(JsonSerializer.Deserialize<JsonElement>(real)), NamesIn(reply.Json));
            }
        }
    }

    /// <summary>Sends each kind of request in the middle of each period in which a real server gave the same response.</summary>
    [Theory]
    [InlineData("kill", Follower, true)]
    [InlineData("term", Follower, true)]
    [InlineData("quorum-follower", """{"Follower": true, "NoQuorum": true, "Gradual": true}""", false)]
    [InlineData("quorum-leader", """{"NoQuorum": true, "Gradual": true}""", false)]
    public async Task Phases_AreThoseOfRealServers(string file, string condition, bool elects)
    {
        await using var server = await TroubledServer.StartAsync();
        var periods = (
            from requests in Observations.Read(file).GetProperty("repeated").EnumerateObject()
            where !requests.Name.Contains("returns", StringComparison.Ordinal)
            from period in requests.Value.EnumerateArray()
            let at = (period.GetProperty("at")[0].GetDouble() + period.GetProperty("at")[1].GetDouble()) / 2
            where at > 0.05 && IsTypical(period)
            select (Request: requests.Name.Split(": ")[1].Replace("#", "0", StringComparison.Ordinal).Split(' '), At: at, Seen: period))
            .ToList();

        Assert.InRange(periods.Count, 12, 100);
        foreach (var (request, at, seen) in periods)
        {
            await server.SetAsync("{}");
            await server.SetAsync(condition);
            await (elects ? server.ElectAsync() : Task.CompletedTask);
            await server.AdvanceAsync(at);
            var body = request[0] == "PUT" ? $$"""{"Name": "{{request[1].Split('/')[^1]}}", "Description": "{{at}}"}""" : null;
            var reply = await server.BeginAsync(request[0], request[1], body);
            var held = 0.0;
            for (; server.Held > 0; held += 0.5)
            {
                await server.AdvanceAsync(0.5);
            }

            var name = $"{request[0]} {request[1]} at {at}";
            var (real, ours) = (seen.GetProperty("body").GetString()!, await reply);
            Assert.Equal((name, seen.GetProperty("status").GetInt32(), Summary(real)), (name, ours.Status, Summary(ours.Text)));
            var known = seen.TryGetProperty("X-Nomad-Knownleader", out var values) ? values[0].GetString() : null;
            var reallyHeld = seen.GetProperty("held").EnumerateArray().Average(time => time.GetDouble());
            Assert.Equal((name, known), (name, ours.KnownLeader));
            Assert.True(Math.Abs(held - reallyHeld) < 1, $"{name}: held for {held} s");
        }
    }

    [Theory]
    [InlineData("follower", Follower)]
    [InlineData("no quorum", """{"Follower": true, "NoQuorum": true}""")]
    public async Task EveryEndpoint_NeedsTheLeader_IfARealOneDoes(string part, string condition)
    {
        await using var server = await TroubledServer.StartAsync(acl: true);
        var all = Observations.Read("endpoints").GetProperty(part).EnumerateObject().ToList();
        var job = all.First(one => one.Name.StartsWith("POST /v1/validate/job ", StringComparison.Ordinal)).Name.Split(' ', 3)[2];
        Assert.Equal(200, (await server.SendAsync("PUT", "/v1/jobs", job, TroubledServer.Root)).Status);
        await server.SetAsync(condition);

        // With stale, a real server tries these writes itself. And its nodes had no client that it could reach.
        var seen = all.Where(one => !NotCompared().IsMatch(one.Name)).ToList();
        var replies = new List<(bool IsHeld, Task<Reply> Reply)>();
        foreach (var words in seen.Select(one => one.Name.Split(' ', 3)))
        {
            var reply = await server.BeginAsync(words[0], words[1], words.ElementAtOrDefault(2), TroubledServer.Root);
            replies.Add((!reply.IsCompleted, reply));
        }

        await server.AdvanceAsync(5);
        Assert.InRange(seen.Count, 150, 200);
        foreach (var (real, (isHeld, reply)) in seen.Zip(replies))
        {
            var (text, ours) = (real.Value.GetProperty("body").GetString()!, await reply);
            var wasHeld = real.Value.GetProperty("held").GetDouble() > 4.5;
            Assert.Equal(
                (real.Name, wasHeld, TroubleIn(text), Header(real.Value, "X-Nomad-Knownleader") == "false"),
                (real.Name, isHeld, TroubleIn(ours.Text), ours.KnownLeader == "false"));
        }
    }

    [Fact]
    public async Task WithoutQuorum_OnlyStaleReadsCheckTheToken()
    {
        await using var server = await TroubledServer.StartAsync(acl: true);
        await server.SetAsync("""{"Follower": true, "NoQuorum": true}""");

        foreach (var one in Observations.Read("acl").GetProperty("no quorum").EnumerateObject())
        {
            var words = one.Name.Split(": ")[1].Split(' ');
            var token = one.Name.Split(", ")[1][0] switch { 'm' => TroubledServer.Root, 'u' => TestServer.OtherId, _ => null };
            var reply = await server.BeginAsync(words[0], words[1], words[0] == "PUT" ? """{"Name": "a"}""" : null, token);
            await server.AdvanceAsync(5);
            AssertSame(one.Name, one.Value, await reply);
        }
    }

    [Theory]
    [InlineData("quorum-follower", "follower", """{"Follower": true, "NoQuorum": true}""")]
    [InlineData("quorum-leader", "leader", """{"NoQuorum": true}""")]
    public async Task BlockingQueries_InFlightAtTheLossOfTheQuorum_EndAsRealOnes(string file, string role, string condition)
    {
        await using var server = await TroubledServer.StartAsync();
        await server.SetAsync(role == "follower" ? Follower : "{}");
        var before = await server.GetAsync("/v1/nodes");
        var (plain, stale) = (await server.WatchAsync("&wait=20s"), await server.WatchAsync("&wait=20s&stale"));

        await server.SetAsync(condition);
        await server.SetStatusAsync("down");
        await server.AdvanceAsync(8);
        var late = await server.WatchAsync("&wait=10s&stale", before.Index);
        await server.AdvanceAsync(15);

        var seen = Observations.Read(file).GetProperty("in flight");
        AssertSame(role, seen.GetProperty(role), await plain);
        AssertSame("stale", seen.GetProperty(role + ", stale"), await stale);
        AssertSame("late", seen.GetProperty("new, stale (sent at 8)"), await late);
        Assert.Equal((before.Index, before.Index, "8000"), ((await stale).Index, (await late).Index, (await late).LastContact));
        Assert.Equal(role == "follower" ? "34" : "0", (await stale).LastContact);
        Assert.DoesNotContain("down", (await plain).Text, StringComparison.Ordinal);
    }

    private static void AssertSame(string name, JsonElement real, Reply ours, bool withText = true)
    {
        var text = real.GetProperty("body").GetString()!;
        Assert.Equal(
            (name, real.GetProperty("status").GetInt32(), Header(real, "Content-Type"), Header(real, "X-Nomad-Knownleader")),
            (name, ours.Status, ours.Headers.GetValueOrDefault("Content-Type"), ours.KnownLeader));
        Assert.Equal((name, withText ? Summary(text) : TroubleIn(text)), (name, withText ? Summary(ours.Text) : TroubleIn(ours.Text)));
    }

    private static string? Header(JsonElement real, string name) =>
        real.GetProperty("headers").TryGetProperty(name, out var value) ? value.GetString() : null;

    // Left out: what only requests get that overlap each other or the end of the process, and single samples of late changes.
    private static bool IsTypical(JsonElement period) => period.GetProperty("body").GetString() is { } body
        && !body.Contains("EOF", StringComparison.Ordinal)
        && !body.Contains("lead thread", StringComparison.Ordinal)
        && !(period.GetProperty("count").GetInt32() == 1 && period.GetProperty("at")[0].GetDouble() > 40);

    private static string TroubleIn(string text) => Trouble().Match(text).Value;

    /// <summary>Reduces a body, or the summary of an observation, to what does not depend on names, addresses and order.</summary>
    private static string Summary(string body)
    {
        if (body.StartsWith("(node", StringComparison.Ordinal) || body.Contains("SchedulingEligibility", StringComparison.Ordinal))
        {
            return "(nodes)";
        }

        if (body.StartsWith('('))
        {
            var words = body.Split(' ', StringSplitOptions.RemoveEmptyEntries);
            return string.Join(' ', words.Select(word => word.Split(".global:")[^1]).Order());
        }

        var json = body.StartsWith('{') ? JsonSerializer.Deserialize<JsonElement>(body) : JsonSerializer.SerializeToElement(new { });
        return json.TryGetProperty("Members", out var members) ? Summary($"(members) {Each(members, one => Text(one, "Status"))}")
            : json.TryGetProperty("Healthy", out var healthy) ? Summary(
                $"(health) Healthy={healthy} FailureTolerance={json.GetProperty("FailureTolerance")} "
                + Each(json.GetProperty("Servers"), Health))
            : json.TryGetProperty("Servers", out var servers) ? Summary($"(raft) {Each(servers, one => Text(one, "Leader"))}")
            : Address().Replace(body, "ADDRESS");
    }

    private static string Health(JsonElement server) => Text(server, "SerfStatus")
        + (server.GetProperty("Healthy").GetBoolean() ? ":healthy" : ":unhealthy")
        + (server.GetProperty("Leader").GetBoolean() ? ":leader" : "");

    private static string Text(JsonElement json, string name) => json.GetProperty(name).ToString();

    private static string Each(JsonElement list, Func<JsonElement, string> text) =>
        list.ValueKind is JsonValueKind.Null ? "" : string.Join(' ', list.EnumerateArray().Select(text));

    private static string[] NamesIn(JsonElement json) => json.ValueKind switch
    {
        JsonValueKind.Object => [.. json.EnumerateObject().SelectMany(member => NamesIn(member.Value).Append(member.Name)).Order()],
        JsonValueKind.Array => [.. json.EnumerateArray().SelectMany(NamesIn)],
        _ => [],
    };

    [GeneratedRegex(@"127\.0\.0\.1:\d+")]
    private static partial Regex Address();

    [GeneratedRegex("^rpc error: |No cluster leader|no leader")]
    private static partial Regex Trouble();

    [GeneratedRegex(@"/v1/system/.*stale|/v1/client/.*node_id=05a1")]
    private static partial Regex NotCompared();
}

internal static class Observations
{
    public static JsonElement Read(string name) => JsonSerializer.Deserialize<JsonElement>(
        File.ReadAllText(
            Repository.PathOf("tests", "NomadNodes.Tests", "Emulator", "Traffic", "Conditions", "observations", $"{name}.json")));
}
