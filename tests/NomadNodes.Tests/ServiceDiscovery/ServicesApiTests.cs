using System.Net;
using System.Text.Json;
using NomadNodes.Settings;
using NomadNodes.Tests.Emulator;
using NomadNodes.Tests.Jobs;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.ServiceDiscovery;

/// <summary>The services that simulated clients register.</summary>
public sealed class ServicesApiTests : IAsyncLifetime
{
    private const string Node = TestServer.NodeId;

    private TestServer _server = null!;

    public async ValueTask InitializeAsync()
    {
        _server = await TestServer.StartAsync(settings => settings with { Clock = new ClockSettings { Mode = ClockMode.Manual } });
        await _server.SendOkAsync(
            "PUT",
            "/_emulator/nodes",
            $$"""{"Nodes": [{"ID": "{{Node}}", "Status": "ready", "Datacenter": "dc1"}], "Fill": true}""");
        await _server.SendOkAsync("PUT", "/v1/jobs", """
            {"Job": {"ID": "web", "TaskGroups": [{"Name": "g", "Networks": [{"DynamicPorts": [{"Label": "http"}]}],
              "Services": [{"Name": "web", "Provider": "nomad", "PortLabel": "http", "Tags": ["a"]}],
              "Tasks": [{"Name": "t", "Driver": "docker", "Config": {"image": "x"},
               "Services": [{"Name": "admin", "Provider": "nomad", "PortLabel": "http"}]}]}]}}
            """);
        await _server.SendOkAsync("PUT", "/v1/jobs", """
            {"Job": {"ID": "other", "TaskGroups": [{"Name": "g", "Services": [{"Name": "other", "Provider": "consul"}],
             "Tasks": [{"Name": "t", "Driver": "docker"}]}]}}
            """);
        await AdvanceAsync();
    }

    public async ValueTask DisposeAsync() => await _server.DisposeAsync();

    [Fact]
    public async Task Services_AreRegistered_WhileTheAllocationRuns()
    {
        var alloc = (await _server.SendOkAsync("GET", "/v1/job/web/allocations"))[0].GetProperty("ID").GetString();

        Assert.Equal(
            ["admin", "web"],
            (await _server.SendOkAsync("GET", "/v1/services"))[0]
                .GetProperty("Services")
                .EnumerateArray()
                .Select(service => service.GetProperty("ServiceName").GetString()));
        var web = (await _server.SendOkAsync("GET", "/v1/service/web"))[0];
        Assert.Equal($"_nomad-task-{alloc}-group-g-web-http", web.GetProperty("ID").GetString());
        Assert.InRange(web.GetProperty("Port").GetInt32(), 20_000, 32_000);
        Assert.Equal(
            $"_nomad-task-{alloc}-t-admin-http",
            (await _server.SendOkAsync("GET", "/v1/service/admin"))[0].GetProperty("ID").GetString());
        Assert.Equal(2, (await _server.SendOkAsync("GET", $"/v1/allocation/{alloc}/services")).GetArrayLength());

        await _server.SendOkAsync("DELETE", "/v1/job/web");
        await AdvanceAsync();

        Assert.Equal("[]", (await _server.SendAsync("GET", "/v1/services")).Text);
    }

    [Theory]
    [InlineData("other")]
    [InlineData("*")]
    public async Task ServicesOfAnAllocation_AreNotFound_InAnotherNamespace(string ns)
    {
        await _server.SendOkAsync("PUT", "/v1/namespace", """{"Name": "other"}""");
        var alloc = (await _server.SendOkAsync("GET", "/v1/job/web/allocations"))[0].GetProperty("ID").GetString();

        Assert.Equal(
            (HttpStatusCode.NotFound, "allocation not found"),
            await _server.SendAsync("GET", $"/v1/allocation/{alloc}/services?namespace={ns}"));
    }

    [Theory]
    [InlineData("filter=ServiceName==web")]
    [InlineData("filter=((")]
    [InlineData("per_page=1")]
    [InlineData("next_token=z")]
    public async Task ServicesOfAJobOrAnAllocation_IgnoreTheParametersOfLists(string query)
    {
        var alloc = (await _server.SendOkAsync("GET", "/v1/job/web/allocations"))[0].GetProperty("ID").GetString();

        Assert.Equal(2, (await _server.SendOkAsync("GET", $"/v1/job/web/services?{query}")).GetArrayLength());
        Assert.Equal(2, (await _server.SendOkAsync("GET", $"/v1/allocation/{alloc}/services?{query}")).GetArrayLength());
    }

