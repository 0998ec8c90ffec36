using System.Runtime.CompilerServices;
using System.Text.Json;
using Microsoft.AspNetCore.Http;
using NomadNodes.Emulator.Journal;
using NomadNodes.Emulator.Nodes;
using NomadNodes.Emulator.Requests;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.State;

namespace NomadNodes.Emulator.Warnings;

/// <summary>Finds nodes that stay ineligible, because a client has cancelled their drain without MarkEligible.</summary>
internal sealed class LeftIneligibleHints(ClusterWarnings warnings, StateStore store) : IDetector, IStatefulService
{
    private readonly Lock _lock = new();

    // The requests in progress that have no MarkEligible. A write sees only false, whether or not the client has sent it.
    private readonly ConditionalWeakTable<WriteCause, object?> _withoutMember = [];

    // The draining nodes that were ineligible on purpose before their drain.
    private HashSet<UuidKey> _cordoned = [];
    private Dictionary<UuidKey, ProvisionalHint> _hints = [];

    public void OnBodyRead(HttpContext context, ReadOnlyMemory<byte> body)
    {
        if (NodePaths.Of(ClassifiedRequest.Of(context).Target) is NodePath.Drain
            && store.WriteContext.Cause is { } request
            && LacksMember(body))
        {
            _withoutMember.TryAdd(request, null);
        }
    }

    // A client that sets the eligibility has chosen it on purpose, so the hint is withdrawn. The request is checked here, because setting
    // an ineligible node to ineligible causes no write.
    public void OnEnded(ClientExchange exchange)
    {
        var target = exchange.Request.Target;
        if (exchange is { Request.IsWrite: true, HasSucceeded: true }
            && NodePaths.Of(target) is NodePath.Eligibility
            && NodePaths.NodeOf(target) is { } id)
        {
            Withdraw(id);
        }
    }

    public void OnWritten(WriteRecord write)
    {
        lock (_lock)
        {
            foreach (var edit in write.Nodes)
            {
                if (edit.Before is { } before)
                {
                    OnNodeChanged(write.Request, before, edit.After);
                }
            }
        }
    }

    public void OnTurningOff(MachineEnd end) => Withdraw(end.Id);

    public object? SaveFor(ReplacementKind kind)
    {
        lock (_lock)
        {
            return new SavedNodes([.. _cordoned], kind is ReplacementKind.Restart ? _hints : null);
        }
    }

    public void OnReplaced(Replacement replacement)
    {
        var saved = replacement.Saved.Find<SavedNodes>();
        lock (_lock)
        {
            _cordoned = [.. saved?.Cordoned ?? []];
            // The hints from before a reset stay in the list of the server, whatever the next test does with the same nodes.
            _hints = replacement.Kind is ReplacementKind.Reset ? [] : saved?.Hints ?? _hints;
            foreach (var id in _hints.Keys.Where(id => !IsLeftIneligible(replacement.State.Nodes.Find(id)?.Record)).ToList())
            {
                Withdraw(id);
            }
        }
    }

    private static bool IsLeftIneligible(Node? node) =>
        node is { SchedulingEligibility: NodeEligibility.Ineligible, DrainStrategy: null, Status: not NodeStatus.Down };

    private static bool LacksMember(ReadOnlyMemory<byte> body)
    {
        try
        {
            var reader = new Utf8JsonReader(body.Span);
            using var document = JsonDocument.ParseValue(ref reader);
            return !document.RootElement.EnumerateObject().Any(member =>
                member.Name.Equals(nameof(DrainRequest.MarkEligible), StringComparison.OrdinalIgnoreCase)
                && member.Value.ValueKind is not JsonValueKind.Null);
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            // The body is not a JSON object, or a name is not valid text.
            return false;
        }
    }

    private void OnNodeChanged(WriteCause? request, Node before, Node? after)
    {
        var id = UuidKey.Of(before.ID);
        var hadHint = _hints.ContainsKey(id);
        if (!IsLeftIneligible(after))
        {
            Withdraw(id);
        }

        if (after?.DrainStrategy is not null)
        {
            if (!hadHint && before is { DrainStrategy: null, SchedulingEligibility: NodeEligibility.Ineligible })
            {
                _cordoned.Add(id);
            }

            return;
        }

        var wasCordoned = _cordoned.Remove(id);
        var isCancelled = before.DrainStrategy is not null && after?.LastDrain?.Status == DrainStatus.Canceled;
        if (isCancelled && !wasCordoned && IsLeftIneligible(after) && request is not null && _withoutMember.TryGetValue(request, out _))
        {
            _hints[id] = warnings.ReportProvisionally(HintKind.LeftIneligible, new Mistake(
                $"The drain of {NodeText.NameOf(before)} was cancelled without MarkEligible, and the node is still ineligible.",
                RequestText.Of(request),
                "Send MarkEligible true beside the null DrainSpec. To keep the node ineligible, send false."));
        }
    }

    private void Withdraw(UuidKey id)
    {
        lock (_lock)
        {
            if (_hints.Remove(id, out var hint))
            {
                hint.Withdraw();
            }
        }
    }

    /// <param name="Hints">Null for a snapshot, whose restore does not bring back a hint.</param>
    private sealed record SavedNodes(UuidKey[] Cordoned, Dictionary<UuidKey, ProvisionalHint>? Hints);
}
