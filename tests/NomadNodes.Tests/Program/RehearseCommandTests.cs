using System.Text.Json.Nodes;
using NomadNodes.Cli.Rehearse;
using NomadNodes.Tests.Emulator.Rehearsals;
using NomadNodes.Tests.Processes;

namespace NomadNodes.Tests.Program;

public sealed class RehearseCommandTests : IDisposable
{
    private const string MovesAtDeadline = """ "Migrate": {"MaxParallel": 0}, """;

    private readonly AgentDirectory _directory = new();

    [Fact]
    public async Task Seed_CanBeBuiltIn()
    {
        var (code, output, errors) = await RunAsync("--seed", "demo", "--drain", "Name == \"nomad-4\"", "--deadline", "1m");

        Assert.NotEqual(1, code);
        Assert.Equal("", errors);
        Assert.StartsWith("1 node drained in ", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Jobs_AreNamedWithTheirNamespace_UnlessItIsTheDefault()
    {
        var (_, output, _) = await RunAsync("--seed", "demo", "--drain", "NodePool == \"prod-eng\"", "--deadline", "1m");

        Assert.Matches("(?m)^example +cache +1 ", output);
        Assert.Matches("(?m)^prod/example +cache +2 ", output);
    }

    [Theory]
    [InlineData]
    [InlineData("--json")]
    public async Task JobIds_AreEscaped(params string[] more)
    {
        var file = Path.Combine(_directory.Path, "cluster.json");
        await File.WriteAllTextAsync(file, """
            {
              "Fleet": {"Count": 1},
              "Jobs": [{"ID": "a\nforged\u001b\u009b", "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker"}]}]}]
            }
            """);

        var (code, output, errors) = await RunAsync([$"--seed={file}", "--drain=Status == ready", "--deadline=1m", .. more]);

        Assert.Equal((2, ""), (code, errors));
        Assert.Contains(@"a\nforged\u001b\u009b", output, StringComparison.OrdinalIgnoreCase);
    }

    [Theory]
    [InlineData("'--seed' is required.*'--drain' is required")]
    [InlineData("^--sede: is not an option of nomadnodes rehearse", "--sede", "demo")]
    [InlineData(@"^a\\nb: is not an option", "a\nb")]
    [InlineData("Seed: .*no-such.json", "--seed", "no-such.json", "--drain", "Name == a")]
    [InlineData("Seed: ", "--seed=", "--drain", "Name == a")]
    [InlineData("^Filter: ", "--seed", "empty", "--drain", "Name == a")]
    [InlineData("^--drain: .* Join the filters with 'or'", "--seed=demo", "--drain", "Name == a", "-drain=Name == b")]
    [InlineData("^Deadline: 'soon'", "--seed=demo", "--drain=Name == a", "--deadline=soon")]
    [InlineData("^--runs: 'many' .* from 1 to 100", "--seed=demo", "--drain=Name == a", "--runs=many")]
    [InlineData("^--runs: '101'", "--seed=demo", "--drain=Name == a", "--runs=101")]
    [InlineData("NomadVersion: ", "--seed=demo", "--drain=Name == a", "--NomadVersion=0.1")]
    [InlineData("^--Simulation:BatchDuration: '-1s'", "--seed=demo", "--drain=Name == a", "--Simulation:BatchDuration=-1s")]
    public async Task WrongArguments_AreReported(string pattern, params string[] args)
    {
        var (code, output, errors) = await RunAsync(args);

        Assert.Equal((1, ""), (code, output));
        Assert.Matches($"(?s){pattern}", errors);
    }

    [Theory]
    [InlineData(2, "the deadline would kill this batch work.*--Simulation:BatchDuration.*10 of 10 runs lost work")]
    [InlineData(2, "^1 node drained in 48h.*the deadline would kill", "--deadline", "48h")]
    [InlineData(2, @"^1 node drained in 24h0m0s \(not finished\).*10 of 10 runs did not finish", "--deadline", "0s")]
    [InlineData(2, "the deadline would kill", "--Simulation:BatchDuration", "2h")]
    [InlineData(0, "^1 node drained in 30s.*report +g +1 +0 +0 .*ends by itself", "--Simulation:BatchDuration", "30s")]
    [InlineData(0, "report +g +1 +0 +1 .*start again.*passed in 3 runs", "--NomadVersion", "1.9.7", "--runs", "3")]
    public async Task BatchWork_OfUnknownLength_KeepsRunning(int expected, string pattern, params string[] more)
    {
        var (code, output) = await RehearseAsync(new RehearsalSeed("ab").Job("report", "a", type: "batch").Json, more);

        Assert.Matches($"(?s){pattern}", output);
        Assert.Equal(expected, code);
    }

    [Theory]
    [InlineData("b", "", 2)]
    [InlineData("", """ "Periodic": {"Enabled": true, "SpecType": "cron", "Spec": "30 * * * *"}, """, 0)]
    public async Task BatchWork_KeepsItsRoom_UnlessItIsLaunchedLater(string on, string periodic, int expected)
    {
        var seed = new RehearsalSeed("ab").Job("web", "a", 700, group: MovesAtDeadline).Job("report", on, 700, "batch", 1, periodic);

        Assert.Equal(expected, (await RehearseAsync(seed.Json)).Code);
    }

    [Fact]
    public async Task Jobs_WithoutAllocations_StartBeforeAnyTimePasses()
    {
        var seed = new RehearsalSeed("a").Job("brief", "a", type: "batch", config: "\"run_for\": \"100ms\",").Job("web", "", count: 1);

        var (_, output) = await RehearseAsync(seed.Json);

        Assert.Matches("(?s)^1 node drained in 1.3s.*web +g +1 +0 +0 .*brief +g +1 +0 +0 ", output);
    }

    [Fact]
    public async Task Backup_WithADrainInProgress_ReachesItsDeadline()
    {
        await using var server =
            await new RehearsalSeed("abc").Job("web", "a", 700).Job("db", "b", 700, group: MovesAtDeadline).StartAsync();
        await server.SendOkAsync("POST", "/_emulator/clock/advance", """{"By": "30h"}""");
        await RehearsalSeed.DrainAsync(server, 'b', hours: 48);

        var (code, output) = await RehearseAsync((await server.SendAsync("GET", "/_emulator/state")).Text);

        Assert.Matches("db +g +1 +0 +0 .*an earlier drain", output);
        Assert.Equal(2, code);
    }

    [Fact]
    public async Task StoppedSystemJob_HasNoClosedTime_AndTheVerdictNamesTheOption()
    {
        var (code, output) = await RehearseAsync(new RehearsalSeed("a").Job("logs", "a", type: "system").Json, "--runs", "1");

        Assert.Equal(2, code);
        Assert.Matches("logs +g +1 +0 +0 +to the end +1 lost", output);
        Assert.Contains("Only system jobs of the selected nodes were lost. To leave them running, use --ignore-system.", output);
    }

    [Theory]
    [InlineData("Status == ready", 0)]
    [InlineData("Name == none", 1)]
    public async Task UnknownFieldOfTheSeed_IsNamed(string filter, int expected)
    {
        var file = Path.Combine(_directory.Path, "cluster.json");
        await File.WriteAllTextAsync(file, """{"Fill": true, "Nodes": [{"Name": "a", "Status": "ready", "Newer": "old"}]}""");

        var (code, output, errors) = await RunAsync("--seed", file, "--drain", filter, "--runs", "1", "--json");

        Assert.Equal(expected, code);
        Assert.Matches(@"\Anomadnodes: warning: Seed .*Newer: is not a known field", errors);
        Assert.DoesNotContain("Newer", output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("""{"Nodes": [{"Name": "a", OTHERS "NodeClas": "old"}]}""", 0, "NodeClass")]
    [InlineData("""{"Nodes": [{"Name": "a", OTHERS "NodeClas": "old"}]}""", 30, "NodeClass")]
    [InlineData("""{"Fleet": {"Count": 1, "Template": {"NodeClas": "old"}}}""", 0, "NodeClass")]
    [InlineData("""{"Job": {"ID": "a", "Constraint": [], "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t"}]}]}}""", 0, "Constraints")]
    [InlineData("""{"Jobs": [{"Job": {"ID": "a", "TaskGroups": [{"Name": "g", "Cuont": 2, "Tasks": [{"Name": "t"}]}]}}]}""", 0, "Count")]
    public async Task MisspelledFieldOfTheSeed_IsRefused(string seed, int otherWarnings, string name)
    {
        var others = string.Concat(Enumerable.Range(0, otherWarnings).Select(number => $"\"Newer{number}\": 1,"));
        var file = Path.Combine(_directory.Path, "cluster.json");
        await File.WriteAllTextAsync(file, seed.Replace("OTHERS", others, StringComparison.Ordinal));

        var (code, output, errors) = await RunAsync("--seed", file, "--drain", "Name != b");

        Assert.Equal((1, ""), (code, output));
        Assert.Matches($@"(?s)Did you mean {name}\?.*Correct its name", errors);
    }

    [Fact]
    public async Task EmptyTable_IsExplained()
    {
        var (code, output) = await RehearseAsync(new RehearsalSeed("a").Job("big\\u001b", "", 2000, count: 1).Json, "--runs", "1");

        Assert.Equal(0, code);
        Assert.Contains("No allocations run on the selected nodes.", output);
        Assert.Contains(@"already waiting before the drain: big\u001b.", output);
    }

    [Theory]
    [InlineData("a", "system", true)]
    [InlineData("ab", "service", false)]
    public async Task Json_SaysWhetherAGroupStaysBelow(string nodes, string type, bool expected)
    {
        var (_, output) = await RehearseAsync(new RehearsalSeed(nodes).Job("work", "a", type: type).Json, "--runs", "1", "--json");

        Assert.Equal(expected, JsonNode.Parse(output)!["Jobs"]![0]!["StaysBelow"]!.GetValue<bool>());
    }

    [Fact]
    public async Task SameSeed_GivesTheSameReport()
    {
        var seed = RehearsalSeed.DecidedByChance.Job("unplaced", "", memory: 10, count: 7).Json;

        Assert.Equal(await RehearseAsync(seed, "--json"), await RehearseAsync(seed, "--json"));
    }

    [Fact]
    public async Task SuffixForLinux_GivesTheSameReport()
    {
        var seed = RehearsalSeed.DecidedByChance.Json;

        Assert.Equal(await RehearseAsync(seed, "--NomadVersion=1.11.3"), await RehearseAsync(seed, "--NomadVersion=1.11.3-macos"));
    }

    public void Dispose() => _directory.Dispose();

    private async Task<(int Code, string Output)> RehearseAsync(string seed, params string[] more)
    {
        var file = Path.Combine(_directory.Path, "cluster.json");
        await File.WriteAllTextAsync(file, seed);
        var (code, output, errors) = await RunAsync(["--seed", file, "--drain", "Name == a", .. more]);
        Assert.Equal("", errors);
        return (code, output);
    }

    private static async Task<(int Code, string Output, string Errors)> RunAsync(params string[] args)
    {
        using var output = new StringWriter();
        using var errors = new StringWriter();
        var code = await RehearseCommand.RunAsync(args, output, errors);
        return (code, output.ToString(), errors.ToString());
    }
}
