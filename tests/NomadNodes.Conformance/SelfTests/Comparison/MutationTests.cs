using NomadNodes.Conformance.Comparison;
using NomadNodes.Conformance.Scenarios;

namespace NomadNodes.Conformance.SelfTests.Comparison;

/// <summary>The comparison finds every difference to a recording, and nothing else.</summary>
public sealed class MutationTests
{
    private const int MutationsARound = 20;

    [Fact]
    public void Comparison_IsSilent_IfResponsesAreTheRecordedOnes() => Assert.Empty(
        RecordingFiles.All.SelectMany(recording => Compare(recording, step => step.Response!)));

    [Fact]
    public void Comparison_IsSilent_IfOnlyMaskedPartsDiffer() => Assert.Empty(RecordingFiles.All.SelectMany(recording =>
    {
        var masked = new MaskedParts(recording.Inputs);
        return Compare(recording, step => masked.Changed(step.Response!));
    }));

    [Theory]
    [InlineData(1, 30)]
    [InlineData(2, 30)]
    [InlineData(3, 30)]
    [InlineData(1, 300, Traits = ["Level", "Release"])]
    [InlineData(2, 300, Traits = ["Level", "Release"])]
    [InlineData(3, 300, Traits = ["Level", "Release"])]
    public void Comparison_Complains_IfOnePlaceOfOneResponseDiffers(int seed, int rounds)
    {
        var random = new Random(seed);
        for (var round = 0; round < rounds; round++)
        {
            var recording = Pick(random, RecordingFiles.All);
            var step = Pick(random, [.. recording.Steps.Where(one => one.Response is not null)]);
            Mutation[] mutations = [.. ResponseMutations.Of(step)];
            random.Shuffle(mutations);
            foreach (var mutation in mutations.Take(MutationsARound))
            {
                Notices(recording, step, mutation);
            }
        }
    }

    private static void Notices(Recording recording, Step mutated, Mutation mutation)
    {
        var response = mutation.Apply();
        var problems = Compare(recording with { Steps = [mutated] }, _ => response);
        Assert.True(problems.Count > 0, $"{recording.Id} {mutated}: {mutation.What} went unnoticed in\n{response.Body}");
    }

    private static List<string> Compare(Recording recording, Func<Step, ResponseData> seen)
    {
        var comparer = new ResponseComparer(recording.Inputs);
        foreach (var step in recording.Steps.Where(step => step.Response is not null))
        {
            comparer.Compare(step.ToString(), step.Response!, seen(step), new Looseness(step.Loose));
        }

        return [.. comparer.Problems.Lines.Select(line => $"{recording.Id} {line}")];
    }

    private static T Pick<T>(Random random, IReadOnlyList<T> from) => from[random.Next(from.Count)];
}
