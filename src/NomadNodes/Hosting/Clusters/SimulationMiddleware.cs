using Microsoft.AspNetCore.Http;
using NomadNodes.Emulator.Conditions;
using NomadNodes.Emulator.Requests;
using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Hosting;

/// <summary>
/// Makes requests independent of the speed of the simulation. A clock that follows another provider catches up before a request. With a
/// manual clock, the response to a write waits until the simulation has nothing left to do, so the next request always finds the same
/// state and the same generated IDs. So do the requests of a service that the write has woken.
/// </summary>
internal sealed class SimulationMiddleware(ClusterLifecycle cluster, SimulatedClock clock, ReleasedRequests released) : IMiddleware
{
    private int _writes;

    public Task InvokeAsync(HttpContext context, RequestDelegate next) =>
        cluster is { Started.IsCompleted: true, Follower: null } ? RunAsync(context, next) : CatchUpAndRunAsync(context, next);

    private async Task CatchUpAndRunAsync(HttpContext context, RequestDelegate next)
    {
        await cluster.Started;
        // A clock that is catching up waits for the requests that it has released.
        if (cluster.Follower is { } follower && ServerCall.Current is not ClientCall { Turn: not null })
        {
            // A write is applied even if its client has left.
            await follower.CatchUpAsync(CancellationToken.None);
        }

        await RunAsync(context, next);
    }

    private Task RunAsync(HttpContext context, RequestDelegate next) =>
        clock.Mode is ClockMode.Manual ? RunInOrderAsync(context, ClassifiedRequest.Of(context), next) : next(context);

    private async Task RunInOrderAsync(HttpContext context, ClassifiedRequest request, RequestDelegate next)
    {
        if (request.IsOfClient && Volatile.Read(ref _writes) > 0)
        {
            await cluster.SettleAsync(CancellationToken.None);
        }

        await (request.IsRead ? next(context) : WriteAndSettleAsync(context, next));
    }

    private async Task WriteAndSettleAsync(HttpContext context, RequestDelegate next)
    {
        Interlocked.Increment(ref _writes);
        try
        {
            context.Response.OnStarting(() => SettleAsync(context));
            await next(context);
            // A fault rule can close the connection without a response.
            if (!context.Response.HasStarted)
            {
                await SettleAsync(context);
            }
        }
        finally
        {
            Interlocked.Decrement(ref _writes);
        }
    }

    // A client that has left does not end the wait, because a test can wait for the end of its request.
    private async Task SettleAsync(HttpContext context)
    {
        if (!ClassifiedRequest.Of(context).IsOfClient)
        {
            await released.Done;
        }

        await cluster.SettleAsync(CancellationToken.None);
    }
}
