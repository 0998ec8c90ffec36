using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging.Abstractions;
using NomadNodes.Hosting;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Hosting;

public sealed class EarlyRequestsTests
{
    [Fact]
    public async Task Request_IsHandled_WhenTheStartIsComplete()
    {
        var text = await SendEarlyAsync(early => early.Release(context => context.Response.WriteAsync("ready")));

        Assert.Equal("ready", text);
    }

    [Fact]
    public async Task Connection_IsClosed_IfTheStartFails()
    {
        var error = await Assert.ThrowsAsync<HttpRequestException>(() => SendEarlyAsync(early => early.Abort()));

        Assert.Null(error.StatusCode);
    }

    [Fact]
    public async Task FirstResponse_Completes_WhenARequestWasHandled()
    {
        var early = new EarlyRequests();
        var handled = new TaskCompletionSource();
        early.Release(_ => handled.Task);

        var response = early.RespondAsync(new DefaultHttpContext());
        Assert.False(early.FirstResponse.IsCompleted);
        handled.SetResult();
        await response;

        Assert.True(early.FirstResponse.IsCompleted);
    }

    private static async Task<string> SendEarlyAsync(Action<EarlyRequests> endStart)
    {
        var early = new EarlyRequests();
        using var services = new ServerServices(LogSetup.Create(TestServer.Settings.Log, _ => NullLoggerProvider.Instance));
        await using var web = await WebServer.StartAsync(TestServer.Settings.Http, tls: null, services, context =>
        {
            var response = early.RespondAsync(context);
            endStart(early);
            return response;
        });
        using var client = new HttpClient();
        return await client.GetStringAsync(web.Address);
    }
}
