using NomadNodes.Http;

namespace NomadNodes.Emulator;

/// <summary>The API document of the endpoints of the clock.</summary>
internal static class ClockDocs
{
    private const string Changed = """{"Index": 22, "Mode": "manual", "Scale": 1, "Now": "2026-01-01T00:01:30+00:00"}""";

    public static readonly EndpointDoc Show = ControlDocs.Call(
        "Show the cluster's clock",
        "Mode is real, scaled or manual, or provider if the clock follows the TimeProvider of a .NET test.",
        null,
        ControlDocs.Response(
            "The clock. Next is the next due time. Elapsed never goes back. ResetUnixMs is the Unix time that a reset would set.",
            """
            {"Mode": "manual", "Scale": 1, "Now": "2026-01-01T00:00:00+00:00", "Next": null, "Elapsed": "0s", "Waits": "real",
             "ResetUnixMs": 1767225600000}
            """));

    public static readonly EndpointDoc Change = ControlDocs.Call(
        "Set the clock",
        "Members that are left out do not change. The clock advances to a later Now. An earlier Now is rejected with 400. "
            + "A reset restores the server's settings.",
        new BodyDoc(
            "How time passes: real, scaled (Scale times faster) or manual.",
            new Example("""{"Mode": "scaled", "Scale": 60}""", typeof(ClockRequest))),
        ControlDocs.Response("The clock, and the cluster's index.", Changed),
        "Mode: 'fast' is not one of real, scaled, manual.") with
    {
        Details = """
            * `Waits` says which time ends a blocking query: `real`, or `virtual` for the cluster's clock. With `virtual`, the delays of
              fault rules and the empty lines of new event streams follow that clock, too.
            * With `virtual`, add `RealTimeAfter`, such as `10s`, if a test can wait for a blocked service without moving the clock. A
              blocking query then also ends when the clock has stood still for its `wait` in real time, and for at least that long.
            * If the clock follows the `TimeProvider` of a .NET test, changes return 409.
            """,
    };

    public static readonly EndpointDoc Advance = ControlDocs.Call(
        "Advance the clock",
        "Everything that is due until then happens in order and is complete when the call returns. 0s completes what is due now.",
        new BodyDoc("A duration, such as 500ms, 90s or 1h30m.", new Example("""{"By": "90s"}""", typeof(AdvanceRequest))),
        ControlDocs.Response("The clock, and the cluster's index.", Changed),
        "By: 'soon' is not a valid duration. Use 500ms, 90s or 1h30m.") with
    {
        Details = """
            * `By` is at most 87840h, and the clock ends in the year 2250. `{"To": "next"}` advances to the next due time, by at most `By`.
            * The clock goes from one due time to the next, and completes and saves all work there. The phases of an election and of a lost
              quorum are due times, too.
            * Blocking queries that wake get their result at that time. Requests that have waited for a leader run in the order of their
              arrival.
            * A running clock pauses during the call. Calls run one after another. If the client disconnects, the clock stays at the time
              that it has reached.
            """,
    };
}
