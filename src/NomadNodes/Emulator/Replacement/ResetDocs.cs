using NomadNodes.Http;

namespace NomadNodes.Emulator;

/// <summary>The API document of the reset.</summary>
internal static class ResetDocs
{
    public const string VersionRule =
        "NomadVersion decides how nodes and node pools respond, and what happens to a node and its allocations. Everything else stays 2.0.";

    public static readonly EndpointDoc Reset = new("Reset the cluster to its seed")
    {
        Description = "Blocking queries return the new state at once, and event streams end. "
            + "Members that are left out have the values of the server's settings. " + VersionRule,
        Body = new BodyDoc(
            "Options that apply until the next reset: Seed, Simulation, Edition, Acl, NomadVersion, UseJobTimes, Realistic and Waits.",
            new Example("""{"Seed": "demo", "Acl": false}""", typeof(ResetRequest)),
            Required: false),
        Responses = [ControlDocs.Index("Done."), ControlDocs.Invalid("Seed: 'x' is not one of demo, empty."), ControlDocs.Rejected],
        Details = """
            * `Seed` is `demo`, `empty`, the name of a file in `Seeds:Directory` without its extension, or the value of the setting `Seed`.
              No other path is accepted.
            * A seed file is read again. If it has errors, the call reports all of them, and the state stays.
            * `Waits` is that of the clock. It already applies when the released blocking queries are sent again.
            """,
    };
}
