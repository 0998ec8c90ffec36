using System.Net;
using System.Text.Json.Nodes;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>Checks and rules understand the notation of a sweep's report, and reject what no request can match.</summary>
public sealed class SelectorTests : JournalTest
{
    private const string Node = $"/v1/node/{TestServer.NodeId}";

    [Theory]
    [InlineData("WRITE", "/v1/node/:id/drain", $"PUT {Node}/drain", $"PUT {Node}/eligibility")]
    [InlineData("GET", "/v1/node/{id}", $"GET {Node}", $"GET {Node}/allocations")]
    [InlineData("GET", "/v1/var/:path", "GET /v1/var/nomad/jobs/web", "GET /v1/vars")]
    [InlineData("WATCH", "/v1/nodes", "GET /v1/nodes?index=1", "GET /v1/nodes?index=0")]
    [InlineData("watch", "*", "GET /v1/event/stream", $"PUT {Node}/drain?index=1")]
    public async Task RulesAndChecks_SelectTheSameRequests(string method, string path, string selected, string other)
    {
        var query = $"?method={method}&path={path}";
        await Server.SendOkAsync("PUT", "/_emulator/faults", $$"""{"Method": "{{method}}", "Path": "{{path}}", "Status": 503}""");

        Assert.NotEqual(HttpStatusCode.ServiceUnavailable, await SendAsync(other));
        await Server.SendOkAsync("GET", $"/_emulator/requests/check{query}&count=0");

        Assert.Equal(HttpStatusCode.ServiceUnavailable, await SendAsync(selected));
        await Server.ErrorsAsync(HttpStatusCode.ExpectationFailed, "GET", $"/_emulator/requests/check{query}&count=0");
        Assert.Single(await JournalAsync(query));
        Assert.Single(await WaitAsync(query));
    }

    [Fact]
    public async Task Watchers_AreFoundAndInterrupted()
    {
        await Server.RegisterAsync();
        using var leave = new CancellationTokenSource();
        Task watch = Server.Client.GetAsync($"{Node}?index=999", leave.Token);

        await Server.SendOkAsync("GET", "/_emulator/requests/watchers?path=/v1/node/:id");
        var result = await Server.SendOkAsync("POST", "/_emulator/requests/interrupt?method=WATCH&path=/v1/node/{id}");

        Assert.Equal(1, result.GetProperty("Interrupted").GetInt32());
        await leave.CancelAsync();
        await watch.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
    }

    [Theory]
    [InlineData("Path", "/v1/nodes?stale", "It has a query.")]
    [InlineData("Path", "http://nomad.example/v1/nodes", "It has a host.")]
    [InlineData("Path", "//nomad.example/v1/nodes", "It has a host.")]
    [InlineData("Path", "nomad.example:4646/v1/nodes", "It has a host.")]
    [InlineData("Path", "v1/nodes", "It lacks its first slash.")]
    [InlineData("Path", "GET /v1/nodes", "It begins with a method.")]
    [InlineData("Path", "/v1/node/:id/drain#1:lost", "the number of a sweep's point")]
    [InlineData("Path", "/v1/nodes/:id/drain", "Did you mean /v1/node/:id/drain?")]
    [InlineData("Path", "/v1/node/:id/drian", "Did you mean /v1/node/:id/drain?")]
    [InlineData("Path", "/v1/nodes/*/drain", "Did you mean /v1/node/:id/drain?")]
    [InlineData("Path", "/v1/node/*/drian", "Did you mean /v1/node/:id/drain?")]
    [InlineData("Path", "/v1/node/:id/drian*", "is not a route")]
    [InlineData("Path", "/v1/node/*/drain/*", "is not a route")]
    [InlineData("Path", "/v1/jobs/*/scale", "is not a route")]
    [InlineData("Path", "/v1/deployment/*/promote", "is not a route")]
    [InlineData("Path", "/v1/nodez*", "is not a route")]
    [InlineData("Path", "/node/*", "is not a route")]
    [InlineData("Path", "/v1/node/<id>/drain", "It has an unknown kind of placeholder.")]
    [InlineData("Path", "/v1/node/.*/drain", "It has an unknown kind of placeholder.")]
    [InlineData("Path", "/_emulator/node/*/terminate", "is not a path of Nomad's API")]
    [InlineData("Method", "WRTIE", "Did you mean WRITE?")]
    [InlineData("Method", "*", "Leave it out for all methods.")]
    [InlineData("Method", "any", "Leave it out for all methods.")]
    [InlineData("Token", "deployer", "is not the accessor ID")]
    public Task WhatCannotMatch_IsRejected_WithTheCause(string name, string value, string cause) => AssertRejectedAsync(name, value, cause);

