namespace NomadNodes.Emulator.Binding;

internal static class ControlApi
{
    public const string Prefix = "/_emulator";
}

/// <summary>Marks the endpoints that the guard of the control API protects.</summary>
internal sealed class ControlEndpoint;
