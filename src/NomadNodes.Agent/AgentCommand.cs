using System.Net.Sockets;
using System.Runtime.InteropServices;
using NomadNodes.Cli.Nomad;
using NomadNodes.Model;
using NomadNodes.Settings;

namespace NomadNodes.Cli;

/// <summary>
/// Runs <c>nomadnodes agent</c>, which accepts the flags and configuration files of <c>nomad agent</c> and can replace it.
/// </summary>
internal static partial class AgentCommand
{
    public const string Name = "agent";

    private const int FlagsPerLine = 8;
    private const int Success = 0;

    // Nomad: the exit code after an error, and also after a signal, unless the configuration contains leave_on_interrupt or
    // leave_on_terminate.
    private const int Failure = 1;

    public static async Task<int> RunAsync(string[] args)
    {
        StandardOutput.UseLineFeeds();
        var line = AgentCommandLine.Parse(args);
        if (line.WantsHelp || line.Error is not null)
        {
            return Explain(line.Error);
        }

        try
        {
            var (plan, settings) = Prepare(line, Console.Error);
            return await RunAsync(plan, settings);
        }
        catch (AgentConfigException error)
        {
            return Reject(error.Message);
        }
        catch (Exception error) when (ServeCommand.IsUserError(error))
        {
            return Reject($"Error starting agent: {ServeCommand.Describe(error)}");
        }
    }

    /// <summary>Reads and validates the configuration.</summary>
    /// <param name="line">The parsed command line.</param>
    /// <param name="errors">Receives warnings.</param>
    /// <exception cref="AgentConfigException">The configuration is not valid.</exception>
    internal static (AgentPlan Plan, ServerSettings Settings) Prepare(AgentCommandLine line, TextWriter errors)
    {
        void Warn(string warning) => errors.WriteLine($"==> WARNING: {PrintableText.Escape(warning)}");

        var plan = AgentPlan.Make(line, Warn);
        var (settings, invalid) = SettingsSources.Read([.. line.Settings], PlanSettings.Of(plan, Environment.MachineName));
        if (invalid.Count > 0)
        {
            throw new AgentConfigException(new SettingsException(invalid).Message.Split(Environment.NewLine));
        }

        if (StartBanner.FindWarning(settings) is { } openControl)
        {
            Warn(openControl);
        }

        return (plan, settings with { AgentFile = PlanSettings.FileSettingsOf(plan.Tree) });
    }

    private static async Task<int> RunAsync(AgentPlan plan, ServerSettings settings)
    {
        // The handler is registered before the start, so that a signal does not end the process before the server can stop.
        using var stop = new StopSignal(() => Console.WriteLine("==> Reloading configuration..."));
        using var ready = new ReadyFile(plan.Line.ReadyFilePath);
        Print(AgentOutput.BeforeTheStart(plan));
        await using var app = await StartAsync(settings);
        using var memory = new IdleMemory(TimeProvider.System);
        Print(AgentOutput.AfterTheStart(plan, app));
        var log = app.CreateLog("nomad");
        LogLeadership(log);
        ready.Write(app.ClientAddress);
        // The server stops by itself only if a restart fails. Disposing it then throws the reason.
        var signal = await stop.Received.WaitAsync(app.Stopping);
        ready.Dispose();
        Console.WriteLine($"==> Caught signal: {(signal is PosixSignal.SIGINT ? "interrupt" : "terminated")}");
        if (!(signal is PosixSignal.SIGINT ? plan.LeavesOnInterrupt : plan.LeavesOnTerminate))
        {
            return Failure;
        }

        Console.WriteLine("==> Gracefully shutting down agent...");
        return Success;
    }

