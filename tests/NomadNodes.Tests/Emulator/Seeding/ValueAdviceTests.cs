using System.Net;
using System.Text.Json;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>Durations, numbers and files as people write them are read, or get the advice that fits.</summary>
public sealed class ValueAdviceTests : ServerTest
{
    private const string State = "/_emulator/state";
    private const string Duration = "such as \"60s\"";

    [Theory]
    [InlineData("POST", "clock/advance", """{"By": 60}""", Duration)]
    [InlineData("POST", "clock/sleep", """{"By": 60}""", Duration)]
    [InlineData("POST", "clock/step", """{"By": "1m", "Pause": 60}""", Duration)]
    [InlineData("POST", "restart", """{"Downtime": 60}""", Duration)]
    [InlineData("POST", "rehearse", """{"Deadline": 60}""", Duration)]
    [InlineData("PUT", "condition", """{"Lagging": true, "For": 60}""", Duration)]
    [InlineData("PUT", "faults", """{"Delay": 250}""", Duration)]
    [InlineData("PUT", "faults", """{"Condition": {"Lagging": true, "For": 60}}""", Duration)]
    [InlineData("PUT", "state", """{"Name": "gpu", "Meta": {"a": "b"}}""", "Put it into {\"NodePools\": […]}")]
    [InlineData("PUT", "state", """{"Name": "gpu", "Descripton": "a"}""", "Did you mean Description?")]
    [InlineData("PUT", "state", """{"Name": "mine", "Nodes": []}""", "Name: is not a known field.")]
    [InlineData("PUT", "state", """{"Nodes": [{"Meta": "System.Collections.Hashtable"}]}""", "-Depth")]
    [InlineData("PUT", "state", """{"Jobs": [{"ID": "web", "TaskGroups": " "}]}""", "-Depth")]
    [InlineData("PUT", "state", """{"Job": {"ID": "web", "TaskGroups": [{"Tasks": [{"Config": "@{image=a}"}]}]}}""", "-Depth")]
    [InlineData("PUT", "nodes", """{"Nodes": [{"NodeResources": "@{Cpu=}"}]}""", "-Depth")]
    public async Task WrongDocument_GetsOneError_WithAdvice(string method, string path, string body, string advice)
    {
        var (status, text) = await Server.SendAsync(method, $"/_emulator/{path}", body);

        Assert.Equal(HttpStatusCode.BadRequest, status);
        var error = Assert.Single(JsonElement.Parse(text).GetProperty("Errors").EnumerateArray());
        Assert.Contains(advice, error.GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task TtlOfAToken_IsAText_OrNanosecondsWithAWarning()
    {
        var warnings = await WarningsAsync("""
            {"ACL": {"Tokens": [{"Type": "management", "ExpirationTTL": "1h0m0s"}, {"Type": "management", "ExpirationTTL": 3600}]}}
            """);

        var tokens = (await Server.SendOkAsync("GET", State)).GetProperty("ACL").GetProperty("Tokens").EnumerateArray();
        Assert.Equal([3600, 3_600_000_000_000], tokens.Select(token => token.GetProperty("ExpirationTTL").GetInt64()).Order());
        Assert.Equal(
            [
                "ACL.Tokens[1].ExpirationTTL: is only 3.6µs, because a number counts nanoseconds. For seconds, use \"3600s\".",
                "ACL.Tokens: the document has no secret for an entry without a name and 1 more, so new secrets are generated. "
                    + "GET /_emulator/state?secrets=true shows them. Set SecretID to choose one.",
            ],
            warnings);
    }

    [Theory]
    [InlineData("null", """{"run_for": "1d", "exit_code": "1"}""", "Tasks[0].Config.run_for Tasks[0].Config.exit_code")]
    [InlineData("null", """{"kill_after": 30}""", "Tasks[0].Config.kill_after")]
    [InlineData("""{"Min": 1, "Max": 10}""", """{"run_for": "24h", "exit_code": 0}""", "")]
    public async Task Job_IsLoaded_WithAWarningForEachValueWithoutEffect(string scaling, string config, string places)
    {
        var warnings = await WarningsAsync(SeedOf(scaling, config));

        Assert.Equal(
            places.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(place => $"Jobs[0].TaskGroups[0].{place}"),
            warnings.Select(warning => warning.Split(':')[0]));
        await Server.SendOkAsync("GET", "/v1/job/web");
    }

    [Theory]
    [InlineData("")]
    [InlineData("""{"Nodes": []}""")]
    public async Task SavedJob_IsASeed(string next)
    {
        await Server.SendOkAsync("PUT", State, SeedOf("null", """{"image": "a"}"""));
        var saved = await Server.SendOkAsync("GET", "/v1/job/web");

        Assert.Empty(await WarningsAsync(saved.GetRawText() + next));

        var loaded = await Server.SendOkAsync("GET", "/v1/job/web");
        Assert.Equal(saved.GetProperty("TaskGroups").GetRawText(), loaded.GetProperty("TaskGroups").GetRawText());
    }

    private static string SeedOf(string scaling, string config) => $$"""
        {"Jobs": [{"ID": "web", "TaskGroups": [
          {"Name": "g", "Scaling": {{scaling}}, "Tasks": [{"Name": "t", "Driver": "docker", "Config": {{config}} }]}]}]}
        """;

    private async Task<string[]> WarningsAsync(string seed) =>
        (await Server.SendOkAsync("PUT", State, seed)).TryGetProperty("Warnings", out var found) ? found.Deserialize<string[]>()! : [];
}
