using Aspire.Hosting.ApplicationModel;
using Microsoft.Extensions.DependencyInjection;
using NomadNodes.Testing;

namespace Aspire.Hosting;

/// <summary>Adds a server that behaves like a Nomad cluster to an application.</summary>
public static class NomadNodesResourceBuilderExtensions
{
    /// <summary>
    /// Adds a server that behaves like a Nomad cluster and runs in the process of the AppHost. It has a health check, a link to its
    /// dashboard, and commands that reset it and advance its clock. It is not part of a deployment.
    /// </summary>
    /// <param name="builder">The application.</param>
    /// <param name="name">The name of the resource.</param>
    /// <param name="port">
    /// The port of the server, or null for a free port. <c>WithEndpoint("http", …)</c> can set it, too. Tests with Aspire.Hosting.Testing
    /// always use a free port.
    /// </param>
    /// <param name="configure">Changes the options of the server. By default, it is in memory and empty.</param>
    public static IResourceBuilder<NomadNodesResource> AddNomadNodes(
        this IDistributedApplicationBuilder builder,
        [ResourceName] string name,
        int? port = null,
        Action<NomadServerOptions>? configure = null)
    {
        ArgumentNullException.ThrowIfNull(builder);
        var resource = new NomadNodesResource(name) { Configure = configure };
        // The application disposes the server after the services that use it.
        builder.Services.AddKeyedSingleton<ServerInAppHost>(name);
        var healthCheck = $"{name}_check";
        builder.Services.AddHealthChecks().AddCheck(healthCheck, new ServerHealthCheck(resource));
        return builder.AddResource(resource)
            .WithInitialState(
                new CustomResourceSnapshot { ResourceType = "NomadNodes", State = KnownResourceStates.NotStarted, Properties = [] })
            .WithHttpEndpoint(port, name: NomadNodesResource.EndpointName, isProxied: false)
            .WithHealthCheck(healthCheck)
            .WithServerCommand(
                "reset-to-seed",
                "Reset to seed",
                "ArrowReset",
                static (server, cancelled) => server.State.ResetAsync(cancellationToken: cancelled))
            .WithServerCommand(
                "advance-one-hour",
                "Advance one hour",
                "FastForward",
                static (server, cancelled) => server.Clock.AdvanceAsync(TimeSpan.FromHours(1), cancelled))
            .ExcludeFromManifest()
            .OnInitializeResource(static (resource, start, cancelled) =>
                start.Services.GetRequiredKeyedService<ServerInAppHost>(resource.Name).StartAsync(resource, start, cancelled));
    }

    /// <summary>Sets the state with which the cluster starts, and to which a reset returns.</summary>
    /// <param name="builder">The server.</param>
    /// <param name="seed">
    /// The path of a seed file (<c>.json</c> or <c>.hcl</c>), relative to the folder of the AppHost, or the name of a seed, such as
    /// <c>demo</c>.
    /// </param>
    public static IResourceBuilder<NomadNodesResource> WithSeed(this IResourceBuilder<NomadNodesResource> builder, string seed)
    {
        ArgumentNullException.ThrowIfNull(builder);
        ArgumentException.ThrowIfNullOrWhiteSpace(seed);
        var isFile = Path.GetExtension(seed).ToUpperInvariant() is ".JSON" or ".HCL";
        var found = isFile ? Path.GetFullPath(seed, builder.ApplicationBuilder.AppHostDirectory) : seed;
        builder.Resource.Configure += options => options.Seed = found;
        return builder;
    }

    /// <summary>Sets the version of Nomad that nodes, node pools and scheduling follow.</summary>
    /// <param name="builder">The server.</param>
    /// <param name="version">
    /// One of <see cref="NomadVersions.Names"/>, or a full version such as <c>1.9.7</c>. Each can end with <c>-macos</c>.
    /// </param>
    public static IResourceBuilder<NomadNodesResource> WithNomadVersion(this IResourceBuilder<NomadNodesResource> builder, string version)
    {
        ArgumentNullException.ThrowIfNull(builder);
        ArgumentException.ThrowIfNullOrWhiteSpace(version);
        builder.Resource.Configure += options => options.NomadVersion = version;
        return builder;
    }

    /// <summary>
    /// Sets the environment variables with which Nomad's clients find the server: NOMAD_ADDR and the others of
    /// <see cref="NomadServer.EnvironmentVariables"/>. They are not set in a deployment, where the service uses a real cluster.
    /// </summary>
    /// <remarks>
    /// Use it for services that run on the machine of the AppHost. It is not tested with containers, which may not reach the server.
    /// </remarks>
    /// <param name="builder">The service that uses the server.</param>
    /// <param name="nomad">The server.</param>
    public static IResourceBuilder<TDestination> WithReference<TDestination>(
        this IResourceBuilder<TDestination> builder, IResourceBuilder<NomadNodesResource> nomad)
        where TDestination : IResourceWithEnvironment
    {
        ArgumentNullException.ThrowIfNull(builder);
        ArgumentNullException.ThrowIfNull(nomad);
        return builder.WithReferenceRelationship(nomad.Resource).WithEnvironment(async context =>
        {
            if (context.ExecutionContext.IsPublishMode)
            {
                return;
            }

            var server = await nomad.Resource.GetServerAsync(context.CancellationToken);
            foreach (var (name, value) in server.EnvironmentVariables)
            {
                context.EnvironmentVariables[name] = value;
            }

            // A reference to the endpoint, which Aspire resolves for each service.
            context.EnvironmentVariables["NOMAD_ADDR"] = nomad.Resource.Endpoint;
        });
    }

    private static IResourceBuilder<NomadNodesResource> WithServerCommand(
        this IResourceBuilder<NomadNodesResource> builder,
        string name,
        string displayName,
        string icon,
        Func<NomadServer, CancellationToken, Task> run)
    {
        var options = new CommandOptions
        {
            IconName = icon,
            IsHighlighted = true,
            UpdateState = static context => context.ResourceSnapshot.State?.Text == KnownResourceStates.Running
                ? ResourceCommandState.Enabled
                : ResourceCommandState.Disabled,
        };
        return builder.WithCommand(name, displayName, ExecuteAsync, options);

        async Task<ExecuteCommandResult> ExecuteAsync(ExecuteCommandContext context)
        {
            try
            {
                await run(await builder.Resource.GetServerAsync(context.CancellationToken), context.CancellationToken);
                return CommandResults.Success();
            }
            catch (NomadControlException error)
            {
                return CommandResults.Failure(error.Message);
            }
        }
    }
}
