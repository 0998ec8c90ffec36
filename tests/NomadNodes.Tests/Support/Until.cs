using NomadNodes.Tests.State;

namespace NomadNodes.Tests.Support;

internal static class Until
{
    /// <summary>Polls for a change by another thread that has no notification.</summary>
    internal static async Task HoldsAsync(Func<bool> condition)
    {
        using var timeout = new CancellationTokenSource(Watch.TooLong);
        while (!condition())
        {
            timeout.Token.ThrowIfCancellationRequested();
            await Task.Yield();
        }
    }
}
