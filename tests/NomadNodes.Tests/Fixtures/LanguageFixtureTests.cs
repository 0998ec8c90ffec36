using System.Collections.Concurrent;
using System.Net.Sockets;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using NomadNodes.Hosting;
using NomadNodes.Tests.Http;
using NomadNodes.Tests.Processes;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Fixtures;

/// <summary>What the fixtures for Python and Go promise. Each language has the same tests, of which some must fail.</summary>
public abstract class LanguageFixtureTests : IDisposable
{
    private readonly AgentDirectory _directory = new();

    protected string Folder => _directory.Path;

    public void Dispose()
    {
        _directory.Dispose();
        GC.SuppressFinalize(this);
    }

    /// <summary>Writes and runs the tests. One of them saves the server's address in the file "server".</summary>
    protected abstract Task<(int Code, string Output)> RunAsync(Dictionary<string, string> environment, params string[] prefix);

    /// <summary>Runs tests whose code has read NOMAD_ADDR before the fixture was loaded, and asserts that its requests fail.</summary>
    protected abstract Task RunEarlyReadersAsync(Dictionary<string, string> environment);

    protected async Task WriteAsync(string name, string text)
    {
        var path = Path.Combine(Folder, name);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        await File.WriteAllTextAsync(path, text);
    }

    /// <summary>Asserts that exactly the tests for a warning, a hint, a failed check and a timeout have failed.</summary>
    protected abstract void AssertVerdicts(string output);

    protected async Task RunBesideARealClusterAsync()
    {
        var requests = new ConcurrentQueue<string>();
        await using var real = await StartMockAsync(requests);
        var environment = UserEnvironment.WithProgram();
        environment["NOMAD_ADDR"] = real.Urls.Single();
        environment["NOMAD_TOKEN"] = "secret";
        environment["NOMAD_REGION"] = "eu";

        var (_, output) = await RunAsync(environment);

        AssertFailures(output);
        Assert.Equal("GET /_emulator/health, token ''", Assert.Single(requests));
        var server = new Uri(await File.ReadAllTextAsync(Path.Combine(Folder, "server")));
        await Timeouts.WaitUntilAsync(() => !Accepts(server));
    }

    protected async Task RunWithAServerAsync()
    {
        await using var server = await TestServer.StartAsync(settings => settings with { Acl = settings.Acl with { Enabled = true } });
        var environment = UserEnvironment.WithoutProgram();
        environment["NOMAD_ADDR"] = server.Address.ToString();
        environment["NOMAD_TOKEN"] = "of the default cluster";

        var (_, output) = await RunAsync(environment);

        AssertFailures(output);
        Assert.Matches("In the cluster test-?warning-[0-9a-f]{8}:", server.Cluster.Get<ServerOptions>().Mistakes.Warnings.Read()[0].Line);
        Assert.DoesNotContain("test", (await server.SendAsync("GET", "/_emulator/clusters")).Text, StringComparison.Ordinal);
    }

    protected async Task RunEarlyReadersBesideARealClusterAsync()
    {
        var requests = new ConcurrentQueue<string>();
        await using var real = await StartMockAsync(requests);
        var environment = UserEnvironment.WithProgram();
        environment["NOMAD_ADDR"] = environment["TF_VAR_nomad"] = real.Urls.Single();
        environment["NOMAD_TOKEN"] = "secret";

        await RunEarlyReadersAsync(environment);

        Assert.Equal("GET /_emulator/health, token ''", Assert.Single(requests));
    }

    protected async Task RunEarlyReadersWithAServerAsync()
    {
        await using var server = await TestServer.StartAsync();
        var environment = UserEnvironment.WithoutProgram();
        environment["NOMAD_ADDR"] = server.Address.ToString().TrimEnd('/');

        await RunEarlyReadersAsync(environment);

        Assert.Equal(0, (await server.SendOkAsync("GET", "/_emulator/requests")).GetProperty("Requests").GetArrayLength());
    }

    protected async Task RunUnderExecWithATokenAndTlsAsync()
    {
        using var certificates = new TestCertificates();
        var environment = UserEnvironment.WithoutProgram();
        environment["NOMAD_CACERT"] = certificates.RootFile;
        environment["NOMAD_CLIENT_CERT"] = certificates.LeafFile;
        environment["NOMAD_CLIENT_KEY"] = certificates.LeafKeyFile;

        var (_, output) = await RunAsync(environment, ExecWith(certificates));

        AssertFailures(output);
    }

    protected async Task RunUnderExecWithGeneratedCertificatesAsync()
    {
        string[] exec = [.. _directory.Program, "exec", "--Http:Tls:Directory", "certs", "--Http:Tls:VerifyClient", "true", "--"];

        var (_, output) = await RunAsync(UserEnvironment.WithoutProgram(), exec);

        AssertFailures(output);
    }

    protected async Task RunUnderExecWithAServerNameAndACaFolderAsync()
    {
        using var pki = new TestPki();
        await WriteAsync("authorities/nested/ca", await File.ReadAllTextAsync(pki.File("middle")));
        var environment = UserEnvironment.WithoutProgram();
        environment["NOMAD_CAPATH"] = Path.Combine(Folder, "authorities");
        environment["NOMAD_TLS_SERVER_NAME"] = "server.global.nomad";
        string[] exec =
            [.. _directory.Program, "exec", "--Http:Tls:CertFile", pki.File("named"), "--Http:Tls:KeyFile", pki.KeyFile("named"), "--"];

        var (_, output) = await RunAsync(environment, exec);

        AssertFailures(output);
    }

