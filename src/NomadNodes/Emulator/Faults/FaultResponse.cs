using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using NomadNodes.Emulator.Journal;
using NomadNodes.Emulator.Requests;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Faults;

/// <summary>Responds to a request to which a fault rule applies.</summary>
internal sealed class FaultResponse(HttpContext context, AppliedFault fault, FaultDelays delays)
{
    private readonly FaultRule _rule = fault.Rule;
    private readonly bool _hasBody = !HttpMethods.IsHead(context.Request.Method);

    /// <param name="next">The next middleware, which creates the normal response.</param>
    public async Task SendAsync(RequestDelegate next)
    {
        try
        {
            if (fault.Delay > TimeSpan.Zero)
            {
                await BufferedBody.ReadAsync(context.Request, fault.Entry);
            }

            // The delay ends when the client leaves. A write is then still applied.
            var isClientConnected = await delays.OfRequest(context.RequestAborted);
            if (isClientConnected || !ClassifiedRequest.Of(context).IsRead)
            {
                await RespondAsync(next);
            }
        }
        finally
        {
            fault.Withdraw();
        }
    }

    private async Task RespondAsync(RequestDelegate next)
    {
        var replacement = FaultText.Of(_rule);
        if (replacement is null && !_rule.Drop)
        {
            await DeliverAsync(next);
            return;
        }

        var awaitsResponse = await ConsumeRequestAsync(next);
        if (awaitsResponse && replacement is not null)
        {
            await DeliverAsync(replacement);
        }
        else if (awaitsResponse)
        {
            await DropAsync();
        }
    }

    /// <summary>Records the body, or runs the write and discards its response.</summary>
    /// <returns>False if the client has left, or if it has got the error of a write that the server rejects.</returns>
    private async Task<bool> ConsumeRequestAsync(RequestDelegate next)
    {
        if (!_rule.AfterWrite)
        {
            return await UnreadBody.TakeAsync(context, fault.Entry);
        }

        var withheld = new WithheldResponse(context);
        await next(context);
        if (context.Response.StatusCode >= StatusCodes.Status300MultipleChoices)
        {
            fault.Withdraw();
            await withheld.SendAsync();
            return false;
        }

        fault.Confirm();
        await withheld.DiscardAsync();
        return true;
    }

    private async Task DropAsync()
    {
        if (_rule.BeforeDrop is { } beforeDrop)
        {
            await beforeDrop(context.RequestAborted);
        }

        fault.Entry?.RecordNoResponse();
        // After an abort alone, Kestrel can still try to read the next request, and logs an exception if this body is unconsumed.
        context.Features.Get<IConnectionLifetimeNotificationFeature>()?.RequestClose();
        context.Abort();
    }

    /// <summary>Sends a response with the rule's headers, through three nested steps: throttle, truncate and hold back.</summary>
    private async Task DeliverAsync(RequestDelegate response)
    {
        var headers = new FaultHeaders(_rule, context.Response);
        context.Response.OnStarting(() =>
        {
            ApplyHeaders(headers);
            return Task.CompletedTask;
        });
        await ThrottleAsync(response);
        ApplyHeaders(headers);
        if (fault.IsCutOff && !context.RequestAborted.IsCancellationRequested)
        {
            throw new CutOffException();
        }
    }

    private void ApplyHeaders(FaultHeaders headers)
    {
        var hasEdited = headers.Apply();
        if (hasEdited && _rule.OnlyEditsHeaders)
        {
            fault.Confirm();
        }

        // Only the break of a body can come later. The client's next request can arrive before this one has ended.
        var canBreak = _rule.Break is not null || (_rule.Truncate is not null && !(context.Response.ContentLength <= _rule.Truncate));
        if (!_hasBody || !canBreak)
        {
            fault.Withdraw();
        }
    }

    private Task ThrottleAsync(RequestDelegate response) => _hasBody && _rule.BytesPerSecond is { } rate
        ? SlowStream.SendAsync(context, rate, fault, _ => TruncateAsync(response))
        : TruncateAsync(response);

    private async Task TruncateAsync(RequestDelegate response)
    {
        if (!_hasBody || _rule.Truncate is not { } length)
        {
            await HoldBackAsync(response);
            return;
        }

        var whole = context.Features.GetRequiredFeature<IHttpResponseBodyFeature>();
        var cut = new CutBody(whole, length);
        context.Features.Set<IHttpResponseBodyFeature>(cut);
        await HoldBackAsync(response);
        if (!cut.IsCut)
        {
            return;
        }

        fault.Confirm();
        if (!context.RequestAborted.IsCancellationRequested)
        {
            // The headers are sent even if the rule allows no byte of the body.
            await whole.Writer.FlushAsync();
            throw new CutOffException();
        }
    }

    private async Task HoldBackAsync(RequestDelegate response)
    {
        if (_rule.ResponseDelay <= TimeSpan.Zero)
        {
            await response(context);
            return;
        }

        Task? delay = null;
        context.Response.OnStarting(DelayOnce);
        await response(context);
        // A response without a body begins only after the request has left the pipeline.
        await DelayOnce();

        Task DelayOnce() => delay ??= DelayResponseAsync();
    }

    private async Task DelayResponseAsync()
    {
        if (!context.RequestAborted.IsCancellationRequested)
        {
            fault.Confirm();
            await delays.OfResponse(context.RequestAborted);
        }
    }
}

/// <summary>The waits of a request to which a fault rule applies, in real time or on the cluster's clock.</summary>
/// <param name="OfRequest">Waits before the request is served. It returns false if the client has closed the connection.</param>
/// <param name="OfResponse">Waits before the response is sent.</param>
internal sealed record FaultDelays(Func<CancellationToken, Task<bool>> OfRequest, Func<CancellationToken, Task> OfResponse)
{
    public static FaultDelays InRealTime(AppliedFault fault) => new(fault.DelayAsync, fault.DelayResponseAsync);
}
