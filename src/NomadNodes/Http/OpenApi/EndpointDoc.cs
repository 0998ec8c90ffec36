using System.Reflection;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace NomadNodes.Http;

/// <summary>
/// The description of an endpoint in the API document. A test checks that every endpoint has one (<see cref="EndpointDocSource"/>).
/// </summary>
/// <param name="Summary">A title of one line.</param>
internal sealed record EndpointDoc(string Summary)
{
    /// <summary>Gets additional text in Markdown. It can link to a page of docs/ by its file name, as in <c>(time.md)</c>.</summary>
    public string Description { get; init; } = "";

    /// <summary>Gets the fields, rules and limits that follow the description, in the same form.</summary>
    public string Details { get; init; } = "";

    /// <summary>Gets the permissions that the endpoint needs, in the same form, or null if the document does not name them.</summary>
    public string? Acl { get; init; }

    public IReadOnlyList<ParameterDoc> Parameters { get; init; } = [];

    /// <summary>Gets the description of the body, or null if the endpoint does not read a body.</summary>
    public BodyDoc? Body { get; init; }

    public IReadOnlyList<ResponseDoc> Responses { get; init; } = [];

    /// <summary>Gets whether the endpoint does not have the common error for an unknown region.</summary>
    public bool AcceptsAnyRegion { get; init; }

    /// <summary>Gets whether the endpoint does not have the common error for a token without the permission.</summary>
    public bool AcceptsAnyToken { get; init; }

    /// <summary>Gets whether a write calls <see cref="WriteRequest.ValidateReadParameters"/>.</summary>
    public bool HasReadParameters { get; init; }

    /// <summary>Gets all paragraphs below the summary.</summary>
    public string Text => string.Join(
        "\n\n", new[] { Description, Acl is null ? "" : $"**ACL:** {Acl}", Details }.Where(paragraph => paragraph.Length > 0));
}

/// <summary>The metadata of an endpoint that creates its description in the API document.</summary>
internal sealed class EndpointDocSource(Func<EndpointDoc> doc)
{
    /// <summary>Gets the complete description of an endpoint, or null if it has none.</summary>
    public static EndpointDoc? DocOf(Endpoint endpoint) => endpoint.Metadata.GetMetadata<EndpointDocSource>() is { } source
        ? CommonDocs.Complete(source.Create(), endpoint.Metadata.GetMetadata<MethodInfo>())
        : null;

    /// <summary>Gets the methods that the API document shows. A read that accepts every method is shown as GET.</summary>
    public static IReadOnlyList<string> MethodsOf(Endpoint endpoint) => endpoint.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods
        ?? (endpoint.Metadata.GetMetadata<EndpointDocSource>() is null ? [] : [HttpMethods.Get]);

    private EndpointDoc Create() => doc();
}

/// <summary>The description of a parameter in the path or the query.</summary>
/// <param name="Name">The name in the request.</param>
/// <param name="In">The location, as OpenAPI names it: <c>path</c> or <c>query</c>.</param>
/// <param name="Type">The JSON type of the value.</param>
/// <param name="Description">The effect, the default, and the response to a value that is not valid.</param>
/// <param name="Example">A valid value.</param>
internal sealed record ParameterDoc(string Name, string In, string Type, string Description, string Example)
{
    /// <summary>Gets the name among the document's components, if many endpoints have the parameter.</summary>
    public string? SharedAs { get; init; }

    /// <summary>Gets whether tools such as Swagger UI send the example. Other examples appear only in the description.</summary>
    public bool IsPrefilled { get; private init; } = In == "path";

    public static ParameterDoc Path(string name, string description, string example) => new(name, "path", "string", description, example);

    public static ParameterDoc Text(string name, string description, string example) => new(name, "query", "string", description, example);

    public static ParameterDoc Number(string name, string description, string example) =>
        new(name, "query", "integer", description, example);

    public static ParameterDoc Switch(string name, string description, string example) =>
        new(name, "query", "boolean", description, example);

