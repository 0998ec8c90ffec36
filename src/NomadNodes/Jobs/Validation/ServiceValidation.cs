using System.Text.RegularExpressions;
using NomadNodes.Filtering;
using NomadNodes.Model;

namespace NomadNodes.Jobs;

/// <summary>The services of a group and of its tasks, with their checks.</summary>
internal static partial class ServiceValidation
{
    private const long LeastTime = GoDuration.Second;

    /// <summary>The services of the group, and what those of its tasks must not share with them.</summary>
    public static ValidationErrors Validate(TaskGroup group)
    {
        var errors = new ValidationErrors();
        var services = group.Services ?? [];
        for (var i = 0; i < services.Count; i++)
        {
            errors.AddFrame($"Service[{i}] {services[i].Name} validation failed", Validate(services[i]));
        }

        var tasks = group.Tasks ?? [];
        foreach (var check in services
            .SelectMany(service => service.Checks ?? [])
            .Where(check => check.TaskName.Length > 0 && tasks.All(task => task.Name != check.TaskName)))
        {
            errors.Add($"Check {check.Name} invalid: refers to non-existent task {check.TaskName}");
        }

        foreach (var task in tasks)
        {
            foreach (var service in (task.Services ?? []).Where(service => service.TaskName.Length > 0 && service.TaskName != task.Name))
            {
                errors.Add(
                    $"Service {service.Name} is invalid: may only specify task the service belongs to, "
                        + $"got {GoText.Quote(service.TaskName)}");
            }
        }

        List<(string Owner, Service Service)> all =
        [
            .. services.Select(service => ("group", service)),
            .. tasks.SelectMany(task => (task.Services ?? []).Select(service => (task.Name, service))),
        ];
        var repeated = all
            .GroupBy(one => $"{one.Owner}->{one.Service.Name}{(one.Service.PortLabel.Length > 0 ? ":" + one.Service.PortLabel : "")}")
            .Where(same => same.Count() > 1).Select(same => same.Key).Order(StringComparer.Ordinal).ToList();
        errors.AddIf(repeated.Count > 0, $"Services are not unique: [{string.Join(' ', repeated)}]");
        errors.AddIf(
            all.Select(one => one.Service.Provider).Distinct().Count() > 1,
            "Multiple service providers used: task group services must use the same provider");
        return errors;
    }

    /// <summary>The services of a task. Nomad: unlike those of a group, they can only use ports that exist.</summary>
    public static ValidationErrors Validate(JobTask task, TaskGroup group)
    {
        var errors = new ValidationErrors();
        var services = task.Services ?? [];
        for (var i = 0; i < services.Count; i++)
        {
            errors.AddFrame($"Service[{i}] {services[i].Name} validation failed", Validate(services[i]));
            errors.AddIf(
                services.Take(i).Any(other => (other.Name, other.PortLabel) == (services[i].Name, services[i].PortLabel)),
                $"service {GoText.Quote(services[i].Name)} is duplicate");
        }

        var labels = (group.Networks ?? []).Concat(task.Resources?.Networks ?? [])
            .SelectMany(network => (network.ReservedPorts ?? []).Concat(network.DynamicPorts ?? []))
            .Select(port => port.Label)
            .ToHashSet(StringComparer.Ordinal);
        foreach (var missing in services
            .Where(service => IsLabel(service.PortLabel) && !labels.Contains(service.PortLabel))
            .GroupBy(service => service.PortLabel))
        {
            errors.Add(
                $"port label {GoText.Quote(missing.Key)} referenced by services "
                    + $"{string.Join(", ", missing.Select(service => service.Name))} does not exist");
        }

        return errors;
    }

    private static ValidationErrors Validate(Service service)
    {
        var errors = new ValidationErrors();
        errors.AddIf(
            !ValidName().IsMatch(Variables().Replace(service.Name, "x")),
            "Service name must be valid per RFC 1123 and can contain only alphanumeric characters or dashes and must be no longer than 63 "
                + $"characters: {GoText.Quote(service.Name)}");
        errors.AddIf(
            service.Provider is not (Service.Consul or Service.Nomad),
            $"Service provider must be \"consul\", or \"nomad\"; not {GoText.Quote(service.Provider)}");
        errors.AddIf(
            service.AddressMode is not ("auto" or "host" or "driver" or "alloc" or "alloc_ipv6"),
            $"Service address_mode must be \"auto\", \"host\", or \"driver\"; not {GoText.Quote(service.AddressMode)}");
        foreach (var check in service.Checks ?? [])
        {
            var isOfNomad = service.Provider == Service.Nomad;
            if (CheckError(check, isOfNomad) is { } error)
            {
                errors.Add(isOfNomad ? error : $"Check {check.Name} invalid: {error}");
            }
            else if (check.Type != "script" && check.PortLabel.Length == 0 && service.PortLabel.Length == 0)
            {
                errors.Add(
                    $"Check {check.Name} invalid: check requires a port but neither check nor service "
                        + $"{GoText.Quote(service.Name)} have a port");
            }
        }

        return errors;
    }

    /// <summary>The first thing that is wrong. Nomad: its own services have fewer types of checks.</summary>
    private static string? CheckError(ServiceCheck check, bool isOfNomad) => check switch
    {
        _ when isOfNomad && check.Type is not ("tcp" or "http") =>
            $"invalid check type ({GoText.Quote(check.Type)}), must be one of tcp, http",
        _ when check.Type is not ("grpc" or "tcp" or "http" or "script") =>
            $"invalid check type ({GoText.Quote(check.Type)}), must be one of grpc, tcp, http, script",
        { Type: "http", Path: "" } => "http type must have http path",
        { Interval: 0 } => $"missing required value interval. Interval cannot be less than {GoDuration.Format(LeastTime)}",
        { Interval: < LeastTime } => $"interval ({GoDuration.Format(check.Interval)}) cannot be lower than {GoDuration.Format(LeastTime)}",
        { Timeout: 0 } => $"missing required value timeout. Timeout cannot be less than {GoDuration.Format(LeastTime)}",
        { Timeout: < LeastTime } => $"timeout ({GoDuration.Format(check.Timeout)}) cannot be lower than {GoDuration.Format(LeastTime)}",
        { Expose: true } when isOfNomad => "expose may only be set for Consul service checks",
        _ => null,
    };

    /// <summary>Not a number, nor something that only the client knows.</summary>
    private static bool IsLabel(string port) =>
        port.Length > 0 && port.AsSpan().ContainsAnyExceptInRange('0', '9') && !port.Contains("${", StringComparison.Ordinal);

    [GeneratedRegex(@"^[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?\z")]
    private static partial Regex ValidName();

    [GeneratedRegex(@"\$\{[^}]*\}")]
    private static partial Regex Variables();
}
