using System.Net;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using NomadNodes.Emulator.Seeding;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.Tests.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>Seeds and bodies of the control API in the forms in which editors, shells and people save them.</summary>
public sealed class SavedFormTests(TestServer server) : IClassFixture<TestServer>
{
    private const string Plain = """{"NodePools": [{"Name": "gpu"}], "Nodes": [{"Name": "Zoë", "NodePool": "gpu", "Status": "ready"}]}""";

    private static readonly string[] Encodings = ["utf-8", "utf-16", "utf-16BE"];

    public static TheoryData<string, string> Forms()
    {
        var forms = new TheoryData<string, string>
        {
            { "utf-8", Plain },
            { "utf-8", "// my fleet\r\n" + Plain },
            { "utf-8", Plain.Replace("[{", "[/* a , */ {", StringComparison.Ordinal) + "// the end" },
            { "utf-8", Plain.Replace("\"ready\"}]", "\"ready\" , // \"ready\"\n}/**/,\n]", StringComparison.Ordinal) },
            { "utf-8", Plain.Replace("\"ready\"", "\"Ready\"", StringComparison.Ordinal) },
        };
        foreach (var encoding in Encodings)
        {
            forms.Add(encoding, '\uFEFF' + Plain);
        }

        return forms;
    }

    [Theory]
    [MemberData(nameof(Forms))]
    public async Task State_IsRead(string encoding, string text)
    {
        var (status, response) = await PutAsync("/_emulator/state", Encoding.GetEncoding(encoding).GetBytes(text));

        Assert.True(status is HttpStatusCode.OK, response);
        Assert.DoesNotContain("Warnings", response, StringComparison.Ordinal);
        var node = Assert.Single((await server.SendOkAsync("GET", "/v1/nodes")).EnumerateArray());
        Assert.Equal(
            ("Zoë", "gpu", "ready"),
            (node.GetProperty("Name").GetString(), node.GetProperty("NodePool").GetString(), node.GetProperty("Status").GetString()));
    }

    [Theory]
    [InlineData("utf-8", """{"NodePools": [{"Name": "a"}]}""", """{"NodePools": [{"Name": "b", "Description": "<MARK>"}]}""")]
    [InlineData("utf-16", """{"NodePools": [{"Name": "a"}]} // a""", """{"NodePools": [{"Name": "b", "Description": "<MARK>"}]}""")]
    [InlineData("utf-8", """node_pool "a" {}""", """node_pool "b" { description = "<MARK>" }""")]
    public async Task JoinedFiles_MayEachBeginWithAMark_WhichStaysInAString(string encoding, string first, string second)
    {
        var text = $"MARKMARK{first}\r\nMARK{second}".Replace("MARK", "\uFEFF", StringComparison.Ordinal);

        var (status, response) = await PutAsync("/_emulator/state", Encoding.GetEncoding(encoding).GetBytes(text));

        Assert.True(status is HttpStatusCode.OK, response);
        await server.SendOkAsync("GET", "/v1/node/pool/a");
        Assert.Equal("<\uFEFF>", (await server.SendOkAsync("GET", "/v1/node/pool/b")).GetProperty("Description").GetString());
    }

    [Fact]
    public void DocumentInUtf8_IsParsedWithoutACopy()
    {
        var bytes = Encoding.UTF8.GetBytes('\uFEFF' + Plain);

        var root = Assert.Single(JsonRoots.Parse(DocumentText.Decode(bytes, [])!.Value, allowsSeveral: true, [], "")!);

        Assert.True(JsonMarshal.GetRawUtf8Value(root).Overlaps(bytes));
    }

    [Theory]
    [InlineData("/_emulator/nodes", """[{"Name": "a", /* c */ },]""")]
    [InlineData("/_emulator/nodes", """[{"JoinAfter": "1s", "Meta": {"a": "1", /* c */ }, "ExtraAttributes": {"a": "1",},},]""")]
    [InlineData("/_emulator/nodes/scale", """{"Count": 1, // one""" + "\n}")]
    [InlineData("/_emulator/faults", """{"Faults": [{"Name": "a", "Status": 500,},],}""")]
    [InlineData("/_emulator/clock", """{"Mode": "Real",}""")]
    [InlineData(
        "/_emulator/allocations",
        """{"NodeID": "5eed0009-0000-4000-8000-000000000001", "Job": {"ID": "w","""
        + """ "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "d",},],},], /**/},}""")]
    public async Task EveryBody_MayHaveCommentsAndTrailingCommas(string path, string body)
    {
        await server.RegisterAsync("5eed0009-0000-4000-8000-000000000001");
        var method = path.EndsWith("scale", StringComparison.Ordinal) ? "POST" : "PUT";

        await server.SendOkAsync(method, path, body);
        await server.SendOkAsync("DELETE", "/_emulator/faults");
    }

