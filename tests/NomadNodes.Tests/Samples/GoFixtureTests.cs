using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Samples;

[Trait("Suite", "Full")]
public sealed class GoFixtureTests : LanguageFixtureTests
{
    private const string Tests = """
        package nomadtest

        import ("context"; "io"; "net/http"; "net/http/httptest"; "os"; "os/exec"; "strings"; "testing"; "time")

        func get(nomad *Cluster, path string) {
            request, _ := http.NewRequest("GET", nomad.Address+path, nil)
            request.Header.Set("X-Nomad-Token", nomad.Token)
            client.Do(request)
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

        func TestBusyMachine(t *testing.T) {
            t.Parallel()
            for name, end := range map[string]func(*Cluster, string){
                "service terminates": func(c *Cluster, id string) { c.TerminateByService(context.Background(), id) },
                "service reboots": func(c *Cluster, id string) { c.RebootByService(context.Background(), id, nil) },
                "test terminates": (*Cluster).TerminateByTest,
                "test reboots": func(c *Cluster, id string) { c.RebootByTest(id, Object{"JoinAfter": "2m"}) },
            } {
                nomad, byService := New(t, Object{"Acl": false}), strings.HasPrefix(name, "service")
                id := nomad.AddNodes(nil, "a")[0]
                nomad.RunJob("web", 2)
                nomad.Allow("removed-while-running")
                if !byService {
                    client.Post(nomad.Address+"/v1/node/"+id+"/drain", "", strings.NewReader(`{"DrainSpec": {"Deadline": 3600000000000}}`))
                }
                end(nomad, id)
                if err := nomad.Try(context.Background(), "GET", "/_emulator/warnings/check", nil, nil); (err != nil) != byService {
                    t.Error(name, err)
                }
            }
        }

        func TestClutter(t *testing.T) {
            t.Parallel()
            nomad := New(t)
            nomad.AddNodes(nil, "a")
            nomad.RunJob("web", 1)
            for _, kind := range ClutterKinds {
                if added := nomad.AddClutter("default", kind); len(added.Nodes)+len(added.Jobs) == 0 {
                    t.Error(kind, added)
                }
            }
            if rest := nomad.AddClutter("default"); len(rest.Nodes)+len(rest.Jobs) > 0 || len(rest.Skipped) != len(ClutterKinds) {
                t.Error(rest)
            }
        }

        func TestExtraClutter(t *testing.T) {
            t.Parallel()
            nomad := New(t)
            own := nomad.AddNodes(Object{"NodeClass": "web"}, "a")[0]
            added := nomad.AddClutterLike("default", own, ClutterDown, ClutterOtherNamespace, ClutterPurgedNode)
            var node struct{ NodeClass string }
            if nomad.Call("GET", "/v1/node/"+added.Nodes[0].ID, nil, &node); node.NodeClass != "web" || len(added.Jobs) != 2 {
                t.Error(node, added)
            }
        }

        func TestRunEndsWithItsWorker(t *testing.T) {
            t.Parallel()
            nomad := New(t)
            // A goroutine of an earlier run still waits, so the clock could move.
            go nomad.Sleep(context.Background(), time.Hour)
            var before, after struct{ Waiting bool; Now time.Time }
            for !before.Waiting {
                nomad.Call("POST", "/_emulator/clock/step", Object{"By": "0s"}, &before)
            }
            // On a busy machine, the worker can take longer than the usual pause.
            nomad.firstPause = time.Minute
            nomad.Run(func(context.Context) error { time.Sleep(5 * time.Millisecond); return nil })
            if nomad.Call("GET", "/_emulator/clock", nil, &after); !after.Now.Equal(before.Now) {
                t.Error(before, after)
            }
        }

        func elapsed(nomad *Cluster) time.Duration {
            var clock struct{ Now time.Time }
            nomad.Try(context.Background(), "GET", "/_emulator/clock", nil, &clock)
            return clock.Now.Sub(time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC))
        }

        func TestHoldStopsTheClock(t *testing.T) {
            t.Parallel()
            nomad := New(t)
            first, second := nomad.Hold(), nomad.Hold()
            go nomad.Sleep(context.Background(), time.Hour)
            nomad.Run(func(ctx context.Context) error {
                first()
                first()
                time.Sleep(500 * time.Millisecond)
                if moved := elapsed(nomad); moved != 0 {
                    t.Error(moved)
                }
                second()
                return nomad.Sleep(ctx, time.Minute)
            })
        }

        func TestPauseAfterHold(t *testing.T) {
            // The milliseconds of a hold, and of its pause.
            for _, row := range [][2]time.Duration{{0, 50}, {300, 300}, {5000, 1000}} {
                h, before := holds{open: 1}, time.Now()
                h.end(row[0] * time.Millisecond)
                if end := h.stillUntil.Add(-row[1] * time.Millisecond); end.Before(before) || end.After(time.Now()) {
                    t.Error(row, h.stillUntil.Sub(before))
                }
            }
            if h := (holds{stillUntil: time.Now().Add(time.Hour)}); !h.unlessHeld(func() { t.Error("the clock has moved") }) {
                t.Error("the pause does not hold the clock")
            }
        }

        func TestSleepInHold(t *testing.T) {
            t.Parallel()
            nomad := New(t)
            nomad.Timeout = 200 * time.Millisecond
            defer nomad.Hold()()
            nomad.Run(func(ctx context.Context) error { return nomad.Sleep(ctx, time.Second) })
        }

        func TestWaitForThreads(t *testing.T) {
            t.Parallel()
            nomad := New(t)
            nomad.WaitForThreads = true
            go nomad.Sleep(context.Background(), time.Hour)
            nomad.Run(func(ctx context.Context) error {
                nomad.Sleep(ctx, 10*time.Second)
                woken := elapsed(nomad)
                // This work is longer than the usual pause.
                time.Sleep(150 * time.Millisecond)
                if now := elapsed(nomad); now != woken {
                    t.Error(woken, now)
                }
                return nil
            })
        }

        func TestOldServer(t *testing.T) {
            t.Parallel()
            old := httptest.NewServer(http.HandlerFunc(func(response http.ResponseWriter, request *http.Request) {
                if body, _ := io.ReadAll(request.Body); strings.Contains(string(body), "WaitForThreads") {
                    http.Error(response, `{"Errors": ["WaitForThreads: unknown member."]}`, 400)
                } else {
                    io.WriteString(response, "{}")
                }
            }))
            defer old.Close()
            for name, waits := range map[string]bool{"without": false, "with": true} {
                t.Run(name, func(t *testing.T) {
                    nomad := &Cluster{Address: old.URL, Timeout: time.Minute, WaitForThreads: waits, t: t}
                    nomad.Run(func(context.Context) error { return nil })
                })
            }
        }

        func TestRunJob(t *testing.T) {
            t.Parallel()
            nomad := New(t)
            // The node joins in the second minute.
            nomad.Call("PUT", "/_emulator/nodes", Object{"Nodes": []Object{{"Name": "a"}}, "Fill": true, "JoinAfter": "90s"}, nil)
            nomad.RunJob("api", 1)
            nomad.RunJob("db", 1)
            var clock struct{ Now time.Time }
            if nomad.Call("GET", "/_emulator/clock", nil, &clock); clock.Now.Minute() != 3 {
                t.Error(clock)
            }
        }

        func TestJobWithoutNode(t *testing.T) {
            t.Parallel()
            New(t).RunJob("web", 1)
        }

        func TestChild(t *testing.T) {
            if os.Getenv("IS_CHILD") != "" {
                t.Fatal(os.Getenv("NOMAD_ADDR"), os.Getenv("NOMAD_TOKEN"))
            }
            child := exec.Command(os.Args[0], "-test.run=TestChild")
            child.Env = append(os.Environ(), "IS_CHILD=true", "NOMAD_ADDR=http://nomad.example", "NOMAD_TOKEN=mine")
            if output, _ := child.Output(); !strings.Contains(string(output), "http://nomad.example mine") {
                t.Error(string(output))
            }
        }

        func TestLimit(t *testing.T) {
            // The seconds of real time, of the clock, and of the limit.
            for _, row := range [][3]time.Duration{{20, 5, 50}, {70, 5, 140}, {200, 5, 300}, {20, 0, 30}, {20, 90000, 30}} {
                limit, start := runLimit{length: defaultTimeout, canGrow: true}, time.Unix(0, 0)
                limit.note(start, 0)
                limit.note(start.Add(row[1]*time.Second), row[0]*time.Second)
                if limit.length != row[2]*time.Second {
                    t.Error(row, limit.length)
                }
            }
        }
        """;

