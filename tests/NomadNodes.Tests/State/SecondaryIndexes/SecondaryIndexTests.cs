using Microsoft.Extensions.Time.Testing;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Tests.State;

/// <summary>Random writes of allocations, saved and rolled back. Each secondary index is compared with a sorted dictionary.</summary>
public sealed class SecondaryIndexTests
{
    private const int Allocs = 300;
    private const int Groups = 6;

    private static readonly string[] GroupIds = [.. Enumerable.Range(0, Groups).Select(Id)];

    private readonly Dictionary<UuidKey, Allocation> _model = [];
    private Snapshot _state = FreshState.Create(ClusterIdentity.Create(Guid.NewGuid));

    [Theory]
    [InlineData(1, 1, 400)]
    [InlineData(2, 5, 400)]
    [InlineData(3, 40, 400)]
    [InlineData(4, 200, 400)]
    [InlineData(1, 1, 2_000, Traits = ["Level", "Release"])]
    [InlineData(2, 5, 2_000, Traits = ["Level", "Release"])]
    [InlineData(3, 40, 2_000, Traits = ["Level", "Release"])]
    [InlineData(4, 200, 2_000, Traits = ["Level", "Release"])]
    public void Orders_HaveWhatTheTableHas_AfterAnyWrites(int seed, int steps, int stepsInAll)
    {
        var random = new Random(seed);
        for (var batch = 0; batch < stepsInAll / steps; batch++)
        {
            var (before, expected) = (_state, Describe(_state));
            var write = new WriteTransaction(_state, new FakeTimeProvider());
            for (var one = random.Next(4); one >= 0; one--)
            {
                RunWrite(random, write, steps);
            }

            AssertSame(write);
            _state = write.ToSnapshot();
            AssertSame(_state);
            Assert.Equal(expected, Describe(before));
        }
    }

    [Fact]
    public void Orders_AreThoseOfTheRows_IfTheTableIsMadeAsAWhole()
    {
        var random = new Random(5);
        for (var i = 0; i < 1_000; i++)
        {
            Put(random, null);
        }

        var table = Tables.Of(Schemas.Allocs, [.. _model.Values.OrderBy(_ => random.Next())], 99);

        AssertSame(_state with { Tables = _state.Tables.With(Schemas.Allocs, table) });
    }

    [Fact]
    public void Group_IsSeenAsItWas_IfItChangesDuringTheEnumeration()
    {
        var write = new WriteTransaction(_state, new FakeTimeProvider());
        for (var i = 0; i < 500; i++)
        {
            write.Allocs.Put(new Allocation { ID = StateWrites.Id(i), Namespace = "default", JobID = "web", CreateIndex = 1 }, 8);
        }

        var met = 0;
        foreach (var alloc in write.AllocsOfJob(new("default", "web")))
        {
            met++;
            write.Allocs.Remove(UuidKey.Of(alloc.ID), 9);
        }

        Assert.Equal(500, met);
        Assert.True(write.AllocsOfJob(new("default", "web")).IsEmpty);
    }

    [Fact]
    public void Group_IsUnknown_IfTheSchemaDoesNotDeclareTheOrder()
    {
        var other = new SecondaryIndex<ulong, UuidKey, Allocation>(alloc => alloc.ModifyIndex);

        Assert.Throws<ArgumentException>(() => other.Group(_state.Allocs, 1));
        Assert.Throws<ArgumentException>(() => other.Group(new WriteTransaction(_state, new FakeTimeProvider()).Allocs, 1));
    }

    private void RunWrite(Random random, WriteTransaction write, int steps)
    {
        write.Begin();
        var before = _model.ToDictionary();
        for (var i = 0; i < steps; i++)
        {
            if (random.Next(3) > 0)
            {
                Put(random, write);
            }
            else
            {
                Remove(Key(random.Next(Allocs)), write);
            }

            if (random.Next(steps) == 0)
            {
                AssertSame(write);
            }
        }

        if (random.Next(3) > 0)
        {
            return;
        }

        write.Rollback();
        _model.Clear();
        foreach (var (key, alloc) in before)
        {
            _model.Add(key, alloc);
        }
    }

    private void Put(Random random, WriteTransaction? write)
    {
        var alloc = new Allocation
        {
            ID = Id(random.Next(Allocs)),
            Namespace = random.Next(2) == 0 ? "a" : "a-b",
            JobID = "job" + random.Next(Groups),
            NodeID = random.Next(9) == 0 ? "" : Id(random.Next(Groups)),
            EvalID = random.Next(9) == 0 ? "no UUID" : Id(random.Next(Groups)),
            CreateIndex = (ulong)random.Next(Groups),
        };
        _model[UuidKey.Of(alloc.ID)] = alloc;
        write?.Allocs.Put(alloc, 8);
    }

    private void Remove(UuidKey key, WriteTransaction write)
    {
        _model.Remove(key);
        write.Allocs.Remove(key, 8);
    }

    private void AssertSame(Snapshot state)
    {
        foreach (var node in GroupIds)
        {
            AssertSame(alloc => alloc.NodeID == node, state.AllocsOnNode(UuidKey.Of(node)));
        }

        foreach (var eval in GroupIds)
        {
            AssertSame(alloc => alloc.EvalID == eval, state.AllocsOfEval(UuidKey.Of(eval)));
        }

        foreach (var job in Jobs())
        {
            AssertSame(alloc => alloc.Namespace == job.Namespace && alloc.JobID == job.ID, state.AllocsOfJob(job));
        }

        AssertSame(_model.OrderBy(pair => pair.Value.CreateIndex).ThenBy(pair => pair.Key), Records(state));
    }

    private void AssertSame(WriteTransaction write)
    {
        foreach (var node in GroupIds)
        {
            AssertSame(alloc => alloc.NodeID == node, write.AllocsOnNode(UuidKey.Of(node)));
        }

        foreach (var eval in GroupIds)
        {
            AssertSame(alloc => alloc.EvalID == eval, write.AllocsOfEval(UuidKey.Of(eval)));
        }

        foreach (var job in Jobs())
        {
            AssertSame(alloc => alloc.Namespace == job.Namespace && alloc.JobID == job.ID, write.AllocsOfJob(job));
        }
    }

    private void AssertSame(Func<Allocation, bool> isWanted, IEnumerable<Allocation> group) =>
        AssertSame(_model.Where(pair => isWanted(pair.Value)).OrderBy(pair => pair.Key), group);

    // Assert.Equal is slow for long lists, so it is called only to describe a difference.
    private static void AssertSame(IEnumerable<KeyValuePair<UuidKey, Allocation>> model, IEnumerable<Allocation> actual)
    {
        var expected = model.Select(pair => pair.Value).ToList();
        if (!expected.SequenceEqual(actual))
        {
            Assert.Equal(expected, actual);
        }
    }

    private static IEnumerable<JobKey> Jobs() =>
        from ns in new[] { "a", "a-b", "b" } from job in Enumerable.Range(0, Groups) select new JobKey(ns, "job" + job);

    private static List<Allocation> Records(Snapshot state)
    {
        var records = new List<Allocation>();
        foreach (var alloc in AllocIndexes.ByCreation.Rows(state.Allocs).Records())
        {
            records.Add(alloc);
        }

        return records;
    }

    private static string Describe(Snapshot state) => string.Join(' ', Records(state).Select(alloc => $"{alloc.ID}/{alloc.CreateIndex}"));

    private static UuidKey Key(int number) => UuidKey.Of(Id(number));

    // Not in the order of the numbers.
    private static string Id(int number) => StateWrites.Id(unchecked(number * 0x5bd1e995) & int.MaxValue);
}
