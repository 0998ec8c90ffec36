using System.Diagnostics;
using System.Text;

namespace NomadNodes.Cli.Exec;

/// <summary>Keeps the end of what a command writes to standard output and standard error. This type is thread-safe.</summary>
internal sealed class CommandOutput : TextWriter
{
    private const int MaxCharacters = 32 * 1024;

    // A process that the command has left behind can keep the pipes open.
    private static readonly TimeSpan LongestWait = TimeSpan.FromSeconds(2);

    private readonly Lock _lock = new();
    private readonly StringBuilder _text = new();
    private Task _reading = Task.CompletedTask;
    private bool _isCut;

    public override Encoding Encoding => Encoding.UTF8;

    public override void Write(char value) => Write([value], 0, 1);

    public override void Write(char[] buffer, int index, int count)
    {
        lock (_lock)
        {
            _text.Append(buffer, index, count);
            if (_text.Length > 2 * MaxCharacters)
            {
                _text.Remove(0, _text.Length - MaxCharacters);
                _isCut = true;
            }
        }
    }

    /// <summary>Begins to read the streams of a process, and closes its input.</summary>
    public void ReadFrom(Process process)
    {
        process.StandardInput.Close();
        _reading = Task.WhenAll(CopyAsync(process.StandardOutput), CopyAsync(process.StandardError));
    }

    /// <summary>Waits for the rest of the output of a process that has ended.</summary>
    public async Task CompleteAsync() => await _reading.WaitAsync(LongestWait).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    public override string ToString()
    {
        lock (_lock)
        {
            return _isCut ? $"(The start of the output is left out.)\n{_text}" : _text.ToString();
        }
    }

    private async Task CopyAsync(StreamReader stream)
    {
        using (stream)
        {
            var buffer = new char[4096];
            while (await stream.ReadAsync(buffer) is > 0 and var count)
            {
                await WriteAsync(buffer, 0, count);
            }
        }
    }
}