    [Theory]
    [InlineData("/v1/*")]
    [InlineData("*/drain")]
    [InlineData("/v1/*/drain")]
    [InlineData("/v1/*/nodes")]
    [InlineData("/v1/*/web/scale")]
    [InlineData("/v1/node*")]
    [InlineData("/v1/node/*/dr*")]
    [InlineData("/v1/node/*/nodes")]
    [InlineData("/v1/node/f74*/drain")]
    [InlineData("/v1/node/pool/gpu-*")]
    [InlineData("/v1/job/*/dispatch-*")]
    [InlineData("/v1/var/nomad/*/web")]
    [InlineData("/v1/deployment/*/f7476465")]
    [InlineData("/v1/client/allocation/*/restart")]
    [InlineData("/v1/agent/keyring/*")]
    [InlineData("/v1/volume/csi/*/detach")]
    [InlineData("/v1/quota/*")]
    public async Task PathWithAStar_IsAccepted_IfAnEndpointHasIt(string path)
    {
        await Server.SendOkAsync("GET", $"/_emulator/requests/check?path={path}&count=0");
        var rules = await Server.SendOkAsync("PUT", "/_emulator/faults", $$"""{"Path": "{{path}}", "Status": 503}""");

        Assert.Equal(path, rules.GetProperty("Faults")[0].GetProperty("Path").GetString());
    }

    [Fact]
    public async Task Secret_InPlaceOfTheAccessorId_IsRejected()
    {
        await Server.SendOkAsync("POST", "/_emulator/reset", """{"Acl": true}""");
        var token = await Server.SendOkAsync("PUT", "/v1/acl/bootstrap");

        await AssertRejectedAsync("Token", token.GetProperty("SecretID").GetString()!, "is not the accessor ID");
    }

    [Theory]
    [InlineData("prefix=ab", HttpStatusCode.OK)]
    [InlineData("index=1&wait=1ms", HttpStatusCode.ExpectationFailed)]
    public async Task DroppedWatch_IsNotRuledOut_ByAPlainReadOfItsPath(string query, HttpStatusCode expected)
    {
        await using var small = await TestServer.StartAsync(settings => settings with { Journal = settings.Journal with { Capacity = 1 } });
        await small.SendAsync("GET", "/v1/nodes");
        await small.SendAsync("GET", $"/v1/nodes?{query}");
        await small.SendAsync("GET", "/v1/jobs");

        Assert.Equal(expected, (await small.SendAsync("GET", "/_emulator/requests/check?method=WATCH&count=0")).Status);
    }

    private async Task AssertRejectedAsync(string name, string value, string cause)
    {
        var query = $"?{name}={Uri.EscapeDataString(value)}";
        (string Method, string Path, string? Body)[] calls =
        [
            ("GET", $"requests/check{query}&count=0", null),
            ("GET", $"requests/count{query}", null),
            ("GET", $"requests/wait{query}", null),
            ("POST", $"requests/interrupt{query}", null),
            ("PUT", "faults", new JsonObject { [name] = value, ["Drop"] = true }.ToJsonString()),
        ];
        foreach (var (method, path, body) in calls)
        {
            var errors = await Server.ErrorsAsync(HttpStatusCode.BadRequest, method, $"/_emulator/{path}", body);
            Assert.Contains(cause, Assert.Single(errors), StringComparison.Ordinal);
        }
    }

    private async Task<HttpStatusCode> SendAsync(string request) =>
        (await Server.SendAsync(request.Split(' ')[0], request.Split(' ')[1])).Status;
}
