using NomadNodes.Cli.Export;

namespace NomadNodes.Tests.Program.Export;

public sealed class ExportOptionsTests
{
    [Theory]
    [InlineData("T", true)]
    [InlineData("1", true)]
    [InlineData("F", false)]
    [InlineData("yes", false)]
    [InlineData(null, false)]
    public void SkipVerify_IsReadAsGoReadsABool(string? text, bool expected)
    {
        var command = new ExportCommandLine();

        var options = command.Read(command.Parse("--from https://nomad.example"), name => name == "NOMAD_SKIP_VERIFY" ? text : null);

        Assert.Equal(expected, options.Tls.SkipVerify);
    }
}
