namespace NomadNodes.Tests.Processes;

/// <summary>Runs shell scripts under exec --script, with the nodes alpha and beta, and a job on both.</summary>
internal sealed class ScriptDirectory : IDisposable
{
    // A drain takes minutes, so it never ends in the real time that a busy machine needs.
    private const string Seed = """
        {
          "Fill": true,
          "Nodes": [
            { "ID": "5eed0001-0000-4000-8000-000000000001", "Name": "alpha", "Status": "ready" },
            { "ID": "5eed0001-0000-4000-8000-000000000002", "Name": "beta", "Status": "ready" }
          ],
          "Jobs": [{
            "ID": "web",
            "TaskGroups": [{
              "Name": "g", "Count": 4, "Migrate": { "MinHealthyTime": 200000000000 }, "Tasks": [{ "Name": "t", "Driver": "docker" }]
            }]
          }]
        }
        """;

    private const string Functions = """
        node=5eed0001-0000-4000-8000-000000000001
        send() { path=$1; shift; curl -fsS "$NOMAD_ADDR/$path" "$@"; }
        drain() { send v1/node/$node/drain -o /dev/null -d '{"DrainSpec": {"Deadline": 3600000000000}}'; }
        drains() { send v1/node/$node | grep -q '"Drain":true'; }
        await() { until send v1/node/$node | grep -q '"Drain":false'; do sleep 5m; done; }
        boot() { send _emulator/node/$node/reboot -o /dev/null -X PUT "$@"; sleep 2m; }
        open() { send v1/node/$node/eligibility -o /dev/null -d '{"Eligibility": "eligible"}'; }

        """;

    private readonly AgentDirectory _directory = new();

    public ScriptDirectory() => File.WriteAllText(Path.Combine(_directory.Path, "seed.json"), Seed);

    public void Dispose() => _directory.Dispose();

    /// <summary>Asserts the exit code, and returns standard error.</summary>
    public async Task<string> RunAsync(int code, string script, params string[] flags)
    {
        var run = await AgentProcess.RunAsync(
            _directory, ["exec", "--script", "--Seed", "./seed.json", .. flags, "--", "sh", "-c", Functions + script]);
        Assert.True(run.Code == code, $"The exit code is {run.Code}.\n{run.Output}\n{run.Errors}");
        return run.Errors;
    }
}
