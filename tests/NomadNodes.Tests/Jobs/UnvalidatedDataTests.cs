using System.Net;
using System.Text.Json;
using NomadNodes.Settings;
using NomadNodes.Tests.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Jobs;

/// <summary>Seeds, exports and data directories can contain jobs, policies and variables that a client cannot write.</summary>
public sealed class UnvalidatedDataTests
{
    private const string Management = "5ec4e7a0-0000-4000-8000-000000000001";
    private const string Reader = "5ec4e7a0-0000-4000-8000-000000000002";

    private const string InvalidGroups = """
        "TaskGroups": [{"Name": "g", "Disconnect": {"LostAfter": 60000000000, "StopOnClientAfter": 60000000000},
          "Update": {"AutoRevert": true},
          "Tasks": [{"Name": "t", "Driver": "docker", "Services": [{"Name": "web", "Provider": "nomad", "PortLabel": "8080"}],
            "Templates": [{"EmbeddedTmpl": "a", "DestPath": "local/a", "Perms": "rw-r--r--"}],
            "Artifacts": [{"GetterSource": "https://nomad.example/a.zip", "GetterOptions": {"checksum": "none"}}]}]}]
        """;

    private const string Seed = $$"""
        {
          "Nodes": [{"ID": "{{TestServer.NodeId}}", "Status": "ready"}, {"ID": "{{TestServer.OtherId}}", "Status": "ready"}],
          "Fill": true,
          "Jobs": [{"ID": "web", {{InvalidGroups}} }],
          "Variables": [{"Path": "nomad/job-templates/a/b", "Items": {"k": "v"} }, {"Path": "app", "Items": {"k": "v"} }],
          "ACL": {
            "Policies": [
              {"Name": "slash", "Rules": "namespace \"*\" { variables { path \"/a\" {} path \"app\" { capabilities = [\"read\"] } } }"},
              {"Name": "empty", "Rules": "namespace \"default\" { policy = \"read\" variables {} }"},
              {"Name": "inner", "Rules": "node_pool { default { policy = \"read\" } }"}],
            "Tokens": [
              {"Type": "management", "SecretID": "{{Management}}"},
              {"Type": "client", "Policies": ["slash", "empty", "inner"], "SecretID": "{{Reader}}"}]
          }
        }
        """;

    [Theory]
    [InlineData("seed")]
    [InlineData("export")]
    [InlineData("data directory")]
    public async Task Data_Loads_AndItsPoliciesAreInForce(string source)
    {
        using var directory = new StorageDirectory();
        await using var server = await TestServer.StartAsync(settings => settings with
        {
            Acl = new AclSettings { Enabled = true },
            Data = new DataSettings { Directory = source == "data directory" ? directory.Path : "" },
        });
        await server.SendOkAsync("PUT", "/_emulator/state", Seed);
        if (source == "export")
        {
            var export = await server.SendOkAsync("GET", "/_emulator/state?secrets=true");
            await server.SendOkAsync("PUT", "/_emulator/state", export.GetRawText());
        }
        else if (source == "data directory")
        {
            await server.RestartAsync();
        }

        Assert.Equal(HttpStatusCode.OK, await ReadAsync(server, "/v1/job/web", Reader));
        Assert.Equal(HttpStatusCode.OK, await ReadAsync(server, "/v1/node/pool/default", Reader));
        Assert.Equal(HttpStatusCode.OK, await ReadAsync(server, "/v1/var/app", Reader));
        Assert.Equal(HttpStatusCode.Forbidden, await ReadAsync(server, "/v1/var/nomad/job-templates/a/b", Reader));
        Assert.Equal(HttpStatusCode.OK, await ReadAsync(server, "/v1/var/nomad/job-templates/a/b", Management));
    }

    [Fact]
    public async Task Job_CanBeEvaluatedScaledDrainedRevertedAndStopped_ButNotRegistered()
    {
        await using var server = await StartAsync(Seed);
        var job = await server.SendOkAsync("GET", "/v1/job/web");
        var (status, _) = await server.SendAsync("PUT", "/v1/jobs", $$"""{"Job": {{job.GetRawText()}} }""");
        Assert.Equal(HttpStatusCode.InternalServerError, status);

        await server.SendOkAsync("PUT", "/v1/job/web/evaluate");
        await server.SendOkAsync("PUT", "/v1/job/web/scale", """{"Target": {"Group": "g"}, "Count": 2}""");
        Assert.Equal(2, (await SettleAsync(server)).Count);

        await server.SendOkAsync("PUT", $"/v1/node/{TestServer.NodeId}/drain", """{"DrainSpec": {"Deadline": 3600000000000}}""");
        var nodes = (await SettleAsync(server)).Select(alloc => alloc.GetProperty("NodeID").GetString());
        Assert.Equal([TestServer.OtherId, TestServer.OtherId], nodes);

        await server.SendOkAsync("PUT", "/v1/job/web/revert", """{"JobID": "web", "JobVersion": 0}""");
        Assert.Single(await SettleAsync(server));

        await server.SendOkAsync("DELETE", "/v1/job/web");
        Assert.Empty(await SettleAsync(server));
    }

    [Fact]
    public async Task Job_ComesBack_AfterAFailedDeployment()
    {
        await using var server = await StartAsync(Seed);
        await server.SendOkAsync("PUT", "/v1/jobs", """
            {"Job": {"ID": "web", "Update": {"AutoRevert": true}, "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "x"}]}]}}
            """);
        await SettleAsync(server);
        var deployment = await server.SendOkAsync("GET", "/v1/job/web/deployment");

        await server.SendOkAsync("PUT", $"/v1/deployment/fail/{deployment.GetProperty("ID")}");

        Assert.Equal(2, Assert.Single(await SettleAsync(server)).GetProperty("JobVersion").GetInt32());
    }

    [Theory]
    [InlineData(""" "ParameterizedJob": {} """, "dispatch")]
    [InlineData(""" "Periodic": {"Spec": "@yearly"} """, "periodic/force")]
    public async Task Job_CanBeLaunched(string block, string action)
    {
        var groups = InvalidGroups.Replace(""" "Update": {"AutoRevert": true},""", "", StringComparison.Ordinal);
        await using var server = await StartAsync(
            $$"""{"Fleet": {"Count": 1}, "Jobs": [{"ID": "web", "Type": "batch", {{block}}, {{groups}} }]}""");

        await server.SendOkAsync("PUT", "/v1/job/web/" + action, "{}");
        await ManualCluster.AdvanceAsync(server, "1m");

        var child = Assert.Single((await server.SendOkAsync("GET", "/v1/allocations")).EnumerateArray());
        Assert.Equal("running", child.GetProperty("ClientStatus").GetString());
    }

    private static async Task<TestServer> StartAsync(string seed)
    {
        var server = await ManualCluster.StartAsync();
        await server.SendOkAsync("PUT", "/_emulator/state", seed);
        await ManualCluster.AdvanceAsync(server, "1m");
        return server;
    }

    private static async Task<List<JsonElement>> SettleAsync(TestServer server)
    {
        await ManualCluster.AdvanceAsync(server, "2m");
        return await ManualCluster.RunningAsync(server, "web");
    }

    private static async Task<HttpStatusCode> ReadAsync(TestServer server, string path, string token)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, path) { Headers = { { "X-Nomad-Token", token } } };
        using var response = await server.Client.SendAsync(request);
        return response.StatusCode;
    }
}
