using NomadNodes.Cli;
using NomadNodes.Cli.Exec;
using NomadNodes.Cli.Export;
using NomadNodes.Cli.Rehearse;

UnixSignals.RestoreInterrupt();
StandardOutput.UseUtf8();
StandardOutput.OutliveTerminal();
return ProgramTexts.RedirectHelp(args) switch
{
    [ExecCommand.Name, .. var rest] => await ExecCommand.RunAsync(rest),
    [ProbeCommand.Name, .. var rest] => await ProbeCommand.RunAsync(rest),
    [ExportCommand.Name, .. var rest] => await ExportCommand.RunAsync(rest),
    [RehearseCommand.Name, .. var rest] => await RehearseCommand.RunAsync(rest),
    [AgentCommand.Name, .. var rest] => await AgentCommand.RunAsync(rest),
    ["version" or "-version" or "-v", ..] => ProgramTexts.PrintNomadVersion(),
    ["--version", ..] => ProgramTexts.PrintBothVersions(),
    ["help" or "-help" or "--help" or "-h", ..] => ProgramTexts.PrintUsage(),
    [var command, ..] when !command.StartsWith('-') => ProgramTexts.RejectCommand(command),
    _ => await ServeCommand.RunAsync(args),
};
