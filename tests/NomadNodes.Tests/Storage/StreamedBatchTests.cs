using NomadNodes.Storage;

namespace NomadNodes.Tests.Storage;

public sealed class StreamedBatchTests
{
    [Fact]
    public void Batch_LeavesNothing_IfALaterRowCannotBeSerialized()
    {
        using var directory = new StorageDirectory();
        using (var storage = directory.Open())
        {
            Assert.Throws<InvalidOperationException>(() => storage.Save(Batch.Of(1) with { Rows = Failing() }));
            storage.Save(Batch.Of(1, Batch.Node("b", 1)));
        }

        Assert.Equal("b", Assert.Single(directory.Reload().Tables[StateTables.Nodes]).Key);
    }

    private static IEnumerable<RowChange> Failing()
    {
        yield return Batch.Node("a", 1);
        throw new InvalidOperationException("The document is too deep.");
    }
}