    private const string Config = """
        package config

        import "os"

        var Address, Token = os.Getenv("NOMAD_ADDR"), os.Getenv("NOMAD_TOKEN")

        // It also runs after the restart, as a package does that loads a file .env.
        func init() { os.Setenv("NOMAD_TOKEN", "of a file") }
        """;

    private const string EarlyReader = """
        package drain

        import ("drain/config"; "drain/nomadtest"; "net/http"; "os"; "testing")

        func TestEarly(t *testing.T) {
            nomadtest.New(t)
            if _, err := http.Post(config.Address+"/v1/system/gc", "", nil); err != nil {
                t.Fatalf("token '%s': %v", config.Token+os.Getenv("NOMAD_TOKEN"), err)
            }
        }
        """;

    private static readonly string[] GoTest = ["go", "test", "-count=1", "-v", "-vet=off"];

    [ToolsFact("go")]
    public Task RealCluster_GetsOnlyAHealthCheck_AndAServerIsStartedAndEnded() => RunBesideARealClusterAsync();

    [ToolsFact("go")]
    public Task ServerWithAcls_IsUsed_WithAClusterForEachTest() => RunWithAServerAsync();

    [ToolsFact("go")]
    public Task MissingProgram_SaysHowToGetIt() => RunWithoutTheProgramAsync();

