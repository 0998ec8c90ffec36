namespace NomadNodes.Model;

/// <summary>The version of Nomad that the server emulates by default.</summary>
public static class NomadVersion
{
    /// <summary>The version in the form of <c>nomad version</c> and of the responses of the agent.</summary>
    internal const string Text = Number + "-dev";

    /// <summary>The number of the release.</summary>
    internal const string Number = "2.0.6";

    /// <summary>Gets the values of the setting NomadVersion without a patch number, oldest first.</summary>
    public static IReadOnlyList<string> Supported => [.. EmulatedVersion.Names];
}
