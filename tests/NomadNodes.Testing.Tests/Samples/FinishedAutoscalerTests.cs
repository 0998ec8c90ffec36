using System.Reflection;
using System.Text.Json.Nodes;
using Microsoft.Extensions.Hosting;
using NomadNodes.Settings;
using NomadNodes.Tests.Documents.Guides;

namespace NomadNodes.Testing.Tests.Samples;

/// <summary>The finished service of samples/Autoscaler does no harm when it removes one of two machines, which is busy.</summary>
[Trait("Level", "Release")]
public sealed class FinishedAutoscalerTests : IAsyncLifetime
{
    private const string SlowCloud = """
        public sealed class SlowCloud(NomadNodes.Testing.NomadServer nomad, List<string> ids) : ICloud
        {
            public IReadOnlyList<string> NodeIds => ids;

            public Task LaunchAsync() => throw new NotSupportedException();

            public Task TerminateAsync(string id)
            {
                ids.Remove(id);
                _ = ShutDownAsync(id);
                return Task.CompletedTask;
            }

            private async Task ShutDownAsync(string id)
            {
                await Task.Delay(TimeSpan.FromMinutes(2), nomad.Clock.Provider);
                await nomad.Nodes.TerminateAsync(id, byService: true);
            }
        }
        """;

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(6);

    private static readonly Assembly Compiled = GuideTests.Compile(
        new Dictionary<string, string>(Guide.RunsOf(GuideTests.Autoscaler)[^1].Files) { ["SlowCloud.cs"] = SlowCloud });

    private readonly List<string> _machines = [];
    private NomadServer _nomad = null!;
    private HttpClient _client = null!;
    private BackgroundService _scaler = null!;
    private string _busy = "";

    public async ValueTask InitializeAsync()
    {
        _nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        _client = _nomad.CreateClient();
        _busy = (await _nomad.Nodes.AddAsync()).ID;
        await _nomad.Jobs.RunAsync("web", count: 2);
        _machines.AddRange(_busy, (await _nomad.Nodes.AddAsync()).ID);
        var cloud = Activator.CreateInstance(Compiled.GetType("SlowCloud")!, _nomad, _machines);
        _scaler = (BackgroundService)Activator.CreateInstance(Compiled.GetType("Autoscaler")!, _client, cloud, _nomad.Clock.Provider)!;
        await _scaler.StartAsync(CancellationToken.None);
    }

    public async ValueTask DisposeAsync()
    {
        _scaler.Dispose();
        _client.Dispose();
        await _nomad.DisposeAsync();
    }

    [Fact]
    public async Task Node_IsPurged_AfterItsMachineIsOff()
    {
        await _nomad.Clock.RunUntilAsync(_scaler.ExecuteTask!, async () => await _nomad.Nodes.FindOrNullAsync(_busy) is null, Limit);

        await _nomad.Warnings.ShouldBeEmptyAsync();
    }

    [Fact]
    public async Task Node_IsPurged_IfAFinishedJobKeepsItDisconnected()
    {
        await _nomad.Jobs.RegisterAsync("report", j => j.OfType("batch").Ending(TimeSpan.FromSeconds(1))
            .WithConstraint("${node.unique.id}", "=", _busy).WithInGroup("Disconnect", new JsonObject { ["LostAfter"] = 10_000_000_000 }));

        await Node_IsPurged_AfterItsMachineIsOff();
    }

    [Theory]
    [InlineData("drain", 2)]
    [InlineData("purge", 1)]
    public async Task Service_Stops_IfAWriteFails(string write, int machinesLeft)
    {
        await _nomad.Faults.AddAsync(new FaultRule { Path = $"/v1/node/*/{write}", Status = 500, Count = 1 });

        await ShouldStopAsync("500 (Internal Server Error)", machinesLeft);
    }

    [Fact]
    public async Task Service_Stops_IfTheDrainIsCancelled()
    {
        await _nomad.Clock.RunUntilAsync(_scaler.ExecuteTask!, async () => (await _nomad.Nodes.GetAsync(_busy)).Drain, Limit);

        await _nomad.Nodes.CancelDrainAsync(_busy);

        await ShouldStopAsync("its drain is canceled", machinesLeft: 2);
    }

    [Fact]
    public async Task Service_Stops_IfNoHeartbeatsArrive()
    {
        await Task.WhenAll(_machines.Select(id => _nomad.Nodes.SilenceAsync(id)));

        await ShouldStopAsync("is down", machinesLeft: 2);
    }

    private async Task ShouldStopAsync(string reason, int machinesLeft)
    {
        var error = Record.ExceptionAsync(() => _scaler.ExecuteTask!).AsTask();
        await _nomad.Clock.RunAsync(error, Limit);

        Assert.Contains(reason, (await error)?.Message, StringComparison.Ordinal);
        Assert.Equal(machinesLeft, _machines.Count);
    }
}
