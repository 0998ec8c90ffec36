using NomadNodes.Model;
using NomadNodes.Tests.State;

namespace NomadNodes.Tests.Simulation;

public sealed class SeededRandomTests
{
    [Fact]
    public void Ids_AreTheSame_IfTheSeedIs_AndAllDifferent()
    {
        var (one, other) = (Ids(new SeededRandom(42), 1_000), Ids(new SeededRandom(42), 1_000));

        Assert.Equal(one, other);
        Assert.Equal(1_000, one.Distinct().Count());
        Assert.All(one, id => Assert.Equal((4, 8), (id.Version, id.Variant & 0xc)));
    }

    [Fact]
    public void Ids_Differ_IfTheSeedDoes_OrThereIsNone()
    {
        var ids = new[] { new SeededRandom(1), new SeededRandom(2), new SeededRandom(null), new SeededRandom(null) }
            .SelectMany(random => Ids(random, 100))
            .ToList();

        Assert.Equal(400, ids.Distinct().Count());
    }

    [Fact]
    public void Ids_HaveNoFixedVersionOrVariant_WithoutASeed()
    {
        var ids = Ids(new SeededRandom(null), 1_000);

        Assert.Equal((16, 16), (ids.DistinctBy(id => id.Version).Count(), ids.DistinctBy(id => id.Variant).Count()));
    }

    [Fact]
    public void Sequence_BeginsAgain_AndAnotherOneForEveryIndex()
    {
        var random = new SeededRandom(42);
        var first = Ids(random, 100);
        random.BeginAt(7);
        var seventh = Ids(random, 100);
        random.BeginAt(0);

        Assert.Empty(first.Intersect(seventh));
        Assert.Equal(first, Ids(random, 100));
    }

    [Fact]
    public void Fractions_BelongToTheirKeyAndSalt_AndAreSpreadEvenly()
    {
        var (random, other) = (new SeededRandom(42), new SeededRandom(42));
        var fractions = Enumerable.Range(0, 10_000).Select(number => random.Fraction(Key(number), 3)).ToList();

        Assert.Equal(fractions, Enumerable.Range(0, 10_000).Select(number => other.Fraction(Key(number), 3)));
        Assert.NotEqual(random.Fraction(Key(1), 3), random.Fraction(Key(1), 4));
        Assert.All(fractions, fraction => Assert.InRange(fraction, 0, 0.9999999999));
        Assert.All(fractions.CountBy(fraction => (int)(fraction * 10)), tenth => Assert.InRange(tenth.Value, 850, 1_150));
    }

    private static UuidKey Key(int number) => StateWrites.Key(number);

    private static List<Guid> Ids(SeededRandom random, int count) => [.. Enumerable.Range(0, count).Select(_ => random.NewId())];
}
