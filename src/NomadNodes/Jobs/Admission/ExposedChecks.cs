using System.Globalization;
using System.Security.Cryptography;
using NomadNodes.Errors;
using NomadNodes.Model;

namespace NomadNodes.Jobs;

/// <summary>Gives each check with <c>Expose</c> a path in the proxy of its service, and a port if it names none.</summary>
internal static class ExposedChecks
{
    private const int HashBytes = 3;

    public static TaskGroup AddTo(TaskGroup group)
    {
        if (group.Services?.Any(service => Of(service).Any()) != true || ErrorOf(group) is not null)
        {
            return group;
        }

        List<Service> services = [];
        foreach (var service in group.Services)
        {
            var exposed = service;
            foreach (var check in Of(service))
            {
                var label = check.PortLabel;
                if (label.Length == 0)
                {
                    // The last six characters of the label differ from a real server's.
                    label = $"svc_{service.Name}_ck_{Convert.ToHexStringLower(SHA256.HashData(WireBytes.Of(check)), 0, HashBytes)}";
                    group = ConnectTasks.WithPort(group, label);
                }

                exposed = exposed with
                {
                    Checks = [.. exposed.Checks!.Select(one => ReferenceEquals(one, check) ? one with { PortLabel = label } : one)],
                    Connect = WithPath(exposed.Connect!, check, label, LocalPortOf(service, group)!.Value),
                };
            }

            services.Add(exposed);
        }

        return group with { Services = services };
    }

    /// <summary>Returns null if all checks can be exposed. Nomad: this error replaces all validation errors.</summary>
    public static ApiError? Check(Job job) => (job.TaskGroups ?? []).Select(ErrorOf).FirstOrDefault(error => error is not null) is { } text
        ? new ApiError(500, "error in job mutator expose-check: " + text)
        : null;

    private static string? ErrorOf(TaskGroup group)
    {
        foreach (var service in group.Services ?? [])
        {
            foreach (var check in Of(service))
            {
                if (check.PortLabel.Length == 0 && ConnectValidation.NetworkError(ConnectValidation.ExposedCheck, group) is { } error)
                {
                    return error;
                }

                if (LocalPortOf(service, group) is null)
                {
                    return $"unable to determine local service port for service check {group.Name}->{service.Name}->{check.Name}";
                }
            }
        }

        return null;
    }

    /// <summary>Nomad: other checks with <c>Expose</c> are stored unchanged.</summary>
    private static IEnumerable<ServiceCheck> Of(Service service) => ConnectTasks.HasSidecar(service)
        ? (service.Checks ?? []).Where(check => check is { Expose: true, Type: "http" or "grpc", Path: ['/', ..] })
        : [];

    /// <summary>Nomad: the port of the service must be a number or a static port, whose mapping is ignored.</summary>
    private static long? LocalPortOf(Service service, TaskGroup group) =>
        (group.Networks ?? []).SelectMany(network => network.ReservedPorts ?? []).FirstOrDefault(port => port.Label == service.PortLabel)
            ?.Value
        ?? (long.TryParse(service.PortLabel, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null);

    private static AnyValue WithPath(AnyValue connect, ServiceCheck check, string label, long localPort)
    {
        var sidecar = connect.Map("SidecarService");
        var proxy = sidecar?.Map("Proxy");
        var expose = proxy?.Map("Expose");
        var paths = expose?.List("Paths") ?? [];
        var path = new Dictionary<string, object?>
        {
            ["Path"] = check.Path,
            ["Protocol"] = check.Protocol,
            ["LocalPathPort"] = localPort,
            ["ListenerPort"] = label,
        };

        // A job that was read from a server has the path already.
        if (paths.Any(known => path.All(member => Equals(new AnyValue(known).Member(member.Key), member.Value))))
        {
            return connect;
        }

        var withPath = With(expose, "Paths", new List<object?>(paths) { path });
        return ConnectCanonical.Of(With(connect, "SidecarService", With(sidecar, "Proxy", With(proxy, "Expose", withPath))))!;
    }

    private static Dictionary<string, object?> With(AnyValue? block, string name, object value) =>
        new(block?.Value as IReadOnlyDictionary<string, object?> ?? new Dictionary<string, object?>()) { [name] = value };
}
