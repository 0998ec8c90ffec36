using System.Net;
using NomadNodes.Settings;
using NomadNodes.Testing.Tests.Support;

namespace NomadNodes.Testing.Tests.Time;

/// <summary>The timeout of <c>CreateClient()</c>. <see cref="ClientTimeoutTests"/> has the rules that all clients share.</summary>
public sealed class CreateClientTimeoutTests
{
    private const string Watch = "/v1/nodes?index=1000";

    [Theory]
    [InlineData(Reach.InProcess, false)]
    [InlineData(Reach.InProcess, true)]
    [InlineData(Reach.ByAddress, false)]
    public async Task Watch_TimesOutOnTheSharedClock(Reach reach, bool isSecured)
    {
        await using var server = await Reached.StartAsync(
            reach, o => (o.Clock, o.MutualTls, o.Acl) = (ClockMode.Manual, isSecured, isSecured));

        await ShouldTimeOutAsync(server.Nomad);
    }

    [Theory]
    [InlineData(null)]
    [InlineData(0)]
    public async Task Watch_TimesOutOnTheClockOfItsOwnCluster(int? port)
    {
        await using var nomad = await StartAsync();
        await using var second = await nomad.Clusters.CreateAsync("second", o => (o.Clock, o.Port) = (ClockMode.Manual, port));

        await ShouldTimeOutAsync(second);
    }

    [Theory]
    [InlineData(true, "&wait=90s")]
    [InlineData(false, "")]
    public async Task Watch_OutlastsAJump_IfItsWaitIsShort_OrTheClockIsNotShared(bool isShared, string wait)
    {
        await using var nomad = await StartAsync();
        var pool = await nomad.Pools.AddAsync("a");
        using var http = nomad.CreateClient();
        _ = isShared ? nomad.Clock.Provider : null;
        var watch = http.GetAsync($"/v1/node/pools?index={pool.ModifyIndex}{wait}");
        await nomad.Requests.WaitForWatchersAsync("/v1/node/pools");

        await nomad.Clock.AdvanceAsync(TimeSpan.FromHours(1));
        await nomad.Pools.AddAsync("b");

        using var response = await watch;
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
    }

    [Fact]
    public async Task WaitOfAHandle_OutlastsAJump()
    {
        await using var nomad = await StartAsync();
        _ = nomad.Clock.Provider;
        var node = await nomad.Nodes.AddAsync();
        var wait = nomad.Nodes.WaitForAsync(node.ID, one => one.SchedulingEligibility == "ineligible");

        await nomad.Clock.AdvanceAsync(TimeSpan.FromHours(1));
        await nomad.Nodes.SetEligibilityAsync(node.ID, eligible: false);

        Assert.Equal(node.ID, (await wait).ID);
    }

    private static Task<NomadServer> StartAsync() => NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);

    // The client is older than the first use of the provider.
    private static async Task ShouldTimeOutAsync(NomadServer nomad)
    {
        using var http = nomad.CreateClient();
        var start = nomad.Clock.Provider.GetUtcNow();

        var error = await Assert.ThrowsAsync<TaskCanceledException>(() => nomad.Clock.RunAsync(http.GetAsync(Watch)));

        Assert.Contains("HttpClient.Timeout of 100 seconds", error.Message, StringComparison.Ordinal);
        Assert.Equal(TimeSpan.FromSeconds(100), nomad.Clock.Provider.GetUtcNow() - start);
    }
}
