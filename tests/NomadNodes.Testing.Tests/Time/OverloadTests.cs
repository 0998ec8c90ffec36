using Microsoft.Extensions.Time.Testing;
using NomadNodes.Settings;
using NomadNodes.Testing.Control;

namespace NomadNodes.Testing.Tests.Time;

/// <summary>Each reading of the real time takes half a second, so the looks of one silence need far longer than the patience.</summary>
/// <remarks>
/// The patience lasts only a moment here. The test's thread can be without a core for that long, so it must not count as the service.
/// </remarks>
public sealed class OverloadTests : IAsyncLifetime
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    private NomadServer _server = null!;

    public async ValueTask InitializeAsync() => _server = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);

    public async ValueTask DisposeAsync() => await _server.DisposeAsync();

    [Fact]
    public async Task SilentService_GetsItsWholePause_AndTheRunGoesOn()
    {
        await using var nomad = Connect();
        var time = nomad.Clock.Provider;
        var start = time.GetUtcNow();
        ServiceThreads.Unmark();

        await nomad.Clock.RunForAsync(Minute);

        Assert.Equal(start + Minute, time.GetUtcNow());
    }

    [Fact]
    public async Task ServiceThatHoldsTheClock_StillTimesOut()
    {
        await using var nomad = Connect();
        using var hold = nomad.Clock.Hold();

        var error = await Assert.ThrowsAsync<NomadTimeoutException>(() => nomad.Clock.RunForAsync(Minute));

        Assert.Contains("It is held by Clock.Hold()", error.Message);
    }

    [Fact]
    public async Task ServiceThatNeverWaits_StillTimesOut()
    {
        await using var nomad = Connect();
        _ = nomad.Clock.Provider;
        ServiceThreads.Unmark();

        var error = await Assert.ThrowsAsync<NomadTimeoutException>(() => nomad.Clock.RunAsync(new TaskCompletionSource().Task));

        Assert.Contains("The service has no timer", error.Message);
    }

    private NomadServer Connect()
    {
        var real = new FakeTimeProvider { AutoAdvanceAmount = TimeSpan.FromMilliseconds(500) };
        return new NomadServer(new ServerLink(new LinkTarget(_server.Address)) { RealTime = real });
    }
}
