using System.Buffers;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using NomadNodes.Http;

namespace NomadNodes.Emulator;

/// <summary>
/// Records requests to Nomad's API in the journal, and applies fault rules to them. Requests to emulator paths and requests of the fixture
/// are excluded, because they do not belong to the system under test.
/// </summary>
internal sealed class TrafficMiddleware(RequestDelegate next, Traffic traffic)
{
    private const string Unseen = "X-Emulator-Unseen";

    /// <summary>Gets whether the client asked to be left out of the journal, as the handles of a test do.</summary>
    public static bool IsUnseen(HttpRequest request) => request.Headers.ContainsKey(Unseen);

    public Task InvokeAsync(HttpContext context)
    {
        var target = RawTarget.Of(context);
        var path = RawTarget.Path(target);
        if (MuxTable.IsEmulatorPath(path) || IsUnseen(context.Request))
        {
            return next(context);
        }

        var token = traffic.TokenOf(context.Request);
        var fault = traffic.Faults.Match(context.Request.Method, path, token);
        var entry = traffic.Journal.Begin(
            context, traffic.Journal.Capacity == 0 ? "" : traffic.Secrets.Hide(target), token, fault?.Rule.Name);
        // The code that reads the body needs the entry. GET requests have no body, so they do not need this feature.
        if (entry is not null && !HttpMethods.IsGet(context.Request.Method))
        {
            context.Features.Set(entry);
        }

        var response = fault is null ? next(context) : FaultResponse.SendAsync(context, fault, entry, next);
        return entry is null ? response : EndWith(response, context, entry);
    }

    private static Task EndWith(Task response, HttpContext context, JournalEntry entry)
    {
        if (!response.IsCompletedSuccessfully)
        {
            return FollowAsync(response, context, entry);
        }

        End(context, entry, isLost: false);
        return Task.CompletedTask;
    }

    private static async Task FollowAsync(Task response, HttpContext context, JournalEntry entry)
    {
        try
        {
            await response;
        }
        finally
        {
            End(context, entry, context.RequestAborted.IsCancellationRequested);
        }
    }

    private static void End(HttpContext context, JournalEntry entry, bool isLost)
    {
        try
        {
            if (!isLost)
            {
                UnreadBody.Peek(context, entry);
            }
        }
        finally
        {
            entry.End();
        }
    }
}

/// <summary>The request journal and the fault rules of one cluster.</summary>
/// <param name="accessorOf">Gets the accessor ID of the token with a secret, or null if there is none.</param>
/// <param name="secrets">Removes secrets from request targets.</param>
internal sealed class Traffic(RequestJournal journal, FaultRules faults, Func<string, string?> accessorOf, UrlSecrets secrets)
{
    public RequestJournal Journal => journal;

    public FaultRules Faults => faults;

    public UrlSecrets Secrets => secrets;

    /// <summary>Clears the journal and the fault rules, as in a new cluster.</summary>
    public void Reset()
    {
        faults.Reset();
        journal.Clear();
    }

    /// <summary>Ends all waits and delays, because the server is stopping.</summary>
    public void EndWaits()
    {
        faults.End();
        journal.End();
    }

    /// <summary>Gets the accessor ID of a request's token. It is empty if there is no token or if it is unknown.</summary>
    public string TokenOf(HttpRequest request) => RequestToken.Of(request) is { Length: > 0 } secret ? accessorOf(secret) ?? "" : "";
}

internal static class TrafficPipeline
{
    /// <summary>
    /// Adds the middleware. It must come before all code that responds, so that the journal contains what clients receive.
    /// </summary>
    public static void UseTraffic(this IApplicationBuilder app, Traffic traffic) =>
        app.Use(next => new TrafficMiddleware(next, traffic).InvokeAsync);
}

/// <summary>Records the bodies of requests whose endpoint does not read them.</summary>
internal static class UnreadBody
{
    /// <summary>Waits for the body, up to the journal's limit, and records it without consuming it.</summary>
    /// <param name="entry">The entry in the journal, or null if the journal is disabled.</param>
    /// <returns>False if the client has closed the connection.</returns>
    public static async Task<bool> TakeAsync(HttpContext context, JournalEntry? entry)
    {
        if (entry is null || context.Request.ContentLength is 0 || HttpMethods.IsGet(context.Request.Method))
        {
            return true;
        }

        try
        {
            await ReadAsync(context, entry);
            return true;
        }
        catch (BadHttpRequestException)
        {
            // The body is too large or has another length than announced. It is not recorded, and the response does not change.
            return true;
        }
        catch (Exception error) when (error is IOException or OperationCanceledException || context.RequestAborted.IsCancellationRequested)
        {
            return false;
        }
    }

    /// <summary>Records the part of the body that has already arrived, without consuming it.</summary>
    /// <param name="context">The request, which has its response.</param>
    /// <param name="entry">The entry in the journal. It does not change if the endpoint has read the body.</param>
    public static void Peek(HttpContext context, JournalEntry entry)
    {
        // A client that waits for status 100 before it sends its body must not receive it now.
        if (entry.Body is not null
            || context.Request.ContentLength is not (> 0 and <= JournalBody.Limit)
            || context.Request.Headers.Expect.Count > 0)
        {
            return;
        }

        try
        {
            if (!context.Request.BodyReader.TryRead(out var read))
            {
                return;
            }

            if (!read.Buffer.IsEmpty)
            {
                entry.Take(read.Buffer.ToArray());
            }

            context.Request.BodyReader.AdvanceTo(read.Buffer.Start);
        }
        catch (Exception error) when (error is IOException or OperationCanceledException or InvalidOperationException)
        {
            // The body is too large for the server, or the client has closed the connection.
        }
    }

    private static async Task ReadAsync(HttpContext context, JournalEntry entry)
    {
        var reader = context.Request.BodyReader;
        while (true)
        {
            var read = await reader.ReadAsync();
            var isEnough = read.IsCompleted || read.Buffer.Length > JournalBody.Limit;
            if (isEnough && !read.Buffer.IsEmpty)
            {
                entry.Take(read.Buffer.Slice(0, Math.Min(read.Buffer.Length, JournalBody.Limit + 1)).ToArray());
            }

            reader.AdvanceTo(read.Buffer.Start, isEnough ? read.Buffer.Start : read.Buffer.End);
            if (isEnough)
            {
                return;
            }
        }
    }
}
