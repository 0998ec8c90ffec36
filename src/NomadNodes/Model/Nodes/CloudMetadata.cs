namespace NomadNodes.Model;

/// <summary>The attributes of a node that hold the free text of a cloud's user, and so count as metadata.</summary>
internal static class CloudMetadata
{
    // Nomad: Google's attributes include the machine's startup script. Each of these names can also follow "unique.".
    private static readonly string[] Prefixes = ["platform.gce.attr.", "platform.azure.tag."];

    public static bool Includes(string attribute) => Prefixes.Any(prefix => attribute.Contains(prefix, StringComparison.Ordinal));
}
