using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>Takes steps that only look at the service.</summary>
internal static class StepCalls
{
    public const string OnItsWay = "A response is on its way to the service.";

    /// <summary>Returns why the clock stays after the timeout, or an empty text as soon as the service waits.</summary>
    public static async Task<string?> ReasonToStayAsync(this TestServer server, string timeout)
    {
        var step = $$"""{"By": "0s", "Pause": "0s", "Silence": "0s", "Timeout": "{{timeout}}"}""";
        return (await server.SendOkAsync("POST", "/_emulator/clock/step", step)).GetProperty("Reason").GetString();
    }
}
