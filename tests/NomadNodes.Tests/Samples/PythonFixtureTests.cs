using System.Collections.Concurrent;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Samples;

[Trait("Suite", "Full")]
public sealed class PythonFixtureTests : LanguageFixtureTests
{
    private const string Tests = """
        import contextlib, json, os, pathlib, threading, time, urllib.request
        import pytest, pytest_nomadnodes as plugin

        AT_IMPORT = os.environ["NOMAD_ADDR"]

        def send(path, address=None, body=None):
            headers = {"X-Nomad-Token": os.environ.get("NOMAD_TOKEN", "")}
            request = urllib.request.Request((address or os.environ["NOMAD_ADDR"]) + path, body, headers)
            return json.load(urllib.request.urlopen(request, context=plugin.connection.tls_context()))

        def test_warning(nomad):
            send("/v1/nodes?per-page=1")

        def test_hint(nomad):
            nomad.add_nodes("a", "b", "c")
            for _ in range(3):
                send("/v1/nodes?per_page=2")

        def test_allowed(nomad):
            nomad.allow("ignored-parameter")
            send("/v1/nodes?per-page=1")

        def test_environment(nomad, nomad_server):
            pathlib.Path("server").write_text(nomad_server.address)
            assert nomad.add_nodes("mine") == [node["ID"] for node in send("/v1/nodes")]
            assert os.environ.get("NOMAD_REGION") != "eu"
            with contextlib.suppress(OSError):
                send("/v1/nodes", AT_IMPORT)

        def test_check(nomad):
            nomad.call("PUT", "/_emulator/condition", {"Follower": True})
            with contextlib.suppress(OSError):
                send("/v1/node/pool/missing")
            nomad.check("drained-without-force")

        def test_timeout(nomad):
            nomad.run(threading.Event().wait, timeout=0)

        @pytest.mark.parametrize("method", ["terminate_by_service", "reboot_by_service", "terminate_by_test", "reboot_by_test"])
        def test_busy_machine(nomad, method):
            [node] = nomad.add_nodes("a")
            nomad.run_job("web", 2)
            nomad.allow("removed-while-running")
            if method.endswith("test"):
                send(f"/v1/node/{node}/drain", body=b'{"DrainSpec": {"Deadline": 3600000000000}}')
            getattr(nomad, method)(node)
            assert bool(nomad.call("GET", "/_emulator/warnings")["Warnings"]) == method.endswith("service")

        def test_clutter(nomad):
            nomad.add_nodes("a")
            nomad.run_job("web", 1)
            assert {node["Kind"] for node in nomad.add_clutter("default", plugin.Clutter.DOWN)["Nodes"]} == {"down"}
            rest = nomad.add_clutter("default")
            assert {"down", *(added["Kind"] for added in rest["Nodes"] + rest["Jobs"])} == {kind.value for kind in plugin.Clutter}

        def test_extra_clutter(nomad):
            [own] = nomad.add_nodes("a", NodeClass="web")
            added = nomad.add_clutter("default", plugin.Clutter.DOWN, *plugin.ExtraClutter, like=own)
            assert {job["Kind"] for job in added["Jobs"]} == {"other-namespace", "purged-node"}
            assert [send(f"/v1/node/{node['ID']}")["NodeClass"] for node in added["Nodes"]] == ["web", "web"]

        def test_clutter_for_an_older_server():
            cluster = plugin.Cluster("http://nomad.example")
            cluster.call = lambda method, path, body: body
            assert "Like" not in cluster.add_clutter("default")

        def test_run_ends_with_its_worker(nomad, monkeypatch):
            # A thread of an earlier run still waits, so the clock could move.
            def sleep():
                with contextlib.suppress(Exception):
                    nomad.sleep(3600)
            threading.Thread(target=sleep, daemon=True).start()
            while not (step := nomad.call("POST", "/_emulator/clock/step", {"By": "0s"}))["Waiting"]:
                pass
            # On a busy machine, the worker can take longer than the usual pause.
            monkeypatch.setattr(plugin.runs, "FIRST_PAUSE", 60)
            nomad.run(lambda: time.sleep(0.005))
            assert nomad.call("GET", "/_emulator/clock")["Now"] == step["Now"]

        def test_run_job(nomad):
            with pytest.raises(AssertionError, match="web"):
                nomad.run_job("web", 1)
            # The node joins in the second minute.
            nomad.call("PUT", "/_emulator/nodes", {"Nodes": [{"Name": "a"}], "Fill": True, "JoinAfter": "90s"})
            nomad.run_job("api", 1)
            nomad.run_job("db", 1)
            assert "T00:06:00" in nomad.call("GET", "/_emulator/clock")["Now"]

        @pytest.mark.filterwarnings("ignore:datetime.now")
        def test_time(nomad, nomad_time):
            stop = threading.Event()
            service = nomad.start(lambda: (time.sleep(60), stop.wait(3600)))
            nomad.run_for(90)
            stop.set()
            assert service.result() == (None, True)

        def limit_after(timeout, seconds, clock):
            limit = plugin.limit.RunLimit(timeout)
            limit.elapsed = lambda: seconds
            limit.note({"Now": "2026-01-01T00:00:00+00:00"})
            limit.note({"Now": f"2026-01-{clock}+00:00"})
            return limit.seconds

        def test_limit():
            assert [limit_after(None, seconds, "01T00:00:05.5") for seconds in (20, 70, 200)] == [50, 140, 300]
            assert limit_after(None, 20, "01T00:00:00") == limit_after(None, 20, "02T00:00:05") == 30
            assert limit_after(25, 20, "01T00:00:05") == 25
        """;

