using System.Text.RegularExpressions;
using NomadNodes.Http;
using NomadNodes.Model;
using static NomadNodes.Cli.Export.TextRule;

namespace NomadNodes.Cli.Export;

/// <summary>
/// Decides each field of a job that can hold a string. Names, fixed words, paths and all that the scheduler reads are kept, and free text
/// is redacted. A field that is not listed is redacted too. Each block comes before the blocks that contain it.
/// </summary>
internal static partial class JobTexts
{
    private static readonly TextRule Tag = new(RedactTag) { KeyOf = KeyOfTag, KeepsKey = tag => NameOfTag(tag).Length > 0 };

    // An image or an address is a name, unless it has a user or parameters.
    private static readonly TextRule Address = new(text => UserOrParameter().IsMatch(text) ? SecretNames.Redacted : text);

    private static readonly TextRule PathWithQuery =
        new(path => path.Split('?', 2) is [var start, not ""] ? $"{start}?{SecretNames.Redacted}" : path);

    private static readonly TextRule Options = Map(name => name switch
    {
        "image" => Address,
        "ports" or "port_map" => Kept,
        // Simulated clients read these.
        "run_for" or "kill_after" or "exit_code" => Kept,
        _ => Redacted,
    });

    private static readonly TextRule Scaling = Block((Kept, ["ID", "Type"]), (Map(_ => Kept), ["Target"]), (Map(PolicyValue), ["Policy"]));

    private static readonly TextRule Condition = Keeping("LTarget", "RTarget", "Operand");

    private static readonly TextRule Spread = Block((Kept, ["Attribute"]), (Keeping("Value"), ["SpreadTarget"]));

    private static readonly TextRule Network = Block(
        (Kept, ["Mode", "Device", "CIDR", "IP", "Hostname"]),
        (Keeping("Servers", "Searches", "Options"), ["DNS"]),
        (Keeping("Label", "HostNetwork"), ["ReservedPorts", "DynamicPorts"]),
        (Block((Redacted, ["Args"])), ["CNI"]));

    private static readonly TextRule Device = Block(
        (Kept, ["Name"]),
        (Condition, ["Constraints", "Affinities"]),
        (Block((Condition, ["Constraints"])), ["FirstAvailable"]));

    private static readonly TextRule Resources =
        Block((Network, ["Networks"]), (Device, ["Devices"]), (Keeping("Affinity", "Devices"), ["NUMA"]));

    private static readonly TextRule Volume = Block(
        (Kept, ["Name", "Type", "Source", "AccessMode", "AttachmentMode"]),
        (Block((Kept, ["FSType"]), (Redacted, ["MountFlags"])), ["MountOptions"]));

    private static readonly TextRule VolumeMount = Keeping("Volume", "Destination", "PropagationMode", "SELinuxLabel");

    private static readonly TextRule Identity = Block(
        (Kept, ["Name", "ChangeMode", "ChangeSignal", "Filepath", "ServiceName"]),
        (Address, ["Audience"]),
        (Redacted, ["ExtraClaims"]));

    private static readonly TextRule Consul = Keeping("Namespace", "Cluster", "Partition");

    private static readonly TextRule Upstream = Block(
        (Kept, ["DestinationName", "DestinationNamespace", "DestinationPartition", "DestinationPeer", "DestinationType", "Datacenter"]),
        (Kept, ["LocalBindAddress", "LocalBindSocketPath", "LocalBindSocketMode"]),
        (Keeping("Mode"), ["MeshGateway"]),
        (Options, ["Config"]));

    private static readonly TextRule SidecarProxy = Block(
        (Kept, ["LocalServiceAddress"]),
        (Upstream, ["Upstreams"]),
        (Block((Block((Kept, ["Protocol", "ListenerPort"]), (PathWithQuery, ["Path"])), ["Paths"])), ["Expose"]),
        (Keeping("UID", "ExcludeInboundPorts", "ExcludeOutboundCIDRs", "ExcludeUIDs"), ["TransparentProxy"]),
        (Options, ["Config"]));

