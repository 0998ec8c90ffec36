using System.Net;
using Microsoft.Extensions.Configuration;
using NomadNodes.Cli.Export;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Versions;

/// <summary>How a version is chosen, and where it is reported.</summary>
public sealed class VersionSettingTests
{
    private const string NoRecordings = "is not supported, because there are no recordings of it. Use";
    private const string ReadTheManual =
        ", and read what later versions change in the manual: docs/compatibility.md#later-versions-of-nomad";
    private const string NotOneOf =
        "is not one of 1.6, 1.7, 1.9, 1.11, 2.0, or a full version of one of them such as 1.9.7. Each can end with -macos.";

    [Theory]
    [InlineData("1.8", NoRecordings + " a neighbour: 1.7 or 1.9.")]
    [InlineData("1.8.0", NoRecordings + " a neighbour: 1.7 or 1.9.")]
    [InlineData("1.10.5", NoRecordings + " a neighbour: 1.9 or 1.11.")]
    [InlineData("1.10-macos", NoRecordings + " a neighbour: 1.9 or 1.11-macos.")]
    [InlineData("2.1", NoRecordings + " 2.0" + ReadTheManual)]
    [InlineData("2.1.1-macos", NoRecordings + " 2.0-macos" + ReadTheManual)]
    [InlineData("v3.0.0+ent", NoRecordings + " 2.0" + ReadTheManual)]
    [InlineData("2.0-windows", NotOneOf)]
    [InlineData("-linux", NotOneOf)]
    [InlineData("1.5", NotOneOf)]
    [InlineData("2", NotOneOf)]
    [InlineData("1.9.7.1", NotOneOf)]
    [InlineData("latest", NotOneOf)]
    public async Task Version_IsRefusedEverywhere_IfItIsNotSupported(string version, string reason)
    {
        string[] expected = [$"NomadVersion: '{version}' {reason}"];
        var body = $$"""{"NomadVersion": "{{version}}"}""";
        await using var server = await TestServer.StartAsync();

        Assert.Equal(expected, Bind(version, label: null).Faults);
        Assert.Equal(expected, await server.ErrorsAsync(HttpStatusCode.BadRequest, "POST", "/_emulator/reset", body));
        Assert.Equal(expected, await server.ErrorsAsync(HttpStatusCode.BadRequest, "POST", "/_emulator/clusters/a", body));
    }

    [Theory]
    [InlineData(null, null, "2.0.6-dev", "2.0.6", false)]
    [InlineData("", "", "2.0.6-dev", "2.0.6", false)]
    [InlineData("2.0.1", null, "2.0.1", "2.0.1", false)]
    [InlineData("2.0-linux", null, "2.0.6-dev", "2.0.6", false)]
    [InlineData("2.0-macos", null, "2.0.6-dev", "2.0.6", false)]
    [InlineData("1.11.3-macOS+ent", null, "1.11.3+ent", "1.11.3", false)]
    [InlineData("1.11.3-Linux+ent", null, "1.11.3+ent", "1.11.3", false)]
    [InlineData("1.9.7+ent-linux", null, "1.9.7+ent", "1.9.7", true)]
    [InlineData("1.9", null, "1.9.7", "1.9.7", true)]
    [InlineData("v1.7.2+ent", null, "1.7.2+ent", "1.7.2", true)]
    [InlineData("1.9", "2.0.6-dev", "2.0.6-dev", "2.0.6", true)]
    [InlineData(null, "1.9.7", "1.9.7", "1.9.7", false)]
    public async Task Label_FollowsTheVersion_UnlessItIsSet(string? version, string? label, string ofAgent, string ofNodes, bool isOlder)
    {
        var (bound, errors) = Bind(version, label);
        await using var server = await TestServer.StartAsync(
            settings => settings with { NomadVersion = bound.NomadVersion, Agent = bound.Agent });
        await server.SendOkAsync("POST", "/_emulator/nodes/scale", """{"Count": 1}""");

        var node = (await server.SendOkAsync("GET", "/v1/nodes"))[0];

        Assert.Empty(errors);
        Assert.Equal((ofAgent, ofNodes), (await LabelAsync(server), node.GetProperty("Version").GetString()));
        Assert.Equal(isOlder, (await server.ReadNodeAsync(node.GetProperty("ID").GetString()!)).TryGetProperty("Resources", out _));
    }

