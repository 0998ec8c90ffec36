using System.Globalization;
using System.Net.Sockets;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using NomadNodes.Emulator.Replacements;
using NomadNodes.State;

namespace NomadNodes.Hosting;

/// <summary>Owns the host of a server. A restart replaces it with another one on the same address.</summary>
internal sealed class RunningHost : IAsyncDisposable
{
    private readonly Lock _lock = new();
    private readonly CancellationTokenSource _stopping = new();
    private readonly ServerOptions _options;
    private readonly Func<ServerOptions, Task<WebApplication>> _build;
    private CancellationTokenRegistration _hostStopping;
    private Task _restart = Task.CompletedTask;
    private WebApplication? _running;
    private bool _isRestarting;

    private RunningHost(ServerOptions options, Func<ServerOptions, Task<WebApplication>> build)
    {
        (_options, _build, Stopping) = (options, build, _stopping.Token);
        options.Restarts.TryBegin = TryBeginRestart;
    }

    /// <summary>Gets the services of the latest host.</summary>
    public IServiceProvider Services { get; private set; } = null!;

    /// <summary>Gets the default cluster of the latest host.</summary>
    public Cluster Cluster { get; private set; } = null!;

    /// <summary>Gets a token that is cancelled when the server stops for good, also after a restart that has failed.</summary>
    public CancellationToken Stopping { get; }

    /// <param name="build">Builds an application with <see cref="NomadHost.AddNomad"/>.</param>
    public static async Task<RunningHost> StartAsync(ServerOptions options, Func<ServerOptions, Task<WebApplication>> build)
    {
        var host = new RunningHost(options, build);
        await host.StartAsync(options);
        return host;
    }

    /// <summary>Stops the server. If a restart has failed, its exception is thrown.</summary>
    public async ValueTask DisposeAsync()
    {
        Task restart;
        lock (_lock)
        {
            _stopping.Cancel();
            restart = _restart;
        }

        try
        {
            await restart;
        }
        finally
        {
            await StopAsync();
            _stopping.Dispose();
        }
    }

    private async Task StartAsync(ServerOptions options)
    {
        // The writer and the simulation inherit this culture. The caller keeps its own, because this method is async.
        CultureInfo.CurrentCulture = CultureInfo.InvariantCulture;
        var app = await _build(options);
        try
        {
            await app.StartAsync();
        }
        catch (Exception error)
        {
            // A test host resolves a service before it waits for the start, so a disposed container would hide this error.
            IAsyncDisposable opened = options.IsUnderTestHost ? app.Services.GetRequiredService<DefaultCluster>() : app;
            await opened.DisposeAsync();
            if (error.GetBaseException() is not SocketException socket)
            {
                throw;
            }

            // The messages of Windows end with a period.
            var reason = socket.Message.TrimEnd('.');
            throw new IOException(
                $"The server cannot listen on {options.Settings.Http.Address}, port {options.Settings.Http.Port}: {reason}. "
                + "Stop what uses them, or set Http:Address and Http:Port to others (port 0 takes a free one)."
                + options.Settings.Variables.NoteFor("Http:Address", "Http:Port"),
                error);
        }

        lock (_lock)
        {
            (Services, Cluster) = (app.Services, app.Services.GetRequiredService<DefaultCluster>().Value);
            _hostStopping = app.Lifetime.ApplicationStopping.Register(_stopping.Cancel);
            (_running, _isRestarting) = (app, false);
        }
    }

    // The data directory must be closed even if the stop fails.
    private async Task StopAsync()
    {
        await _hostStopping.DisposeAsync();
        await using var app = Interlocked.Exchange(ref _running, null);
        if (app is not null)
        {
            await app.StopAsync();
        }
    }

    // The last requests still change the journal and the history while the server stops.
    private async Task<SavedParts> HandOverAsync()
    {
        var replacer = Cluster.Get<StateReplacer>();
        await StopAsync();
        return replacer.SaveForRestart();
    }

    private bool TryBeginRestart(TimeSpan downtime)
    {
        lock (_lock)
        {
            if (_running is null || _isRestarting || Stopping.IsCancellationRequested)
            {
                return false;
            }

            _isRestarting = true;
            // The new host must not inherit the context of the request, which the stop waits for.
            using (ExecutionContext.SuppressFlow())
            {
                _restart = Task.Run(() => RestartAsync(downtime));
            }

            return true;
        }
    }

    private async Task RestartAsync(TimeSpan downtime)
    {
        try
        {
            var http = _options.Settings.Http with { Port = Services.GetRequiredService<ServerAddress>().Value.Port };
            var handover = await HandOverAsync();
            await Task.Delay(downtime, _options.Time, Stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (!Stopping.IsCancellationRequested)
            {
                await StartAsync(_options with { Settings = _options.Settings with { Http = http }, Handover = handover });
                _options.Restarts.Count++;
            }
        }
        catch
        {
            await _stopping.CancelAsync();
            throw;
        }
    }
}
