using NomadNodes.Http;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Processes;

/// <summary>Runs <c>exec</c> with the setting Http:Tls:Directory.</summary>
[Trait("Level", "Landing")]
public sealed class ExecTlsTests : IDisposable
{
    private const string PrintVariables = "env | grep -E '^NOMAD_(CA|CLIENT|TLS|SKIP)' | sort";
    private const string Curl = "curl -fsS --cacert \"$NOMAD_CACERT\" --cert \"$NOMAD_CLIENT_CERT\" --key \"$NOMAD_CLIENT_KEY\"";

    private static readonly string[] VerifyClient = ["--Http:Tls:VerifyClient", "true"];

    private readonly AgentDirectory _directory = new();

    private TlsFolder Files => new(Path.Combine(_directory.Path, "certs"), "global");

    public void Dispose() => _directory.Dispose();

    [ToolsFact("sh", "curl")]
    public async Task Command_GetsTheFilesOfTheFolder_InPlaceOfTheUsersVariables()
    {
        foreach (var name in new[] { "CACERT", "CAPATH", "CLIENT_CERT", "CLIENT_KEY", "TLS_SERVER_NAME", "SKIP_VERIFY" })
        {
            _directory.Environment[$"NOMAD_{name}"] = "inherited";
        }

        var (code, output, errors) = await ExecAsync($"cd / && {PrintVariables} && {Curl} $NOMAD_ADDR/v1/status/leader", VerifyClient);

        Assert.True(code == 0, errors);
        Assert.Matches("^NOMAD_CACERT=.+\nNOMAD_CLIENT_CERT=.+\nNOMAD_CLIENT_KEY=.+\n\"127.0.0.1:4647\"", output);
        Assert.Contains("another cluster: NOMAD_CAPATH, NOMAD_SKIP_VERIFY, NOMAD_TLS_SERVER_NAME.", errors, StringComparison.Ordinal);
    }

    [ToolsFact(Needs.AllLoopbackAddresses, "sh")]
    public async Task Command_GetsTheServersName_AtAnotherAddress()
    {
        var (_, output, _) = await ExecAsync(PrintVariables, "--Http:Address", "127.0.0.2", "--Agent:Region", "eu");

        Assert.Contains("NOMAD_TLS_SERVER_NAME=server.eu.nomad", output.Split('\n'));
    }

    [ToolsFact("sh")]
    public async Task FolderWithoutAClientsKey_GivesOnlyTheCa_OrIsRefusedWithVerifyClient()
    {
        EmptyFolder.Fill(Files.Folder, () => NewCertificates.Create(Files));
        File.Delete(Files.ClientKeyFile);
        _directory.Environment["NOMAD_CLIENT_CERT"] = "inherited";

        var (_, variables, _) = await ExecAsync(PrintVariables);
        var (code, output, errors) = await ExecAsync("echo started", VerifyClient);

        Assert.Matches(@"^NOMAD_CACERT=.+nomad-agent-ca\.pem\n$", variables);
        Assert.Equal((1, ""), (code, output));
        Assert.Contains("Http:Tls:Directory: 'certs' lacks global-cli-nomad-key.pem.", errors, StringComparison.Ordinal);
    }

    [ToolsFact("sh", "curl")]
    public async Task ParallelSweep_PassesAScriptThatRetries()
    {
        const string Script = $"for path in nodes jobs node/pools; do until {Curl} $NOMAD_ADDR/v1/$path; do sleep 5; done; done";

        var (code, _, errors) = await ExecAsync(Script, ["--script", "--sweep", "--parallel", "3", "--failures=error", .. VerifyClient]);

        Assert.True(code == 0, errors);
        Assert.Contains("0 failed, 3 passed", errors, StringComparison.Ordinal);
    }

    [ToolsFact("sh")]
    public async Task ProcessesThatStartAtOnce_GetTheSameFiles()
    {
        var runs = await Task.WhenAll(Enumerable.Range(0, 3).Select(_ => ExecAsync("cat certs/*.pem")));

        Assert.All(runs, run => Assert.True(run.Code == 0, run.Errors));
        Assert.Single(runs.Select(run => run.Output).Distinct());
        Assert.Equal(5, Directory.GetFileSystemEntries(Files.Folder).Length);
    }

    [Fact]
    public async Task FolderWithATilde_GetsANote()
    {
        var (_, _, errors) = await AgentProcess.RunAsync(
            _directory, ["exec", "--Http:Tls:Directory=~/x", "--", .. _directory.Program, "--version"]);

        Assert.StartsWith("Note: The directory of the certificates is '", errors, StringComparison.Ordinal);
    }

    private Task<(int Code, string Output, string Errors)> ExecAsync(string script, params string[] flags) =>
        AgentProcess.RunAsync(_directory, ["exec", "--Http:Tls:Directory", "certs", .. flags, "--", "sh", "-c", script]);
}
