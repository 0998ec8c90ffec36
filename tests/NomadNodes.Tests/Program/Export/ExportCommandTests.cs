using System.Text.Json;
using System.Text.RegularExpressions;
using NomadNodes.Cli.Export;
using NomadNodes.Settings;
using NomadNodes.Tests.Http;
using NomadNodes.Tests.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Program.Export;

/// <summary>Our server stands for the real cluster. Another server starts with its export.</summary>
public sealed partial class ExportCommandTests : IAsyncLifetime
{
    private const string Root = "5ec4e7a0-0000-4000-8000-000000000002";

    // Between two servers these differ, as they do between two runs of a cluster.
    private static readonly string[] Own =
        ["CreateIndex", "ModifyIndex", "JobModifyIndex", "StatusUpdatedAt", "SubmitTime", "Events", "LastDrain", "IdentitySigningKeyID"];

    private readonly TestServer _server =
        new(settings => settings with { Seed = "demo", Simulation = new SimulationSettings { Mode = SimulationMode.Manual } });
    private readonly StorageDirectory _folder = new();

    public ValueTask InitializeAsync()
    {
        Directory.CreateDirectory(_folder.Path);
        return _server.InitializeAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        _folder.Dispose();
    }

    [Fact]
    public async Task Export_IsASeed_AndTheListsAgree()
    {
        await _server.SendAsync("PUT", "/v1/namespace", """{"Name": "prod", "Description": "that counts"}""");
        var sick = (await _server.SendOkAsync("GET", "/v1/nodes?filter=Status%3D%3Dready"))[0].GetProperty("ID");
        await _server.SendOkAsync("PUT", $"/_emulator/node/{sick}/driver", """{"Name": "docker", "Healthy": false}""");
        var file = Path.Combine(_folder.Path, "seed.json");

        var (code, output, summary) = await ExportAsync("--from", _server.App.Address.ToString(), "--output=" + file, "--keep-values");

        Assert.Equal((0, ""), (code, output));
        Assert.StartsWith($"Exported from {_server.App.Address}: ", summary);
        var copy = await TestServer.StartAsync(settings =>
            settings with { Seed = file, Simulation = new SimulationSettings { Mode = SimulationMode.Manual } });
        foreach (var list in new[] { "/v1/nodes?os=true&resources=true", "/v1/node/pools", "/v1/namespaces" })
        {
            Assert.Equal(await ReadAsync(_server, list), await ReadAsync(copy, list));
        }

        foreach (var node in (await _server.SendOkAsync("GET", "/v1/nodes"))
            .EnumerateArray()
            .Select(node => node.GetProperty("ID").GetString()))
        {
            Assert.Equal(await ReadAsync(_server, $"/v1/node/{node}"), await ReadAsync(copy, $"/v1/node/{node}"));
        }

        Assert.Equal(
            await NamesAsync(_server, "/v1/jobs?namespace=*", "Namespace", "ID", "Type", "Priority", "NodePool"),
            await NamesAsync(copy, "/v1/jobs?namespace=*", "Namespace", "ID", "Type", "Priority", "NodePool"));
        Assert.Equal(await LivingAsync(_server), await LivingAsync(copy));
        await copy.DisposeAsync();
    }

    [Fact]
    public async Task Export_KeepsMetadataDynamic()
    {
        const string path = $"/v1/client/metadata?node_id={TestServer.NodeId}";
        await _server.SendOkAsync("POST", "/_emulator/reset", """{"Seed": "empty", "Realistic": true}""");
        await _server.RegisterAsync(more: """, "Status": "ready", "Meta": {"a": "1", "b": "2", "c": "3"}""");
        await _server.SendOkAsync("POST", path, """{"Meta": {"a": "moved", "b": null, "d": "new"}}""");

        var (_, seed, summary) = await ExportAsync("--from", _server.App.Address.ToString(), "--keep", "a,b,c,d");

        Assert.DoesNotContain("metadata", summary, StringComparison.Ordinal);
        await using var copy = await TestServer.StartAsync();
        Assert.False((await copy.SendOkAsync("PUT", "/_emulator/state", seed)).TryGetProperty("Warnings", out _));
        Assert.True(JsonElement.DeepEquals(await _server.SendOkAsync("GET", path), await copy.SendOkAsync("GET", path)));
        Assert.Equal("moved", (await copy.ReadNodeAsync()).GetProperty("Meta").GetProperty("a").GetString());
    }

