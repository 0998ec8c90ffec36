using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.Sweeps;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Emulator.History;

/// <summary>The endpoints that give a verdict on the history.</summary>
internal static class HistoryCheckControlEndpoints
{
    public static void MapHistoryChecks(this RouteGroupBuilder control)
    {
        Map(HistoryCheckPath.DrainedAtMost, DrainedAtMost).Describe(() => HistoryCheckDocs.DrainedAtMost);
        Map(HistoryCheckPath.UnavailableAtMost, UnavailableAtMost).Describe(() => HistoryCheckDocs.UnavailableAtMost);
        Map(HistoryCheckPath.AvailableAtLeast, AvailableAtLeast).Describe(() => HistoryCheckDocs.AvailableAtLeast);
        Map(HistoryCheckPath.RunAtLeast, RunAtLeast).Describe(() => HistoryCheckDocs.RunAtLeast);
        Map(HistoryCheckPath.BelowAtMost, BelowAtMost).Describe(() => HistoryCheckDocs.BelowAtMost);
        Map(HistoryCheckPath.DrainedBeforeRemoval, DrainedBeforeRemoval).Describe(() => HistoryCheckDocs.DrainedBeforeRemoval);
        Map(HistoryCheckPath.DrainedWithoutForce, DrainedWithoutForce).Describe(() => HistoryCheckDocs.DrainedWithoutForce);
        Map(HistoryCheckPath.InOrder, InOrder).Describe(() => HistoryCheckDocs.InOrder);

        RouteHandlerBuilder Map(string name, Func<ControlQuery, Rule> read) => control.MapGet(
            $"{HistoryCheckPath.Prefix}/{name}",
            (HttpRequest request, RunHistory history, StateStore store, FailedParts failed, CheckResponses checks) =>
                Check(read, request, history, store, failed, checks)).SelectsByQuery();
    }

    private delegate IReadOnlyList<string>? Rule(HistoryView history, Snapshot state);

    private static ControlResult<IndexResponse> Check(
        Func<ControlQuery, Rule> read, HttpRequest request, RunHistory history, StateStore store, FailedParts failed, CheckResponses checks)
    {
        var query = new ControlQuery(request.Query, []);
        var rule = read(query);
        if (query.Errors.Count > 0)
        {
            return new ControlError([.. query.Errors.Select(PrintableText.Escape)]);
        }

        if (HistoryControlEndpoints.ErrorOf(history, failed) is { } error)
        {
            return error;
        }

        // The state is read before the history, so the history contains every write of this state.
        var state = store.Current;
        return rule(history.Read(), state) is { } failure
            ? checks.Fail(request, failure)
            : checks.Pass(request, new IndexResponse(state.Index));
    }

    private static Rule DrainedAtMost(ControlQuery query)
    {
        var limit = ReadLimit(query);
        return (history, state) => HistoryRules.DrainedAtMost(history, state, limit);
    }

    private static Rule UnavailableAtMost(ControlQuery query)
    {
        var limit = ReadLimit(query);
        return (history, state) => HistoryRules.UnavailableAtMost(history, state, limit);
    }

    private static Rule AvailableAtLeast(ControlQuery query)
    {
        var limit = ReadLimit(query);
        return (history, state) => HistoryRules.AvailableAtLeast(history, state, limit);
    }

    private static Rule RunAtLeast(ControlQuery query)
    {
        var (groups, count) = (ReadGroups(query), ReadCount(query));
        return (history, _) => HistoryRules.RanAtLeast(history, groups, count);
    }

    private static Rule BelowAtMost(ControlQuery query)
    {
        var groups = ReadGroups(query);
        query.Require("time", "1m");
        var time = DurationText.Parse(query.Text("time"));
        if (time is null && query.Text("time") is { } text)
        {
            query.Errors.Add($"time: '{text}' is not a valid duration. Use 0s or more, such as 500ms, 90s or 1h30m.");
        }

        return (history, _) => HistoryRules.BelowAtMost(history, groups, time!.Value);
    }

    private static Rule DrainedBeforeRemoval(ControlQuery query)
    {
        var node = query.Text("node");
        return (history, _) => HistoryRules.DrainedBeforeRemoval(history, node);
    }

    private static Rule DrainedWithoutForce(ControlQuery query)
    {
        var node = query.Text("node");
        return (history, _) => HistoryRules.DrainedWithoutForce(history, node);
    }

    private static Rule InOrder(ControlQuery query)
    {
        var node = query.Text("node");
        query.Require("node", ControlDocs.NodeId.Example);
        query.Require("changes", "drain-completed,removed");
        var changes = query.Text("changes")?.Split(',', StringSplitOptions.TrimEntries) ?? [];
        query.Errors.AddRange(changes.Except(HistoryChange.OfNodes).Select(name =>
            $"changes: '{name}' is not a change of a node. Use {string.Join(", ", HistoryChange.OfNodes)}."));
        return (history, _) => HistoryRules.InOrder(history, node!, changes);
    }

    private static NodeLimit ReadLimit(ControlQuery query)
    {
        var limit = new NodeLimit(ReadCount(query), query.Text("pool"), query.Text("datacenter"));
        if (limit is { Pool: not null, Datacenter: not null })
        {
            query.Errors.Add("datacenter: cannot be combined with pool. Send one of them.");
        }

        return limit;
    }

    private static long ReadCount(ControlQuery query)
    {
        query.Require("count", "1");
        return query.Number("count", 0, int.MaxValue) ?? 0;
    }

    private static GroupSelector ReadGroups(ControlQuery query)
    {
        query.Require("job", "web");
        return new GroupSelector(query.Text("namespace") ?? "default", query.Text("job") ?? "", query.Text("group"));
    }
}
