using Microsoft.Data.Sqlite;

var app = WebApplication.Create(args);
app.MapGet("/works", () =>
{
    // Another SQLite refuses the password.
    using (var connection = new SqliteConnection("Data Source=secret.db;Password=x;Pooling=false"))
    {
        connection.Open();
        using var command = new SqliteCommand("CREATE TABLE IF NOT EXISTS machines (name)", connection);
        command.ExecuteNonQuery();
    }

    return File.ReadAllBytes("secret.db").AsSpan().StartsWith("SQLite format"u8)
        ? throw new InvalidOperationException("The database is not encrypted.")
        : "encrypted";
});
app.Run();
