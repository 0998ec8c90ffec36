using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.Faults;
using NomadNodes.Emulator.Requests;
using NomadNodes.Emulator.Sweeps;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Settings;
using NomadNodes.Simulation;

namespace NomadNodes.Emulator.Steps;

/// <summary>The endpoint that lets time pass only while the service under test waits.</summary>
internal static class StepControlEndpoints
{
    private static readonly ApiError ClockRuns =
        new(409, "The cluster's clock runs by itself. Steps need a manual clock: set Clock:Mode to manual, or use PUT /_emulator/clock.");

    public static void MapStep(this RouteGroupBuilder control) => control.MapPost("/clock/step", StepAsync).Describe(() => StepDocs.Step);

    private static async Task<ControlResult<StepResponse>> StepAsync(
        ControlBody<StepRequest> body,
        WaitDetector service,
        OpenRequests requests,
        TimeWithoutSteps withoutSteps,
        ClockStepper stepper,
        ClockDriver driver,
        ServerSweep sweep,
        ClusterPoints points,
        ServiceTimers timers,
        CancellationToken aborted)
    {
        var step = body.Value;
        if (driver.Clock.Mode is not ClockMode.Manual)
        {
            return ClockRuns;
        }

        sweep.NoteStep();
        points.CanRestart |= step.CanRestart;
        if (step.RestartHasSent)
        {
            points.Crash.NoteRequest();
        }

        timers.AllFollowClock = step.AllTimersFollow ?? timers.AllFollowClock;
        withoutSteps.StopFor(step.ParsedTimeout + step.ParsedNextWithin);
        try
        {
            return await WaitAndAdvanceAsync(step, service, requests, stepper, driver, aborted);
        }
        finally
        {
            withoutSteps.StopFor(step.ParsedNextWithin);
        }
    }

    private static async Task<ControlResult<StepResponse>> WaitAndAdvanceAsync(
        StepRequest step, WaitDetector service, OpenRequests requests, ClockStepper stepper, ClockDriver driver, CancellationToken aborted)
    {
        var clock = driver.Clock;
        // Real time passes also for a service that is silent, because it can sleep in real time.
        if (clock.Pace.Allowed is not null)
        {
            step.Silence = "0s";
            step.WaitForThreads = false;
        }

        if (!(await service.WaitAsync(step, aborted)).Succeeded(out var state, out var error))
        {
            return error;
        }

        if (state.Reason is null && !(await stepper.AdvanceAsync(step.ParsedBy, aborted)).Succeeded(out _, out error))
        {
            return error;
        }

        return new StepResponse(
            state.Reason is null,
            state.Reason ?? "",
            requests.Now.Index,
            clock.GetUtcNow(),
            clock.NextDue,
            requests.Begun,
            state.Activity,
            state.Watchers,
            state.IsPolling,
            state.EmptyLines,
            state.NodesAndJobsIndex,
            (long?)clock.Pace.Allowed?.TotalMilliseconds,
            state.Open,
            state.IsFaultFree,
            state.MustCrash);
    }
}

/// <summary>The result of a step.</summary>
/// <param name="Waiting">Whether the service waited for the cluster, so that the clock has advanced.</param>
/// <param name="Reason">Why it did not; otherwise empty.</param>
/// <param name="Index">The cluster's index.</param>
/// <param name="Now">The cluster's time.</param>
/// <param name="Next">The time at which something is due next; null if nothing is.</param>
/// <param name="Requests">The number of requests that the service has sent since the start.</param>
/// <param name="Activity">A number that changes when a request of the service begins or ends, or when its stream has an event.</param>
/// <param name="Watchers">The number of its blocked requests and event streams before the advance.</param>
/// <param name="Polling">Whether its last request without an effect was a repetition.</param>
/// <param name="EmptyLines">The number of empty lines that event streams have sent by the cluster's clock before the advance.</param>
/// <param name="NodesAndJobsIndex">The index of the last change of a node or a job before the advance.</param>
/// <param name="RealTimeMs">While a failure of a sweep takes real time, how far the clock can advance at once; otherwise null.</param>
/// <param name="Open">The responses that had not ended before the advance.</param>
/// <param name="FaultFree">Whether there is neither a fault rule nor a planned failure, so that a read cannot change the cluster.</param>
/// <param name="Crash">Whether a crash has begun, and waits for the caller that has sent <c>CanRestart</c>.</param>
internal sealed record StepResponse(
    bool Waiting,
    string Reason,
    ulong Index,
    DateTimeOffset Now,
    DateTimeOffset? Next,
    long Requests,
    long Activity,
    int Watchers,
    bool Polling,
    long EmptyLines,
    ulong NodesAndJobsIndex,
    long? RealTimeMs,
    OpenResponses Open,
    bool FaultFree,
    bool Crash);

/// <summary>Lets a caller that owns the service's connections check that everything has arrived.</summary>
/// <param name="Count">The number of blocked requests and streams whose clients have not left.</param>
/// <param name="StreamBytes">The bytes that each stream has written, in ascending order; -1 while it is about to write or to end.</param>
/// <param name="NextEmptyLine">The time of the next empty line of a stream on the cluster's clock; null if there is none.</param>
internal sealed record OpenResponses(int Count, IReadOnlyList<long> StreamBytes, DateTimeOffset? NextEmptyLine);
