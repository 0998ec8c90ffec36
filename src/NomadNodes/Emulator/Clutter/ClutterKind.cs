namespace NomadNodes.Emulator.Clutter;

/// <summary>What real node pools have, and tests rarely arrange.</summary>
internal static class ClutterKind
{
    public const string SystemJob = "system-job";
    public const string LongBatch = "long-batch";
    public const string EndedWork = "ended-work";
    public const string FullDisk = "full-disk";
    public const string Foreign = "foreign";
    public const string Down = "down";
    public const string Ineligible = "ineligible";
    public const string Draining = "draining";
    public const string Initializing = "initializing";
    public const string SameName = "same-name";
    public const string OtherNamespace = "other-namespace";
    public const string PurgedNode = "purged-node";

    private const string DefaultWord = "default";

    /// <summary>Gets the kinds of a call that names none. A further one could fail the passing test of a right service.</summary>
    public static IReadOnlyList<string> Default { get; } =
        [SystemJob, LongBatch, EndedWork, FullDisk, Foreign, Down, Ineligible, Draining, Initializing, SameName];

    public static IReadOnlyList<string> All { get; } = [.. Default, OtherNamespace, PurgedNode];

    /// <summary>Gets what a caller can name: each kind, and one word for the default ones.</summary>
    public static IReadOnlyList<string> Names { get; } = [.. All, DefaultWord];

    /// <param name="names">Values of <see cref="Names"/>, or null for the default kinds.</param>
    public static IReadOnlyList<string> SelectedBy(IReadOnlyList<string>? names) =>
        names is null ? Default : [.. names.SelectMany(name => name == DefaultWord ? Default : [name])];
}
