using System.Text.Json;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Processes;

public sealed class StartTests : IDisposable
{
    private readonly AgentDirectory _directory = new();

    [Fact]
    public async Task Server_ReturnsTheDemoNodes_AndStopsOnASignal()
    {
        using var agent = await AgentProcess.StartAsync(_directory);
        using var client = agent.CreateClient();

        using var nodes = JsonDocument.Parse(await client.GetStringAsync("/v1/nodes"));
        var (code, output, errors) = await agent.StopAsync();

        Assert.Equal(12, nodes.RootElement.GetArrayLength());
        Assert.Equal((0, ""), (code, errors));
        Assert.Contains("  data     12 nodes from the demo fleet, stored in ", output, StringComparison.Ordinal);
        Assert.EndsWith($"Stopping.{Environment.NewLine}", output, StringComparison.Ordinal);
        Assert.True(File.Exists(Path.Combine(_directory.Data, "nomadnodes.db")));
        Assert.False(File.Exists(Path.Combine(_directory.Data, "nomadnodes.db-wal")));
    }

    [Fact]
    [Trait("Level", "Landing")]
    public async Task Memory_WritesNoFile()
    {
        using var agent = await AgentProcess.StartAsync(_directory, "--Data:Directory", "");
        using var client = agent.CreateClient();
        await client.PutNodesAsync("web-1");

        Assert.Equal(13, (await client.GetNodesAsync()).Count);
        var (code, output, errors) = await agent.StopAsync();

        Assert.Equal((0, ""), (code, errors));
        Assert.Contains("in memory only", output, StringComparison.Ordinal);
        Assert.Empty(Directory.EnumerateFileSystemEntries(_directory.Path));
    }

    [Fact]
    [Trait("Level", "Landing")]
    public async Task DirectoryWithATilde_IsUsed_AndGetsANoteWithItsFullPath()
    {
        using var agent = await AgentProcess.StartAsync(_directory, "--Data:Directory=~/x");

        var (code, _, errors) = await agent.StopAsync();

        Assert.Equal(0, code);
        Assert.StartsWith("Note: The data directory is '", errors, StringComparison.Ordinal);
        Assert.Contains(Path.Combine(Path.GetFileName(_directory.Path), "~", "x"), errors, StringComparison.Ordinal);
        Assert.True(File.Exists(Path.Combine(_directory.Path, "~", "x", "nomadnodes.db")));
    }

    [SystemFact(Needs.ProcFiles)]
    [Trait("Level", "Landing")]
    public async Task EntityFramework_IsLoaded_OnlyForADataDirectory()
    {
        Assert.DoesNotMatch("(?i)EntityFramework|Sqlite", await ReadMappedFilesAsync("--Data:Directory", ""));
        Assert.Contains("Microsoft.EntityFrameworkCore.dll", await ReadMappedFilesAsync(), StringComparison.Ordinal);

        async Task<string> ReadMappedFilesAsync(params string[] args)
        {
            using var agent = await AgentProcess.StartAsync(_directory, args);
            using var client = agent.CreateClient();
            await client.PutNodesAsync("web-1");
            await client.GetStringAsync("/_emulator/health");
            return await File.ReadAllTextAsync($"/proc/{agent.Id}/maps");
        }
    }

    [Fact]
    public async Task State_IsTheSame_AfterARestart()
    {
        string before;
        string? index;
        using (var agent = await AgentProcess.StartAsync(_directory))
        {
            using var client = agent.CreateClient();
            await client.PutNodesAsync("web-1", "web-2");
            (before, index) = await client.GetListAsync();
            await agent.StopAsync();
        }

        using var again = await AgentProcess.StartAsync(_directory, "--Seed", "empty");
        using var second = again.CreateClient();
        var after = await second.GetListAsync();
        var next = await second.PutNodesAsync("web-3");

        Assert.Equal((before, index), after);
        Assert.Equal(ulong.Parse(index!) + 1, next);
    }

    public void Dispose() => _directory.Dispose();
}
