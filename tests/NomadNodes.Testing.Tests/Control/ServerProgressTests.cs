using System.Net;
using System.Net.Sockets;
using NomadNodes.Testing.Control;

namespace NomadNodes.Testing.Tests.Control;

public sealed class ServerProgressTests
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    [Theory]
    [InlineData(nameof(CallKind.Plain), 0, 0, true)]
    [InlineData(nameof(CallKind.Plain), 0, 1, true)]
    [InlineData(nameof(CallKind.Plain), 1, 0, false)]
    [InlineData(nameof(CallKind.Advance), 0, 0, true)]
    [InlineData(nameof(CallKind.Advance), 0, 1, false)]
    [InlineData(nameof(CallKind.Advance), 1, 0, false)]
    [InlineData(nameof(CallKind.Wait), 0, 0, false)]
    public async Task Call_TimesOut_OnlyWithoutProgress(string kind, int writes, int minutes, bool timesOut)
    {
        var call = new TaskCompletionSource();
        using var server = new StatusHandler(writes, minutes, call);
        using var http = new HttpClient(server) { BaseAddress = new Uri("http://nomad.example") };

        var waiting = new ServerProgress(http, Patience, new HastyTime()).WaitAsync(call.Task, Enum.Parse<CallKind>(kind), "POST /call");

        Assert.Equal(timesOut, await Record.ExceptionAsync(() => waiting) is NomadTimeoutException);
    }

    [Theory]
    [InlineData("/_emulator/clock/advance")]
    [InlineData("/v1/nodes?index=1&wait=1s")]
    public async Task Call_OfAServerThatNeverResponds_TimesOut(string path)
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        using var link = new ServerLink(new LinkTarget(new Uri($"http://{listener.LocalEndpoint}"))) { RealTime = new HastyTime() };

        var error = await Assert.ThrowsAsync<NomadTimeoutException>(() => link.SendAsync(HttpMethod.Post, path, null, default));

        Assert.StartsWith($"POST {path} got no response", error.Message, StringComparison.Ordinal);
        Assert.Contains("no progress for 00:02:00", error.Message, StringComparison.Ordinal);
        Assert.False(link.IsCalling);
    }

    [Fact]
    public async Task Reading_OfTheClockByTheFixture_IsNoCallOfAHandle()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        using var link = new ServerLink(new LinkTarget(new Uri($"http://{listener.LocalEndpoint}")));
        using var stop = new CancellationTokenSource();

        var ofFixture = ClockReading.TakeAsync(link, stop.Token);
        Assert.False(link.IsCalling);
        var ofHandle = new NomadServer(link).Clock.GetAsync(stop.Token);
        Assert.True(link.IsCalling);

        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => Task.WhenAll(ofFixture, ofHandle));
    }

    /// <summary>Lets each timer fire at once.</summary>
    private sealed class HastyTime : TimeProvider
    {
        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
            base.CreateTimer(callback, state, TimeSpan.Zero, period);
    }

    /// <summary>Responds with a status that changes by the same amount each time, and ends the call after 20 responses.</summary>
    private sealed class StatusHandler(int writes, int minutes, TaskCompletionSource call) : HttpMessageHandler
    {
        private int _count;

        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            if (++_count == 20)
            {
                call.SetResult();
            }

            var status = $$"""{"Index": {{_count * writes}}, "Clock": {"Now": "2030-01-01T00:{{_count * minutes:00}}:00Z"} }""";
            return Task.FromResult(new HttpResponseMessage { Content = new StringContent(status) });
        }
    }
}
