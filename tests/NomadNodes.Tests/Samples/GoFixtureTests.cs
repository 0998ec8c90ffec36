using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Samples;

public sealed class GoFixtureTests : LanguageFixtureTests
{
    private const string Tests = """
        package nomadtest

        import ("context"; "net/http"; "os"; "testing")

        func get(nomad *Cluster, path string) {
            request, _ := http.NewRequest("GET", nomad.Address+path, nil)
            request.Header.Set("X-Nomad-Token", nomad.Token)
            http.DefaultClient.Do(request)
        }

        func TestWarning(t *testing.T) {
            get(New(t), "/v1/nodes?per-page=1")
        }

        func TestHint(t *testing.T) {
            t.Parallel()
            nomad := New(t)
            nomad.AddNodes(nil, "a", "b", "c")
            for i := 0; i < 3; i++ {
                get(nomad, "/v1/nodes?per_page=2")
            }
        }

        func TestAllowed(t *testing.T) {
            t.Parallel()
            nomad := New(t)
            nomad.Allow("ignored-parameter")
            get(nomad, "/v1/nodes?per-page=1")
        }

        func TestEnvironment(t *testing.T) {
            t.Parallel()
            New(t).Call("GET", "/v1/nodes", nil, nil)
            os.WriteFile("server", []byte(serverAddress), 0o600)
            if _, err := http.Get(os.Getenv("NOMAD_ADDR")); err == nil || os.Getenv("NOMAD_TOKEN")+os.Getenv("NOMAD_REGION") != "" {
                t.Fatal("the environment has a cluster")
            }
        }

        func TestCheck(t *testing.T) {
            t.Parallel()
            nomad := New(t)
            nomad.Call("PUT", "/_emulator/condition", Object{"Follower": true}, nil)
            get(nomad, "/v1/node/pool/missing")
            nomad.Check("drained-without-force")
        }

        func TestTimeout(t *testing.T) {
            t.Parallel()
            nomad := New(t)
            nomad.Timeout = 0
            nomad.Run(func(ctx context.Context) error { <-ctx.Done(); return nil })
        }
        """;

    [ToolsFact("go")]
    public Task RealCluster_GetsOnlyAHealthCheck_AndAServerIsStartedAndEnded() => RunBesideARealClusterAsync();

    [ToolsFact("go")]
    public Task ServerWithAcls_IsUsed_WithAClusterForEachTest() => RunWithAServerAsync();

    [ToolsFact("go")]
    public Task MissingProgram_SaysHowToGetIt() => RunWithoutTheProgramAsync();

    [ToolsFact("go")]
    public Task FailedStart_ShowsItsReason() => RunWithAWrongSettingAsync();

    protected override async Task<(int Code, string Output)> RunAsync(Dictionary<string, string> environment)
    {
        File.Copy(Repository.PathOf("samples", "go", "nomadtest", "nomadtest.go"), Path.Combine(Folder, "nomadtest.go"));
        await File.WriteAllTextAsync(Path.Combine(Folder, "fixture_test.go"), Tests);
        return await SampleRun.RunAsync(
            SampleRun.TestRunnerLimit, Folder, environment, "go", "test", "-count=1", "-v", "-vet=off", "nomadtest.go", "fixture_test.go");
    }

    protected override void AssertVerdicts(string output)
    {
        string[] verdicts =
            ["FAIL: TestWarning", "FAIL: TestHint", "PASS: TestAllowed", "PASS: TestEnvironment", "FAIL: TestCheck", "FAIL: TestTimeout"];
        Assert.True(verdicts.All(verdict => output.Contains(verdict, StringComparison.Ordinal)), output);
    }
}
