using System.Runtime.CompilerServices;

namespace NomadNodes.Filtering.Compilation;

/// <summary>
/// A condition for a batch of values. It is typed and has no state. Each part of a path is read for all values before the next part, so
/// that the processor can load the memory of many records at the same time.
/// </summary>
internal abstract class BatchCondition<T>
{
    /// <summary>Checks the values. The result is <see cref="BatchResult.Unsure"/> for values that can cause an error.</summary>
    /// <param name="values">The values, at most <see cref="Batch.Size"/>.</param>
    /// <param name="results">Receives one result for each value.</param>
    public abstract void Run(ReadOnlySpan<T> values, Span<BatchResult> results);

    public BatchResult Run(T value)
    {
        var result = BatchResult.Unsure;
        Run(new ReadOnlySpan<T>(in value), new Span<BatchResult>(ref result));
        return result;
    }
}

/// <summary>The result of a batch condition for one value.</summary>
internal enum BatchResult : byte
{
    /// <summary>The normal condition must decide, and reports errors.</summary>
    Unsure,
    No,
    Yes,
}

internal static class BatchResults
{
    public static BatchResult Of(bool passes) => passes ? BatchResult.Yes : BatchResult.No;
}

/// <summary>
/// The number of values that are tested together. It is large enough to use the memory bandwidth, and small enough for the L1 cache.
/// </summary>
internal static class Batch
{
    public const int Size = 64;
}

/// <summary>A buffer for one batch on the stack.</summary>
[InlineArray(Batch.Size)]
internal struct Batch<T>
{
    private T _first;
}
