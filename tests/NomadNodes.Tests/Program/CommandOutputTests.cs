using NomadNodes.Cli.Exec;

namespace NomadNodes.Tests.Program;

public sealed class CommandOutputTests : IDisposable
{
    private readonly CommandOutput _output = new() { NewLine = "\n" };

    public void Dispose() => _output.Dispose();

    [Fact]
    public async Task LineInParts_StaysWhole_BesideTheOtherStreamAndTheLog()
    {
        async IAsyncEnumerable<string> Errors()
        {
            yield return "first\nsh: kill: ";
            await _output.CopyAsync(new StringReader("output\n"));
            await _output.WriteLineAsync("log");
            yield return "No such process\n";
        }

        await _output.CopyAsync(new PartReader(Errors()));

        Assert.Equal("first\noutput\nlog\nsh: kill: No such process\n", _output.ToString());
    }

    [Fact]
    public async Task LastLineOfAStream_IsNotContinuedByTheNextLine()
    {
        await _output.CopyAsync(new StringReader("Draining…"));
        await _output.CopyAsync(new StringReader(""));
        await _output.WriteLineAsync("second start");

        Assert.Equal("Draining…\nsecond start\n", _output.ToString());
    }

    [Fact]
    public async Task UnfinishedLine_IsShown_WhileItsStreamStaysOpen()
    {
        var shown = await ShowBeforeTheEndAsync("first\nWaiting for ", "the node");

        Assert.Equal("first\nWaiting for the node", shown);
    }

    [Theory]
    [InlineData('.')]
    [InlineData('\n')]
    public async Task LongOutput_KeepsOnlyItsEnd(char character)
    {
        var shown = await ShowBeforeTheEndAsync([.. Enumerable.Repeat(new string(character, 1000), 200), "end"]);

        Assert.StartsWith("(The start of the output is left out.)\n", shown, StringComparison.Ordinal);
        Assert.EndsWith($"{character}end", shown, StringComparison.Ordinal);
        Assert.InRange(shown.Length, 32_000, 75_000);
    }

    [Fact]
    public async Task EndlessLine_DoesNotDisplaceLaterErrors()
    {
        async IAsyncEnumerable<string> Progress()
        {
            for (var part = 0; part < 62; part++)
            {
                yield return new string('\r', 1000);
            }

            await _output.CopyAsync(new StringReader($"{new string('!', 5000)}\nthe error\n"));
        }

        await _output.CopyAsync(new PartReader(Progress()));

        Assert.Contains("the error", _output.ToString(), StringComparison.Ordinal);
    }

    private async Task<string> ShowBeforeTheEndAsync(params string[] parts)
    {
        var shown = "";
        async IAsyncEnumerable<string> Stream()
        {
            foreach (var part in parts)
            {
                yield return part;
            }

            shown = _output.ToString();
        }

        await _output.CopyAsync(new PartReader(Stream()));
        return shown;
    }

    /// <summary>Returns one part for each read, as a pipe does whose reader is faster than its writer.</summary>
    private sealed class PartReader(IAsyncEnumerable<string> parts) : TextReader
    {
        private readonly IAsyncEnumerator<string> _parts = parts.GetAsyncEnumerator();

        public override async ValueTask<int> ReadAsync(Memory<char> buffer, CancellationToken cancellationToken = default)
        {
            var part = await _parts.MoveNextAsync() ? _parts.Current : "";
            part.CopyTo(buffer.Span);
            return part.Length;
        }
    }
}
