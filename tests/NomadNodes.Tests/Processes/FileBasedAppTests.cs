using System.Net;
using System.Text.Json.Nodes;
using NomadNodes.Tests.Documents;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Processes;

/// <summary>
/// The server with the runtime's switches of <c>dotnet run app.cs</c>: no default resolver for JSON, and no dynamic code.
/// build/package-check.sh runs a real program of this kind.
/// </summary>
[Trait("Level", "Release")]
public sealed class FileBasedAppTests : IDisposable
{
    private readonly AgentDirectory _directory = new();

    public FileBasedAppTests()
    {
        var configuration = JsonNode.Parse(File.ReadAllText(Path.Combine(TestedProgram.Folder, "nomadnodes.runtimeconfig.json")))!;
        var switches = configuration["runtimeOptions"]!["configProperties"]!;
        switches["System.Text.Json.JsonSerializer.IsReflectionEnabledByDefault"] = false;
        switches["System.Runtime.CompilerServices.RuntimeFeature.IsDynamicCodeSupported"] = false;
        var file = Path.Combine(_directory.Path, "app.runtimeconfig.json");
        File.WriteAllText(file, configuration.ToJsonString());
        _directory.Program = [TestedProgram.Dotnet, "exec", "--runtimeconfig", file, Path.Combine(TestedProgram.Folder, "nomadnodes.dll")];
    }

    [Theory]
    [MemberData(nameof(RequestFileTests.Files), MemberType = typeof(RequestFileTests))]
    public async Task ExamplesOfEachRoute_HaveTheStatusOfAnOrdinaryProgram(string name)
    {
        var text = (await File.ReadAllTextAsync(Repository.PathOf("requests", name))).ReplaceLineEndings("\n");
        string[] args = ["--Data:Directory=", $"--Acl:Enabled={text.Contains("--Acl:Enabled true", StringComparison.Ordinal)}"];
        using var ordinary = new AgentDirectory();

        Assert.Equal(await SendAsync(ordinary, args, text), await SendAsync(_directory, args, text));
    }

    [Theory]
    [InlineData("seed.json", """{"NodePools": [{"Name": "gpu"}], "Nodes": [{"Name": "a", "NodePool": "gpu"}]}""")]
    [InlineData("saved.json", """[{"Name": "gpu", "Description": "", "Meta": null, "SchedulerConfiguration": null}]""")]
    [InlineData("pools.hcl", "node_pool \"gpu\" {\n  node_identity_ttl = \"1h\"\n  meta {\n    a = 1\n  }\n}")]
    public async Task Seed_IsLoaded(string file, string content)
    {
        await File.WriteAllTextAsync(Path.Combine(_directory.Path, file), content);

        using var agent = await AgentProcess.StartAsync(_directory, "--Data:Directory=", "--Seed", file);

        using var client = agent.CreateClient();
        Assert.Contains("gpu", await client.GetStringAsync("/v1/node/pools"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task DocumentOfSwagger_IsServed()
    {
        using var agent = await AgentProcess.StartAsync(_directory, "--Data:Directory=");
        using var client = agent.CreateClient();

        using var response = await client.GetAsync("/swagger/page.json");

        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
    }

    [Fact]
    public async Task DataDirectory_IsAnError_WithTheLineOfTheManual()
    {
        const string Line = "#:property PublishAot=false";

        var (code, _, errors) = await AgentProcess.RunAsync(_directory);

        Assert.Equal(1, code);
        Assert.Contains(Line, errors, StringComparison.Ordinal);
        Assert.Contains(Line, await File.ReadAllTextAsync(Repository.PathOf("docs", "testing.md")), StringComparison.Ordinal);
        Assert.False(Directory.Exists(_directory.Data));
    }

    public void Dispose() => _directory.Dispose();

    private static async Task<List<(string Title, int Status)>> SendAsync(AgentDirectory directory, string[] args, string examples)
    {
        using var agent = await AgentProcess.StartAsync(directory, args);
        using var client = agent.CreateClient();
        return await new RequestFile(examples, RequestFileTests.Overrides).SendAsync(client).ToListAsync();
    }
}
