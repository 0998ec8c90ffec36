using System.Diagnostics.CodeAnalysis;
using System.Text;
using System.Text.Json;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;
using NomadNodes.Http;

namespace NomadNodes.Emulator;

/// <summary>
/// Stores the latest requests of a cluster, each as soon as it arrives. The cost of a request is one entry, one copy of its headers and
/// three short locks. All other work happens when the journal is read. This type is thread-safe.
/// </summary>
/// <param name="capacity">The maximum number of requests, or 0 to disable the journal.</param>
/// <param name="time">The real time.</param>
internal sealed class RequestJournal(int capacity, TimeProvider time)
{
    // Longer request targets are truncated. They are not useful, and can have a length of a megabyte.
    private const int LongestTarget = 8 * 1024;

    private readonly Lock _lock = new();
    private readonly JournalEntry?[] _ring = new JournalEntry?[capacity];
    private TaskCompletionSource? _change;
    private long _first = 1;
    private long _last;
    private long _dropped;
    private bool _isEnded;

    public int Capacity => capacity;

    /// <summary>Gets whether a reader has waited since the last change.</summary>
    public bool HasWaiters
    {
        get
        {
            lock (_lock)
            {
                return _change is not null;
            }
        }
    }

    /// <summary>Adds a request. Returns null if the journal is disabled.</summary>
    /// <param name="context">The request, which has just arrived.</param>
    /// <param name="target">The raw request target.</param>
    /// <param name="token">The accessor ID of the token, or an empty string.</param>
    /// <param name="error">The name of the fault rule that applies, or null.</param>
    public JournalEntry? Begin(HttpContext context, string target, string token, string? error = null)
    {
        if (capacity == 0)
        {
            return null;
        }

        var shown = SecretQuery.Redact(target.Length > LongestTarget ? target[..LongestTarget] : target);
        var request = new ArrivedRequest(
            time.GetTimestamp(), context.Request.Method, shown, RequestHeaders.Copy(context.Request.Headers, token), token, error);
        var entry = new JournalEntry(this, request, context.Response);
        context.Response.OnStarting(
            static entry =>
            {
                ((JournalEntry)entry).Respond();
                return Task.CompletedTask;
            },
            entry);
        Add(entry)?.SetResult();
        return entry;
    }

    /// <summary>Gets the matching entries, oldest first.</summary>
    public JournalPage Read(JournalQuery query)
    {
        var (entries, page) = Copy();
        return page with { Entries = [.. entries.Where(query.Matches)] };
    }

    /// <summary>
    /// Waits until enough entries match, the timeout has passed or the server is stopping. The entries are compared again only after a
    /// change.
    /// </summary>
    /// <exception cref="OperationCanceledException">The client has closed the connection.</exception>
    public async Task<JournalPage> WaitAsync(JournalQuery query, int count, TimeSpan timeout, CancellationToken gone)
    {
        var started = time.GetTimestamp();
        while (true)
        {
            // The task must be created before the entries are read, so that no change in between is missed.
            var change = NextChange();
            var page = Read(query);
            var left = timeout - time.GetElapsedTime(started);
            if (page.Entries.Count >= count || page.IsEnded || left <= TimeSpan.Zero)
            {
                return page;
            }

            await change.WaitAsync(left, time, gone).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            gone.ThrowIfCancellationRequested();
        }
    }

    /// <summary>Removes all entries. The sequence numbers continue.</summary>
    public void Clear()
    {
        lock (_lock)
        {
            Array.Clear(_ring);
            _first = _last + 1;
            _dropped = 0;
        }
    }

    /// <summary>Ends all waits and prevents new ones.</summary>
    public void End()
    {
        lock (_lock)
        {
            _isEnded = true;
        }

        NotifyWaiters();
    }

    public DateTimeOffset TimeOf(ArrivedRequest request) => time.GetUtcNow() - ElapsedSince(request.Started);

    public TimeSpan ElapsedSince(long started) => time.GetElapsedTime(started);

    /// <summary>Wakes the waiting readers after a change.</summary>
    public void NotifyWaiters()
    {
        TaskCompletionSource? change;
        lock (_lock)
        {
            change = TakeChange();
        }

        change?.SetResult();
    }

    /// <summary>Returns the task source to complete for waiting readers.</summary>
    private TaskCompletionSource? Add(JournalEntry entry)
    {
        lock (_lock)
        {
            entry.Sequence = ++_last;
            _ring[_last % capacity] = entry;
            var isFull = _last - _first >= capacity;
            if (isFull)
            {
                (_first, _dropped) = (_first + 1, _dropped + 1);
            }

            return TakeChange();
        }
    }

    private TaskCompletionSource? TakeChange()
    {
        var change = _change;
        _change = null;
        return change;
    }

