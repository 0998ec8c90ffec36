using System.Net;
using System.Runtime.Versioning;
using NomadNodes.Emulator.Seeding;
using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.Tests.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

[UnsupportedOSPlatform("windows")]
public sealed class UnreadableSeedFolderTests : IDisposable
{
    private readonly DirectoryInfo _parent = Directory.CreateTempSubdirectory("nomadnodes-test-");

    private string Folder => Path.Combine(_parent.FullName, "seeds");

    [SystemFact(Needs.FileModes)]
    public void Demo_NeedsNoAccessToTheFolder() => InDeniedFolders(settings =>
    {
        var errors = new DocumentErrors();

        Assert.Empty(SettingsCheck.FaultsOf(settings));
        new SeedCatalog(settings).WarnOfHiddenFiles(name: null, errors);

        Assert.Empty(errors.Warnings);
    });

    [SystemFact(Needs.FileModes)]
    public void StartWithASeedOfTheFolder_NamesTheFolderTheCauseAndTheRemedy() => InDeniedFolders(settings =>
    {
        var error = Assert.Single(SettingsCheck.FaultsOf(settings with { Seed = "fleet" }));

        Assert.StartsWith($"Seeds:Directory: '{settings.Seeds.Directory}' cannot be read: ", error, StringComparison.Ordinal);
        Assert.Contains($"denied. Give {ServerUser.Text} the right to read the folder", error, StringComparison.Ordinal);
    });

    [SystemFact(Needs.SymbolicLinks)]
    public async Task Requests_FailOnlyIfTheyNeedTheFolder_AndOnlyUntilItCanBeRead()
    {
        const string Fleet = """{"Seed": "fleet"}""";
        (string Method, string Path, string? Body)[] requests =
            [("GET", "/_emulator/seeds", null), ("POST", "/_emulator/reset", Fleet), ("POST", "/_emulator/clusters/a", Fleet)];
        Directory.CreateDirectory(Folder);
        await using var server = await TestServer.StartAsync(settings => settings with { Seeds = new() { Directory = Folder } });
        // Not even root can follow a link to itself.
        Directory.Delete(Folder);
        File.CreateSymbolicLink(Folder, Folder);

        await server.SendOkAsync("POST", "/_emulator/reset", """{"Seed": "demo"}""");
        await server.SendOkAsync("POST", "/_emulator/clusters/b");
        foreach (var (method, path, body) in requests)
        {
            var error = Assert.Single(await server.ErrorsAsync(HttpStatusCode.BadRequest, method, path, body));
            Assert.StartsWith($"Seeds:Directory: '{Folder}' cannot be read: ", error, StringComparison.Ordinal);
        }

        File.Delete(Folder);
        await File.WriteAllTextAsync(Path.Combine(Directory.CreateDirectory(Folder).FullName, "fleet.json"), "{}");
        foreach (var (method, path, body) in requests)
        {
            await server.SendOkAsync(method, path, body);
        }
    }

    public void Dispose() => _parent.Delete(recursive: true);

    /// <summary>Runs a check for a denied folder, and for a folder inside it.</summary>
    private void InDeniedFolders(Action<ServerSettings> check)
    {
        string[] folders = [_parent.FullName, Directory.CreateDirectory(Folder).FullName];
        var all = Array.ConvertAll(folders, folder => new ServerSettings { Seeds = new() { Directory = folder } });
        // This loads the assemblies, which the ordinary user may not be able to read.
        _ = Record.Exception(() => check(all[0]));
        var mode = _parent.UnixFileMode;
        _parent.UnixFileMode = UnixFileMode.None;
        var failure = OrdinaryUser.Run(() => Array.ForEach(all, check));
        _parent.UnixFileMode = mode;
        Assert.Null(failure);
    }
}
