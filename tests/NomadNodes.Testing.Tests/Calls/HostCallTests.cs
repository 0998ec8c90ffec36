using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.Hosting;
using NomadNodes.Testing.Control;
using NomadNodes.Testing.Tests.Hosts;
using static NomadNodes.Testing.Tests.Hosts.HostKit;

namespace NomadNodes.Testing.Tests.Calls;

/// <summary>The calls of a host keep the clock, also those of code that has not used it.</summary>
public sealed class HostCallTests
{
    [Fact]
    public async Task Endpoint_KeepsTheClock()
    {
        await using var rig = await CallRig.StartAsync();
        await using var cloud = await MockCloud.StartAsync(_ => rig.WorkAsync(CallRig.Slow));
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseTestServer();
        builder.Services.AddNomadClock(rig.Nomad);
        await using var app = builder.Build();
        app.Run(_ => cloud.CallAsync());
        await app.StartAsync();
        using var client = app.GetTestClient();

        Assert.Equal(TimeSpan.Zero, await rig.RunCallAsync(stop => client.GetStringAsync("/", stop)));
        Assert.Equal(2, rig.Nomad.Link.Clock.Calls.Changes);
    }

    [Fact]
    public async Task RequestToTheServiceItself_IsNoCall()
    {
        await using var rig = await CallRig.StartAsync();
        await using var app = await StartOnKestrelAsync(rig);
        using var client = new HttpClient();

        await rig.RunCallAsync(stop => client.GetStringAsync(app.Urls.Single(), stop), deadline: TimeSpan.FromHours(1));

        Assert.Equal(0, rig.Nomad.Link.Clock.Calls.Changes);
    }

    [Fact]
    public async Task RequestToAMockOnTheClock_KeepsTheClock()
    {
        await using var rig = await CallRig.StartAsync();
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().UseUrls("http://127.0.0.1:0");
        builder.Services.AddNomadClock(rig.Nomad);
        await using var mock = builder.Build();
        mock.Run(_ => rig.WorkAsync(CallRig.Slow));
        await mock.StartAsync();
        using var client = new HttpClient();

        Assert.Equal(TimeSpan.Zero, await rig.RunCallAsync(stop => client.GetStringAsync(mock.Urls.Single(), stop)));
    }

    [Fact]
    public async Task PortOfADisposedService_BelongsToAnotherServer()
    {
        await using var rig = await CallRig.StartAsync();
        var app = await StartOnKestrelAsync(rig);
        var endpoint = Endpoint.Of(new Uri(app.Urls.Single()));
        var before = rig.Nomad.Link.Hosts.IsService(endpoint);

        await app.DisposeAsync();

        Assert.Equal((true, false), (before, rig.Nomad.Link.Hosts.IsService(endpoint)));
    }

    [Fact]
    public async Task Worker_KeepsTheClock_IfAnotherFlowHasBuiltItsHost()
    {
        await using var rig = await CallRig.StartAsync();
        await using var cloud = await MockCloud.StartAsync(MockCloud.HangAsync);
        using var host = await Task.Run(() => HostWith(rig, Place.Execute, cloud));

        await host.StartAsync();
        await cloud.Called;

        Assert.True(rig.Nomad.Link.Clock.Calls.KeepTheClock);
    }

    [Fact]
    public async Task SlowStart_UsesUpNoLimit()
    {
        await using var rig = await CallRig.StartAsync();
        await using var cloud = await MockCloud.StartAsync(_ => rig.WorkAsync(6 * CallRig.Slow));
        using var host = HostWith(rig, Place.Start, cloud);

        await rig.Nomad.Clock.RunAsync(host.StartAsync());

        Assert.Empty(rig.ReachedLimits);
    }

    private static async Task<WebApplication> StartOnKestrelAsync(CallRig rig)
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().UseUrls("http://127.0.0.1:0");
        builder.Services.AddNomadToEntryPoint(rig.Nomad, useClock: true);
        var app = builder.Build();
        app.Run(_ => Task.CompletedTask);
        await app.StartAsync();
        return app;
    }

    private static IHost HostWith(CallRig rig, Place place, MockCloud cloud) =>
        Build(services => services.AddNomadClock(rig.Nomad), _ => WorkIn(place, cloud.CallAsync));
}
