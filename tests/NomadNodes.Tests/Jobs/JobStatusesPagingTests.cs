using System.Text.Json;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Jobs;

public sealed class JobStatusesPagingTests
{
    [Theory]
    [InlineData(1, false)]
    [InlineData(2, false)]
    [InlineData(2, true)]
    public async Task JobsOfOneIndex_AreListedOnce(int perPage, bool reverse)
    {
        await using var server = await ManualCluster.StartAsync();
        string[] ids = ["a", "b.c", "d", "e", "f"];
        const string Groups = """[{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker"}]}]""";
        var jobs = ids.Select(id => $$"""{"ID": "{{id}}", "TaskGroups": {{Groups}} }""");
        var allocs = ids.Select(id => $$"""{"JobID": "{{id}}", "NodeID": "{{TestServer.NodeId}}", "ClientStatus": "running"}""");
        await server.SendOkAsync("PUT", "/_emulator/state", $$"""
            {"Nodes": [{"ID": "{{TestServer.NodeId}}", "Status": "ready"}], "Fill": true,
             "Jobs": [{{string.Join(',', jobs)}}], "Allocs": [{{string.Join(',', allocs)}}]}
            """);
        var listed = await server.SendOkAsync("GET", "/v1/jobs");
        Assert.Single(listed.EnumerateArray().DistinctBy(job => job.GetProperty("ModifyIndex").GetUInt64()));
        List<string?> seen = [];
        var token = "";

        do
        {
            var query = $"per_page={perPage}&reverse={(reverse ? "true" : "false")}&next_token={Uri.EscapeDataString(token)}";
            using var response = await server.Client.GetAsync(new Uri($"/v1/jobs/statuses?{query}", UriKind.Relative));
            using var page = JsonDocument.Parse(await response.Content.ReadAsStringAsync());
            seen.AddRange(page.RootElement.EnumerateArray().Select(job => job.GetProperty("ID").GetString()));
            token = response.Headers.TryGetValues("X-Nomad-Nexttoken", out var values) ? values.Single() : null;
        }
        while (token is not null && seen.Count <= ids.Length);

        Assert.Equal(ids, seen);
    }
}
