using System.Globalization;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.Primitives;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Emulator;

/// <summary>The endpoints of the request journal under /_emulator/requests.</summary>
internal static class RequestControl
{
    private const string Off = "The request journal is off, because the setting Journal:Capacity is 0. Start the server with a larger one.";
    private const string ClearsAll = "This request has no parameters, because it always deletes all recorded requests.";
    private const string Stopping = "The server is stopping.";

    public static void MapRequests(this IEndpointRouteBuilder control, RequestJournal journal)
    {
        var requests = control.MapGroup("/requests");
        requests.MapGet("/", context => ListAsync(context, journal)).Describe(() => RequestDocs.List);
        requests.MapGet("/wait", context => WaitAsync(context, journal)).Describe(() => RequestDocs.Wait);
        requests.MapDelete("/", context => ClearAsync(context, journal)).Describe(() => RequestDocs.Clear);
    }

    private static Task ListAsync(HttpContext context, RequestJournal journal)
    {
        var errors = new List<string>();
        var query = RequestsQuery.Read(context.Request.Query, errors);
        return ErrorFor(context, journal, errors) ?? ControlJson.WriteAsync(context, RequestView.Of(journal.Read(query), journal));
    }

    private static Task ClearAsync(HttpContext context, RequestJournal journal)
    {
        // A request with parameters expects that only some entries are deleted.
        if (context.Request.Query.Count > 0)
        {
            return ControlJson.RejectAsync(context, [ClearsAll]);
        }

        journal.Clear();
        return ListAsync(context, journal);
    }

    private static async Task WaitAsync(HttpContext context, RequestJournal journal)
    {
        var errors = new List<string>();
        var (query, count, timeout) = RequestsQuery.ReadWait(context.Request.Query, Math.Max(journal.Capacity, 1), errors);
        if (ErrorFor(context, journal, errors) is { } rejection)
        {
            await rejection;
            return;
        }

        var page = await journal.WaitAsync(query, count, timeout, context.RequestAborted);
        if (page.Entries.Count >= count)
        {
            await ControlJson.WriteAsync(context, RequestView.Of(page, journal));
        }
        else if (page.IsEnded)
        {
            await ControlJson.RejectAsync(context, [Stopping], StatusCodes.Status503ServiceUnavailable);
        }
        else
        {
            await ControlJson.RejectAsync(
                context,
                MissedRequests.Describe(journal, page.Entries.Count, count, timeout),
                StatusCodes.Status408RequestTimeout);
        }
    }

    /// <summary>Returns null if the journal is enabled and the server is not stopping.</summary>
    private static Task? ErrorFor(HttpContext context, RequestJournal journal, List<string> errors)
    {
        if (journal.Capacity == 0)
        {
            return ControlJson.RejectAsync(context, [Off], StatusCodes.Status409Conflict);
        }

        return errors.Count > 0 ? ControlJson.RejectAsync(context, errors) : null;
    }
}

/// <summary>Parses the parameters of the endpoints that read the journal.</summary>
internal sealed class RequestsQuery
{
    private static readonly string[] Filters = ["method", "path", "status", "token", "pointer", "equals", "after", "pending"];
    // For these parameters, an empty text is valid: it stands for the whole body or for an empty value.
    private static readonly string[] Emptiable = ["pointer", "equals"];
    private static readonly string[] Waits = [.. Filters, "count", "timeout"];
    private static readonly string[] Watchers = ["path", "count", "timeout"];
    private const int MaxWatchers = 1_000_000;
    private static readonly TimeSpan DefaultWait = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan LongestWait = TimeSpan.FromHours(1);

    private readonly IQueryCollection _query;
    private readonly List<string> _errors;

    private RequestsQuery(IQueryCollection query, List<string> errors)
    {
        _query = query;
        _errors = errors;
    }

