using System.Text.Json;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>An import says if it leaves a variable empty, or generates the secret of a token.</summary>
public sealed class LostSecretsTests
{
    private const string State = "/_emulator/state";

    private const string Seed = """
        {
          "Variables": [{"Path": "app", "Items": {"a": "1"}}, {"Path": "db", "Items": {"b": "2"}}],
          "ACL": {"Tokens": [{"Name": "root", "Type": "management"}]}
        }
        """;

    private static readonly string[] Lost =
    [
        "Variables: the document has no items for 'app' and 1 more, so they are empty. Export the state with ?secrets=true to keep them.",
        "ACL.Tokens: the document has no secret for 'root', so new secrets are generated. "
            + "GET /_emulator/state?secrets=true shows them. Export the state with ?secrets=true to keep them.",
    ];

    [Theory]
    [InlineData(false, true, true)]
    [InlineData(false, false, false)]
    [InlineData(true, true, false)]
    public async Task Import_Warns_OnlyIfSecretsAreLost(bool hasSecrets, bool resets, bool warns)
    {
        await using var server = await TestServer.StartAsync();
        await server.SendOkAsync("PUT", State, Seed);
        var (_, document) = await server.SendAsync("GET", hasSecrets ? $"{State}?secrets=true" : State);
        if (resets)
        {
            await server.SendOkAsync("POST", "/_emulator/reset");
        }

        Assert.Equal(warns ? Lost : [], WarningsOf(await server.SendOkAsync("PUT", State, document)));
    }

    [Fact]
    public async Task ImportOfASeed_NamesTheTokenWithoutASecret()
    {
        await using var server = await TestServer.StartAsync();

        Assert.Equal(
            [
                "ACL.Tokens: the document has no secret for 'root', so new secrets are generated. "
                    + "GET /_emulator/state?secrets=true shows them. Set SecretID to choose one.",
            ],
            WarningsOf(await server.SendOkAsync("PUT", State, Seed)));
    }

    [Fact]
    public async Task ExportedStateAsASeedFile_Warns()
    {
        await using var source = await TestServer.StartAsync();
        await source.SendOkAsync("PUT", State, Seed);
        var folder = Directory.CreateTempSubdirectory("nomadnodes-");
        try
        {
            var file = Path.Combine(folder.FullName, "state.json");
            await File.WriteAllTextAsync(file, (await source.SendAsync("GET", State)).Text);
            await using var server = await TestServer.StartAsync(settings => settings with { Seed = file });

            var warnings = WarningsOf(await server.SendOkAsync("POST", "/_emulator/reset"));

            Assert.Equal(Lost.Select(warning => $"Seed {file}: {warning}"), warnings);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static string[] WarningsOf(JsonElement response) =>
        response.TryGetProperty("Warnings", out var warnings) ? warnings.Deserialize<string[]>()! : [];
}
