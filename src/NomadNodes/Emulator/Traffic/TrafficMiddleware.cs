using Microsoft.AspNetCore.Http;
using NomadNodes.Http;
using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator;

/// <summary>
/// Records requests to Nomad's API in the journal, and applies fault rules and the condition of the server to them. Requests to emulator
/// paths and requests of the fixture are excluded, because they do not belong to the system under test.
/// </summary>
internal sealed class TrafficMiddleware(
    Traffic traffic, ClientCalls calls, OpenRequests open, StateStore store, SimulatedClock clock, ServerSettings settings) : IMiddleware
{
    private const int LongestCause = 512;

    /// <summary>Gets whether a request belongs to the system under test.</summary>
    public static bool IsOfClient(HttpContext context) => IsOfClient(context.Request, RawTarget.Path(RawTarget.Of(context)));

    public Task InvokeAsync(HttpContext context, RequestDelegate next)
    {
        var target = RawTarget.Of(context);
        var path = RawTarget.Path(target);
        var isOfClient = IsOfClient(context.Request, path);
        if (calls.LimitsConnections)
        {
            // Nomad: event streams do not count.
            context.Features.Get<ClientConnection>()?.SetCounted(isOfClient && path is not LeaderRoutes.EventStream);
        }

        if (!isOfClient)
        {
            SetCause(context, target, entry: null);
            return next(context);
        }

        if (!open.Step.IsCompleted)
        {
            return RunAfterStepAsync(context, next);
        }

        // A test can advance the clock as soon as the journal shows the request, so the wait counts from before that.
        if (settings.Clock.Waits is ClockWaits.Virtual && clock is { Mode: ClockMode.Manual, IsFollowing: false })
        {
            context.Features.Set(new Arrival(clock.GetTimestamp()));
        }

        var token = traffic.TokenOf(context.Request);
        if (traffic.Faults.IsEmpty)
        {
            return RunAsync(context, target, token, fault: null, next);
        }

        var request = new ArrivedRequest(0, context.Request.Method, target, [.. context.Request.Headers], token, Fault: null);
        return traffic.Faults.NeedsBody(request)
            ? ReadBodyAndRunAsync(context, request, next)
            : RunAsync(context, target, token, traffic.Faults.Match(request), next);
    }

    private static bool IsOfClient(HttpRequest request, ReadOnlySpan<char> path) => !EmulatorPaths.Contains(path) && !request.IsUnseen();

    private async Task RunAfterStepAsync(HttpContext context, RequestDelegate next)
    {
        await open.Step;
        await InvokeAsync(context, next);
    }

    private async Task ReadBodyAndRunAsync(HttpContext context, ArrivedRequest request, RequestDelegate next)
    {
        var body = new BodyCopy();
        await UnreadBody.TakeAsync(context, body);
        await RunAsync(context, request.Target, request.Token, traffic.Faults.Match(request, body.Value), next);
    }

    private Task RunAsync(HttpContext context, string target, string token, AppliedFault? fault, RequestDelegate next)
    {
        // A repetition after an injected failure is a retry that needs no time to pass.
        var begun = open.Begin() is { } moment && fault?.Rule.MakesRequestFail is not true ? moment : null;
        var call = calls.Begin(context, target, fault);
        var entry = traffic.Journal.Begin(
            context, traffic.Journal.Capacity == 0 ? "" : traffic.Secrets.Hide(target), token, fault?.Rule.Name);
        entry?.Condition = traffic.Condition.Label;
        call?.Entry = entry;
        // The code that reads the body needs the entry. GET requests have no body, so they do not need this feature.
        if (entry is not null && !HttpMethods.IsGet(context.Request.Method))
        {
            context.Features.Set<IBodyRecorder>(entry);
        }

        SetCause(context, target, entry);
        var response = call?.RunAsync(next) ?? (fault is null ? next(context) : FaultResponse.SendAsync(context, fault, entry, next));
        if (!response.IsCompletedSuccessfully)
        {
            return FollowAsync(response, context, entry, begun);
        }

        End(context, entry, begun, isLost: false);
        return Task.CompletedTask;
    }

    /// <summary>Lets the history name the request as the cause of its writes.</summary>
    private void SetCause(HttpContext context, string target, JournalEntry? entry)
    {
        if (!HttpMethods.IsGet(context.Request.Method))
        {
            var path = RawTarget.Path(target);
            var shown = traffic.Secrets.Hide(path[..Math.Min(path.Length, LongestCause)].ToString());
            store.Cause.Value = new WriteCause(entry?.Sequence, context.Request.Method, shown);
        }
    }

    private async Task FollowAsync(Task response, HttpContext context, JournalEntry? entry, Moment? begun)
    {
        var isStream = open.Follow(context);
        try
        {
            await response;
        }
        finally
        {
            if (isStream)
            {
                open.Unfollow(context.Response);
            }

            End(context, entry, begun, context.RequestAborted.IsCancellationRequested);
        }
    }

    private void End(HttpContext context, JournalEntry? entry, Moment? begun, bool isLost)
    {
        try
        {
            if (entry is not null && !isLost)
            {
                UnreadBody.Peek(context, entry);
            }
        }
        finally
        {
            entry?.End();
            open.End(context, begun);
        }
    }

    private sealed class BodyCopy : IBodyRecorder
    {
        public JournalBody? Value { get; private set; }

        public void Take(ReadOnlyMemory<byte> body) => Value = JournalBody.Of(body);
    }
}