    /// <summary>Parses the filter. If there are errors, the result must not be used.</summary>
    public static JournalQuery Read(IQueryCollection query, List<string> errors)
    {
        var reader = new RequestsQuery(query, errors);
        reader.RejectOthers(Filters);
        return reader.ReadFilters();
    }

    /// <summary>Parses the filter, the number of requests to wait for and the timeout.</summary>
    /// <param name="query">The parameters.</param>
    /// <param name="most">The maximum number of requests.</param>
    /// <param name="errors">Receives the validation errors.</param>
    public static (JournalQuery Query, int Count, TimeSpan Timeout) ReadWait(IQueryCollection query, int most, List<string> errors)
    {
        var reader = new RequestsQuery(query, errors);
        reader.RejectOthers(Waits);
        return (reader.ReadFilters(), reader.ReadCount(most), reader.ReadTimeout());
    }

    /// <summary>Reads which watchers are waited for, how many and how long.</summary>
    public static (PathPattern? Path, int Count, TimeSpan Timeout) ReadWatchers(IQueryCollection query, List<string> errors)
    {
        var reader = new RequestsQuery(query, errors);
        reader.RejectOthers(Watchers);
        return (reader.ReadPath(), reader.ReadCount(MaxWatchers), reader.ReadTimeout());
    }

    private JournalQuery ReadFilters()
    {
        var pointer = Text("pointer");
        if (pointer is null && Text("equals") is not null)
        {
            _errors.Add("equals: needs a pointer. Add pointer=/Some/Member.");
        }

        return new JournalQuery
        {
            Method = Text("method"),
            Path = ReadPath(),
            Status = (int?)Number("status", 0, 599),
            Token = Text("token"),
            After = Number("after", 0, long.MaxValue) ?? 0,
            IsPending = ReadPending(),
            Pointer = pointer is null
                ? null
                : JsonPointer.Parse(pointer)
                    ?? Reject<JsonPointer>(
                        $"pointer: '{pointer}' is not a valid JSON pointer. Use a form such as /Node/ID or /Nodes/0/Name."),
            Value = Text("equals"),
        };
    }

    private PathPattern? ReadPath()
    {
        if (Text("path") is not { } path)
        {
            return null;
        }

        return path.Length > 0 && path[0] is '/' or '*' && !path.Contains('?')
            ? new PathPattern(path)
            : Reject<PathPattern>(
                $"path: '{path}' is not a valid path. Use a path without a query, such as /v1/node/*, where * matches any text.");
    }

    private bool? ReadPending()
    {
        if (Text("pending") is not { } text)
        {
            return null;
        }

        if (bool.TryParse(text, out var pending))
        {
            return pending;
        }

        _errors.Add($"pending: '{text}' is not true or false.");
        return null;
    }

    private int ReadCount(int most) => (int)(Number("count", 1, most) ?? 1);

    private TimeSpan ReadTimeout()
    {
        if (Text("timeout") is not { } text)
        {
            return DefaultWait;
        }

        if (DurationText.Parse(text) is { } timeout && timeout <= LongestWait)
        {
            return timeout;
        }

        _errors.Add($"timeout: '{text}' is not a valid duration. Use 0s to {LongestWait.TotalHours}h, such as 500ms or 30s.");
        return default;
    }

    private long? Number(string name, long least, long most)
    {
        if (Text(name) is not { } text)
        {
            return null;
        }

        if (long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number >= least && number <= most)
        {
            return number;
        }

        _errors.Add($"{name}: '{text}' is not a whole number between {least} and {most}.");
        return null;
    }

    // The validation reports all other empty parameters.
    private string? Text(string name) =>
        _query.TryGetValue(name, out var values) && (values[0] is { Length: > 0 } || Emptiable.Contains(name)) ? values[0] ?? "" : null;

    private T? Reject<T>(string error)
        where T : class
    {
        _errors.Add(error);
        return null;
    }

