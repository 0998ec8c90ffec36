using NomadNodes.Model;

namespace NomadNodes.Tests.Model.Json;

public sealed class DocumentErrorsTests
{
    [Fact]
    public void SearchForMisspellings_GoesOnAfterTheLastWarning_ButHasABound()
    {
        var errors = new DocumentErrors();
        var searches = 0;

        foreach (var name in Enumerable.Range(1, 20_000).Select(number => $"name-{number}"))
        {
            errors.Warn(name, () => name, isMisspelling: () => ++searches == 500);
        }

        Assert.Equal(
            ["name-500", "The document has more than 1000 unknown names, so the others were not checked. Remove them."],
            errors.Misspellings);
        Assert.Equal(1000, searches);
    }

    [Fact]
    public void SameNameInManyParts_ReachesNoBound_AndHidesNoLaterMisspelling()
    {
        var errors = new DocumentErrors();

        foreach (var number in Enumerable.Range(1, 2000))
        {
            var part = new DocumentErrors();
            part.Warn("unknown", () => $"part {number}", isMisspelling: () => number == 2000);
            errors.AddWarningsOf(part);
        }

        Assert.Equal(20, errors.Warnings.Count);
        Assert.Equal(["part 2000"], errors.Misspellings);
    }
}