    [Fact]
    public async Task Export_HasTheRemovalOfTheLastDynamicValue_WhileItWaits()
    {
        const string path = $"/v1/client/metadata?node_id={TestServer.NodeId}";
        await using var source = await TestServer.StartAsync(settings => settings with { Clock = new() { Mode = ClockMode.Manual } });
        await source.RegisterAsync(more: """, "Status": "ready" """);
        await source.SendOkAsync("POST", path, """{"Meta": {"a": "1"}}""");
        await source.SendOkAsync("POST", "/_emulator/clock/advance", """{"By": "7s"}""");
        await source.SendOkAsync("POST", path, """{"Meta": {"a": null}}""");

        var (_, seed, _) = await ExportAsync("--from", source.App.Address.ToString());

        await using var copy = await TestServer.StartAsync();
        await copy.SendOkAsync("PUT", "/_emulator/state", seed);
        Assert.Empty((await copy.SendOkAsync("GET", path)).GetProperty("Meta").EnumerateObject());
    }

    [Theory]
    [InlineData(403)]
    [InlineData(404)]
    [InlineData(500)]
    public async Task Export_AsksAFailingClientOnce_AndKeepsTheMetadataOfItsNode(int status)
    {
        await _server.SendOkAsync("POST", "/_emulator/reset", """{"Seed": "empty"}""");
        await _server.RegisterAsync(more: """, "Status": "ready", "Meta": {"a": "1"}""");
        await _server.SendOkAsync("PUT", "/_emulator/faults", $$"""{"Path": "/v1/client/metadata", "Status": {{status}}, "Count": 1}""");

        var (code, seed, summary) = await ExportAsync("--from", _server.App.Address.ToString(), "--keep", "a");

        Assert.Equal(0, code);
        Assert.Contains("The metadata of 1 ready node is all static in the seed", summary, StringComparison.Ordinal);
        Assert.Equal("1", JsonElement.Parse(seed).GetProperty("Nodes")[0].GetProperty("Meta").GetProperty("a").GetString());
    }

    [Fact]
    public async Task Export_HoldsNoSecrets()
    {
        await _server.SendOkAsync("PUT", "/v1/jobs", """
            {"Job": {"ID": "keeper", "Meta": {"owner": "team", "db_password": "hunter-meta"},
             "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker",
              "Env": {"PLAIN": "hunter-env"}, "Templates": [{"EmbeddedTmpl": "hunter-template", "DestPath": "local/x"}],
              "Config": {"image": "nginx", "auth": {"username": "hunter-user", "password": "hunter-auth"}}}]}]}}
            """);
        var secrets = (await _server.SendOkAsync("GET", "/_emulator/state?secrets=true"))
            .GetProperty("Nodes")
            .EnumerateArray()
            .Select(node => node.GetProperty("SecretID").GetString()!);

        var (_, output, summary) = await ExportAsync("--from", _server.App.Address.ToString());

        Assert.All(secrets, secret => Assert.DoesNotContain(secret, output + summary, StringComparison.Ordinal));
        Assert.DoesNotContain("hunter", output + summary);
        Assert.Contains("\"PLAIN\": \"redacted\"", output);
        Assert.Contains("\"owner\": \"redacted\"", output);
        Assert.Contains("\"image\": \"nginx\"", output);
        Assert.Contains("values with 'redacted', because such values may be secret (--keep-values keeps them).", summary);
    }

