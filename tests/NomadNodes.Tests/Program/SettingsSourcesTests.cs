using System.Text;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Program;

public sealed class SettingsSourcesTests : IDisposable
{
    private readonly SettingsEnvironment _environment = new();

    [Fact]
    public void Environment_OutranksTheFile_AndTheCommandLineBoth()
    {
        _environment.WriteFile("""{"Agent": {"Name": "file", "Region": "file", "Datacenter": "file"}}""");
        _environment.SetVariable("Agent__Region", "environment");
        _environment.SetVariable("Agent__Datacenter", "environment");

        var (settings, errors) = _environment.Read("--Agent:Datacenter", "line");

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
            _environment.SetVariable(restOfName + variable[0], variable[1]);
        }

        _environment.SetVariable("AGENT__NAME", "/mine");

        var (settings, errors) = _environment.Read();

        Assert.Empty(errors);
        Assert.Equivalent(new ServerSettings { Agent = new() { Name = "/mine" } }, settings, strict: true);
    }

    [Theory]
    [InlineData("PORT", "4700")]
    [InlineData("HTTP_PORT", "4700")]
    [InlineData("NAME", "mine")]
    public void MisspelledSetting_IsReported_AlsoWithTheNameOfALink(string name, string value)
    {
        _environment.SetVariable(name, value);

        Assert.StartsWith($"{name}: is not a setting.", Assert.Single(_environment.Read().Errors), StringComparison.Ordinal);
    }

    [Fact]
    public void Defaults_AreUsed_IfThereIsNoFile()
    {
        var (settings, errors) = _environment.Read();

        Assert.Empty(errors);
        Assert.Equivalent(new ServerSettings(), settings, strict: true);
    }

    [Theory]
    [InlineData(4646)]
    [InlineData(4700)]
    public void ShippedFile_IsUsed_WithAndWithoutAnEdit(int port)
    {
        var shipped = File.ReadAllText(Repository.PathOf("src", "NomadNodes.Agent", "appsettings.json"));
        _environment.WriteFile(shipped.Replace("4646", $"{port}", StringComparison.Ordinal));

        Assert.Equivalent(new ServerSettings { Http = new() { Port = port } }, _environment.Read().Settings, strict: true);
    }

    [Fact]
    public void Lists_ComeFromEverySource()
    {
        _environment.WriteFile("""{"Control": {"Hosts": ["a.test", "b.test"]}}""");
        Assert.Equal(["a.test", "b.test"], _environment.Read().Settings.Control.Hosts);

        _environment.SetVariable("Control__Hosts", "c.test,d.test");
        Assert.Equal(["c.test", "d.test"], _environment.Read().Settings.Control.Hosts);
        Assert.Equal(["e.test"], _environment.Read("--Control:Hosts=e.test").Settings.Control.Hosts);
    }

    [Theory]
    [InlineData("--Data:Directory", "")]
    [InlineData("--Data:Directory=")]
    public void Memory_IsAnEmptyDirectory(params string[] args)
    {
        var (settings, errors) = _environment.Read(args);

        Assert.Empty(errors);
        Assert.Equal("", settings.Data.Directory);
    }

    [Fact]
    public void Errors_OfAllSources_AreListed()
    {
        _environment.WriteFile("""{"Seed": "?"}""");
        _environment.SetVariable("Http__Prot", "1");

        var (_, errors) = _environment.Read("--Log:Level", "loud");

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
        var (_, errors) = _environment.Read(args);

        Assert.Equal([error], errors);
    }

    [Theory]
    [InlineData("""{"Seed": "demo",""")]
    [InlineData("""{"Seed": "demo", "seed": "empty"}""")]
    [InlineData("[]")]
    public void File_IsAnError_ThatNamesIt_IfItCannotBeRead(string text)
    {
        _environment.WriteFile(text);

        var (_, errors) = _environment.Read();

        Assert.Contains(Path.Combine(_environment.Folder, "appsettings.json"), Assert.Single(errors), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("{\n  \"Seed\": demo\n}", "is not valid JSON (line 2, byte 11).")]
    [InlineData("{\"Seed\": \"\\ud800\"}", "is not valid JSON.")]
    [InlineData("", "appsettings.json: The file is empty. If it is the output of a command, check that the command succeeded.")]
    public void File_IsAnError_ThatSaysWhere_IfItIsNoJson(string text, string end)
    {
        _environment.WriteFile(text);

        Assert.EndsWith(end, Assert.Single(_environment.Read().Errors), StringComparison.Ordinal);
    }

    [Fact]
    public void File_IsAnError_IfItIsNotValidInItsEncoding()
    {
        _environment.WriteFile(Encoding.Latin1.GetBytes("{\n\"Agent\": {\"Name\": \"Büro\"}}"));

        Assert.EndsWith(
            "appsettings.json: The file is not UTF-8 (line 2). Save it as UTF-8.",
            Assert.Single(_environment.Read().Errors),
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("utf-8")]
    [InlineData("utf-16")]
    public void File_IsRead_InTheEncodingOfItsMark(string encoding)
    {
        _environment.WriteFile(Encoding.GetEncoding(encoding).GetBytes("\uFEFF{\"Agent\": {\"Name\": \"Büro\"}}"));

        Assert.Equal("Büro", _environment.Read().Settings.Agent.Name);
    }

    public void Dispose() => _environment.Dispose();
}
