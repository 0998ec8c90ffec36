using static NomadNodes.Testing.Tests.SweepKit;

namespace NomadNodes.Testing.Tests;

/// <summary>A sweep checks the warnings after each run that has passed.</summary>
public sealed class SweptWarningTests
{
    private const string Run = "GET /v1/nodes#1:error";

    [Theory]
    [InlineData("/v1/nodes?per-page=1", "ignored-parameter: ")]
    [InlineData("/v1/operator/snapshot", "not-implemented: ")]
    public async Task WarningOrHint_FailsItsRun(string afterError, string kind)
    {
        var error = await FailAsync(run => ReadAsync(run.Nomad, afterError), OnlyErrors);

        Assert.Contains($"1 run failed:\n  {Run}\n", error.Message.ReplaceLineEndings("\n"));
        Assert.Contains(kind, error.InnerException!.Message);
        Assert.Contains("Warnings.ShouldBeEmptyAsync(allow: ", error.Message);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task WarningThatTheTestHasAllowedOrCleared_FailsNoRun(bool isAllowed)
    {
        var result = await NomadSweep.RunAsync(
            async run =>
            {
                await ReadAsync(run.Nomad);
                await (isAllowed ? run.Nomad.Warnings.ShouldBeEmptyAsync([WarningKinds.IgnoredParameter]) : run.Nomad.History.ClearAsync());
            },
            OnlyErrors);

        Assert.Equal([Run], result.Passed);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task WarningOfAnotherCluster_FailsItsRun(bool isDisposed)
    {
        var error = await FailAsync(
            async run =>
            {
                var other = await run.Nomad.Clusters.CreateAsync("other");
                await ReadAsync(other);
                await run.Nomad.Warnings.ShouldBeEmptyAsync();
                await (isDisposed ? other.DisposeAsync() : ValueTask.CompletedTask);
            },
            OnlyErrors);

        Assert.StartsWith("The sweep has failed. 1 run at 1 point: 1 failed", error.Message);
        Assert.Contains("ignored-parameter: ", error.InnerException!.Message);
    }

    [Fact]
    public async Task ClusterThatWasRemovedByItsName_FailsNoRun()
    {
        var result = await NomadSweep.RunAsync(
            async run =>
            {
                await ReadAsync(await run.Nomad.Clusters.CreateAsync("other"), afterError: "/v1/nodes");
                await run.Nomad.Clusters.RemoveAsync("other");
            },
            OnlyErrors);

        Assert.Equal([Run], result.Passed);
    }

    [Fact]
    public async Task ExceptionOfTheTest_IsNotHiddenByAWarning()
    {
        var error = await FailAsync(
            async run =>
            {
                await using var other = await run.Nomad.Clusters.CreateAsync("other");
                await ReadAsync(other);
                Assert.Empty(await other.Warnings.ListAsync());
            },
            OnlyErrors);

        Assert.IsType<Xunit.Sdk.EmptyException>(error.InnerException);
    }

    private static void OnlyErrors(SweepOptions options) => options.Failures = [SweepFailures.Error];

    private static async Task ReadAsync(NomadServer nomad, string afterError = "/v1/nodes?per-page=1")
    {
        using var http = nomad.CreateClient();
        using var first = await http.GetAsync("/v1/nodes");
        using var second = first.IsSuccessStatusCode ? null : await http.GetAsync(afterError);
    }
}
