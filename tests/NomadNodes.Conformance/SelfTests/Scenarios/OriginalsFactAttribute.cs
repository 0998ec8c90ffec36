using NomadNodes.Conformance.Scenarios;

namespace NomadNodes.Conformance.SelfTests.Scenarios;

/// <summary>A test that needs the original recordings. They are beside the checkout only where the recordings are made.</summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class OriginalsFactAttribute : FactAttribute
{
    public OriginalsFactAttribute() => Skip = Directory.Exists(Folder) ? null : $"The original recordings are not in {Folder}.";

    internal static string Folder { get; } = Path.GetFullPath(Path.Combine(RecordingFiles.RepositoryRoot, "..", "shared", "conformance"));
}
