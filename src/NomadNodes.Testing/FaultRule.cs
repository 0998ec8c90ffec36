namespace NomadNodes.Testing;

/// <summary>
/// A rule that injects a fault into matching requests. It applies only to requests under /v1 that the fixture did not send. Set at least
/// one effect. Effects can be combined where that is possible.
/// </summary>
public sealed record FaultRule
{
    /// <summary>Gets the name of the rule. The server generates one if it is null.</summary>
    public string? Name { get; init; }

    /// <summary>Gets the method, or null for any. <c>WRITE</c> is PUT or POST; <c>WATCH</c> is a blocking query or stream.</summary>
    public string? Method { get; init; }

    /// <summary>
    /// Gets the path of the requests to match, such as <c>/v1/node/*</c>, where <c>*</c> stands for any text, and <c>:id</c> or
    /// <c>{id}</c> for one segment. Null matches any path.
    /// </summary>
    public string? Path { get; init; }

    /// <summary>Gets the route of the requests to match, such as <c>/v1/node/:id/drain</c>, or null for any route.</summary>
    public string? Route { get; init; }

    /// <summary>Gets the accessor ID of the token of the requests to match, or null for any token.</summary>
    public string? Token { get; init; }

    /// <summary>
    /// Gets conditions on parameters by their names. The value <c>*</c> stands for any value, and null for a parameter that is absent.
    /// </summary>
    public IReadOnlyDictionary<string, string?>? Query { get; init; }

    /// <summary>Gets conditions on the headers of the request, in the form of <see cref="Query"/>.</summary>
    public IReadOnlyDictionary<string, string?>? RequestHeaders { get; init; }

    /// <summary>Gets a JSON pointer to a value that the body must have, such as <c>/DrainSpec/Deadline</c>.</summary>
    public string? BodyPointer { get; init; }

    /// <summary>Gets the value at <see cref="BodyPointer"/>, or null for any value.</summary>
    public string? EqualTo { get; init; }

    /// <summary>
    /// Gets the probability, from 0 to 1, that the rule applies to a matching request. The default is 1. The random values depend on the
    /// simulation seed.
    /// </summary>
    public double? Probability { get; init; }

    /// <summary>Gets the number of matching requests to skip before the rule applies.</summary>
    public int? Skip { get; init; }

    /// <summary>Gets how many times the rule applies, or null for no limit.</summary>
    public int? Count { get; init; }

    /// <summary>
    /// Gets how long the rule lasts on the cluster's clock, or null for no limit. The time begins when the rule is added, or with
    /// <see cref="Skip"/>, at the first request that is not skipped.
    /// </summary>
    public TimeSpan? For { get; init; }

    /// <summary>Gets the time by which the response is delayed.</summary>
    /// <remarks>
    /// The time is real until the test uses <see cref="Handles.ClockHandle.Provider"/>. From then on, the delay ends on the cluster's
    /// clock, or after the same span of real time outside of runs and advances, whichever is first.
    /// </remarks>
    public TimeSpan? Delay { get; init; }

    /// <summary>Gets the maximum of a random time that is added to <see cref="Delay"/>.</summary>
    public TimeSpan? Jitter { get; init; }

    /// <summary>Gets the status code to return in place of the server's response.</summary>
    public int? Status { get; init; }

    /// <summary>Gets the body of the response that <see cref="Status"/> returns.</summary>
    public string? Text { get; init; }

    /// <summary>Gets headers to add to the response, such as <c>Retry-After</c>.</summary>
    public IReadOnlyDictionary<string, string>? Headers { get; init; }

    /// <summary>Gets whether to close the connection without a response.</summary>
    public bool? Drop { get; init; }

    /// <summary>Gets the number of bytes of the body after which the connection is closed.</summary>
    public long? Truncate { get; init; }

    /// <summary>Gets the value to return in the X-Nomad-Index header.</summary>
    public ulong? Index { get; init; }

    /// <summary>Gets the number to add to the X-Nomad-Index header. A negative number makes the response look stale.</summary>
    public long? IndexOffset { get; init; }

    /// <summary>Gets the value to return in the X-Nomad-KnownLeader header.</summary>
    public bool? KnownLeader { get; init; }

    /// <summary>Gets the value to return in the X-Nomad-LastContact header.</summary>
    public TimeSpan? LastContact { get; init; }

    /// <summary>
    /// Gets whether to return status 500 with the text <c>No cluster leader</c>. Stale reads, event streams and other requests that need no
    /// leader are spared.
    /// </summary>
    public bool? NoLeader { get; init; }

    /// <summary>
    /// Gets whether the rule applies only to writes, which take effect before <see cref="Status"/>, <see cref="NoLeader"/> or
    /// <see cref="Drop"/> makes them fail.
    /// </summary>
    public bool? AfterWrite { get; init; }

    /// <summary>Gets the rate at which the body of the response is sent, in real time.</summary>
    public long? BytesPerSecond { get; init; }

    /// <summary>
    /// Gets the time for which the response is held back after the request has taken effect. It passes like <see cref="Delay"/>.
    /// </summary>
    public TimeSpan? ResponseDelay { get; init; }

    /// <summary>Gets whether an election begins before the request is served.</summary>
    public bool? Election { get; init; }

    /// <summary>Gets what is added to the server's condition before the request is served.</summary>
    public ServerCondition? Condition { get; init; }

    /// <summary>Gets the number of requests that the rule has matched. The server sets it.</summary>
    public long? Matched { get; init; }

    /// <summary>Gets how many times the rule has been applied. The server sets it.</summary>
    public long? Applied { get; init; }
}
