using NomadNodes.Http;

namespace NomadNodes.Emulator;

/// <summary>The API document of the endpoint that advances the clock while the service waits.</summary>
internal static class StepDocs
{
    public static readonly EndpointDoc Step = ControlDocs.Call(
        "Advance a manual clock to the next event when the service waits",
        "The service waits when its requests are answered or blocked, and it watches or polls. If it does not within Timeout, "
            + "the clock stays and Waiting is false. Repeat the call until the service has ended. A running clock returns 409.",
        new BodyDoc(
            "All members are optional.",
            new Example("""{"By": "24h", "Timeout": "100ms", "Pause": "50ms", "Silence": "1s"}""", typeof(StepRequest)),
            Required: false),
        ControlDocs.Response("The clock after the step.", new Example(
            """
            {"Waiting": true, "Reason": "", "Index": 22, "Now": "2026-01-01T00:00:01+00:00", "Next": "2026-01-01T00:00:02+00:00",
             "Requests": 3, "Activity": 5, "Watchers": 1, "Polling": false}
            """,
            typeof(StepResponse))),
        "Pause: 'short' is not a valid duration. Use 0s to 1h, such as 500ms.");
}
