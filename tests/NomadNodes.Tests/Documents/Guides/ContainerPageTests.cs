using System.Text.RegularExpressions;
using Microsoft.Extensions.Configuration;
using NomadNodes.Settings;
using NomadNodes.Tests.Documents.Commands;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Documents.Guides;

/// <summary>Checks what needs no container engine.</summary>
public sealed partial class ContainerPageTests
{
    [Theory]
    [InlineData("docker")]
    [InlineData("host.docker.internal")]
    public async Task TestcontainersExample_ReachesTheControlApi_UnderAnyHostName(string host)
    {
        var example = string.Join('\n', CodeBlock.AllOf("docs/container.md", "csharp").Single().Lines);
        // The name of a C# variable stands for its value.
        var values = Setting().Matches(example).ToDictionary(
            match => match.Groups["key"].Value.Replace("__", ":", StringComparison.Ordinal),
            string? (match) => match.Groups["value"].Value);
        var (ofExample, errors) = SettingsBinder.Bind(new ConfigurationBuilder().AddInMemoryCollection(values).Build());
        await using var server = await TestServer.StartAsync(settings => settings with { Control = ofExample.Control });
        server.Client.DefaultRequestHeaders.Host = host;
        server.Client.DefaultRequestHeaders.Add("X-Emulator-Token", Token().Match(example).Groups["value"].Value);

        Assert.Empty(errors);
        await server.SendOkAsync("POST", "/_emulator/reset");
    }

    [Fact]
    public void Compose_AlwaysBuilds_SoThatAnUpdatedCloneRuns() => Assert.All(
        CommandPage.All, page => Assert.DoesNotMatch("docker compose up(?! --build)", File.ReadAllText(Repository.PathOf(page.Name))));

    [GeneratedRegex("""WithEnvironment\("NOMADNODES_(?<key>\w+)", "?(?<value>\w+)""")]
    private static partial Regex Setting();

    [GeneratedRegex(@"controlToken: (?<value>\w+)")]
    private static partial Regex Token();
}
