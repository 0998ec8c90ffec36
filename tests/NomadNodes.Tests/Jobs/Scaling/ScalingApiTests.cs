using System.Net;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Jobs;

public sealed class ScalingApiTests
{
    private const string Web =
        """{"Job": {"ID": "web", "TaskGroups": [{"Name": "g", "Count": 1, "Scaling": {"Max": 5},"""
        + """ "Tasks": [{"Name": "t", "Driver": "docker", "Config": {"image": "x"}}]}], "Update": {"MaxParallel": 0}}}""";

    [Fact]
    public async Task Policies_AreListedByJob()
    {
        await using var server = await TestServer.StartAsync();
        foreach (var id in "hcafdbge")
        {
            await server.SendOkAsync("PUT", "/v1/jobs", Web.Replace("web", $"{id}", StringComparison.Ordinal));
        }

        var policies = (await server.SendOkAsync("GET", "/v1/scaling/policies")).EnumerateArray();

        Assert.Equal("abcdefgh", string.Concat(policies.Select(policy => policy.GetProperty("Target").GetProperty("Job").GetString())));
    }

    /// <summary>The results are those of Nomad 1.11.3. ID stands for the beginning of the ID of the policy of the job a.</summary>
    [Theory]
    [InlineData("prefix=ID", "a")]
    [InlineData("prefix=z", "")]
    [InlineData("prefix=ID&job=b&type=x", "a")]
    [InlineData("namespace=*&prefix=ID&type=hor", "a")]
    [InlineData("namespace=*&prefix=ID&type=x", "")]
    [InlineData("namespace=*&job=b", "ab")]
    [InlineData("namespace=other&prefix=ID", "")]
    [InlineData("job=b", "b")]
    [InlineData("job=b&type=hor", "")]
    public async Task Policies_AreSelectedByTheParameters(string query, string jobs)
    {
        await using var server = await TestServer.StartAsync();
        await server.SendOkAsync("PUT", "/v1/jobs", Web.Replace("web", "a", StringComparison.Ordinal));
        var prefix = (await server.SendOkAsync("GET", "/v1/scaling/policies"))[0].GetProperty("ID").GetString()![..7];
        await server.SendOkAsync("PUT", "/v1/jobs", Web.Replace("web", "b", StringComparison.Ordinal));

        var policies = await server.SendOkAsync("GET", "/v1/scaling/policies?" + query.Replace("ID", prefix, StringComparison.Ordinal));

        var found = policies.EnumerateArray().Select(policy => policy.GetProperty("Target").GetProperty("Job").GetString());
        Assert.Equal(jobs, string.Concat(found.Order(StringComparer.Ordinal)));
    }

    [Fact]
    public async Task Policy_StaysTheSame_IfTheJobIsSentAgain()
    {
        await using var server = await TestServer.StartAsync();
        await server.SendOkAsync("PUT", "/v1/jobs", Web);
        var policy = await PolicyAsync(server);

        await server.SendOkAsync("PUT", "/v1/jobs", Web);

        Assert.Equal(0UL, (await server.SendOkAsync("GET", "/v1/job/web")).GetProperty("Version").GetUInt64());
        Assert.Equal(policy, await PolicyAsync(server));
    }

    [Fact]
    public async Task PolicyAndEvents_ArePartOfTheExportedState()
    {
        await using var server = await TestServer.StartAsync();
        await server.SendOkAsync("PUT", "/v1/jobs", Web);
        await server.SendOkAsync(
            "POST",
            "/v1/job/web/scale",
            """{"Target": {"Group": "g"}, "Count": 3, "Message": "more", "Meta": {"load": 7}}""");
        var before = ((await server.SendAsync("GET", "/v1/job/web/scale")).Text, await PolicyAsync(server));
        var document = (await server.SendAsync("GET", "/_emulator/state?secrets=true")).Text;
        await server.SendOkAsync("POST", "/_emulator/reset");
        Assert.Equal("[]", (await server.SendAsync("GET", "/v1/scaling/policies")).Text);

        await server.SendOkAsync("PUT", "/_emulator/state", document);

        Assert.Equal(before, ((await server.SendAsync("GET", "/v1/job/web/scale")).Text, await PolicyAsync(server)));
    }

    [Fact]
    public async Task Events_AreTheLastTwenty()
    {
        await using var server = await TestServer.StartAsync();
        await server.SendOkAsync("PUT", "/v1/jobs", Web);
        for (var i = 0; i < 22; i++)
        {
            await server.SendOkAsync("POST", "/v1/job/web/scale", $$$"""{"Target": {"Group": "g"}, "Message": "{{{i}}}"}""");
        }

        var events = (await server.SendOkAsync("GET", "/v1/job/web/scale"))
            .GetProperty("TaskGroups")
            .GetProperty("g")
            .GetProperty("Events");

        Assert.Equal(
            Enumerable.Range(2, 20).Reverse().Select(i => $"{i}"),
            events.EnumerateArray().Select(one => one.GetProperty("Message").GetString()));
    }

    [Fact]
    public async Task Scale_IsRejected_OutsideThePolicy()
    {
        await using var server = await TestServer.StartAsync();
        await server.SendOkAsync("PUT", "/v1/jobs", Web);
        Assert.Equal(
            (HttpStatusCode.BadRequest, "group count was greater than scaling policy maximum: 6 > 5"),
            await server.SendAsync("PUT", "/v1/job/web/scale", """{"Target": {"Group": "g"}, "Count": 6}"""));
    }

    private static async Task<string> PolicyAsync(TestServer server)
    {
        var stub = (await server.SendOkAsync("GET", "/v1/scaling/policies")).EnumerateArray().Single();
        return (await server.SendAsync("GET", "/v1/scaling/policy/" + stub.GetProperty("ID").GetString())).Text;
    }
}
