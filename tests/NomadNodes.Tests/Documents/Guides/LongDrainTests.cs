using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Documents.Guides;

/// <summary>Runs the finished code of the guides for Python and Go through a drain that waits over ten minutes for batch work.</summary>
[Trait("Level", "Release")]
public sealed class LongDrainTests
{
    private const string PythonBatch = """task = {"Name": "t", "Driver": "docker", "Config": {"image": "report", "run_for": "15m"}}; """
        + """nomad.run_job("report", 1, Type="batch", TaskGroups=[{"Name": "g", "Tasks": [task]}])""";

    private const string GoBatch = """
        task := nomadtest.Object{"Name": "t", "Driver": "docker", "Config": nomadtest.Object{"image": "report", "run_for": "15m"}}
        group := nomadtest.Object{"Name": "g", "Tasks": []any{task}}
        nomad.RunJobWith("report", 1, nomadtest.Object{"Type": "batch", "TaskGroups": []any{group}})
        """;

    /// <summary>The first run waits for only ten minutes. Its failure shows that the drain is long.</summary>
    [ToolsTheory("pytest")]
    [InlineData("test_maintenance.py", "maintenance.py", "+ 1800", "The node still drains.")]
    [InlineData("test_reaper.py", "test_reaper.py", "at_most=600", "TimeoutError")]
    public Task Python_Survives(string test, string fileOfLimit, string limit, string timeout)
    {
        const string Service = """nomad.run_job("web", 2)""";
        var run = Guide.RunsOf("python.md")[^1].With(test, Service, $"{Service}; {PythonBatch}") with
        {
            Command = $"pytest {test} --deselect {test}::test_drain_without_room_times_out",
        };

        return GuideShell.FollowAsync([Within(600) with { Failure = timeout }, Within(1800)], "1 passed");

        GuideRun Within(int seconds) => run.With(fileOfLimit, limit, $"{limit.TrimEnd("0123456789".ToCharArray())}{seconds}");
    }

    /// <inheritdoc cref="Python_Survives"/>
    [NewGoFact]
    public Task Go_Survives()
    {
        const string Spare = """nomad.AddNodes(nil, "new")""";
        var runs = Guide.RunsOf("go.md");
        var finished = runs.First(run => run.Files.ContainsKey("wait_test.go")).With("drain_test.go", Spare, $"{GoBatch}\n{Spare}");

        return GuideShell.FollowAsync(
            [
                finished with { Command = runs[0].Command, Failure = "The condition is still false after 10m0s." },
                finished.With("drain_test.go", "10*time.Minute", "30*time.Minute"),
            ],
            "ok ");
    }

    /// <summary>The service ends each stream after ten minutes, so it must also resume one.</summary>
    [NewGoFact]
    public Task Watcher_Survives()
    {
        var runs = Guide.RunsOf("test-a-watcher.md");
        var run = runs[^1]
            .With("directory_test.go", """nomad.AddNodes(nil, "a", "b")""", $"""
                node := nomad.AddNodes(nil, "a")[0]
                {GoBatch}
                """)
            .With("directory_test.go", """nomad.Call("DELETE", "/v1/job/old", nil, nil)""", """
                nomad.AddNodes(nil, "b")
                nomad.Call("POST", "/v1/node/"+node+"/drain", nomadtest.Object{"DrainSpec": nomadtest.Object{"Deadline": time.Hour}}, nil)
                time.Sleep(10 * time.Minute)
                compare(t, nomad, directory)
                if nomad.Try(t.Context(), "GET", "/_emulator/history/check/drained-without-force", nil, nil) == nil {
                    t.Error("The drain is already complete.")
                }
                defer nomad.Check("drained-without-force")
                """);

        return GuideShell.FollowAsync([run with { Command = runs[0].Command }], "ok ");
    }
}
