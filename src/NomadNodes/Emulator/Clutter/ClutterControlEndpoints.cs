using FluentValidation;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Emulator.Binding;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Emulator.Clutter;

/// <summary>The endpoint that makes a node pool as untidy as a real one.</summary>
internal static class ClutterControlEndpoints
{
    public static void MapClutter(this RouteGroupBuilder control) => control.MapPut("/clutter", AddAsync).Describe(() => ClutterDocs.Add);

    private static async Task<ControlResult<AddedClutter>> AddAsync(
        ControlBody<ClutterRequest> body, PoolClutter clutter, CancellationToken aborted) =>
        (await clutter.AddAsync(body.Value.Pool!, body.Value.Kinds, body.Value.Like, aborted)).ToResult(added => added);
}

/// <summary>The body of PUT /_emulator/clutter.</summary>
internal sealed class ClutterRequest : IControlRequest<ClutterRequest>
{
    private static readonly Validator Rules = new();

    /// <summary>The name of the node pool.</summary>
    public string? Pool { get; set; }

    /// <summary>The kinds to add. The default, also as a word in the list, is all but other-namespace and purged-node.</summary>
    public IReadOnlyList<string>? Kinds { get; set; }

    /// <summary>The ID of a node. The added nodes get its class, datacenter and metadata, except those of foreign.</summary>
    public string? Like { get; set; }

    public static ClutterRequest? Parse(ReadOnlyMemory<byte> body, DocumentErrors errors) => ControlBody.ParseObject(body, errors, Rules);

    private sealed class Validator : AbstractValidator<ClutterRequest>
    {
        public Validator()
        {
            RuleFor(request => request.Pool).NotEmpty().WithMessage("Pool: is missing. Use the name of a node pool, such as default.");
            RuleFor(request => request.Kinds)
                .Must(kinds => kinds is not [])
                .WithMessage("Kinds: is empty. Leave it out to add the default kinds.");
            RuleFor(request => request.Kinds)
                .Must(kinds => kinds is null || kinds.All(ClutterKind.Names.Contains))
                .WithMessage((_, kinds) => Suggestion.NotOneOf("Kinds", kinds!.Except(ClutterKind.Names).First(), ClutterKind.Names));
        }
    }
}
