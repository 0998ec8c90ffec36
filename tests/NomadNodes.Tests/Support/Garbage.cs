namespace NomadNodes.Tests.Support;

internal static class Garbage
{
    /// <summary>Fails if an object stays alive. A test can continue on the stack of the call that has released it, so this waits.</summary>
    public static Task ShouldBeCollectedAsync(WeakReference released) => Timeouts.WaitUntilAsync(() =>
    {
        GC.Collect();
        GC.WaitForPendingFinalizers();
        return !released.IsAlive;
    });
}
