using NomadNodes.Model;

namespace NomadNodes.Jobs;

/// <summary>Converts services and their checks to their canonical form.</summary>
internal static class ServiceCanonical
{
    private const string Default = "default";

    private static readonly BlockDefaults Restart = new(("Limit", 0L), ("Grace", GoDuration.Second), ("IgnoreWarnings", false));

    public static IReadOnlyList<Service>? Of(List<ServiceRequest?>? sent, BlockOwner owner) =>
        RequestList.Convert(sent, service => Of(service, owner));

    private static Service Of(ServiceRequest sent, BlockOwner owner)
    {
        var name = NameOf(sent, owner);
        var provider = Text(sent.Provider, Service.Consul);
        var onUpdate = Text(sent.OnUpdate, "require_healthy");
        return new Service
        {
            Name = name,
            TaskName = sent.TaskName,
            PortLabel = sent.PortLabel,
            AddressMode = Text(sent.AddressMode, "auto"),
            Address = sent.Address,
            EnableTagOverride = sent.EnableTagOverride,
            Tags = OpaqueValues.Texts(sent.Tags),
            CanaryTags = OpaqueValues.Texts(sent.CanaryTags),
            Checks = RequestList.Convert(sent.Checks, check => Of(check, name, onUpdate, sent.CheckRestart)),
            Connect = ConnectCanonical.Of(sent.Connect),
            Meta = OpaqueValues.Texts(sent.Meta),
            CanaryMeta = OpaqueValues.Texts(sent.CanaryMeta),
            Weights = OpaqueValues.OfTyped(sent.Weights),
            TaggedAddresses = OpaqueValues.Texts(sent.TaggedAddresses),
            // Services with the provider nomad are registered in the namespace of the job.
            Namespace = provider == Service.Nomad ? owner.Namespace : Text(sent.Namespace, Default),
            OnUpdate = onUpdate,
            Provider = provider,
            Cluster = Text(sent.Cluster, Default),
            Identity = sent.Identity is null ? null : IdentityCanonical.Of(sent.Identity),
            Kind = sent.Kind,
        };
    }

    private static ServiceCheck Of(ServiceCheckRequest sent, string service, string onUpdate, Dictionary<string, object?>? restart) => new()
    {
        Name = Text(sent.Name, $"service: \"{service}\" check"),
        Type = sent.Type,
        Command = sent.Command,
        Args = OpaqueValues.Texts(sent.Args),
        Path = sent.Path,
        Protocol = sent.Protocol,
        PortLabel = sent.PortLabel,
        Expose = sent.Expose,
        AddressMode = sent.AddressMode,
        Interval = sent.Interval,
        Timeout = sent.Timeout,
        InitialStatus = sent.InitialStatus,
        Notes = sent.Notes,
        TLSServerName = sent.TLSServerName,
        TLSSkipVerify = sent.TLSSkipVerify,
        Method = sent.Method,
        Header = OpaqueValues.OfTyped(sent.Header),
        CheckRestart = RestartOf(restart, sent.CheckRestart),
        GRPCService = sent.GRPCService,
        GRPCUseTLS = sent.GRPCUseTLS,
        TaskName = sent.TaskName,
        SuccessBeforePassing = sent.SuccessBeforePassing,
        FailuresBeforeCritical = sent.FailuresBeforeCritical,
        FailuresBeforeWarning = sent.FailuresBeforeWarning,
        Body = sent.Body,
        OnUpdate = Text(sent.OnUpdate, onUpdate),
    };

    /// <summary>Nomad: the server replaces these variables, and the client all others.</summary>
    private static string NameOf(ServiceRequest sent, BlockOwner owner)
    {
        var whole = string.Join('-', new[] { owner.JobName, owner.Group, owner.Task }.Where(part => part.Length > 0));
        var name = Text(sent.Name, whole)
            .Replace("${JOB}", owner.JobName, StringComparison.Ordinal)
            .Replace("${TASKGROUP}", owner.Group, StringComparison.Ordinal);
        return owner.Task.Length == 0
            ? name
            : name.Replace("${TASK}", owner.Task, StringComparison.Ordinal).Replace("${BASE}", whole, StringComparison.Ordinal);
    }

    /// <summary>Nomad: what the check sets takes precedence over the block of its service.</summary>
    private static AnyValue? RestartOf(Dictionary<string, object?>? ofService, Dictionary<string, object?>? ofCheck)
    {
        if ((ofService ?? ofCheck) is not { } defaults)
        {
            return null;
        }

        var merged = new Dictionary<string, object?>(StringComparer.OrdinalIgnoreCase);
        foreach (var (name, value) in defaults.Concat((ofCheck ?? []).Where(IsSet)))
        {
            merged[name] = value;
        }

        return Restart.OfEvenIfEmpty(merged);
    }

    // Tools write a limit that is not set as 0, and a grace period that is not set as null.
    private static bool IsSet(KeyValuePair<string, object?> member) => member.Key.Equals("Grace", StringComparison.OrdinalIgnoreCase)
        ? member.Value is not null
        : member.Value is not (null or false or <= 0.0);

    private static string Text(string text, string otherwise) => text.Length > 0 ? text : otherwise;
}
