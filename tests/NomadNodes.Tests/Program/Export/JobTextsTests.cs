using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using NomadNodes.Cli.Export;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;
using static NomadNodes.Tests.Program.Export.Copies;

namespace NomadNodes.Tests.Program.Export;

public sealed class JobTextsTests
{
    private const string Secret = "hush";

    // A job as Nomad 1.11.3 has stored it, without its empty values. It has the blocks that the model does not describe, such as Connect.
    private static readonly string RealJob =
        File.ReadAllText(Repository.PathOf("tests", "NomadNodes.Tests", "Program", "Export", "job-with-secrets.json"));

    [Fact]
    public void EachFieldThatCanHoldAString_HasADecision()
    {
        var fields = FieldsOf(ModelJson.Default.Job, JobTexts.Job, "Job").ToList();
        var undecided = fields.Where(field => field.Rule == TextRule.Unknown).Select(field => field.Path).ToList();

        Assert.Contains(("Job.TaskGroups.Tasks.Services.Checks.Body", TextRule.Redacted), fields);
        Assert.True(undecided.Count == 0, $"Decide in {nameof(JobTexts)} whether an export keeps {string.Join(", ", undecided)}.");
    }

    [Fact]
    public void RealJob_LosesItsSecrets_AndKeepsItsNames()
    {
        var job = JsonNode.Parse(RealJob)!.AsObject();
        var secrets = new SeedSecrets(keepsAll: false, []);

        secrets.RedactJob(job);

        var lost = StringsOf(JsonNode.Parse(RealJob)).Except(StringsOf(job)).Where(one => !one.Text.Contains(Secret));
        Assert.DoesNotContain(Secret, job.ToJsonString() + string.Join(' ', secrets.RedactedKeys));
        Assert.All(
            lost, one => Assert.Matches(@"\.(Config\.args|Config\.mount|MountFlags)\[|\.RelativeDest$|\.Meta\.owner$|\.Policy\.", one.Path));
    }

    [Fact]
    public async Task ExportedJob_Loads_AndAServiceCanRegisterIt()
    {
        await using var server = await TestServer.StartAsync(settings => settings with
        {
            Clock = new() { Mode = ClockMode.Manual },
            Integrations = settings.Integrations with { Vault = true },
        });
        await server.SendOkAsync("PUT", "/v1/jobs", $$"""{"Job": {{RealJob}} }""");

        var (seed, summary) = await ExportAsync(server);

        Assert.DoesNotContain(Secret, seed + summary);
        await LoadAsync(server, seed);
        await server.SendOkAsync("PUT", "/v1/jobs", $$"""{"Job": {{await server.SendOkAsync("GET", "/v1/job/rich")}} }""");
    }

    private static IEnumerable<(string Path, TextRule Rule)> FieldsOf(JsonTypeInfo type, TextRule rule, string path) => type.Kind switch
    {
        JsonTypeInfoKind.Object => type.Properties.SelectMany(
            field => FieldsOf(type.Options.GetTypeInfo(field.PropertyType), rule.Of(field.Name), $"{path}.{field.Name}")),
        JsonTypeInfoKind.Enumerable => FieldsOf(type.Options.GetTypeInfo(type.ElementType!), rule, path),
        JsonTypeInfoKind.Dictionary => FieldsOf(type.Options.GetTypeInfo(type.ElementType!), rule.Of("any"), path),
        _ when (Nullable.GetUnderlyingType(type.Type) ?? type.Type).IsPrimitive => [],
        _ => [(path, rule)],
    };

    private static IEnumerable<(string Path, string Text)> StringsOf(JsonNode? node) => node switch
    {
        JsonObject fields => fields.SelectMany(field => StringsOf(field.Value)),
        JsonArray list => list.SelectMany(StringsOf),
        _ when node?.GetValueKind() is JsonValueKind.String => [(node.GetPath(), node.ToString())],
        _ => [],
    };
}
