using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

public sealed class OwnPurgeTests
{
    [Theory]
    [InlineData(0, true)]
    [InlineData(0, false)]
    [InlineData(100, true)]
    [InlineData(100, false)]
    public async Task PurgeOfABusyNode_IsAMistakeOfTheServiceAlone_WithAndWithoutAJournal(int capacity, bool isOfTest)
    {
        await using var server = await TestServer.StartAsync(settings => settings with
        {
            Clock = new ClockSettings { Mode = ClockMode.Manual },
            Journal = settings.Journal with { Capacity = capacity },
        });
        await server.SendOkAsync("POST", "/_emulator/nodes/scale", """{"Count": 1}""");
        await server.SendOkAsync(
            "PUT", "/v1/jobs", """{"Job": {"ID": "web", "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker"}]}]}}""");
        await server.SendOkAsync("POST", "/_emulator/clock/advance", """{"By": "1m"}""");
        var id = (await server.SendOkAsync("GET", "/v1/nodes"))[0].GetProperty("ID").GetString();
        if (isOfTest)
        {
            server.Client.DefaultRequestHeaders.Add("X-Emulator-Unseen", "true");
        }

        await server.SendOkAsync("PUT", $"/v1/node/{id}/purge");

        Assert.Equal(isOfTest ? [] : ["removed-while-running"], (await WarningTest.WarningsOfAsync(server)).Select(seen => seen.Kind));
    }
}
