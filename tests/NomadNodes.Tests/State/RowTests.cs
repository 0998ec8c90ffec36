using NomadNodes.State;

namespace NomadNodes.Tests.State;

public sealed class RowTests
{
    [Fact]
    public void Element_IsKept_OnlyIfItIsNeededAgain()
    {
        var row = new Row<string>("record", _ => [1, 2], _ => []);

        var reads = Enumerable.Range(0, 300).Select(_ => row.Element).ToList();

        Assert.Equal(2, row.Weight);
        Assert.All(reads, element => Assert.Equal([1, 2], element.ToArray()));
        Assert.Equal(Row<string>.ElementReadsBeforeCaching + 1, reads.Distinct().Count());
    }

    [Fact]
    public void CachedResponse_IsShared_FromTheFirstRead()
    {
        var row = new Row<string>("record", _ => [], _ => [1]);

        Assert.True(row.CachedFull.Span.Overlaps(row.Full.Span));
    }

    [Fact]
    public void ConvertedResponse_IsKept_AfterSeveralReads_AndApartFromTheFirstForm()
    {
        byte converted = 0;
        var row = new Row<string>("record", _ => [], _ => [100]);

        for (var read = 1; read < 100; read++)
        {
            var json = row.FullConvertedBy(full => new[] { full.Span[0], ++converted });
            Assert.Equal([100, (byte)Math.Min(read, Row<string>.ReadsBeforeCaching + 1)], json.ToArray());
        }

        Assert.Equal([100], row.Full.ToArray());
    }

    [Fact]
    public void Response_IsKept_OnlyAfterSeveralReads()
    {
        byte written = 0;
        var row = new Row<string>("record", _ => [], _ => [++written]);

        for (var read = 1; read < 100; read++)
        {
            Assert.Equal(Math.Min(read, Row<string>.ReadsBeforeCaching + 1), row.Full.Span[0]);
        }
    }
}
