using NomadNodes.Cli;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Program;

public sealed class ProgressLineTests
{
    private readonly ManualTimeProvider _time = new();

    [Fact]
    public void ShortWork_WritesNothing()
    {
        using var terminal = new StringWriter();

        using (var progress = new ProgressLine(terminal, _time))
        {
            progress.Report("Loading");
            _time.Advance(TimeSpan.FromMilliseconds(1999));
        }

        _time.Advance(TimeSpan.FromSeconds(1));

        Assert.Equal("", terminal.ToString());
    }

    [Fact]
    public void LongWork_OverwritesOneLine_AndErasesIt()
    {
        using var terminal = new StringWriter();

        using (var progress = new ProgressLine(terminal, _time))
        {
            progress.Report("Loading");
            _time.Advance(TimeSpan.FromSeconds(2));
            progress.Report("Run 1");
            _time.Advance(TimeSpan.FromSeconds(1));
        }

        Assert.Equal("\rLoading\rRun 1  \r     \r", terminal.ToString());
    }
}
