using Microsoft.AspNetCore.Http;
using NomadNodes.Emulator.Conditions;
using NomadNodes.Emulator.Requests;
using NomadNodes.Model;

namespace NomadNodes.Emulator.Warnings;

/// <summary>A request of a client that has ended, and its response.</summary>
/// <param name="Body">The body of the request, as far as it was read.</param>
internal sealed record ClientExchange(
    HttpContext Context, ClassifiedRequest Request, Instant Arrived, ReadOnlyMemory<byte> Body, RequestEnd End)
{
    /// <summary>Gets the call of a watch, or of a request that a condition concerns. Other requests have none.</summary>
    public ClientCall? Call { get; init; }

    /// <summary>Gets whether the client has received the status 200 from the server, and not from a fault rule.</summary>
    public bool HasSucceeded => End is RequestEnd.Answered && Context.Response.StatusCode == StatusCodes.Status200OK;

    /// <summary>Gets the header X-Nomad-Index of the response, or null.</summary>
    public ulong? ResponseIndex =>
        GoInt.TryParseUint(Context.Response.Headers["X-Nomad-Index"].ToString(), out var index, out _) ? index : null;
}

internal enum RequestEnd
{
    /// <summary>The client has received the server's response, of any status.</summary>
    Answered,

    /// <summary>A fault rule has supplied a successful response, which says nothing about the cluster.</summary>
    Supplied,

    /// <summary>A fault rule, the condition or the limit for connections has made the request fail.</summary>
    Broken,

    ClientLeft,
}
