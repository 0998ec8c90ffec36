using System.Diagnostics;
using NomadNodes.Tests.Support;
using Npgsql;
using static NomadNodes.Testing.Tests.Calls.Postgres;

namespace NomadNodes.Testing.Tests.Calls;

/// <summary>A clock run waits for the new connections of Npgsql 10 and later.</summary>
public sealed class NpgsqlOpeningTests
{
    [Theory(Skip = NeedsServer, SkipUnless = nameof(HasServer), SkipType = typeof(Postgres))]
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
        await using var command = database.CreateCommand("SELECT 1");

        Assert.Equal(TimeSpan.Zero, await rig.RunCallAsync(command.ExecuteNonQueryAsync));
        Assert.False(rig.Nomad.Link.Clock.Calls.KeepTheClock);
        Assert.Equal([null], activities);
    }

    [Fact(Skip = NeedsServer, SkipUnless = nameof(HasServer), SkipType = typeof(Postgres))]
    public async Task OpeningOfAPooledConnection_Ends_WithoutACommand()
    {
        await using var rig = await CallRig.StartAsync();
        _ = rig.Nomad.Clock.Provider;

        await using var database = await OpenPoolAsync(size: 1);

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
}
