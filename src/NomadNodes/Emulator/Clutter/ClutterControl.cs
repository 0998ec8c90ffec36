using FluentValidation;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Emulator;

/// <summary>The endpoint that makes a node pool as untidy as a real one.</summary>
internal static class ClutterControl
{
    public static void MapClutter(this RouteGroupBuilder control) => control.MapPut("/clutter", AddAsync).Describe(() => ClutterDocs.Add);

    private static async Task<ControlResult<AddedClutter>> AddAsync(
        ControlBody<ClutterRequest> body, PoolClutter clutter, CancellationToken aborted) =>
        (await clutter.AddAsync(body.Value.Pool!, body.Value.Kinds ?? ClutterKind.All, aborted)).ToResult(added => added);
}

/// <summary>The body of PUT /_emulator/clutter.</summary>
internal sealed class ClutterRequest : IControlRequest<ClutterRequest>
{
    private static readonly Validator Rules = new();

    /// <summary>The name of the node pool.</summary>
    public string? Pool { get; set; }

    /// <summary>The kinds to add. The default is all.</summary>
    public IReadOnlyList<string>? Kinds { get; set; }

    public static ClutterRequest? Parse(ReadOnlyMemory<byte> body, DocumentErrors errors) => ControlBody.ParseObject(body, errors, Rules);

    private sealed class Validator : AbstractValidator<ClutterRequest>
    {
        public Validator()
        {
            RuleFor(request => request.Pool).NotEmpty().WithMessage("Pool: is missing. Use the name of a node pool, such as default.");
            RuleFor(request => request.Kinds).Must(kinds => kinds is not []).WithMessage("Kinds: is empty. Leave it out to add all kinds.");
            RuleFor(request => request.Kinds)
                .Must(kinds => kinds is null || kinds.All(ClutterKind.All.Contains))
                .WithMessage((_, kinds) => Suggestion.NotOneOf("Kinds", kinds!.Except(ClutterKind.All).First(), ClutterKind.All));
        }
    }
}
