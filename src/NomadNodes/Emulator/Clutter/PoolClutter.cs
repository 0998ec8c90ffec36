using Microsoft.AspNetCore.Http;
using NomadNodes.Emulator.Journal;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator.Clutter;

/// <summary>Adds clutter to a node pool: what every real cluster has, and what a service must put up with.</summary>
internal sealed class PoolClutter(
    StateStore store, NodeAgentStates agents, ClockDriver clock, CurrentMode mode, RegionRule region, Func<Guid> newId)
{
    /// <param name="kinds">Values of <see cref="ClutterKind.Names"/> in any order, or null for the default kinds.</param>
    /// <param name="like">The ID of the node that the added ones resemble, or null.</param>
    public async Task<Outcome<AddedClutter>> AddAsync(
        string pool, IReadOnlyList<string>? kinds, string? like, CancellationToken cancellation)
    {
        // With a running clock, the scheduler may not have placed the test's jobs yet. They decide which nodes are busy.
        await clock.AdvanceAsync(TimeSpan.Zero, cancellation);
        return await store.WriteAsync<Outcome<AddedClutter>>(write =>
        {
            if (ErrorOf(write, pool) is { } error)
            {
                return error;
            }

            var model = write.Nodes.Rows().Records().FirstOrDefault(node => node.ID.Equals(like, StringComparison.OrdinalIgnoreCase));
            return like is not null && model is null ? UnknownModel(write, like) : Add(write, pool, ClutterKind.SelectedBy(kinds), model);
        });
    }

    private static ApiError UnknownModel(WriteTransaction write, string like)
    {
        var advice = write.Nodes.Rows().Records().FirstOrDefault(node => node.Name == like) is { } named
            ? $"The node with this name has the ID {named.ID}."
            : "Use the whole ID of a node that has joined.";
        var text = $"The clutter cannot be like '{NamedCondition.Shorten(like)}', because no node has this ID. {advice}";
        return new ApiError(StatusCodes.Status400BadRequest, PrintableText.Escape(text));
    }

    private static ApiError? ErrorOf(WriteTransaction write, string pool)
    {
        List<string> pools = [.. write.NodePools.Rows().Records().Select(known => known.Name).Where(name => name != NodePool.All)];
        if (pools.Contains(pool))
        {
            return null;
        }

        var text = pool == NodePool.All
            ? "No node can join the node pool 'all'. Use another one, such as default."
            : Suggestion.NotFound("node pool", NamedCondition.Shorten(pool), pools);
        return new ApiError(StatusCodes.Status400BadRequest, PrintableText.Escape(text));
    }

    private static bool IsBusy(WriteTransaction write, Node node) => write.AllocsOnNode(UuidKey.Of(node.ID)).Any(ClutterJobs.CanMove);

    private AddedClutter Add(WriteTransaction write, string pool, IReadOnlyList<string> kinds, Node? like)
    {
        List<Node> members = [.. write.Nodes.Rows().Records().Where(node => node.NodePool == pool).OrderBy(node => node.CreateIndex)];
        var living = members.FindAll(node => IsLiving(write, node));
        var nodes = new ClutterNodes(write, pool, members.FirstOrDefault(), like, mode.Settings, newId);
        var jobs = new ClutterJobs(write, pool, region.Own, mode.Settings.Simulation.MaxKillTimeout, newId);
        foreach (var kind in ClutterKind.All.Intersect(kinds).Where(kind => !IsPresent(kind)))
        {
            switch (kind)
            {
                case ClutterKind.SystemJob:
                    jobs.AddSystemJob(living);
                    break;
                case ClutterKind.LongBatch:
                    jobs.AddLongBatch(kind, living.FindAll(node => IsBusy(write, node)));
                    break;
                case ClutterKind.EndedWork:
                    jobs.AddEndedWork(living);
                    break;
                case ClutterKind.FullDisk:
                    FillDisks(jobs, new FullDisks(write, members), living);
                    break;
                case ClutterKind.SameName:
                    nodes.AddNamesake(living);
                    break;
                case ClutterKind.OtherNamespace:
                    jobs.AddOtherNamespace(living);
                    break;
                case ClutterKind.PurgedNode:
                    nodes.UsePurged(node => jobs.AddLostWork(node, living));
                    break;
                case ClutterKind.Draining:
                    var draining = nodes.AddPair(kind);
                    jobs.AddLongBatch(kind, draining);
                    draining.ForEach(nodes.Drain);
                    break;
                default:
                    nodes.AddPair(kind);
                    break;
            }
        }

        var skipped = kinds.Except(nodes.Added.Select(node => node.Kind)).Except(jobs.Added.Select(job => job.Kind));
        return new AddedClutter(write.Index, nodes.Added, jobs.Added, [.. skipped]);

        bool IsPresent(string kind) => jobs.Exists(kind) || members.Exists(node => ClutterMarks.KindOf(node) == kind);
    }

    private bool IsLiving(WriteTransaction write, Node node) =>
        node is { Status: NodeStatus.Ready, DrainStrategy: null }
        && (node.SchedulingEligibility == NodeEligibility.Eligible || IsBusy(write, node))
        && !agents.Of(UuidKey.Of(node.ID)).Silent
        && !ClutterIds.Contains(node.ID);

    private void FillDisks(ClutterJobs jobs, FullDisks disks, List<Node> nodes)
    {
        jobs.AddFullDisk(nodes, disks.SpaceToOccupy);
        foreach (var node in nodes)
        {
            var id = UuidKey.Of(node.ID);
            var usage = agents.Of(id).Usage;
            agents.SetUsage(id, usage with { Disk = usage.Disk ?? disks.UsedShare(node) });
        }
    }
}

/// <summary>The clutter that a call has added.</summary>
/// <param name="Index">The index of the last write.</param>
/// <param name="Nodes">The added nodes.</param>
/// <param name="Jobs">The added jobs.</param>
/// <param name="Skipped">The kinds that the pool has already, or for which it has no suitable node.</param>
internal sealed record AddedClutter(
    ulong Index, IReadOnlyList<ClutterNode> Nodes, IReadOnlyList<ClutterJob> Jobs, IReadOnlyList<string> Skipped);