    private void RejectOthers(string[] known)
    {
        foreach (var (name, values) in _query)
        {
            if (!known.Contains(name, StringComparer.OrdinalIgnoreCase))
            {
                _errors.Add(
                    $"{name}: is not a known parameter. "
                        + $"{(Suggestion.Nearest(name, known) is { } nearest ? $"Did you mean {nearest}?" : $"The parameters are {string.Join(", ", known)}.")}");
            }
            else if (StringValues.IsNullOrEmpty(values) && !Emptiable.Contains(name, StringComparer.OrdinalIgnoreCase))
            {
                _errors.Add($"{name}: is empty. Give it a value or leave it out.");
            }
            else if (values.Count > 1)
            {
                _errors.Add($"{name}: occurs {values.Count} times. Send it once.");
            }
        }
    }
}

/// <summary>Formats the entries of the journal for responses.</summary>
internal static class RequestView
{
    /// <summary>Gets the matching entries and the extent of the journal.</summary>
    public static object Of(JournalPage page, RequestJournal journal) =>
        new { Requests = page.Entries.Select(entry => Of(entry, journal)), page.Last, page.Dropped };

    private static object Of(JournalEntry entry, RequestJournal journal)
    {
        var request = entry.Request;
        var duration = entry.Duration;
        return new
        {
            entry.Sequence,
            Time = journal.TimeOf(request),
            request.Method,
            Path = request.Path.ToString(),
            Query = request.Query.ToString(),
            Headers = HeadersOf(request),
            Body = entry.Body?.Text ?? "",
            BodyTruncated = entry.Body?.IsCut ?? false,
            request.Token,
            Fault = request.Fault ?? "",
            entry.Status,
            Index = ulong.TryParse(entry.Index, NumberStyles.None, CultureInfo.InvariantCulture, out var index) ? index : (ulong?)null,
            Duration = duration is { } time ? DurationText.Of(time) : null,
        };
    }

    // Names that differ only in letter case belong to the same header.
    private static Dictionary<string, string> HeadersOf(ArrivedRequest request)
    {
        var headers = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase);
        foreach (var (name, values) in request.Headers)
        {
            headers[name] = values.ToString();
        }

        return headers;
    }
}

/// <summary>Describes the recorded requests after a timeout, to help the user find the reason.</summary>
internal static class MissedRequests
{
    // Only the latest requests are included, because the user can list the others.
    private const int Shown = 10;

    /// <param name="journal">The journal with the recorded requests.</param>
    /// <param name="found">The number of matching requests.</param>
    /// <param name="wanted">The expected number of requests.</param>
    /// <param name="timeout">The timeout.</param>
    public static IReadOnlyList<string> Describe(RequestJournal journal, int found, int wanted, TimeSpan timeout) =>
        Describe(journal, $"{found} of {wanted} requests that match arrived within {DurationText.Of(timeout)}.");

    /// <param name="journal">The journal whose latest requests are listed.</param>
    /// <param name="result">A sentence that describes the reason of the timeout.</param>
    public static IReadOnlyList<string> Describe(RequestJournal journal, string result)
    {
        var all = journal.Read(new JournalQuery()).Entries;
        var first = $"{result} The journal contains {all.Count} "
            + $"{(all.Count == 1 ? "request" : "requests")}{(all.Count > Shown ? $"; the newest {Shown}" : "")}{(all.Count > 0 ? ":" : ".")}";
        return [first, .. all.Skip(all.Count - Shown).Select(Describe)];
    }

    private static string Describe(JournalEntry entry)
    {
        var became = entry.Status switch
        {
            null => "waiting for the response",
            JournalEntry.NoResponse => "no response",
            var status => status.Value.ToString(CultureInfo.InvariantCulture),
        };
        return $"{entry.Sequence}: {entry.Request.Method} {entry.Request.Target}: {became}";
    }
}

