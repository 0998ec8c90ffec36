namespace NomadNodes.Testing;

/// <summary>A filter for the request journal. A request matches if it meets all conditions that are set.</summary>
public sealed record RequestFilter
{
    /// <summary>
    /// Gets the HTTP method. It is not case-sensitive. <c>WRITE</c> is PUT or POST, which are the same to Nomad. <c>WATCH</c> is a read
    /// with an index above 0, or a stream.
    /// </summary>
    public string? Method { get; init; }

    /// <summary>Gets the path, in which <c>*</c> stands for any text, and <c>:id</c> or <c>{id}</c> for one segment.</summary>
    public string? Path { get; init; }

    /// <summary>Gets the route, such as <c>/v1/node/:id/drain</c>. A route that does not exist is an error.</summary>
    public string? Route { get; init; }

    /// <summary>
    /// Gets conditions on parameters by their names. The value <c>*</c> stands for any value, and null for a parameter that is absent.
    /// </summary>
    public IReadOnlyDictionary<string, string?>? Query { get; init; }

    /// <summary>Gets conditions on the headers of the request, in the form of <see cref="Query"/>.</summary>
    public IReadOnlyDictionary<string, string?>? Headers { get; init; }

    /// <summary>Gets the status code of the response.</summary>
    public int? Status { get; init; }

    /// <summary>Gets the accessor ID of the token.</summary>
    public string? Token { get; init; }

    /// <summary>
    /// Gets a JSON pointer to a value in the body, such as <c>/DrainSpec/Deadline</c>. The value must exist or, if <see cref="EqualTo"/> is
    /// set, be equal to it.
    /// </summary>
    public string? BodyPointer { get; init; }

    /// <summary>Gets the expected value at <see cref="BodyPointer"/>.</summary>
    public string? EqualTo { get; init; }

    /// <summary>Gets a sequence number. Only later requests match.</summary>
    public ulong? After { get; init; }

    /// <summary>Gets whether to match only requests that are still waiting (true) or only those that have a response (false).</summary>
    public bool? Pending { get; init; }
}
