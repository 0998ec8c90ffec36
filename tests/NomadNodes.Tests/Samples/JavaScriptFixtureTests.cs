using NomadNodes.Tests.Processes;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Samples;

[Trait("Suite", "Full")]
public sealed class JavaScriptFixtureTests
{
    private const string Test = """
        import { withNomad } from "./nomad.mjs";

        await withNomad(async (nomad) => {
          nomad.waitForThreads = true;
          await nomad.run(async () => {
            for (let round = 0; round < 3; round++) {
              await nomad.sleep(10);
              for (let read = 0; read < 2; read++) await (await fetch(`${nomad.address}/v1/nodes`)).text();
              await new Promise((resolve) => setTimeout(resolve, 150)); // A call to a cloud.
            }
          });
          console.log((await nomad.call("GET", "/_emulator/clock")).Now);
        });
        """;

    [ToolsFact("node")]
    public async Task SecondRead_KeepsTheClock_WithWaitForThreads()
    {
        using var directory = new AgentDirectory();
        File.Copy(Repository.PathOf("samples", "javascript", "nomad.mjs"), Path.Combine(directory.Path, "nomad.mjs"));
        await File.WriteAllTextAsync(Path.Combine(directory.Path, "test.mjs"), Test);

        var (code, output) = await SampleRun.RunAsync(
            SampleRun.TestRunnerLimit, directory.Path, [], [.. directory.Program, "exec", "--", "node", "test.mjs"]);

        Assert.True(code == 0, output);
        Assert.Contains("T00:00:30+00:00", output, StringComparison.Ordinal);
    }
}
