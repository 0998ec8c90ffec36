using System.Net;
using System.Text.Json;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator.Drivers;

/// <summary>A test of the drivers of one machine.</summary>
public abstract class DriverTest : MachineTest
{
    protected const string Broken = """{"Name": "docker", "Healthy": false}""";
    protected const string Mended = """{"Name": "docker", "Healthy": true}""";
    protected const string FailedDocker = """ "Drivers": {"docker": {"Detected": true, "Healthy": false}} """;
    protected const string OpenedAfterRecovery = $"in-order?node={TestServer.NodeId}&changes=driver-failed,driver-recovered,eligible";

    protected async Task<JsonElement> DriverAsync(string name = "docker") =>
        (await Server.ReadNodeAsync()).GetProperty("Drivers").GetProperty(name);

    protected async Task<bool> IsHealthyAsync() => (await DriverAsync()).GetProperty("Healthy").GetBoolean();

    protected async Task<bool> IsDetectedAsync() => (await DriverAsync()).GetProperty("Detected").GetBoolean();

    protected async Task<bool> IsAvailableAsync()
    {
        await Server.SendOkAsync("DELETE", "/_emulator/history");
        return await PassesAsync("available-at-least?count=1");
    }

    protected async Task<bool> PassesAsync(string rule)
    {
        var (status, text) = await Server.SendAsync("GET", $"/_emulator/history/check/{rule}");
        Assert.True(status is HttpStatusCode.OK or HttpStatusCode.ExpectationFailed, text);
        return status is HttpStatusCode.OK;
    }

    protected Task<JsonElement> SetEligibilityAsync(string eligibility) =>
        Server.SendOkAsync("PUT", $"{Node}/eligibility", $$"""{"Eligibility": "{{eligibility}}"}""");
}
