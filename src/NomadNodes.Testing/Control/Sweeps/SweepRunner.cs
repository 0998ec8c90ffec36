using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using NomadNodes.Emulator;

namespace NomadNodes.Testing.Control;

/// <summary>Makes the single runs of a sweep, each with a new server. This type is thread-safe.</summary>
internal sealed class SweepRunner(Func<SweepRun, Task> test, SweepOptions options)
{
    private const string Path = "/_emulator/sweep";
    private const string StillEnding = "The crashed service has not ended, so it was not started again. It must end when it is cancelled.";

    // Code that ignores its cancellation cannot be ended, and must not stop the sweep.
    private static readonly TimeSpan LongestCleanup = TimeSpan.FromSeconds(5);

    private readonly Lock _output = new();
    private readonly ConcurrentDictionary<string, Exception> _exceptions = [];

    /// <summary>Gets the first exception of a run, or null.</summary>
    public Exception? ExceptionOf(string? name) => _exceptions.GetValueOrDefault(name ?? "");

    public void ShowProgress(string line) => Write(options.Progress, line);

    // The synchronization context of a test framework may run only one operation at a time.
    public Task<SweepOutcome> RunAsync(RunOrder order, CancellationToken cancellationToken) =>
        Task.Run(() => RunWithServerAsync(order.Name, order.Limit, cancellationToken), cancellationToken);

    private static async Task PlanAsync(ServerLink link, string name, CancellationToken cancellationToken)
    {
        try
        {
            await link.SendAsync(HttpMethod.Put, Path, LinkJson.NodeOf(new { Run = name }), cancellationToken);
        }
        catch (NomadControlException error) when (error.StatusCode is HttpStatusCode.BadRequest)
        {
            throw new ArgumentException($"{nameof(SweepOptions.Only)} is not valid. {string.Join(' ', error.Errors)}", error);
        }
    }

    private async Task<SweepOutcome> RunWithServerAsync(string? name, TimeSpan limit, CancellationToken cancellationToken)
    {
        var nomad = await InProcessServer.StartAsync(CreateServerOptions(), cancellationToken);
        nomad.Link.Clusters = new(StringComparer.OrdinalIgnoreCase);
        nomad.IsKeptBySweep = true;
        var services = new SweptServices(nomad);
        using var over = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var body = Task.CompletedTask;
        try
        {
            await (name is null ? Task.CompletedTask : PlanAsync(nomad.Link, name, cancellationToken));
            var crashes = new CrashWatcher(nomad.Link, services);
            var watching = name is not null && RunName.IsCrash(name) ? crashes.RunAsync(over.Token) : Task.Delay(Timeout.Infinite, over.Token);
            body = Task.Run(() => test(new SweepRun(nomad, name, services, over.Token)), CancellationToken.None);
            var first = await Task.WhenAny(body, services.Failed, watching, Task.Delay(limit, over.Token));
            cancellationToken.ThrowIfCancellationRequested();

            // The story is read first, because the end of the services would add to it.
            var seen = await ReadAsync(nomad.Link, services.IsAnyStarted, cancellationToken);
            var ending = services.EndAsync();
            var hasEnded = first == body || first == watching || first == services.Failed;
            var error = await FindErrorAsync(nomad.Link, services, hasEnded ? first : null, limit, cancellationToken);
            await ending.WaitAsync(LongestCleanup, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (error is null)
            {
                return new SweepOutcome(null, seen) { HasRunTheClock = nomad.Link.Advances.HasBegunSteps };
            }

            _exceptions.TryAdd(name ?? "", error);
            return new SweepOutcome(crashes.IsServiceEnding ? $"{error.Message}\n{StillEnding}" : error.Message, seen);
        }
        catch (Exception error) when (error is NomadControlException or NomadTimeoutException)
        {
            // The server is down or stuck, so only this run fails.
            _exceptions.TryAdd(name ?? "", error);
            return new SweepOutcome((services.Failure ?? error).Message, new SweepView([], name, [], [], Steps: 0, Story: ""));
        }
        finally
        {
            await over.CancelAsync();
            _ = services.EndAsync();
            nomad.IsKeptBySweep = false;
            // The verdict already has a failed callback of a timer.
            await nomad.DisposeAsync().AsTask().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await body.WaitAsync(LongestCleanup, CancellationToken.None).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>Gets why a run has failed, or null. The task that has ended it is null if the limit has.</summary>
    private static async Task<Exception?> FindErrorAsync(
        ServerLink link, SweptServices services, Task? ended, TimeSpan limit, CancellationToken cancellationToken)
    {
        if (services.Failure is { } failure)
        {
            return await SupervisedRun.ReportAsync(link, failure, cancellationToken);
        }

        if (ended is null)
        {
            return await link.TimeoutAsync(SweepReport.DescribeHang(limit), cancellationToken);
        }

        try
        {
            await ended;
            return await link.Clock.FindUnreportedFailureAsync();
        }
        catch (Exception error)
        {
            return error;
        }
    }

    private async Task<SweepView> ReadAsync(ServerLink link, bool canCrash, CancellationToken cancellationToken)
    {
        var depth = options.Depth?.ToString(CultureInfo.InvariantCulture);
        var path = LinkPath.WithQuery(Path, ("failures", string.Join(',', options.Failures)), ("depth", depth));
        var seen = await link.GetAsync<SweepView>(path, cancellationToken);
        var points = seen.Points.Select(point => point with { Runs = [.. point.Runs.Where(run => canCrash || !RunName.IsCrash(run))] });
        return seen with { Points = [.. points] };
    }

    private NomadServerOptions CreateServerOptions()
    {
        var server = options.Server.Copy();
        if (server.DataDirectory is { Length: > 0 } parent)
        {
            server.DataDirectory = System.IO.Path.Combine(parent, $"run-{Guid.NewGuid():N}");
        }

        if (server.Log is { } log)
        {
            server.Log = line => Write(log, line);
        }

        return server;
    }

    private void Write(Action<string>? output, string line)
    {
        lock (_output)
        {
            output?.Invoke(line);
        }
    }
}
