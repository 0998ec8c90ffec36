using System.Diagnostics.CodeAnalysis;
using System.Text;
using System.Text.Json;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;
using NomadNodes.Http;

namespace NomadNodes.Emulator;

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

    /// <summary>Gets or sets the sequence number. Requests are numbered from 1.</summary>
    public long Sequence { get; set; }

    public ArrivedRequest Request => request;

    /// <summary>Gets or sets the name of the fault rule that applies, or null.</summary>
    public string? Fault { get; set; }

    /// <summary>Gets or sets the condition of the server that has affected the request, or null.</summary>
    public string? Condition { get; set; }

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

    /// <summary>Stores the body.</summary>
    /// <param name="body">The body, which must not change afterwards.</param>
    public void Take(ReadOnlyMemory<byte> body)
    {
        _body = JournalBody.Of(body);
        _journal?.NotifyWaiters();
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

/// <summary>The data of a request before its body is read. It contains no secrets.</summary>
/// <param name="Started">The timestamp of the arrival.</param>
/// <param name="Method">The method as the client sent it.</param>
/// <param name="Target">The path and the query as the client sent them.</param>
/// <param name="Headers">A copy of the headers.</param>
/// <param name="Token">The accessor ID of the token. It is empty if there is no token or if it is unknown.</param>
internal readonly record struct ArrivedRequest(
    long Started, string Method, string Target, KeyValuePair<string, StringValues>[] Headers, string Token)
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
    public const string TooLong = "(too long)";

    private const int MaxHeaders = 100;

    // The maximum number of characters in all names and values.
    private const int Room = 16 * 1024;
    private const int LongestName = 256;

    private static readonly StringValues Redacted = SecretNames.Redacted;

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
            if (!IsCommon(name) && SecretNames.Name(name))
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

    // Saves the search for the words of secrets in the headers that nearly every request has.
    private static bool IsCommon(string name) => name is "Host" or "User-Agent" or "Accept" or "Accept-Encoding";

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
