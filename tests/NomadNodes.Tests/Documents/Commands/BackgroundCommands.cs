using System.Diagnostics;
using System.Text;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Documents.Commands;

/// <summary>The commands that a reader starts in other terminals.</summary>
internal sealed class BackgroundCommands : IAsyncDisposable
{
    private readonly List<(CommandBlock Block, Process Process)> _started = [];
    private int _checked;

    internal void Start(CommandBlock block, string folder, string script)
    {
        var start = new ProcessStartInfo("bash", ["-c", script])
        {
            WorkingDirectory = folder,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        _started.Add((block, new ChildProcess(start)));
    }

    /// <summary>Waits until each command has printed the text of the page. Some commands never end.</summary>
    internal async Task PrintWhatThePageShowsAsync()
    {
        using var timeout = new CancellationTokenSource(Timeouts.Long);
        foreach (var (block, process) in _started.Skip(_checked).Where(started => started.Block.Output is not null))
        {
            var output = new StringBuilder();
            while (!block.Shows(output.ToString()))
            {
                var line = await ReadLineAsync(process, timeout.Token);
                Assert.True(line is not null, $"{block.Text}printed\n{output}\ninstead of\n{block.Output}");
                output.AppendLine(line);
            }
        }

        _checked = _started.Count;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var (_, process) in _started)
        {
            process.Kill(entireProcessTree: true);
            await process.WaitForExitAsync();
            process.Dispose();
        }
    }

    /// <summary>Null at the end, or when nothing came for too long.</summary>
    private static async Task<string?> ReadLineAsync(Process process, CancellationToken timeout)
    {
        try
        {
            return await process.StandardOutput.ReadLineAsync(timeout);
        }
        catch (OperationCanceledException)
        {
            return null;
        }
    }
}
