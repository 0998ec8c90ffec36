using System.Runtime.Versioning;
using NomadNodes.Cli.Export;
using NomadNodes.Tests.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Program.Export;

public sealed class OutputFileTests : IDisposable
{
    private readonly StorageDirectory _folder = new();

    private string Seed => Path.Combine(_folder.Path, "seed.json");

    [Fact]
    public async Task FailedWrite_LeavesOnlyTheEarlierFile()
    {
        await File.WriteAllTextAsync(Seed, "earlier");

        await Assert.ThrowsAsync<IOException>(() => OutputFile.WriteAsync(Seed, async writer =>
        {
            await writer.WriteAsync("half");
            throw new IOException("The disk is full.");
        }));

        Assert.Equal("earlier", await File.ReadAllTextAsync(Seed));
        Assert.Equal([Seed], Directory.GetFiles(_folder.Path));
    }

    [SystemFact(Needs.FileModes, Needs.SymbolicLinks)]
    [UnsupportedOSPlatform("windows")]
    public async Task EarlierFile_KeepsItsModeAndItsLink()
    {
        const UnixFileMode Private = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        await File.WriteAllTextAsync(Seed, "earlier");
        File.SetUnixFileMode(Seed, Private);
        var link = File.CreateSymbolicLink(Path.Combine(_folder.Path, "link.json"), "seed.json");

        await OutputFile.WriteAsync(link.FullName, writer => writer.WriteAsync("later"));

        Assert.Equal("later", await File.ReadAllTextAsync(Seed));
        Assert.Equal(Private, File.GetUnixFileMode(Seed));
    }

    public void Dispose() => _folder.Dispose();
}
