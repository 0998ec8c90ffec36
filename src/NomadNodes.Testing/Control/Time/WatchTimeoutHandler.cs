using System.Globalization;
using Microsoft.AspNetCore.WebUtilities;
using NomadNodes.Model;

namespace NomadNodes.Testing.Control;

/// <summary>
/// Ends a blocking query when the <see cref="HttpClient.Timeout"/> of its client has passed on the cluster's clock. Only a query that
/// Nomad can hold for longer gets a timer, so no load and no advance of the clock can fail a client whose timeout is long enough.
/// </summary>
/// <param name="inner">All handlers of the client, because its timeout also covers their retries.</param>
/// <param name="address">The address of the cluster.</param>
/// <param name="getClock">Returns the cluster's clock, or null while the test has not shared it.</param>
internal sealed class WatchTimeoutHandler(HttpMessageHandler inner, Uri address, Func<TimeProvider?> getClock) : DelegatingHandler(inner)
{
    // Nomad: a missing or negative wait, and one above 300 s, stands for 300 s. A random time of up to 1/16 is added.
    private static readonly TimeSpan LongestWait = TimeSpan.FromSeconds(300);

    /// <summary>Gets or sets the client. Its timeout is read for each request, because a typed client can set it late.</summary>
    public HttpClient? Client { get; set; }

    protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken) =>
        getClock() is { } clock && FindShortTimeout(request) is { } timeout
            ? LimitAsync(request, base.SendAsync, timeout, clock, cancellationToken)
            : base.SendAsync(request, cancellationToken);

    protected override HttpResponseMessage Send(HttpRequestMessage request, CancellationToken cancellationToken) =>
        getClock() is { } clock && FindShortTimeout(request) is { } timeout
            ? LimitAsync(request, (_, stop) => Task.FromResult(base.Send(request, stop)), timeout, clock, cancellationToken)
                .GetAwaiter().GetResult()
            : base.Send(request, cancellationToken);

    /// <summary>Returns the longest time for which Nomad holds a request.</summary>
    private static TimeSpan LongestHold(HttpMethod method, Uri uri)
    {
        var query = QueryHelpers.ParseQuery(uri.Query);
        var canBlock = uri.AbsolutePath is "/v1/jobs/statuses" || (method == HttpMethod.Get && uri.AbsolutePath is not "/v1/event/stream");
        if (!canBlock || !ulong.TryParse(First("index"), CultureInfo.InvariantCulture, out var index) || index == 0)
        {
            return TimeSpan.Zero;
        }

        var sent = GoDuration.TryParse(First("wait"), out var nanoseconds, out _) ? nanoseconds / TimeSpan.NanosecondsPerTick : 0;
        var wait = sent > 0 && sent < LongestWait.Ticks ? TimeSpan.FromTicks(sent) : LongestWait;
        return wait + (wait / 16);

        string First(string name) => query.GetValueOrDefault(name).FirstOrDefault() ?? "";
    }

    /// <summary>Returns the client's timeout if the cluster can hold the request for longer, or else null.</summary>
    private TimeSpan? FindShortTimeout(HttpRequestMessage request)
    {
        var timeout = Client?.Timeout ?? Timeout.InfiniteTimeSpan;
        return timeout != Timeout.InfiniteTimeSpan && request.RequestUri is { } uri && IsCluster(uri)
            && timeout < LongestHold(request.Method, uri) ? timeout : null;
    }

    private bool IsCluster(Uri uri) => uri.Port == address.Port && (uri.Host == address.Host || (uri.IsLoopback && address.IsLoopback));

    private async Task<HttpResponseMessage> LimitAsync(
        HttpRequestMessage request,
        Func<HttpRequestMessage, CancellationToken, Task<HttpResponseMessage>> send,
        TimeSpan timeout,
        TimeProvider clock,
        CancellationToken cancellationToken)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        using var limit = new CancellationTokenSource(timeout, clock);
        using var expiry = limit.Token.Register(() =>
        {
            // A handler of the client may have added a shorter wait.
            if (FindShortTimeout(request) is not null)
            {
                stop.Cancel();
            }
        });
        try
        {
            return await send(request, stop.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException error) when (stop.IsCancellationRequested && !cancellationToken.IsCancellationRequested)
        {
            // This is the exception of HttpClient, which passes it on unchanged.
            var message = $"The request was canceled due to the configured HttpClient.Timeout of {timeout.TotalSeconds} seconds elapsing.";
            throw new TaskCanceledException(message, new TimeoutException(error.Message, error), error.CancellationToken);
        }
    }
}
