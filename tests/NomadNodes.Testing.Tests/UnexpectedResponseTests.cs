using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace NomadNodes.Testing.Tests;

/// <summary>A proxy or another program at the address can send responses that NomadNodes never sends.</summary>
public sealed class UnexpectedResponseTests
{
    [Theory]
    [InlineData("<html>Sign in</html>")]
    [InlineData("null")]
    public async Task UnreadableBody_IsReportedWithItsRequest(string body)
    {
        await using var other = await OtherServer.StartAsync(app => app.MapGet("/v1/nodes", () => body));
        await using var nomad = NomadServer.Connect(other.Address);

        var error = await Assert.ThrowsAsync<NomadControlException>(() => nomad.Nodes.ListAsync());

        Assert.Equal(HttpStatusCode.OK, error.StatusCode);
        Assert.StartsWith("GET /v1/nodes returned 200 with a body that cannot be read: ", error.Message);
    }

    [Fact]
    public async Task ErrorInAnotherForm_IsShownAsItIs()
    {
        const string Body = """{"Errors": 1}""";
        await using var other = await OtherServer.StartAsync(app => app.MapGet("/v1/nodes", () => Results.Text(Body, statusCode: 502)));
        await using var nomad = NomadServer.Connect(other.Address);

        var error = await Assert.ThrowsAsync<NomadControlException>(() => nomad.Nodes.ListAsync());

        Assert.Equal([Body], error.Errors);
    }

    [Fact]
    public async Task NewCluster_IsRemoved_IfItCannotBeReached()
    {
        var removals = 0;
        await using var other = await OtherServer.StartAsync(app =>
        {
            app.MapPost("/_emulator/clusters/lost", () => """{"Name": "lost"}""");
            app.MapDelete("/_emulator/clusters/lost", () => Interlocked.Increment(ref removals));
        });
        await using var nomad = NomadServer.Connect(other.Address);

        await Assert.ThrowsAsync<NomadControlException>(() => nomad.Clusters.CreateAsync("lost"));

        Assert.Equal(1, removals);
    }

    [Fact]
    public async Task Timeout_IsReported_IfTheServerHasNoExplanation()
    {
        await using var other = await OtherServer.StartAsync(app => app.MapGet("/v1/nodes", (HttpResponse response) =>
        {
            response.Headers["X-Nomad-Index"] = "1";
            return "[]";
        }));
        await using var nomad = NomadServer.Connect(other.Address);

        await Assert.ThrowsAsync<NomadTimeoutException>(() => nomad.Nodes.WaitForAllAsync(_ => false, TimeSpan.FromMilliseconds(1)));
    }
}
