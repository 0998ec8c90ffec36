using NomadNodes.Emulator.Binding;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Replacements;

/// <summary>The API document of the reset.</summary>
internal static class ResetDocs
{
    public const string VersionRule = "[`NomadVersion`](versions.md) determines the responses for nodes and node pools. Scheduling, "
        + "the status of jobs and some of their validation follow it too. The suffix `-macos` selects the JSON of Nomad for macOS.";

    public static readonly EndpointDoc Reset = new("Reset the cluster to its seed")
    {
        Description = "Blocking queries return the new state at once, and event streams close. A field that you omit has the value from "
            + "the settings of the server. " + VersionRule,
        Body = new BodyDoc(
            "These options apply until the next reset: Seed, Simulation, Edition, Acl, NomadVersion, UseJobTimes, Realistic and Waits. "
                + "Document and BootstrapSecret complete the new state before any client sees it.",
            new Example("""{"Seed": "demo", "Acl": false}""", typeof(ResetRequest)),
            Required: false),
        Responses = [ControlDocs.Index("Done."), ControlDocs.Invalid("Seed: 'x' is not one of demo, empty."), ControlDocs.Rejected],
        Details = """
            * `Seed` is `demo`, `empty`, the name of a file in `Seeds:Directory` without its extension, or the value of the setting `Seed`.
              The server accepts no other path.
            * The server reads a seed file again at each reset. If the file has errors, the response lists all of them, and the state does
              not change.
            * A blocking query whose index the reset does not change [reports a lower one](control-api.md#reset).
            * `Waits` works as in `PUT /_emulator/clock`. It already applies when clients repeat the blocking queries that the reset has
              released.
            * `Document` is the content of a seed file, as a string. Send it instead of `Seed`. It can be as large as an import.
            * `BootstrapSecret` bootstraps the ACLs with this secret. If the seed has a management token, that token gets the secret only if
              it has none. Otherwise, the response has a warning.

            See [what survives a reset](control-api.md#what-survives-which-call).
            """,
    };
}
