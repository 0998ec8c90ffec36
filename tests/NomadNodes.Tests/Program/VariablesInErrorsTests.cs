using Microsoft.Extensions.Logging.Abstractions;
using NomadNodes.Cli;
using NomadNodes.Settings;
using NomadNodes.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Program;

/// <summary>An error names the environment variable that has caused it, and no other.</summary>
public sealed class VariablesInErrorsTests : IDisposable
{
    private readonly SettingsEnvironment _environment = new();

    private string Database => Path.Combine(_environment.Folder, SqliteStorage.DatabaseFile);

    [Theory]
    [InlineData("VERSION", "0.13.0")]
    [InlineData("READ_TOKEN", "secret")]
    [InlineData("http__PROT", "1")]
    [InlineData("Htp__Tls__Directory", "certs")]
    [InlineData("Http:Port", "70000")]
    [InlineData("Http__Port__Number", "1")]
    [InlineData("Http__Tls__KeyFile", "key.pem")]
    [InlineData("Client__Meta__0", "rack")]
    [InlineData("Seed", "missing.json")]
    public void Error_NamesItsVariable_AsItIsSpelled(string name, string value)
    {
        _environment.SetVariable("Http__Address", "localhost");
        _environment.SetVariable(name, value);

        var error = Assert.Single(_environment.Read().Errors);

        Assert.EndsWith($" Check the environment variable {_environment.Prefix}{name}.", error, StringComparison.Ordinal);
    }

    [Fact]
    public void WrongValue_NamesItsVariable_ForEachSetting()
    {
        foreach (var key in SettingsBinder.Names())
        {
            _environment.SetVariable(key, "?");
        }

        var errors = _environment.Read().Errors;

        Assert.NotEmpty(errors);
        Assert.All(errors, error => Assert.Contains(_environment.Prefix + error.Split(' ')[0][..^1], error, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("--Http:Port=x")]
    [InlineData("--Http:Address=x")]
    [InlineData("--Http=x")]
    public void ErrorOfTheCommandLine_NamesNoVariable(string argument)
    {
        _environment.SetVariable("Http__Port", "4700");

        Assert.DoesNotContain("variable", Assert.Single(_environment.Read(argument).Errors), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Data__Directory")]
    [InlineData("Http__Tls__Directory")]
    public async Task UnusableFile_NamesItsVariable(string name)
    {
        var file = Path.Combine(_environment.Folder, "file");
        await File.WriteAllTextAsync(file, "{");
        _environment.SetVariable(name, file);

        Assert.EndsWith($"variable {_environment.Prefix}{name}.", await ErrorOfStartAsync(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("seed.json", "{")]
    [InlineData("seed.json", """{"Jbos": []}""")]
    [InlineData("seed.hcl", "node_pool {")]
    public async Task ErrorInsideASeed_NamesNoVariable(string name, string content)
    {
        var file = Path.Combine(_environment.Folder, name);
        await File.WriteAllTextAsync(file, content);
        _environment.SetVariable("Seed", file);

        AssertNamesOnlyTheFile(file, await ErrorOfStartAsync());
    }

    [Theory]
    [InlineData("")]
    [InlineData("This is not a database.")]
    public async Task DamagedDatabase_NamesNoVariable(string content)
    {
        await File.WriteAllTextAsync(Database, content);
        _environment.SetVariable("Data__Directory", _environment.Folder);

        AssertNamesOnlyTheFile(Database, await ErrorOfStartAsync());
    }

    [Theory]
    [InlineData("UPDATE meta SET Value = '1000' WHERE Key = 'schema_version'")]
    [InlineData("INSERT INTO __EFMigrationsHistory VALUES ('30000101000000_Later', '8.0.0')")]
    [InlineData("DROP TABLE meta")]
    public async Task ErrorInsideADatabase_NamesNoVariable(string change)
    {
        using (var storage = SqliteStorage.Open(new SqliteStorageOptions(_environment.Folder), NullLogger.Instance))
        {
            storage.Connection.Run(change);
        }

        _environment.SetVariable("Data__Directory", _environment.Folder);

        AssertNamesOnlyTheFile(Database, await ErrorOfStartAsync());
    }

    [Fact]
    public async Task PortInUse_NamesItsVariable()
    {
        await using var other = await TestServer.StartAsync();
        _environment.SetVariable("Http__Port", $"{other.Port}");

        Assert.EndsWith($"variable {_environment.Prefix}Http__Port.", await ErrorOfStartAsync(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Http__Port", "x")]
    [InlineData("Http__Port", "0")]
    [InlineData("Http__Tls__Directory", "missing", "--Http:Tls:VerifyClient=true")]
    public async Task ErrorOfTheProbe_NamesItsVariableOnce(string name, string value, params string[] args)
    {
        _environment.SetVariable(name, value);
        await using var errors = new StringWriter();

        await ProbeCommand.RunAsync(args, _environment.Read, TextWriter.Null, errors);

        Assert.Equal(1, errors.ToString().AsSpan().Count(_environment.Prefix + name));
    }

    public void Dispose() => _environment.Dispose();

    private void AssertNamesOnlyTheFile(string file, string error)
    {
        Assert.Contains(file, error, StringComparison.Ordinal);
        Assert.DoesNotContain(_environment.Prefix, error, StringComparison.Ordinal);
    }

    private async Task<string> ErrorOfStartAsync()
    {
        _environment.WriteFile("""{"Http": {"Port": 0}, "Data": {"Directory": ""}, "Log": {"Level": "off"}}""");
        var (settings, errors) = _environment.Read();
        Assert.Empty(errors);
        return (await Assert.ThrowsAnyAsync<Exception>(() => ProgramHost.StartAsync(settings))).Message;
    }
}