    [ToolsFact("go")]
    public Task FailedStart_ShowsItsReason() => RunWithAWrongSettingAsync();

    [ToolsFact("go")]
    public Task EarlyReader_DoesNotReachTheRealCluster() => RunEarlyReadersBesideARealClusterAsync();

    [ToolsFact("go")]
    public Task EarlyReader_DoesNotReachTheDefaultCluster() => RunEarlyReadersWithAServerAsync();

    [ToolsFact("go")]
    public Task ServerOfExec_IsUsed_WithAControlTokenAndTls() => RunUnderExecWithATokenAndTlsAsync();

    [ToolsFact("go")]
    public Task ServerOfExec_ThatCannotBeUsed_FailsTheTests() => RunUnderExecWithoutCertificatesAsync();

    [ToolsFact("go")]
    public Task MissingControlToken_FailsTheTests() => RunWithoutTheControlTokenAsync();

    [ToolsFact("go", "sh")]
    public Task OldProgram_SaysWhatToInstall() => RunWithAnOldProgramAsync();

    [ToolsFact("go")]
    public Task OldServer_SaysWhatToInstall() => RunWithAnOldServerAsync();

    protected override async Task RunEarlyReadersAsync(Dictionary<string, string> environment)
    {
        await WriteAsync("go.mod", "module drain\n\ngo 1.19\n");
        await CopyFixtureAsync("nomadtest");
        await WriteAsync("config/config.go", Config);
        await WriteAsync("early_test.go", EarlyReader);

        var (code, output) = await SampleRun.RunAsync(SampleRun.TestRunnerLimit, Folder, environment, GoTest);

        Assert.Equal(1, code);
        Assert.Matches("token '': .*use-the-address-of-nomadtest", output);
    }

    protected override async Task<(int Code, string Output)> RunAsync(Dictionary<string, string> environment, params string[] prefix)
    {
        await WriteAsync("go.mod", "module nomadtest\n\ngo 1.19\n");
        await CopyFixtureAsync(".");
        await WriteAsync("fixture_test.go", Tests);
        return await SampleRun.RunAsync(SampleRun.TestRunnerLimit, Folder, environment, [.. prefix, .. GoTest]);
    }

    protected override void AssertVerdicts(string output)
    {
        string[] verdicts =
        [
            "FAIL: TestWarning", "FAIL: TestHint", "FAIL: TestCheck", "FAIL: TestTimeout", "FAIL: TestJobWithoutNode",
            "PASS: TestAllowed", "PASS: TestEnvironment", "PASS: TestLimit", "PASS: TestBusyMachine", "PASS: TestClutter",
            "PASS: TestRunEndsWithItsWorker", "PASS: TestRunJob", "PASS: TestChild", "PASS: TestExtraClutter",
            "PASS: TestHoldStopsTheClock", "PASS: TestPauseAfterHold", "FAIL: TestSleepInHold", "A hold stops the clock",
            "PASS: TestWaitForThreads", "PASS: TestOldServer/without", "too old for WaitForThreads: install ",
        ];
        Assert.True(verdicts.All(verdict => output.Contains(verdict, StringComparison.Ordinal)), output);
    }

    private async Task CopyFixtureAsync(string folder)
    {
        foreach (var file in Directory.GetFiles(Repository.PathOf("fixtures", "go", "nomadtest"), "*.go"))
        {
            await WriteAsync(Path.Combine(folder, Path.GetFileName(file)), await File.ReadAllTextAsync(file));
        }
    }
}
