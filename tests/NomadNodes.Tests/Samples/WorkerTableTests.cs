using System.Text.RegularExpressions;
using NomadNodes.Tests.Processes;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Samples;

/// <summary>
/// Sweeps right and wrong workers in Python and Go, with the options that the guide advises. Each worker must start exactly one backup.
/// The variable STYLE gives it its bug and its kind of pause.
/// </summary>
[Trait("Suite", "Full")]
public sealed class WorkerTableTests
{
    private const string Job = """
        {"Job": {"ID": "backup", "Type": "batch", "ParameterizedJob": {},
                 "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker"}]}]}}
        """;

    private const string Python = $$"""
        import itertools, os, time
        from urllib.request import ProxyHandler, build_opener

        STYLE = os.environ["STYLE"]

        def test_backup(nomad):
            def work():
                url = nomad.address + "/v1/job/backup/dispatch" + ("" if "repeats" in STYLE else "?idempotency_token=monday")
                for tries in itertools.count(1):
                    try:
                        return build_opener(ProxyHandler({})).open(url, b"{}", timeout=10 if "real" in STYLE else 100).close()
                    except OSError:
                        if "gives-up" in STYLE and tries == 3:
                            raise
                    time.sleep(2) if "real" in STYLE else nomad.sleep(25)

            nomad.call("PUT", "/v1/jobs", {{Job}})
            nomad.run(work)
            assert len(nomad.call("GET", "/v1/jobs")) == 2
        """;

    private const string Go = $$"""
        package backup

        import ("context"; "encoding/json"; "errors"; "net/http"; "os"; "strings"; "testing"; "time"; "backup/nomadtest")

        func has(style string) bool { return strings.Contains(os.Getenv("STYLE"), style) }

        func TestBackup(t *testing.T) {
            nomad := nomadtest.New(t)
            nomad.Call("PUT", "/v1/jobs", json.RawMessage(`{{Job}}`), nil)
            nomad.Run(func(ctx context.Context) error {
                client, url := http.Client{}, nomad.Address+"/v1/job/backup/dispatch"
                if has("real") { client.Timeout = 10 * time.Second }
                if !has("repeats") { url += "?idempotency_token=monday" }
                for tries := 1; !has("gives-up") || tries <= 3; tries++ {
                    if response, err := client.Post(url, "", strings.NewReader("{}")); err == nil && response.StatusCode == 200 {
                        return nil
                    }
                    if has("real") { time.Sleep(2 * time.Second) } else { nomad.Sleep(ctx, 25*time.Second) }
                }
                return errors.New("three tries")
            })
            var jobs []any
            if nomad.Call("GET", "/v1/jobs", nil, &jobs); len(jobs) != 2 { t.Fatal(len(jobs)) }
        }
        """;

    private static readonly Row[] OnTheClock = [new("right", "errors,lost", Failed: ""), new("repeats", "lost", Failed: "lost")];

    private static readonly Row[] InRealTime =
    [
        new("real", "errors", Failed: ""),
        new("real", "slow,election", Failed: ""),
        new("real repeats", "slow", Failed: "slow"),
        new("real gives-up", "error,errors", Failed: "errors"),
    ];

    [ToolsFact("pytest", "go", "env")]
    public async Task OnlyTheWrongWorkersFail()
    {
        using var directory = new AgentDirectory();
        Directory.CreateDirectory(Path.Combine(directory.Path, "nomadtest"));
        File.Copy(Repository.PathOf("samples/go/nomadtest/nomadtest.go"), Path.Combine(directory.Path, "nomadtest", "nomadtest.go"));
        File.Copy(Repository.PathOf("samples/python/conftest.py"), Path.Combine(directory.Path, "conftest.py"));
        await File.WriteAllTextAsync(Path.Combine(directory.Path, "test_backup.py"), Python);
        await File.WriteAllTextAsync(Path.Combine(directory.Path, "backup_test.go"), Go);
        await File.WriteAllTextAsync(Path.Combine(directory.Path, "go.mod"), "module backup\n\ngo 1.19\n");
        var build = await RunAsync(directory, "go", "test", "-c", "-vet=off", "-o", "backup.exe");
        Assert.True(build.Code == 0, build.Output);

        // The rows in real time mostly wait, so they run together.
        Row[][] groups = [.. OnTheClock.Chunk(1), FullSuite.IsOn ? InRealTime : []];
        foreach (var rows in groups)
        {
            await Task.WhenAll(rows.SelectMany(_ => new[] { "pytest", "./backup.exe" }, (row, test) => SweepAsync(directory, row, test)));
        }
    }

    private static async Task SweepAsync(AgentDirectory directory, Row row, string test)
    {
        string[] time = InRealTime.Contains(row) ? ["--real-time"] : [];
        string[] options = ["--sweep", "--require-all", .. time, "--failures", row.Swept, "--Seed", "empty"];

        var (code, output) = await RunAsync(directory, [.. directory.Program, "exec", .. options, "--", "env", $"STYLE={row.Style}", test]);

        var failed = Regex.Match(output, @"1 run failed:\s+WRITE \S+#1:(\S+)\s+Injected").Groups[1].Value;
        Assert.True(failed == row.Failed && (code == 0) == (failed.Length == 0), $"{test}, {row}:\n{output}");
    }

    private static Task<(int Code, string Output)> RunAsync(AgentDirectory directory, params string[] command) =>
        SampleRun.RunAsync(SampleRun.TestRunnerLimit, directory.Path, UserEnvironment.WithProgram(), command);

    private sealed record Row(string Style, string Swept, string Failed);
}
