using System.Diagnostics;
using System.Security.Cryptography;
using NomadNodes.Testing.Control;
using NomadNodes.Tests.Support;
using Npgsql;

namespace NomadNodes.Testing.Tests.Calls;

/// <summary>A clock run waits for the commands of Npgsql. These tests need the server of <c>build/with-postgres.sh</c>.</summary>
public sealed class NpgsqlCallTests
{
    private const string NeedsServer = "It needs PostgreSQL. Run the tests with build/with-postgres.sh.";

    private static readonly string? ConnectionString = Environment.GetEnvironmentVariable("TEST_POSTGRES");

    // A command that takes this advisory lock lasts for as long as the test holds it.
    private readonly int _lock = RandomNumberGenerator.GetInt32(int.MaxValue);

    public static bool HasServer => ConnectionString is not null;

    [Fact(Skip = NeedsServer, SkipUnless = nameof(HasServer))]
    public async Task SlowCommand_KeepsTheClock()
    {
        await using var rig = await CallRig.StartAsync();
        await using var database = await OpenPoolAsync(size: 2);
        await using var holder = await HoldTheLockAsync(database);

        var passed = await rig.RunCallAsync(stop => Task.WhenAll(TakeTheLockAsync(database, stop), ReleaseLaterAsync(rig, holder)));

        Assert.Equal(TimeSpan.Zero, passed);
        Assert.False(rig.Nomad.Link.Clock.Calls.KeepTheClock);
    }

    [Theory(Skip = NeedsServer, SkipUnless = nameof(HasServer))]
    [InlineData(true)]
    [InlineData(false)]
    public async Task CommandThatOpensASlowConnection_KeepsTheClock_WithoutAnActivity(bool hasPool)
    {
        await using var rig = await CallRig.StartAsync();
        // The first opening of a process compiles much of Npgsql.
        await using var warm = await OpenPoolAsync(size: 1);
        List<Activity?> activities = [];
        await using var database = new NpgsqlDataSourceBuilder($"{ConnectionString};Pooling={hasPool}")
            .UsePhysicalConnectionInitializer(_ => { }, _ =>
            {
                activities.Add(Activity.Current);
                return rig.WorkAsync(CallRig.Slow);
            })
            .Build();

        Assert.Equal(TimeSpan.Zero, await rig.RunCallAsync(stop => TakeTheLockAsync(database, stop)));
        Assert.False(rig.Nomad.Link.Clock.Calls.KeepTheClock);
        Assert.Equal([null], activities);
    }

    [Fact(Skip = NeedsServer, SkipUnless = nameof(HasServer))]
    public async Task OpeningOfAPooledConnection_Ends_WithoutACommand()
    {
        await using var rig = await CallRig.StartAsync();
        _ = rig.Nomad.Clock.Provider;

        await using var database = await OpenPoolAsync(size: 1);

        Assert.Equal((false, 2), (rig.Nomad.Link.Clock.Calls.KeepTheClock, rig.Nomad.Link.Clock.Calls.Changes));
    }

    [Fact(Skip = NeedsServer, SkipUnless = nameof(HasServer))]
    public async Task TestsThatShareAFullPool_WaitOnlyForTheirOwnCommands()
    {
        await using var first = await CallRig.StartAsync();
        await using var second = await CallRig.StartAsync();
        await using var idle = await CallRig.StartAsync();
        await using var database = await OpenPoolAsync(size: 1);
        await using var holder = await HoldTheLockAsync(database);

        var passed = await Task.WhenAll(
            first.RunCallAsync(stop => Task.WhenAll(TakeTheLockAsync(database, stop), ReleaseLaterAsync(first, holder))),
            second.RunCallAsync(stop => TakeTheLockAsync(database, stop)),
            idle.RunCallAsync(stop => Task.Delay(Timeout.Infinite, stop)));

        Assert.Equal([TimeSpan.Zero, TimeSpan.Zero, CallRig.Deadline], passed);
        Assert.Equal(0, idle.Nomad.Link.Clock.Calls.Changes);
        Assert.All([first, second], rig => Assert.False(rig.Nomad.Link.Clock.Calls.KeepTheClock));
    }