/// <summary>The API document of the endpoints of the request journal.</summary>
internal static class RequestDocs
{
    private const string Found =
        """{"Requests": [{"Sequence": 1, "Time": "2026-11-22T09:45:00+00:00", "Method": "PUT", "Path": "/v1/node/f7476465-4d6e-c0de-26d0-e383c49be941/drain", "Query": "namespace=default", "Headers": {"Host": "localhost:4646"}, "Body": "{\"MarkEligible\": true}", "BodyTruncated": false, "Token": "", "Fault": "", "Status": 200, "Index": 22, "Duration": "1.2ms"}], "Last": 1, "Dropped": 0}""";

    private static readonly ParameterDoc[] Filters =
    [
        ParameterDoc.Text("method", "Requests with this method, in any letter case.", "PUT"),
        ParameterDoc.Text("path", "Requests for these paths; * matches any text.", "/v1/node/*"),
        ParameterDoc.Number("status", "Requests with this response status; 0 for requests without a response.", "200"),
        ParameterDoc.Text("token", "Requests with the ACL token that has this accessor ID.", "7a5f1f4b-0f3c-4f6e-9a0a-0d8b6a4f2c11"),
        ParameterDoc.Text("pointer", "Requests whose JSON body has a value at this JSON pointer.", "/MarkEligible"),
        ParameterDoc.Text("equals", "The value at the pointer: a text as it is, anything else as JSON.", "true"),
        ParameterDoc.Number("after", "Requests with a higher Sequence.", "0"),
        ParameterDoc.Switch("pending", "Requests that wait for their response (true) or do not (false).", "false"),
    ];

    private static readonly ResponseDoc Wrong = new(
        400,
        "All validation errors",
        ResponseDoc.Json,
        new Example("""{"Errors": ["pending: 'x' is not true or false."]}""", typeof(ErrorsResponse)));

    private static readonly ResponseDoc Off = new(
        409,
        "The request journal is off",
        ResponseDoc.Json,
        new Example(
            """{"Errors": ["The request journal is off, because the setting Journal:Capacity is 0. Start the server with a larger one."]}""",
            typeof(ErrorsResponse)));

    public static readonly EndpointDoc List = new("List the recorded requests")
    {
        Description = "The newest requests to Nomad's API, oldest first, recorded from their arrival on: "
            + "Status is null until the response begins, Duration until it ends. Secrets are removed.",
        Parameters = [.. Filters, ControlDocs.Token],
        Responses = [ControlDocs.Response("The requests that match all filters.", Found), Wrong, Off, ControlDocs.Rejected],
    };

    public static readonly EndpointDoc Wait = new("Wait for requests")
    {
        Description = "Returns when the given number of requests match all filters, including earlier ones. "
            + "The timeout is in real time, also with a manual clock.",
        Parameters =
        [
            ParameterDoc.Number("count", "The number of requests.", "1"),
            ParameterDoc.Text("timeout", "How long to wait: 30s by default, at most 1h.", "5s"),
            .. Filters,
            ControlDocs.Token,
        ],
        Responses =
        [
            ControlDocs.Response("The requests arrived.", Found),
            Wrong,
            new ResponseDoc(
                408,
                "Too few requests arrived in time",
                ResponseDoc.Json,
                new Example(
                    """{"Errors": ["0 of 1 requests that match arrived within 5s. The journal contains 1 request:", "1: GET /v1/nodes: 200"]}""",
                    typeof(ErrorsResponse))),
            Off,
            new ResponseDoc(
                503,
                "The server is stopping",
                ResponseDoc.Json,
                new Example("""{"Errors": ["The server is stopping."]}""", typeof(ErrorsResponse))),
            ControlDocs.Rejected,
        ],
    };

    public static readonly EndpointDoc Clear = new("Delete the recorded requests")
    {
        Description = "Sequence continues from its last value.",
        Parameters = [ControlDocs.Token],
        Responses =
            [ControlDocs.Response("The empty journal.", """{"Requests": [], "Last": 17, "Dropped": 0}"""), Off, ControlDocs.Rejected],
    };
}
