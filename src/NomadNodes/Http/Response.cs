using Microsoft.AspNetCore.Http;
using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Http;

/// <summary>What an endpoint returns: an error, or a body with the headers that Nomad sends beside it.</summary>
internal sealed record Response
{
    private ApiError? Error { get; init; }

    /// <summary>The headers of a read. Nomad: a response for an object that was not found has them, too.</summary>
    private QueryMeta? Meta { get; init; }

    /// <summary>The only header of a write and of some errors of writes.</summary>
    private ulong? Index { get; init; }

    /// <summary>The compact JSON, or null for a response of status 200 without a body.</summary>
    private ReadOnlyMemory<byte>? Body { get; init; }

    private IStoredObject? Row { get; init; }

    private IReadOnlyList<ReadOnlyMemory<byte>>? Elements { get; init; }

    /// <summary>Nomad: some records write their own JSON, which is never indented.</summary>
    private bool IsNeverPretty { get; init; }

    private Func<HttpContext, Task>? Writer { get; init; }

    public static implicit operator Response(ApiError error) => new() { Error = error };

    public static implicit operator Response(ListResult list) =>
        new() { Meta = new QueryMeta(list.Index, NextToken: list.Page.NextToken), Elements = list.Page.Pieces };

    public static implicit operator Response(Outcome<ListResult> outcome) => outcome.Succeeded(out var list, out var error) ? list : error;

    /// <summary>Gets a response of status 200 without a body and a content type.</summary>
    public static Response Empty { get; } = new();

    /// <summary>Gets an error response of Nomad that has neither a text nor a content type.</summary>
    public static Response WithoutText(int status) => Custom(context =>
    {
        context.Response.StatusCode = status;
        return ResponseWriter.WriteEmptyAsync(context);
    });

    /// <summary>Returns JSON with the header of a write.</summary>
    public static Response Written(ulong index, ReadOnlyMemory<byte> body) => new() { Index = index, Body = body };

    /// <summary>Returns JSON without headers about the state.</summary>
    public static Response Json(ReadOnlyMemory<byte> body) => new() { Body = body };

    /// <summary>Returns JSON with the headers of a read.</summary>
    public static Response Read(ulong index, ReadOnlyMemory<byte> body) => new() { Meta = new QueryMeta(index), Body = body };

    /// <summary>Returns an object, or an error if it does not exist.</summary>
    /// <param name="index">The index of the data.</param>
    /// <param name="body">The object, or null if it does not exist.</param>
    /// <param name="missing">The error to return in that case.</param>
    public static Response Find(ulong index, ReadOnlyMemory<byte>? body, ApiError missing) =>
        new() { Meta = new QueryMeta(index), Body = body, Error = body is null ? missing : null };

    public static Response Find(Outcome<RowResult> outcome, ApiError missing) =>
        !outcome.Succeeded(out var found, out var error) ? error
        : found.Row is { } row ? new Response { Meta = new QueryMeta(found.Index), Row = row }
        : Find(found.Index, found.Json, missing);

    /// <summary>Returns the object of a write. Nomad: the response to a failed write has no index.</summary>
    public static Response Written<T>(Outcome<T> outcome, Func<T, ulong> indexOf)
        where T : IWireForm =>
        outcome.Succeeded(out var response, out var error)
            ? new Response { Index = indexOf(response), Body = WireBytes.Of(response) }
            : error;

    /// <summary>Returns the same with the headers of a read. Nomad: a few writes have them, and say that no leader is known.</summary>
    public static Response WrittenWithMeta<T>(Outcome<T> outcome, Func<T, ulong> indexOf)
        where T : IWireForm =>
        outcome.Succeeded(out var response, out var error)
            ? new Response { Meta = new QueryMeta(indexOf(response), KnownLeader: false), Body = WireBytes.Of(response) }
            : error;

    /// <summary>Returns the response to a write without an object. Nomad: it has status 200, no body and no content type.</summary>
    public static Response Written(Outcome<ulong> outcome) =>
        outcome.Succeeded(out var index, out var error) ? new Response { Index = index } : error;

    /// <summary>Returns an error with an index. Nomad: only a few failed writes have one.</summary>
    public static Response Failed(ApiError error, ulong index) => new() { Index = index, Error = error };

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
    public static Response Custom(Func<HttpContext, Task> write) => new() { Writer = write };

    /// <summary>
    /// Returns the same response for records that write their own JSON. If the request asks for indented JSON, only a newline is added.
    /// </summary>
    public Response NeverPretty() => this with { IsNeverPretty = true };

    public Task WriteAsync(HttpContext context, bool pretty)
    {
        if (Writer is not null)
        {
            return Writer(context);
        }

        Meta?.SetOn(context.Response);
        if (Index is { } index)
        {
            QueryMeta.SetIndex(context.Response, index);
        }

        if (Error is not null)
        {
            return ResponseWriter.WriteErrorAsync(context, Error);
        }

        if (IsNeverPretty && pretty && (Row?.Full ?? Body) is { } compact)
        {
            return ResponseWriter.WriteJsonAsync(context, (byte[])[.. compact.Span, (byte)'\n'], pretty: false);
        }

        return Elements is not null ? ResponseWriter.WriteJsonListAsync(context, Elements, pretty)
            : Row is not null ? ResponseWriter.WriteObjectAsync(context, Row, pretty)
            : Body is { } body ? ResponseWriter.WriteJsonAsync(context, body, pretty)
            : ResponseWriter.WriteEmptyAsync(context);
    }
}