    private const string EarlyReaders = """
        import asyncio, contextlib, http.client, os, socket, subprocess, sys, threading, urllib.parse
        from urllib.request import urlopen
        import pytest
        from config import ADDRESS

        URL, PLACE = ADDRESS + "/v1/system/gc", urllib.parse.urlsplit(ADDRESS)
        SEND = "import os, sys, urllib.request as u; u.urlopen([os.environ['NOMAD_ADDR'], *sys.argv[1:]][-1] + '/v1/nodes')"
        SCRIPT = [sys.executable, "-c", SEND]
        WAYS = {
            "urllib": lambda: urlopen(URL, b""),
            "socket": lambda: socket.socket().connect(("localhost", PLACE.port)),
            "asyncio": lambda: asyncio.run(asyncio.open_connection("localhost", PLACE.port)),
            "proxy": lambda: http.client.HTTPConnection(urllib.parse.urlsplit(os.environ["NOMAD_ADDR"]).netloc).request("PUT", URL),
            "argument": lambda: subprocess.run([*SCRIPT, ADDRESS]),
            "environment": lambda: subprocess.run(SCRIPT, env={**os.environ, "NOMAD_ADDR": ADDRESS}),
            "shell": lambda: os.system(f"echo {URL}"),
        }

        @pytest.mark.parametrize("way", WAYS)
        def test_early(nomad, way):
            with contextlib.suppress(BaseException):
                nomad.run(WAYS[way])

        def send_quietly():
            with contextlib.suppress(BaseException):
                urlopen(URL, b"")

        @pytest.fixture
        def service(nomad):
            yield
            thread = threading.Thread(target=send_quietly)
            thread.start()
            thread.join()

        @pytest.mark.xfail
        def test_expected_failure(nomad):
            urlopen(URL, b"")

        def test_cleanup(service):
            pass

        def test_ordinary(nomad):
            subprocess.run(SCRIPT, check=True)
            subprocess.run([*SCRIPT, nomad.address], env=dict(os.environ), check=True)
        """;

    private static readonly string Copy = Repository.PathOf("samples", "python", "conftest.py");

    [ToolsFact("pytest")]
    public Task RealCluster_GetsOnlyAHealthCheck_AndAServerIsStartedAndEnded() => RunBesideARealClusterAsync();

    [ToolsFact("pytest")]
    public Task ServerWithAcls_IsUsed_WithAClusterForEachTest() => RunWithAServerAsync();

