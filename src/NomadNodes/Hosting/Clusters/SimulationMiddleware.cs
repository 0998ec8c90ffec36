using Microsoft.AspNetCore.Http;
using NomadNodes.Emulator;
using NomadNodes.Settings;
using NomadNodes.Simulation;

namespace NomadNodes.Hosting;

/// <summary>
/// Makes requests independent of the speed of the simulation. A clock that follows another provider catches up before a request. With a
/// manual clock, the response to a write waits until the simulation has nothing left to do, so the next request always finds the same
/// state and the same generated IDs.
/// </summary>
internal sealed class SimulationMiddleware(ClusterLifecycle cluster, SimulatedClock clock) : IMiddleware
{
    public Task InvokeAsync(HttpContext context, RequestDelegate next) =>
        cluster is { Started.IsCompleted: true, Follower: null } ? RunAsync(context, next) : CatchUpAndRunAsync(context, next);

    private async Task CatchUpAndRunAsync(HttpContext context, RequestDelegate next)
    {
        await cluster.Started;
        if (cluster.Follower is { } follower)
        {
            // A write is applied even if its client has left.
            await follower.CatchUpAsync(CancellationToken.None);
        }

        await RunAsync(context, next);
    }

    private Task RunAsync(HttpContext context, RequestDelegate next)
    {
        if (clock.Mode is ClockMode.Manual && !ClassifiedRequest.Of(context).IsRead)
        {
            context.Response.OnStarting(() => cluster.SettleAsync(context.RequestAborted));
        }

        return next(context);
    }
}
