using NomadNodes.Tests.Http;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Processes;

[Trait("Level", "Landing")]
public sealed class ExecEnvironmentTests : IDisposable
{
    private readonly AgentDirectory _directory = new();

    public void Dispose() => _directory.Dispose();

    [ToolsFact("sh")]
    public async Task VariablesOfAnotherCluster_AreRemoved_AndNamed()
    {
        string[] names =
        [
            "NOMAD_CACERT", "NOMAD_CAPATH", "NOMAD_CLIENT_CERT", "NOMAD_CLIENT_KEY", "NOMAD_HTTP_AUTH", "NOMAD_NAMESPACE",
            "NOMAD_SKIP_VERIFY", "NOMAD_TLS_SERVER_NAME", "NOMAD_TOKEN",
        ];
        foreach (var name in names.Append("NOMAD_REGION"))
        {
            _directory.Environment[name] = "inherited";
        }

        var (variables, errors) = await ReadVariablesAsync("--Agent:Region", "eu");

        Assert.Contains("NOMAD_REGION=eu", variables);
        Assert.DoesNotContain(variables, variable => variable.EndsWith("=inherited", StringComparison.Ordinal));
        Assert.StartsWith(
            $"nomadnodes: note: The command does not get these variables of another cluster: {string.Join(", ", names)}.\n",
            errors,
            StringComparison.Ordinal);
    }

    [ToolsFact("sh")]
    public async Task NamespaceOfTheSeed_AndVariablesForTheServersTls_Stay()
    {
        using var certificates = new TestCertificates();
        await File.WriteAllTextAsync(Path.Combine(_directory.Path, "seed.json"), """{"Namespaces": [{"Name": "team-a"}]}""");
        _directory.Environment["NOMAD_NAMESPACE"] = "team-a";
        _directory.Environment["NOMAD_CACERT"] = certificates.RootFile;

        var (variables, errors) = await ReadVariablesAsync(
            "--Seed", "seed.json", "--Http:Tls:CertFile", certificates.LeafFile, "--Http:Tls:KeyFile", certificates.LeafKeyFile);

        Assert.Contains("NOMAD_NAMESPACE=team-a", variables);
        Assert.Contains($"NOMAD_CACERT={certificates.RootFile}", variables);
        Assert.DoesNotContain("another cluster", errors, StringComparison.Ordinal);
    }

    [ToolsTheory("sh")]
    [InlineData("", "", "127.0.0.1", "127.0.0.1")]
    [InlineData("", "nomad.example", "nomad.example,127.0.0.1", "nomad.example,127.0.0.1")]
    [InlineData("*", "nomad.example", "*", "nomad.example,127.0.0.1")]
    public async Task Server_IsAppendedToNoProxy(string lower, string upper, string expectedLower, string expectedUpper)
    {
        _directory.Environment["no_proxy"] = lower;
        _directory.Environment["NO_PROXY"] = upper;

        var (variables, _) = await ReadVariablesAsync("--Seed", "empty");

        Assert.Contains($"no_proxy={expectedLower}", variables);
        Assert.Contains($"NO_PROXY={expectedUpper}", variables);
    }

    private async Task<(string[] Variables, string Errors)> ReadVariablesAsync(params string[] settings)
    {
        var (code, output, errors) = await AgentProcess.RunAsync(
            _directory, ["exec", .. settings, "--", "sh", "-c", "env | grep -iE '^(NOMAD_|no_proxy=)'"]);
        Assert.True(code == 0, errors);
        return (output.Split('\n'), errors);
    }
}
