using NomadNodes.Emulator.Clutter;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.State;

namespace NomadNodes.Emulator.Nodes;

/// <summary>The machines that do not respond at their addresses.</summary>
internal sealed class SilentMachines(NodeClientFinder machines, StateStore store)
{
    /// <param name="machine">The machine at whose address a request has arrived, or null.</param>
    public bool Contains(UuidKey? machine) => machine is { } id && (machines.IsOff(id) || IsDeadClutter(id));

    // Its machine is not turned off, so that a test can make the node ready.
    private bool IsDeadClutter(UuidKey id) => store.Current.Nodes.Find(id)?.Record is { } node && ClutterMarks.IsDead(node);
}
