using System.Diagnostics;
using System.Text;

namespace NomadNodes.Cli.Exec;

/// <summary>
/// Keeps the end of what a command writes to standard output and standard error. A program can write a line in parts, so the streams are
/// merged by whole lines. This type is thread-safe.
/// </summary>
internal sealed class CommandOutput : TextWriter
{
    private const int MaxCharacters = 32 * 1024;

    // A progress bar can be one endless line. If it were kept back, it would push the errors out of the report in the end.
    private const int LongestWholeLine = 4096;

    // A process that the command has left behind can keep the pipes open.
    private static readonly TimeSpan LongestWait = TimeSpan.FromSeconds(2);

    private readonly Lock _lock = new();
    private readonly StringBuilder _text = new();
    private readonly List<StringBuilder> _unfinishedLines = [];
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

    // The base class writes the text and its line break separately, so another line could come between them.
    public override void WriteLine(string? value) => Write(value + NewLine);

    /// <summary>Begins to read the streams of a process, and closes its input.</summary>
    public void ReadFrom(Process process)
    {
        process.StandardInput.Close();
        _reading = Task.WhenAll(CopyAsync(process.StandardOutput), CopyAsync(process.StandardError));
    }

    /// <summary>Waits for the rest of the output of a process that has ended.</summary>
    public async Task CompleteAsync() => await _reading.WaitAsync(LongestWait).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    /// <summary>Adds the lines of a stream until it ends, and then closes it.</summary>
    public async Task CopyAsync(TextReader stream)
    {
        var line = new StringBuilder();
        lock (_lock)
        {
            _unfinishedLines.Add(line);
        }

        using (stream)
        {
            var buffer = new char[4096];
            while (await stream.ReadAsync(buffer) is > 0 and var count)
            {
                Add(line, buffer.AsSpan(0, count));
            }
        }

        if (line.Length > 0)
        {
            Add(line, NewLine);
        }
    }

    public override string ToString()
    {
        lock (_lock)
        {
            var text = _text + string.Join(NewLine, _unfinishedLines.Where(line => line.Length > 0));
            return _isCut ? $"(The start of the output is left out.)\n{text}" : text;
        }
    }

    /// <summary>Continues the unfinished line of a stream, and keeps back what follows the last line break.</summary>
    private void Add(StringBuilder line, ReadOnlySpan<char> text)
    {
        lock (_lock)
        {
            var end = text.LastIndexOf('\n') + 1;
            if (end > 0 || line.Length > LongestWholeLine)
            {
                Write(line.Append(text[..end]).ToString());
                line.Clear();
            }

            line.Append(text[end..]);
        }
    }
}
