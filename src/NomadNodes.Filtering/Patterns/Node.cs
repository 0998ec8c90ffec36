namespace NomadNodes.Filtering.Patterns;

/// <summary>
/// A node of a pattern's tree. Only the existence of a match matters, so groups capture nothing, and repetitions are not greedy or lazy.
/// </summary>
internal abstract class Node
{
    protected Node(int size, int height, int copies = 1) => (Size, Height, Copies) = (size, height, copies);

    /// <summary>Gets the size of the part after its counted repetitions are expanded.</summary>
    public int Size { get; }

    /// <summary>Gets the depth of the part.</summary>
    public int Height { get; }

    /// <summary>Gets the largest product of the counts of nested repetitions, such as 6 for <c>(a{2}){3}</c>.</summary>
    public int Copies { get; }

    protected static int Limit(long size) => (int)Math.Min(size, int.MaxValue / 2);

    protected static int MostCopies(List<Node> parts) => parts.Select(p => p.Copies).DefaultIfEmpty(1).Max();
}

/// <summary>Matches one code point of a set.</summary>
internal sealed class OneOf(CodePoints set) : Node(1, 1)
{
    public CodePoints Set { get; } = set;
}

/// <summary>Matches a position in the text.</summary>
internal sealed class Assertion(AssertionKind kind) : Node(1, 1)
{
    public AssertionKind Kind { get; } = kind;
}

internal enum AssertionKind
{
    TextStart,
    TextEnd,
    LineStart,
    LineEnd,
    WordBoundary,
    NoWordBoundary,
}

/// <summary>Matches the parts one after another. Without parts, it matches the empty text.</summary>
internal sealed class Concatenation(List<Node> parts)
    : Node(Limit(parts.Sum(p => (long)p.Size)), 1 + parts.Select(p => p.Height).DefaultIfEmpty().Max(), MostCopies(parts))
{
    public List<Node> Parts { get; } = parts;
}

/// <summary>Matches one of the parts.</summary>
internal sealed class Alternation(List<Node> parts)
    : Node(Limit(parts.Sum(p => p.Size + 1L)), 1 + parts.Max(p => p.Height), MostCopies(parts))
{
    public List<Node> Parts { get; } = parts;
}

/// <summary>A group in parentheses.</summary>
internal sealed class Group(Node body) : Node(body.Size, 1 + body.Height, body.Copies)
{
    public Node Body { get; } = body;
}

/// <summary>Matches a part repeatedly.</summary>
internal sealed class Repetition(Node body, int minimum, int? maximum)
    : Node(Limit((body.Size * Math.Max(maximum ?? minimum, 1L)) + 1), 1 + body.Height, CopiesOf(body, maximum ?? Math.Max(minimum, 1)))
{
    public Node Body { get; } = body;

    public int Minimum { get; } = minimum;

    /// <summary>Gets the maximum number, or null for no limit.</summary>
    public int? Maximum { get; } = maximum;

    private static int CopiesOf(Node body, int count) => Math.Max(body.Copies * count, 1);
}
