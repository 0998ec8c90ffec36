using NomadNodes.Emulator.Sweeps;

namespace NomadNodes.Cli.Exec;

/// <summary>Says why the crash of a sweep run has tested nothing, and what to do.</summary>
internal static class UntestedCrash
{
    public const string HowToStart = "start the service with nomad.start(…, restartable=True) in Python, with StartService in Go's Bubble, "
        + "or with startService in JavaScript's bubble";

    public const string SilentScript = "The second start of the script has sent no request, so the crash was not tested. "
        + "If a lock or a marker of the killed start keeps it from its work, let the script recognize a stale one, as flock does.";

    private const string NoService =
        $"The point was reached only in a cluster without a service that the sweep can restart. To test a crash, {HowToStart}.";

    private const string OtherSender = "Nothing has crashed, because the write did not come from the restartable service, or no time "
        + "passed after it. Send the test's own writes with the fixture's call, and let one function start all parts of the service. "
        + "In Go, give the service the address that this function receives.";

    private const string NoRestart = "The test ended before the crashed service was started again. Let the service run for two more "
        + "minutes before the test ends. Until the restart, the server drops the requests of clients, so let the test use the "
        + "fixture's call.";

    private const string NoRequest = "The service has sent no request after its restart, so the crash was not tested to its end. "
        + "It may wrongly take its work for done. It may also need a lock, a flag or a port that its crashed start still holds: take "
        + "those outside the function that starts it. If it rightly has nothing to do, give it more work before the test ends.";

    /// <summary>Returns null if each crash of a test was tested, or if none was due.</summary>
    public static string? DescribeForTest(ServerSweep sweep) => sweep.Crashes.FindMissedStage() switch
    {
        CrashStage.CarriedOut => OtherSender,
        CrashStage.Restarted => NoRestart,
        CrashStage.HeardFrom => NoRequest,
        _ => sweep.LacksRestartableService ? NoService : null,
    };
}
