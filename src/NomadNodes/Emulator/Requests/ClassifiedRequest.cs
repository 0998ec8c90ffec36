using Microsoft.AspNetCore.Http;
using NomadNodes.Emulator.Binding;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Emulator.Requests;

/// <summary>
/// The feature that says what kind of request this is. It is computed once, so that the journal, fault rules, conditions and steps agree.
/// </summary>
internal sealed class ClassifiedRequest
{
    /// <param name="method">The method.</param>
    /// <param name="target">The raw request target.</param>
    /// <param name="isUnseen">Whether the request has asked to be left out of the journal.</param>
    public ClassifiedRequest(string method, string target, bool isUnseen = false)
    {
        var sent = RawTarget.Path(target);
        var path = sent.Contains('%') && PercentText.IsValid(sent) ? PercentText.Decode(sent, plusIsSpace: false).AsSpan() : sent;
        var query = GoQuery.Parse(target);
        Target = target;
        IsToNomad = !EmulatorPaths.Contains(sent);
        IsOfClient = IsToNomad && !isUnseen;
        CanHaveBody = !HttpMethods.IsGet(method);
        IsRead = LeaderRoutes.IsRead(method, path);
        IsWrite = !IsRead && !LeaderRoutes.IsDryRun(path);
        IsStream = LeaderRoutes.IsStream(path);
        IsHealthCheck = path is LeaderRoutes.Health;
        Responder = LeaderRoutes.ResponderOf(path, IsRead, query);
        Index = IsRead && query.Get("index") is { Length: > 0 } text && GoInt.TryParseUint(text, out var index, out _) ? index : 0;
    }

    /// <summary>Gets the path and the query as the client sent them.</summary>
    public string Target { get; }

    /// <summary>Gets or sets the route, or an empty string. The middleware sets it for a client's request.</summary>
    public string Route { get; set; } = "";

    /// <summary>Gets or sets the node at whose address the request has arrived, or null. The middleware sets it.</summary>
    public UuidKey? Machine { get; set; }

    /// <summary>Gets whether the path is one of Nomad's, and not an emulator path.</summary>
    public bool IsToNomad { get; }

    /// <summary>Gets whether the request belongs to the system under test.</summary>
    public bool IsOfClient { get; }

    public bool CanHaveBody { get; }

    public bool IsRead { get; }

    /// <summary>Gets whether the request can change the state. A plan or a validation is neither a read nor a write.</summary>
    public bool IsWrite { get; }

    /// <summary>Gets whether the response continues until the client leaves.</summary>
    public bool IsStream { get; }

    public bool IsHealthCheck { get; }

    public Responder Responder { get; }

    /// <summary>Gets the index of a blocking query, or 0.</summary>
    public ulong Index { get; }

    /// <summary>Gets whether the request is a watch for sweeps, checks and fault rules.</summary>
    public bool AsksToWait => IsStream || Index > 0;

    /// <summary>Gets whether the request waits for changes of the state: a blocking query or an event stream.</summary>
    public bool IsWatch => Responder is Responder.EventStream || (Index > 0 && Responder is not Responder.Agent);

    /// <summary>Gets whether the request asks for a page after the first one.</summary>
    public bool IsNextPage => HasValue("next_token=");

    /// <summary>Gets whether a parameter is not empty. This method runs for every read, so it does not parse the query.</summary>
    public bool HasValue(string nameAndSign)
    {
        var query = RawTarget.Query(Target);
        var start = query.IndexOf(nameAndSign, StringComparison.Ordinal);
        return start >= 0 && query[(start + nameAndSign.Length)..] is [not '&', ..];
    }

    /// <summary>Gets the wait of a blocking query, without its random extension.</summary>
    public TimeSpan ReadWait()
    {
        var sent = DurationText.Parse(GoQuery.Parse(Target).Get("wait"));
        return sent > TimeSpan.Zero && sent < BlockingQuery.LongestWait ? sent.Value : BlockingQuery.LongestWait;
    }

    /// <summary>
    /// Gets whether a time is between 90% of the wait and the end of its longest extension. Such a timeout is too short, but gets no hint.
    /// </summary>
    public bool IsNearEndOfWait(TimeSpan time) => time / ReadWait() is >= 0.9 and <= 1 + (1.0 / 16);

    public static ClassifiedRequest Of(HttpContext context)
    {
        if (context.Features.Get<ClassifiedRequest>() is not { } request)
        {
            request = new ClassifiedRequest(context.Request.Method, RawTarget.Of(context), context.Request.IsUnseen());
            context.Features.Set(request);
        }

        return request;
    }
}