    [Fact(Skip = NeedsServer, SkipUnless = nameof(HasServer))]
    public async Task FailedCommand_Ends()
    {
        await using var rig = await CallRig.StartAsync();
        await using var database = await OpenPoolAsync(size: 1);
        await using var command = database.CreateCommand("SELECT missing()");

        await rig.RunCallAsync(stop => Assert.ThrowsAsync<PostgresException>(() => command.ExecuteNonQueryAsync(stop)));

        Assert.Equal((false, 2), (rig.Nomad.Link.Clock.Calls.KeepTheClock, rig.Nomad.Link.Clock.Calls.Changes));
    }

    [Fact]
    public async Task FailedOpening_EndsWithItsTest()
    {
        await using var rig = await CallRig.StartAsync();
        using var closed = new ClosedPort();
        await using var database = NpgsqlDataSource.Create($"Host=127.0.0.1;Port={closed.Address.Port};Username=tests");
        await rig.RunCallAsync(stop => Assert.ThrowsAsync<NpgsqlException>(() => database.OpenConnectionAsync(stop).AsTask()));

        await rig.Nomad.State.ResetAsync();

        Assert.False(rig.Nomad.Link.Clock.Calls.KeepTheClock);
    }

    [Theory(Skip = NeedsServer, SkipUnless = nameof(HasServer))]
    [InlineData(null)]
    [InlineData("orders")]
    public async Task CommandThatOnlyWaits_IsGivenUp_AndNamed(string? name)
    {
        await using var rig = await CallRig.StartAsync();
        await using var database = await OpenPoolAsync(size: 2, name);
        await using var holder = await HoldTheLockAsync(database);

        var passed = await rig.RunCallAsync(stop => TakeTheLockAsync(database, stop).WaitAsync(stop));

        var server = name is null ? $"PostgreSQL at {holder.Host}:{holder.Port}" : "the data source orders of Npgsql";
        Assert.Equal(CallRig.Deadline, passed);
        Assert.Contains($"waiting for {server}, whose", Assert.Single(rig.ReachedLimits));
    }

    /// <summary>Creates a pool whose connections are open, so that a test sees only its commands.</summary>
    private static async Task<NpgsqlDataSource> OpenPoolAsync(int size, string? name = null)
    {
        var database = new NpgsqlDataSourceBuilder($"{ConnectionString};Maximum Pool Size={size}") { Name = name }.Build();
        foreach (var connection in await Task.WhenAll(Enumerable.Range(0, size).Select(_ => database.OpenConnectionAsync().AsTask())))
        {
            await connection.DisposeAsync();
        }

        return database;
    }

    private async Task<NpgsqlConnection> HoldTheLockAsync(NpgsqlDataSource database)
    {
        var connection = await database.OpenConnectionAsync();
        await using var command = new NpgsqlCommand("SELECT pg_advisory_lock($1)", connection);
        command.Parameters.AddWithValue(_lock);
        await command.ExecuteNonQueryAsync();
        return connection;
    }

    private async Task TakeTheLockAsync(NpgsqlDataSource database, CancellationToken stop)
    {
        await using var command = database.CreateCommand("SELECT pg_advisory_xact_lock($1)");
        command.Parameters.AddWithValue(_lock);
        await command.ExecuteNonQueryAsync(stop);
    }

    private static async Task ReleaseLaterAsync(CallRig rig, NpgsqlConnection holder)
    {
        ServiceThreads.Unmark();
        await rig.WorkAsync(CallRig.Slow);
        await using var command = new NpgsqlCommand("SELECT pg_advisory_unlock_all()", holder);
        await command.ExecuteNonQueryAsync();
        await holder.CloseAsync();
    }
}
