using Microsoft.Extensions.Logging;
using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.Settings;

namespace NomadNodes.Emulator.Seeding;

/// <summary>The named seeds of a server, which all its clusters share.</summary>
/// <param name="settings">The settings, which can name a folder with additional seeds.</param>
internal sealed partial class SeedCatalog(ServerSettings settings)
{
    // The demo seed never changes, so clusters can share its objects. If the start needs it, it is read while the host is built.
    private readonly Lazy<Task<StateDocument>> _demo = settings is { Seed: SeedFiles.Demo, Data.Directory: "" }
        ? new(Task.Run(DemoSeed.Read))
        : new(static () => Task.FromResult(DemoSeed.Read()));

    /// <summary>Reads a seed in its current version.</summary>
    /// <param name="name">The name of the seed, or null for the seed of the settings.</param>
    /// <param name="errors">Receives the validation errors.</param>
    /// <returns>The seed, or null if there are errors.</returns>
    public StateDocument? Read(string? name, DocumentErrors errors)
    {
        var wanted = name ?? settings.Seed;
        if (wanted == SeedFiles.Demo)
        {
            return _demo.Value.GetAwaiter().GetResult();
        }

        if (wanted == SeedFiles.Empty)
        {
            return new StateDocument();
        }

        var files = SeedFiles.Find(settings);
        if (files.PathOrNull(wanted) is { } path)
        {
            return ReadFile(path, errors);
        }

        errors.Add(files.FolderError ?? Suggestion.NotOneOf("Seed", wanted, files.Names));
        return null;
    }

    /// <summary>Adds a warning for each file that is not used because a built-in seed has the same name.</summary>
    /// <param name="name">The name of the seed, or null for all seeds.</param>
    /// <param name="errors">Receives the warnings.</param>
    public void WarnOfHiddenFiles(string? name, DocumentErrors errors)
    {
        foreach (var (hidden, path) in SeedFiles.Find(settings).HiddenFiles.Where(file => name is null || file.Name == name))
        {
            errors.Warn(path, () => $"Seed {path}: was not used, because '{hidden}' is a built-in seed. Rename the file.");
        }
    }

    /// <summary>Logs the warnings.</summary>
    public static void LogWarnings(DocumentErrors errors, ILoggerFactory logs)
    {
        foreach (var warning in errors.Warnings)
        {
            LogWarning(logs.CreateLogger<SeedCatalog>(), warning);
        }
    }

    private StateDocument? ReadFile(string path, DocumentErrors errors)
    {
        var own = new DocumentErrors();
        var document = TryReadBytes(path, own) is { } bytes
            ? StateDocumentReader.Read(bytes, settings.AgentFile.Jobs, own, DocumentSource.File)
            : null;
        // An exported state can be a backup that is loaded as a seed.
        if (document?.Index is not null)
        {
            ExportedStateSecrets.WarnOfMissing(document, known: null, own);
        }

        errors.AddRange(own.Select(error => $"Seed {path}: {error}"));
        errors.AddWarningsOf(own, $"Seed {path}: ");
        return document;
    }

    private static byte[]? TryReadBytes(string path, List<string> errors)
    {
        try
        {
            return File.ReadAllBytes(path);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            errors.Add(ServerUser.Explain(error, neededRight: "read the file"));
            return null;
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Warning}")]
    private static partial void LogWarning(ILogger logger, string warning);
}
