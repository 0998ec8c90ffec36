using System.Reflection;
using System.Runtime.CompilerServices;

namespace NomadNodes.Storage;

/// <summary>
/// Checks that EF Core can work in this process. If a service uses another major version of EF Core, that version is also used in the
/// process of its tests, but the SQLite provider may have another one.
/// </summary>
internal static class ProviderCheck
{
    /// <summary>Runs the check.</summary>
    /// <exception cref="StorageException">The process has no dynamic code, or the major versions are different.</exception>
    internal static void Run(string directory)
    {
        if (!RuntimeFeature.IsDynamicCodeSupported)
        {
            throw StorageFailures.NoDynamicCode(directory);
        }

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
