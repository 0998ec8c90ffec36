using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Emulator.Replacements;

/// <summary>Lets the options of a reset apply until the next one. They are part of a named snapshot, and outlive a restart.</summary>
internal sealed class ModeKeeper(CurrentMode mode) : IStatefulService
{
    public object? SaveFor(ReplacementKind kind) => mode.Value;

    public void OnReplaced(Replacement replacement)
    {
        if (replacement.Kind is not ReplacementKind.RestoreAsNomad && replacement.Saved.Find<ClusterMode>() is { } saved)
        {
            mode.Value = saved;
        }
    }
}
