using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;
using NomadNodes.Testing.Tests.Support;

namespace NomadNodes.Testing.Tests.Calls;

/// <summary>A clock run waits for the commands of EF Core. The server has a data directory, so that it loads SQLite.</summary>
public sealed class EntityFrameworkCallTests : IAsyncLifetime
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("nomadnodes-test-");
    private CallRig _rig = null!;
    private Orders _orders = null!;

    private string ConnectionString => $"Data Source={Path.Combine(_folder.FullName, "orders.db")};Pooling=false";

    public async ValueTask InitializeAsync()
    {
        _rig = await CallRig.StartAsync(o => o.DataDirectory = Path.Combine(_folder.FullName, "nomad"));
        _orders = new Orders(ConnectionString);
        await _orders.Database.ExecuteSqlAsync($"CREATE TABLE orders (id)");
    }

    public async ValueTask DisposeAsync()
    {
        await _orders.DisposeAsync();
        await _rig.DisposeAsync();
        _folder.Delete(recursive: true);
    }

    [Fact]
    public async Task SlowCommand_KeepsTheClock()
    {
        AddFunction(() => _rig.WorkAsync(CallRig.Slow).Wait(Timeouts.TooLong));

        Assert.Equal(TimeSpan.Zero, await _rig.RunCallAsync(stop => _orders.Database.ExecuteSqlAsync($"SELECT work()", stop)));
        Assert.False(_rig.Nomad.Link.Clock.Calls.KeepTheClock);
    }

    [Fact]
    public async Task TransactionThatWaitsForALock_KeepsTheClock()
    {
        await using var other = new SqliteConnection(ConnectionString);
        await other.OpenAsync();
        var locking = await other.BeginTransactionAsync();

        var passed = await _rig.RunCallAsync(async stop =>
        {
            var unlocked = UnlockLaterAsync();
            await using var transaction = await _orders.Database.BeginTransactionAsync(stop);
            await transaction.CommitAsync(stop);
            await unlocked;
        });

        Assert.Equal(TimeSpan.Zero, passed);
        Assert.False(_rig.Nomad.Link.Clock.Calls.KeepTheClock);

        async Task UnlockLaterAsync()
        {
            await _rig.WorkAsync(CallRig.Slow);
            await locking.DisposeAsync();
        }
    }

    [Fact]
    public async Task FailedCommand_AndRollback_End()
    {
        var calls = _rig.Nomad.Link.Clock.Calls;
        _ = _rig.Nomad.Clock.Provider;
        await _orders.Database.OpenConnectionAsync();
        await using var transaction = await _orders.Database.BeginTransactionAsync();

        await Assert.ThrowsAsync<SqliteException>(() => _orders.Database.ExecuteSqlAsync($"SELECT missing()"));
        Assert.False(calls.KeepTheClock);
        await transaction.RollbackAsync();

        // Each of the four has begun and ended.
        Assert.Equal((false, 8), (calls.KeepTheClock, calls.Changes));
    }

    [Fact]
    public async Task CommandThatWaitsForTheClock_IsGivenUp_AndNamed()
    {
        AddFunction(() => Task.Delay(CallRig.Deadline / 2, _rig.Nomad.Clock.Provider).Wait(Timeouts.TooLong));

        Assert.Equal(CallRig.Deadline / 2, await _rig.RunCallAsync(stop => _orders.Database.ExecuteSqlAsync($"SELECT work()", stop)));
        Assert.Contains("waiting for the database of Orders, whose", Assert.Single(_rig.ReachedLimits));
    }

    [Fact]
    public async Task StorageOfALaterServer_IsNoCall()
    {
        _ = _rig.Nomad.Clock.Provider;

        await using var later = await NomadServer.StartAsync(o => o.DataDirectory = Path.Combine(_folder.FullName, "later"));
        await later.Nodes.AddAsync();

        Assert.Equal(0, _rig.Nomad.Link.Clock.Calls.Changes);
    }

    private void AddFunction(Func<bool> work) => ((SqliteConnection)_orders.Database.GetDbConnection()).CreateFunction("work", work);

    private sealed class Orders(string connectionString) : DbContext
    {
        protected override void OnConfiguring(DbContextOptionsBuilder optionsBuilder) => optionsBuilder.UseSqlite(connectionString);
    }
}
