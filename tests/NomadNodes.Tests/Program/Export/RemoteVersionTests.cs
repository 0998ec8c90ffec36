using System.Text.Json;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Program.Export;

/// <summary>The value of <c>--NomadVersion</c> that the summary of an export recommends.</summary>
public sealed class RemoteVersionTests
{
    private const string Start = "Start the server with --NomadVersion ";
    private const string Nearest = "The nearest values of --NomadVersion are ";
    private const string NotEmulated = "NomadNodes does not emulate this version.";

    [Theory]
    [InlineData("2.0", "2.0.6", "")]
    [InlineData("2.0-macos", "2.0.6", $" {Start}2.0.6-macos.")]
    [InlineData("1.11", "1.11.3", $" {Start}1.11.3.")]
    [InlineData("1.11-macos", "1.11.3", $" {Start}1.11.3-macos.")]
    [InlineData("1.9-macos", "1.9.7", $" {Start}1.9.7.")]
    [InlineData("1.11", "1.10.5", $" {Nearest}1.9 and 1.11.")]
    [InlineData("1.11-macos", "1.10.5", $" {Nearest}1.9 and 1.11-macos.")]
    [InlineData("1.11-macos", "1.9.7", $" {Start}1.9.7.")]
    [InlineData("1.11-macos", "1.8.4", $" {Nearest}1.7 and 1.9.")]
    [InlineData("2.0", "3.0.0", $" {NotEmulated}")]
    [InlineData("2.0-macos", "3.0.0", $" {NotEmulated} --NomadVersion 2.0-macos gives only the same form of JSON.")]
    public async Task Advice_HasTheSuffix_IfTheSourceSendsThatForm(string version, string reported, string advice)
    {
        await using var server = await StartAsync(version, reported);

        var (_, summary) = await Copies.ExportAsync(server, "--nodes-only");

        Assert.EndsWith($" The cluster runs Nomad {reported}.{advice}", summary.TrimEnd(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("2.0.6-dev")]
    [InlineData("1.11.3+ent")]
    public async Task Advice_IsAlsoForARehearsal_AndGivesTheCopyTheForm(string reported)
    {
        await using var server = await StartAsync("2.0-macos", reported);

        var (_, summary) = await Copies.ExportAsync(server);

        Assert.Contains($"{Start}{reported}-macos. Pass that to nomadnodes rehearse too.", summary, StringComparison.Ordinal);
        await using var copy = await ManualCluster.StartAsync($"{reported}-macos");
        Assert.StartsWith("""{"ServerName":""", (await copy.SendAsync("GET", "/v1/agent/members")).Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("""{"Members": [{"Tags": {"build": "1.11.3"}}]}""", $"{Start}1.11.3.")]
    [InlineData("""{"ServerName": "a", "Members": []}""", $"did not report its version. {Start}2.0-macos.")]
    [InlineData("""{"Members": [], "ServerName": "a"}""", "did not report its version.")]
    [InlineData("[]", "did not report its version.")]
    public async Task IncompleteMembers_GiveOnlyTheAdviceThatTheyShow(string members, string end)
    {
        await using var server = await StartAsync("2.0", "2.0.6");
        var fault = new { Path = "/v1/agent/members", Status = 200, Text = members };
        await server.SendOkAsync("PUT", "/_emulator/faults", JsonSerializer.Serialize(fault));

        var (_, summary) = await Copies.ExportAsync(server, "--nodes-only");

        Assert.EndsWith(end, summary.TrimEnd(), StringComparison.Ordinal);
    }

    private static Task<TestServer> StartAsync(string version, string reported) =>
        TestServer.StartAsync(settings => settings with { NomadVersion = version, Agent = settings.Agent with { Version = reported } });
}
