using System.Security.Cryptography;
using NomadNodes.Testing.Control;
using Npgsql;
using static NomadNodes.Testing.Tests.Calls.Postgres;

namespace NomadNodes.Testing.Tests.Calls;

/// <summary>A clock run waits for the commands of Npgsql. tests/NomadNodes.OldNpgsql.Tests also runs these tests with Npgsql 8.</summary>
public sealed class NpgsqlCallTests
{
    // A command that takes this advisory lock lasts for as long as the test holds it.
    private readonly int _lock = RandomNumberGenerator.GetInt32(int.MaxValue);

    [Fact(Skip = NeedsServer, SkipUnless = nameof(HasServer), SkipType = typeof(Postgres))]
    public async Task SlowCommand_KeepsTheClock()
    {
        await using var rig = await CallRig.StartAsync();
        await using var database = await OpenPoolAsync(size: 2);
        await using var holder = await HoldTheLockAsync(database);

        var passed = await rig.RunCallAsync(stop => Task.WhenAll(TakeTheLockAsync(database, stop), ReleaseLaterAsync(rig, holder)));

        Assert.Equal(TimeSpan.Zero, passed);
        Assert.False(rig.Nomad.Link.Clock.Calls.KeepTheClock);
    }

    [Fact(Skip = NeedsServer, SkipUnless = nameof(HasServer), SkipType = typeof(Postgres))]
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

    [Fact(Skip = NeedsServer, SkipUnless = nameof(HasServer), SkipType = typeof(Postgres))]
    public async Task FailedCommand_Ends()
    {
        await using var rig = await CallRig.StartAsync();
        await using var database = await OpenPoolAsync(size: 1);
        await using var command = database.CreateCommand("SELECT missing()");

        await rig.RunCallAsync(stop => Assert.ThrowsAsync<PostgresException>(() => command.ExecuteNonQueryAsync(stop)));

        Assert.Equal((false, 2), (rig.Nomad.Link.Clock.Calls.KeepTheClock, rig.Nomad.Link.Clock.Calls.Changes));
    }

    [Theory(Skip = NeedsServer, SkipUnless = nameof(HasServer), SkipType = typeof(Postgres))]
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