    private static readonly TextRule SidecarService =
        Block((Kept, ["Port"]), (Tag, ["Tags"]), (Metadata, ["Meta"]), (SidecarProxy, ["Proxy"]));

    // The fields that a task has in common with the block sidecar_task.
    private static readonly (TextRule, string[])[] TaskFields =
    [
        (Kept, ["Name", "Driver", "User", "KillSignal"]),
        (Redacted, ["Env"]),
        (Options, ["Config"]),
        (Metadata, ["Meta"]),
        (Resources, ["Resources"]),
        (VolumeMount, ["VolumeMounts"]),
        (Identity, ["Identity", "Identities"]),
    ];

    private static readonly TextRule GatewayProxy = Block(
        (Kept, ["EnvoyDNSDiscoveryType"]),
        (Map(_ => Keeping("Name", "Address")), ["EnvoyGatewayBindAddresses"]),
        (Options, ["Config"]));

    private static readonly TextRule GatewayTls =
        Block((Kept, ["TLSMinVersion", "TLSMaxVersion", "CipherSuites"]), (Keeping("ClusterName", "CertResource"), ["SDS"]));

    private static readonly TextRule IngressService = Block(
        (Kept, ["Name", "Hosts"]),
        (GatewayTls, ["TLS"]),
        (Block((Kept, ["Remove"]), (Redacted, ["Add", "Set"])), ["RequestHeaders", "ResponseHeaders"]));

    private static readonly TextRule Gateway = Block(
        (GatewayProxy, ["Proxy"]),
        (Block((GatewayTls, ["TLS"]), (Block((Kept, ["Protocol"]), (IngressService, ["Services"])), ["Listeners"])), ["Ingress"]),
        (Block((Keeping("Name", "CAFile", "CertFile", "KeyFile", "SNI"), ["Services"])), ["Terminating"]));

    private static readonly TextRule Check = Block(
        (Kept, ["Name", "Type", "Protocol", "PortLabel", "AddressMode", "InitialStatus", "TLSServerName", "Method", "GRPCService"]),
        (Kept, ["TaskName", "OnUpdate"]),
        (Redacted, ["Command", "Args", "Header", "Body", "Notes"]),
        (PathWithQuery, ["Path"]),
        (Block(), ["CheckRestart"]));

    private static readonly TextRule Service = Block(
        (Kept, ["Name", "TaskName", "PortLabel", "AddressMode", "Namespace", "OnUpdate", "Provider", "Cluster", "Kind"]),
        (Address, ["Address"]),
        (Map(_ => Address), ["TaggedAddresses"]),
        (Tag, ["Tags", "CanaryTags"]),
        (Metadata, ["Meta", "CanaryMeta"]),
        (Check, ["Checks"]),
        (Identity, ["Identity"]),
        (Block((SidecarService, ["SidecarService"]), (Block(TaskFields), ["SidecarTask"]), (Gateway, ["Gateway"])), ["Connect"]),
        (Block(), ["Weights"]));

    private static readonly TextRule Command = Block((Kept, ["Name"]), (Redacted, ["Command", "Args"]));

    private static readonly TextRule Template = Block(
        (Kept, ["SourcePath", "DestPath", "ChangeMode", "ChangeSignal", "Perms", "LeftDelim", "RightDelim"]),
        (Redacted, ["EmbeddedTmpl"]),
        (Command, ["ChangeScript"]));

    // Any part of a source can be its credential. Nomad: the default destination of a file is the last part of its source.
    private static readonly TextRule Artifact =
        Block((Kept, ["GetterMode"]), (Redacted, ["GetterSource", "GetterOptions", "GetterHeaders", "RelativeDest"]));

