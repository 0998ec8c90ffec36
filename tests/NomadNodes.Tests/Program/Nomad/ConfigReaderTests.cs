using NomadNodes.Cli.Nomad;
using NomadNodes.Hcl;

namespace NomadNodes.Tests.Program.Nomad;

public sealed class ConfigReaderTests
{
    private const int Many = 50_000;

    [Theory]
    [InlineData("server { job_max_priority = \"1_000\" }", "server.job_max_priority", "1000")]
    [InlineData("ports { http = 0x10 }", "ports.http", "16")]
    [InlineData("ports { http = \"010\" }", "ports.http", "8")]
    [InlineData("region = 0x10", "region", "0x10")]
    [InlineData("log_json = \"tRuE\"", "log_json", "true")]
    [InlineData("client { gc_disk_usage_threshold = 1e2 }", "client.gc_disk_usage_threshold", "100")]
    [InlineData("client { servers = [\"a\", 1.50, true] }", "client.servers", "a,1.50,true")]
    [InlineData("acl { token_ttl = \"\" }", "acl.token_ttl", null)]
    [InlineData("server { num_schedulers = 0 }", "server.num_schedulers", "0")]
    public void Value_GetsTheTypeOfItsKey(string text, string path, string? value) => Assert.Equal(value, Read(text).Text(path.Split('.')));

    [Theory]
    [InlineData("client { node_class = \"a\" } client { node_class = \"b\" }", "client.node_class", "b")]
    [InlineData("client { node_class = \"a\" } client { node_class = \"\" }", "client.node_class", "a")]
    [InlineData("client { servers = [\"a\"] } client { servers = [\"b\"] }", "client.servers", "b")]
    [InlineData("client { servers = [\"a\"] } client { servers = [] }", "client.servers", "a")]
    [InlineData("client { no_host_uuid = true } client { no_host_uuid = false }", "client.no_host_uuid", "false")]
    [InlineData("client { meta { a = 1 a = \"\" } }", "client.meta.a", "")]
    [InlineData("client { host_volume \"a\" { path = \"/a\" } host_volume \"a\" { read_only = true } }", "client.host_volume.a.path", "/a")]
    [InlineData("client { meta { a = 1 } } client \"meta\" { a = 2 }", "client.meta.a", "1")]
    [InlineData("ui { label { text = \"a\" } label { text = \"b\" } }", "ui.label.text", "b")]
    public void RepeatedKey_IsMerged(string text, string path, string value) => Assert.Equal(value, Read(text).Text(path.Split('.')));

    [Theory]
    [InlineData("client { host_volume { a { path = \"/a\" } } }", "client.host_volume.a.path", "/a")]
    [InlineData("client { host_volume { path = \"/a\" } }", "client.host_volume.path.path", "/a")]
    [InlineData("""{"client": {"meta": {"a": "b"}, "options": {"c": "d"}}}""", "client.options.c", "d")]
    [InlineData("""{"server": {"server_join": {"retry_max": 3}}}""", "server.server_join.retry_max", "3")]
    [InlineData("""{"ui": {"consul": {"ui_url": "a"}}, "consul": {"name": "b"}}""", "ui.consul.ui_url", "a")]
    public void Label_OpensABlock(string text, string path, string value) => Assert.Equal(value, Read(text).Text(path.Split('.')));

