namespace NomadNodes.Tests.Support;

/// <summary>Limits how long a test waits for another thread.</summary>
internal static class Timeouts
{
    /// <summary>The timeout in real time for tests that would otherwise hang.</summary>
    public static TimeSpan Long { get; } = TimeSpan.FromSeconds(60);

    public static async Task WaitUntilAsync(Func<bool> condition) =>
        Assert.True(await Task.Run(() => SpinWait.SpinUntil(condition, Long)), "The condition did not become true.");
}
