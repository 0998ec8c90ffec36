using System.Net.Security;
using System.Runtime.Versioning;
using System.Security.Cryptography.X509Certificates;
using NomadNodes.Cli;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Http;

/// <summary>The setting Http:Tls:Directory.</summary>
public sealed class TlsFolderTests : IDisposable
{
    private readonly string _parent = Directory.CreateTempSubdirectory("nomadnodes-test-").FullName;

    private string Folder => Path.Combine(_parent, "certs");

    private TlsFolder Files => new(Folder, "global");

    private TlsSettings Tls => new() { Directory = Folder, VerifyClient = true };

    public void Dispose() => Directory.Delete(_parent, recursive: true);

    [Fact]
    public async Task NewFolder_GetsTheFilesOfTheRegion_WhichASecondStartKeeps()
    {
        var settings = SettingsWith(Tls) with { Agent = new AgentSettings { Region = "eu" } };
        string[] names =
            ["eu-cli-nomad-key.pem", "eu-cli-nomad.pem", "eu-server-nomad-key.pem", "eu-server-nomad.pem", "nomad-agent-ca.pem"];

        await using var first = await ServerApp.StartAsync(settings);
        var created = ReadFiles();
        await using var second = await ServerApp.StartAsync(settings);

        Assert.Equal(names, created.Keys.Order(StringComparer.Ordinal));
        Assert.Equal(created, ReadFiles());
        Assert.DoesNotContain("PRIVATE", created["nomad-agent-ca.pem"], StringComparison.Ordinal);
        using var server = X509Certificate2.CreateFromPem(created["eu-server-nomad.pem"]);
        string[] hosts = ["localhost", "127.0.0.1", "::1", "server.eu.nomad", "client.eu.nomad", "suite-1.localhost"];
        Assert.All(hosts, host => Assert.True(server.MatchesHostname(host, allowCommonName: false), host));
    }

    [Fact]
    public async Task Certificates_AreValidFrom1999To2099()
    {
        await CreateAsync();

        Assert.All(
            PemCertificate.LoadAll(Files.CaFile, Files.ServerCertFile, Files.ClientCertFile),
            one => Assert.Equal((1999, 2099), (one.NotBefore.ToUniversalTime().Year, one.NotAfter.ToUniversalTime().Year)));
    }