    [Fact]
    public async Task Reboot_MayHaveCommentsAndTrailingCommas()
    {
        await server.RegisterAsync("5eed0009-0000-4000-8000-000000000002");

        await server.SendOkAsync(
            "PUT",
            "/_emulator/node/5eed0009-0000-4000-8000-000000000002/reboot",
            """{"Meta": {"a": "1", /* c */ }, "ExtraAttributes": {"b": "2", /* c */ },}""");
    }

    [Theory]
    [InlineData("demo.json")]
    [InlineData(null)]
    public async Task CommentsAndTrailingCommas_InEachObjectAndList_ChangeNothing(string? file)
    {
        const string Several = """
            {"Name": "a", "Status": "ready", "Meta": {"rack": "<7>"}, "ExtraAttributes": {"a": "1"}}
            {"Job": {"ID": "web", "Evaluate": false, "TaskGroups": [{"Name": "g", "Services": [{"Name": "s", "Tags": ["a"]}],
             "Tasks": [{"Name": "t", "Driver": "docker", "KillTimeout": "7s", "Config": {"args": ["a"], "labels": {"b": 1.5}}}]}]}}
            """;
        var plain = file is null ? Several : await File.ReadAllTextAsync(Repository.PathOf("src", "NomadNodes", "Seeds", file));
        // The first alternative passes over strings and empty collections.
        var decorated = Regex.Replace(
            plain, """("(\\.|[^"\\])*"|[{\[]\s*[}\]])|[}\]]""", end => end.Groups[1].Success ? end.Value : ", // c\n" + end.Value);

        Assert.Contains("// c", decorated, StringComparison.Ordinal);
        Assert.Equal(Read(plain), Read(decorated));

        static string Read(string text)
        {
            DocumentErrors errors = [];
            var seed = StateDocumentReader.Read(Encoding.UTF8.GetBytes(text), JobLimits.Default, errors);
            Assert.Empty(errors);
            return JsonSerializer.Serialize(seed!, ModelJson.Default.StateDocument) + string.Concat(errors.Warnings);
        }
    }

    [Theory]
    [InlineData(new byte[] { }, "The body " + DocumentText.Empty)]
    [InlineData(new byte[] { 0xFF, 0xFE }, "The body " + DocumentText.Empty)]
    [InlineData(new byte[] { 0xEF, 0xBB, 0xBF, (byte)'\r', (byte)'\n' }, "The body " + DocumentText.Empty)]
    [InlineData(new byte[] { (byte)'{', 0, (byte)'}', 0 }, "The body is not valid JSON (line 1, byte 2).")]
    [InlineData(new byte[] { (byte)'{', (byte)'\n', (byte)'"', 0xEB, (byte)'"' }, "The body is not UTF-8 (line 2). Save it as UTF-8.")]
    [InlineData(new byte[] { 0xEF, 0xBB, 0xBF, (byte)'\n', (byte)'\n', 0xEB }, "The body is not UTF-8 (line 3). Save it as UTF-8.")]
    [InlineData(new byte[] { 0xFF, 0xFE, (byte)'{' }, "The body is not valid UTF-16. Save it as UTF-8.")]
    [InlineData(new byte[] { 0xFF, 0xFE, (byte)'"', 0, 0, 0xD8, (byte)'"', 0 }, "The body is not valid UTF-16. Save it as UTF-8.")]
    public async Task Body_WithoutText_IsAnError(byte[] body, string error)
    {
        var (status, response) = await PutAsync("/_emulator/state", body);

        Assert.Equal(HttpStatusCode.BadRequest, status);
        Assert.Equal(
            error,
            Assert.Single(JsonSerializer.Deserialize<JsonElement>(response).GetProperty("Errors").EnumerateArray()).GetString());
    }

