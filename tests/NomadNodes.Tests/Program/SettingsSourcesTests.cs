using NomadNodes.Cli;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Program;

public sealed class SettingsSourcesTests : IDisposable
{
    // Variables belong to the whole process, so each test has a separate prefix.
    private readonly string _prefix = $"TEST_{Guid.NewGuid():N}_";
    private readonly string _folder = Directory.CreateTempSubdirectory("nomadnodes-test-").FullName;
    private readonly List<string> _variables = [];

    [Fact]
    public void Environment_OutranksTheFile_AndTheCommandLineBoth()
    {
        WriteFile("""{"Agent": {"Name": "file", "Region": "file", "Datacenter": "file"}}""");
        SetVariable("Agent__Region", "environment");
        SetVariable("Agent__Datacenter", "environment");

        var (settings, errors) = Read("--Agent:Datacenter", "line");

        Assert.Empty(errors);
        Assert.Equal(new AgentSettings { Name = "file", Region = "environment", Datacenter = "line" }, settings.Agent);
    }

    [Theory]
    [InlineData("")]
    [InlineData("HTTP_")]
    [InlineData("1_")]
    public void VariablesOfKubernetesAndDockerLinks_AreNoSettings(string restOfName)
    {
        string[] variables =
        [
            "SERVICE_HOST=10.0.0.11", "SERVICE_PORT=4646", "SERVICE_PORT_HTTP_API=4646", "PORT=tcp://10.0.0.11:4646",
            "PORT_4646_TCP=tcp://10.0.0.11:4646", "PORT_4646_TCP_PROTO=tcp", "PORT_4646_TCP_PORT=4646", "PORT_4648_UDP_ADDR=10.0.0.11",
            "NAME=/tests/nomadnodes", "ENV_TZ=UTC", "ENV_NOMADNODES_Http__Address=0.0.0.0",
        ];
        foreach (var variable in variables.Select(variable => variable.Split('=')))
        {
            SetVariable(restOfName + variable[0], variable[1]);
        }

        SetVariable("AGENT__NAME", "/mine");

        var (settings, errors) = Read();

        Assert.Empty(errors);
        Assert.Equivalent(new ServerSettings { Agent = new() { Name = "/mine" } }, settings, strict: true);
    }

