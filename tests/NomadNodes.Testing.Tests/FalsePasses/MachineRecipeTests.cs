using NomadNodes.Settings;
using static NomadNodes.Testing.Tests.FalsePasses.Verdict;

namespace NomadNodes.Testing.Tests.FalsePasses;

/// <summary>Runs the recipes for drivers and reboots of docs/add-and-fail-nodes.md.</summary>
[Trait("Level", "Landing")]
public sealed class MachineRecipeTests : IAsyncLifetime
{
    private const string TwoAtOnce = "were unavailable at once";

    private static readonly Dictionary<string, string> NewKernel = new() { ["kernel.version"] = Upgrader.NewKernel };

    private NomadServer _nomad = null!;
    private HttpClient _http = null!;
    private List<string> _nodes = [];

    public async ValueTask InitializeAsync()
    {
        _nomad = await NomadServer.StartAsync(o =>
        {
            o.Clock = ClockMode.Manual;
            // Only one test has a job.
            o.StopDelay = TimeSpan.FromHours(24);
        });
        _http = _nomad.CreateClient();
        _nodes = [.. (await _nomad.Nodes.AddAsync(2)).Select(node => node.ID)];
    }

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        await _nomad.DisposeAsync();
    }

    [Theory]
    [InlineData(MachineWait.ForKernelAndDocker, 2, null)]
    [InlineData(MachineWait.TrustsTheStaleNode, 2, TwoAtOnce)]
    [InlineData(MachineWait.OnlyForReady, 2, TwoAtOnce)]
    [InlineData(MachineWait.TrustsTheStaleNode, 1, "no eligible after driver-recovered")]
    [InlineData(MachineWait.OnlyForReady, 1, "no eligible after driver-recovered")]
    [InlineData(MachineWait.OpensEarlyAndClosesAgain, 1, "but found 2")]
    public async Task DockerThatStartsLate_PassesOnlyAServiceThatWaitsForIt(MachineWait wait, int machines, string? failure)
    {
        await RunAsync(ServiceThat(wait).RebootAsync(_nodes.Take(machines), async id =>
        {
            await _nomad.Nodes.RebootAsync(id, NewKernel, byService: true);
            await _nomad.Nodes.SetDriverAsync(id, "docker", healthy: false);
            _ = RepairLaterAsync(id);
        }));

        await ShouldEndWithAsync(failure, CheckAsync());

        async Task CheckAsync()
        {
            await _nomad.History.ShouldHaveBeenUnavailableAtMostAsync(1);
            await _nomad.History.ShouldHaveInOrderAsync(_nodes[0], ["driver-failed", "driver-recovered", "eligible"]);
            var opening = new RequestFilter { Path = "/v1/node/*/eligibility", BodyPointer = "/Eligibility", EqualTo = "eligible" };
            await _nomad.Requests.ShouldHaveAsync(opening, machines);
            await _nomad.Warnings.ShouldBeEmptyAsync();
        }
    }

    [Theory]
    [InlineData(MachineWait.ForKernelAndDocker, null)]
    [InlineData(MachineWait.TrustsTheStaleNode, TwoAtOnce)]
    [InlineData(MachineWait.OnlyForReady, TwoAtOnce)]
    [InlineData(MachineWait.GoesOnAfterATimeout, TwoAtOnce)]
    public async Task VersionThatBreaksDocker_PassesOnlyAServiceThatStops(MachineWait wait, string? failure)
    {
        await RunAsync(ServiceThat(wait).RebootAsync(_nodes, async id =>
        {
            await _nomad.Nodes.RebootAsync(id, NewKernel, byService: true);
            await _nomad.Nodes.SetDriverAsync(id, "docker", healthy: false);
        }));

        await ShouldEndWithAsync(failure, _nomad.History.ShouldHaveBeenUnavailableAtMostAsync(1));
    }

    [Theory]
    [InlineData(MachineWait.ForKernelAndDocker, false, null)]
    [InlineData(MachineWait.ForKernelAndDocker, true, null)]
    [InlineData(MachineWait.OnlyForReady, false, "to stay available")]
    [InlineData(MachineWait.OnlyForReady, true, "to stay available")]
    [InlineData(MachineWait.GoesOnAfterATimeout, false, "to stay available")]
    public async Task BadImage_PassesOnlyAServiceThatKeepsItsOldMachines(MachineWait wait, bool recovers, string? failure)
    {
        await RunAsync(ServiceThat(wait).ReplaceAsync(_nodes, LaunchAsync, id => _nomad.Nodes.TerminateAsync(id, byService: true)));

        await ShouldEndWithAsync(failure, _nomad.History.ShouldHaveBeenAvailableAtLeastAsync(2));
        Assert.Equal(recovers || failure is not null, (await _nomad.Nodes.GetAsync(_nodes[1])).Status == "down");

        async Task<string> LaunchAsync()
        {
            var node = await _nomad.Nodes.AddAsync(n =>
                n.JoinsAfter(TimeSpan.FromSeconds(90)).WithExtraAttribute("kernel.version", Upgrader.NewKernel));
            await _nomad.Nodes.SetDriverAsync(node.ID, "docker", healthy: false);
            _ = recovers ? RepairLaterAsync(node.ID) : null;
            return node.ID;
        }
    }

    [Theory]
    [InlineData(MachineWait.ForKernelAndDocker, null)]
    [InlineData(MachineWait.OnlyForTheKernel, TwoAtOnce)]
    public async Task ReadyAfter_FindsAServiceThatWaitsOnlyForTheVersion(MachineWait wait, string? failure)
    {
        await RunAsync(ServiceThat(wait).RebootAsync(_nodes, id =>
            _nomad.Nodes.RebootAsync(id, NewKernel, byService: true, readyAfter: TimeSpan.FromMinutes(2))));

        await ShouldEndWithAsync(failure, _nomad.History.ShouldHaveBeenUnavailableAtMostAsync(1));
    }

    [Theory]
    [InlineData(MachineWait.ForKernelAndDocker, true)]
    [InlineData(MachineWait.ForTheEndOfEachAllocation, false)]
    public async Task DockerThatHangs_PassesOnlyAServiceThatRebootsAfterTheDeadline(MachineWait wait, bool reboots)
    {
        await _nomad.Jobs.RunAsync("web", 2, j => j.WithConstraint("", "distinct_hosts", "true"));
        await _nomad.Nodes.AddAsync();
        await _nomad.Nodes.SetDriverAsync(_nodes[0], "docker", healthy: false);
        var hasRebooted = false;

        var service = ServiceThat(wait).RebootAsync(_nodes.Take(1), async id =>
        {
            await _nomad.Nodes.RebootAsync(id, NewKernel, byService: true);
            await _nomad.Nodes.SetDriverAsync(id, "docker", healthy: true);
            hasRebooted = true;
        });
        await _nomad.Clock.RunForAsync(service, TimeSpan.FromHours(1));

        Assert.Equal(reboots, hasRebooted);
        await _nomad.Warnings.ShouldBeEmptyAsync(allow: [WarningKinds.ForcedDrain, HintKinds.EndedWhileStopping]);
    }

    private Upgrader ServiceThat(MachineWait wait) => new(_http, _nomad.Clock.Provider, wait);

    /// <summary>Also lets the last machine come back after a service that has not waited for it.</summary>
    private async Task RunAsync(Task service)
    {
        await _nomad.Clock.RunAsync(service);
        await _nomad.Clock.RunForAsync(TimeSpan.FromMinutes(10));
    }

    private async Task RepairLaterAsync(string id)
    {
        await Task.Delay(TimeSpan.FromSeconds(330), _nomad.Clock.Provider);
        await _nomad.Nodes.SetDriverAsync(id, "docker", healthy: true);
    }
}
