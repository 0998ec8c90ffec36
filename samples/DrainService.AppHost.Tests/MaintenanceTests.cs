using System.Text.Json;
using Aspire.Hosting.ApplicationModel;
using Aspire.Hosting.Testing;

namespace DrainService.AppHost.Tests;

/// <summary>The service runs as a separate process, as in the AppHost.</summary>
public sealed class MaintenanceTests
{
    [Fact]
    public async Task Put_EmptiesTheNode()
    {
        var builder = await DistributedApplicationTestingBuilder.CreateAsync<Projects.DrainService_AppHost>();
        await using var app = await builder.BuildAsync();
        using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(2));
        await app.StartAsync(timeout.Token);
        await app.ResourceNotifications.WaitForResourceHealthyAsync("drain-service", timeout.Token);
        var nomad = await builder.Resources.OfType<NomadNodesResource>().Single().GetServerAsync(timeout.Token);
        using var service = app.CreateHttpClient("drain-service");
        var node = (await nomad.Jobs.WaitForRunningAsync("web"))[0].NodeID;
        var maintenance = new Uri($"/maintenance/{node}", UriKind.Relative);

        await service.PutAsync(maintenance, null);
        await app.ResourceCommands.ExecuteCommandAsync("nomad", "advance-one-hour");

        Assert.Equal("empty", (await service.GetFromJsonAsync<JsonElement>(maintenance)).GetProperty("state").GetString());
    }
}
