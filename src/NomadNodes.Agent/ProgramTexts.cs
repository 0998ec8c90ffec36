using NomadNodes.Cli.Exec;
using NomadNodes.Cli.Export;
using NomadNodes.Cli.Rehearse;
using NomadNodes.Model;

namespace NomadNodes.Cli;

/// <summary>Writes the texts that describe the program, and returns their exit codes.</summary>
internal static class ProgramTexts
{
    /// <summary>Nomad: the exit code for a command that does not exist.</summary>
    private const int NoSuchCommand = 127;

    private static readonly string[] CommandsWithHelp =
        [AgentCommand.Name, ExecCommand.Name, ProbeCommand.Name, ExportCommand.Name, RehearseCommand.Name];

    private static readonly string[] Commands = [.. CommandsWithHelp, "version", "help"];

    private static readonly string Usage = $"""
        NomadNodes {ProductVersion.Text}, a server that responds like Nomad v{NomadVersion.Text}

        Usage: nomadnodes [--Key value]...        start a server; --Http:Port 4700 sets the port, for example
               nomadnodes agent [flags]           start it as `nomad agent`, with Nomad's flags (nomadnodes agent -help)
               nomadnodes exec -- COMMAND...      run a command with a server of its own, and print the mistakes of its requests
               nomadnodes exec --sweep -- COMMAND...
                                                  run it again for each failure at each of its first requests
               nomadnodes exec --script -- COMMAND...
                                                  judge a script by what it does to the cluster, also with --sweep
               nomadnodes probe [URL]             check that a server responds: exit code 0
               nomadnodes export --from URL       save the nodes, node pools and jobs of a cluster as a seed
               nomadnodes rehearse --seed FILE --drain FILTER
                                                  show what draining nodes would do to the jobs of a saved cluster
               nomadnodes version                 print the version of Nomad that the server responds like
               nomadnodes --version               print the same, and the version of NomadNodes
               nomadnodes help [COMMAND]          print this text, or the options of a command

        The usual settings, with their defaults:
          --Http:Port 4646          the port; 0 takes a free one
          --Data:Directory data     the folder that a server writes its state to; --Data:Directory= keeps it in memory
          --Seed demo               the first state: demo, empty, or a file
          --Clock:Mode real         real, scaled, or manual for a clock that only a test moves
          --Acl:Enabled false       true requires ACL tokens
          --NomadVersion 2.0        the version of Nomad that nodes and node pools follow

        A running server has the manual, with all settings, at http://127.0.0.1:4646/_emulator/docs

        """;

    /// <summary>Rewrites <c>help COMMAND</c> as <c>COMMAND --help</c>.</summary>
    public static string[] RedirectHelp(string[] args) =>
        args is ["help", var command, ..] && CommandsWithHelp.Contains(command) ? [command, "--help"] : args;

    /// <summary>Test suites check this output and the exit code before they start an agent.</summary>
    public static int PrintNomadVersion()
    {
        StandardOutput.UseLineFeeds();
        Console.Out.WriteLine($"Nomad v{NomadVersion.Text}");
        return 0;
    }

    public static int PrintBothVersions()
    {
        PrintNomadVersion();
        // The project file records the commit. A build without a Git repository has none.
        var suffix = AppContext.GetData("NomadNodes.Commit") is string commit ? "+" + commit : "";
        Console.Out.WriteLine($"NomadNodes v{ProductVersion.Text}{suffix}");
        return 0;
    }

    public static int PrintUsage()
    {
        Console.Out.Write(Usage);
        return 0;
    }

    public static int RejectCommand(string command)
    {
        var advice = Suggestion.Nearest(command, Commands) is { } nearest
            ? $"Did you mean nomadnodes {nearest}?"
            : "This program is a server. To send requests to it, use the commands of HashiCorp's nomad program.";
        Console.Error.WriteLine($"The command '{PrintableText.Escape(Credentials.HideIn(command))}' does not exist. {advice}");
        Console.Out.Write(Usage);
        return NoSuchCommand;
    }
}
