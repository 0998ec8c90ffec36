using Microsoft.AspNetCore.Http;
using NomadNodes.Emulator.Journal;
using NomadNodes.Emulator.Nodes;
using NomadNodes.Emulator.Requests;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.State;

namespace NomadNodes.Emulator.Warnings;

/// <summary>
/// Warns of a service that turns off a busy machine. The requests that clients have sent for the node select the advice. This type is
/// thread-safe.
/// </summary>
internal sealed class MachineEndWarnings(ClusterWarnings warnings, StateStore store, NodeAgentStates agents) : IDetector, IStatefulService
{
    private const string DrainFirst = $"Drain the node, and terminate its machine only when {NodeText.AllocationsHaveEnded}";
    private const string CheckLastDrain = "Check that LastDrain.Status is complete, because a canceled drain leaves allocations running. ";

    private readonly Lock _lock = new();
    private Dictionary<UuidKey, ClientRequests> _requests = [];

    // The machines that were busy when the service last ended them. An entry counts only while its machine is off.
    private HashSet<UuidKey> _blamed = [];

    /// <summary>Gets whether a machine is off because the service has ended it while it was busy.</summary>
    public bool IsBlamedOnService(UuidKey id)
    {
        lock (_lock)
        {
            return _blamed.Contains(id) && agents.Of(id).IsOff;
        }
    }

    // A drain counts as failed until its write. The end of the request is too late: the client can act on the error before it.
    public void OnArrived(HttpContext context, ClassifiedRequest request)
    {
        if (request.IsWrite && NodePaths.Of(request.Target) is NodePath.Drain && NodePaths.NodeOf(request.Target) is { } id)
        {
            lock (_lock)
            {
                if (store.Current.Nodes.Find(id) is not null)
                {
                    var sent = $"{NamedCondition.Shorten(context.Request.Method)} /v1/node/{id}/drain";
                    _requests[id] = RequestsOf(id) with { FailedDrain = sent };
                }
            }
        }
    }

    // A request beyond the limit for connections ends without an arrival.
    public void OnEnded(ClientExchange exchange)
    {
        if (exchange is { End: RequestEnd.Broken, Context.Response.StatusCode: StatusCodes.Status429TooManyRequests })
        {
            OnArrived(exchange.Context, exchange.Request);
        }
    }

    public void OnWritten(WriteRecord write)
    {
        var request = write.Request is { IsOfClient: true } cause && NodePaths.NodeOf(cause.Path) is not null ? cause : null;
        lock (_lock)
        {
            foreach (var (before, after, _) in write.Nodes)
            {
                if (before is not null && after is not null)
                {
                    OnNodeChanged(request, before, after);
                }
                else if (before is not null)
                {
                    _requests.Remove(UuidKey.Of(before.ID));
                    _blamed.Remove(UuidKey.Of(before.ID));
                }
            }
        }
    }

    public void OnTurningOff(MachineEnd end)
    {
        lock (_lock)
        {
            if (end is not { IsBusy: true, IsOfService: true })
            {
                _blamed.Remove(end.Id);
                return;
            }

            _blamed.Add(end.Id);
            var (moment, request, advice) = Describe(end.Node, RequestsOf(end.Id));
            warnings.Report(WarningKind.RemovedWhileRunning, $"off {moment}", (end, moment, request, advice), static seen => new Mistake(
                $"The machine of {NodeText.NameOf(seen.end.Node)} was turned off {seen.moment}, "
                    + $"while it ran {NodeText.Of(seen.end.Running)}.",
                seen.request,
                NodeText.AdviceFor(seen.end, seen.advice)));
        }
    }

    public object? SaveFor(ReplacementKind kind)
    {
        lock (_lock)
        {
            return new SavedEnds(new(_requests), [.. _blamed]);
        }
    }

    public void OnReplaced(Replacement replacement)
    {
        var saved = replacement.Saved.Find<SavedEnds>();
        lock (_lock)
        {
            _requests = new(saved?.Requests ?? []);
            // Machines do not notice a restore as Nomad.
            _blamed = replacement.Kind is ReplacementKind.RestoreAsNomad
                ? [.. _blamed.Where(id => agents.Of(id).IsOff)]
                : [.. saved?.Blamed ?? []];
        }
    }

    private static (string Moment, string? Request, string Advice) Describe(Node node, ClientRequests sent)
    {
        if (node.Status == NodeStatus.Disconnected)
        {
            return ("after its node had disconnected", sent.OpenDrain, NodeText.WaitForUnknown);
        }

        if (node.DrainStrategy is not null)
        {
            return ("during its drain", sent.OpenDrain, $"Wait until its DrainStrategy is null, and {NodeText.AllocationsHaveEnded}");
        }

        if (sent.FailedDrain is not null)
        {
            return ("after its drain request had failed", sent.FailedDrain, $"Check the status of the response. {DrainFirst}");
        }

        return FollowsCancellation(node, sent)
            ? ("after its drain was canceled", sent.EndedDrain, CheckLastDrain + DrainFirst)
            : ("without a drain", null, DrainFirst);
    }

    // A cancellation can be long past. It counts if the drain was the service's, or if the service has found the node ineligible.
    private static bool FollowsCancellation(Node node, ClientRequests sent) =>
        node.LastDrain?.Status == DrainStatus.Canceled
        && (sent.EndedDrain is not null || (node.SchedulingEligibility == NodeEligibility.Ineligible && !sent.MadeIneligible));

    private ClientRequests RequestsOf(UuidKey id) => _requests.GetValueOrDefault(id, ClientRequests.None);

    /// <param name="request">The request of a client that has changed the node, or null.</param>
    private void OnNodeChanged(WriteCause? request, Node before, Node after)
    {
        var id = UuidKey.Of(before.ID);
        var sent = RequestsOf(id);
        if (before.DrainStrategy is not null && after.DrainStrategy is null)
        {
            sent = sent with { EndedDrain = sent.OpenDrain, OpenDrain = null, FailedDrain = null };
        }
        else if (request is not null && NodePaths.Of(request.Path) is NodePath.Drain)
        {
            sent = sent with { OpenDrain = after.DrainStrategy is null ? null : RequestText.Of(request), FailedDrain = null };
        }

        if (before.SchedulingEligibility != after.SchedulingEligibility)
        {
            // A node that is eligible again has left its maintenance.
            sent = after.SchedulingEligibility == NodeEligibility.Eligible
                ? ClientRequests.None with { EndedDrain = sent.EndedDrain }
                : sent with { MadeIneligible = request is not null, EndedDrain = null };
        }

        if (sent == ClientRequests.None)
        {
            _requests.Remove(id);
        }
        else
        {
            _requests[id] = sent;
        }
    }

    /// <param name="OpenDrain">The last request for the open drain, or null.</param>
    /// <param name="FailedDrain">The last drain request if it has had no effect, or null.</param>
    /// <param name="EndedDrain">The last request for the drain that has ended, until the node becomes ineligible again.</param>
    private sealed record ClientRequests(string? OpenDrain, string? FailedDrain, string? EndedDrain, bool MadeIneligible)
    {
        public static ClientRequests None { get; } = new(null, null, null, false);
    }

    private sealed record SavedEnds(Dictionary<UuidKey, ClientRequests> Requests, List<UuidKey> Blamed);
}
