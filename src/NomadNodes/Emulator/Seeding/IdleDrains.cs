using NomadNodes.Model;
using NomadNodes.Settings;

namespace NomadNodes.Emulator.Seeding;

/// <summary>Warns of drains that do not outlast the load of their seed. Nomad's output for a node lacks its allocations.</summary>
internal static class IdleDrains
{
    public static void Warn(StateDocument seed, ServerSettings settings, DocumentErrors errors)
    {
        if (seed.Index is not null || settings.Simulation.DrainDelay > TimeSpan.Zero)
        {
            return;
        }

        var busy = (seed.Allocs ?? [])
            .Where(alloc => !alloc.IsClientTerminal)
            .Select(alloc => alloc.NodeID)
            .ToHashSet(StringComparer.OrdinalIgnoreCase);
        var idle = (seed.Nodes ?? []).Index().Where(node => node.Item.DrainStrategy is not null && !busy.Contains(node.Item.ID)).ToList();
        if (idle is [var (at, first), ..])
        {
            var name = first.Name.Length > 0 ? $" '{first.Name}'" : "";
            var others = idle.Count > 1 ? $" The same holds for {CountText.Of(idle.Count - 1, "other node")}." : "";
            errors.Warn(
                nameof(IdleDrains),
                () => $"Nodes[{at}]: The node{name} drains but has no allocations, so its drain completes at once.{others} "
                    + "To keep a drain, add the node's allocations to the seed, or set Simulation:DrainDelay.");
        }
    }
}
