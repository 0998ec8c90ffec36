using System.Diagnostics;

namespace NomadNodes.Testing.Control;

/// <summary>Restarts a server and waits until it responds again.</summary>
internal static class Restarting
{
    private const string Path = "/_emulator/restart";

    // A server that is down cannot report when it is back.
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(10);

    public static async Task RunAsync(ServerLink link, TimeSpan downtime, CancellationToken cancellationToken)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(downtime, TimeSpan.Zero);
        var wanted = await link.PostAsync<Count>(Path, LinkJson.NodeOf(new { Downtime = downtime }), cancellationToken);
        link.Target.Tls?.Forget();
        var waited = Stopwatch.StartNew();
        while (!await HasAsync(link, wanted, cancellationToken))
        {
            if (waited.Elapsed > downtime + link.Patience)
            {
                var time = ShortText.OfSeconds(waited.Elapsed.TotalSeconds);
                var message = $"Waited {time} for the restart. Disposing the server throws the reason.";
                throw await link.TimeoutAsync(message, cancellationToken, lastSeen: null);
            }

            await Task.Delay(PollInterval, cancellationToken);
        }
    }

    private static async Task<bool> HasAsync(ServerLink link, Count wanted, CancellationToken cancellationToken)
    {
        try
        {
            return (await link.GetAsync<Count>(Path, cancellationToken)).Restarts >= wanted.Restarts;
        }
        catch (NomadControlException)
        {
            return false;
        }
    }

    private sealed record Count(int Restarts);
}