    [Fact]
    public async Task NewJob_WakesAQueryOfItsServices()
    {
        var reader = await BlockedReader.StartAsync(_server, "/v1/job/new/services", 1);

        await _server.SendOkAsync("PUT", "/v1/jobs", $$"""{"Job": {"ID": "new", "TaskGroups": [{{SentJobs.Group}}]} }""");

        Assert.Equal("[]", await reader.Response);
    }

    [Fact]
    public async Task Services_AreGone_IfTheNodeIsDown()
    {
        await _server.SendOkAsync("PUT", $"/_emulator/node/{Node}/status", """{"Status": "down"}""");
        await AdvanceAsync();

        Assert.Equal("[]", (await _server.SendAsync("GET", "/v1/service/web")).Text);
    }

    [Theory]
    [InlineData($"/_emulator/node/{Node}/status", """{"Status": "down"}""", "PlanResult")]
    [InlineData($"/v1/node/{Node}/purge", null, "PlanResult")]
    [InlineData($"/v1/node/{Node}/drain", """{"DrainSpec": {"Deadline": -1}}""", "ServiceDeregistration")]
    public async Task Removal_IsAnEventOfThePlan_OnlyIfTheAllocationIsLost(string path, string? body, string type)
    {
        using var stream = await RawStream.OpenAsync(_server.Port, $"?topic=Service:admin&index={_server.Index}");

        await _server.SendOkAsync("PUT", path, body);
        await AdvanceAsync();

        Assert.Equal(type, (await NextEventAsync(stream)).GetProperty("Type").GetString());
    }

    [Fact]
    public async Task Services_ArePartOfTheExportedState()
    {
        var before = (await _server.SendAsync("GET", "/v1/job/web/services")).Text;
        var document = (await _server.SendAsync("GET", "/_emulator/state?secrets=true")).Text;
        await _server.SendOkAsync("POST", "/_emulator/reset");

        await _server.SendOkAsync("PUT", "/_emulator/state", document);

        Assert.Equal(before, (await _server.SendAsync("GET", "/v1/job/web/services")).Text);
    }

    [Fact]
    public async Task Events_FollowTheStart_AnUpdateInPlace_AndTheStop()
    {
        using var stream = await RawStream.OpenAsync(_server.Port, $"?topic=Service:shop&index={_server.Index}");

        await RunShopAsync(""" "Tags": ["a"]""");
        var started = await NextEventAsync(stream);
        await RunShopAsync(""" "Tags": ["b"]""");
        var updated = await NextEventAsync(stream);
        await _server.SendOkAsync("DELETE", "/v1/job/store?purge=true");
        var stopped = await NextEventAsync(stream);

        Assert.Equal(("ServiceRegistration", "a"), Summary(started));
        Assert.Equal(("ServiceRegistration", "b"), Summary(updated));
        Assert.Equal(("ServiceDeregistration", "b"), Summary(stopped));
        Assert.Equal("""["store","shop"]""", started.GetProperty("FilterKeys").GetRawText());
        Assert.Equal(started.GetProperty("Key").GetString(), stopped.GetProperty("Key").GetString());

        static (string?, string?) Summary(JsonElement one) =>
            (one.GetProperty("Type").GetString(), one.GetProperty("Payload").GetProperty("Service").GetProperty("Tags")[0].GetString());
    }

    [Theory]
    [InlineData("${node.datacenter}-${NOMAD_JOB_NAME}.${NOMAD_GROUP_NAME}[${NOMAD_ALLOC_INDEX}]", "dc1-store.g[0]")]
    [InlineData("${NOMAD_TASK_NAME} ${attr.kernel.name} ${NOMAD_PORT_http} ${NOMAD_MEMORY_LIMIT}", "t linux 8080 300")]
    [InlineData("${NOMAD_META_a_b} ${NOMAD_META_A_B} ${OWN}", "dc1 dc1 default")]
    [InlineData("${meta.nope} ${NOMAD_META_a-b} $NOMAD_DC ${ NOMAD_DC }", "${meta.nope} ${NOMAD_META_a-b} $NOMAD_DC ${ NOMAD_DC }")]
    public async Task Variables_AreReplaced_IfTheyHaveAValue(string tag, string replaced)
    {
        await RunShopAsync($$""" "Tags": ["{{tag}}"]""", name: "shop-${NOMAD_DC}");

        Assert.Equal(replaced, (await _server.SendOkAsync("GET", "/v1/service/shop-dc1"))[0].GetProperty("Tags")[0].GetString());
    }

