using System.Text.RegularExpressions;
using NomadNodes.Filtering;
using NomadNodes.Model;

namespace NomadNodes.Jobs;

/// <summary>Validates one service, and the services of a group together.</summary>
internal static partial class ServiceValidation
{
    /// <summary>The services of the group, and what those of its tasks must not share with them.</summary>
    public static ValidationErrors Validate(TaskGroup group)
    {
        var errors = new ValidationErrors();
        var services = group.Services ?? [];
        var tasks = group.Tasks ?? [];
        foreach (var task in tasks)
        {
            AddOtherOwners(errors, task);
        }

        for (var i = 0; i < services.Count; i++)
        {
            var inner = Validate(services[i]);
            errors.AddFrame($"Service[{i}] {services[i].Name} validation failed", inner);
            if (inner.Count == 0)
            {
                AddGroupRules(errors, services[i], tasks);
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

    /// <summary>Returns an error for each script check of the group that has no task to run in.</summary>
    public static ValidationErrors ValidateScripts(TaskGroup group)
    {
        var errors = new ValidationErrors();
        foreach (var service in group.Services ?? [])
        {
            foreach (var check in service.Checks ?? [])
            {
                errors.AddIf(
                    check is { Type: "script", TaskName: "" },
                    $"Service [{group.Name}]->{service.Name} or Check {check.Name} must specify task parameter");
            }
        }

        return errors;
    }

    /// <summary>The rules that are the same in a group and in a task.</summary>
    public static ValidationErrors Validate(Service service)
    {
        var errors = new ValidationErrors();
        errors.AddIf(
            !ValidName().IsMatch(Variables().Replace(service.Name, "x")),
            "Service name must be valid per RFC 1123 and can contain only alphanumeric characters or dashes and must be no longer than 63 "
                + $"characters: {GoText.Quote(service.Name)}");
        var hasFixedMode = service.AddressMode is "host" or "driver" or "alloc" or "alloc_ipv6";
        errors.AddIf(
            !hasFixedMode && service.AddressMode != "auto",
            $"Service address_mode must be \"auto\", \"host\", or \"driver\"; not {GoText.Quote(service.AddressMode)}");
        errors.AddIf(hasFixedMode && service.Address.Length > 0, "Service address_mode must be \"auto\" if address is set");
        errors.AddIf(
            !CheckValidation.IsOnUpdate(service.OnUpdate),
            $"Service on_update must be {CheckValidation.OnUpdateWords}; not {GoText.Quote(service.OnUpdate)}");
        if (service.Provider is not (Service.Consul or Service.Nomad))
        {
            errors.Add($"Service provider must be \"consul\", or \"nomad\"; not {GoText.Quote(service.Provider)}");
            return errors;
        }

        errors.AddRange((service.Checks ?? []).Select(check => CheckValidation.ErrorOf(check, service)).OfType<string>());
        var isKnownKind = service.Kind is "" or "api-gateway" or "ingress-gateway" or "mesh-gateway" or "terminating-gateway";
        errors.AddIf(
            service.Provider == Service.Consul && !isKnownKind, $"Service {service.Name} kind must be one of consul service kind or empty");
        errors.AddIf(
            service.Provider == Service.Nomad && service.Connect is not null, "Service with provider nomad cannot include Connect blocks");
        return errors;
    }

    /// <summary>Nomad: the ports of a group's service are not looked up, and its task only if a check uses it.</summary>
    private static void AddGroupRules(ValidationErrors errors, Service service, IReadOnlyList<JobTask> tasks)
    {
        var name = GoText.Quote(service.Name);
        errors.AddIf(
            service.AddressMode == "driver",
            $"service {name} cannot use address_mode=\"driver\", only services defined in a \"task\" block can use this mode");
        foreach (var check in (service.Checks ?? []).Where(check => check.TaskName.Length > 0))
        {
            // Nomad: the text names the service, not the check.
            errors.AddIf(
                check.AddressMode == "driver",
                $"Check {name} invalid: cannot use address_mode=\"driver\", only checks defined in a \"task\" service block can use this "
                    + "mode");
            errors.AddIf(
                tasks.All(task => task.Name != check.TaskName),
                $"Check {check.Name} invalid: refers to non-existent task {check.TaskName}");
        }
    }

    private static void AddOtherOwners(ValidationErrors errors, JobTask task)
    {
        foreach (var service in (task.Services ?? []).Where(service => service.TaskName.Length > 0 && service.TaskName != task.Name))
        {
            var other = GoText.Quote(service.TaskName);
            errors.Add($"Service {service.Name} is invalid: may only specify task the service belongs to, got {other}");
            foreach (var check in service.Checks ?? [])
            {
                errors.Add($"Check {check.Name} is invalid: may only specify task the check belongs to, got {other}");
            }
        }
    }

    [GeneratedRegex(@"^[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?\z")]
    private static partial Regex ValidName();

    [GeneratedRegex(@"\$\{[^}]*\}")]
    private static partial Regex Variables();
}
