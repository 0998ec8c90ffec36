namespace NomadNodes.Cli.Nomad;

/// <summary>The configuration of an agent from its command line and files.</summary>
internal sealed class AgentPlan
{
    private AgentPlan(AgentCommandLine line, ConfigTree tree, IReadOnlyList<string> files)
    {
        Line = line;
        Tree = tree;
        Files = files;
    }

    public AgentCommandLine Line { get; }

    /// <summary>Gets the combined values of files and flags.</summary>
    public ConfigTree Tree { get; }

    public IReadOnlyList<string> Files { get; }

    public bool IsServer => Line.IsDev || Tree.IsOn("server", "enabled");

    public bool IsClient => Line.IsDev || Tree.IsOn("client", "enabled");

    /// <summary>Gets whether the agent leaves the cluster after SIGINT. Nomad: otherwise, the exit code is that of an error.</summary>
    public bool LeavesOnInterrupt => Tree.IsOn("leave_on_interrupt");

    /// <summary>Gets whether the agent leaves the cluster after SIGTERM.</summary>
    public bool LeavesOnTerminate => Tree.IsOn("leave_on_terminate");

    /// <summary>Creates the configuration.</summary>
    /// <param name="line">The command line.</param>
    /// <param name="warn">Receives warnings.</param>
    /// <exception cref="AgentConfigException">The configuration is not valid.</exception>
    public static AgentPlan Make(AgentCommandLine line, Action<string>? warn = null)
    {
        var (tree, files) = ConfigFiles.Read(line.ConfigPaths);
        tree.Merge(line.Flags);
        var plan = new AgentPlan(line, tree, files);
        if (plan is { IsServer: false, IsClient: false })
        {
            throw new AgentConfigException("Must specify either server, client or dev mode for the agent.");
        }

        if ((ConfigRules.Validate(tree) ?? plan.AddressError()) is { } error)
        {
            throw new AgentConfigException(error);
        }

        if (!line.IsDev && !(tree.IsOn("tls", "http") && tree.IsOn("tls", "rpc")))
        {
            warn?.Invoke("mTLS is not configured - Nomad is not secure without mTLS!");
        }

        foreach (var warning in AgentAddresses.TemplateWarnings(tree))
        {
            warn?.Invoke(warning);
        }

        if (plan.DataError() is { } missing)
        {
            throw new AgentConfigException(missing);
        }

        if (!plan.IsServer)
        {
            throw new AgentConfigException("A client without a server is not supported. Start it with -server or -dev.");
        }

        if (AgentTls.Validate(tree, warn) is { } wrong)
        {
            throw new AgentConfigException($"Error starting agent: {wrong}");
        }

        if (ConfigRules.ServerError(tree) is { } serverError)
        {
            throw new AgentConfigException($"Error starting agent: server config setup failed: {serverError}");
        }

        return plan.IsClient && ConfigRules.ClientSetupError(tree) is { } clientError
            ? throw new AgentConfigException($"Error starting agent: client setup failed: {clientError}")
            : plan;
    }

    // If the settings of NomadNodes contain the address, the addresses in the files have no effect.
    private string? AddressError() =>
        Line.IsSet("Http:Address") || Line.IsSet("Http:Port") ? null : AgentAddresses.Validate(Tree, Line.IsDev);

    private string? DataError()
    {
        if (Line.IsDev || Tree.Text("data_dir") is not null || Line.IsSet("Data:Directory"))
        {
            return null;
        }

        if (IsServer)
        {
            return "Must specify \"data_dir\" config option or \"data-dir\" CLI flag";
        }

        var hasAll = Tree.Text("plugin_dir") is not null && Tree.Text("client", "state_dir") is not null
            && Tree.Text("client", "alloc_dir") is not null && Tree.Text("client", "alloc_mounts_dir") is not null;
        return hasAll ? null : "Must specify the state, alloc-dir, alloc-mounts-dir and plugin-dir if data-dir is omitted.";
    }
}
