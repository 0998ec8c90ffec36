using NomadNodes.Errors;
using NomadNodes.Filtering;
using NomadNodes.Model;

namespace NomadNodes.Jobs;

/// <summary>
/// Validates a check of a service. Nomad: only the first error of a check is reported. Its type can have any letter case, but the rules for
/// ports, methods and thresholds know only the types in lower case.
/// </summary>
internal static class CheckValidation
{
    public const string OnUpdateWords = "\"require_healthy\", \"ignore_warnings\", or \"ignore\"";

    private const long LeastTime = GoDuration.Second;

    private static readonly string[] ConsulTypes = ["grpc", "tcp", "http", "script"];
    private static readonly string[] NomadTypes = ["tcp", "http"];

    private static readonly HashSet<string> Methods = new(StringComparer.OrdinalIgnoreCase)
    {
        "", "GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "CONNECT", "OPTIONS", "TRACE",
    };

    /// <summary>Returns null if the check is valid.</summary>
    public static string? ErrorOf(ServiceCheck check, Service service)
    {
        var title = $"Check {check.Name} invalid: ";
        if (NeedsPort(check) && PortOf(check, service).Length == 0)
        {
            return title + $"check requires a port but neither check nor service {GoText.Quote(service.Name)} have a port";
        }

        if (service.Provider == Service.Nomad)
        {
            return CommonError(check, NomadTypes) ?? NomadError(check);
        }

        if (check.Type == "tcp" && ConnectTasks.HasSidecar(service))
        {
            return title + "tcp checks are not valid for Connect enabled services";
        }

        return (CommonError(check, ConsulTypes) ?? ConsulError(check)) is { } error ? title + error : null;
    }

    public static bool IsOnUpdate(string word) => word is "require_healthy" or "ignore_warnings" or "ignore";

    public static bool NeedsPort(ServiceCheck check) => check.Type is "grpc" or "tcp" or "http";

    public static string PortOf(ServiceCheck check, Service service) => check.PortLabel.Length > 0 ? check.PortLabel : service.PortLabel;

    private static string? CommonError(ServiceCheck check, string[] types) =>
        TypeError(check, types) ?? TimeError(check) ?? WordError(check) ?? RestartError(check);

    private static string? TypeError(ServiceCheck check, string[] types) => check.Type.ToLowerInvariant() switch
    {
        var type when !types.Contains(type) => $"invalid check type ({GoText.Quote(type)}), must be one of {string.Join(", ", types)}",
        "http" => CheckPath.ErrorOf(check.Path),
        "script" when check.Command.Length == 0 => "script type must have a valid script path",
        _ => null,
    };

    private static string? TimeError(ServiceCheck check) => check switch
    {
        { Interval: 0 } => $"missing required value interval. Interval cannot be less than {GoDuration.Format(LeastTime)}",
        { Interval: < LeastTime } => $"interval ({GoDuration.Format(check.Interval)}) cannot be lower than {GoDuration.Format(LeastTime)}",
        { Timeout: 0 } => $"missing required value timeout. Timeout cannot be less than {GoDuration.Format(LeastTime)}",
        { Timeout: < LeastTime } =>
            $"timeout ({GoDuration.Format(check.Timeout)}) is lower than required minimum timeout {GoDuration.Format(LeastTime)}",
        _ => null,
    };

    private static string? WordError(ServiceCheck check) => check switch
    {
        { InitialStatus: not ("" or "passing" or "warning" or "critical") } =>
            $"invalid initial check state ({check.InitialStatus}), must be one of \"passing\", \"warning\", \"critical\" or empty",
        { AddressMode: "auto" } => "invalid address_mode \"auto\" - auto only valid for services",
        { AddressMode: not ("" or "host" or "driver" or "alloc" or "alloc_ipv6") } =>
            $"invalid address_mode {GoText.Quote(check.AddressMode)}",
        _ when !IsOnUpdate(check.OnUpdate) => $"on_update must be {OnUpdateWords}; got {GoText.Quote(check.OnUpdate)}",
        _ => null,
    };

    private static string? RestartError(ServiceCheck check)
    {
        if (check.CheckRestart is not { } restart)
        {
            return null;
        }

        if (check.OnUpdate == "ignore")
        {
            return "on_update value \"ignore\" is not compatible with check_restart";
        }

        if (check.OnUpdate == "ignore_warnings" && !RestartIgnoresWarnings(check))
        {
            return "on_update value \"ignore_warnings\" not supported with check_restart ignore_warnings value \"false\"";
        }

        var errors = new ValidationErrors();
        var (limit, grace) = (restart.Member("Limit") as long?, restart.Member("Grace") as long?);
        errors.AddIf(limit < 0, $"limit must be greater than or equal to 0 but found {limit}");
        errors.AddIf(grace < 0, $"grace period must be greater than or equal to 0 but found {grace}");
        return errors.Count > 0 ? MultiError.Text(errors) : null;
    }

    private static string? ConsulError(ServiceCheck check)
    {
        if (check.Expose && check.Type.ToLowerInvariant() is not ("http" or "grpc"))
        {
            return "expose may only be set on HTTP or gRPC checks";
        }

        return check.Type is not ("grpc" or "tcp" or "http") && FirstThreshold(check) is { } threshold
            ? $"{threshold} not supported for check of type {GoText.Quote(check.Type)}"
            : null;
    }

    private static string? NomadError(ServiceCheck check) => check switch
    {
        { Expose: true } => "expose may only be set for Consul service checks",
        { OnUpdate: "ignore_warnings" } => "on_update may only be set to ignore_warnings for Consul service checks",
        _ when RestartIgnoresWarnings(check) => "ignore_warnings on check_restart only supported for Consul service checks",
        { AddressMode: "driver" } => "address_mode = driver may only be set for Consul service checks",
        { Type: "http" } when !Methods.Contains(check.Method) =>
            $"method type {GoText.Quote(check.Method)} not supported in Nomad http check",
        _ when FirstThreshold(check) is { } threshold => $"{threshold} may only be set for Consul service checks",
        { TLSServerName.Length: > 0 } => "tls_server_name may only be set for Consul service checks",
        _ => null,
    };

    private static string? FirstThreshold(ServiceCheck check) => check switch
    {
        { SuccessBeforePassing: > 0 } => "success_before_passing",
        { FailuresBeforeCritical: > 0 } => "failures_before_critical",
        { FailuresBeforeWarning: > 0 } => "failures_before_warning",
        _ => null,
    };

    private static bool RestartIgnoresWarnings(ServiceCheck check) => check.CheckRestart?.Member("IgnoreWarnings") is true;
}