    [Theory]
    [InlineData("PORT", "4700")]
    [InlineData("HTTP_PORT", "4700")]
    [InlineData("NAME", "mine")]
    public void MisspelledSetting_IsReported_AlsoWithTheNameOfALink(string name, string value)
    {
        SetVariable(name, value);

        Assert.StartsWith($"{name}: is not a setting.", Assert.Single(Read().Errors), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("VERSION", "0.13.0")]
    [InlineData("READ_TOKEN", "secret")]
    [InlineData("http__PROT", "1")]
    [InlineData("Htp__Tls__Directory", "certs")]
    [InlineData("Http:Port", "70000")]
    [InlineData("Http__Port__Number", "1")]
    [InlineData("Http__Tls__KeyFile", "key.pem")]
    [InlineData("Client__Meta__0", "rack")]
    public void Error_NamesItsVariable_AsItIsSpelled(string name, string value)
    {
        SetVariable("Http__Address", "localhost");
        SetVariable(name, value);

        Assert.EndsWith($" Check the environment variable {_prefix}{name}.", Assert.Single(Read().Errors), StringComparison.Ordinal);
    }

    [Fact]
    public void WrongValue_NamesItsVariable_ForEachSetting()
    {
        foreach (var key in SettingsBinder.Names())
        {
            SetVariable(key, "?");
        }

        var errors = Read().Errors;

        Assert.NotEmpty(errors);
        Assert.All(errors, error => Assert.Contains(_prefix + error.Split(' ')[0][..^1], error, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("--Http:Port=x")]
    [InlineData("--Http:Address=x")]
    [InlineData("--Http=x")]
    public void ErrorOfTheCommandLine_NamesNoVariable(string argument)
    {
        SetVariable("Http__Port", "4700");

        Assert.DoesNotContain("variable", Assert.Single(Read(argument).Errors), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Seed")]
    [InlineData("Data__Directory")]
    [InlineData("Http__Tls__Directory")]
    public async Task UnusableFile_NamesItsVariable(string name)
    {
        var file = Path.Combine(_folder, "file");
        await File.WriteAllTextAsync(file, "{");
        SetVariable(name, file);

        Assert.EndsWith($"variable {_prefix}{name}.", await ErrorOfStartAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task PortInUse_NamesItsVariable()
    {
        await using var other = await TestServer.StartAsync();
        SetVariable("Http__Port", $"{other.Port}");

        Assert.EndsWith($"variable {_prefix}Http__Port.", await ErrorOfStartAsync(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Http__Port", "x")]
    [InlineData("Http__Port", "0")]
    [InlineData("Http__Tls__Directory", "missing", "--Http:Tls:VerifyClient=true")]
    public async Task ErrorOfTheProbe_NamesItsVariableOnce(string name, string value, params string[] args)
    {
        SetVariable(name, value);
        await using var errors = new StringWriter();

        await ProbeCommand.RunAsync(args, Read, TextWriter.Null, errors);

        Assert.Equal(1, errors.ToString().AsSpan().Count(_prefix + name));
    }

    [Fact]
    public void Defaults_AreUsed_IfThereIsNoFile()
    {
        var (settings, errors) = Read();

        Assert.Empty(errors);
        Assert.Equivalent(new ServerSettings(), settings, strict: true);
    }

    [Theory]
    [InlineData(4646)]
    [InlineData(4700)]
    public void ShippedFile_IsUsed_WithAndWithoutAnEdit(int port)
    {
        var shipped = File.ReadAllText(Repository.PathOf("src", "NomadNodes.Agent", "appsettings.json"));
        WriteFile(shipped.Replace("4646", $"{port}", StringComparison.Ordinal));

        Assert.Equivalent(new ServerSettings { Http = new() { Port = port } }, Read().Settings, strict: true);
    }

    [Fact]
    public void Lists_ComeFromEverySource()
    {
        WriteFile("""{"Control": {"Hosts": ["a.test", "b.test"]}}""");
        Assert.Equal(["a.test", "b.test"], Read().Settings.Control.Hosts);

        SetVariable("Control__Hosts", "c.test,d.test");
        Assert.Equal(["c.test", "d.test"], Read().Settings.Control.Hosts);
        Assert.Equal(["e.test"], Read("--Control:Hosts=e.test").Settings.Control.Hosts);
    }

    [Theory]
    [InlineData("--Data:Directory", "")]
    [InlineData("--Data:Directory=")]
    public void Memory_IsAnEmptyDirectory(params string[] args)
    {
        var (settings, errors) = Read(args);

        Assert.Empty(errors);
        Assert.Equal("", settings.Data.Directory);
    }

    [Fact]
    public void Errors_OfAllSources_AreListed()
    {
        WriteFile("""{"Seed": "?"}""");
        SetVariable("Http__Prot", "1");

        var (_, errors) = Read("--Log:Level", "loud");

        Assert.Equal(
            ["Http:Prot", "Log:Level", "Seed"],
            errors.Select(error => error[..error.IndexOf(": ", StringComparison.Ordinal)]).Order(StringComparer.Ordinal));
    }

    [Theory]
    [InlineData("-dev: is not a setting. It is a flag of another command: nomadnodes agent -dev", "-dev")]
    [InlineData("-Http:Prot: is not a setting. Did you mean --Http:Port?", "-Http:Prot", "1")]
    [InlineData("serve: is not a setting. Write --Key value, as in --Http:Port 4700.", "serve")]
    [InlineData("4700: is not a setting. Write --Key value, as in --Http:Port 4700.", "--Http:Port", "1", "4700")]
    [InlineData("--Http:Port: the value is missing. Write --Http:Port VALUE.", "--Http:Port")]
    [InlineData(
        "--Data:Directory: the value is missing. Write --Data:Directory VALUE, or --Data:Directory= to keep the data in memory.",
        "--Data:Directory")]
    [InlineData("--Seed: the value is missing. Write --Seed VALUE.", "--Http:Port=1", "--Seed")]
    [InlineData("--Acl:Enabled: the value is missing. Write --Acl:Enabled VALUE.", "--Acl:Enabled", "--Http:Port", "1")]
    [InlineData("--Control:Hosts:0: the value is missing. Write --Control:Hosts:0 VALUE.", "--Control:Hosts:0")]
    [InlineData("--Http:Prot: is not a setting. Did you mean Http:Port?", "--Http:Prot", "--Seed", "empty")]
    [InlineData(
        "--in-memory: is not a setting. Run 'nomadnodes --help' for the usual settings, and for a link to all of them.", "--in-memory")]
    public void WrongArgument_IsAnError_ThatSaysWhatToWrite(string error, params string[] args)
    {
        var (_, errors) = Read(args);

        Assert.Equal([error], errors);
    }

    [Theory]
    [InlineData("""{"Seed": "demo",""")]
    [InlineData("""{"Seed": "demo", "seed": "empty"}""")]
    [InlineData("[]")]
    public void File_IsAnError_ThatNamesIt_IfItCannotBeRead(string text)
    {
        WriteFile(text);

        var (_, errors) = Read();

        Assert.Contains(Path.Combine(_folder, "appsettings.json"), Assert.Single(errors), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("{\n  \"Seed\": demo\n}", "or true, false or null in lower case (line 2, byte 11).")]
    [InlineData("{\"Seed\": \"\\ud800\"}", "Add the other half (line 1, byte 10).")]
    [InlineData("", "appsettings.json: The file is empty. If it is the output of a command, check that the command succeeded.")]
    public void File_IsAnError_ThatSaysWhere_IfItIsNoJson(string text, string end)
    {
        WriteFile(text);

        Assert.EndsWith(end, Assert.Single(Read().Errors), StringComparison.Ordinal);
    }

    public void Dispose()
    {
        foreach (var variable in _variables)
        {
            Environment.SetEnvironmentVariable(variable, null);
        }

        Directory.Delete(_folder, recursive: true);
    }

    private (ServerSettings Settings, IReadOnlyList<string> Errors) Read(params string[] args) =>
        SettingsSources.Read(args, _folder, _prefix);

    private async Task<string> ErrorOfStartAsync()
    {
        WriteFile("""{"Http": {"Port": 0}, "Data": {"Directory": ""}, "Log": {"Level": "off"}}""");
        var (settings, errors) = Read();
        Assert.Empty(errors);
        return (await Assert.ThrowsAnyAsync<Exception>(() => ProgramHost.StartAsync(settings))).Message;
    }

    private void WriteFile(string text) => File.WriteAllText(Path.Combine(_folder, "appsettings.json"), text);

    private void SetVariable(string key, string value)
    {
        _variables.Add(_prefix + key);
        Environment.SetEnvironmentVariable(_prefix + key, value);
    }
}
