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

    private const string Inventory = """
        const address = process.env.NOMAD_ADDR;
        export const names = async () => (await (await fetch(`${address}/v1/nodes`)).json()).map((node) => node.Name);
        """;

    [ToolsFact("node")]
    public async Task SecondRead_KeepsTheClock_WithWaitForThreads()
    {
        var (code, output) = await RunAsync(Test);

        Assert.True(code == 0, output);
        Assert.Contains("T00:00:30+00:00", output, StringComparison.Ordinal);
    }

    [ToolsFact("node")]
    public async Task AddressThatCodeReadsAtItsImport_IsThatOfEachTest_AndAConcurrentTestGetsAnother()
    {
        var (code, output) = await RunAsync("""
            import assert from "node:assert/strict";
            import { withNomad } from "./nomad.mjs";
            import { names } from "./inventory.mjs";

            for (const Name of ["first", "second", "third"]) {
              await withNomad(async (nomad) => {
                await nomad.call("PUT", "/_emulator/nodes", { Name });
                await withNomad(async (other) => assert.notEqual(other.address, nomad.address));
                assert.deepEqual([await names(), process.env.NOMAD_ADDR], [[Name], nomad.address]);
              });
            }
            """);

        Assert.True(code == 0, output);
    }

    [ToolsFact("node")]
    public async Task FailedTest_ShowsItsError_TheExplanation_AndAnIgnoredOption()
    {
        var (code, output) = await RunAsync("""
            import { withNomad } from "./nomad.mjs";

            await withNomad(() => Promise.reject(new Error("No round has run.")), { Clock: { Mode: "manual", Start: "2030-01-01" } });
            """);

        Assert.Equal(1, code);
        Assert.Matches("(?s)NomadNodes: Clock.Start.*The journal has no request of a service.*No round has run", output);
    }

    private static async Task<(int Code, string Output)> RunAsync(string test)
    {
        using var directory = new AgentDirectory();
        File.Copy(Repository.PathOf("samples", "javascript", "nomad.mjs"), Path.Combine(directory.Path, "nomad.mjs"));
        await File.WriteAllTextAsync(Path.Combine(directory.Path, "inventory.mjs"), Inventory);
        await File.WriteAllTextAsync(Path.Combine(directory.Path, "test.mjs"), test);
        return await SampleRun.RunAsync(
            SampleRun.TestRunnerLimit, directory.Path, [], [.. directory.Program, "exec", "--", "node", "test.mjs"]);
    }
}