    [Theory]
    [InlineData("""{"Nodes": [,]}""", "(line 1, byte 12)")]
    [InlineData("""{"Nodes": [{},,]}""", "(line 1, byte 15)")]
    [InlineData("""// a comment {"Nodes": []}""", "has only comments")]
    [InlineData("{}\n\uFEFF{}\uFEFF [nope]", "(line 2, byte 12)")]
    [InlineData("{}\n{\n nope}", "(line 3, byte 2)")]
    public async Task OtherMistakes_AreErrors(string body, string error)
    {
        var errors = await server.ErrorsAsync(HttpStatusCode.BadRequest, "PUT", "/_emulator/state", body);

        Assert.Contains(error, Assert.Single(errors), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(
        "PUT",
        "/_emulator/state",
        """{"Nodes": [{"Staus": "ready"}, {"Staus": "ready"}]}""",
        "Nodes[0].Staus: is not a known field and was ignored. Did you mean Status?")]
    [InlineData(
        "PUT",
        "/_emulator/state",
        """{"Nodes": [{"Name": "a"}], "nodes": [{"Name": "b"}]}""",
        "nodes: is a duplicate field. Only one of them was used.")]
    [InlineData(
        "PUT",
        "/_emulator/state",
        """{"Nodes": [{"Meta": {"a": "1", "a": "2"}}]}""",
        "Nodes[0].Meta.a: is a duplicate field. Only one of them was used.")]
    [InlineData(
        "PUT",
        "/_emulator/nodes",
        """{"Name": "a", "node_pool": "gpu"}""",
        "node_pool: is not a known field and was ignored. Did you mean NodePool?")]
    [InlineData(
        "POST",
        "/_emulator/nodes/scale",
        """{"Count": 1, "Template": {"Nam": "x"}}""",
        "Template.Nam: is not a known field and was ignored. Did you mean Name?")]
    [InlineData(
        "PUT", "/_emulator/clock", """{"Mode": "real", "Mode": "real"}""", "Mode: is a duplicate field. Only one of them was used.")]
    public async Task MisspelledAndDuplicateMembers_AreWarnings(string method, string path, string body, string warning)
    {
        var response = await server.SendOkAsync(method, path, body);

        Assert.Equal([warning], WarningsOf(response));
    }

    [Fact]
    public async Task SeedFiles_AreReadInTheSameForms_WithWarningsInTheLogAndTheResponse()
    {
        using var folder = new StorageDirectory();
        Directory.CreateDirectory(folder.Path);
        await File.WriteAllTextAsync(
            Path.Combine(folder.Path, "Fleet.JSON"),
            """{"Nodes": [{"Name": "a", "Staus": "ready",}]} // mine""",
            Encoding.Unicode);
        var hidden = Path.Combine(folder.Path, "demo.json");
        await File.WriteAllTextAsync(hidden, Plain);
        var log = new List<string>();
        var settings = new ServerSettings
        {
            Http = new HttpSettings { Port = 0 },
            Data = new DataSettings { Directory = "" },
            Seed = "Fleet",
            Seeds = new SeedSettings { Directory = folder.Path },
        };

        await using (var app = await TestServer.StartAsync(_ => settings, log: log.Add))
        {
            using var client = new HttpClient { BaseAddress = app.Address };
            using var fleet = await client.PostAsync("/_emulator/reset", null);
            using var demo = await client.PostAsync("/_emulator/reset", new StringContent("""{"Seed": "demo"}"""));

            Assert.Contains("Nodes[0].Staus", Assert.Single(WarningsOf(await ReadAsync(fleet))), StringComparison.Ordinal);
            Assert.Contains(hidden, Assert.Single(WarningsOf(await ReadAsync(demo))), StringComparison.Ordinal);
        }

        Assert.Equal(2, log.Count(line => line.Contains("Nodes[0].Staus", StringComparison.Ordinal)));
        Assert.Equal(2, log.Count(line => line.Contains($"{hidden}: was not used", StringComparison.Ordinal)));
    }

    private static string[] WarningsOf(JsonElement response) =>
        [.. response.GetProperty("Warnings").EnumerateArray().Select(warning => warning.GetString()!)];

    private static async Task<JsonElement> ReadAsync(HttpResponseMessage response) =>
        JsonSerializer.Deserialize<JsonElement>(await response.Content.ReadAsStringAsync());

    private async Task<(HttpStatusCode Status, string Text)> PutAsync(string path, byte[] body)
    {
        using var content = new ByteArrayContent(body);
        using var response = await server.Client.PutAsync(path, content);
        return (response.StatusCode, await response.Content.ReadAsStringAsync());
    }
}
