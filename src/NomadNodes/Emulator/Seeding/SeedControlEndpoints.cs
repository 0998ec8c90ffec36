using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Emulator.Binding;
using NomadNodes.Http;
using NomadNodes.Settings;

namespace NomadNodes.Emulator.Seeding;

/// <summary>The endpoints for the seeds that a reset can choose, and for their JSON schema.</summary>
internal static class SeedControlEndpoints
{
    public static void MapSeeds(this RouteGroupBuilder control)
    {
        control.MapGet("/seeds", List).Describe(() => SeedDocs.List);
        control.MapGet("/schema/seed.json", GetSchema).Describe(() => SeedDocs.Schema);
    }

    private static ControlResult<SeedList> List(ServerSettings settings)
    {
        var files = SeedFiles.Find(settings);
        return files.FolderError is { } error ? new ControlError([error]) : new SeedList(files.Names, settings.Seed);
    }

    private static FileStreamHttpResult GetSchema() =>
        TypedResults.Stream(EmbeddedFiles.Open("NomadNodes.Seeds.seed.schema.json"), "application/schema+json");
}

internal sealed record SeedList(IReadOnlyList<string> Seeds, string Default);
