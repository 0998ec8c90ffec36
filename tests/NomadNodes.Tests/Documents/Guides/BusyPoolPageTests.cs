using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Documents.Guides;

/// <summary>Runs the Python and Go tests of docs/busy-pool.md.</summary>
[Trait("Level", "Landing")]
public sealed class BusyPoolPageTests
{
    private const string Pytest = "pytest -p pytest_nomadnodes";

    [ToolsTheory("pytest")]
    [MemberData(nameof(BusyPoolPage.Services), MemberType = typeof(BusyPoolPage))]
    public Task PythonTest_PassesOnlyTheCorrectService(string service)
    {
        var run = BusyPoolPage.RunOf(Pytest, "python", "retirer.py", service);
        return GuideShell.FollowAsync([run], run.Failure is null ? "1 passed" : "1 failed");
    }

    [ToolsFact("pytest")]
    public Task PythonTest_FindsAFieldThatLinuxServersOmit()
    {
        var run = BusyPoolPage.RunOf(Pytest, "python", "retirer.py", "correct")
            .With("retirer.py", "node[\"NodeClass\"]", "node[\"NodeResources\"] or node[\"NodeClass\"]");
        return GuideShell.FollowAsync([run with { Failure = "KeyError: 'NodeResources'" }], "1 failed");
    }

    /// <summary>A whole sweep takes minutes, so this one has a single run.</summary>
    [ToolsFact("sh", "pytest")]
    [Trait("Level", "Release")]
    public async Task PythonTest_CanBeSwept()
    {
        var command = CodeBlock.AllOf(BusyPoolPage.Path, "bash").Single().Text
            .Replace(" -- ", " --sweep-only 'WRITE /v1/node/:id/drain#2:no-quorum' -- ", StringComparison.Ordinal);
        using var terminal = new Terminal();
        terminal.Directory.Environment["PYTEST_ADDOPTS"] = "-p pytest_nomadnodes";
        var run = BusyPoolPage.RunOf(command, "python", "retirer.py", "correct").With("test_busy_pool.py", "75s", "135s");
        foreach (var (name, content) in run.Files)
        {
            await terminal.SaveAsync(name, content);
        }

        Assert.Contains("The sweep has passed.", await terminal.RunAsync(command), StringComparison.Ordinal);
    }

    [NewGoTheory]
    [MemberData(nameof(BusyPoolPage.Services), MemberType = typeof(BusyPoolPage))]
    public Task GoTest_PassesOnlyTheCorrectService(string service)
    {
        var run = BusyPoolPage.RunOf(Guide.RunsOf("go.md")[0].Command, "go", "retirer.go", service);
        return GuideShell.FollowAsync([run], run.Failure is null ? "ok " : "--- FAIL");
    }
}
