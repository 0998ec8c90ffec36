using System.Collections.Concurrent;
using NomadNodes.Model;

namespace NomadNodes.State;

/// <summary>
/// The events of all writes. The cost of adding a batch does not depend on the number of streams, because all of them read the same linked
/// list of immutable batches.
/// </summary>
internal sealed class EventLog : IDisposable
{
    /// <summary>Nomad: a server that is far behind receives a snapshot, which ends its streams. The limit here is for the memory.</summary>
    private const int MaxHeldBatches = 100_000;

    private readonly EventRing _ring;
    private readonly EventFollowers _followers;
    private List<EventBatch>? _held;
    private bool _resetsOnResume;

    /// <summary>Creates the log.</summary>
    /// <param name="bufferSize">The number of past batches that a new stream can replay. Nomad: one more is stored.</param>
    /// <param name="realTime">The time for heartbeats and slow clients, which does not depend on the cluster's clock.</param>
    public EventLog(int bufferSize, TimeProvider realTime)
    {
        _ring = new EventRing(bufferSize + 1);
        _followers = new EventFollowers(_ring, realTime);
    }

    /// <summary>Gets the number of open streams.</summary>
    public int Followers => _followers.Count;

    /// <inheritdoc cref="EventFollowers.Progress"/>
    public long Progress => _followers.Progress();

    /// <inheritdoc cref="EventFollowers.IsAnyAboutToWrite"/>
    public bool IsAnyAboutToWrite => _followers.IsAnyAboutToWrite();

    /// <summary>Adds batches. The writer calls this method after the snapshot with the changes is visible.</summary>
    public void Append(IReadOnlyList<EventBatch> batches)
    {
        if (batches.Count == 0)
        {
            return;
        }

        if (_held is not null)
        {
            _held.AddRange(batches);
            if (_held.Count > MaxHeldBatches)
            {
                Reset();
            }

            return;
        }

        var events = 0;
        foreach (var batch in batches)
        {
            _ring.Append(batch);
            events += batch.Events.Count;
        }

        _followers.Wake(events);
    }

    /// <summary>Begins a stream. It misses no batch between the stored ones and new ones, and contains none twice.</summary>
    /// <param name="index">The index to begin with (<see cref="EventRing.FindStart"/>).</param>
    /// <param name="cutOff">Closes the connection of a client that no longer reads.</param>
    /// <param name="selector">Selects the batches to read. Null selects all batches.</param>
    public EventFollower Follow(ulong index, Action cutOff, IEventSelector? selector = null)
    {
        // The order is important: a reset first removes the batches and then ends the streams, so that no stream continues with old
        // batches.
        var follower = _followers.Add(selector, cutOff);
        follower.StartAfter(_ring.FindStart(index));
        return follower;
    }

    /// <summary>Removes all batches and ends all streams. Only the writer calls this method.</summary>
    public void Reset()
    {
        _resetsOnResume = _held is not null;
        if (_held is not null)
        {
            _held.Clear();
            return;
        }

        _ring.Clear();
        _followers.EndAll();
    }

    /// <inheritdoc cref="EventRing.Forget"/>
    public void Forget() => _ring.Forget();

    /// <summary>Holds back new batches and resets until <see cref="Resume"/>. Only the writer calls these methods.</summary>
    public void Pause() => _held ??= [];

    public void Resume()
    {
        (var held, _held) = (_held, null);
        if (_resetsOnResume)
        {
            Reset();
        }

        Append(held ?? []);
    }

    /// <summary>Ends all streams and prevents new ones.</summary>
    public void Stop() => _followers.Stop();

    public void Dispose() => _followers.Dispose();
}

/// <summary>
/// The latest batches, for streams that begin in the past. One writer and any number of readers can use it without a lock.
/// </summary>
/// <param name="capacity">The maximum number of batches.</param>
internal sealed class EventRing(int capacity)
{
    private readonly ConcurrentDictionary<string, long> _newestOfTopic = new(StringComparer.Ordinal);
    private volatile EventNode _beforeOldest = new(null, 0);
    private volatile EventNode? _newest;
    private int _count;
    private long _forgottenUpTo;

    public void Append(EventBatch batch)
    {
        var last = _newest ?? _beforeOldest;
        var node = new EventNode(batch, last.Sequence + 1);
        foreach (var one in batch.Events)
        {
            _newestOfTopic[one.Topic] = node.Sequence;
        }

        last.Next = node;
        _newest = node;
        if (_count < capacity)
        {
            _count++;
        }
        else
        {
            _beforeOldest = _beforeOldest.Next!;
        }
    }

    /// <summary>Removes all batches. The old batches are not linked to later ones.</summary>
    public void Clear()
    {
        _beforeOldest = new EventNode(null, (_newest ?? _beforeOldest).Sequence + 1);
        _newest = null;
        _count = 0;
    }

    /// <summary>Hides the batches so far from streams that begin later. Open streams keep them. Any thread can call it.</summary>
    public void Forget() => Volatile.Write(ref _forgottenUpTo, _newest?.Sequence ?? 0);

    /// <summary>Gets how many batches a batch is older than the oldest one in the buffer, or 0 if the buffer contains it.</summary>
    public long DistanceTo(EventNode node) => Math.Max(0, _beforeOldest.Sequence + 1 - node.Sequence);

    /// <summary>
    /// Returns the newest node if no batch after the position has one of the topics, and otherwise the position. The cost does not depend
    /// on the number of batches.
    /// </summary>
    public EventNode SkipOtherTopics(EventNode position, ReadOnlySpan<string> topics)
    {
        // The newest node must be read first, because the writer records the topics of a batch before it adds the batch.
        var newest = _newest;
        foreach (var topic in topics)
        {
            if (topic is EventTopic.All || (_newestOfTopic.TryGetValue(topic, out var sequence) && sequence > position.Sequence))
            {
                return position;
            }
        }

        return newest?.Sequence > position.Sequence ? newest : position;
    }

    /// <summary>
    /// Finds the node before the first batch to read. Nomad: this is the first batch that has at least the index. If all batches have a
    /// higher index, it is the oldest one, and if all have a lower index, it is the latest one.
    /// </summary>
    public EventNode FindStart(ulong index)
    {
        var (start, forgottenUpTo) = (_beforeOldest, Volatile.Read(ref _forgottenUpTo));
        while (start.Next is { } next && (next.Sequence <= forgottenUpTo || (next.Batch!.Index < index && next.Next is not null)))
        {
            start = next;
        }

        return start;
    }
}

/// <summary>The events of one write, which are one line of the stream.</summary>
internal sealed class EventBatch(ulong index, IReadOnlyList<ClusterEvent> events)
{
    private EventLine? _line;

    private EventBatch(EventLine line)
        : this(0, []) => _line = line;

    /// <summary>Gets an empty batch, which tells clients that the stream is still open.</summary>
    public static EventBatch Heartbeat { get; } = new(new EventLine("{}\n"u8.ToArray(), []));

    public ulong Index { get; } = index;

    /// <summary>Gets the events in the order of the changes.</summary>
    public IReadOnlyList<ClusterEvent> Events { get; } = events;

    /// <summary>
    /// Gets the line. It is created for the first reader, and all readers share it, because a cluster has one version at a time. Two
    /// readers can create it at the same time with the same content. A heartbeat is the same in all versions.
    /// </summary>
    public EventLine LineIn(ApiVersion version) =>
        _line is { } line && (line.Version == version || ReferenceEquals(this, Heartbeat)) ? line : _line = EventLine.Of(this, version);
}
