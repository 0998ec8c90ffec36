using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Allocations;
using NomadNodes.Emulator.Binding;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Emulator.Allocations;

/// <summary>The endpoint with which tests advance the allocations of a node step by step.</summary>
internal static class ClientControlEndpoints
{
    public static void MapClients(this RouteGroupBuilder control) =>
        control.MapPut("/node/{id}/client", MoveAsync).Describe(() => ClientDocs.Move);

    private static async Task<ControlResult<IndexResponse>> MoveAsync(
        ControlBody<ClientRequest> body, NodeId node, ClientWriteService clients, StateStore store) => body.Value.Step switch
        {
            ClientRequest.Run => (await clients.RunAsync(node.Key)).ToResult(),
            ClientRequest.Stop => (await clients.StopAsync(node.Key)).ToResult(),
            _ => await SetAsync(body.Value, node.Key, clients, store.Current),
        };

    private static async Task<ControlResult<IndexResponse>> SetAsync(
        ClientRequest request, UuidKey node, ClientWriteService clients, Snapshot state)
    {
        var namespaces = request.Namespace is { Length: > 0 } sent ? [sent] : NamespacesOf(request.Job!, node, state);
        if (namespaces.Count > 1)
        {
            return new ControlError([$"Namespace: is missing. The node has jobs with this ID in {string.Join(" and ", namespaces)}."]);
        }

        return (await clients.SetAsync(node, request.Job!, request.ClientStatus!, namespaces.FirstOrDefault(Namespace.Default))).ToResult();
    }

    /// <summary>Gets the namespaces that a job ID alone can stand for. A job in the default namespace takes precedence.</summary>
    private static List<string> NamespacesOf(string jobId, UuidKey node, Snapshot state)
    {
        if (state.Jobs.Find(new JobKey(Namespace.Default, jobId)) is not null)
        {
            return [Namespace.Default];
        }

        var allocs = state.AllocsOnNode(node).Where(alloc => alloc.JobID == jobId && !alloc.IsOverForClient);
        return [.. allocs.Select(alloc => alloc.Namespace).Distinct().Order(StringComparer.Ordinal)];
    }
}