    private Task NextChange()
    {
        // Continuations run on other threads, so that requests do not wait for readers.
        lock (_lock)
        {
            return (_change ??= new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously)).Task;
        }
    }

    private (JournalEntry[] Entries, JournalPage Page) Copy()
    {
        lock (_lock)
        {
            var entries = new JournalEntry[_last - _first + 1];
            for (var i = 0; i < entries.Length; i++)
            {
                entries[i] = _ring[(_first + i) % capacity]!;
            }

            return (entries, new JournalPage([], _first, _last, _dropped, _isEnded));
        }
    }
}

/// <summary>An entry of the request journal. The request writes it, and readers can access it at any time.</summary>
/// <param name="journal">The journal, which is notified after each change.</param>
/// <param name="request">The request data.</param>
/// <param name="response">The response, which is read when it begins.</param>
internal sealed class JournalEntry(RequestJournal journal, ArrivedRequest request, HttpResponse response)
{
    /// <summary>The status of a request that has ended without a response.</summary>
    public const int NoResponse = 0;

    private const int None = -1;

    private HttpResponse? _response = response;
    private volatile JournalBody? _body;
    private volatile string? _index;
    private volatile int _status = None;
    private long _duration = None;

    /// <summary>Gets or sets the sequence number. Requests are numbered from 1.</summary>
    public long Sequence { get; set; }

    public ArrivedRequest Request => request;

    /// <summary>Gets the body, or null until the endpoint has read it.</summary>
    public JournalBody? Body => _body;

    /// <summary>Gets the status of the response, or null until the response begins.</summary>
    public int? Status => _status == None ? null : _status;

    /// <summary>Gets the X-Nomad-Index header of the response, or null.</summary>
    public string? Index => _index;

    /// <summary>Gets the duration, or null until the response has ended.</summary>
    public TimeSpan? Duration => Interlocked.Read(ref _duration) is >= 0 and var ticks ? TimeSpan.FromTicks(ticks) : null;

    /// <summary>Stores the body.</summary>
    /// <param name="body">The body, which must not change afterwards.</param>
    public void Take(ReadOnlyMemory<byte> body)
    {
        _body = JournalBody.Of(body);
        journal.NotifyWaiters();
    }

    /// <summary>Records the status and the index immediately before the response is sent.</summary>
    public void Respond()
    {
        // The object is released, because the server uses it again for the next request of the connection.
        if (Interlocked.Exchange(ref _response, null) is not { } response)
        {
            return;
        }

        _index = response.Headers.TryGetValue("X-Nomad-Index", out var index) ? index.ToString() : null;
        _status = response.StatusCode;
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
    /// <param name="isLost">Whether the client has closed the connection.</param>
    public void End(bool isLost)
    {
        Interlocked.Exchange(ref _duration, journal.ElapsedSince(request.Started).Ticks);
        if (isLost)
        {
            RecordNoResponse();
        }
        // A response without a body begins only after this call, but its status is already final.
        Respond();
        journal.NotifyWaiters();
    }
}

/// <param name="Entries">The entries, oldest first.</param>
/// <param name="First">The sequence number of the oldest entry, or one more than Last if the journal is empty.</param>
/// <param name="Last">The sequence number of the latest request, even if it is no longer in the journal.</param>
/// <param name="Dropped">The number of entries that were removed because the journal was full.</param>
/// <param name="IsEnded">Whether the server is stopping.</param>
internal sealed record JournalPage(IReadOnlyList<JournalEntry> Entries, long First, long Last, long Dropped, bool IsEnded);

/// <summary>A filter for the journal. A request matches if it meets all conditions that are not null.</summary>
internal sealed record JournalQuery
{
    /// <summary>Gets the method, which is not case-sensitive.</summary>
    public string? Method { get; init; }

    public PathPattern? Path { get; init; }

    /// <summary>Gets the status, or 0 for requests without a response.</summary>
    public int? Status { get; init; }

    /// <summary>Gets the accessor ID of the token.</summary>
    public string? Token { get; init; }

    /// <summary>Gets the sequence number after which requests match.</summary>
    public long After { get; init; }

    /// <summary>Gets whether the request is still waiting for its response.</summary>
    public bool? IsPending { get; init; }

    /// <summary>Gets the position of a value in the body.</summary>
    public JsonPointer? Pointer { get; init; }

    /// <summary>Gets the value as a string or as JSON text. Null stands for any value.</summary>
    public string? Value { get; init; }

    // The cheapest conditions are checked first, and the body is parsed last.
    public bool Matches(JournalEntry entry)
    {
        var request = entry.Request;
        return entry.Sequence > After
            && (IsPending is null || IsPending == entry.Status is null)
            && (Status is null || Status == entry.Status)
            && (Method is null || Method.Equals(request.Method, StringComparison.OrdinalIgnoreCase))
            && (Token is null || Token.Equals(request.Token, StringComparison.OrdinalIgnoreCase))
            && (Path is null || Path.Matches(request.Path))
            && (Pointer is null || HasValue(entry.Body));
    }