    [ToolsFact("pytest")]
    public Task MissingProgram_SaysHowToGetIt() => RunWithoutTheProgramAsync();

    [ToolsFact("pytest")]
    public Task FailedStart_ShowsItsReason() => RunWithAWrongSettingAsync();

    [ToolsFact("pytest")]
    public Task EarlyReader_DoesNotReachTheRealCluster() => RunEarlyReadersBesideARealClusterAsync();

    [ToolsFact("pytest")]
    public Task EarlyReader_DoesNotReachTheDefaultCluster() => RunEarlyReadersWithAServerAsync();

    [ToolsFact("pytest")]
    public Task ServerOfExec_IsUsed_WithAControlTokenAndTls() => RunUnderExecWithATokenAndTlsAsync();

    [ToolsFact("pytest")]
    public Task ServerOfExec_ThatCannotBeUsed_FailsTheTests() => RunUnderExecWithoutCertificatesAsync();

    [ToolsFact("pytest")]
    public Task MissingControlToken_FailsTheTests() => RunWithoutTheControlTokenAsync();

    [ToolsFact("pytest", "sh")]
    public Task OldProgram_SaysWhatToInstall() => RunWithAnOldProgramAsync();

    [ToolsFact("pytest")]
    public Task OldServer_SaysWhatToInstall() => RunWithAnOldServerAsync();

    [ToolsFact("pytest")]
    public async Task PluginBesideACopy_NamesTheFileToDelete()
    {
        await WriteAsync("drain/conftest.py", await File.ReadAllTextAsync(Copy));
        await WriteAsync("drain/test_drain.py", "def test_drain(nomad): pass");
        await WriteAsync("conftest.py", "from pytest_nomadnodes import Cluster, nomad");

        var (code, output) = await RunPluginAsync(UserEnvironment.WithoutProgram());

        Assert.NotEqual(0, code);
        Assert.Matches(@"Delete \S+drain.conftest\.py", output);
    }

    [ToolsFact("pytest")]
    public async Task Conftest_DoesNotReachTheRealCluster()
    {
        var requests = await RunConftestBesideARealClusterAsync("""
            import contextlib, os, urllib.request
            assert "NOMAD_TOKEN" not in os.environ
            with contextlib.suppress(OSError):
                urllib.request.urlopen(os.environ["NOMAD_ADDR"] + "/v1/system/gc", b"")
            """);

        Assert.Equal("GET /_emulator/health, token ''", Assert.Single(requests));
    }

    [ToolsFact("pytest")]
    public async Task VariablesThatConftestSetsAgain_AreHiddenAgain()
    {
        var requests = await RunConftestBesideARealClusterAsync("""
            import os
            os.environ.update(NOMAD_ADDR=os.environ["TF_VAR_nomad"], NOMAD_TOKEN="secret", NOMAD_REGION="eu")
            """);

        Assert.All(requests, request => Assert.Equal("GET /_emulator/health, token ''", request));
    }

    [ToolsFact("pytest")]
    public async Task Conftest_ReachesTheServerOfExec()
    {
        await WriteAsync("conftest.py", """
            import os, urllib.request
            headers = {"X-Nomad-Token": os.environ["NOMAD_TOKEN"]}
            urllib.request.urlopen(urllib.request.Request(os.environ["NOMAD_ADDR"] + "/v1/nodes", headers=headers)).close()
            """);
        await WriteAsync("test_it.py", "def test_it(nomad): pass");

        var (code, output) = await RunPluginAsync(UserEnvironment.WithProgram(), "nomadnodes", "exec", "--Acl:Enabled", "true", "--");

        Assert.True(code == 0, output);
        Assert.DoesNotContain("was hidden", output, StringComparison.Ordinal);
    }