    protected async Task RunUnderExecWithoutCertificatesAsync()
    {
        using var certificates = new TestCertificates();

        var (code, output) = await RunAsync(UserEnvironment.WithProgram(), ExecWith(certificates));

        Assert.Equal(1, code);
        Assert.Matches("cannot use the NomadNodes server at https:.*certificate", output);
    }

    protected async Task RunWithoutTheControlTokenAsync()
    {
        await using var server = await TestServer.StartAsync(settings => settings with { Control = settings.Control with { Token = "t" } });
        var environment = UserEnvironment.WithProgram();
        environment["NOMAD_ADDR"] = server.Address.ToString();

        var (code, output) = await RunAsync(environment);

        Assert.Equal(1, code);
        Assert.Matches(@"X-Emulator-Token is missing.*\s+A control token belongs in NOMAD_EMULATOR_TOKEN", output);
    }

    protected async Task RunWithoutTheProgramAsync()
    {
        var (code, output) = await RunAsync(UserEnvironment.WithoutProgram());

        Assert.Equal(1, code);
        Assert.Contains("nomadnodes is not on the PATH: install ", output, StringComparison.Ordinal);
    }

    protected async Task RunWithAnOldProgramAsync()
    {
        await WriteAsync("old/nomadnodes", "#!/bin/sh\necho 'Nomad v2.0.6-dev'\necho 'NomadNodes v0.17.1'\n");
        await Command.RunAsync(Folder, [], "chmod", "+x", "old/nomadnodes");
        var environment = UserEnvironment.WithoutProgram();
        environment["PATH"] = Path.Combine(Folder, "old") + Path.PathSeparator + environment["PATH"];

        var (code, output) = await RunAsync(environment);

        Assert.Equal(1, code);
        Assert.Contains("old/nomadnodes is too old for this fixture: install ", output, StringComparison.Ordinal);
    }

    protected async Task RunWithAnOldServerAsync()
    {
        await using var old = await StartMockAsync(context => context.Response.WriteAsync("""{"Status": "ok", "Version": "0.17.1"}"""));
        var environment = UserEnvironment.WithProgram();
        environment["NOMAD_ADDR"] = old.Urls.Single();

        var (code, output) = await RunAsync(environment);

        Assert.Equal(1, code);
        Assert.Contains($"server at {old.Urls.Single()} is too old for this fixture: install ", output, StringComparison.Ordinal);
    }

    protected Task RunWithAServerInAContainerAsync() => ServerInContainer.AssertThatFixtureNamesTheCauseAsync(address =>
    {
        var environment = UserEnvironment.WithoutProgram();
        environment["NOMAD_EMULATOR_ADDR"] = address;
        return RunAsync(environment);
    });

    protected async Task RunWithAWrongSettingAsync()
    {
        var environment = UserEnvironment.WithProgram();
        environment["NOMADNODES_Clock__Mode"] = "sundial";

        var (code, output) = await RunAsync(environment);

        Assert.Equal(1, code);
        Assert.Contains("nomadnodes has not started", output, StringComparison.Ordinal);
        Assert.Contains("'sundial'", output, StringComparison.Ordinal);
    }

    private string[] ExecWith(TestCertificates certificates) =>
    [
        .. _directory.Program, "exec", "--Control:Token", "control", "--Http:Tls:VerifyClient", "true",
        "--Http:Tls:CertFile", certificates.LeafFile, "--Http:Tls:KeyFile", certificates.LeafKeyFile,
        "--Http:Tls:CaFile", certificates.RootFile, "--",
    ];

    private void AssertFailures(string output)
    {
        AssertVerdicts(output);
        TestRunnerOutput.ShouldHaveNoSkips(output);
        Assert.Contains("Did you mean per_page?", output, StringComparison.Ordinal);
        Assert.Matches(@"no hints, but found 1:\s+(E\s+)?unread-page", output);
        Assert.Contains("no drain has completed", output, StringComparison.Ordinal);
        Assert.Matches(@"If it sleeps, give it.*If it never ends, (use nomad\.start|see the guide docs/test-a-watcher\.md)", output);
        Assert.Matches("(?s)Explanation of NomadNodes.*the condition was set: follower.*GET /v1/node/pool/missing", output);
    }

    private static bool Accepts(Uri address)
    {
        try
        {
            using var client = new TcpClient(address.Host, address.Port);
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }

    protected static Task<WebApplication> StartMockAsync(ConcurrentQueue<string> requests) => StartMockAsync(context =>
    {
        requests.Enqueue($"{context.Request.Method} {context.Request.Path}, token '{context.Request.Headers["X-Nomad-Token"]}'");
        context.Response.StatusCode = StatusCodes.Status404NotFound;
        return Task.CompletedTask;
    });

    internal static async Task<WebApplication> StartMockAsync(RequestDelegate respond)
    {
        var builder = NomadHost.CreateBuilder();
        builder.WebHost.UseKestrelCore().UseUrls("http://127.0.0.1:0");
        var app = builder.Build();
        app.Run(respond);
        await app.StartAsync();
        return app;
    }
}
