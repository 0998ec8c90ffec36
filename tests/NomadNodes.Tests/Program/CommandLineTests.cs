using NomadNodes.Cli;
using NomadNodes.Cli.Export;
using NomadNodes.Cli.Rehearse;
using NomadNodes.Settings;

namespace NomadNodes.Tests.Program;

public sealed class CommandLineTests
{
    [Theory]
    [InlineData("t", "--token", "t")]
    [InlineData("t", "-token", "t")]
    [InlineData("t", "---token=t")]
    [InlineData("a:b=c", "-token=a:b=c")]
    [InlineData("", "--token=")]
    [InlineData("", "--token", "")]
    [InlineData("@t", "--token", "@t")]
    [InlineData("-from", "--token", "-from")]
    [InlineData("--region", "--token", "--region")]
    [InlineData("--region=a", "--token", "--region=a")]
    [InlineData("export", "--token", "export")]
    [InlineData("last", "--token", "first", "--token=last")]
    [InlineData("variable", "-nodes-only")]
    public async Task Options_CanBeSpelledAsGoFlags(string token, params string[] args)
    {
        var command = new ExportCommandLine();
        ExportOptions? options = null;
        command.SetAction(parsed => { options = command.Read(parsed, name => name == "NOMAD_TOKEN" ? "variable" : null); });
        using var errors = new StringWriter();

        await CommandLine.RunAsync(command, [.. args, "--nodes-only", "--from=http://nomad.example"], TextWriter.Null, errors);

        Assert.Equal("", errors.ToString());
        Assert.Equal(
            new ExportOptions { From = new Uri("http://nomad.example"), Token = token, NodesOnly = true, KeptKeys = options!.KeptKeys },
            options);
    }

    [Theory]
    [InlineData("export", "--help", "--keep-values")]
    [InlineData("export", "-help", "NOMAD_CACERT")]
    [InlineData("rehearse", "--help", "--drain <FILTER>")]
    [InlineData("rehearse", "-h", "--ignore-system")]
    [InlineData("probe", "--help", "--Key value")]
    public async Task Help_IsPrinted(string command, string flag, string expected)
    {
        using var output = new StringWriter();
        using var errors = new StringWriter();

        var code = await (command switch
        {
            "export" => ExportCommand.RunAsync([flag], _ => null, TimeProvider.System, output, errors),
            "rehearse" => RehearseCommand.RunAsync([flag], output, errors),
            _ => ProbeCommand.RunAsync([flag], _ => (new ServerSettings(), ["Is not reported."]), output, errors),
        });

        Assert.Equal((0, ""), (code, errors.ToString()));
        Assert.Contains($"nomadnodes {command} [", output.ToString(), StringComparison.Ordinal);
        Assert.Contains(expected, output.ToString(), StringComparison.Ordinal);
    }
}