    private static readonly TextRule Task = Block(
    [
        .. TaskFields,
        (Kept, ["Kind"]),
        (Condition, ["Constraints", "Affinities"]),
        (Service, ["Services"]),
        (Template, ["Templates"]),
        (Artifact, ["Artifacts"]),
        (Command, ["Actions"]),
        (Scaling, ["ScalingPolicies"]),
        (Consul, ["Consul"]),
        (Keeping("Role", "Policies", "Namespace", "Cluster", "ChangeMode", "ChangeSignal"), ["Vault"]),
        (Block((Kept, ["Name", "Provider", "Path"]), (Redacted, ["Config", "Env"])), ["Secrets"]),
        (Keeping("Mode"), ["RestartPolicy"]),
        (Keeping("File"), ["DispatchPayload"]),
        (Keeping("Hook"), ["Lifecycle"]),
        (Keeping("ID", "Type", "MountDir", "StagePublishBaseDir"), ["CSIPluginConfig"]),
        (Block((Keeping("Start", "End", "Timezone"), ["Cron"])), ["Schedule"]),
    ]);

    private static readonly TextRule Group = Block(
        (Kept, ["Name"]),
        (Metadata, ["Meta"]),
        (Condition, ["Constraints", "Affinities"]),
        (Spread, ["Spreads"]),
        (Task, ["Tasks"]),
        (Network, ["Networks"]),
        (Service, ["Services"]),
        (Map(_ => Volume), ["Volumes"]),
        (Scaling, ["Scaling"]),
        (Consul, ["Consul"]),
        (Keeping("HealthCheck"), ["Update", "Migrate"]),
        (Keeping("Mode"), ["RestartPolicy"]),
        (Keeping("DelayFunction"), ["ReschedulePolicy"]),
        (Keeping("Reconcile"), ["Disconnect"]));

    private static readonly TextRule Multiregion = Block(
        (Keeping("OnFailure"), ["Strategy"]),
        (Block((Kept, ["Name", "Datacenters", "NodePool"]), (Metadata, ["Meta"])), ["Regions"]));

    public static TextRule Job { get; } = Block(
        (Kept, ["Region", "Namespace", "ID", "ParentID", "Name", "Type", "Datacenters", "NodePool", "ConsulNamespace", "VaultNamespace"]),
        // A seed omits these fields.
        (Redacted, ["Payload", "DispatchIdempotencyToken", "NomadTokenID", "Status", "StatusDescription", "VersionTag"]),
        (Metadata, ["Meta"]),
        (Condition, ["Constraints", "Affinities"]),
        (Spread, ["Spreads"]),
        (Group, ["TaskGroups"]),
        (Multiregion, ["Multiregion"]),
        (Keeping("HealthCheck"), ["Update"]),
        (Keeping("Spec", "Specs", "SpecType", "TimeZone"), ["Periodic"]),
        (Keeping("Payload", "MetaRequired", "MetaOptional"), ["ParameterizedJob"]),
        (Block((Redacted, ["Description"]), (Block((Kept, ["Label"]), (Redacted, ["Url"])), ["Links"])), ["UI"]));

    private static TextRule Keeping(params string[] names) => Block((Kept, names));

    private static TextRule PolicyValue(string key) =>
        new(text => text is "true" or "false" || GoDuration.TryParse(text, out _, out _) ? text : SecretNames.Redacted, PolicyValue)
        {
            KeyOf = _ => key,
        };

    private static string NameOfTag(string tag) => string.Concat(tag.TakeWhile(c => char.IsLetterOrDigit(c) || c is '.' or '-' or '_'));

    /// <summary>A key ends before a value. <c>--keep</c> cannot name a comma or a space.</summary>
    private static string KeyOfTag(string tag)
    {
        if (NameOfTag(tag) is { Length: > 0 } name)
        {
            return name;
        }

        var start = string.Concat(tag.TakeWhile(c => c is not ('=' or ',') && !char.IsWhiteSpace(c)));
        return start.Length > 0 ? start : "=";
    }

    private static string RedactTag(string tag)
    {
        var name = NameOfTag(tag);
        return tag[name.Length..] is "" or "=" or "=true" or "=false" ? tag : $"{name}={SecretNames.Redacted}";
    }

    // The digest of an image, as in redis@sha256:…, is no user.
    [GeneratedRegex("[?=]|@(?!sha[0-9]+:[0-9a-f]+$)")]
    private static partial Regex UserOrParameter();
}
