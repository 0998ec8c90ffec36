using System.Text.Json.Nodes;
using NomadNodes.Tests.Support;
using static NomadNodes.Tests.Support.ManualCluster;

namespace NomadNodes.Tests.Evaluations;

/// <summary>The type of the first event of an evaluation. The expected types are those of Nomad 1.11.3.</summary>
public sealed class EvaluationEventTests
{
    [Fact]
    public async Task EvaluationAfterHealthyWork_BeginsAsAnUpdateOfTheDesiredStatus()
    {
        await using var server = await StartAsync();
        await AddNodeAsync(server);

        await RunAsync(server, "web", "service");

        Assert.Equal("AllocationUpdateDesiredStatus", await FirstTypeAsync(server, "TriggeredBy", "deployment-watcher"));
    }

    [Fact]
    public async Task RequestedEvaluation_BeginsAsAnUpdateOfTheDesiredStatus()
    {
        await using var server = await StartAsync();
        await RunAsync(server, "web", "batch");

        var response = await server.SendOkAsync("PUT", "/v1/job/web/evaluate");

        Assert.Equal("AllocationUpdateDesiredStatus", await FirstTypeAsync(server, "ID", response.GetProperty("EvalID").GetString()!));
    }

    private static async Task<string> FirstTypeAsync(TestServer server, string field, string value)
    {
        using var stream = await RawStream.OpenAsync(server.Port, "?index=1&topic=Evaluation");
        while (true)
        {
            var events = JsonNode.Parse((await stream.NextLineAsync())!)!["Events"]?.AsArray() ?? [];
            if (events.FirstOrDefault(one => $"{one!["Payload"]!["Evaluation"]![field]}" == value) is { } first)
            {
                return $"{first["Type"]}";
            }
        }
    }
}
