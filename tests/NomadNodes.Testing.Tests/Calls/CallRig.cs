using Microsoft.Extensions.Time.Testing;
using NomadNodes.Settings;
using NomadNodes.Testing.Control;
using NomadNodes.Testing.Tests.Support;

namespace NomadNodes.Testing.Tests.Calls;

/// <summary>A cluster with a manual clock. Its fixture's real time passes only while the fixture looks, so load changes nothing.</summary>
internal sealed class CallRig : IAsyncDisposable
{
    /// <summary>The time of a call that is much longer than the pause, and well within the limits.</summary>
    public static readonly TimeSpan Slow = TimeSpan.FromSeconds(1);

    public static readonly TimeSpan Deadline = TimeSpan.FromSeconds(20);

    private readonly FakeTimeProvider _real = new() { AutoAdvanceAmount = TimeSpan.FromMilliseconds(8) };
    private readonly NomadServer _server;

    private CallRig(NomadServer server, TimeSpan patience)
    {
        _server = server;
        Nomad = new NomadServer(new ServerLink(server.Link.Target) { RealTime = _real, Patience = patience });
    }

    public NomadServer Nomad { get; }

    /// <summary>Gets a line for each server for which the clock has stopped waiting.</summary>
    public IReadOnlyList<string> ReachedLimits => Nomad.Link.Clock.Calls.DescribeReachedLimits();

    public static async Task<CallRig> StartAsync(Action<NomadServerOptions>? configure = null)
    {
        var patience = NomadServerOptions.DefaultPatience;
        var server = await NomadServer.StartAsync(options =>
        {
            options.Clock = ClockMode.Manual;
            configure?.Invoke(options);
            patience = options.Patience;
        });
        return new CallRig(server, patience);
    }

    /// <summary>Takes a span of the fixture's real time.</summary>
    public async Task WorkAsync(TimeSpan time) => await Task.Delay(time, _real).ConfigureAwait(ConfigureAwaitOptions.ForceYielding);

    /// <summary>Runs a service that makes a call with a deadline, and returns how far the cluster's clock has moved meanwhile.</summary>
    public async Task<TimeSpan> RunCallAsync(Func<CancellationToken, Task> call, TimeSpan? deadline = null, TimeSpan? pause = null)
    {
        var time = Nomad.Clock.Provider;
        var service = Task.Run(async () =>
        {
            await Task.Delay(TimeSpan.FromSeconds(30), time).ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
            var begin = time.GetUtcNow();
            using var limit = new CancellationTokenSource(deadline ?? Deadline, time);
            try
            {
                await call(limit.Token);
            }
            catch (OperationCanceledException) when (limit.IsCancellationRequested)
            {
                // The result shows the deadline.
            }

            return time.GetUtcNow() - begin;
        });
        await Nomad.Clock.RunAsync(service, pause: pause).WaitAsync(2 * Timeouts.TooLong);
        return await service;
    }

    public async ValueTask DisposeAsync()
    {
        await Nomad.DisposeAsync();
        await _server.DisposeAsync();
    }
}