    private bool HasValue(JournalBody? body)
    {
        if (body?.TryParse(out var document) is not true)
        {
            return false;
        }

        using (document)
        {
            try
            {
                return Pointer!.FindOrNull(document.RootElement) is { } found && (Value is null || JsonPointer.TextOf(found) == Value);
            }
            catch (InvalidOperationException)
            {
                // The value is an escaped unpaired surrogate, which no filter can contain.
                return false;
            }
        }
    }
}

/// <summary>The data of a request before its body is read. It contains no secrets.</summary>
/// <param name="Started">The timestamp of the arrival.</param>
/// <param name="Method">The method as the client sent it.</param>
/// <param name="Target">The path and the query as the client sent them.</param>
/// <param name="Headers">A copy of the headers.</param>
/// <param name="Token">The accessor ID of the token. It is empty if there is no token or if it is unknown.</param>
/// <param name="Fault">The name of the fault rule that applies, or null.</param>
internal readonly record struct ArrivedRequest(
    long Started, string Method, string Target, KeyValuePair<string, StringValues>[] Headers, string Token, string? Fault)
{
    public ReadOnlySpan<char> Path => RawTarget.Path(Target);

    /// <summary>Gets the query without its question mark.</summary>
    public ReadOnlySpan<char> Query => RawTarget.Query(Target) is ['?', .. var query] ? query : [];
}

/// <summary>The body of a request without its secrets.</summary>
internal sealed class JournalBody
{
    /// <summary>The maximum length in bytes. The rest is not stored.</summary>
    public const int Limit = 64 * 1024;

    private readonly ReadOnlyMemory<byte> _bytes;

    private JournalBody(ReadOnlyMemory<byte> bytes, bool isCut)
    {
        _bytes = SecretBody.Redact(bytes, isCut);
        IsCut = isCut;
    }

    /// <summary>The maximum depth is sufficient for all real requests. Deeper bodies count as invalid JSON.</summary>
    public static JsonReaderOptions Json { get; } = new() { MaxDepth = 512, AllowMultipleValues = true };

    public bool IsCut { get; }

    public string Text => Encoding.UTF8.GetString(_bytes.Span);

    /// <summary>Creates the body.</summary>
    /// <param name="body">The bytes, which must not change afterwards. They are copied only if there are too many.</param>
    public static JournalBody Of(ReadOnlyMemory<byte> body) =>
        body.Length <= Limit ? new JournalBody(body, false) : new JournalBody(body[..Limit].ToArray(), true);

    /// <summary>Parses the first JSON value, which is the one that Nomad reads.</summary>
    public bool TryParse([NotNullWhen(true)] out JsonDocument? document)
    {
        document = null;
        try
        {
            var reader = new Utf8JsonReader(_bytes.Span, new JsonReaderOptions { MaxDepth = Json.MaxDepth });
            return !_bytes.IsEmpty && JsonDocument.TryParseValue(ref reader, out document);
        }
        catch (JsonException)
        {
            return false;
        }
    }
}

/// <summary>
/// Copies the headers of a request without their secrets. The total length is limited, because headers can have a length of a megabyte.
/// </summary>
internal static class RequestHeaders
{
    private const int MaxHeaders = 100;

    // The maximum number of characters in all names and values.
    private const int Room = 16 * 1024;
    private const int LongestName = 256;

    private static readonly StringValues Redacted = SecretNames.Redacted;
    private static readonly StringValues TooLong = "(too long)";

    /// <summary>Copies headers.</summary>
    /// <param name="headers">The headers, which are valid only until the request ends.</param>
    /// <param name="token">The accessor ID of the token, or an empty string if it is unknown.</param>
    public static KeyValuePair<string, StringValues>[] Copy(IHeaderDictionary headers, string token)
    {
        var copy = new KeyValuePair<string, StringValues>[headers.Count];
        headers.CopyTo(copy, 0);
        if (copy.Length > MaxHeaders)
        {
            copy = copy[..MaxHeaders];
        }

        var room = Room;
        for (var i = 0; i < copy.Length; i++)
        {
            var (name, values) = copy[i];
            if (SecretNames.Name(name))
            {
                copy[i] = new(Bounded(name), Shown(name, token));
            }
            else if ((room -= name.Length + LengthOf(values)) < 0)
            {
                copy[i] = new(Bounded(name), TooLong);
            }
        }

        return copy;
    }

    private static string Bounded(string name) => name.Length > LongestName ? name[..LongestName] : name;

    private static StringValues Shown(string name, string token) =>
        token.Length > 0 && name.Equals("X-Nomad-Token", StringComparison.OrdinalIgnoreCase) ? token : Redacted;

    private static int LengthOf(in StringValues values)
    {
        var length = 0;
        for (var i = 0; i < values.Count; i++)
        {
            length += values[i]?.Length ?? 0;
        }

        return length;
    }
}
