using System.Globalization;
using NomadNodes.Testing.Records;

namespace NomadNodes.Testing.Control;

/// <summary>Waits with blocking queries. The server responds when the data changes, so no polling or sleeping is necessary.</summary>
internal static class Watching
{
    private static readonly TimeSpan HintPatience = TimeSpan.FromSeconds(5);

    /// <summary>Reads a path until its value meets a condition.</summary>
    /// <param name="link">The connection to the server.</param>
    /// <param name="path">A path under /v1 that supports blocking queries.</param>
    /// <param name="condition">The condition. It receives null while the object does not exist.</param>
    /// <param name="what">A description of the object for the exception message, such as "node X".</param>
    /// <param name="timeout">The timeout in real time, or null to use the default of the link.</param>
    /// <param name="cancellationToken">A token that cancels the wait.</param>
    /// <param name="explain">Finds the reason for a timeout, or returns null if there is none.</param>
    /// <exception cref="NomadTimeoutException">The condition was not met in time.</exception>
    public static async Task<T?> WaitAsync<T>(
        this ServerLink link,
        string path,
        Func<T?, bool> condition,
        string what,
        TimeSpan? timeout,
        CancellationToken cancellationToken,
        Func<CancellationToken, Task<string?>>? explain = null)
        where T : class
    {
        var patience = PatienceOf(link, timeout);
        using var deadline = new CancellationTokenSource(patience);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, deadline.Token);
        LinkResponse? seen = null;
        T? value = null;
        try
        {
            while (true)
            {
                seen = await link.ExchangeAsync(HttpMethod.Get, After(path, seen), null, either.Token);
                value = seen.IsMissing ? null : seen.Checked().Read<T>();
                if (condition(value))
                {
                    return value;
                }
            }
        }
        catch (OperationCanceledException) when (deadline.IsCancellationRequested && !cancellationToken.IsCancellationRequested)
        {
            throw new NomadTimeoutException(
                what, patience, seen?.Text, $"Last state: {ShortText.Of(value)}.", await HintAsync(link, cancellationToken, explain));
        }
    }

    /// <summary>Gets the timeout to use.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The timeout is not greater than zero.</exception>
    public static TimeSpan PatienceOf(ServerLink link, TimeSpan? timeout)
    {
        if (timeout is { } given)
        {
            ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(given, TimeSpan.Zero, nameof(timeout));
        }

        return timeout ?? link.Patience;
    }

    /// <summary>Finds a probable reason for a timeout, such as a job that does not fit or a manual clock.</summary>
    public static async Task<string?> HintAsync(
        ServerLink link, CancellationToken cancellationToken, Func<CancellationToken, Task<string?>>? explain = null)
    {
        using var brief = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        brief.CancelAfter(HintPatience);
        try
        {
            if (explain is not null && await explain(brief.Token) is { } reason)
            {
                return reason;
            }

            var status = await link.GetAsync<ServerStatus>("/_emulator", brief.Token);
            if (status.Clock.Mode == "manual")
            {
                return $"The cluster has a manual clock, which is at {status.Clock.Now:O}. Advance it with Clock.AdvanceAsync.";
            }

            if (status.Clock.Mode == "provider")
            {
                return $"The cluster's clock follows the TimeProvider of the test, which is at {status.Clock.Now:O}. "
                    + "Advance it, for example with FakeTimeProvider.Advance.";
            }

            return status.Simulation == "manual"
                ? "The simulation is in manual mode, so nodes and clients do nothing by themselves. "
                    + "Call Allocations.RunAsync or Nodes.ExpireAsync, for example."
                : null;
        }
        catch (Exception error) when (error is NomadControlException or OperationCanceledException)
        {
            // The hint is optional. The caller reports the timeout without it.
            return null;
        }
    }

    // A query with index 0 does not wait. A reset can lower the index, so each query uses the index of the last response. If the reset
    // happens between that response and the next query, the query could wait for a long time. That is why each query waits for at most 2 s.
    private static string After(string path, LinkResponse? seen)
    {
        if (seen is null)
        {
            return path;
        }

        var index = Math.Max(
            seen.Index
                ?? throw new InvalidOperationException($"The response to {path} has no X-Nomad-Index header, so it cannot be waited for."),
            1);
        return $"{path}{(path.Contains('?') ? '&' : '?')}index={index.ToString(CultureInfo.InvariantCulture)}&wait=2s";
    }
}
