using System.Text.Json;
using NomadNodes.Cli.Export;
using NomadNodes.Settings;
using NomadNodes.Tests.Http;
using NomadNodes.Tests.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Program.Export;

/// <summary>Exports of clusters as they are used: with a wrong address, a limited token, a proxy, changed defaults.</summary>
public sealed class ExportHabitsTests : ServerTest
{
    private const string Management = "5ec4e7a0-0000-4000-8000-000000000001";
    private const string Limited = "5ec4e7a0-0000-4000-8000-000000000002";

    private string Address => Server.App.Address.ToString();

    [Fact]
    public async Task WrongAddress_IsAnError()
    {
        await Server.SendOkAsync("PUT", "/_emulator/faults", """{"Path": "/v1/*", "Status": 404, "Text": "no such page"}""");

        var (code, output, errors) = await ExportAsync([], "--from", Address);

        Assert.Equal((1, ""), (code, output));
        Assert.Equal($"GET /v1/nodes did not return a list, but 404. Is {Address} the address of a Nomad server?", errors);
    }

    [Fact]
    public async Task WhatTheTokenCannotRead_IsNamed()
    {
        await Server.SendOkAsync("POST", "/_emulator/reset", """{"Acl": true}""");
        await Server.SendOkAsync("PUT", "/_emulator/state", $$$"""
            {
              "NodePools": [{"Name": "gpu"}], "Nodes": [{"Name": "n", "NodePool": "gpu"}],
               "Namespaces": [{"Name": "open"}, {"Name": "half"}],
              "Jobs": [{"ID": "web", "Namespace": "half", "Type": "service",
               "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker"}]}]}],
              "ACL": {
                "Policies": [{"Name": "some", "Rules": "node { policy = \"read\" } namespace \"open\" { policy = \"read\" } namespace \"half\" { capabilities = [\"list-jobs\"] }"}],
                "Tokens": [{"Type": "management", "SecretID": "{{{Management}}}"},
                 {"Type": "client", "Policies": ["some"], "SecretID": "{{{Limited}}}"}]
              }
            }
            """);

        var (code, _, errors) = await ExportAsync([], "--from", Address, "--token", Limited);
        var all = await ExportAsync([], "--from", Address, "--token", Management);

        Assert.Equal(0, code);
        Assert.Contains(
            "The token cannot read: allocations of the namespace 'default', allocations of the namespace 'half', "
                + "job 'web' of the namespace 'half', jobs of the namespace 'default', node pool 'gpu'. It is not a management token",
            errors,
            StringComparison.Ordinal);
        Assert.DoesNotContain("token cannot", all.Errors, StringComparison.Ordinal);
        Assert.DoesNotContain("management", all.Errors, StringComparison.Ordinal);
    }

    [Fact]
    public async Task ChangesOfTheDefaultNamespace_UnknownAllocations_PortsAndTheRegion_ComeAlong()
    {
        using var folder = new StorageDirectory();
        Directory.CreateDirectory(folder.Path);
        var file = Path.Combine(folder.Path, "seed.json");
        var source = await TestServer.StartAsync(Manual("europe"));
        await source.RegisterAsync(more: """, "Status": "ready" """);
        await source.SendAsync("PUT", "/v1/namespace", """{"Name": "default", "Meta": {"owner": "team"}}""");
        // The first one has ended and is not exported. Its ports are those that the copy would choose by itself.
        await source.SendOkAsync("PUT", "/_emulator/allocations", $$$"""
            [
              {"NodeID": "{{{TestServer.NodeId}}}", "ClientStatus": "complete",
               "Job": {"ID": "web", "Region": "europe", "TaskGroups": [{"Name": "g",
               "Networks": [{"DynamicPorts": [{"Label": "http"}, {"Label": "admin"}]}], "Tasks": [{"Name": "t", "Driver": "docker"}]}]}},
              {"NodeID": "{{{TestServer.NodeId}}}", "ClientStatus": "unknown", "JobID": "web"}
            ]
            """);
        var ports = await PortsAsync(source);

        var (code, _, errors) = await ExportAsync([], "--from", source.App.Address.ToString(), "--output", file, "--keep", "owner");
        var copy = await TestServer.StartAsync(settings => Manual("europe")(settings) with { Seed = file });

        Assert.True(code == 0, errors);
        Assert.EndsWith("Start the server with --Agent:Region europe, the region of this cluster.", errors, StringComparison.Ordinal);
        Assert.Equal(
            "team", (await copy.SendOkAsync("GET", "/v1/namespace/default")).GetProperty("Meta").GetProperty("owner").GetString());
        Assert.Equal("unknown", (await copy.SendOkAsync("GET", "/v1/allocations"))[0].GetProperty("ClientStatus").GetString());
        Assert.Equal("europe", (await copy.SendOkAsync("GET", "/v1/job/web")).GetProperty("Region").GetString());
        Assert.Equal(ports, await PortsAsync(copy));
        await copy.DisposeAsync();
        await source.DisposeAsync();
    }

