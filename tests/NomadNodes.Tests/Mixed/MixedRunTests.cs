using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.Dashboard;
using NomadNodes.Hosting;
using NomadNodes.Http;
using NomadNodes.Tests.Simulation;

namespace NomadNodes.Tests.Mixed;

/// <summary>
/// Features that work alone must also work in any order. A round is one run that mixes all control calls with the requests of a client. Its
/// seed selects the version, and whether the data is in memory or on disk.
/// </summary>
public sealed class MixedRunTests
{
    private const int Steps = 200;

    /// <summary>Gets the seeds. Ten in a row start in each version, in memory and on disk.</summary>
    public static TheoryData<int> Seeds => Histories.SeedRows(quick: 2, release: 10);

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task Run_SatisfiesTheOracles_AndIsTheSameAgain(int seed) => Assert.Equal(await PlayAsync(seed), await PlayAsync(seed));

    [Fact]
    public void Runs_KnowEachControlCall()
    {
        var routes =
            from endpoint in SharedPipeline.Endpoints
            let path = GoRouting.TemplateOf(endpoint)
            where path.StartsWith(ControlApi.Prefix, StringComparison.Ordinal) && endpoint.Metadata.GetMetadata<DashboardEndpoint>() is null
            from method in EndpointDocSource.MethodsOf(endpoint)
            select $"{method} {path[ControlApi.Prefix.Length..]}";

        Assert.Equal(
            routes.Order(StringComparer.Ordinal),
            new MixedCalls(new Random(0), () => [], () => "").Control.Select(call => call.Route).Order(StringComparer.Ordinal));
    }

    private static async Task<List<string>> PlayAsync(int seed)
    {
        await using var run = new MixedRun(seed, isStored: seed % 2 == 0);
        if (await Record.ExceptionAsync(() => run.PlayAsync(Steps)) is { } error)
        {
            var last = run.Transcript.TakeLast(16).Select(line => line[..Math.Min(line.Length, 200)].ReplaceLineEndings(" "));
            Assert.Fail($"{error}\nRepeat it with {Histories.First}={seed}. The last requests:\n{string.Join('\n', last)}");
        }

        return run.Transcript;
    }
}
