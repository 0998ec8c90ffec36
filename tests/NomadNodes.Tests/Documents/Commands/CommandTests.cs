using System.Globalization;
using Microsoft.Extensions.Configuration;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Documents.Commands;

/// <summary>
/// The commands of README.md and docs/, sent by bash and curl to the server that the page starts. The block after a command is its output.
/// Blocks that call HashiCorp's <c>nomad</c> run only if <c>NOMAD_BIN</c> has its full path.
/// </summary>
public sealed class CommandTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("nomadnodes-commands-");

    public static TheoryData<string> Pages => [.. CommandPage.All.Where(page => page.Calls.Any()).Select(page => page.Name)];

    [ToolsTheory("bash", "curl", "jq")]
    [MemberData(nameof(Pages))]
    public async Task Commands_PrintWhatThePageShows(string name)
    {
        Directory.CreateSymbolicLink(Path.Combine(_folder.FullName, "samples"), Repository.PathOf("samples"));
        var page = CommandPage.Named(name);
        await using var server = await TestServer.StartAsync(_ => SettingsOf(page));

        for (var times = page.CanBeRepeated ? 2 : 1; times > 0; times--)
        {
            await FollowAsync(page, server.Port);
        }
    }

    [Fact]
    public void Readme_HasCommandsWithTheirOutput() =>
        Assert.True(CommandPage.Named("README.md").Calls.Count(block => block.Output is not null) >= 3);

    [Theory]
    [InlineData("It prints:", "[]\n")]
    [InlineData("## Next section", null)]
    public void Output_IsInTheSectionOfItsCommand(string between, string? output) =>
        Assert.Equal(output, CommandPage.Parse("a.md", $"```bash\nls\n```\n\n{between}\n\n```json\n[]\n```\n").Blocks.Single().Output);

    public void Dispose() => _folder.Delete(recursive: true);

    private async Task FollowAsync(CommandPage page, int port)
    {
        await using var otherTerminals = new BackgroundCommands();
        foreach (var block in page.Name == StuckCluster.Page ? page.Calls.Prepend(StuckCluster.Commands) : page.Calls)
        {
            var script = $$"""
                curl() { command curl --no-progress-meter --noproxy '*' --connect-to ::127.0.0.1:{{port.ToString(CultureInfo.InvariantCulture)}} "$@"; }
                {{NomadCli.ShellFunction(port)}}
                {{block.Text}}
                """;
            if (block.IsBackground || block.Text.Contains("/_emulator/reset", StringComparison.Ordinal))
            {
                // A reader sees the output in the other terminal first. What follows would change it.
                await otherTerminals.PrintWhatThePageShowsAsync();
            }

            if (block.IsBackground)
            {
                otherTerminals.Start(block, _folder.FullName, script);
                continue;
            }

            // The reader's terminal keeps exported variables from one block to the next.
            script = $"touch exported; . ./exported\n{script}\nexport -p > exported";
            var (code, output) = await Command.RunAsync(_folder.FullName, [], "bash", "-e", "-o", "pipefail", "-c", script);
            output = output.Replace($":{port}", ":4646", StringComparison.Ordinal);
            Assert.True(code == 0, $"{block.Text}ended with exit code {code}:\n{output}");
            Assert.True(block.Output is null || block.Shows(output), $"{block.Text}printed\n{output}\ninstead of\n{block.Output}");
        }

        await otherTerminals.PrintWhatThePageShowsAsync();
    }

    private static ServerSettings SettingsOf(CommandPage page)
    {
        var arguments = page.ServerArguments.Replace("\"\"", "", StringComparison.Ordinal).Split(' ')
            .Select(argument => argument.StartsWith("samples/", StringComparison.Ordinal) ? Repository.PathOf(argument) : argument);
        var (settings, errors) = SettingsBinder.Bind(new ConfigurationBuilder().AddCommandLine([.. arguments]).Build());
        Assert.Empty(errors);
        return settings with
        {
            Http = settings.Http with { Address = new HttpSettings().Address, Port = 0 },
            Data = new DataSettings { Directory = "" },
            Log = new LogSettings { Level = LogDetail.Off },
        };
    }
}
