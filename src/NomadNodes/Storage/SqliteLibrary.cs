using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace NomadNodes.Storage;

/// <summary>
/// The native SQLite, of which a process has one. The package references no bundle of SQLitePCLRaw, because it would replace that of the
/// service under test. The service's SQLite is used if there is one.
/// </summary>
internal static class SqliteLibrary
{
    /// <summary>The first version with ON CONFLICT that names no column.</summary>
    internal static readonly Version Lowest = new(3, 35, 0);

    private static readonly Lazy<Version> Loaded = new(Initialize);

    /// <summary>Loads the library, if necessary, and returns its version.</summary>
    internal static Version Load() => Loaded.Value;

    /// <summary>Loads the library for a data directory.</summary>
    /// <exception cref="StorageException">The library cannot be loaded, or it is too old.</exception>
    internal static void Require(string directory)
    {
        try
        {
            if (Load() < Lowest)
            {
                throw StorageFailures.OldSqlite(directory, Load());
            }
        }
        catch (Exception e) when (e.GetBaseException() is DllNotFoundException cause)
        {
            throw StorageFailures.NoSqlite(directory, cause);
        }
    }

    private static Version Initialize()
    {
        // The first connection initializes the bundle of the application, if it has one.
        using var connection = new SqliteConnection();
        try
        {
            return Version.Parse(connection.ServerVersion);
        }
        catch (Exception e) when (e.GetType() == typeof(Exception))
        {
            // Only this exception shows that SQLitePCLRaw has no provider.
            raw.SetProvider(new SQLite3Provider_e_sqlite3());
            return Version.Parse(connection.ServerVersion);
        }
    }
}
