using System.Globalization;
using NomadNodes.Filtering;
using NomadNodes.Model;

namespace NomadNodes.Jobs;

/// <summary>Validates the services of a task. Nomad: unlike those of a group, they can only use ports that exist.</summary>
internal static class TaskServiceValidation
{
    public static ValidationErrors Validate(JobTask task, TaskGroup group)
    {
        var errors = new ValidationErrors();
        var services = task.Services ?? [];
        for (var i = 0; i < services.Count; i++)
        {
            var service = services[i];
            var name = GoText.Quote(service.Name);
            errors.AddFrame($"service[{i}] {name} validation failed", ServiceValidation.Validate(service));
            errors.AddIf(
                IsModeOfGroup(service.AddressMode),
                $"service {name} cannot use address_mode=\"{service.AddressMode}\", only services defined in a \"group\" block can use "
                    + "this mode");
            errors.AddIf(
                services.Take(i).Any(other => (other.Name, other.PortLabel) == (service.Name, service.PortLabel)),
                $"service {name} is duplicate");
            errors.AddIf(
                service.Connect is not null,
                $"service {name} cannot have \"connect\" block, only services defined in a \"group\" block can");
            AddChecks(errors, service);
        }

        AddMissingPorts(errors, task, group);
        return errors;
    }

    private static void AddChecks(ValidationErrors errors, Service service)
    {
        var names = new HashSet<string>(StringComparer.Ordinal);
        foreach (var check in service.Checks ?? [])
        {
            var name = GoText.Quote(check.Name);
            errors.AddIf(!names.Add(check.Name), $"check {name} is duplicate");

            // Nomad: the text names the service, not the check.
            errors.AddIf(
                IsModeOfGroup(check.AddressMode),
                $"check {GoText.Quote(service.Name)} cannot use address_mode=\"{check.AddressMode}\", only checks defined in a \"group\" "
                    + "service block can use this mode");
            if (!CheckValidation.NeedsPort(check))
            {
                continue;
            }

            var port = CheckValidation.PortOf(check, service);
            errors.AddIf(port.Length == 0, $"check {name} is missing a port");
            if (NumberOf(port) is { } number)
            {
                var isOfDriver = check.AddressMode == "driver";
                errors.AddIf(!isOfDriver, $"check {name} cannot use a numeric port {number} without setting address_mode=\"driver\"");
                errors.AddIf(isOfDriver && number <= 0, $"check {name} has invalid numeric port {number}");
            }
        }
    }

    /// <summary>Nomad: only the first network of the group counts.</summary>
    private static void AddMissingPorts(ValidationErrors errors, JobTask task, TaskGroup group)
    {
        var declared = (group.Networks ?? []).Take(1).Concat(task.Resources?.Networks ?? [])
            .SelectMany(network => (network.ReservedPorts ?? []).Concat(network.DynamicPorts ?? []))
            .Select(port => port.Label)
            .ToHashSet(StringComparer.Ordinal);
        var usersByMissingLabel = (task.Services ?? [])
            .SelectMany(service => LabelsOf(service).Select(label => (Label: label, service.Name)))
            .Where(use => use.Label.Length > 0 && !declared.Contains(use.Label))
            .GroupBy(use => use.Label, use => use.Name)
            .OrderBy(users => users.Key, Utf8Order.Instance);
        foreach (var users in usersByMissingLabel)
        {
            var names = string.Join(", ", users.Distinct().Order(Utf8Order.Instance));
            errors.Add($"port label {GoText.Quote(users.Key)} referenced by services {names} does not exist");
        }
    }

    /// <summary>Nomad: a number is a label too, unless the service uses the address of the driver.</summary>
    private static IEnumerable<string> LabelsOf(Service service)
    {
        var ofChecks = (service.Checks ?? []).Where(CheckValidation.NeedsPort)
            .Select(check => CheckValidation.PortOf(check, service))
            .Where(port => NumberOf(port) is null);
        var usesNumber = service.AddressMode == "driver" && NumberOf(service.PortLabel) is not null;
        return usesNumber ? ofChecks : ofChecks.Append(service.PortLabel);
    }

    private static bool IsModeOfGroup(string addressMode) => addressMode is "alloc" or "alloc_ipv6";

    private static long? NumberOf(string port) =>
        long.TryParse(port, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number) ? number : null;
}
