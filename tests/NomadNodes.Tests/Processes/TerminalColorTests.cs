using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Processes;

/// <summary>The program cannot know the background of a terminal, so it keeps the terminal's own colour of text.</summary>
[Trait("Level", "Landing")]
public sealed class TerminalColorTests : IDisposable
{
    // The log has no colours in a pipe, so the program needs a pseudo-terminal.
    private const string InTerminal = """
        import contextlib, os, pty, sys
        process, terminal = pty.fork()
        if process == 0:
            os.environ.pop("NO_COLOR", None)
            os.execvp(sys.argv[1], sys.argv[1:])
        with contextlib.suppress(OSError):
            while output := os.read(terminal, 4096):
                sys.stdout.buffer.write(output)
        """;

    private const string ReadNodes = "curl -s --noproxy '*' \"$NOMAD_ADDR/v1/nodes?misspelled=1\" >/dev/null";

    private readonly AgentDirectory _directory = new();

    [ToolsTheory("sh", "python3", "curl")]
    [InlineData("misspelled", "exec", "--Log:Level", "debug", "--", "sh", "-c", ReadNodes)]
    [InlineData("misspelled", "exec", "--Log:Level", "debug", "--Log:Form", "nomad", "--", "sh", "-c", ReadNodes)]
    [InlineData("misspelled", "exec", "--Log:Level", "debug", "--Log:Json", "true", "--", "sh", "-c", ReadNodes)]
    [InlineData("misspelled", "--misspelled")]
    [InlineData("misspelled", "export", "--misspelled")]
    [InlineData("Usage", "rehearse", "--help")]
    public async Task Output_HasNoColors(string text, params string[] args)
    {
        _directory.Program = ["python3", "-c", InTerminal, .. _directory.Program];
        _directory.Environment["TERM"] = "xterm-256color";

        var (_, output, _) = await AgentProcess.RunAsync(_directory, args);

        Assert.Contains(text, output, StringComparison.Ordinal);
        Assert.DoesNotMatch("\e\\[[0-9;]*m", output);
    }

    public void Dispose() => _directory.Dispose();
}