    /// <summary>Starts the server.</summary>
    /// <exception cref="AgentConfigException">The server cannot listen on the address.</exception>
    internal static async Task<ServerApp> StartAsync(ServerSettings settings)
    {
        try
        {
            return await ProgramHost.StartAsync(settings);
        }
        catch (IOException error) when (error.GetBaseException() is SocketException socket)
        {
            var reason = socket.SocketErrorCode switch
            {
                SocketError.AddressAlreadyInUse => "address already in use",
                SocketError.AddressNotAvailable => "cannot assign requested address",
                SocketError.AccessDenied => "permission denied",
                _ => socket.Message,
            };
            var address = AdvertisedAddresses.Join(null, settings.Http.Address, settings.Http.Port);
            throw new AgentConfigException(
                "Error starting http server: 1 error occurred:",
                $"\t* failed to start HTTP listener: listen tcp {address}: bind: {reason}");
        }
    }

    private static void Print(IEnumerable<string> lines) =>
        Console.Write(string.Concat(lines.Select(line => PrintableText.Escape(line) + "\n")));

    private static int Reject(string error)
    {
        Console.Error.WriteLine($"==> {error}");
        return Failure;
    }

    /// <summary>Prints the usage: to standard error after an error, and to standard output for -help.</summary>
    private static int Explain(string? error)
    {
        var writer = error is null ? Console.Out : Console.Error;
        if (error is not null)
        {
            writer.WriteLine(PrintableText.Escape(error));
        }

        writer.WriteLine($"""
            Usage: nomadnodes agent [flags] [--Key value]...

              Starts a server with the flags and configuration files of `nomad agent`. It runs until it receives a signal.

                -dev               Keep the state in memory, and run one client node
                -config PATH       Read a configuration file or directory in Nomad's HCL or JSON. You can repeat this flag
                -ready-file PATH   Write the server's address to this file when the server is ready
                --Key value        Change a setting of NomadNodes, such as --Http:Port 0. Settings override flags and files

              These flags also have an effect:

                {string.Join("\n    ", AgentFlags.OthersWithEffect.Chunk(FlagsPerLine).Select(names => "-" + string.Join(" -", names)))}

              The command accepts all other flags of `nomad agent`, but they have no effect.
              `-dev-connect`, `-dev-consul` and `-dev-vault` act as `-dev`, and the last two also add a Consul or a Vault.

              These keys of configuration files have an effect. All others are only shown in /v1/agent/self:

                name region datacenter bind_addr data_dir log_level log_json addresses.http ports.http acl.enabled
                leave_on_interrupt leave_on_terminate http_api_response_headers enable_debug
                server:     enabled min_heartbeat_ttl heartbeat_grace max_heartbeats_per_second event_buffer_size
                            default_scheduler_config job_max_count job_max_priority job_default_priority job_max_source_size
                            node_gc_threshold job_gc_threshold job_gc_interval eval_gc_threshold batch_eval_gc_threshold
                            deployment_gc_threshold acl_token_gc_threshold
                client:     enabled node_class node_pool meta reserved (except cores) cpu_total_compute memory_total_mb
                            disk_total_mb min_dynamic_port max_dynamic_port node_max_allocs host_volume host_network
                            default_ineligible max_kill_timeout
                limits:     http_max_conns_per_client (there is no limit unless it is set)
                telemetry:  prometheus_metrics publish_node_metrics publish_allocation_metrics
                tls:        http cert_file key_file ca_file verify_https_client

              A host_network gets a generated address, and max_kill_timeout applies to all simulated clients.
              `-dev` turns on the telemetry and enable_debug, which allows /v1/agent/host and /v1/agent/pprof without ACLs.
              The API shows advertise, ports.rpc and ports.serf. Agents on one machine can join each other at the Serf port.
              The server does not listen on the RPC port, and evaluates no templates: bind_addr and addresses.http must each
              be a single address. If advertise has a template, the server advertises its listening address, and logs a warning.
              Without `-dev`, a loopback address needs advertise, as in Nomad, unless Http:Address or Http:Port is set.
            """);
        return error is null ? Success : Failure;
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "cluster leadership acquired")]
    private static partial void LogLeadership(ILogger logger);
}
