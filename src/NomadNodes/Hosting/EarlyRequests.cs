using Microsoft.AspNetCore.Http;

namespace NomadNodes.Hosting;

/// <summary>Holds the requests that arrive before the start is complete, so that the web server can start in parallel.</summary>
internal sealed class EarlyRequests
{
    private readonly TaskCompletionSource<RequestDelegate> _handler = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _responded = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Gets a task that completes when the first request was handled.</summary>
    public Task FirstResponse => _responded.Task;

    public Task RespondAsync(HttpContext context) => _responded.Task.IsCompleted ? _handler.Task.Result(context) : WaitAsync(context);

    /// <summary>Passes the waiting requests and all later ones to a handler.</summary>
    public void Release(RequestDelegate handler) => _handler.SetResult(handler);

    /// <summary>Closes the connections of the waiting requests, because the start has failed.</summary>
    public void Abort() => _handler.TrySetResult(static context =>
    {
        context.Abort();
        return Task.CompletedTask;
    });

    private async Task WaitAsync(HttpContext context)
    {
        await (await _handler.Task)(context);
        _responded.TrySetResult();
    }
}