    [SystemFact(Needs.FileModes)]
    [UnsupportedOSPlatform("windows")]
    public async Task Keys_AreOnlyForTheirOwner()
    {
        await CreateAsync();

        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(Files.ServerKeyFile));
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(Files.ClientKeyFile));
    }

    [ToolsTheory("openssl")]
    [InlineData("sslserver", "global-server-nomad.pem")]
    [InlineData("sslclient", "global-cli-nomad.pem")]
    public async Task Certificate_PassesTheStrictChecksOfOpenSsl(string purpose, string file)
    {
        await CreateAsync();

        var (code, output) = await Command.RunAsync(
            Folder, [], "openssl", "verify", "-x509_strict", "-purpose", purpose, "-CAfile", Files.CaFile, file);

        Assert.True(code == 0, output);
    }

    [Fact]
    public async Task OnlyTheClientOfTheSameFolder_IsAccepted()
    {
        var others = new TlsFolder(Path.Combine(_parent, "other"), "global");
        await using var app = await StartAsync(Tls);
        await using var other = await StartAsync(Tls with { Directory = others.Folder });
        using var known = ClientOf(app, Files);
        using var unknown = ClientOf(app, others);
        using var anonymous = ClientOf(app, identity: null);

        Assert.Equal("[]", await known.GetStringAsync("/v1/nodes"));
        await Assert.ThrowsAsync<HttpRequestException>(() => unknown.GetStringAsync("/v1/nodes"));
        await Assert.ThrowsAsync<HttpRequestException>(() => anonymous.GetStringAsync("/v1/nodes"));
    }

    [Fact]
    public async Task Client_NeedsNoCertificate_WithoutVerifyClient()
    {
        await using var app = await StartAsync(Tls with { VerifyClient = false });
        using var client = ClientOf(app, identity: null);

        Assert.Equal("[]", await client.GetStringAsync("/v1/nodes"));
    }

    [Theory]
    [InlineData("nomad-agent-ca.pem")]
    [InlineData("global-server-nomad.pem")]
    [InlineData("global-server-nomad-key.pem")]
    public async Task MissingFileOfTheServer_IsNamed_AndNothingIsWritten(string name)
    {
        await CreateAsync();
        File.Delete(Path.Combine(Folder, name));
        var before = ReadFiles();

        var error = await ErrorOfAsync(SettingsWith(Tls with { VerifyClient = false }));

        Assert.StartsWith($"Http:Tls:Directory: '{Folder}' lacks {name}. ", error, StringComparison.Ordinal);
        Assert.Equal(before, ReadFiles());
    }

    [Fact]
    public async Task WrongContent_IsAnErrorOfTheDirectory()
    {
        await CreateAsync();
        File.Copy(Files.ClientKeyFile, Files.ServerKeyFile, overwrite: true);

        var error = await ErrorOfAsync(SettingsWith(Tls));

        Assert.StartsWith($"Http:Tls:Directory: '{Files.ServerKeyFile}' cannot be used: ", error, StringComparison.Ordinal);
    }

    // A folder in place of a file is denied on each system, and even to root.
    [Fact]
    public async Task DeniedFolder_NamesTheUserAndTheRemedy()
    {
        Directory.CreateDirectory(Path.Combine(Folder, EmptyFolder.LockName));

        var error = await ErrorOfAsync(SettingsWith(Tls));

        Assert.Contains($"Give {ServerUser.Text} the right to read and write the folder", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task DeniedKey_NamesTheUserAndTheRemedy()
    {
        await CreateAsync();

        var error = await ErrorOfAsync(SettingsWith(new TlsSettings { CertFile = Files.ServerCertFile, KeyFile = Folder }));

        Assert.Contains($"Give {ServerUser.Text} the right to read the file", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task FileInPlaceOfTheFolder_IsAnError()
    {
        await File.WriteAllTextAsync(Folder, "");

        var error = await ErrorOfAsync(SettingsWith(Tls));

        Assert.StartsWith($"Http:Tls:Directory: the certificates cannot be created in '{Folder}': ", error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("a", "", "", "global", "Http:Tls:Directory, Http:Tls:CertFile: both are set.")]
    [InlineData("", "a", "", "global", "Http:Tls:Directory, Http:Tls:KeyFile: both are set.")]
    [InlineData("", "", "a", "global", "Http:Tls:Directory, Http:Tls:CaFile: both are set.")]
    [InlineData("", "", "", "eu/west", "Agent:Region: 'eu/west' cannot be a part of the host name")]
    public async Task Contradiction_IsRefused_BeforeAFileIsCreated(string cert, string key, string ca, string region, string expected)
    {
        var settings = SettingsWith(Tls with { CertFile = cert, KeyFile = key, CaFile = ca });

        var error = await ErrorOfAsync(settings with { Agent = new AgentSettings { Region = region } });

        Assert.StartsWith(expected, error, StringComparison.Ordinal);
        Assert.False(Directory.Exists(Folder));
    }

    [Fact]
    public async Task Banner_NamesTheVariablesOfAClient()
    {
        await using var app = await StartAsync(Tls);

        Assert.Contains(
            $"  clients  NOMAD_CACERT={Files.CaFile}\n           NOMAD_CLIENT_CERT={Files.ClientCertFile}\n"
                + $"           NOMAD_CLIENT_KEY={Files.ClientKeyFile}",
            StartBanner.Of(app).ReplaceLineEndings("\n"),
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("127.0.0.1", null)]
    [InlineData("[::1]", null)]
    [InlineData("127.0.0.2", "server.global.nomad")]
    public async Task ServerName_IsAVariable_IfTheCertificateLacksTheAddress(string host, string? expected)
    {
        await CreateAsync();

        Assert.Equal(expected, Files.ClientVariables(new Uri($"https://{host}:4646")).GetValueOrDefault("NOMAD_TLS_SERVER_NAME"));
    }

    [Fact]
    public async Task ServerName_IsOneOfTheCertificate_IfThatLacksTheUsualOne()
    {
        await CreateAsync();
        File.Copy(Files.ClientCertFile, Files.ServerCertFile, overwrite: true);

        Assert.Equal("cli.global.nomad", Files.ClientVariables(new Uri("https://127.0.0.1:4646"))["NOMAD_TLS_SERVER_NAME"]);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Probe_FindsTheServer_AlsoWithoutTheFilesOfAClient(bool verifiesClients)
    {
        await CreateAsync();
        File.Delete(Files.ClientCertFile);
        File.Delete(Files.ClientKeyFile);
        await using var app = await StartAsync(Tls with { VerifyClient = verifiesClients });
        var settings = app.Settings with { Http = app.Settings.Http with { Port = app.Address.Port } };

        Assert.Equal((0, ""), await ProbeAsync(settings));
        Assert.Equal((0, ""), await ProbeAsync(settings, $"{app.Address}v1/nodes"));
    }

    [Fact]
    public async Task Probe_NamesAMissingFile_AndCreatesNone()
    {
        await using var app = await StartAsync(Tls with { Directory = Path.Combine(_parent, "other") });

        var (code, errors) = await ProbeAsync(app.Settings with { Http = new HttpSettings { Port = app.Address.Port, Tls = Tls } });

        Assert.Equal(1, code);
        Assert.Contains($"Http:Tls:Directory: '{Files.ServerCertFile}' cannot be used", errors, StringComparison.Ordinal);
        Assert.False(Directory.Exists(Folder));
    }

    private static ServerSettings SettingsWith(TlsSettings tls) =>
        TestServer.Settings with { Http = TestServer.Settings.Http with { Tls = tls } };

    private static Task<ServerApp> StartAsync(TlsSettings tls) => ServerApp.StartAsync(SettingsWith(tls));

    private static async Task<string> ErrorOfAsync(ServerSettings settings) =>
        Assert.Single((await Assert.ThrowsAsync<SettingsException>(() => ServerApp.StartAsync(settings))).Faults);

    private static async Task<(int Code, string Errors)> ProbeAsync(ServerSettings settings, params string[] args)
    {
        await using var errors = new StringWriter();
        var code = await ProbeCommand.RunAsync(args, _ => (settings, []), TextWriter.Null, errors);
        return (code, errors.ToString());
    }

    private async Task CreateAsync() => await (await StartAsync(Tls)).DisposeAsync();

    private Dictionary<string, string> ReadFiles() =>
        new DirectoryInfo(Folder).GetFileSystemInfos().ToDictionary(entry => entry.Name, entry => File.ReadAllText(entry.FullName));

    private HttpClient ClientOf(ServerApp app, TlsFolder? identity)
    {
        var trust = TrustAnchors.CreateOfflinePolicy();
        trust.TrustMode = X509ChainTrustMode.CustomRootTrust;
        trust.CustomTrustStore.ImportFromPemFile(Files.CaFile);
        var options = new SslClientAuthenticationOptions { CertificateChainPolicy = trust };
        if (identity is not null)
        {
            options.ClientCertificates = [PemCertificate.Load(identity.ClientCertFile, identity.ClientKeyFile)];
        }

        return new HttpClient(new SocketsHttpHandler { SslOptions = options }) { BaseAddress = app.Address };
    }
}
