using NomadNodes.Tests.Documents.Commands;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Documents.Guides;

/// <summary>Starts the program with the data directories of docs/back-up-data.md.</summary>
[Trait("Level", "Landing")]
public sealed class BackupPageTests : IDisposable
{
    private static readonly CommandPage Page = CommandPage.Named("docs/back-up-data.md");

    private readonly Terminal _terminal = new();

    public void Dispose() => _terminal.Dispose();

    [ToolsFact("sh")]
    public async Task FixedDirectory_IsInTheHomeFolder()
    {
        var home = _terminal.Directory.Environment["HOME"] = _terminal.Directory.Path;

        using var agent = await _terminal.StartAsync(Page.BlockWith("export ").Text + "nomadnodes");

        Assert.True(File.Exists(Path.Combine(home, ".local", "share", "nomadnodes", "nomadnodes.db")));
    }

    [ToolsFact("sh")]
    public async Task CopyOfAStoppedServer_HasItsWrites()
    {
        using (var original = await _terminal.StartAsync("nomadnodes"))
        {
            using var writer = original.CreateClient();
            using var response = await writer.PutAsJsonAsync("/v1/node/pools", new { Name = "kept" });
            await original.StopAsync();
        }

        using var copy = await _terminal.StartAsync(Page.BlockWith("cp -R").Text);
        using var reader = copy.CreateClient();

        Assert.Contains("kept", await reader.GetStringAsync("/v1/node/pools"), StringComparison.Ordinal);

        // A directory allows one server, so this start fails if the example has opened the original.
        using var restarted = await _terminal.StartAsync("nomadnodes");
    }
}
