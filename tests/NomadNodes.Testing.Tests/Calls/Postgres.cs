using Npgsql;

namespace NomadNodes.Testing.Tests.Calls;

/// <summary>The server of <c>build/with-postgres.sh</c>.</summary>
public static class Postgres
{
    public const string NeedsServer = "It needs PostgreSQL. Run the tests with build/with-postgres.sh.";

    public static string? ConnectionString { get; } = Environment.GetEnvironmentVariable("TEST_POSTGRES");

    public static bool HasServer => ConnectionString is not null;

    /// <summary>Creates a pool whose connections are open, so that a test sees only its commands.</summary>
    public static async Task<NpgsqlDataSource> OpenPoolAsync(int size, string? name = null)
    {
        var database = new NpgsqlDataSourceBuilder($"{ConnectionString};Maximum Pool Size={size}") { Name = name }.Build();
        foreach (var connection in await Task.WhenAll(Enumerable.Range(0, size).Select(_ => database.OpenConnectionAsync().AsTask())))
        {
            await connection.DisposeAsync();
        }

        return database;
    }
}
