using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Allocations;
using NomadNodes.Http;

namespace NomadNodes.Emulator;

/// <summary>The endpoint with which tests advance the allocations of a node step by step.</summary>
internal static class ClientControlEndpoints
{
    public static void MapClients(this RouteGroupBuilder control) =>
        control.MapPut("/node/{id}/client", MoveAsync).Describe(() => ClientDocs.Move);

    private static async Task<ControlResult<IndexResponse>> MoveAsync(
        ControlBody<ClientRequest> body, NodeId node, ClientWriteService clients)
    {
        var step = body.Value.Step switch
        {
            ClientRequest.Run => clients.RunAsync(node.Key),
            ClientRequest.Stop => clients.StopAsync(node.Key),
            _ => clients.SetAsync(node.Key, body.Value.Job!, body.Value.ClientStatus!),
        };
        return (await step).ToResult();
    }
}
