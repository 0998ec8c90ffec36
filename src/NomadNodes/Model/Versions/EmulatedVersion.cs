namespace NomadNodes.Model;

/// <summary>A valid value of the setting NomadVersion.</summary>
/// <param name="Text">The value, such as <c>1.9</c>, <c>1.9.3</c> or <c>2.0-macos</c>.</param>
/// <param name="Api">The version for <see cref="VersionRules"/>.</param>
/// <param name="Label">The full version that the agent reports.</param>
internal sealed record EmulatedVersion(string Text, ApiVersion Api, string Label)
{
    public const string DefaultText = "2.0";

    public const string MacSuffix = "-macos";

    // This suffix names the default form.
    private const string LinuxSuffix = "-linux";

    private const string LaterVersionsPage = "docs/compatibility.md#later-versions-of-nomad";

    public static EmulatedVersion Default { get; } = new(DefaultText, ApiVersion.Default, NomadVersion.Text) { HasLinuxJson = true };

    /// <summary>Gets the first two numbers of each supported version, oldest first.</summary>
    public static IEnumerable<string> Names => VersionRules.Columns.Select(static column => NameOf(Recorded(column.Release)));

    /// <summary>Gets whether JSON has sorted members and lacks some nulls, as that of the version's release for Linux does.</summary>
    public bool HasLinuxJson { get; private init; }

    /// <summary>Returns null if the text is not a supported version.</summary>
    public static EmulatedVersion? Parse(string text) => text == DefaultText ? Default : Find(text);

    /// <summary>Explains why a text is not a supported version.</summary>
    public static string ErrorFor(string text)
    {
        var (number, suffix) = Split(text);
        var unrecorded = $"NomadVersion: '{text}' is not supported, because there are no recordings of it.";
        if (NeighboursOf(number) is var (older, newer))
        {
            return $"{unrecorded} Use a neighbour: {WithSuffix(older, suffix)} or {WithSuffix(newer, suffix)}.";
        }

        return Read(number)?.CompareSegments(Recorded(Default.Label)) > 0
            ? $"{unrecorded} Use {DefaultText}{suffix}, and read what later versions change in the manual: {LaterVersionsPage}"
            : $"NomadVersion: '{text}' is not one of {string.Join(", ", Names)}, or a full version of one of them such as 1.9.7. "
                + $"Each can end with {MacSuffix}.";
    }

    /// <summary>Appends a suffix to a supported version, unless it has no effect there.</summary>
    public static string WithSuffix(string text, string suffix) => Parse(text) is { HasLinuxJson: true } ? text + suffix : text;

    /// <summary>Gets the supported versions before and after one that is not supported, or null if it is not between two.</summary>
    public static (string Older, string Newer)? NeighboursOf(string text)
    {
        if (Read(text) is not { } version)
        {
            return null;
        }

        var recorded = VersionRules.Columns.Select(static column => Recorded(column.Release)).ToList();
        var newer = recorded.FindIndex(one => one.CompareSegments(version) > 0);
        return newer > 0 ? (NameOf(recorded[newer - 1]), NameOf(recorded[newer])) : null;
    }

    private static EmulatedVersion? Find(string text)
    {
        var (number, suffix) = Split(text);
        if (Read(number) is not { } version)
        {
            return null;
        }

        foreach (var (api, release) in VersionRules.Columns)
        {
            if (NameOf(Recorded(release)) == NameOf(version))
            {
                return new(text, api, version.GivenSegments == 2 ? release : number.TrimStart('v'))
                {
                    HasLinuxJson = suffix.Length == 0 && !api.Has(VersionRules.LinuxHasTheJsonOfOtherSystems),
                };
            }
        }

        return null;
    }

    // Any place and letter case count, because 1.11.3-macOS+ent would otherwise pass as a prerelease with the default form.
    private static (string Number, string Suffix) Split(string text)
    {
        var number = text.Replace(MacSuffix, "", StringComparison.OrdinalIgnoreCase);
        return (number.Replace(LinuxSuffix, "", StringComparison.OrdinalIgnoreCase), number == text ? "" : MacSuffix);
    }

    private static SoftwareVersion? Read(string text) =>
        SoftwareVersion.Parse(text, strict: true) is ({ GivenSegments: 3 } or { GivenSegments: 2, IsPrerelease: false }) and var version
            ? version
            : null;

    private static SoftwareVersion Recorded(string release) => SoftwareVersion.Parse(release, strict: true)!;

    private static string NameOf(SoftwareVersion version) => $"{version.Segment(0)}.{version.Segment(1)}";
}
