using Microsoft.AspNetCore.Http;
using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Http;

/// <summary>What an endpoint returns: an error, or a body with the headers that Nomad sends beside it.</summary>
/// <remarks>
/// Lists and rows have small types of their own. The less each of thousands of woken readers allocates, the less likely a garbage
/// collection delays the others.
/// </remarks>
internal abstract class Response : IResult
{
    public static implicit operator Response(ApiError error) => new BodyResponse { Error = error };

    public static implicit operator Response(ListResult list) => new ListResponse(list);

    public static implicit operator Response(Outcome<ListResult> outcome) => outcome.Succeeded(out var list, out var error) ? list : error;

    /// <summary>Gets a response of status 200 without a body and a content type.</summary>
    public static Response Empty { get; } = new BodyResponse();

    /// <summary>Gets an error response of Nomad that has neither a text nor a content type.</summary>
    public static Response WithoutText(int status) => Custom(context =>
    {
        context.Response.StatusCode = status;
        return ResponseWriter.WriteEmptyAsync(context);
    });

    /// <summary>Returns JSON with the header of a write.</summary>
    public static Response Written(ulong index, ReadOnlyMemory<byte> body) => new BodyResponse { Index = index, Body = body };

    /// <summary>Returns JSON without headers about the state.</summary>
    public static Response Json(ReadOnlyMemory<byte> body) => new BodyResponse { Body = body };

    /// <summary>Returns JSON with the headers of a read.</summary>
    public static Response Read(ulong index, ReadOnlyMemory<byte> body) => new BodyResponse { Meta = new QueryMeta(index), Body = body };

    /// <summary>Returns an object, or an error if it does not exist.</summary>
    /// <param name="index">The index of the data.</param>
    /// <param name="body">The object, or null if it does not exist.</param>
    /// <param name="missing">The error to return in that case.</param>
    public static Response Find(ulong index, ReadOnlyMemory<byte>? body, ApiError missing) =>
        new BodyResponse { Meta = new QueryMeta(index), Body = body, Error = body is null ? missing : null };

    public static Response Find(Outcome<RowResult> outcome, ApiError missing) =>
        !outcome.Succeeded(out var found, out var error) ? error
        : found.Row is { } row ? new RowResponse(found.Index, row)
        : Find(found.Index, found.Json, missing);

    /// <summary>
    /// Returns the object that a blocking query finds. An endpoint that awaited the query itself would keep its parameters in memory.
    /// </summary>
    public static Response Find(ValueTask<RowResult> query, ApiError missing) =>
        query.IsCompletedSuccessfully ? Find(query.Result, missing) : new PendingResponse(query.AsTask(), missing);

    /// <summary>Returns the object of a write. Nomad: the response to a failed write has no index.</summary>
    public static Response Written<T>(Outcome<T> outcome, Func<T, ulong> indexOf)
        where T : IWireForm => WrittenIn(ApiVersion.Default, outcome, indexOf);

    /// <summary>Returns the same for an object whose members depend on the version.</summary>
    public static Response WrittenIn<T>(ApiVersion version, Outcome<T> outcome, Func<T, ulong> indexOf)
        where T : IWireForm =>
        outcome.Succeeded(out var response, out var error)
            ? new BodyResponse { Index = indexOf(response), Body = WireBytes.In(version, response) }
            : error;

    /// <summary>Returns the same with the headers of a read. Nomad: a few writes have them, and say that no leader is known.</summary>
    public static Response WrittenWithMeta<T>(Outcome<T> outcome, Func<T, ulong> indexOf)
        where T : IWireForm =>
        outcome.Succeeded(out var response, out var error)
            ? new BodyResponse { Meta = new QueryMeta(indexOf(response), KnownLeader: false), Body = WireBytes.Of(response) }
            : error;

    /// <summary>Returns the response to a write without an object. Nomad: it has status 200, no body and no content type.</summary>
    public static Response Written(Outcome<ulong> outcome) =>
        outcome.Succeeded(out var index, out var error) ? new BodyResponse { Index = index } : error;

