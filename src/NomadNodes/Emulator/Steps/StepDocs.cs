using NomadNodes.Emulator.Binding;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Steps;

/// <summary>The API document of the endpoint that advances the clock while the service waits.</summary>
internal static class StepDocs
{
    public static readonly EndpointDoc Step = ControlDocs.Call(
        "Advance a manual clock to the next event while your service waits",
        "The call takes one step as soon as [your service is waiting](time.md#when-the-clock-advances). If the service does not wait "
            + "within `Timeout`, the clock does not advance, and `Waiting` is false. "
            + "[Repeat the call](other-languages.md#take-steps-over-http) until the service has finished. If the clock is not manual, the "
            + "call returns 409.",
        new BodyDoc(
            "All fields are optional.",
            new Example("""{"By": "24h", "Timeout": "100ms", "Pause": "50ms", "Silence": "1s"}""", typeof(StepRequest)),
            Required: false),
        ControlDocs.Response("The clock after the step.", new Example(
            """
            {"Waiting": true, "Reason": "", "Index": 22, "Now": "2026-01-01T00:00:01+00:00", "Next": "2026-01-01T00:00:02+00:00",
             "Requests": 3, "Activity": 5, "Watchers": 1, "Polling": false, "EmptyLines": 0, "NodesAndJobsIndex": 21, "RealTimeMs": null,
             "Open": {"Count": 1, "StreamBytes": [], "NextEmptyLine": null}, "FaultFree": true, "Crash": false}
            """,
            typeof(StepResponse))),
        "Pause: 'short' is not a valid duration. Use 0s to 1h, such as 500ms.") with
    {
        Details = """
            The body has the following durations. `By` and `AdvanceFirst` are spans on the cluster's clock. The others are real time, up to
            1h.

            * `By` is the longest advance. The default is 24h. With 0s, the call only waits for your service.
            * `AdvanceFirst` advances the clock as `POST /_emulator/clock/advance` does, before the call waits for your service. This saves
              a call.
            * `Timeout` is how long the call waits for your service. The default is 100ms.
            * `Pause` is the time that your service gets when it may be working between two requests. The default is 50ms.
            * `Silence` is the time without requests after which your service also counts as waiting. By default, this rule is off.
            * `PollingAfter` is for callers that decide by themselves whether the service is waiting. If you set it, `Polling` is true only
              for a request that has at some point repeated for this time. `Activity` then counts only events, and the responses that are
              not such polls. The server remembers the endpoint of that request until a reset.
            * `NextWithin` is the time within which you will send the next step. The default is 1s. During this time, real time does not
              count toward the delays of fault rules that follow the cluster's clock. Send 0s with the last step.

            Your service gets the `Pause` after an event of a stream, when the number of its watchers has changed, and when the last step
            has changed nothing. Once anything has slept on the clock, it also gets the pause after each change and each step. It gets no
            pause if it sleeps again after more than 100 sleeps since the last change of a node or a job.

            The body also has four booleans:

            * `WaitForThreads` makes the clock [wait for a thread that has woken up](time.md#wait-for-threads), once anything has
              slept on the clock. The default is true. The option does not apply while the failure of a sweep lasts in real time.
            * `AllTimersFollow` states that all timers of your service follow the cluster's clock, including its timeouts. A sweep then does
              not report that real time was not tested, and real time does not count as a pause before a retry. The cluster remembers this
              value until a reset.
            * `CanRestart` states that you can [crash and restart](sweep-reference.md#crashes) the service of this cluster. Only such a
              cluster gets the crashes of `exec --sweep`. The cluster remembers this value.
            * `RestartHasSent` states that the restarted service has sent a request. Only then does its crash count as tested.

            The response has these fields:

            * `Reason` explains why your service is not waiting.
            * `Activity` changes with each request, response and event.
            * `Watchers` counts the blocked requests and the streams.
            * `Polling` is true if the last read or rejected write of your service repeated a request, with the same body, that it had sent
              since the last change.
            * `EmptyLines` counts the empty lines that streams have sent according to the cluster's clock.
            * `NodesAndJobsIndex` is the index of the last change of a node or a job. A loop of steps can use it to notice that nothing is
              happening.
            * `Open` is for a caller that owns the connections of the service, as Go's `Bubble` does. All data has arrived when `Waiting` is
              true, the caller has `Count` unfinished requests, and its streams have received `StreamBytes` after decompression.
              `NextEmptyLine` is not included in `Next`, because a step does not stop at an empty line.
            * `FaultFree` is true if the cluster has no fault rule, and no sweep has planned a failure. A read that gets its response at
              once then changes neither `Open` nor `Next`.
            * `Crash` is true if a crash waits for the caller that has sent `CanRestart`. Stop the service, and send
              `POST /_emulator/sweep/crash`. After 20 s on the clock, send `DELETE /_emulator/sweep/crash`, and start the service again.
            """,
    };
}
