using System.Security.Authentication;

namespace NomadNodes.Cli.Export;

/// <summary>
/// Runs <c>nomadnodes export --from URL</c>, which reads a cluster over its public API and writes a seed. The exit code is 0, or 1 with the
/// reason on standard error.
/// </summary>
internal static class ExportCommand
{
    public const string Name = "export";

    public static Task<int> RunAsync(string[] args) =>
        RunAsync(args, Environment.GetEnvironmentVariable, TimeProvider.System, Console.Out, Console.Error, ProgressLine.Terminal);

    /// <summary>Runs the command.</summary>
    /// <param name="args">The arguments after the name of the command.</param>
    /// <param name="environment">
    /// Reads Nomad's environment variables, such as NOMAD_ADDR, NOMAD_TOKEN, NOMAD_REGION and NOMAD_CACERT.
    /// </param>
    /// <param name="time">Measures the pauses before retries, and the remaining time of drains.</param>
    /// <param name="output">Receives the seed, unless it is written to a file.</param>
    /// <param name="errors">Receives a summary of the export, or the error.</param>
    /// <param name="terminal">Receives the progress, unless it is null.</param>
    public static Task<int> RunAsync(
        string[] args,
        Func<string, string?> environment,
        TimeProvider time,
        TextWriter output,
        TextWriter errors,
        TextWriter? terminal = null)
    {
        var command = new ExportCommandLine();
        command.SetAction((parsed, _) => ExportAsync(() => command.Read(parsed, environment), time, output, errors, terminal));
        return CommandLine.RunAsync(command, args, output, errors);
    }

    private static async Task<int> ExportAsync(
        Func<ExportOptions> readOptions, TimeProvider time, TextWriter output, TextWriter errors, TextWriter? terminal)
    {
        try
        {
            var options = readOptions();
            using var cluster = new RemoteCluster(options, time);
            var (seed, summary) = await ReadAsync(cluster, options, time, terminal);
            if (options.Output.Length == 0)
            {
                await seed.WriteAsync(output);
            }
            else
            {
                await OutputFile.WriteAsync(options.Output, seed.WriteAsync);
            }

            await errors.WriteEscapedLineAsync(summary);
            return 0;
        }
        catch (Exception error) when (error is ExportException or AuthenticationException or IOException or UnauthorizedAccessException)
        {
            await errors.WriteEscapedLineAsync(error.Message);
            return 1;
        }
    }

    // The progress ends here, because the seed can go to the same terminal.
    private static async Task<(ExportedSeed Seed, string Summary)> ReadAsync(
        RemoteCluster cluster, ExportOptions options, TimeProvider time, TextWriter? terminal)
    {
        using var progress = new ProgressLine(terminal, time);
        return await new SeedReader(cluster, options, time, progress).ReadAsync();
    }
}

/// <summary>The exception that is thrown when the export fails. The message is for the user.</summary>
internal sealed class ExportException(string message) : Exception(message);
