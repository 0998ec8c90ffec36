namespace NomadNodes.Cli;

/// <summary>One line on a terminal that shows what a long command is doing. Disposing erases it. This type is thread-safe.</summary>
internal sealed class ProgressLine : IProgress<string>, IDisposable
{
    private static readonly TimeSpan Delay = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(200);

    private readonly Lock _lock = new();
    private readonly TextWriter _terminal;
    private readonly ITimer? _timer;
    private volatile string _text = "";
    private string _shown = "";
    private bool _isDisposed;

    /// <param name="terminal">Receives the line, or is null if there is no terminal.</param>
    public ProgressLine(TextWriter? terminal, TimeProvider time)
    {
        _terminal = terminal ?? TextWriter.Null;
        _timer = terminal is null ? null : time.CreateTimer(_ => Refresh(), state: null, Delay, Interval);
    }

    /// <summary>Gets standard error, or null if it is a file or a pipe.</summary>
    public static TextWriter? Terminal => Console.IsErrorRedirected ? null : Console.Error;

    /// <param name="value">A short text. One that wraps cannot be erased.</param>
    public void Report(string value) => _text = value;

    public void Dispose()
    {
        _timer?.Dispose();
        lock (_lock)
        {
            _isDisposed = true;
            if (_shown.Length > 0)
            {
                Overwrite("");
                _terminal.Write('\r');
            }
        }
    }

    private void Refresh()
    {
        lock (_lock)
        {
            // A timer can still fire after it has been disposed.
            if (!_isDisposed && _text != _shown)
            {
                Overwrite(_text);
            }
        }
    }

    // Spaces erase the earlier text, because not all consoles know escape sequences.
    private void Overwrite(string text)
    {
        _terminal.Write($"\r{text.PadRight(_shown.Length)}");
        _shown = text;
    }
}
