using Microsoft.AspNetCore.Http;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Journal;

/// <summary>An entry of the request journal. The request writes it, and readers can access it at any time.</summary>
/// <param name="journal">The journal, which is notified after each change.</param>
/// <param name="request">The request data.</param>
/// <param name="response">The response, which is read when it begins.</param>
internal sealed class JournalEntry(RequestJournal journal, ArrivedRequest request, HttpResponse response) : IBodyRecorder
{
    /// <summary>The status of a request that has ended without a response.</summary>
    public const int NoResponse = 0;

    private const int None = -1;

    // An entry that has ended is plain data, so that it can outlive its server.
    private volatile RequestJournal? _journal = journal;
    private HttpResponse? _response = response;
    private volatile JournalBody? _body;
    private volatile string? _index;
    private volatile string? _error;
    private volatile int _status = None;
    private long _duration = None;

    // The times are stored as ticks, because every entry has these fields, and a date needs two or three times the memory.
    private readonly long _clusterTicks;
    private long _watchEndTicks = None;

    /// <summary>Gets or sets the sequence number. Requests are numbered from 1.</summary>
    public long Sequence { get; set; }

    /// <summary>Gets or sets the bytes that the journal has counted for this entry.</summary>
    public int Size { get; set; }

    public ArrivedRequest Request => request;

    /// <summary>Gets the time of the arrival on the cluster's clock.</summary>
    public DateTimeOffset ClusterTime { get => new(_clusterTicks, TimeSpan.Zero); init => _clusterTicks = value.UtcTicks; }

    /// <summary>Gets or sets the name of the fault rule that applies, or null.</summary>
    public string? Fault { get; set; }

    /// <summary>Gets or sets the condition of the server that has affected the request, or null.</summary>
    public string? Condition { get; set; }

    /// <summary>Gets or sets whether the server's own copy of the state was behind when the request arrived.</summary>
    public bool WasServerBehind { get; set; }

    /// <summary>Gets or sets the cluster's time at which the server has ended a watch, or null. Set it before <see cref="End"/>.</summary>
    public DateTimeOffset? WatchEnd
    {
        get => _watchEndTicks == None ? null : new DateTimeOffset(_watchEndTicks, TimeSpan.Zero);
        set => _watchEndTicks = value?.UtcTicks ?? None;
    }

    /// <summary>Gets or sets whether the client closed this blocking query when its wait was almost over.</summary>
    public bool WasClosedNearEndOfWait { get; set; }

    /// <summary>Gets or sets whether the endpoint has accepted this write, whatever its client receives.</summary>
    public bool IsAcceptedWrite { get; set; }

    /// <summary>Gets whether this write took effect, although its client got an error or no response.</summary>
    public bool TookEffectDespiteFailure => IsAcceptedWrite && Status is NoResponse or >= StatusCodes.Status400BadRequest;

    /// <summary>Gets the body, or null until the endpoint has read it.</summary>
    public JournalBody? Body => _body;

    /// <summary>Gets the status of the response, or null until the response begins.</summary>
    public int? Status => _status == None ? null : _status;

    /// <summary>Gets the text of a response with status 400 or more, or null.</summary>
    public string? Error => _error;

    /// <summary>Gets the X-Nomad-Index header of the response, or null.</summary>
    public string? Index => _index;

    /// <summary>Gets the duration, or null until the response has ended.</summary>
    public TimeSpan? Duration => Interlocked.Read(ref _duration) is >= 0 and var ticks ? TimeSpan.FromTicks(ticks) : null;

    /// <summary>Shows the entry to readers. A test can then interrupt the request, change the condition or advance the clock.</summary>
    public void Publish() => _journal?.Add(this);

    /// <summary>Stores a copy of the body.</summary>
    public void Take(ReadOnlyMemory<byte> body)
    {
        var stored = _body = JournalBody.Of(body);
        _journal?.NoteBody(this, stored.Bytes.Length);
    }

    /// <summary>Records the status and the index immediately before the response is sent.</summary>
    public void Respond()
    {
        // The object is released, because the server uses it again for the next request of the connection.
        if (Interlocked.Exchange(ref _response, null) is not { } response || _journal is not { } journal)
        {
            return;
        }

        // A blocking query whose client has left still writes its last result, which nobody receives.
        var isLost = response.HttpContext.RequestAborted.IsCancellationRequested;
        _index = !isLost && response.Headers.TryGetValue("X-Nomad-Index", out var index) ? index.ToString() : null;
        _error = !isLost && ErrorText.Of(response) is { } error ? journal.Secrets.Hide(error) : null;
        _status = isLost ? NoResponse : response.StatusCode;
        journal.NotifyWaiters();
    }

    /// <summary>Records that there is no response, unless it has already begun.</summary>
    public void RecordNoResponse()
    {
        if (Interlocked.Exchange(ref _response, null) is not null)
        {
            _status = NoResponse;
        }
    }

    /// <summary>Completes the entry.</summary>
    public void End()
    {
        if (_journal is not { } journal)
        {
            return;
        }

        Volatile.Write(ref _duration, journal.ElapsedSince(request.Started).Ticks);
        // A response without a body begins only after this call, but its status is already final.
        Respond();
        _journal = null;
        journal.NotifyWaiters();
    }

    /// <summary>Completes the entry of a request that the stop of the server has not waited for.</summary>
    public void Abandon()
    {
        RecordNoResponse();
        End();
    }
}