    [Fact]
    public async Task Version_LastsUntilTheNextReset_AndIsPartOfASnapshot()
    {
        await using var server = await TestServer.StartAsync(settings => settings with { NomadVersion = "1.11" });

        await server.SendOkAsync("POST", "/_emulator/reset", """{"NomadVersion": "1.6"}""");
        await server.SendOkAsync("PUT", "/_emulator/snapshots/old");
        Assert.Equal("1.6", (await server.SendOkAsync("GET", "/_emulator")).GetProperty("NomadVersion").GetString());

        await server.SendOkAsync("POST", "/_emulator/reset");
        Assert.Equal("1.11.3", await LabelAsync(server));

        await server.SendOkAsync("POST", "/_emulator/snapshots/old/restore");
        Assert.Equal("1.6.3", await LabelAsync(server));
    }

    [Fact]
    public async Task ShortLabel_IsRejected_WithTheSettingThatChangesTheResponses()
    {
        var error = await Assert.ThrowsAsync<SettingsException>(
            () => TestServer.StartAsync(settings => settings with { Agent = new() { GivenVersion = "1.9" } }));

        Assert.Matches("Agent:Version: '1.9' is not a version .* set NomadVersion instead", error.Message);
    }

    [Fact]
    public async Task GeneratedNodes_OfASeed_ReportTheVersionOfTheStartAndOfTheReset()
    {
        var seed = Path.Combine(Path.GetTempPath(), $"nomadnodes-{Guid.NewGuid():N}.json");
        await File.WriteAllTextAsync(seed, """{"Fleet": {"Count": 1}}""");
        try
        {
            await using var server = await TestServer.StartAsync(settings => settings with { Seed = seed, NomadVersion = "1.7" });
            Assert.Equal("1.7.7", (await server.SendOkAsync("GET", "/v1/nodes"))[0].GetProperty("Version").GetString());
            Assert.Contains("Nomad 1.7.7 for nodes, node pools and scheduling", StartBanner.Of(server.App), StringComparison.Ordinal);

            await server.SendOkAsync("POST", "/_emulator/reset", """{"NomadVersion": "2.0"}""");
            Assert.Equal("2.0.6", (await server.SendOkAsync("GET", "/v1/nodes"))[0].GetProperty("Version").GetString());
        }
        finally
        {
            File.Delete(seed);
        }
    }

    [Theory]
    [InlineData("2.0", null, "The cluster runs Nomad 2.0.6-dev.")]
    [InlineData("1.6", null, "The cluster runs Nomad 1.6.3. Start the server with --NomadVersion 1.6.3.")]
    [InlineData("1.9", "1.8.4", "The cluster runs Nomad 1.8.4. The nearest values of --NomadVersion are 1.7 and 1.9.")]
    [InlineData("2.0", "1.4.0", "The cluster runs Nomad 1.4.0. NomadNodes does not emulate this version.")]
    public async Task Export_SaysWhichVersionItRead(string version, string? label, string expected)
    {
        await using var server = await TestServer.StartAsync(
            settings => settings with { Seed = "demo", NomadVersion = version, Agent = Bind(version, label).Settings.Agent });
        using var summary = new StringWriter();

        var code = await ExportCommand.RunAsync(
            ["--from", server.App.Address.ToString(), "--nodes-only"], _ => null, TimeProvider.System, TextWriter.Null, summary);

        Assert.Equal(0, code);
        Assert.EndsWith(expected, summary.ToString().TrimEnd(), StringComparison.Ordinal);
    }

    private static (ServerSettings Settings, IReadOnlyList<string> Faults) Bind(string? version, string? label) => SettingsBinder.Bind(
        new ConfigurationBuilder().AddInMemoryCollection([new("NomadVersion", version), new("Agent:Version", label)]).Build());

    private static async Task<string?> LabelAsync(TestServer server) =>
        (await server.SendOkAsync("GET", "/v1/agent/self")).GetProperty("member").GetProperty("Tags").GetProperty("build").GetString();
}
