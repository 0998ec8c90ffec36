using System.Diagnostics;
using System.Net;

namespace DrainService;

/// <summary>The maintenance of nodes: PUT drains a node, GET returns its progress, and DELETE makes it eligible again.</summary>
/// <remarks>
/// Only the state "empty" means that the machine can be turned off. With ACLs, the token needs read-job in every namespace, because Nomad
/// hides the other allocations. If Nomad does not respond, a request fails with status 500 after six minutes.
/// The service can report a busy machine as empty if its node is down, because Nomad eventually garbage collects the lost allocations.
/// </remarks>
internal static class MaintenanceApi
{
    private static readonly TimeSpan Deadline = TimeSpan.FromHours(1);
    private static readonly TimeSpan MaxWait = Deadline + TimeSpan.FromMinutes(10);

    public static void MapMaintenance(this IEndpointRouteBuilder app)
    {
        var nodes = app.MapGroup("/maintenance/{node}").AddEndpointFilter(ReturnErrorsAsync);
        nodes.MapPut("/", BeginAsync);
        nodes.MapGet("/", ShowAsync);
        nodes.MapDelete("/", EndAsync);
    }

    private static async Task<IResult> BeginAsync(string node, NomadClient nomad, CancellationToken aborted)
    {
        if (await nomad.FindNodeAsync(node, 0, aborted) is null)
        {
            return Results.NotFound();
        }

        await nomad.DrainAsync(node, Deadline, aborted);
        return Results.Accepted($"/maintenance/{node}");
    }

    /// <param name="node">The ID of the node.</param>
    /// <param name="wait">Whether to respond only when the node is empty, or <see cref="MaxWait"/> has passed.</param>
    private static async Task<IResult> ShowAsync(string node, NomadClient nomad, bool wait = false, CancellationToken aborted = default)
    {
        var (nodeIndex, allocationsIndex) = (0UL, 0UL);
        var waited = Stopwatch.StartNew();
        while (await nomad.FindNodeAsync(node, nodeIndex, aborted) is var (found, newest))
        {
            var (unfinished, listIndex) = found.IsDrained ? await nomad.ListUnfinishedAsync(node, allocationsIndex, aborted) : ([], 0UL);
            var state = StateOf(found, unfinished);
            if (!wait || state != "draining" || waited.Elapsed > MaxWait)
            {
                return Results.Ok(new { Node = found.Name, State = state });
            }

            // The next read waits for the node during the drain, and for its allocations afterwards.
            (nodeIndex, allocationsIndex) = found.Drain ? (newest, 0UL) : (0UL, listIndex);
        }

        return Results.NotFound();
    }

    private static async Task<IResult> EndAsync(string node, NomadClient nomad, CancellationToken aborted)
    {
        await nomad.MakeEligibleAsync(node, aborted);
        return Results.NoContent();
    }

    private static string StateOf(Node node, Allocation[] unfinished) => node switch
    {
        { Drain: true } => "draining",
        // A drain that reaches its deadline ends while tasks still stop.
        { IsDrained: true } when unfinished.Any(allocation => allocation.IsLeaving) => "draining",
        { IsDrained: true } when unfinished.Length == 0 => "empty",
        { SchedulingEligibility: "ineligible" } => "closed",
        _ => "in use",
    };

    private static async ValueTask<object?> ReturnErrorsAsync(EndpointFilterInvocationContext call, EndpointFilterDelegate next)
    {
        try
        {
            return await next(call);
        }
        catch (NomadException error)
        {
            var status = error.Status is HttpStatusCode.NotFound or HttpStatusCode.Forbidden
                ? (int)error.Status
                : StatusCodes.Status502BadGateway;
            return Results.Text($"Nomad: {error.Message}", statusCode: status);
        }
    }
}