    /// <summary>Returns an error with an index. Nomad: only a few failed writes have one.</summary>
    public static Response Failed(ApiError error, ulong index) => new BodyResponse { Index = index, Error = error };

    /// <summary>Returns status 204. The response to a write has an index.</summary>
    public static Response NoContent(ulong? index = null) => Custom(context =>
    {
        if (index is { } written)
        {
            QueryMeta.SetIndex(context.Response, written);
        }

        context.Response.StatusCode = StatusCodes.Status204NoContent;
        return Task.CompletedTask;
    });

    /// <summary>Gets the response for an unknown path: status 404 without a body.</summary>
    public static Response NoSuchPath => Custom(static context =>
    {
        context.Response.StatusCode = StatusCodes.Status404NotFound;
        return ResponseWriter.WriteEmptyAsync(context);
    });

    /// <summary>Returns a response that is not JSON or has no fixed length.</summary>
    public static Response Custom(Func<HttpContext, Task> write) => new CustomResponse(write);

    /// <summary>
    /// Returns the same response for records that write their own JSON. If the request asks for indented JSON, only a newline is added.
    /// It has no effect on lists and rows.
    /// </summary>
    public virtual Response NeverPretty() => this;

    /// <summary>Nomad: every value of the parameter <c>pretty</c> except <c>0</c> indents the response, also <c>false</c>.</summary>
    public static bool IsPretty(in GoQuery query) => query.Has("pretty") && query.Get("pretty") != "0";

    public Task ExecuteAsync(HttpContext httpContext) => WriteAsync(httpContext, IsPretty(GoQuery.Parse(RawTarget.Of(httpContext))));

    public abstract Task WriteAsync(HttpContext context, bool pretty);

    private sealed class PendingResponse(Task<RowResult> query, ApiError missing) : Response
    {
        public override async Task WriteAsync(HttpContext context, bool pretty) =>
            await Find(await query, missing).WriteAsync(context, pretty);
    }

    private sealed class CustomResponse(Func<HttpContext, Task> write) : Response
    {
        public override Task WriteAsync(HttpContext context, bool pretty) => write(context);
    }

    private sealed class ListResponse(ListResult list) : Response
    {
        public override Task WriteAsync(HttpContext context, bool pretty)
        {
            new QueryMeta(list.Index, NextToken: list.Page.NextToken).SetOn(context.Response);
            return ResponseWriter.WriteJsonListAsync(context, list.Page.Pieces, pretty);
        }
    }

    private sealed class RowResponse(ulong index, IStoredObject row) : Response
    {
        public override Task WriteAsync(HttpContext context, bool pretty)
        {
            new QueryMeta(index).SetOn(context.Response);
            return ResponseWriter.WriteRowAsync(context, row, pretty);
        }
    }

    private sealed class BodyResponse(bool isNeverPretty = false) : Response
    {
        public ApiError? Error { get; init; }

        /// <summary>The headers of a read. Nomad: a response for an object that was not found has them, too.</summary>
        public QueryMeta? Meta { get; init; }

        /// <summary>The only header of a write and of some errors of writes.</summary>
        public ulong? Index { get; init; }

        /// <summary>The compact JSON, or null for a response of status 200 without a body.</summary>
        public ReadOnlyMemory<byte>? Body { get; init; }

        public override Response NeverPretty() =>
            new BodyResponse(isNeverPretty: true) { Error = Error, Meta = Meta, Index = Index, Body = Body };

        public override Task WriteAsync(HttpContext context, bool pretty)
        {
            Meta?.SetOn(context.Response);
            if (Index is { } index)
            {
                QueryMeta.SetIndex(context.Response, index);
            }

            if (Error is not null)
            {
                return ResponseWriter.WriteErrorAsync(context, Error);
            }

            if (Body is not { } body)
            {
                return ResponseWriter.WriteEmptyAsync(context);
            }

            return isNeverPretty && pretty
                ? ResponseWriter.WriteJsonAsync(context, (byte[])[.. body.Span, (byte)'\n'], pretty: false)
                : ResponseWriter.WriteJsonAsync(context, body, pretty);
        }
    }
}
