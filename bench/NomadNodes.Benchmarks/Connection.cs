using System.Buffers.Text;
using System.Net;
using System.Net.Sockets;
using System.Text;

namespace NomadNodes.Benchmarks;

/// <summary>
/// A keep-alive connection that discards the bodies of responses. HttpClient would take much of the processor away from the server.
/// </summary>
internal sealed class Connection : IDisposable
{
    // A connection that is closed with a reset frees its port at once.
    private readonly Socket _socket = new(SocketType.Stream, ProtocolType.Tcp)
    {
        NoDelay = true,
        ReceiveTimeout = 60_000,
        LingerState = new LingerOption(enable: true, seconds: 0),
    };

    private readonly byte[] _buffer;
    private int _start;
    private int _end;

    internal Connection(int port, int bufferSize)
    {
        _buffer = new byte[bufferSize];
        _socket.Connect(IPAddress.Loopback, port);
    }

    /// <summary>Gets whether a response has begun to arrive.</summary>
    internal bool HasResponse => _socket.Available > 0;

    internal static byte[] Get(string target) => Encoding.ASCII.GetBytes($"GET {target} HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n");

    internal void Send(byte[] request) => _socket.Send(request);

    /// <summary>Waits for a whole response, which must have the status 200.</summary>
    internal void ReadResponse()
    {
        var head = Take("\r\n\r\n"u8);
        if (!head.StartsWith("HTTP/1.1 200 "u8))
        {
            throw new InvalidDataException($"The request failed: {Encoding.ASCII.GetString(head)}");
        }

        var lengthHeader = "\r\nContent-Length: "u8;
        if (head.IndexOf(lengthHeader) is >= 0 and var position)
        {
            Skip(ParseLength(head[(position + lengthHeader.Length)..], 'D'));
            return;
        }

        int chunkLength;
        do
        {
            chunkLength = ParseLength(Take("\r\n"u8), 'X');
            Skip(chunkLength + "\r\n".Length);
        }
        while (chunkLength > 0);
    }

    public void Dispose() => _socket.Dispose();

    private static int ParseLength(ReadOnlySpan<byte> text, char format) =>
        Utf8Parser.TryParse(text, out int length, out _, format) ? length : throw new InvalidDataException("A length is not a number.");

    /// <summary>Reads up to the end of a mark.</summary>
    private ReadOnlySpan<byte> Take(ReadOnlySpan<byte> mark)
    {
        int found;
        while ((found = _buffer.AsSpan(_start, _end - _start).IndexOf(mark)) < 0)
        {
            Receive();
        }

        var taken = _buffer.AsSpan(_start, found + mark.Length);
        _start += taken.Length;
        return taken;
    }

    private void Skip(int count)
    {
        while (_end - _start < count)
        {
            count -= _end - _start;
            _start = _end;
            Receive();
        }

        _start += count;
    }

    private void Receive()
    {
        if (_start == _end)
        {
            _start = _end = 0;
        }
        else if (_end == _buffer.Length)
        {
            _buffer.AsSpan(_start.._end).CopyTo(_buffer);
            (_start, _end) = (0, _end - _start);
        }

        var count = _socket.Receive(_buffer.AsSpan(_end));
        if (count == 0)
        {
            throw new EndOfStreamException("The server closed the connection.");
        }

        _end += count;
    }
}