    [Fact]
    public async Task KeepValues_LeavesJobsAsTheyAre()
    {
        await _server.SendOkAsync(
            "PUT",
            "/v1/jobs",
            """{"Job": {"ID": "keeper", "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker","""
            + """ "Env": {"PLAIN": "hunter"}}]}]}}""");

        var (_, output, summary) = await ExportAsync("--from", _server.App.Address.ToString(), "--keep-values");

        Assert.Contains("\"PLAIN\": \"hunter\"", output);
        Assert.DoesNotContain("redacted", summary);
    }

    [Fact]
    public async Task NodesOnly_AsksForNothingElse()
    {
        var (_, output, _) = await ExportAsync("--from", _server.App.Address.ToString(), "--nodes-only");

        Assert.Equal(
            ["NodePools", "Nodes"],
            JsonSerializer.Deserialize<JsonElement>(output).EnumerateObject().Select(member => member.Name));
    }

    [Fact]
    public async Task JobsThatAreOver_AreLeftOut()
    {
        await _server.SendOkAsync(
            "PUT",
            "/v1/jobs",
            """{"Job": {"ID": "over", "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker"}]}]}}""");
        await _server.SendOkAsync("DELETE", "/v1/job/over");

        var (_, output, summary) = await ExportAsync("--from", _server.App.Address.ToString());

        Assert.DoesNotContain("\"over\"", output);
        Assert.Contains("1 job (finished or stopped)", summary);
    }

    [Fact]
    public async Task Export_SaysThatItNeedsAToken_AndTakesOne()
    {
        await _server.SendOkAsync("POST", "/_emulator/reset", """{"Acl": true}""");
        await _server.SendOkAsync(
            "PUT",
            "/_emulator/state",
            $$$"""{"Nodes": [{"Name": "web"}], "ACL": {"Tokens": [{"Type": "management", "SecretID": "{{{Root}}}"}]}}""");

        var (rejected, nothing, error) = await ExportAsync("--from", _server.App.Address.ToString());
        var (code, output, summary) = await ExportAsync("--from", _server.App.Address.ToString(), "--token", Root);
        var byVariable = await ExportWithAsync(new() { ["NOMAD_ADDR"] = _server.App.Address.ToString(), ["NOMAD_TOKEN"] = Root });

        Assert.Equal((1, ""), (rejected, nothing));
        Assert.Equal(
            "GET /v1/nodes was refused with 403: Permission denied. Use a token that may read it, in --token or NOMAD_TOKEN."
                + Environment.NewLine,
            error);
        Assert.Equal(0, code);
        Assert.Contains("\"web\"", output);
        Assert.DoesNotContain(Root, output + summary);
        Assert.Equal(output, byVariable.Output);
    }

    [Fact]
    public async Task Export_Fails_IfNoServerResponds()
    {
        using var closed = new ClosedPort();
        var address = closed.Address.ToString();

        var (code, _, errors) = await ExportAsync("--from", address);

        Assert.Equal(1, code);
        Assert.StartsWith($"{address} does not respond: ", errors);
    }

    [Fact]
    public async Task Export_Fails_IfTheRegionIsAnother()
    {
        var (code, _, errors) = await ExportAsync("--from", _server.App.Address.ToString(), "--region", "moon");

        Assert.Equal(1, code);
        Assert.StartsWith("GET /v1/nodes?region=moon failed with 500: ", errors);
    }

