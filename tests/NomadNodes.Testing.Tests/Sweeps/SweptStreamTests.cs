using System.Collections.Concurrent;
using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using static NomadNodes.Testing.Tests.SweepKit;

namespace NomadNodes.Testing.Tests;

/// <summary>A sweep breaks the event stream of a service that mirrors the node pools.</summary>
public sealed class SweptStreamTests
{
    private const string Point = "WATCH /v1/event/stream#1";

    private static readonly string[] Breaks = [SweepFailures.Cut, SweepFailures.Closed, SweepFailures.Gap];

    [Fact]
    public async Task RightService_PassesEachBreak()
    {
        var result = await NomadSweep.RunAsync(
            run => MirrorAsync(run, bug: "", "a", "b"), o => o.Failures = Breaks);

        Assert.Equal(Breaks.Select(failure => $"{Point}:{failure}"), result.Passed);
    }

    [Theory]
    [InlineData(SweepFailures.Cut, "dies-of-a-break")]
    [InlineData(SweepFailures.Closed, "ends-with-the-stream")]
    [InlineData(SweepFailures.Gap, "lists-once")]
    public async Task WrongService_FailsItsBreak(string failure, string bug)
    {
        var error = await FailAsync(run => MirrorAsync(run, bug, "a", "b"), o => o.Only = $"{Point}:{failure}");

        Assert.Contains($"1 run failed:{Environment.NewLine}  {Point}:{failure}", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task StreamWithTooFewEvents_IsNotReached_AndFailsTheSweep()
    {
        var error = await FailAsync(
            run => MirrorAsync(run, bug: "", "a"), o => o.Failures = [SweepFailures.Cut, SweepFailures.Closed]);

        Assert.Contains("0 failed, 1 passed, 1 not reached.", error.Message, StringComparison.Ordinal);
        Assert.Contains("cut needs two", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Report_NamesTheOption_IfNoBreakWasSelected()
    {
        var result = await NomadSweep.RunAsync(run => MirrorAsync(run, bug: "", "a"), o => o.Failures = [SweepFailures.Error]);

        Assert.Contains("""use Failures = ["default", "cut", "closed"].""", result.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void Default_StandsForTheUsualFailures_WithCrashes() => Assert.Equal(
        [.. new SweepOptions().Failures, SweepFailures.Cut], SweepFailures.Expand([SweepFailures.Default, SweepFailures.Cut]));

    private static async Task MirrorAsync(SweepRun run, string bug, params string[] added)
    {
        var nomad = run.Nomad;
        using var http = nomad.CreateClient();
        ConcurrentDictionary<string, bool> pools = [];
        run.StartService(stop => FollowAsync(http, nomad.Clock.Provider, pools, bug, stop));
        await nomad.Clock.RunForAsync(Minute);

        foreach (var name in added)
        {
            await nomad.Pools.AddAsync(name);
        }

        await nomad.Clock.RunForAsync(3 * Minute);
        Assert.Empty(added.Except(pools.Keys));
    }

    private static async Task FollowAsync(
        HttpClient http, TimeProvider time, ConcurrentDictionary<string, bool> pools, string bug, CancellationToken stop)
    {
        long? index = null;
        while (true)
        {
            try
            {
                index = index is null || bug is not "lists-once" ? await ListAsync() : index;
                using var lines = new StreamReader(await http.GetStreamAsync($"/v1/event/stream?topic=NodePool&index={index + 1}", stop));
                while (await lines.ReadLineAsync(stop) is { } line)
                {
                    foreach (var one in JsonNode.Parse(line)!["Events"]?.AsArray() ?? [])
                    {
                        pools[(string)one!["Key"]!] = true;
                    }
                }

                if (bug is "ends-with-the-stream")
                {
                    return;
                }
            }
            catch (Exception error) when (error is HttpRequestException or IOException or JsonException && bug is not "dies-of-a-break")
            {
                // The next turn lists again.
            }

            await Task.Delay(TimeSpan.FromSeconds(5), time, stop);
        }

        async Task<long> ListAsync()
        {
            using var response = (await http.GetAsync("/v1/node/pools", stop)).EnsureSuccessStatusCode();
            foreach (var pool in (await response.Content.ReadFromJsonAsync<JsonArray>(stop))!)
            {
                pools[(string)pool!["Name"]!] = true;
            }

            return long.Parse(response.Headers.GetValues("X-Nomad-Index").Single(), CultureInfo.InvariantCulture);
        }
    }
}
