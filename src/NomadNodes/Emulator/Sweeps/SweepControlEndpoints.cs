using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.Conditions;
using NomadNodes.Emulator.Explanations;
using NomadNodes.Emulator.Warnings;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Emulator.Sweeps;

/// <summary>The endpoints for one run of a sweep.</summary>
internal static class SweepControlEndpoints
{
    private static readonly TimeSpan DefaultWait = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan LongestWait = TimeSpan.FromHours(1);

    public static void MapSweep(this RouteGroupBuilder control)
    {
        var sweep = control.MapGroup("/sweep");
        sweep.MapGet("", Show).Describe(() => SweepDocs.Show);
        sweep.MapPut("", Plan).Describe(() => SweepDocs.Plan);
        sweep.MapGet("/crash", WaitForCrashAsync).SelectsByQuery().Describe(() => SweepDocs.WaitForCrash);
        sweep.MapPost("/crash", DropRequestsAsync).Describe(() => SweepDocs.DropRequests);
        sweep.MapDelete("/crash", EndCrash).Describe(() => SweepDocs.EndCrash);
        sweep.MapPost("/point", DeclarePointAsync).Describe(() => SweepDocs.DeclarePoint);
    }

    private static ControlResult<SweepView> Show(HttpRequest request, ServerSweep sweep, RunStory story, WarningLists mistakes)
    {
        var query = new ControlQuery(request.Query, []);
        var failures = SweepFailure.ParseList(query.Text("failures"), "failures", query.Errors);
        var depth = (int?)query.Number("depth", 1, RunName.MaxDepth);
        return query.Errors.Count > 0 ? new ControlError(query.Errors) : sweep.View(failures, depth, story, mistakes);
    }

    private static ControlResult<PlanRequest> Plan(ControlBody<PlanRequest> body, ServerSweep sweep, RouteNames routes)
    {
        var errors = new List<string>();
        var run = body.Value.Run is { } name ? PlannedRun.Parse(name, nameof(PlanRequest.Run), routes, errors) : null;
        if (errors.Count > 0)
        {
            return new ControlError(errors);
        }

        sweep.Plan(run, body.Value.RealTime);
        return body.Value;
    }

    private static async Task<ControlResult<CrashView>> WaitForCrashAsync(
        HttpRequest request, ClusterPoints points, ClusterLifetime lifetime, CancellationToken aborted)
    {
        var query = new ControlQuery(request.Query, []);
        var timeout = query.Duration("timeout", LongestWait) ?? DefaultWait;
        if (query.Errors.Count > 0)
        {
            return new ControlError(query.Errors);
        }

        var crash = points.Crash.Begun;
        using var either = CancellationTokenSource.CreateLinkedTokenSource(aborted, lifetime.Stopping);
        await ((Task)crash).WaitAsync(timeout, either.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return crash.IsCompleted ? new CrashView(Crash: true, await crash) : CrashView.None;
    }

    private static async Task<ControlResult<CrashView>> DropRequestsAsync(
        ControlBody<NoRequest> _, ClusterPoints points, OpenWatches watches)
    {
        var crash = points.Crash.Begun;
        if (!crash.IsCompleted || !points.Crash.TryCancel())
        {
            return CrashView.None;
        }

        watches.Close(static _ => true, "crash");
        return new CrashView(Crash: true, await crash);
    }

    private static ControlResult<CrashView> EndCrash(ClusterPoints points)
    {
        points.Crash.End();
        return CrashView.None;
    }

    private static async Task<ControlResult<CrashView>> DeclarePointAsync(
        ControlBody<PointRequest> body, ServerSweep sweep, ClusterPoints points, ClusterName cluster, CancellationToken aborted)
    {
        var shape = new RequestShape(RequestShape.Declared, body.Value.Name);
        if (!sweep.HasRoomFor(shape))
        {
            return new ControlError(
                [$"Name: the points of a run can have {ServerSweep.MaxDeclaredNames} names. Leave IDs and counts out of a name."]);
        }

        return await points.ArriveAtDeclaredAsync(shape, aborted) ? new CrashView(Crash: true, cluster.Value) : CrashView.None;
    }
}

/// <summary>The body of PUT /_emulator/sweep.</summary>
internal sealed class PlanRequest : IControlRequest<PlanRequest>
{
    /// <summary>The name of the run. Without it, the run is clean.</summary>
    public string? Run { get; set; }

    /// <summary>Whether the cluster's clock goes no faster than real time while the failure lasts.</summary>
    public bool RealTime { get; set; }

    public static PlanRequest? Parse(ReadOnlyMemory<byte> body, DocumentErrors errors) =>
        ControlBody.ParseObject<PlanRequest>(body, errors);
}

/// <summary>The state of a planned crash.</summary>
/// <param name="Crash">Whether a crash is in progress.</param>
/// <param name="Cluster">The name of the cluster in which it began; empty for the default cluster.</param>
internal sealed record CrashView(bool Crash, string Cluster)
{
    public static CrashView None { get; } = new(Crash: false, "");
}