    public ParameterDoc Prefilled() => this with { IsPrefilled = true };
}

/// <summary>A request body in JSON.</summary>
/// <param name="Description">The fields and their effects.</param>
/// <param name="Example">A valid body.</param>
/// <param name="Required">Whether the endpoint rejects a request without a body.</param>
internal sealed record BodyDoc(string Description, Example Example, bool Required = true)
{
    /// <summary>Gets the names of all fields of a control call's body, or null if they are the properties of the example's type.</summary>
    public IReadOnlyList<string>? Fields { get; init; }
}

/// <summary>The description of a response.</summary>
/// <param name="Status">The status code.</param>
/// <param name="Description">The condition for this response.</param>
/// <param name="ContentType">The content type, or an empty string if there is no body.</param>
/// <param name="Example">An example of the body.</param>
internal sealed record ResponseDoc(int Status, string Description, string ContentType, Example Example)
{
    public const string Json = "application/json";

    // With a charset, NSwag's clients read the text as JSON.
    public const string PlainText = "text/plain";

    /// <summary>Gets the name among the document's components, if many endpoints have the response.</summary>
    public string? SharedAs { get; init; }

    /// <summary>Gets the headers that clients read.</summary>
    public IReadOnlyList<HeaderDoc> Headers { get; init; } = [];

    public static ResponseDoc Read(string description, Example example, params HeaderDoc[] more) =>
        new(200, description, Json, example) { Headers = [.. HeaderDoc.ReadMeta, .. more] };

    public static ResponseDoc Written(string description, Example example) =>
        new(200, description, Json, example) { Headers = [HeaderDoc.Index] };

    public static ResponseDoc WrittenEmpty(string description) => new(200, description, "", "") { Headers = [HeaderDoc.Index] };

    public static ResponseDoc Error(int status, string description, string text) => new(status, description, PlainText, text);
}

/// <summary>The description of a response header.</summary>
internal sealed record HeaderDoc(string Name, string Description, string Example)
{
    public static readonly HeaderDoc Index =
        new("X-Nomad-Index", "The index of the data in the response. After a write, it is the index of the write.", "42");

    public static readonly HeaderDoc NextToken = new(
        "X-Nomad-Nexttoken", "The token of the next page, if there is one.", "fb2170a8-257d-3c64-b14d-bc06cc94e34c");

    /// <summary>The headers that every read returns.</summary>
    public static readonly IReadOnlyList<HeaderDoc> ReadMeta =
    [
        Index,
        new("X-Nomad-Knownleader", "Whether the server knows a leader.", "true"),
        new("X-Nomad-Lastcontact", "The milliseconds since the server's last contact with the leader.", "0"),
    ];
}

/// <summary>An example of a request or response body.</summary>
/// <param name="Json">The JSON text of an object or a list of objects.</param>
/// <param name="Type">
/// The record or request that declares the members of the object. If it is null, the schema is derived from the text.
/// </param>
/// <param name="Name">Nomad's name of the schema, if <paramref name="Type"/> is a stub.</param>
internal sealed record Example(string Json, Type? Type = null, string? Name = null)
{
    /// <summary>Gets whether the whole body can be null.</summary>
    public bool CanBeNull { get; init; }

    /// <summary>Gets the types of members, at any depth, that the text does not show completely. A list has its elements' type.</summary>
    public IReadOnlyDictionary<string, Type>? Members { get; init; }

    public static implicit operator Example(string json) => new(json);

    public Example AsList() => this with { Json = $"[{Json}]" };
}

/// <summary>Adds an endpoint's description to its metadata.</summary>
internal static class DescribeExtensions
{
    /// <param name="doc">
    /// Creates the description. It runs only when the API document is generated, so that examples do not slow down the start.
    /// </param>
    public static IEndpointConventionBuilder Describe(this IEndpointConventionBuilder endpoint, Func<EndpointDoc> doc)
    {
        var source = new EndpointDocSource(doc);
        endpoint.Add(builder => builder.Metadata.Add(source));
        return endpoint;
    }
}
