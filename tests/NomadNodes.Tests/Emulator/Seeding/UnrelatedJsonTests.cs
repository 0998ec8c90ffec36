using System.Net;
using System.Text.Json;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

public sealed class UnrelatedJsonTests : ServerTest
{
    [Theory]
    [InlineData("""{"name": "shop", "version": "1.0.0"}""", "is not a seed")]
    [InlineData("""{"name": "shop", "description": "A shop"}""", "is not a seed")]
    [InlineData("""{"name": "shop", "version": "1.0.0", "scripts": {"test": "jest"}}""", "is not a seed")]
    [InlineData("""{"Name": "Shop", "Version": "1.0.0"}""", "is not a seed")]
    [InlineData("""{"id": "5eed0009-0000-4000-8000-000000000001", "name": "Ann", "address": "Main Street"}""", "is not a seed")]
    [InlineData("""{"id": "5eed0009-0000-4000-8000-000000000001"}""", "id: is not a known field")]
    [InlineData("""[{"name": "pip", "version": "25.0"}]""", "is neither a seed")]
    [InlineData("""{"Nodes": []} {"name": "shop", "version": "1.0.0"}""", "Document 2 of 2: is neither a seed")]
    public async Task Document_IsRefused_AndTheClusterStays(string text, string error)
    {
        await Server.RegisterAsync();
        var reset = JsonSerializer.Serialize(new { Document = text });

        foreach (var (method, path, body) in new[] { ("PUT", "/_emulator/state", text), ("POST", "/_emulator/reset", reset) })
        {
            var errors = await Server.ErrorsAsync(HttpStatusCode.BadRequest, method, path, body);
            Assert.Contains(error, Assert.Single(errors), StringComparison.Ordinal);
        }

        await Server.ReadNodeAsync(TestServer.NodeId);
    }

    [Theory]
    [InlineData("""{"name": "mine", "status": "ready"}""", "/v1/nodes")]
    [InlineData("""{"Name": "mine", "Attributes": {"a": "1"}}""", "/v1/nodes")]
    [InlineData("""{"ID": "5eed0009-0000-4000-8000-000000000001", "Name": "mine", "Version": "1.9.7"}""", "/v1/nodes")]
    [InlineData("""[{"name": "mine", "version": "1.9.7"}, {"name": "other", "datacenter": "dc1"}]""", "/v1/nodes")]
    [InlineData("""{"nodes": {"name": "mine", "version": "1.9.7"}}""", "/v1/nodes")]
    [InlineData("""{"Name": "mine", "Description": "Fast"}""", "/v1/node/pools")]
    public async Task ShortNodeOrPool_IsASeed(string text, string list)
    {
        await Server.SendOkAsync("PUT", "/_emulator/state", text);

        var records = await Server.SendOkAsync("GET", list);
        Assert.Contains("mine", records.EnumerateArray().Select(one => one.GetProperty("Name").GetString()));
    }
}
