using System.Globalization;

namespace NomadNodes.Hcl;

/// <summary>
/// A position in a text. Lines and columns start at 1. Values from JSON have the default value, <c>0:0</c>, because HCL does not store
/// their position.
/// </summary>
/// <param name="Offset">The index in the text. An offset after the end of the text continues its last line.</param>
internal readonly record struct HclPosition(HclLines? Lines, int Offset)
{
    public int Line => Lines?.LineOf(Offset) ?? 0;

    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Line}:{Lines?.ColumnOf(Offset) ?? 0}");
}

/// <summary>Converts offsets to lines and columns. Only error texts need them, so the lines are searched on first use.</summary>
internal sealed class HclLines(string text)
{
    private List<int> Starts => field ??= FindStarts();

    public int LineOf(int offset)
    {
        var index = Starts.BinarySearch(offset);
        return index >= 0 ? index + 1 : ~index;
    }

    /// <summary>Gets the column, which counts code points.</summary>
    public int ColumnOf(int offset)
    {
        var end = Math.Min(offset, text.Length);
        return text[Starts[LineOf(offset) - 1]..end].EnumerateRunes().Count() + (offset - end) + 1;
    }

    private List<int> FindStarts()
    {
        var starts = new List<int>();
        foreach (var line in text.AsSpan().Split('\n'))
        {
            starts.Add(line.Start.Value);
        }

        return starts;
    }
}
