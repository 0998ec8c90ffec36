using System.Collections.Concurrent;
using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using NomadNodes.Http;

namespace NomadNodes.Benchmarks.Table;

/// <summary>
/// Shows what the web server alone can do. A single middleware sends one recorded response to every request, with the same headers, framing
/// and sizes of writes. A request with an index first waits for a write: to its node, or to any node if it asks for the list.
/// </summary>
internal static class BareServer
{
    internal const string Command = "bare";

    /// <summary>Starts it with the scheduling of our server, so that its times are a lower bound for ours.</summary>
    internal const string TunedCommand = "bare-tuned";

    private const string List = "/v1/nodes";

    private static readonly ConcurrentDictionary<string, TaskCompletionSource> Changes = new();

    /// <summary>Runs the server until it gets a signal.</summary>
    /// <param name="port">The port.</param>
    /// <param name="isTuned">Whether to schedule like our server, instead of by Kestrel's default.</param>
    /// <param name="paths">The file with the response, or nothing for an empty list. A directory for durable writes can follow.</param>
    internal static async Task RunAsync(int port, bool isTuned, string[] paths)
    {
        var response = paths is [var path, ..] ? WireResponse.Load(path) : new WireResponse([], ["[]"u8.ToArray()]);
        using var writer = paths is [_, var directory] ? new BareWriter(directory) : null;
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore();
        builder.Services.AddSingleton<IHostLifetime, ConsoleLifetime>();
        builder.Services.Configure<KestrelServerOptions>(options =>
            KestrelSetup.Configure(options, IPAddress.Loopback, port, maxBodySize: null));
        builder.Services.Configure<SocketTransportOptions>(options =>
        {
            KestrelSetup.Configure(options);
            options.UnsafePreferInlineScheduling = isTuned;
        });
        await using var app = builder.Build();
        app.Run(writer is null ? context => SendAsync(context, response) : context => SaveAsync(context, writer, response));
        await app.RunAsync();
    }

    private static async Task SaveAsync(HttpContext context, BareWriter writer, WireResponse response)
    {
        await writer.SaveAsync(context.Request.Path.Value!);
        await SendAsync(context, response);
    }

    private static async Task SendAsync(HttpContext context, WireResponse response)
    {
        if (context.Request.QueryString.Value?.StartsWith("?index=", StringComparison.Ordinal) is true)
        {
            var change = Changes.GetOrAdd(context.Request.Path.Value!, static _ => new(TaskCreationOptions.RunContinuationsAsynchronously));
            // The limit releases a reader that came too late for its write on a busy machine.
            await change.Task.WaitAsync(TimeSpan.FromSeconds(50), context.RequestAborted)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        else if (HttpMethods.IsPut(context.Request.Method))
        {
            var path = context.Request.Path.Value!;
            Wake(path[..path.LastIndexOf('/')]);
            Wake(List);
        }

        foreach (var (name, value) in response.Headers)
        {
            context.Response.Headers[name] = value;
        }

        foreach (var piece in response.Pieces)
        {
            await context.Response.BodyWriter.WriteAsync(piece);
        }
    }

    private static void Wake(string path)
    {
        if (Changes.TryRemove(path, out var change))
        {
            change.SetResult();
        }
    }
}

internal sealed class ConsoleLifetime(IHostApplicationLifetime application) : IHostLifetime, IDisposable
{
    private readonly System.Runtime.InteropServices.PosixSignalRegistration _signal =
        System.Runtime.InteropServices.PosixSignalRegistration.Create(System.Runtime.InteropServices.PosixSignal.SIGTERM, context =>
        {
            context.Cancel = true;
            application.StopApplication();
        });

    public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public void Dispose() => _signal.Dispose();
}
