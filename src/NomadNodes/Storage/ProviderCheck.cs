using System.Reflection;

namespace NomadNodes.Storage;

/// <summary>
/// Compares the versions of EF Core and its SQLite provider. If a service uses another major version of EF Core, that version is also used
/// in the process of its tests, but the provider may have another one.
/// </summary>
internal static class ProviderCheck
{
    /// <summary>Runs the check.</summary>
    /// <exception cref="StorageException">The major versions are different.</exception>
    internal static void Run(string directory)
    {
        // The assemblies are found by name, because using their types would fail before the versions can be compared.
        var core = VersionOf("Microsoft.EntityFrameworkCore");
        var provider = VersionOf("Microsoft.EntityFrameworkCore.Sqlite");
        if (core.Major != provider.Major)
        {
            throw StorageFailures.OtherProvider(directory, core, provider);
        }
    }

    private static Version VersionOf(string assembly) => Assembly.Load(assembly).GetName().Version!;
}
