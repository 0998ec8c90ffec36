namespace NomadNodes.Tests.Support;

internal static class AllocatedBytes
{
    /// <summary>Returns the least of several runs, because the runtime's own work at times adds to the count of a thread.</summary>
    public static long Of(Action action) => Enumerable.Range(0, 20).Min(_ =>
    {
        var before = GC.GetAllocatedBytesForCurrentThread();
        action();
        return GC.GetAllocatedBytesForCurrentThread() - before;
    });
}
