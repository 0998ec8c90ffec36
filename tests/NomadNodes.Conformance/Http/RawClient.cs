using NomadNodes.Conformance.Comparison;
using NomadNodes.Conformance.Scenarios;

namespace NomadNodes.Conformance.Http;

/// <summary>Sends requests unchanged, each on a separate connection.</summary>
internal sealed class RawClient(Uri server)
{
    /// <exception cref="TimeoutException">No complete response arrived in that time.</exception>
    /// <exception cref="IOException">The response is incomplete. A rejected connection causes a SocketException.</exception>
    public async Task<ResponseData> SendAsync(RawRequest request, TimeSpan within, CancellationToken stop)
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(stop);
        deadline.CancelAfter(within);
        try
        {
            return await ExchangeAsync(request, deadline.Token);
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            throw new TimeoutException($"{request.Method} {request.Path} got no response within {within.TotalSeconds} s");
        }
    }

    /// <summary>Sends a request whose response does not end. The caller reads the body.</summary>
    public Task<RawConnection> OpenAsync(RawRequest request, CancellationToken stop) => RawConnection.SendAsync(server, request, stop);

    private async Task<ResponseData> ExchangeAsync(RawRequest request, CancellationToken stop)
    {
        using var connection = await OpenAsync(request, stop);
        if (await connection.Response.IsAtEndAsync(stop))
        {
            return new ResponseData(0, new Dictionary<string, string>(), "closed without a response");
        }

        var head = await connection.Response.HeadAsync(stop);
        var body = await connection.Response.BodyAsync(request.Method, head, stop);
        return new ResponseData(head.Status, head.Kept(Rules.Headers), LooseUtf8.Decode(body));
    }
}
