using NomadNodes.Filtering.Description;

namespace NomadNodes.Filtering.Compilation;

/// <summary>A node of the compiled expression. It is thread-safe and, apart from caches, immutable.</summary>
internal abstract class Condition
{
    /// <summary>Checks the record. The result has no meaning if the evaluation has an error, which ends it.</summary>
    public abstract bool Evaluate(ref Evaluation evaluation);

    /// <summary>Gets the same condition for batches of records, or null if there is none.</summary>
    public virtual BatchCondition<T>? ToBatchCondition<T>(FilterType<T> record) => null;
}
