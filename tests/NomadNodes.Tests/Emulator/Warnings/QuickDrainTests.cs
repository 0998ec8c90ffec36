using System.Text.Json;
using NomadNodes.Tests.Simulation;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>A deadline that only quick clients meet. A round of the random test is one drain, with quick and with real clients.</summary>
public sealed class QuickDrainTests : WarningTest
{
    private const long Second = 1_000_000_000;
    private const string Quick = "only because the clients are quick";

    [Fact]
    public async Task Warning_HasTheDeadlineAndTheLeastTime()
    {
        await PlayAsync("web:6:1 1m add drain:30 10m");

        var warning = await SingleAsync("forced-drain");
        Assert.Matches($"moved 6 allocation.s. of web within its deadline of 30s {Quick}.* more than 50s.*/drain. Send a", warning.Text);
    }

    [Theory]
    [InlineData("web:6:1 1m add drain:49 10m", 1)]
    [InlineData("web:6:2 1m add drain:19 10m", 1)]
    [InlineData("web:6:1 add drain:30 10m", 1)]
    [InlineData("web:6:1 api:2:1 1m add drain:30 10m", 1)]
    [InlineData("web:6:1 1m add drain:3600 4s drain:30 10m", 1)]
    [InlineData("web:6:1 1m add drain:45 7s save 10m restore 10m", 2)]
    [InlineData("web:6:1 1m add drain:70 10m", 0)]
    [InlineData("web:6:2 1m add drain:25 10m", 0)]
    [InlineData("web:6:6 1m add drain:5 10m", 0)]
    [InlineData("web:2:1 api:2:1 db:2:1 1m add drain:15 10m", 0)]
    [InlineData("web:6:1 1m add drain:0 10m", 0)]
    [InlineData("web:6:1 1m add drain:-1 10m", 0)]
    [InlineData("web:6:1 1m add drain:30 4s drain:3600 10m", 0)]
    [InlineData("web:6:1 1m add drain:20 8s cancel 10m", 0)]
    [InlineData("web:6:1 1m add drain:30 stop-allocations 10m", 0)]
    [InlineData("web:6:1 1m add drain:20 8s web:5:6 10m", 0)]
    [InlineData("web:6:1 1m add test-drain:30 10m", 0)]
    public async Task Warning_NeedsBatchesThatOutlastTheDeadline(string steps, long count)
    {
        await PlayAsync(steps);

        Assert.Equal(count > 0 ? [("forced-drain", count)] : [], (await WarningsAsync()).Select(warning => (warning.Kind, warning.Count)));
    }

    [Theory]
    [InlineData(40)]
    [InlineData(200, Traits = ["Level", "Release"])]
    public async Task Warning_NeverComes_IfRealClientsMeetTheDeadline(int rounds)
    {
        var warned = 0;
        foreach (var seed in Histories.Seeds(rounds))
        {
            var steps = RandomSteps(new Random(seed));
            await PlayAsync(steps);
            if (await WarnsAsync(Quick))
            {
                warned++;
                await PlayAsync(steps, isRealistic: true);
                Assert.True(await WarnsAsync("reached its deadline"), $"Real clients are in time with {Histories.First}={seed}: {steps}");
            }
        }

        Assert.True(warned > 0 || TestRounds.Or(rounds) < 40, "No drain has got the warning.");
    }

    // The deadline is near the least time of the first job, where a bound that is too high shows.
    private static string RandomSteps(Random random)
    {
        var (count, parallel, healthy) = (random.Next(2, 10), random.Next(1, 4), Pick(5, 10, 30));
        string Web(int size) => $"web:{size}:{parallel}:{healthy}:{Pick(0, 1, 10, 60)}:{Pick(0, 0, 1, 2)}";
        var deadline = Math.Max(2, ((count - 1) / parallel * healthy) + Pick(-healthy, -2, -1, -1, 1, healthy));
        string[] steps =
        [
            Pick("", "", "", "add"),
            Web(count),
            Pick("", $"api:{random.Next(1, 5)}:1"),
            Pick("0s", "1s", "5m", "5m"),
            "add",
            Pick("", "", "", Web(count), Web(count + 2), Web(count - 1)),
            Pick("0s", "2s", "5m"),
            $"drain:{deadline}",
            Pick("", "", "", $"1s drain:{deadline}", Web(count - 1)),
            "10m",
        ];
        return string.Join(' ', steps);

        T Pick<T>(params T[] values) => values[random.Next(values.Length)];
    }

