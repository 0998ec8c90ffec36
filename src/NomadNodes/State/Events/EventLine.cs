using System.Text;
using NomadNodes.Model;

namespace NomadNodes.State;

/// <summary>A batch in the form of the event stream.</summary>
/// <param name="Whole">The JSON with its newline.</param>
/// <param name="Events">The part of each event in the JSON.</param>
internal sealed record EventLine(ReadOnlyMemory<byte> Whole, IReadOnlyList<ReadOnlyMemory<byte>> Events)
{
    public ApiVersion Version { get; private init; }

    public static EventLine Of(EventBatch batch, ApiVersion version)
    {
        var written = batch.Events.Select(one => new ReadOnlyMemory<byte>(one.ToJson(version))).ToArray();
        var whole = Join(batch.Index, written);
        var events = new ReadOnlyMemory<byte>[written.Length];
        var start = Head(batch.Index).Length;
        for (var i = 0; i < events.Length; i++)
        {
            events[i] = whole.AsMemory(start, written[i].Length);
            start += written[i].Length + 1;
        }

        return new EventLine(whole, events) { Version = version };
    }

    /// <summary>Creates a line that contains only some events of a batch.</summary>
    /// <param name="index">The index of the batch.</param>
    /// <param name="events">The JSON objects of the events, at least one.</param>
    public static byte[] Join(ulong index, IReadOnlyList<ReadOnlyMemory<byte>> events)
    {
        var head = Head(index);
        var tail = "]}\n"u8;
        var line = new byte[head.Length + events.Sum(one => one.Length + 1) - 1 + tail.Length];
        head.CopyTo(line, 0);
        var at = head.Length;
        foreach (var one in events)
        {
            if (at > head.Length)
            {
                line[at++] = (byte)',';
            }

            one.Span.CopyTo(line.AsSpan(at));
            at += one.Length;
        }

        tail.CopyTo(line.AsSpan(at));
        return line;
    }

    private static byte[] Head(ulong index) => Encoding.ASCII.GetBytes($"{{\"Index\":{index},\"Events\":[");
}
