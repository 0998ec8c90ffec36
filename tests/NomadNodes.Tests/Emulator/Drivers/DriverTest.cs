using System.Text.Json;

namespace NomadNodes.Tests.Emulator.Drivers;

/// <summary>A test of the drivers of one machine.</summary>
public abstract class DriverTest : MachineTest
{
    protected const string Broken = """{"Name": "docker", "Healthy": false}""";
    protected const string Mended = """{"Name": "docker", "Healthy": true}""";

    protected async Task<JsonElement> DriverAsync(string name = "docker") =>
        (await Server.ReadNodeAsync()).GetProperty("Drivers").GetProperty(name);

    protected async Task<bool> IsHealthyAsync() => (await DriverAsync()).GetProperty("Healthy").GetBoolean();

    protected Task<JsonElement> SetEligibilityAsync(string eligibility) =>
        Server.SendOkAsync("PUT", $"{Node}/eligibility", $$"""{"Eligibility": "{{eligibility}}"}""");
}