    [Theory]
    [InlineData("-")]
    [InlineData("/dev/stdout")]
    public async Task NameOfStandardOutput_IsNoFile(string name)
    {
        await using var source = await TestServer.StartAsync();

        var (code, output, _) = await ExportAsync([], "--from", source.Address.ToString(), "--output", name);

        Assert.Equal(0, code);
        Assert.Contains("\"Nodes\"", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task TokenWithTheDocumentedPolicy_ExportsEverything()
    {
        var rules = CodeBlock.AllOf("docs/copy-a-cluster.md", "hcl").Single().Text;
        await Server.SendOkAsync("POST", "/_emulator/reset", """{"Acl": true}""");
        await Server.SendOkAsync("PUT", "/_emulator/state", $$$"""
            {
              "NodePools": [{"Name": "gpu"}], "Nodes": [{"Name": "n", "NodePool": "gpu"}], "Namespaces": [{"Name": "prod"}],
              "Jobs": [{"ID": "web", "Namespace": "prod", "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker"}]}]}],
              "ACL": {
                "Policies": [{"Name": "export", "Rules": {{{JsonSerializer.Serialize(rules)}}}}],
                "Tokens": [{"Type": "client", "Policies": ["export"], "SecretID": "{{{Limited}}}"}]
              }
            }
            """);

        var (_, _, errors) = await ExportAsync([], "--from", Address, "--token", Limited);

        Assert.Contains("1 node pool, 1 node, 1 namespace, 0 allocations, 1 job.", errors, StringComparison.Ordinal);
        Assert.DoesNotContain("cannot read", errors, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Seed_CausesNoWarnings_AndTheSummaryNamesUnsupportedValues()
    {
        await Server.SendOkAsync("POST", "/_emulator/reset", """{"Seed": "demo"}""");
        var namespaces = JsonSerializer.Serialize("""[{"Name": "prod", "Quota": "small", "VaultConfiguration": null, "New\n": 1}]""");
        await Server.SendOkAsync("PUT", "/_emulator/faults", $$"""{"Path": "/v1/namespaces", "Status": 200, "Text": {{namespaces}}}""");

        var (_, seed, errors) = await ExportAsync([], "--from", Address);

        Assert.Contains(@"does not support them: Namespace.New\n, Namespace.Quota.", errors, StringComparison.Ordinal);
        Assert.False((await Server.SendOkAsync("PUT", "/_emulator/state", seed)).TryGetProperty("Warnings", out _));
    }

    [Fact]
    public async Task Gzip_IsRequested()
    {
        await ExportAsync([], "--from", Address, "--nodes-only");

        Assert.Contains("gzip", (await Server.SendOkAsync("GET", "/_emulator/requests")).GetRawText(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Region_IsNamed_WithoutJobs()
    {
        var source = await TestServer.StartAsync(Manual("europe"));

        var (_, _, errors) = await ExportAsync([], "--from", source.App.Address.ToString(), "--nodes-only");

        Assert.Contains("--Agent:Region europe", errors, StringComparison.Ordinal);
        await source.DisposeAsync();
    }

    [Fact]
    public async Task Token_IsNotCalledLimited_IfAclsAreOff()
    {
        var (code, _, errors) = await ExportAsync([], "--from", Address);

        Assert.Equal(0, code);
        Assert.DoesNotContain("management", errors, StringComparison.Ordinal);
    }

    [Fact]
    public async Task UnchangedDefaultNamespace_IsNotExported()
    {
        var (_, output, _) = await ExportAsync([], "--from", Address);

        Assert.Empty(JsonSerializer.Deserialize<JsonElement>(output).GetProperty("Namespaces").EnumerateArray());
    }

    [Theory]
    [InlineData("\"Status\": 200, \"Text\": \"<html>\"", "the address of a Nomad server?")]
    [InlineData("\"Status\": 200, \"Text\": \"{}\"", "the address of a Nomad server?")]
    [InlineData("\"Status\": 200, \"Text\": \"null\"", "the address of a Nomad server?")]
    [InlineData("\"Status\": 200, \"Text\": \"[{}, {\"", "the address of a Nomad server?")]
    [InlineData("\"Status\": 307, \"Headers\": {\"Location\": \"ftp://127.0.0.1:1\"}", "neither HTTP nor HTTPS.")]
    public async Task ResponseOfAnotherProgram_IsAnError(string fault, string end)
    {
        await Server.SendOkAsync("PUT", "/_emulator/faults", $$"""{"Path": "/v1/nodes", {{fault}} }""");

        var (code, _, errors) = await ExportAsync([], "--from", Address);

        Assert.Equal(1, code);
        Assert.EndsWith(end, errors, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Redirect_ToAnotherHost_GetsNoToken()
    {
        var other = await TestServer.StartAsync();
        await Server.SendOkAsync(
            "PUT",
            "/_emulator/faults",
            $$$"""{"Path": "/v1/nodes", "Status": 307, "Headers": {"Location": "{{{other.App.Address}}}v1/nodes"}}""");

        var (code, _, errors) = await ExportAsync(
            new() { ["NOMAD_HTTP_AUTH"] = "me:hunter" }, "--from", Address, "--token", Limited, "--nodes-only");

        Assert.True(code == 0, errors);
        var sent = await other.SendOkAsync("GET", "/_emulator/requests");
        Assert.Contains("/v1/nodes", sent.GetRawText(), StringComparison.Ordinal);
        Assert.DoesNotContain("X-Nomad-Token", sent.GetRawText(), StringComparison.OrdinalIgnoreCase);
        Assert.DoesNotContain("Authorization", sent.GetRawText(), StringComparison.OrdinalIgnoreCase);
        await other.DisposeAsync();
    }

    [Theory]
    [InlineData("http://me:hunter@127.0.0.1:1", null)]
    [InlineData("htp://me:hunter@127.0.0.1:1", null)]
    [InlineData("http://127.0.0.1:1", "me:hunter")]
    [InlineData("me:hunter@127.0.0.1:1", null)]
    [InlineData("http://me:hun/ter@127.0.0.1:1", null)]
    [InlineData("http://me:hun@ter@127.0.0.1:1", null)]
    [InlineData("http:/me:hunter@127.0.0.1:1", null)]
    [InlineData("http://me:12345/hunter@127.0.0.1:1", null)]
    [InlineData("http://hun?ter@127.0.0.1:1", null)]
    [InlineData("http://hun#ter@127.0.0.1:1", null)]
    public async Task Password_IsNotPrinted(string from, string? auth)
    {
        var (code, output, errors) = await ExportAsync(new() { ["NOMAD_HTTP_AUTH"] = auth }, "--from", from);

        Assert.Equal(1, code);
        Assert.DoesNotMatch("hun|ter@|12345", output + errors);
    }

    [Theory]
    [InlineData("--form=http://me:hunter@127.0.0.1:1")]
    [InlineData("--tokn=hunter")]
    [InlineData("--nodes-only=hunter")]
    [InlineData("http://me:hunter@127.0.0.1:1")]
    public async Task Secret_IsNotPrinted_IfItsFlagIsWrong(string argument)
    {
        var (code, output, errors) = await ExportAsync([], argument);

        Assert.Equal(1, code);
        Assert.DoesNotContain("hunter", output + errors, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(null)]
    [InlineData("me:hunter")]
    public async Task HttpAuth_IsSent(string? variable)
    {
        var from = variable is null ? Address.Replace("http://", "http://me:hunter@", StringComparison.Ordinal) : Address;

        await ExportAsync(new() { ["NOMAD_HTTP_AUTH"] = variable }, "--from", from, "--nodes-only");

        Assert.Contains("Authorization", (await Server.SendOkAsync("GET", "/_emulator/requests")).GetRawText(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task CertificateDirectoryAndServerName_Count()
    {
        using var certificates = new TestCertificates();
        using var folder = new StorageDirectory();
        Directory.CreateDirectory(folder.Path);
        File.Copy(certificates.RootFile, Path.Combine(folder.Path, "root.pem"));
        var server = await TestServer.StartAsync(settings => settings with
        {
            Http = settings.Http with { Tls = new TlsSettings { CertFile = certificates.LeafFile, KeyFile = certificates.LeafKeyFile } },
        });
        var from = server.App.Address.ToString();

        var known = await ExportAsync(new() { ["NOMAD_CAPATH"] = folder.Path }, "--from", from);
        var byName = from.Replace("127.0.0.1", "localhost", StringComparison.Ordinal);
        var named = await ExportAsync(new() { ["NOMAD_CAPATH"] = folder.Path, ["NOMAD_TLS_SERVER_NAME"] = "127.0.0.1" }, "--from", byName);
        var other = await ExportAsync(new() { ["NOMAD_CAPATH"] = folder.Path }, "--from", byName);

        Assert.Equal((0, 0, 1), (known.Code, named.Code, other.Code));
        Assert.Contains("Set NOMAD_TLS_SERVER_NAME", other.Errors, StringComparison.Ordinal);
        await server.DisposeAsync();
    }

    private static Func<ServerSettings, ServerSettings> Manual(string region) => settings => settings with
    {
        Agent = new AgentSettings { Region = region },
        Simulation = new SimulationSettings { Mode = SimulationMode.Manual },
    };

    private static async Task<string> PortsAsync(TestServer server)
    {
        var id =
            (await server.SendOkAsync("GET", "/v1/allocations?filter=ClientStatus+==+%22unknown%22"))[0].GetProperty("ID").GetString();
        return (await server.SendOkAsync("GET", $"/v1/allocation/{id}"))
            .GetProperty("AllocatedResources")
            .GetProperty("Shared")
            .GetProperty("Ports")
            .GetRawText();
    }

    private static async Task<(int Code, string Output, string Errors)> ExportAsync(
        Dictionary<string, string?> environment, params string[] args)
    {
        using var output = new StringWriter();
        using var errors = new StringWriter();
        var code = await ExportCommand.RunAsync(args, environment.GetValueOrDefault, new InstantTimers(), output, errors);
        return (code, output.ToString(), errors.ToString().TrimEnd());
    }
}
