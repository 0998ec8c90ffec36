namespace NomadNodes.Errors;

internal static class MemoryShortage
{
    /// <summary>Gets whether a lack of memory caused an exception. Parallel loops and constructors wrap such exceptions.</summary>
    public static bool IsOutOfMemory(this Exception error) => error switch
    {
        OutOfMemoryException => true,
        AggregateException several => several.InnerExceptions.Any(IsOutOfMemory),
        _ => error.InnerException?.IsOutOfMemory() == true,
    };
}