    [Fact]
    public async Task Canary_GetsTheUsualTags_WhenItIsPromoted()
    {
        const string Tags = """ "Tags": ["live"], "CanaryTags": ["canary"]""";
        await RunShopAsync(Tags);
        await RunShopAsync(Tags, group: """ "Update": {"Canary": 1}, "Meta": {"release": "2"},""");
        var waiting = await IdsAsync("?filter=canary in Tags");
        var id = (await _server.SendOkAsync("GET", "/v1/job/store/deployment")).GetProperty("ID").GetString();

        await _server.SendOkAsync("PUT", $"/v1/deployment/promote/{id}", $$"""{"DeploymentID": "{{id}}", "All": true}""");
        await AdvanceAsync();

        Assert.Equal([Assert.Single(waiting)], await IdsAsync("?filter=live in Tags"));
    }

    [Fact]
    public async Task Choice_StaysTheSame_WhenAnotherInstanceIsDeleted()
    {
        await RunShopAsync(""" "Tags": []""", group: """ "Count": 4, "Update": {"MaxParallel": 4},""");
        var (all, ranked, chosen) = (await IdsAsync(""), await IdsAsync("?choose=9|key"), await IdsAsync("?choose=2|key"));

        var deleted = await _server.SendAsync("DELETE", $"/v1/service/shop/{ranked[3]}");
        var elsewhere = await _server.SendAsync("DELETE", $"/v1/service/shop/{ranked[2]}?namespace=other");

        Assert.Equal(all, ranked.Order(StringComparer.Ordinal));
        Assert.Equal(ranked[..2], chosen);
        Assert.Equal((HttpStatusCode.OK, ""), deleted);
        Assert.Equal((HttpStatusCode.InternalServerError, "service registration not found"), elsewhere);
        Assert.Equal(ranked[..3], await IdsAsync("?choose=9|key"));
    }

    [Fact]
    public async Task Delete_NeedsAPermission()
    {
        await _server.SendOkAsync("POST", "/_emulator/reset", """{"Acl": true}""");

        Assert.Equal(HttpStatusCode.Forbidden, (await _server.SendAsync("DELETE", "/v1/service/shop/a")).Status);
    }

    private static async Task<JsonElement> NextEventAsync(RawStream stream)
    {
        while (true)
        {
            if (JsonSerializer.Deserialize<JsonElement>((await stream.NextLineAsync())!).TryGetProperty("Events", out var events))
            {
                return Assert.Single(events.EnumerateArray());
            }
        }
    }

    private async Task<string[]> IdsAsync(string query) =>
        [.. (await _server.SendOkAsync("GET", "/v1/service/shop" + query)).EnumerateArray().Select(one => $"{one.GetProperty("ID")}")];

    private async Task RunShopAsync(string service, string name = "shop", string group = "")
    {
        await _server.SendOkAsync("PUT", "/v1/jobs", $$$$"""
            {"Job": {"ID": "store", "Meta": {"a-b": "${NOMAD_DC}"}, "TaskGroups": [{"Name": "g", {{{{group}}}}
              "Networks": [{"DynamicPorts": [{"Label": "http", "To": 8080}]}],
              "Tasks": [{"Name": "t", "Driver": "docker", "Env": {"OWN": "${NOMAD_NAMESPACE}"},
               "Services": [{"Name": "{{{{name}}}}", "Provider": "nomad", "PortLabel": "http", {{{{service}}}} }]}]}]}}
            """);
        await AdvanceAsync();
    }

    private Task<JsonElement> AdvanceAsync() => _server.SendOkAsync("POST", "/_emulator/clock/advance", """{"By": "30s"}""");
}
