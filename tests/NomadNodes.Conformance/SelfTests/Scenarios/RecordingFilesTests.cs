using NomadNodes.Conformance.Scenarios;

namespace NomadNodes.Conformance.SelfTests.Scenarios;

public sealed class RecordingFilesTests
{
    private static readonly HashSet<string> Kinds =
        ["http", "register", "status", "expire", "events", "client", "wait", "pause", "watch", "blocked", "answered", "stream", "lines"];

    [Fact]
    public void Recordings_AreThere_WithStepsOfKnownKinds()
    {
        Assert.NotEmpty(RecordingFiles.All);
        Assert.All(RecordingFiles.All, recording => Assert.NotEmpty(recording.Steps));
        Assert.Empty(RecordingFiles.All.SelectMany(recording => recording.Steps).Select(step => step.Do).Except(Kinds));
    }

    [Fact]
    public void Recordings_AreNamedAsTheirFiles_Once()
    {
        Assert.All(RecordingFiles.All, recording => Assert.EndsWith("/" + recording.Name, recording.Id, StringComparison.Ordinal));
        Assert.Equal(RecordingFiles.All.Count, RecordingFiles.All.Select(recording => recording.Name).Distinct().Count());
    }
}
