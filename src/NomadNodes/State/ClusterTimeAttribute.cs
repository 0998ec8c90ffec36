using Microsoft.Extensions.DependencyInjection;

namespace NomadNodes.State;

/// <summary>Selects the cluster's clock for a <see cref="TimeProvider"/>. ASP.NET Core takes one without a key for the real time.</summary>
[AttributeUsage(AttributeTargets.Parameter)]
internal sealed class ClusterTimeAttribute() : FromKeyedServicesAttribute(ServiceKey)
{
    public const string ServiceKey = "cluster";
}
