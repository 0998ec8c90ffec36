using System.Text.Json;
using System.Text.Json.Nodes;
using NomadNodes.Cli.Nomad;

namespace NomadNodes.Tests.Processes;

/// <summary>Lets the program read an agent's configuration with and without a key, to find out whether the key has an effect.</summary>
internal sealed class ConfigEffects : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("nomadnodes-test-").FullName;

    private string ConfigFile => Path.Combine(_folder, "agent.json");

    /// <summary>Gets values of all kinds. Each key accepts at least one of them.</summary>
    private object[] Values =>
    [
        true, 70, 30_000, "70s", "debug", "2MB", ConfigFile,
        new { a = "b" }, new { cpu = 70 }, new { pause_eval_broker = true }, new { a = new { path = _folder } }, new { a = new { } },
    ];

    public bool HasEffect(string[] path)
    {
        var without = Read(path, value: null);
        return Values.Any(value => Read(path, value) is { } with && with != without);
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    /// <summary>Returns all that the program takes from a configuration, apart from what it only shows, or null if it rejects it.</summary>
    private string? Read(string[] path, object? value)
    {
        // The program only checks that the files for TLS exist. Nomad: in JSON, a block that has only blocks is not read as a block.
        var config = JsonSerializer.SerializeToNode(new
        {
            data_dir = _folder,
            server = new { enabled = true },
            client = new { gc_max_allocs = 50 },
            tls = new { http = true, cert_file = ConfigFile, key_file = ConfigFile },
        })!;
        var block = path[..^1].Aggregate(config, (outer, name) => outer[name] ??= new JsonObject()).AsObject();
        block.Remove(path[^1]);
        if (value is not null)
        {
            block[path[^1]] = JsonSerializer.SerializeToNode(value);
        }

        File.WriteAllText(ConfigFile, config.ToJsonString());
        try
        {
            return Describe(AgentPlan.Make(AgentCommandLine.Parse(["-config", ConfigFile, "--Http:Port", "0"])));
        }
        catch (AgentConfigException)
        {
            return null;
        }
    }

    private static string Describe(AgentPlan plan)
    {
        var ofFiles = PlanSettings.FileSettingsOf(plan.Tree);
        return JsonSerializer.Serialize(new
        {
            Settings = PlanSettings.Of(plan, "host"),
            OfFiles = ofFiles with { Shown = [] },
            ofFiles.IsDebugOn,
            plan.LeavesOnInterrupt,
            plan.LeavesOnTerminate,
        });
    }
}
