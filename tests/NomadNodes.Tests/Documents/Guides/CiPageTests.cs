using NomadNodes.Tests.Documents.Commands;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Documents.Guides;

/// <summary>Runs the commands of docs/ci.md.</summary>
[Trait("Level", "Landing")]
public sealed class CiPageTests : IDisposable
{
    private static readonly CommandPage Page = CommandPage.Named("docs/ci.md");

    private readonly Terminal _terminal = new();

    public void Dispose() => _terminal.Dispose();

    [ToolsFact("sh", "npm")]
    public async Task Exec_RunsTheTestsOfNpm()
    {
        CopySample("javascript");
        // The script of the sample would start a second server.
        await _terminal.SaveAsync("package.json", """{"type": "module", "scripts": {"test": "node --test"}}""");
        _terminal.Directory.Environment["npm_config_update_notifier"] = "false";

        var output = await _terminal.RunAsync(Page.BlockWith("npm test").Text);

        Assert.Contains("pass 4", output, StringComparison.Ordinal);
    }

    private void CopySample(string name)
    {
        foreach (var file in Directory.GetFiles(Repository.PathOf("samples", name)))
        {
            File.Copy(file, Path.Combine(_terminal.Directory.Path, Path.GetFileName(file)));
        }
    }
}
