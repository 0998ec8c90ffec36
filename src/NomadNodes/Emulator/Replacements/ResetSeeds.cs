using System.Text;
using NomadNodes.Emulator.Seeding;
using NomadNodes.Model;
using NomadNodes.Settings;

namespace NomadNodes.Emulator.Replacements;

/// <summary>Finds the seed of a reset.</summary>
internal sealed class ResetSeeds(ServerSettings settings, SeedCatalog seeds)
{
    /// <summary>Reads the seed for a reset.</summary>
    /// <param name="name">The name of the seed, or null for the seed of the server's settings.</param>
    /// <param name="errors">Receives the validation errors.</param>
    /// <returns>The seed, or null if there are errors.</returns>
    public StateDocument? ReadSeed(string? name, DocumentErrors errors)
    {
        var wanted = name ?? settings.Seed;
        seeds.WarnOfHiddenFiles(wanted, errors);
        return seeds.Read(wanted, errors);
    }

    /// <summary>Reads the document or the seed of a request, and gives its management token the request's secret.</summary>
    /// <returns>The seed, or null if it has errors.</returns>
    public StateDocument? ReadFor(ResetRequest request, DocumentErrors errors)
    {
        if (request.BootstrapSecret is not null && !(request.Acl ?? settings.Acl.Enabled))
        {
            errors.Add("BootstrapSecret: needs ACLs. Set Acl to true, or leave out the secret.");
        }

        var seed = request.Document is { } text
            ? StateDocumentReader.Read(Encoding.UTF8.GetBytes(text), settings.AgentFile.Jobs, errors, nameof(request.Document))
            : ReadSeed(request.Seed, errors);
        if (seed is null)
        {
            return null;
        }

        IdleDrains.Warn(seed, settings, errors);
        seed = KeptToken.Complete(seed, request.BootstrapSecret);
        if (request.Document is not null)
        {
            ExportedStateSecrets.WarnOfMissing(seed, known: null, errors);
        }

        return seed;
    }
}
