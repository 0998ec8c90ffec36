using NomadNodes.Model;
using NomadNodes.Settings;

namespace NomadNodes.Emulator;

/// <summary>Finds the seed of a reset.</summary>
internal sealed class ResetSeeds(ServerSettings settings, SeedCatalog seeds)
{
    /// <summary>Gets the names of the seeds that a reset can choose.</summary>
    public IReadOnlyList<string> SeedNames => SeedFiles.NamesFor(settings);

    /// <summary>Gets the seed of a reset that names none.</summary>
    public string DefaultSeed => settings.Seed;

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
}
