using NomadNodes.Emulator.Journal;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Faults;

/// <summary>A fault rule. Only the first rule that applies to a request has an effect.</summary>
internal sealed record FaultRule
{
    /// <summary>Gets the name, which is unique in the cluster. If it is empty, a name is generated.</summary>
    public string Name { get; init; } = "";

    /// <summary>Gets the <see cref="RequestSelector.Method"/>, or null for all methods.</summary>
    public string? Method { get; init; }

    /// <summary>Gets the text of a <see cref="PathPattern"/>. Null stands for all paths under /v1.</summary>
    public string? Path { get; init; }

    /// <summary>Gets the route, such as /v1/node/:id/drain, or null for all routes.</summary>
    public string? Route { get; init; }

    /// <summary>Gets the accessor ID of the request's token, or null for all requests.</summary>
    public string? Token { get; init; }

    /// <summary>Gets the conditions on parameters (see <see cref="NamedCondition"/>).</summary>
    public Dictionary<string, string?>? Query { get; init; }

    /// <summary>Gets the conditions on the headers of the request.</summary>
    public Dictionary<string, string?>? RequestHeaders { get; init; }

    /// <summary>Gets the position of a value that the body must have, or null for all bodies.</summary>
    public string? BodyPointer { get; init; }

    /// <summary>Gets the value at <see cref="BodyPointer"/>, or null for any value.</summary>
    public string? EqualTo { get; init; }

    /// <summary>Gets the probability, from 0 to 1, that the rule applies to a matching request.</summary>
    public double Probability { get; init; } = 1;

    /// <summary>Gets the number of matching requests to skip.</summary>
    public int Skip { get; init; }

    /// <summary>Gets how many times the rule applies, or null for no limit.</summary>
    public int? Count { get; init; }

    /// <summary>
    /// Gets how long the rule lasts on the cluster's clock, or null for no limit. With <see cref="Skip"/>, the time begins at the first
    /// request that is not skipped.
    /// </summary>
    public TimeSpan? For { get; init; }

    /// <summary>Gets the time to wait before any other effect.</summary>
    public TimeSpan Delay { get; init; }

    /// <summary>Gets the maximum of a random time that is added to the delay.</summary>
    public TimeSpan Jitter { get; init; }

    /// <summary>Gets the status of a response that replaces the normal one. The request has no other effect.</summary>
    public int? Status { get; init; }

    /// <summary>Gets the body of that response, or null for the usual text of the status.</summary>
    public string? Text { get; init; }

    /// <summary>Gets headers that replace those of the response. An empty value removes the header.</summary>
    public IReadOnlyDictionary<string, string> Headers { get; init; } = new Dictionary<string, string>();

    /// <summary>Gets whether the connection is closed without a response. The request has no other effect.</summary>
    public bool Drop { get; init; }

    /// <summary>
    /// Gets the number of bytes of the body after which the connection is closed. Compressed bytes are counted if the response is
    /// compressed.
    /// </summary>
    public long? Truncate { get; init; }

    /// <summary>Gets the value of X-Nomad-Index for responses that have this header.</summary>
    public ulong? Index { get; init; }

    /// <summary>Gets a number to add to X-Nomad-Index for responses that have this header. The result is never below 0.</summary>
    public long? IndexOffset { get; init; }

    /// <summary>Gets the value of X-Nomad-KnownLeader for responses that have this header.</summary>
    public bool? KnownLeader { get; init; }

    /// <summary>Gets the value of X-Nomad-LastContact for responses that have this header.</summary>
    public TimeSpan? LastContact { get; init; }

    /// <summary>Gets whether to respond like a server without a leader. A request that needs one has no other effect.</summary>
    public bool NoLeader { get; init; }

    /// <summary>Gets whether the rule applies only to writes, which take effect before they fail.</summary>
    public bool AfterWrite { get; init; }

    /// <summary>Gets the rate at which the body is sent, in real time.</summary>
    public long? BytesPerSecond { get; init; }

    /// <summary>Gets the time for which the response is held back after the request has taken effect.</summary>
    public TimeSpan ResponseDelay { get; init; }

    /// <summary>Gets whether an election begins before the request is served.</summary>
    public bool Election { get; init; }

    /// <summary>Gets what is added to the server's condition before the request is served, or null.</summary>
    public ConditionRequest? Condition { get; init; }

    /// <summary>Gets whether delays follow the cluster's clock, also if the waits of blocking queries do not.</summary>
    public bool AlwaysFollowsClock { get; init; }

    /// <summary>Gets what a request waits for before <see cref="Drop"/> closes its connection, or null.</summary>
    public Func<CancellationToken, Task>? BeforeDrop { get; init; }

    /// <summary>Gets how an event stream breaks when it has new events, or null.</summary>
    public StreamBreak? Break { get; init; }

    public bool StartsTrouble => Election || Condition is not null;

    public bool MakesRequestFail => Status >= 400 || Drop || Truncate is not null || NoLeader || Break is not null;

    /// <summary>Gets whether the request fails without an effect.</summary>
    public bool RefusesRequest => !AfterWrite && (Status is not null || Drop || NoLeader);

    /// <summary>Gets whether only the course of the request shows if the rule has an effect.</summary>
    public bool DependsOnResponse =>
        AfterWrite
        || NoLeader
        || Break is not null
        || (Status is null && !Drop && (Truncate is not null || (HasUncertainEffect && !ChangesEveryResponse)));

    /// <summary>Gets whether the rule changes nothing in a response but X-Nomad headers, which not every response has.</summary>
    public bool OnlyEditsHeaders => EditsNomadHeaders && Status is null && !MakesRequestFail && !ChangesEveryResponse;

    private bool EditsNomadHeaders => Index is not null || IndexOffset is not null || KnownLeader is not null || LastContact is not null;

    // The server can already be in the trouble, and a watch may never get a response.
    private bool HasUncertainEffect => EditsNomadHeaders || StartsTrouble || ResponseDelay > TimeSpan.Zero;

    private bool ChangesEveryResponse => Delay + Jitter > TimeSpan.Zero || Headers.Count > 0 || BytesPerSecond is not null;

    public RequestSelector ToSelector() => new()
    {
        Method = Method,
        Path = Path is null && Route is not null ? null : new PathPattern(Path ?? "/v1/*"),
        Route = Route,
        Token = Token,
        Query = NamedCondition.ListOf(Query),
        Headers = NamedCondition.ListOf(RequestHeaders),
        Pointer = BodyPointer is null ? null : JsonPointer.Parse(BodyPointer),
        Value = EqualTo,
    };

    /// <summary>Gets whether the rule is the planned failure of a sweep, and not a rule of the test.</summary>
    public bool IsOfSweep { get; init; }
}

internal enum StreamBreak
{
    /// <summary>The connection closes after one line and half of the next.</summary>
    Cut,

    /// <summary>The response ends after one line.</summary>
    Closed,

    /// <summary>No events are sent for a while. Then the connection closes, and the server forgets all events so far.</summary>
    Gap,
}
