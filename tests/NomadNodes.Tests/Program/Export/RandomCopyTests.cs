using NomadNodes.Settings;
using NomadNodes.Tests.Simulation;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Program.Export;

/// <summary>A round copies a random cluster, and makes the same change in the original and in the copy.</summary>
public sealed class RandomCopyTests
{
    private static readonly string[] Versions = ["2.0", "1.11", "1.9"];

    public static TheoryData<int> Seeds() => Histories.SeedRows(quick: 3, release: 24);

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task Copy_RunsAndQueuesTheSameWork_UnlessTheSummaryNamesTheJob(int seed)
    {
        var version = Versions[seed % Versions.Length];
        await using var original = await StartAsync(version, seed);
        await using var copy = await StartAsync(version, seed + 1);
        var cluster = new RandomOriginal(original, new Random(seed));
        await cluster.BuildAsync();
        var change = cluster.ChooseChange();

        var (document, summary) = await Copies.ExportAsync(original);
        await Copies.LoadAsync(copy, document);

        var (expected, actual) = (await PlayAsync(original, change, summary), await PlayAsync(copy, change, summary));
        Assert.NotEmpty(expected);
        Assert.True(
            expected.SequenceEqual(actual),
            $"Original: {string.Join("; ", expected.Except(actual))}. Copy: {string.Join("; ", actual.Except(expected))}.");
    }

    private static Task<TestServer> StartAsync(string version, int seed) => TestServer.StartAsync(settings => settings with
    {
        NomadVersion = version,
        Clock = new() { Mode = ClockMode.Manual },
        Simulation = new() { Seed = seed, BatchDuration = TimeSpan.FromDays(1) },
    });

    private static async Task<List<string>> PlayAsync(TestServer server, Func<TestServer, Task> change, string summary)
    {
        await ManualCluster.AdvanceAsync(server, "10s");
        var before = await CountsAsync("before");
        await change(server);
        await ManualCluster.AdvanceAsync(server, "15m");
        return [.. before, .. await CountsAsync("after")];

        async Task<IEnumerable<string>> CountsAsync(string moment) => (await Copies.CountsAsync(server))
            .Where(line => !summary.Contains(line.Split(' ')[0], StringComparison.Ordinal))
            .Select(line => $"{line} {moment} the change");
    }
}
