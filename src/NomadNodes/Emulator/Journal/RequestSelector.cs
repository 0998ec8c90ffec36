using NomadNodes.Emulator.Requests;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Journal;

/// <summary>Conditions on what a client has sent, for fault rules and journal filters. A condition that is null always holds.</summary>
internal record RequestSelector
{
    /// <summary>The method that stands for PUT and POST, which are the same to Nomad.</summary>
    public const string Write = "WRITE";

    /// <summary>The method that stands for blocking queries and streams.</summary>
    public const string Watch = "WATCH";

    /// <summary>Gets the method, which is not case-sensitive, <see cref="Write"/> or <see cref="Watch"/>.</summary>
    public string? Method { get; init; }

    public bool SelectsWatches => Watch.Equals(Method, StringComparison.OrdinalIgnoreCase);

    public PathPattern? Path { get; init; }

    /// <summary>Gets the route, such as /v1/node/:id/drain.</summary>
    public string? Route { get; init; }

    /// <summary>Gets the accessor ID of the token.</summary>
    public string? Token { get; init; }

    public IReadOnlyList<NamedCondition> Query { get; init; } = [];

    public IReadOnlyList<NamedCondition> Headers { get; init; } = [];

    /// <summary>Gets the position of a value in the body.</summary>
    public JsonPointer? Pointer { get; init; }

    /// <summary>Gets the value at the pointer as a string or as JSON text. Null stands for any value.</summary>
    public string? Value { get; init; }

    /// <summary>Checks all conditions except that on the body, which is the most expensive one.</summary>
    public bool MatchesHead(ArrivedRequest request) =>
        HasMethod(request) && HasToken(request) && HasPath(request) && HasQuery(request) && HasHeaders(request);

    public bool MatchesBody(JournalBody? body) => Pointer is null || body?.Find(Pointer).Matches(Value) is true;

    /// <summary>Names the requests with all conditions, such as "GET /v1/nodes with the parameter index".</summary>
    public string Describe() =>
        $"{Method ?? "of any method"} {Path?.ToString() ?? Route ?? "of any path"} {string.Join(", ", Details())}".TrimEnd();

    /// <summary>Describes each condition that does not hold for a request.</summary>
    public virtual IEnumerable<string> Mismatches(JournalEntry entry)
    {
        var request = entry.Request;
        string?[] mismatches =
        [
            HasMethod(request) ? null : $"{request.Method}, not {Method}",
            HasPath(request) ? null : "another path",
            HasToken(request) ? null : DescribeToken(request),
            .. Query.Select(condition => condition.Mismatch("parameter", request.Parameter(condition.Name))),
            .. Headers.Select(condition => condition.Mismatch("header", request.Header(condition.Name))),
            MatchesBody(entry.Body) ? null : DescribeOtherBody(entry.Body),
        ];
        return mismatches.OfType<string>();
    }

    public bool HasPath(ArrivedRequest request) =>
        (Route is null || Route == request.Route) && Path?.Matches(request.Path, request.Route) is not false;

    /// <summary>Checks whether a path with this start can match.</summary>
    public bool MayHavePath(ReadOnlySpan<char> start) =>
        Path?.MayMatch(start) is not false && (Route is null || new PathPattern(Route).MayMatch(start));

    /// <summary>Checks whether a recorded request meets all conditions that can be decided, and there are others.</summary>
    protected bool LacksEvidence(ArrivedRequest request, JournalBody? body)
    {
        if (!HasToken(request) || !HasPath(request))
        {
            return false;
        }

        bool?[] results =
        [
            JudgeMethod(request),
            .. Query.Select(condition => request.IsCut ? null : condition.Judge(request.Parameter(condition.Name))),
            .. Headers.Select(condition => condition.Judge(request.Header(condition.Name))),
            JudgeBody(request, body),
        ];
        return results.Contains(null) && !results.Contains(false);
    }

    protected virtual IEnumerable<string> Details()
    {
        var equalTo = Value is null ? "" : $" = '{Value}'";
        string?[] details =
        [
            Route is null || Path is null ? null : $"with the route {Route}",
            Token is null ? null : $"with the token {Token}",
            .. Query.Select(condition => condition.Describe("parameter")),
            .. Headers.Select(condition => condition.Describe("header")),
            Pointer is null ? null : $"with {Pointer}{equalTo} in the body",
        ];
        return details.OfType<string>();
    }

    public bool HasMethod(ArrivedRequest request) =>
        Method is null
        || Method.Equals(request.Method, StringComparison.OrdinalIgnoreCase)
        || (request.Method is "PUT" or "POST" && Method.Equals(Write, StringComparison.OrdinalIgnoreCase))
        || (SelectsWatches && new ClassifiedRequest(request.Method, request.Target).AsksToWait);

    public bool HasToken(ArrivedRequest request) => Token is null || Token.Equals(request.Token, StringComparison.OrdinalIgnoreCase);

    private static string DescribeToken(ArrivedRequest request) =>
        request.Token.Length == 0 ? "no known token" : $"the token {request.Token}";

    private string DescribeOtherBody(JournalBody? body) => body?.Find(Pointer!).Text is { } found
        ? $"{Pointer} is '{NamedCondition.Shorten(found)}', not '{Value}'"
        : $"no {Pointer} in the body";

    private bool HasQuery(ArrivedRequest request) => Query.All(condition => condition.HoldsFor(request.Parameter(condition.Name)));

    private bool HasHeaders(ArrivedRequest request) => Headers.All(condition => condition.HoldsFor(request.Header(condition.Name)));

    /// <summary>Returns null if an index can be in the part of the target that the journal has not stored.</summary>
    private bool? JudgeMethod(ArrivedRequest request) =>
        HasMethod(request) ? true
        : SelectsWatches && request.IsCut ? null
        : false;

    /// <summary>Returns null if the result depends on a part of the body that the journal has redacted or not stored.</summary>
    private bool? JudgeBody(ArrivedRequest request, JournalBody? body)
    {
        if (Pointer is null)
        {
            return true;
        }

        var found = body?.Find(Pointer) ?? (request.AnnouncesBody ? BodyValue.Unknown : BodyValue.Absent);
        return Value is not (null or SecretNames.Redacted) && found.Text is SecretNames.Redacted ? null : found.Matches(Value);
    }
}
