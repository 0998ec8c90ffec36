using Microsoft.Data.Sqlite;

var app = WebApplication.Create(args);
app.MapGet("/works", () =>
{
    // This bundle has its native library in another package than the server, under the same file name.
    using var connection = new SqliteConnection();
    return connection.ServerVersion == "3.53.4"
        ? connection.ServerVersion
        : throw new InvalidOperationException($"The SQLite of the service was replaced by {connection.ServerVersion}.");
});
app.Run();
