using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace NomadNodes.Http;

/// <summary>
/// Selects the thread for the requests of one connection. A client that reads one object after another, such as each node of a list, is
/// served on one of the <see cref="SocketThreads"/>. Its first other request brings it back to the thread pool.
/// </summary>
/// <param name="context">The context, which all requests of the connection use.</param>
internal sealed class ConnectionScheduler(DefaultHttpContext context)
{
    /// <summary>The number of quick reads in a row after which more are expected.</summary>
    internal const int SeriesLength = 16;

    private int _quickReads;
    private bool _isQuick;

    public DefaultHttpContext Context => context;

    private bool IsInSeries => _quickReads == SeriesLength;

    /// <summary>Handles the current request.</summary>
    public Task RunAsync(RequestDelegate handler)
    {
        _isQuick = QuickRead.Matches(context.Request.Method, RawTarget.Of(context));
        if (!_isQuick)
        {
            SetQuickReads(0);
        }

        return Thread.CurrentThread.IsThreadPoolThread || (IsInSeries && SocketTurn.Continues(this))
            ? handler(context)
            : RunOnThreadPoolAsync(handler);
    }

    /// <summary>Counts the current request. An error ends the series: an unknown UUID is compared with the secret of every node.</summary>
    public void EndRequest() =>
        SetQuickReads(_isQuick && context.Response.StatusCode == StatusCodes.Status200OK ? Math.Min(_quickReads + 1, SeriesLength) : 0);

    private void SetQuickReads(int count)
    {
        var wasInSeries = IsInSeries;
        _quickReads = count;
        if (IsInSeries != wasInSeries)
        {
            SocketThreads.SetInline(context.Features.GetRequiredFeature<IConnectionSocketFeature>().Socket, IsInSeries);
        }
    }

    private async Task RunOnThreadPoolAsync(RequestDelegate handler)
    {
        await SocketThreads.LeaveAsync();
        await handler(context);
    }
}
