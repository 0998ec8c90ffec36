using System.Text.RegularExpressions;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Testing.Tests;

/// <summary>The finding that the README shows after its test is real output.</summary>
public sealed class ReadmeFindingTests
{
    [Fact]
    public async Task MachineThatIsTurnedOffDuringItsDrain_GetsTheFinding()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        var node = (await nomad.Nodes.AddAsync(3))[0];
        await nomad.Jobs.RunAsync("web", count: 3);

        using var http = nomad.CreateClient();
        await http.PutAsJsonAsync($"/v1/node/{node.ID}/drain", new { DrainSpec = new { Deadline = 3_600_000_000_000 } });
        await nomad.Nodes.TerminateAsync(node.ID, byService: true);
        await nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(10));

        var failure = await Assert.ThrowsAsync<NomadAssertionException>(() => nomad.Warnings.ShouldBeEmptyAsync());
        var shown = CodeBlock.AllOf("README.md")
            .SkipWhile(block => block.Language != "csharp")
            .First(block => block.Language == "text")
            .Lines;
        Assert.NotEmpty(shown);
        // The README breaks the line, and … stands for any text.
        Assert.Matches(Regex.Escape(string.Join(' ', shown)).Replace("…", ".*", StringComparison.Ordinal), failure.Message);
    }
}
