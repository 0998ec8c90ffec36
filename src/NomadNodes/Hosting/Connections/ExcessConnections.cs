using System.Buffers;
using System.Text;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using NomadNodes.Emulator.Requests;
using NomadNodes.Emulator.Traffic;
using NomadNodes.Errors;
using NomadNodes.Http;

namespace NomadNodes.Hosting;

/// <summary>
/// Rejects the connections that exceed the limit of their client. Nomad: the response is sent before a request is read, and has none of
/// the usual headers. Here, the start of a request is awaited for a moment, because a test must still reach the control API.
/// </summary>
internal sealed partial class ExcessConnections(ClusterSelection clusters, ILoggerFactory logs)
{
    private const int LongestHead = 16 * 1024;

    // On a busy machine, many short waits take longer than one long wait, and so does the arrival of the request.
    private const int Waits = 15;

    private static readonly TimeSpan OneWait = TimeSpan.FromMilliseconds(20);

    private static readonly byte[] Rejection = Encoding.ASCII.GetBytes(
        "HTTP/1.1 429 Too Many Requests\r\nContent-Type: text/plain\r\n"
        + $"Content-Length: {RequestErrors.TooManyConnections.Text.Length}\r\nConnection: close\r\n\r\n"
        + RequestErrors.TooManyConnections.Text);

    private readonly ILogger _log = logs.CreateLogger("http");

    public Task InvokeAsync(ConnectionContext connection, ConnectionDelegate next) =>
        connection.Features.Get<ClientConnection>() is { IsExcess: true } client
            ? RejectAsync(connection, client.Limit, next)
            : next(connection);

    private async Task RejectAsync(ConnectionContext connection, long limit, ConnectionDelegate next)
    {
        var request = await PeekAsync(connection);
        if (request is not null && !ClassifiedRequest.Of(request).IsOfClient)
        {
            await next(connection);
            return;
        }

        LogRejected(_log, limit);
        if (request is not null)
        {
            await clusters.InvokeAsync(request, static context =>
            {
                context.RequestServices.GetRequiredService<RequestRecorder>().RecordExcess(context);
                return Task.CompletedTask;
            });
        }

        await connection.Transport.Output.WriteAsync(Rejection);
    }

    /// <summary>Returns the first request as far as it has arrived, without consuming it. It is null if none arrives.</summary>
    private static async Task<HttpContext?> PeekAsync(ConnectionContext connection)
    {
        using var patience = new CancellationTokenSource();
        try
        {
            var read = connection.Transport.Input.ReadAsync(patience.Token).AsTask();
            for (var wait = 0; wait < Waits && !read.IsCompleted; wait++)
            {
                await ((Task)read).WaitAsync(OneWait).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }

            await patience.CancelAsync();
            var received = (await read).Buffer;
            var head = Encoding.Latin1.GetString(received.Slice(0, Math.Min(received.Length, LongestHead)).ToArray());
            connection.Transport.Input.AdvanceTo(received.Start);
            return Parse(head.Split("\r\n"));
        }
        catch (Exception error) when (error is OperationCanceledException or IOException)
        {
            return null;
        }
    }

    private static DefaultHttpContext? Parse(string[] lines)
    {
        if (lines[0].Split(' ') is not [var method, ['/', ..] target, _])
        {
            return null;
        }

        var context = new DefaultHttpContext();
        var request = context.Features.GetRequiredFeature<IHttpRequestFeature>();
        (request.Method, request.RawTarget) = (method, target);
        // The last line is empty or incomplete.
        foreach (var line in lines.Skip(1).SkipLast(1).TakeWhile(line => line.Length > 0))
        {
            if (line.Split(':', 2) is [var name, var value])
            {
                request.Headers.Append(name, value.Trim());
            }
        }

        return context;
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "A new connection got status 429, because its client has {Limit} open ones (Http:Limits:MaxConnectionsPerClient).")]
    private static partial void LogRejected(ILogger logger, long limit);
}