    [ToolsFact("pytest")]
    public async Task Conftest_ChoosesTheServer_IfTheShellNamesNone()
    {
        await using var server = await TestServer.StartAsync();
        await WriteAsync("conftest.py", $"import os\nos.environ['NOMAD_ADDR'] = os.environ.get('NOMAD_ADDR') or '{server.Address}'");
        await WriteAsync("test_it.py", "def test_it(nomad): pass");

        var (code, output) = await RunPluginAsync(UserEnvironment.WithoutProgram());

        Assert.True(code == 0, output);
    }

    [ToolsFact("pytest")]
    public async Task Worker_ReachesItsCluster_BesideAProxy()
    {
        using var proxy = new ClosedPort();
        await using var server = await TestServer.StartAsync();
        var environment = UserEnvironment.WithoutProgram();
        environment["NOMAD_ADDR"] = $"http://localhost:{server.Address.Port}";
        environment["HTTP_PROXY"] = environment["http_proxy"] = proxy.Address.ToString();
        await WriteAsync("test_it.py", """
            import urllib.request
            def test_it(nomad):
                urllib.request.urlopen(nomad.address + "/v1/nodes").close()
            """);

        var (code, output) = await RunPluginAsync(environment);

        Assert.True(code == 0, output);
    }

    protected override async Task RunEarlyReadersAsync(Dictionary<string, string> environment)
    {
        File.Copy(Copy, Path.Combine(Folder, "nomad_fixture.py"));
        await WriteAsync("conftest.py", "import config\npytest_plugins = ['nomad_fixture']");
        await WriteAsync("config.py", "import os\nADDRESS = os.environ['NOMAD_ADDR']");
        await WriteAsync("test_early.py", EarlyReaders);

        var (_, output) = await SampleRun.RunAsync(SampleRun.TestRunnerLimit, Folder, environment, "pytest", "-v");

        Assert.True(output.Contains("8 failed, 2 passed, 1 error", StringComparison.Ordinal), output);
        Assert.Contains("test_ordinary PASSED", output, StringComparison.Ordinal);
        Assert.Contains("test_cleanup ERROR", output, StringComparison.Ordinal);
        Assert.Matches(@"test_early\.py:\d+\. Read NOMAD_ADDR during the test", output);
    }

    protected override async Task<(int Code, string Output)> RunAsync(Dictionary<string, string> environment, params string[] prefix)
    {
        await WriteAsync("test_fixture.py", Tests);
        return await RunPluginAsync(environment, prefix);
    }

    protected override void AssertVerdicts(string output)
    {
        Assert.True(output.Contains("4 failed, 13 passed in", StringComparison.Ordinal), output);
        Assert.Contains("test_allowed PASSED", output, StringComparison.Ordinal);
        Assert.Contains("test_environment PASSED", output, StringComparison.Ordinal);
    }

    /// <summary>Asserts that a test does not see the variables of the real cluster, and returns the requests to that cluster.</summary>
    private async Task<ConcurrentQueue<string>> RunConftestBesideARealClusterAsync(string conftest)
    {
        var requests = new ConcurrentQueue<string>();
        await using var real = await StartMockAsync(requests);
        var environment = UserEnvironment.WithoutProgram();
        environment["NOMAD_ADDR"] = environment["TF_VAR_nomad"] = real.Urls.Single();
        environment["NOMAD_TOKEN"] = "secret";
        await WriteAsync("conftest.py", conftest);
        await WriteAsync("test_it.py", """
            import os
            def test_it():
                assert os.environ["NOMAD_ADDR"].startswith("use-the-nomad-fixture:")
                assert not {"NOMAD_TOKEN", "NOMAD_REGION"} & set(os.environ)
            """);

        var (code, output) = await RunPluginAsync(environment);

        Assert.True(code == 0, output);
        Assert.Contains("NOMAD_ADDR was hidden", output, StringComparison.Ordinal);
        return requests;
    }

    private Task<(int Code, string Output)> RunPluginAsync(Dictionary<string, string> environment, params string[] prefix) =>
        SampleRun.RunAsync(
            SampleRun.TestRunnerLimit, Folder, environment, [.. prefix, "pytest", "-p", "pytest_nomadnodes", "-v", "--tb=short"]);
}
