using System.Net;
using System.Text.Json;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Jobs;

/// <summary>The limit for the source text of a job, as Nomad 1.11.3 has it.</summary>
public sealed class JobSubmissionLimitTests : ServerTest
{
    private const string Warning = "job source size of 1.0 MB exceeds maximum of 1.0 MB and will be discarded";

    [Theory]
    [InlineData('x', 1_000_000, "", true)]
    [InlineData('x', 1_000_001, "", false)]
    [InlineData('ü', 500_001, "", false)]
    [InlineData('x', 999_999, """, "Variables": "yy" """, false)]
    [InlineData('x', 999_996, """, "VariableFlags": {"kk": "vv"}""", true)]
    [InlineData('x', 999_997, """, "VariableFlags": {"kk": "vv"}""", false)]
    public async Task Source_IsDiscardedWithAWarning_AboveOneMegabyte(char character, int length, string variables, bool isKept)
    {
        var response = await RegisterAsync(new string(character, length), variables);

        Assert.Equal(isKept ? "" : $"1 warning:\n\n* {Warning}", response.GetProperty("Warnings").GetString());
        Assert.Equal(
            isKept ? HttpStatusCode.OK : HttpStatusCode.NotFound,
            (await Server.SendAsync("GET", "/v1/job/a/submission?version=0")).Status);
    }

    [Fact]
    public async Task Warning_IsTheLastOne()
    {
        var response = await RegisterAsync(new string('x', 1_000_001), job: """ "Periodic": {"Spec": "@daily", "SpecType": "cron"},""");

        Assert.EndsWith($"Use crons instead\n* {Warning}", response.GetProperty("Warnings").GetString(), StringComparison.Ordinal);
    }

    private Task<JsonElement> RegisterAsync(string source, string variables = "", string job = "") =>
        Server.SendOkAsync("PUT", "/v1/jobs", $$"""
            {
              "Job": {"ID": "a", "Type": "batch", {{job}} "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker"}]}]},
              "Submission": {"Format": "hcl2", "Source": "{{source}}"{{variables}} }
            }
            """);
}
