using System.Globalization;
using NomadNodes.Tests.Processes;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Samples;

/// <summary>
/// The steps of the GitHub Actions workflow, run as its runner runs them, in a workspace with a checkout and the published server.
/// </summary>
[Trait("Level", "Landing")]
public sealed class WorkflowSampleTests : IDisposable
{
    private const string Build = "Build the server";
    private const string Stop = "Stop the server";

    private static readonly string Workflow = Repository.PathOf("samples", "github-actions", "integration-tests.yml");
    private static readonly IReadOnlyDictionary<string, string> Steps = WorkflowSteps.Read(Workflow);

    private readonly DirectoryInfo _workspace = Directory.CreateTempSubdirectory("nomadnodes-workflow-");
    private readonly DirectoryInfo _temp = Directory.CreateTempSubdirectory("nomadnodes-runner-");
    private readonly int _port = FreePorts.Take(1)[0];

    public WorkflowSampleTests()
    {
        Directory.CreateSymbolicLink(Path.Combine(_workspace.FullName, "nomadnodes"), Repository.Root);
        Directory.CreateSymbolicLink(Path.Combine(_temp.FullName, "nomadnodes-server"), TestedProgram.Folder);
    }

    [ToolsFact("bash", "curl", "timeout")]
    public async Task Steps_Pass()
    {
        var outcomes = new List<(string Step, int Code, string Output)>();
        try
        {
            foreach (var step in Steps.Keys.Where(step => step is not (Build or Stop)))
            {
                outcomes.Add(await RunAsync(step));
            }
        }
        finally
        {
            outcomes.Add(await RunAsync(Stop));
        }

        Assert.All(outcomes, outcome => Assert.True(outcome.Code == 0, $"{outcome.Step}: {outcome.Output}"));
        Assert.Contains(outcomes, outcome => outcome.Output.Contains("ok: a node that is not there is an error", StringComparison.Ordinal));
        Assert.Contains(
            outcomes,
            outcome => outcome.Output.Contains(
                string.Create(CultureInfo.InvariantCulture, $"answers at http://127.0.0.1:{_port}\n"),
                StringComparison.Ordinal));
        Assert.Empty(_workspace.EnumerateFileSystemInfos());
    }

    /// <summary><see cref="TestedProgram"/> stands in for this step.</summary>
    [Fact]
    public void Server_IsBuiltInItsCheckout_WithItsSdk()
    {
        var workflow = File.ReadAllText(Workflow);

        Assert.Equal("dotnet publish src/NomadNodes.Agent -c Release -p:StrictBuild=false -o ../nomadnodes-server", Steps[Build]);
        Assert.Matches(Build + @"\s+working-directory: \$\{\{ runner.temp }}/nomadnodes\s", workflow);
        Assert.Contains("path: ${{ runner.temp }}/nomadnodes-server", workflow, StringComparison.Ordinal);
        Assert.Contains("dotnet-version: 11.0.x", workflow, StringComparison.Ordinal);
    }

    public void Dispose()
    {
        _workspace.Delete(recursive: true);
        _temp.Delete(recursive: true);
    }

    /// <summary>Uses a free port, because other tests run on the same machine.</summary>
    private async Task<(string Step, int Code, string Output)> RunAsync(string step)
    {
        var environment = new Dictionary<string, string>(TestedProgram.RuntimeEnvironment)
        {
            ["NOMAD_ADDR"] = OnTestPort("http://127.0.0.1:4646"),
            ["RUNNER_TEMP"] = _temp.FullName,
        };
        var (code, output) = await Command.RunAsync(
            _workspace.FullName, environment, "bash", "-e", "-o", "pipefail", "-c", OnTestPort(Steps[step]));
        return (step, code, output);
    }

    private string OnTestPort(string text) => text.Replace("4646", _port.ToString(CultureInfo.InvariantCulture), StringComparison.Ordinal);
}
