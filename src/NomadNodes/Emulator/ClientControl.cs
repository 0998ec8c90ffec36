using System.Text.Json.Serialization;
using FluentValidation;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Allocations;
using NomadNodes.Hosting;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Emulator;

/// <summary>The endpoint with which tests advance the allocations of a node step by step.</summary>
internal static class ClientControl
{
    public static void MapClients(this IEndpointRouteBuilder control, ClusterServices cluster) =>
        control.MapPut("/node/{id}/client", context => MoveAsync(context, cluster.Allocations.Clients)).Describe(() => ClientDocs.Move);

    private static async Task MoveAsync(HttpContext context, ClientWrites clients)
    {
        if (await ControlBody.ReadOrRejectAsync(context, ClientRequest.Rules) is not { } request)
        {
            return;
        }

        await ControlNode.ActAsync(context, id => request.Step switch
        {
            ClientRequest.Run => clients.RunAsync(id),
            ClientRequest.Stop => clients.StopAsync(id),
            _ => clients.SetAsync(id, request.Job!, request.ClientStatus!),
        });
    }
}

/// <summary>The body of PUT /_emulator/node/:id/client.</summary>
internal sealed class ClientRequest
{
    public const string Run = "run";
    public const string Stop = "stop";
    public const string Set = "set";

    private static readonly string[] Steps = [Run, Stop, Set];

    private static readonly string[] Statuses =
    [
        AllocClientStatus.Pending, AllocClientStatus.Running, AllocClientStatus.Complete,
        AllocClientStatus.Failed, AllocClientStatus.Lost, AllocClientStatus.Unknown,
    ];

    public static IValidator<ClientRequest> Rules { get; } = new Validator();

    public string? Step { get; set; }

    public string? Job { get; set; }

    [JsonConverter(typeof(StatusConverter))]
    public string? ClientStatus { get; set; }

    private sealed class Validator : AbstractValidator<ClientRequest>
    {
        public Validator()
        {
            RuleFor(request => request.Step)
                .Must(step => Steps.Contains(step))
                .WithMessage((_, step) => Suggestion.NotOneOf("Step", step, Steps));
            When(request => request.Step == Set, () =>
            {
                RuleFor(request => request.Job)
                    .NotEmpty()
                    .WithMessage("Job: is missing. Send the ID of the job whose allocations on this node report the status.");
                RuleFor(request => request.ClientStatus)
                    .Must(status => Statuses.Contains(status))
                    .WithMessage((_, status) => Suggestion.NotOneOf("ClientStatus", status, Statuses));
            }).Otherwise(() =>
            {
                RuleFor(request => request.Job).Null().WithMessage("Job: is only valid with the step set. Leave it out.");
                RuleFor(request => request.ClientStatus).Null().WithMessage("ClientStatus: is only valid with the step set. Leave it out.");
            });
        }
    }
}

/// <summary>The API document of the endpoint for the client of a node.</summary>
internal static class ClientDocs
{
    public static readonly EndpointDoc Move = ControlDocs.Node(
        "Advance the allocations of a node by one step",
        "run: pending allocations become running and healthy. stop: allocations that should stop become complete. "
            + "set: all allocations of a job on the node that have not ended report the ClientStatus. Index is 0 if nothing changed.",
        new BodyDoc("The step.", new Example("""{"Step": "set", "Job": "web", "ClientStatus": "failed"}""", typeof(ClientRequest))),
        ControlDocs.Index("Done."));
}
