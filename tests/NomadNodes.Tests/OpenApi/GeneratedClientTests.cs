using NomadNodes.Model;
using NomadNodes.Tests.Processes;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.OpenApi;

/// <summary>NSwag's default client is strict: it throws for a missing member, and for a null that the document does not name.</summary>
[Trait("Level", "Release")]
public sealed class GeneratedClientTests : IDisposable
{
    private const int EndpointsOfNodesAndPools = 14;

    // It is outside of the repository, whose build settings are not for generated code.
    private readonly DirectoryInfo _project = Directory.CreateTempSubdirectory("nomadnodes-client-");

    public void Dispose() => _project.Delete(recursive: true);

    [Fact]
    public async Task DefaultClient_CallsEachEndpointOfNodesAndPools_InEachVersion()
    {
        var tools = Repository.PathOf("tests", "clients", "generated", ".config", "dotnet-tools.json");
        foreach (var file in Directory.GetFiles(Repository.PathOf("tests", "clients", "nswag-defaults")).Append(tools))
        {
            File.Copy(file, Path.Combine(_project.FullName, Path.GetFileName(file)));
        }

        await DotnetAsync("tool", "restore");
        await DotnetAsync("nswag", "openapi2csclient", $"/input:{CheckedInDocument.Path}", "/output:Client.cs");
        await DotnetAsync("build", "-o", "out", "--disable-build-servers", "-v", "quiet", "-clp:ErrorsOnly");

        foreach (var version in EmulatedVersion.Names)
        {
            await using var server = await TestServer.StartAsync(settings => settings with { Seed = "demo", NomadVersion = version });

            var called = await DotnetAsync(Path.Combine("out", "Calls.dll"), server.Address.ToString());

            var operations = called.Split('\n').Where(name => name.Contains("Node", StringComparison.Ordinal)).Distinct();
            Assert.Equal(EndpointsOfNodesAndPools, operations.Count());
        }
    }

    private async Task<string> DotnetAsync(params string[] arguments)
    {
        var (code, output) =
            await Command.RunAsync(Command.TestRunnerLimit, _project.FullName, [], [TestedProgram.Dotnet, .. arguments]);
        Assert.True(code == 0, $"dotnet {string.Join(' ', arguments)}:\n{output}");
        return output;
    }
}
