using FluentValidation;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Hosting;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.Settings;

namespace NomadNodes.Emulator;

/// <summary>The endpoint that resets the cluster to its seed: POST /_emulator/reset.</summary>
internal static class ResetControl
{
    private static readonly ModeValidator<ModeRequest> Validator = new();

    public static void MapReset(this IEndpointRouteBuilder control, ClusterServices cluster) =>
        control.MapPost("/reset", context => ResetAsync(context, cluster)).Describe(() => ResetDocs.Reset);

    private static async Task ResetAsync(HttpContext context, ClusterServices cluster)
    {
        StateDocument? seed = null;
        if (await ControlBody.ReadOrRejectAsync(
            context,
            Validator,
            (request, errors) => seed = cluster.Emulator.Resets.ReadSeed(request.Seed, errors)) is not { } request)
        {
            return;
        }

        var index = await cluster.Emulator.Resets.ResetAsync(request.ToOverrides(), seed!);
        await ControlJson.WriteIndexAsync(context, index);
    }
}

/// <summary>The options of a reset or a new cluster. Null stands for the value in the server's settings.</summary>
internal class ModeRequest
{
    public string? Seed { get; set; }

    public string? Simulation { get; set; }

    public string? Edition { get; set; }

    public bool? Acl { get; set; }

    /// <summary>Creates the options. The request must be valid.</summary>
    public ModeOverrides ToOverrides() => new(Seed, Parse<SimulationMode>(Simulation), Parse<Edition>(Edition), Acl);

    private static T? Parse<T>(string? text)
        where T : struct, Enum => text is null ? null : (T?)ChoiceNames.Parse(typeof(T), text);
}

/// <summary>Validates the options except the seed, which is validated when it is read.</summary>
internal class ModeValidator<T> : AbstractValidator<T>
    where T : ModeRequest
{
    public ModeValidator()
    {
        RuleFor(request => request.Simulation).MustBeChoice(typeof(SimulationMode), nameof(ModeRequest.Simulation));
        RuleFor(request => request.Edition).MustBeChoice(typeof(Edition), nameof(ModeRequest.Edition));
    }
}

/// <summary>The API document of the reset.</summary>
internal static class ResetDocs
{
    public static readonly EndpointDoc Reset = new("Reset the cluster to its seed")
    {
        Description = "Blocking queries return the new state at once, and event streams end. "
            + "Members that are left out have the values of the server's settings.",
        Parameters = [ControlDocs.Token],
        Body = new BodyDoc(
            "Options that apply until the next reset.",
            new Example("""{"Seed": "empty", "Simulation": "manual", "Edition": "community", "Acl": false}""", typeof(ModeRequest)),
            Required: false),
        Responses = [ControlDocs.Index("Done."), ControlDocs.Invalid("Seed: 'x' is not one of demo, empty."), ControlDocs.Rejected],
    };
}
