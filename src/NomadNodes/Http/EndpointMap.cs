using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Errors;

namespace NomadNodes.Http;

/// <summary>
/// Maps the endpoints of one subject: binds the common parameters, calls the endpoint, and writes its response. It also adds the common
/// parameters and errors to the API document.
/// </summary>
/// <param name="routes">The routes of the cluster.</param>
/// <param name="access">The access rules of the cluster.</param>
/// <param name="subject">The heading in the API document.</param>
internal sealed class EndpointMap(IEndpointRouteBuilder routes, Access access, string subject)
{
    private static readonly string[] PutAndPost = [HttpMethods.Put, HttpMethods.Post];

    private readonly RouteGroupBuilder _group = routes.MapGroup("").WithTags(subject);

    /// <summary>Maps a read.</summary>
    /// <param name="pattern">The path.</param>
    /// <param name="endpoint">Returns the response.</param>
    /// <param name="doc">
    /// Creates the description in the API document. It runs only when the document is generated, so that examples do not slow down the
    /// start.
    /// </param>
    /// <param name="anyMethod">Nomad: some reads do not look at the method. The API document shows GET only.</param>
    public IEndpointConventionBuilder Read(
        string pattern, Func<ReadRequest, ValueTask<Response>> endpoint, Func<EndpointDoc> doc, bool anyMethod = false) =>
        Read(pattern, context => ReadAsync(context, endpoint), doc, anyMethod);

    /// <summary>
    /// Maps a read that reads something before the common parameters, usually the path. <paramref name="first"/> returns the value or a
    /// validation error.
    /// </summary>
    public IEndpointConventionBuilder Read<T>(
        string pattern,
        Func<HttpContext, Outcome<T>> first,
        Func<ReadRequest, T, ValueTask<Response>> endpoint,
        Func<EndpointDoc> doc,
        bool anyMethod = false) =>
        Read(
            pattern,
            context => first(context).Succeeded(out var value, out var error)
                ? ReadAsync(context, request => endpoint(request, value))
                : ResponseWriter.WriteErrorAsync(context, error),
            doc,
            anyMethod);

    /// <summary>Maps a write. Nomad: almost all writes accept both PUT and POST.</summary>
    public IEndpointConventionBuilder Write(string pattern, Func<WriteRequest, ValueTask<Response>> endpoint, Func<EndpointDoc> doc) =>
        Write(pattern, PutAndPost, endpoint, doc);

    public IEndpointConventionBuilder Delete(string pattern, Func<WriteRequest, ValueTask<Response>> endpoint, Func<EndpointDoc> doc) =>
        Write(pattern, [HttpMethods.Delete], endpoint, doc);

    public IEndpointConventionBuilder Write(
        string pattern, IEnumerable<string> methods, Func<WriteRequest, ValueTask<Response>> endpoint, Func<EndpointDoc> doc) =>
        _group.MapMethods(pattern, methods, context => WriteAsync(context, endpoint)).Describe(() => CommonDocs.OfWrite(doc()));

    /// <summary>Maps a read that clients can also send as POST, with a body that says what to read.</summary>
    public IEndpointConventionBuilder ReadByPost(string pattern, Func<ReadRequest, ValueTask<Response>> endpoint, Func<EndpointDoc> doc) =>
        _group.MapMethods(pattern, [HttpMethods.Post], context => ReadAsync(context, endpoint)).Describe(() => CommonDocs.OfRead(doc()));

    /// <summary>Maps a read that completes synchronously.</summary>
    public IEndpointConventionBuilder Read(
        string pattern, Func<ReadRequest, Response> endpoint, Func<EndpointDoc> doc, bool anyMethod = false) =>
        Read(pattern, request => ValueTask.FromResult(endpoint(request)), doc, anyMethod);

    /// <summary>Maps a read that completes synchronously.</summary>
    public IEndpointConventionBuilder Read<T>(
        string pattern,
        Func<HttpContext, Outcome<T>> first,
        Func<ReadRequest, T, Response> endpoint,
        Func<EndpointDoc> doc,
        bool anyMethod = false) =>
        Read(pattern, first, (request, value) => ValueTask.FromResult(endpoint(request, value)), doc, anyMethod);

    /// <summary>Maps a write that completes synchronously.</summary>
    public IEndpointConventionBuilder Write(string pattern, Func<WriteRequest, Response> endpoint, Func<EndpointDoc> doc) =>
        Write(pattern, PutAndPost, endpoint, doc);

    /// <summary>Maps a write that completes synchronously.</summary>
    public IEndpointConventionBuilder Write(
        string pattern, IEnumerable<string> methods, Func<WriteRequest, Response> endpoint, Func<EndpointDoc> doc) =>
        Write(pattern, methods, request => ValueTask.FromResult(endpoint(request)), doc);

    /// <summary>Maps a read without common parameters. Nomad: some reads ignore them, so a malformed one is not an error.</summary>
    public IEndpointConventionBuilder ReadWithoutParameters(string pattern, Func<WriteRequest, Response> endpoint, Func<EndpointDoc> doc) =>
        Write(pattern, [HttpMethods.Get], endpoint, () => doc() with { AcceptsAnyRegion = true });

    /// <summary>Sets the response for all other methods of a path, for paths that do not have Nomad's usual response.</summary>
    public void RejectOtherMethods(string pattern, Response response) =>
        _group.Map(pattern, context => response.WriteAsync(context, pretty: false));

    private IEndpointConventionBuilder Read(string pattern, RequestDelegate handler, Func<EndpointDoc> doc, bool anyMethod)
    {
        if (anyMethod)
        {
            _group.Map(pattern, handler);
        }

        return _group.MapGet(pattern, handler).Describe(() => CommonDocs.OfRead(doc()));
    }

    private Task ReadAsync(HttpContext context, Func<ReadRequest, ValueTask<Response>> endpoint) =>
        ReadParameters.Bind(context).Succeeded(out var parameters, out var error)
            ? SendAsync(context, endpoint(new ReadRequest(context, access, parameters)), parameters.Pretty)
            : ResponseWriter.WriteErrorAsync(context, error);

    private Task WriteAsync(HttpContext context, Func<WriteRequest, ValueTask<Response>> endpoint)
    {
        var parameters = WriteParameters.Bind(context);
        return SendAsync(context, endpoint(new WriteRequest(context, access, parameters)), parameters.Pretty);
    }

    private static Task SendAsync(HttpContext context, ValueTask<Response> response, bool pretty) =>
        response.IsCompletedSuccessfully ? response.Result.WriteAsync(context, pretty) : SendLaterAsync(context, response, pretty);

    private static async Task SendLaterAsync(HttpContext context, ValueTask<Response> response, bool pretty) =>
        await (await response).WriteAsync(context, pretty);
}
