using System.Net;
using System.Runtime.CompilerServices;
using Microsoft.Extensions.Time.Testing;
using NomadNodes.Settings;
using NomadNodes.Storage;
using NomadNodes.Tests.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

public sealed class RestartTests : IDisposable
{
    private readonly StorageDirectory _directory = new();
    private readonly FakeTimeProvider _time = new(TestTime.Start);

    public void Dispose() => _directory.Dispose();

    [Fact]
    public async Task OptionsOfAReset_Stay_UntilTheNextReset()
    {
        await using var server = await StartAsync();
        await server.SendOkAsync(
            "POST",
            "/_emulator/reset",
            """{"NomadVersion": "1.9", "Acl": true, "Simulation": "manual", "Edition": "community", "UseJobTimes": true}""");
        var chosen = server.Cluster.Get<CurrentMode>().Value;

        await server.RestartAsync();

        Assert.Equal(chosen, server.Cluster.Get<CurrentMode>().Value);
        Assert.Equal(HttpStatusCode.Forbidden, (await server.SendAsync("PUT", "/v1/node/pool/a", """{"Name": "a"}""")).Status);
        await server.SendOkAsync("POST", "/_emulator/reset");
        Assert.Equal(ClusterMode.From(server.App.Settings), server.Cluster.Get<CurrentMode>().Value);
    }

    [Theory]
    [InlineData("manual")]
    [InlineData("real")]
    [InlineData("scaled")]
    public async Task Clock_Continues(string mode)
    {
        await using var server = await StartAsync();
        await server.SendOkAsync("PUT", "/_emulator/clock", $$"""{"Mode": "{{mode}}", "Scale": 5}""");
        await server.SendOkAsync("POST", "/_emulator/clock/advance", """{"By": "1h"}""");

        await server.RestartAsync();

        var clock = await server.SendOkAsync("GET", "/_emulator/clock");
        Assert.Equal(
            (mode, 5, TestTime.Start.AddHours(1)),
            (clock.GetProperty("Mode").GetString(), clock.GetProperty("Scale").GetInt32(), clock.GetProperty("Now").GetDateTimeOffset()));
        Assert.Equal("0.0s", (await server.SendOkAsync("GET", "/_emulator")).GetProperty("Uptime").GetString());
    }

    [Fact]
    public async Task SigningKey_Stays()
    {
        await using var server = await StartAsync();
        var keys = await server.SendOkAsync("GET", "/.well-known/jwks.json");

        await server.RestartAsync();

        Assert.Equal(keys.GetRawText(), (await server.SendOkAsync("GET", "/.well-known/jwks.json")).GetRawText());
    }

    [Fact]
    public async Task EarlierState_IsReleased_ThoughItsRequestsAndHistoryStay()
    {
        await using var server = await StartAsync();
        await server.RegisterAsync();
        await server.SendOkAsync("GET", "/v1/nodes");
        var earlier = StoreOf(server);

        await server.RestartAsync();

        await Garbage.ShouldBeCollectedAsync(earlier);
        await server.SendOkAsync("GET", "/_emulator/requests/check?path=/v1/nodes&status=200&count=1");
        Assert.Equal(2, (await server.SendOkAsync("GET", "/_emulator/history")).GetProperty("Changes").GetArrayLength());
    }

    [Fact]
    public async Task FailedRestart_StopsTheServer_AndItsDisposalThrowsTheReason()
    {
        var server = await StartAsync();
        await server.SendOkAsync("POST", "/_emulator/restart", """{"Downtime": "1h"}""");
        SqliteStorage? other = null;
        await Timeouts.WaitUntilAsync(() => Record.Exception(() => other = _directory.Open()) is null);
        using var taken = other;

        await Timeouts.WaitUntilAsync(() =>
        {
            _time.Advance(TimeSpan.FromHours(1));
            return server.App.Stopping.IsCancellationRequested;
        });

        var error = await Assert.ThrowsAsync<StorageException>(() => server.DisposeAsync().AsTask());
        Assert.Contains(_directory.Path, error.Message, StringComparison.Ordinal);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static WeakReference StoreOf(TestServer server) => new(server.Cluster.Store);

    private Task<TestServer> StartAsync() => TestServer.StartAsync(
        settings => settings with
        {
            Data = new DataSettings { Directory = _directory.Path, Synchronous = Durability.Off },
            Clock = new ClockSettings { Mode = ClockMode.Manual },
        },
        _time);
}