    [Fact]
    public async Task Export_TrustsTheAuthorityOfNomadsVariables()
    {
        using var certificates = new TestCertificates();
        var server = await TestServer.StartAsync(settings => settings with
        {
            Http = settings.Http with
            {
                Tls = new TlsSettings
                {
                    CertFile = certificates.LeafFile,
                    KeyFile = certificates.LeafKeyFile,
                    CaFile = certificates.RootFile,
                    VerifyClient = true,
                },
            },
        });
        var from = server.App.Address.ToString();
        var own = new Dictionary<string, string>
        {
            ["NOMAD_CLIENT_CERT"] = certificates.LeafFile,
            ["NOMAD_CLIENT_KEY"] = certificates.LeafKeyFile,
        };

        var unknown = await ExportWithAsync(own, "--from", from);
        var known = await ExportWithAsync(new(own) { ["NOMAD_CACERT"] = certificates.RootFile }, "--from", from);
        var skipped = await ExportWithAsync(new(own) { ["NOMAD_SKIP_VERIFY"] = "true" }, "--from", from);
        var missing = await ExportWithAsync(new(own) { ["NOMAD_CACERT"] = "/nowhere" }, "--from", from);

        Assert.Equal((1, 0, 0, 1), (unknown.Code, known.Code, skipped.Code, missing.Code));
        Assert.EndsWith(
            "Set NOMAD_CACERT to the file of the certificate authority that signed the server's certificate.",
            unknown.Errors.TrimEnd(),
            StringComparison.Ordinal);
        Assert.StartsWith(
            "NOMAD_CACERT, NOMAD_CLIENT_CERT or NOMAD_CLIENT_KEY names a file that cannot be read: ",
            missing.Errors,
            StringComparison.Ordinal);
        await server.DisposeAsync();
    }

    [Theory]
    [InlineData("--from", "nonsense", "--from: 'nonsense' is not a valid URL")]
    [InlineData("--from", "ftp://x", "--from: 'ftp://x' is not a valid URL")]
    [InlineData("--from", null, "Required argument missing for option: '--from'.")]
    [InlineData("--form", "http://x", "--form: is not an option of nomadnodes export. Did you mean --from?")]
    [InlineData("http://x", null, "http://x: is not an option of nomadnodes export.")]
    [InlineData("--nodes-only=true", null, "--nodes-only: is a switch and has no value. Write --nodes-only.")]
    [InlineData("--allocations=no", null, "--allocations: has a value that is not valid. Use true or false.")]
    [InlineData(null, null, "--from or NOMAD_ADDR is required.")]
    public async Task Export_Fails_IfItsArgumentsAreNotValid(string? first, string? second, string error)
    {
        var (code, output, errors) = await ExportAsync([.. new[] { first, second }.OfType<string>()]);

        Assert.Equal((1, ""), (code, output));
        Assert.StartsWith(error, errors);
    }

    private static Task<(int Code, string Output, string Errors)> ExportAsync(params string[] args) => ExportWithAsync([], args);

    private static async Task<(int Code, string Output, string Errors)> ExportWithAsync(
        Dictionary<string, string> environment, params string[] args)
    {
        using var output = new StringWriter();
        using var errors = new StringWriter();
        var code = await ExportCommand.RunAsync(args, environment.GetValueOrDefault, new InstantTimers(), output, errors);
        return (code, output.ToString(), errors.ToString());
    }

    private static async Task<string> ReadAsync(TestServer server, string path) =>
        Cores().Replace(Without(await server.SendOkAsync("GET", path)), "");

    // Nomad fills them in with the next write of a node that was registered without a topology: a copy of the node is such a write.
    [GeneratedRegex("""\"ReservableCpuCores\":(null|\[[0-9,]*\])""")]
    private static partial Regex Cores();

    private static string Without(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.Array => string.Join('\n', value.EnumerateArray().Select(Without)),
        JsonValueKind.Object => string.Join(
            '\n',
            value.EnumerateObject()
                .Where(member => !Own.Contains(member.Name))
                .Select(member => $"{member.Name}: {member.Value.GetRawText()}")),
        _ => value.GetRawText(),
    };

    private static async Task<IEnumerable<string>> NamesAsync(TestServer server, string path, params string[] members) =>
    [
        .. (await server.SendOkAsync("GET", path))
            .EnumerateArray()
            .Select(one => string.Join(' ', members.Select(member => one.GetProperty(member).ToString())))
            .Order(StringComparer.Ordinal),
    ];

    private static async Task<IEnumerable<string>> LivingAsync(TestServer server) =>
        (await NamesAsync(server, "/v1/allocations?namespace=*", "DesiredStatus", "ClientStatus", "ID", "JobID", "NodeID", "Name"))
            .Where(alloc => alloc.StartsWith("run running", StringComparison.Ordinal));
}
