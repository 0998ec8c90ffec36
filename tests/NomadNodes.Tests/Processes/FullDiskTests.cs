using NomadNodes.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Processes;

[Trait("Level", "Landing")]
public sealed class FullDiskTests : IDisposable
{
    private readonly AgentDirectory _directory = new();

    [ToolsFact(Needs.ProcFiles, "strace")]
    public async Task FirstStart_WithoutRoomToCompleteTheDatabase_DoesNotStopTheNextStart()
    {
        var program = _directory.Program;
        var draft = Path.Combine(_directory.Data, SqliteStorage.DatabaseFile + ".new");
        // The write-ahead log has room, but the database itself gets only its first pages.
        _directory.Program =
            ["strace", "-f", "-o", "trace", "-P", draft, "-e", "trace=pwrite64", "-e", "inject=pwrite64:error=ENOSPC:when=3+", .. program];

        var (code, _, errors) = await AgentProcess.RunAsync(_directory);

        Assert.Equal(1, code);
        Assert.Contains("is full", errors, StringComparison.Ordinal);

        _directory.Program = program;
        using var agent = await AgentProcess.StartAsync(_directory);
        using var client = agent.CreateClient();
        Assert.Equal(12, (await client.GetNodesAsync()).Count);
    }

    public void Dispose() => _directory.Dispose();
}
