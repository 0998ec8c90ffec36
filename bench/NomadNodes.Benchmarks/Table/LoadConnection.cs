using System.Buffers.Text;
using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Text;

namespace NomadNodes.Benchmarks.Table;

/// <summary>
/// One keep-alive connection that sends the next request as soon as the response is whole.
/// </summary>
internal sealed class LoadConnection : IDisposable
{
    private readonly Socket _socket = new(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true, ReceiveTimeout = 60_000 };
    private readonly byte[] _buffer;
    private readonly byte[][] _requests;
    private int _start;
    private int _end;

    /// <param name="port">The port of the server.</param>
    /// <param name="requests">The requests, which are sent in turns.</param>
    internal LoadConnection(int port, params byte[][] requests)
        : this(port, requests, bufferSize: 256 * 1024)
    {
    }

    internal LoadConnection(int port, byte[][] requests, int bufferSize)
    {
        _requests = requests;
        _buffer = new byte[bufferSize];
        _socket.Connect(IPAddress.Loopback, port);
    }

    /// <summary>Gets the duration of each exchange in ticks of the stopwatch.</summary>
    internal List<long> Times { get; } = [];

    internal long Bytes { get; private set; }

    /// <summary>Gets the index in the header of the last response.</summary>
    internal string Index { get; private set; } = "0";

    internal void Run(long until)
    {
        var sent = 0;
        for (var now = Stopwatch.GetTimestamp(); now < until; sent++)
        {
            _socket.Send(_requests[sent % _requests.Length]);
            ReadAnswer();
            var then = Stopwatch.GetTimestamp();
            Times.Add(then - now);
            now = then;
        }
    }

    internal void Send(byte[] request) => _socket.Send(request);

    public void Dispose() => _socket.Dispose();

    /// <summary>Waits for a whole response.</summary>
    internal void ReadAnswer()
    {
        var head = Take("\r\n\r\n"u8);
        if (!head.StartsWith("HTTP/1.1 200 "u8))
        {
            throw new InvalidDataException("An answer other than 200.");
        }

        if (head.IndexOf("X-Nomad-Index: "u8) is >= 0 and var index)
        {
            var value = head[(index + 15)..];
            Index = Encoding.ASCII.GetString(value[..value.IndexOf((byte)'\r')]);
        }

        var length = head.IndexOf("\r\nContent-Length: "u8);
        if (length >= 0)
        {
            if (!Utf8Parser.TryParse(head[(length + 18)..], out int size, out _))
            {
                throw new InvalidDataException("A length that is no number.");
            }

            Skip(size);
            return;
        }

        for (var size = ReadChunkSize(); ; size = ReadChunkSize())
        {
            Skip(size + 2);
            if (size == 0)
            {
                return;
            }
        }
    }

    private int ReadChunkSize() =>
        Utf8Parser.TryParse(Take("\r\n"u8), out int size, out _, 'x') ? size : throw new InvalidDataException("No chunk.");

    /// <summary>What comes up to and with a mark.</summary>
    private ReadOnlySpan<byte> Take(ReadOnlySpan<byte> mark)
    {
        int found;
        while ((found = _buffer.AsSpan(_start, _end - _start).IndexOf(mark)) < 0)
        {
            Receive();
        }

        var taken = _buffer.AsSpan(_start, found + mark.Length);
        _start += taken.Length;
        Bytes += taken.Length;
        return taken;
    }

    private void Skip(int count)
    {
        Bytes += count;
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
