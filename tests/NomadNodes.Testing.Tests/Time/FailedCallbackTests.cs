using NomadNodes.Settings;

namespace NomadNodes.Testing.Tests.Time;

/// <summary>The exception of a timer's callback is reported once, at the latest by the disposal.</summary>
public sealed class FailedCallbackTests
{
    [Theory]
    [InlineData(ClockMode.Real)]
    [InlineData(ClockMode.Manual)]
    public async Task Disposal_ReportsIt_AndStopsTheServer(ClockMode mode)
    {
        var nomad = await NomadServer.StartAsync(o => o.Clock = mode);
        using var http = nomad.CreateClient();
        var failure = await FailAsync(nomad);

        var error = await Assert.ThrowsAsync<NomadAssertionException>(() => nomad.DisposeAsync().AsTask());

        Assert.Same(failure, error.InnerException);
        await Assert.ThrowsAsync<HttpRequestException>(() => http.GetAsync("/v1/nodes"));
    }

    [Fact]
    public async Task Reset_KeepsItFromTheNextTest_ButNotFromTheDisposal()
    {
        var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        var failure = await FailAsync(nomad);

        await nomad.State.ResetAsync();
        await nomad.Clock.AdvanceAsync(TimeSpan.FromSeconds(1));

        Assert.Same(failure, (await Assert.ThrowsAsync<NomadAssertionException>(() => nomad.DisposeAsync().AsTask())).InnerException);
    }

    private static async Task<Exception> FailAsync(NomadServer nomad)
    {
        var (time, failure) = (nomad.Clock.Provider, new InvalidOperationException("broken"));
        var next = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var timer = time.CreateTimer(_ => throw failure, null, TimeSpan.Zero, Timeout.InfiniteTimeSpan);
        await using var later = time.CreateTimer(_ => next.SetResult(), null, TimeSpan.Zero, Timeout.InfiniteTimeSpan);
        await next.Task;
        return failure;
    }
}