    /// <summary>Plays steps in a cluster that begins with one node, which is the one that drains.</summary>
    private async Task PlayAsync(string steps, bool isRealistic = false)
    {
        await Server.SendOkAsync("POST", "/_emulator/reset", JsonSerializer.Serialize(new { UseJobTimes = isRealistic }));
        var node = await AddNodeAsync();
        var version = 0;
        foreach (var step in steps.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        {
            var name = step.Split(':')[0];
            var numbers = step.Split(':')[1..].Select(long.Parse).ToArray();
            if (name.StartsWith("test-", StringComparison.Ordinal))
            {
                Server.Client.DefaultRequestHeaders.Add("X-Emulator-Unseen", "true");
            }

            await (name switch
            {
                "add" => AddNodeAsync(),
                "drain" or "test-drain" => PutAsync($"/v1/node/{node}/drain", new { DrainSpec = new { Deadline = numbers[0] * Second } }),
                "cancel" => PutAsync($"/v1/node/{node}/drain", new { MarkEligible = true }),
                "stop-allocations" => StopAllocationsAsync(node),
                "save" => Server.SendOkAsync("PUT", "/_emulator/snapshots/saved"),
                "restore" => Server.SendOkAsync("POST", "/_emulator/snapshots/saved/restore"),
                "web" or "api" or "db" => RunAsync(name, ++version, numbers is [_, _] ? [.. numbers, 10, 10, 0] : numbers),
                _ => AdvanceAsync(name),
            });
            Server.Client.DefaultRequestHeaders.Clear();
        }
    }

    /// <param name="numbers">The count, max_parallel and min_healthy_time of migrate, and min_healthy_time and canary of update.</param>
    private Task<JsonElement> RunAsync(string id, int version, long[] numbers)
    {
        var group = new
        {
            Name = "g",
            Count = numbers[0],
            Migrate = new { MaxParallel = numbers[1], MinHealthyTime = numbers[2] * Second },
            Update = new { MaxParallel = 2, MinHealthyTime = numbers[3] * Second, Canary = numbers[4] },
            Tasks = new[] { new { Name = "t", Driver = "docker", Env = new { Version = $"{version}" } } },
        };
        return PutAsync("/v1/jobs", new { Job = new { ID = id, TaskGroups = new[] { group } } });
    }

    private async Task<bool> WarnsAsync(string text) =>
        (await WarningsAsync()).Any(warning => warning.Text.Contains(text, StringComparison.Ordinal));

    // A node's size and its rank among equal nodes follow from its ID, and both plays of a round must place the work alike.
    private async Task<string> AddNodeAsync()
    {
        var id = $"00000000-0000-4000-8000-{(await Server.SendOkAsync("GET", "/v1/nodes")).GetArrayLength() + 1:D12}";
        await PutAsync("/_emulator/nodes", new { ID = id, Status = "ready", Fill = true });
        return id;
    }

    private async Task StopAllocationsAsync(string node)
    {
        foreach (var alloc in (await Server.SendOkAsync("GET", $"/v1/node/{node}/allocations")).EnumerateArray())
        {
            await Server.SendOkAsync("PUT", $"/v1/allocation/{alloc.GetProperty("ID").GetString()}/stop");
        }
    }

    private Task<JsonElement> PutAsync(string path, object body) => Server.SendOkAsync("PUT", path, JsonSerializer.Serialize(body));
}
