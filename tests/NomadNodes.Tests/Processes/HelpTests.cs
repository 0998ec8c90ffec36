using System.Text.RegularExpressions;
using Microsoft.Extensions.Configuration;
using NomadNodes.Cli.Nomad;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Processes;

[Trait("Level", "Landing")]
public sealed partial class HelpTests
{
    [Fact]
    public async Task Help_HasTheDefaultsOfTheUsualSettings_AndTheManual()
    {
        using var directory = new AgentDirectory();
        var defaults = new ConfigurationBuilder().AddJsonFile(Repository.PathOf("src", "NomadNodes.Agent", "appsettings.json")).Build();

        var (_, output, _) = await AgentProcess.RunAsync(directory, ["--help"]);

        var settings = Setting().Matches(output);
        Assert.Equal(7, settings.Count);
        Assert.All(settings, setting => Assert.Equal(defaults[setting.Groups[1].Value], setting.Groups[2].Value, ignoreCase: true));
        Assert.Contains($":{defaults["Http:Port"]}/_emulator/docs", output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("exec", "--require-all")]
    [InlineData("agent", "Usage: nomadnodes agent")]
    [InlineData("unknown", "Common settings")]
    public async Task HelpOfACommand_HasItsOptions(string command, string expected)
    {
        using var directory = new AgentDirectory();

        var (code, output, _) = await AgentProcess.RunAsync(directory, ["help", command]);

        Assert.Equal(0, code);
        Assert.Contains(expected, output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--Http:Port 4700 --help", true)]
    [InlineData("--Data:Directory= -h --Seed empty", true)]
    [InlineData("--Data:Directory --help", true)]
    [InlineData("--Http:Port -help", true)]
    [InlineData("exec --Seed empty --help -- missing-program", true)]
    [InlineData("exec --Seed empty -- missing-program --help", false)]
    [InlineData("--Seed empty exec -- missing-program --help", false)]
    public async Task HelpAfterASetting_IsPrinted_UnlessItBelongsToTheUsersCommand(string line, bool isPrinted)
    {
        using var directory = new AgentDirectory();

        var (code, output, _) = await AgentProcess.RunAsync(directory, line.Split(' '));

        Assert.Equal((isPrinted, isPrinted), (code == 0, output.Contains("Usage:", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task HelpOfAgent_ListsOnlyTheFlagsThatHaveAnEffect()
    {
        using var directory = new AgentDirectory();

        var (_, output, _) = await AgentProcess.RunAsync(directory, ["help", "agent"]);

        Assert.Equal(
            "-dev -config -ready-file -acl-enabled -bind -client -data-dir -dc -dev-connect -dev-consul -dev-vault -log-json -log-level "
                + "-meta -node -node-class -node-pool -region -server",
            string.Join(' ', Flag().Matches(output)));
    }

    [Fact]
    public async Task HelpOfAgent_ListsTheKeysThatHaveAnEffect()
    {
        using var directory = new AgentDirectory();

        var (_, output, _) = await AgentProcess.RunAsync(directory, ["agent", "--help"]);

        var listed = ListedKeys(output).ToList();
        using var effects = new ConfigEffects();
        Assert.All(listed, path => Assert.True(effects.HasEffect(path), $"The key {string.Join('.', path)} has no effect."));
        string[] blocks = ["server", "client", "limits", "telemetry", "tls"];
        var unlisted =
            from block in blocks
            from key in ConfigSchema.Root.FindOrNull(block)!.Block!.Keys
            where !listed.Any(path => path.SequenceEqual([block, key.Name])) && effects.HasEffect([block, key.Name])
            select $"{block}.{key.Name}";
        Assert.Empty(unlisted);
    }

    /// <summary>A word with a colon names the block of the keys after it.</summary>
    private static IEnumerable<string[]> ListedKeys(string help)
    {
        var list = help.ReplaceLineEndings("\n").Split("/v1/agent/self:\n\n")[1].Split("\n\n")[0];
        string[] block = [];
        foreach (var word in Remark().Replace(list, "").Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries))
        {
            if (word.EndsWith(':'))
            {
                block = [word.TrimEnd(':')];
            }
            else
            {
                yield return [.. block, .. word.Split('.')];
            }
        }
    }

    [GeneratedRegex(@"\(.*?\)")]
    private static partial Regex Remark();

    [GeneratedRegex(@"(?<= )-[a-z][a-z-]*")]
    private static partial Regex Flag();

    [GeneratedRegex(@"(?m)^  --(\S+) (\S+)")]
    private static partial Regex Setting();
}
