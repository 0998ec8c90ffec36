using NomadNodes.Errors;
using NomadNodes.Scheduling;
using NomadNodes.State;

namespace NomadNodes.ServiceDiscovery;

/// <summary>The writes of operators to the services that are registered with Nomad.</summary>
internal sealed class ServiceDiscoveryWriteService(StateStore store)
{
    /// <summary>Nomad: deleting an instance that does not exist fails, but increases the index.</summary>
    public Task<Outcome<ulong>> DeleteAsync(string ns, string id) => store.WriteAsync<Outcome<ulong>>(write =>
    {
        var index = write.NextIndex();
        if (write.Services.Find(new TextKey(id)) is not { } service || service.Namespace != ns)
        {
            return ServiceErrors.NotFoundOnDelete;
        }

        ServiceRegistrations.Remove(write, service);
        return index;
    });
}
