using System.Globalization;

namespace NomadNodes.Testing.Control;

/// <summary>Waits with blocking queries. The server responds when the data changes, so no polling or sleeping is necessary.</summary>
internal static class Watching
{
    // A reset or a restore can lower the index between a response and the next query, which would then wait for a long time.
    private static readonly TimeSpan LongestQuery = TimeSpan.FromSeconds(2);

    // A timer accepts at most 49 days.
    private static readonly TimeSpan LongestPatience = TimeSpan.FromDays(40);

    /// <summary>Reads a path until its value meets a condition.</summary>
    /// <param name="link">The connection to the server.</param>
    /// <param name="path">A path under /v1 that supports blocking queries.</param>
    /// <param name="condition">The condition. It receives null while the object does not exist.</param>
    /// <param name="what">A description of the object for the exception message, such as "node X".</param>
    /// <param name="timeout">The timeout in real time, or null to use the default of the link.</param>
    /// <param name="cancellationToken">A token that cancels the wait.</param>
    /// <param name="about">The ID of the job or node that is waited for, or null.</param>
    /// <exception cref="NomadTimeoutException">The condition was not met in time.</exception>
    public static Task<T?> WaitAsync<T>(
        this ServerLink link,
        string path,
        Func<T?, bool> condition,
        string what,
        TimeSpan? timeout,
        CancellationToken cancellationToken,
        string? about = null)
        where T : class =>
        link.WaitAsync<T>(path, (value, _) => Task.FromResult(condition(value)), what, timeout, cancellationToken, about);

    /// <summary>Reads a path until a condition is met that can also read other paths.</summary>
    public static async Task<T?> WaitAsync<T>(
        this ServerLink link,
        string path,
        Func<T?, CancellationToken, Task<bool>> condition,
        string what,
        TimeSpan? timeout,
        CancellationToken cancellationToken,
        string? about = null)
        where T : class
    {
        var patience = PatienceOf(link, timeout);
        using var deadline = new CancellationTokenSource(patience);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, deadline.Token);
        LinkResponse? seen = null;
        T? value = null;
        link.Clock.BeginWait();
        try
        {
            while (true)
            {
                seen = await ReadAfterAsync(link, path, seen, either.Token);
                value = seen.IsMissing ? null : seen.Checked().Read<T>();
                if (await condition(value, either.Token))
                {
                    return value;
                }
            }
        }
        catch (OperationCanceledException) when (deadline.IsCancellationRequested && !cancellationToken.IsCancellationRequested)
        {
            var state = seen is null ? "The server did not respond." : $"Last state: {ShortText.Of(value)}.";
            var message = $"Waited {ShortText.OfSeconds(patience.TotalSeconds)} for {what}. {state}";
            throw await link.TimeoutAsync(message, cancellationToken, seen?.Text, about, isAdvancing: false);
        }
        finally
        {
            link.Clock.EndWait();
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

        if ((timeout ?? link.Patience) > LongestPatience)
        {
            return LongestPatience;
        }

        return timeout ?? link.Patience + (link.Sweep?.ExtraPatience ?? TimeSpan.Zero);
    }

    // The fixture ends the query itself, because the parameter wait can follow the cluster's clock.
    private static async Task<LinkResponse> ReadAfterAsync(
        ServerLink link, string path, LinkResponse? seen, CancellationToken cancellationToken)
    {
        if (seen is not null)
        {
            using var brief = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
            brief.CancelAfter(LongestQuery);
            try
            {
                return await link.ExchangeAsync(HttpMethod.Get, After(path, seen), null, brief.Token);
            }
            catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
            {
                // The blocking query has reached its time limit. The read below gets the current index.
            }
        }

        return await link.ExchangeAsync(HttpMethod.Get, path, null, cancellationToken);
    }

    // A query with index 0 does not wait.
    private static string After(string path, LinkResponse seen)
    {
        var index = Math.Max(
            seen.Index
                ?? throw new InvalidOperationException($"The response to {path} has no X-Nomad-Index header, so it cannot be waited for."),
            1);
        return $"{path}{(path.Contains('?') ? '&' : '?')}index={index.ToString(CultureInfo.InvariantCulture)}&wait=5m";
    }
}
