using System.Net;
using System.Text.Json;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>The error for a value of the wrong type has an example, which the server must accept.</summary>
public sealed class WrongTypeExampleTests : ServerTest
{
    private const string Faults = "/_emulator/faults";
    private const string Usage = $"/_emulator/node/{TestServer.NodeId}/usage";

    [Theory]
    [InlineData("PUT", Faults, """{"Drop": true, "Probability": ?}""")]
    [InlineData("PUT", Faults, """{"Drop": true, "Count": ?}""")]
    [InlineData("PUT", Faults, """{"Status": ?}""")]
    [InlineData("PUT", Usage, """{"Cpu": ?}""")]
    [InlineData("PUT", Usage, """{"Memory": ?}""")]
    [InlineData("PUT", Usage, """{"Disk": ?}""")]
    [InlineData("PUT", "/_emulator/clock", """{"Mode": "scaled", "Scale": ?}""")]
    [InlineData("POST", "/_emulator/clusters/other", """{"Port": ?}""")]
    public Task ExampleOfANumber_IsAccepted(string method, string path, string body) => AssertAcceptedAsync(method, path, body, "\"much\"");

    [Theory]
    [InlineData("Name")]
    [InlineData("Method")]
    [InlineData("Path")]
    [InlineData("Route")]
    [InlineData("BodyPointer")]
    public Task ExampleOfAStringInAFaultRule_IsAccepted(string field) =>
        AssertAcceptedAsync("PUT", Faults, $$"""{"Drop": true, "{{field}}": ?}""", "[]");

    private async Task AssertAcceptedAsync(string method, string path, string body, string wrongValue)
    {
        await Server.RegisterAsync();

        var (status, text) = await Server.SendAsync(method, path, body.Replace("?", wrongValue, StringComparison.Ordinal));

        Assert.Equal(HttpStatusCode.BadRequest, status);
        var error = JsonSerializer.Deserialize<JsonElement>(text).GetProperty("Errors")[0].GetString()!;
        var example = error.Split("such as ")[1].Split(' ')[0].TrimEnd('.');
        await Server.SendOkAsync(method, path, body.Replace("?", example, StringComparison.Ordinal));
    }
}
