using System.Collections.Concurrent;
using Microsoft.AspNetCore.Http;
using NomadNodes.Emulator.Faults;
using NomadNodes.Emulator.Journal;
using NomadNodes.Emulator.Requests;
using NomadNodes.Events;
using NomadNodes.Http;
using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator.Sweeps;

/// <summary>
/// Counts the requests of a cluster by their shape since its last reset, and begins the planned failure at its point. The rule of that
/// failure is not among the test's rules, so the test cannot remove it. This type is thread-safe.
/// </summary>
internal sealed class ClusterPoints(
    ServerSweep sweep,
    ClusterFailure course,
    StateStore store,
    SimulatedClock clock,
    ServiceTimers timers,
    ReleasedRequests released,
    ClusterName cluster,
    ClusterLifetime lifetime,
    Disturbances disturbances,
    UrlSecrets secrets) : IStatefulService
{
    private readonly Lock _lock = new();
    private readonly ServiceCrash _ownCrash = new(sweep.Crashes);
    private volatile ConcurrentDictionary<RequestShape, int> _counts = [];
    private volatile BegunFailure? _begun;
    private PlannedBreak? _break;

    /// <summary>Gets or sets whether the test has said that it can crash and restart the service of this cluster.</summary>
    public bool CanRestart { get; set; }

    /// <summary>Gets the crash of this cluster's own service, which spares parallel tests, or else that of the whole server.</summary>
    public ServiceCrash Crash => CanRestart ? _ownCrash : sweep.Crash;

    private bool CanCrash => CanRestart || !sweep.CrashNeedsFixture;

    /// <summary>Counts a client's request. Returns the planned failure if it applies to the request, or null.</summary>
    public AppliedFault? Arrive(HttpContext context, ClassifiedRequest request)
    {
        if (Crash.IsInProgress)
        {
            var rule = new FaultRule { Name = "sweep-crash", Drop = true, BeforeDrop = WaitForCancellationAsync };
            return new AppliedFault(rule, TimeSpan.Zero, Task.CompletedTask, clock.Real, count: null);
        }

        // A fixture itself reports the request of its restart, because only it can tell that from the test's own.
        sweep.Crash.NoteRequest();
        if (RequestShape.Of(context.Request.Method, request) is not { } shape)
        {
            return null;
        }

        if (sweep.Planned is not { } run || run.Point.Shape != shape || (run.Failure.IsCrash && !CanCrash))
        {
            Count(shape, request.IsWrite);
            return null;
        }

        // A request right after the point must find the rule.
        lock (_lock)
        {
            var isPostponed = _begun is { IsPostponed: true } && ReferenceEquals(_begun.Run, run);
            var isPoint = Count(shape, request.IsWrite) == run.Point.Nth || isPostponed;
            if (isPoint)
            {
                course.Prepare(run.Failure);
            }
            else
            {
                course.NoteRetry(request.IsWrite);
            }

            if (run.Failure.BreaksStream)
            {
                return OfferBreak(run, context, request, isPoint);
            }

            if (isPoint)
            {
                Replace(new BegunFailure(run, Begin(run, context)));
            }

            var lasts = run.Failure.Rule.For is not null && ReferenceEquals(_begun?.Run, run);
            return isPoint || lasts ? Apply(_begun!.Rule, context, request) : null;
        }
    }

    /// <summary>Counts a point that a fake has declared. At the planned one, it returns true when the crash is carried out.</summary>
    public async Task<bool> ArriveAtDeclaredAsync(RequestShape shape, CancellationToken gone)
    {
        if (Crash.IsInProgress)
        {
            await WaitForCancellationAsync(gone);
            return false;
        }

        if (!sweep.HasBegun || !CanCrash)
        {
            return false;
        }

        var point = new SweepPoint(shape, Count(shape, isWrite: true));
        if (sweep.Planned is not { } run || run.Point != point)
        {
            return false;
        }

        var (failure, place) = (run.Failure with { Effect = "the service crashed" }, $"the point '{shape.Route}'");
        course.Prepare(failure);
        disturbances.Note($"{failure.Effect} at {place}", isOfSweep: true);
        course.NoteInjection(failure, place);
        await CrashAsync(gone);
        return true;
    }

    /// <summary>Leaves the failure to the next request of its shape, because a rule of the test refuses this one.</summary>
    public void Postpone()
    {
        lock (_lock)
        {
            _begun = _begun is { } begun ? begun with { IsPostponed = true } : null;
            clock.Pace.End();
        }
    }

    /// <summary>Ends the delay of a request, because the cluster is stopping.</summary>
    public void EndWaits()
    {
        course.Stop();
        _begun?.Rule.Remove();
    }

    public object? SaveFor(ReplacementKind kind) => kind is ReplacementKind.Restart ? new SavedPoints(_counts, _break) : null;

    public void OnReplaced(Replacement replacement)
    {
        lock (_lock)
        {
            if (replacement.Kind is ReplacementKind.Reset)
            {
                _counts = [];
                _break = null;
                Replace(null);
            }
            else if (replacement.Saved.Find<SavedPoints>() is { } saved)
            {
                (_counts, _break) = saved;
            }
        }
    }

    private static AppliedFault? Apply(ActiveFault rule, HttpContext context, ClassifiedRequest request) =>
        rule.Match(request, new ArrivedRequest(0, context.Request.Method, request.Target, [], "") { Route = request.Route }, body: null);

    /// <summary>Returns the number of the request, or 0 if it is beyond the deepest point.</summary>
    private int Count(RequestShape shape, bool isWrite)
    {
        // Nearly all requests of a busy server end here, without a write.
        if (_counts.GetValueOrDefault(shape) >= RunName.MaxDepth)
        {
            return 0;
        }

        var nth = _counts.AddOrUpdate(shape, 1, static (_, count) => count + 1);
        sweep.NotePoint(new SweepPoint(shape, Math.Min(nth, RunName.MaxDepth)), isWrite, clock.Mode, timers.AllFollowClock, CanCrash);
        return nth;
    }

    private AppliedFault? OfferBreak(PlannedRun run, HttpContext context, ClassifiedRequest request, bool isPoint)
    {
        var planned = _break = ReferenceEquals(_break?.Run, run) ? _break : new PlannedBreak(run);
        if (planned.Join(context.Request, isPoint) is not { } ticket)
        {
            return null;
        }

        // A request that is refused never reaches the sender.
        context.Response.OnCompleted(() =>
        {
            planned.Leave(ticket);
            return Task.CompletedTask;
        });
        var fault = Apply(Begin(run, context), context, request);
        if (fault is not null)
        {
            context.Features.Set<IStreamSender>(new BrokenStream(fault, planned, ticket, store, clock, released, context.RequestAborted));
        }

        return fault;
    }

    private ActiveFault Begin(PlannedRun run, HttpContext context)
    {
        var failure = run.Failure;
        var request = RequestText.Of(context, secrets);
        if (failure.IsSlow)
        {
            context.Response.OnCompleted(() =>
            {
                course.NoteEndOfSlowRequest();
                return Task.CompletedTask;
            });
        }

        var rule = failure.Rule with
        {
            Name = $"sweep-{failure.Name}",
            IsOfSweep = true,
            Route = run.Point.Shape.Route,
            BeforeDrop = failure.IsCrash ? CrashAsync : null,
        };
        var applications = 0;
        return new ActiveFault(rule, key: default, draw: static (_, _) => 0, clock, applied: _ =>
        {
            disturbances.NoteApplied(rule);
            if (Interlocked.Increment(ref applications) == 1)
            {
                course.NoteInjection(failure, request);
            }
        });
    }

    private void Replace(BegunFailure? next)
    {
        _begun?.Rule.Remove();
        _begun = next;
    }

    private Task CrashAsync(CancellationToken gone)
    {
        Crash.Begin(cluster.Value);
        return WaitForCancellationAsync(gone);
    }

    // The request is in progress until then, so the clock stays, and the service cannot react to the closed connection.
    private async Task WaitForCancellationAsync(CancellationToken gone)
    {
        using var either = CancellationTokenSource.CreateLinkedTokenSource(gone, lifetime.Stopping);
        await Crash.Cancelled.WaitAsync(either.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private sealed record BegunFailure(PlannedRun Run, ActiveFault Rule, bool IsPostponed = false);

    private sealed record SavedPoints(ConcurrentDictionary<RequestShape, int> Counts, PlannedBreak? Break);
}
