namespace NomadNodes.Cli.Exec;

/// <summary>What <c>exec</c> itself writes to standard error. On a terminal, a line of progress stays below the other lines.</summary>
internal sealed class ExecConsole
{
    private const string EraseLine = "\r\e[K";

    private readonly HashSet<string> _written = [];
    private string _progress = "";

    /// <summary>Writes a line of progress to a log, in which no line can be replaced. A terminal does not get it.</summary>
    public static void LogProgress(string line)
    {
        if (Console.IsErrorRedirected)
        {
            Console.Error.WriteLine(line);
        }
    }

    /// <summary>Writes a note, unless an earlier run had the same one.</summary>
    public Task NoteAsync(string text) => WriteOnceAsync($"nomadnodes: note: {text}");

    /// <summary>Writes a warning, unless an earlier run had the same one.</summary>
    public Task WarnAsync(string text) => WriteOnceAsync($"nomadnodes: warning: {text}");

    public Task NoteRemovedAsync(Dictionary<string, string?> variables) => CommandEnvironment.RemovedBy(variables) is [_, ..] removed
        ? NoteAsync($"The command does not get these variables of another cluster: {string.Join(", ", removed)}.")
        : Task.CompletedTask;

    public async Task WriteLineAsync(string text)
    {
        var progress = _progress;
        await ShowProgressAsync("");
        await Console.Error.WriteLineAsync(text);
        await ShowProgressAsync(progress);
    }

    /// <param name="line">The new line of progress, or an empty text to remove it.</param>
    public async Task ShowProgressAsync(string line)
    {
        if (!Console.IsErrorRedirected && line != _progress)
        {
            _progress = line;
            await Console.Error.WriteAsync(EraseLine + line);
        }
    }

    private Task WriteOnceAsync(string line) => _written.Add(line) ? WriteLineAsync(line) : Task.CompletedTask;
}
