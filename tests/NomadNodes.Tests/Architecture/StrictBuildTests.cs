using System.Text.Json.Nodes;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Architecture;

/// <summary>Our CI runs the analyzers and fails on a warning. The builds of users do neither.</summary>
[Trait("Level", "Release")]
public sealed class StrictBuildTests
{
    private static readonly string[] Switches = ["RunAnalyzersDuringBuild", "TreatWarningsAsErrors"];

    [ToolsTheory("dotnet")]
    [InlineData("", "", true, "false")]
    [InlineData("true", "", true, "true")]
    [InlineData("true", "", false, "false")]
    [InlineData("true", "false", true, "false")]
    [InlineData("", "true", false, "true")]
    public async Task Build_IsStrict_InOurCiOrOnRequest(string ci, string strictBuild, bool startsInRepository, string expected)
    {
        var (code, output) = await Command.RunAsync(
            startsInRepository ? Repository.Root : Path.GetDirectoryName(Path.TrimEndingDirectorySeparator(Repository.Root))!,
            new Dictionary<string, string> { ["CI"] = ci, ["StrictBuild"] = strictBuild },
            "dotnet",
            "msbuild",
            Repository.PathOf("src", "NomadNodes.Filtering"),
            $"-getProperty:{string.Join(',', Switches)}");

        Assert.True(code == 0, output);
        Assert.All(Switches, name => Assert.Equal(expected, (string?)JsonNode.Parse(output)!["Properties"]![name]));
    }
}
