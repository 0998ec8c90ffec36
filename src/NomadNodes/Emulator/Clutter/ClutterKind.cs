namespace NomadNodes.Emulator;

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

    public static IReadOnlyList<string> All { get; } =
        [SystemJob, LongBatch, EndedWork, FullDisk, Foreign, Down, Ineligible, Draining, Initializing, SameName];
}
