using System.Net;
using System.Text.Json;
using NomadNodes.Errors;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Jobs;

public sealed class JobWritesApiTests(TestServer server) : IClassFixture<TestServer>
{
    private const string NoPath = "No path to region";

    /// <summary>Method, path, body, status and text.</summary>
    public static TheoryData<string, string, string?, int, string> InvalidRequests => new()
    {
        { "PUT", "/v1/jobs", null, 400, "Request body is empty" },
        { "PUT", "/v1/jobs", "{}", 400, "Job must be specified" },
        { "PUT", "/v1/jobs", "null", 400, "Job must be specified" },
        { "PUT", "/v1/jobs", "{bad", 400, "invalid character 'b' looking for beginning of object key string" },
        { "POST", "/v1/jobs", """{"Job":{}}""", 400, "Job ID hasn't been provided" },
        {
            "PUT",
            "/v1/jobs",
            """{"Job":{"ID":""}}""",
            500,
            MultiError.Text(["Missing job ID", "Missing job name", "Missing job task groups"])
        },
        { "PUT", "/v1/job/other", """{"Job":{"ID":"web"}}""", 400, "Job ID does not match name" },
        { "PUT", "/v1/job/a%2Fc", """{"Job":{"ID":"a/b"}}""", 400, "Job ID does not match name" },
        {
            "PUT",
            "/v1/job/other",
            """{"Job":{"ID":5}}""",
            400,
            "json: cannot unmarshal number into Go struct field Job.Job.ID of type string"
        },
        { "PUT", "/v1/jobs", """{"Job":{"ID":"x","Region":"mars"}}""", 500, NoPath },
        { "PUT", "/v1/jobs?region=mars", """{"Job":{"ID":"x"}}""", 500, NoPath },
        { "PUT", "/v1/jobs", """{"Job":{"ID":"x"},"Region":"mars"}""", 500, NoPath },
        { "PUT", "/v1/jobs", """{"Job":{"ID":"x"}}""", 500, MultiError.Text(["Missing job task groups"]) },
        { "PUT", "/v1/job/", """{"Job":{"ID":"x"}}""", 500, MultiError.Text(["Missing job task groups"]) },
        { "PUT", "/v1/jobs?namespace=nope", Body(""), 500, MultiError.Text(["job \"web\" is in nonexistent namespace \"nope\""]) },
        { "DELETE", "/v1/jobs", null, 405, "Invalid method" },
        { "DELETE", "/v1/job/web?region=mars", null, 500, NoPath },
        { "DELETE", "/v1/job/web?eval_priority=101", null, 400, "Eval priority must be between 1 and 100 inclusively" },
        {
            "DELETE",
            "/v1/job/web?purge=maybe",
            null,
            500,
            "Failed to parse value of \"purge\" (maybe) as a bool: strconv.ParseBool: parsing \"maybe\": invalid syntax"
        },
    };

    [Theory]
    [MemberData(nameof(InvalidRequests))]
    public async Task Write_IsRejected_WithTheServersText(string method, string path, string? body, int status, string text)
    {
        var index = server.Index;

        Assert.Equal(((HttpStatusCode)status, text), await server.SendAsync(method, path, body));
        Assert.Equal(index, server.Index);
    }

    [Fact]
    public async Task Register_Rejects_WhatNestsTooDeeply()
    {
        var config = new string('[', 9_900) + new string(']', 9_900);

        var (status, text) = await server.SendAsync(
            "PUT",
            "/v1/jobs",
            $$$"""{"Job":{"ID":"x","TaskGroups":[{"Tasks":[{"Config":{"a":{{{config}}} }}]}]}}""");

        Assert.Equal((HttpStatusCode.BadRequest, "a value nests deeper than 32 levels"), (status, text));
    }

    [Fact]
    public async Task Job_IsRegisteredStoppedAndPurged()
    {
        await using var server = await TestServer.StartAsync();
        var registered = await server.SendOkAsync("PUT", "/v1/job/a%2Fb", Body("", "a/b"));
        var stopped = await server.SendOkAsync("DELETE", "/v1/job/a%2Fb");
        var purged = await server.SendOkAsync("DELETE", "/v1/job/a%2Fb?purge=true");

        Assert.Equal(
            $$"""{"EvalCreateIndex":8,"EvalID":"{{Id(registered)}}","Index":8,"JobModifyIndex":8,"KnownLeader":false,"LastContact":0,"NextToken":"","Warnings":""}""",
            registered.GetRawText());
        // The scheduler uses other indexes in between.
        var index = stopped.GetProperty("Index").GetInt32();
        Assert.True(index > 8);
        Assert.Equal(
            $$"""{"EvalCreateIndex":{{index}},"EvalID":"{{Id(stopped)}}","Index":{{index}},"JobModifyIndex":{{index}},"KnownLeader":false,"LastContact":0,"NextToken":"","VolumeEvalID":"","VolumeEvalIndex":0}""",
            stopped.GetRawText());
        Assert.True(purged.GetProperty("Index").GetInt32() > index);
    }

    [Theory]
    [InlineData("PUT", "8")]
    [InlineData("DELETE", "0")]
    public async Task Write_SaysItsIndex_AndThatOfNoWriteIsZero(string method, string index)
    {
        await using var server = await TestServer.StartAsync();
        using var request = new HttpRequestMessage(new HttpMethod(method), "/v1/job/web");
        if (method == "PUT")
        {
            request.Content = new StringContent(Body(""));
        }

        using var response = await server.Client.SendAsync(request);

        Assert.Equal([index], response.Headers.GetValues("X-Nomad-Index"));
        Assert.Equal("application/json", response.Content.Headers.ContentType?.ToString());
        Assert.Equal(
            index,
            JsonSerializer.Deserialize<JsonElement>(await response.Content.ReadAsStringAsync()).GetProperty("Index").GetRawText());
    }

    private static string Body(string members, string id = "web") =>
        $$"""{"Job":{{SentJobs.Simple(members).Replace("\"web\"", $"\"{id}\"", StringComparison.Ordinal)}}}""";

    private static string Id(JsonElement response) => response.GetProperty("EvalID").GetString()!;
}