    [Theory]
    [InlineData("log_json = \"t\"", "decodeBool: Unknown value for boolean: \"t\"")]
    [InlineData("log_json = 1.5", "At 1:12: root.log_json: unknown type *ast.LiteralType")]
    [InlineData("log_json {}", "At 1:10: root.log_json: unknown type *ast.ObjectList")]
    [InlineData("Region \"a\" {}", "At 1:8: root.region: unknown type for string *ast.ObjectList")]
    [InlineData("ports { http = true }", "At 1:16: root.ports.http: unknown type *ast.LiteralType")]
    [InlineData("ports { http = \"1__0\" }", "strconv.ParseInt: parsing \"1__0\": invalid syntax")]
    [InlineData("client { gc_disk_usage_threshold = 0x10 }", "strconv.ParseFloat: parsing \"0x10\": invalid syntax")]
    [InlineData("client { gc_disk_usage_threshold = 1e999 }", "strconv.ParseFloat: parsing \"1e999\": value out of range")]
    [InlineData("client { servers = [\"a\", []] }", "At 1:26: root.client.servers[1]: unknown type for string *ast.ListType")]
    [InlineData("client { meta = [] }", "At 1:17: root.client.meta: not an object type for map (*ast.ListType)")]
    [InlineData("client { meta { a = [] } }", "At 1:21: root.client.meta.a: unknown type for string *ast.ListType")]
    [InlineData("keyring \"a\" { name = [] }", "At 1:22: root.keyring[0].name: unknown type for string *ast.ListType")]
    [InlineData("plugin = 1", "At 1:10: unknown slice type: *ast.LiteralType")]
    [InlineData("""{"client": null}""", "At 0:0: root.client: not an object type for struct (*ast.LiteralType)")]
    [InlineData("x = 1 acl { token_ttl = 1 } name = []", "At 1:36: root.name: unknown type for string *ast.ListType")]
    public void WrongType_IsRejected(string text, string cause) =>
        Assert.Equal($"failed to decode HCL file agent.hcl: {cause}", ErrorOf(text));

    [Theory]
    [InlineData("client { x = 1 x = 2 Z = 3 }", "client unexpected keys Z, x, x")]
    [InlineData("x \"y\" {}", "unexpected keys x, y")]
    [InlineData("ui \"Name\" {} name = \"v\"", "unexpected keys name")]
    [InlineData("acl \"x\" { enabled = true }", "acl unexpected keys x")]
    [InlineData("x = 1 client { y = 1 reserved { z = 1 } }", "reserved.client unexpected keys z")]
    [InlineData("client { host_volume \"a\" \"b\" {} }", "host_volume.client unexpected keys b")]
    [InlineData("""{"ui": {"consul": {"ui_url": "a"}}}""", "unexpected keys consul")]
    [InlineData("client { x = 1 } acl { token_ttl = 1 }", "acl.token_ttl can't parse time duration 1")]
    public void UnexpectedKey_IsRejected_IfNothingElseIsWrong(string text, string error) => Assert.Equal(error, ErrorOf(text));

    [Fact]
    public void ManyLabels_OfOneBlock_AreRead()
    {
        var labels = Repeat(_ => "\"a\"");

        Assert.True(Read($"plugin {labels} {{}}").TryFind(["plugin", "a"], out _));
        Assert.StartsWith("client unexpected keys a, a, ", ErrorOf($"client {labels} {{}}"), StringComparison.Ordinal);
    }

    [Fact]
    public void ManyBlocks_AreRead()
    {
        var tree = Read($"client {{ {Repeat(number => $"host_volume \"v{number}\" {{ path = \"/a\" }}")} }}");

        Assert.Equal(Many, tree.Branches["client"].Branches["host_volume"].Branches.Count);
    }

    [Fact]
    public void DeepestNesting_IsRead()
    {
        var nested = string.Concat(Enumerable.Repeat("audit {", HclParser.MaxDepth)) + new string('}', HclParser.MaxDepth);

        Assert.Empty(Read(nested).Branches["audit"].Branches);
    }

    private static string Repeat(Func<int, string> part) => string.Join(' ', Enumerable.Range(0, Many).Select(part));

    private static ConfigTree Read(string text)
    {
        Assert.True(ConfigReader.TryRead(Parse(text), "agent.hcl", out var tree, out var error), error);
        return tree;
    }

    private static string ErrorOf(string text)
    {
        Assert.False(ConfigReader.TryRead(Parse(text), "agent.hcl", out _, out var error));
        return error;
    }

    private static HclObject Parse(string text)
    {
        Assert.True(HclParser.TryParse(text, out var root, out var error), error);
        return root;
    }
}
