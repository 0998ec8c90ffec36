using System.Net.Sockets;
using System.Text;
using NomadNodes.Conformance.Comparison;
using NomadNodes.Conformance.Http;
using NomadNodes.Conformance.Scenarios;

namespace NomadNodes.Conformance.Replay;

/// <summary>An open event stream. Its lines except heartbeats are collected in the background.</summary>
internal sealed class EventLines
{
    private readonly Lock _gate = new();
    private readonly List<string> _lines = [];
    private readonly List<byte> _line = [];
    private readonly TaskCompletionSource _ready = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private ResponseData _head = new(0, new Dictionary<string, string>(), "");

    private EventLines()
    {
    }

    public int Count
    {
        get
        {
            lock (_gate)
            {
                return _lines.Count;
            }
        }
    }

    /// <summary>Returns at the first heartbeat, when the server is known to listen, and at the latest after ten seconds.</summary>
    public static async Task<EventLines> OpenAsync(RawClient client, RawRequest request, IReadOnlyList<string> keep, CancellationToken stop)
    {
        var stream = new EventLines();
        var reading = stream.ReadAsync(client, request, keep, stop);
        await Task.WhenAny(stream._ready.Task, reading, Task.Delay(TimeSpan.FromSeconds(10), stop));
        return stream;
    }

    /// <summary>The lines since the last call, joined into one JSON array.</summary>
    public ResponseData Take()
    {
        lock (_gate)
        {
            var taken = _head with { Body = $"[{string.Join(',', _lines)}]" };
            _lines.Clear();
            return taken;
        }
    }

    private async Task ReadAsync(RawClient client, RawRequest request, IReadOnlyList<string> keep, CancellationToken stop)
    {
        try
        {
            using var connection = await client.OpenAsync(request, stop);
            var head = await connection.Response.HeadAsync(stop);
            lock (_gate)
            {
                _head = new ResponseData(head.Status, head.Kept(Rules.StreamHeaders.Union(keep)), "");
            }

            // Recordings have only the headers of a compressed stream.
            if (head.Headers.ContainsKey("Content-Encoding"))
            {
                return;
            }

            await foreach (var piece in connection.Response.PiecesAsync(request.Method, head, stop))
            {
                Split(piece.Span);
            }
        }
        catch (Exception error) when (error is IOException or SocketException or InvalidDataException or OperationCanceledException)
        {
            // The stream ends with the scenario. The lines up to then are compared.
            return;
        }
    }

    private void Split(ReadOnlySpan<byte> piece)
    {
        foreach (var one in piece)
        {
            if (one != '\n')
            {
                _line.Add(one);
            }
            else
            {
                EndLine();
            }
        }
    }

    private void EndLine()
    {
        var line = Encoding.UTF8.GetString([.. _line]);
        _line.Clear();
        if (line == "{}")
        {
            _ready.TrySetResult();
        }
        else if (line.Length > 0)
        {
            lock (_gate)
            {
                _lines.Add(line);
            }
        }
    }
}
