using NomadNodes.Cli.Nomad;

namespace NomadNodes.Tests.Program.Nomad;

public sealed class ConfigFilesTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("nomadnodes-test-").FullName;

    [Fact]
    public void LaterFiles_OutrankEarlierOnes()
    {
        var first = Write("first", "region = \"a\"\nname = \"n\"");
        var second = Write("second", """{"region": "b"}""");

        var (tree, files) = ConfigFiles.Read([first, second]);

        Assert.Equal(("b", "n"), (tree.Text("region"), tree.Text("name")));
        Assert.Equal([first, second], files);
    }

    [Fact]
    public void Folder_IsItsHclAndJsonFiles_ByName()
    {
        var last = Write("b.hcl", "region = \"b\"");
        var first = Write("a.json", """{"region": "a", "name": "n"}""");
        Write("c.txt", "region = \"c\"");
        Directory.CreateDirectory(Path.Combine(_folder, "d.hcl"));

        var (tree, files) = ConfigFiles.Read([_folder]);

        Assert.Equal(("b", "n"), (tree.Text("region"), tree.Text("name")));
        Assert.Equal([first, last], files);
    }

    [Fact]
    public void FileOfATestSuite_IsTaken()
    {
        var file = Write("nomad", """
            {"name": "node-41407", "data_dir": "/tmp/x", "region": "global", "disable_update_check": true, "log_level": "ERROR",
             "consul": {"address": "", "auth": "", "token": ""}, "advertise": {"http": "127.0.0.1", "rpc": "127.0.0.1",
              "serf": "127.0.0.1"},
             "ports": {"http": 20001, "rpc": 20002, "serf": 20003}, "server": {"enabled": true, "bootstrap_expect": 1, "raft_protocol": 3},
             "client": {"enabled": false, "options": {"test.tighten_network_timeouts": "true"}},
             "vault": {"enabled": false}, "acl": {"enabled": true}, "telemetry": {"prometheus_metrics": true}}
            """);

        var (tree, _) = ConfigFiles.Read([file]);

        Assert.Equal("20001", tree.Text("ports", "http"));
        Assert.Equal((true, false, true), (tree.IsOn("server", "enabled"), tree.IsOn("client", "enabled"), tree.IsOn("acl", "enabled")));
    }

    [Fact]
    public void UnknownKeys_AreRejected()
    {
        var file = Write("f", "nope = 1\nregion = \"a\"\nalso { x = 1 }");

        Assert.Equal($"Error loading configuration from {file}: Error loading {file}: unexpected keys also, nope", ErrorOf(file));
    }

    [Fact]
    public void UnknownKeys_OfAFileInAFolder_NameBoth()
    {
        var file = Write("f.hcl", "nope = 1");

        Assert.Equal($"Error loading configuration from {_folder}: Error loading {file}: unexpected keys nope", ErrorOf(_folder));
    }

    [Fact]
    public void MissingFile_IsRejected()
    {
        var path = Path.Combine(_folder, "missing");

        Assert.Equal($"Error loading configuration from {path}: stat {path}: no such file or directory", ErrorOf(path));
    }

    [Theory]
    [InlineData("region = ")]
    [InlineData("")]
    public void FileWithoutValues_SaysNothing(string text)
    {
        var (tree, files) = ConfigFiles.Read([Write("f.hcl", text)]);

        Assert.Empty(tree.Leaves);
        Assert.Single(files);
    }

    [Theory]
    [InlineData("server { enabled = true", "At 1:26: object expected closing RBRACE got: EOF")]
    [InlineData("region = \u0027europe\u0027", "At 1:10: illegal char")]
    [InlineData("region = \u201Ceurope\u201D", "At 1:10: illegal char")]
    [InlineData("region: \"europe\"", "At 1:7: illegal char")]
    [InlineData("region = \"europe\";", "At 1:18: illegal char")]
    [InlineData("# a \0", "At 1:5: unexpected null character (0x00)")]
    [InlineData("{\"region\": \"eu\"} // a", null)]
    [InlineData("{ // a\n\"region\": \"eu\"}", "1:3: illegal char: /")]
    [InlineData("server { bootstrap_expect = \"one\" }", "strconv.ParseInt: parsing \"one\": invalid syntax")]
    public void FileWithAMistake_IsRejected_WithItsPlace(string text, string? error)
    {
        var file = Write("f.hcl", text);

        Assert.Equal(
            error is null
                ? null
                : $"Error loading configuration from {file}: Error loading {file}: failed to decode HCL file {file}: {error}",
            ErrorOrNull(file));
    }

    [Theory]
    [InlineData("plugin \"a\" {}\nplugin \"b\" {}\nserver {}\nserver {}\nconsul {}\nvault {}", null)]
    [InlineData("ports { http = 1 }\nports { rpc = 2 }", "unexpected keys ports")]
    [InlineData(
        "server { default_scheduler_config { preemption_config { x = 1 } } }",
        "preemption_config.default_scheduler_config.server unexpected keys x")]
    [InlineData("client { server_join { retry_interval = \"1x\" } }", "client.server_join.retry_interval can't parse time duration 1x")]
    public void Keys_AreCheckedInEachBlock(string text, string? error)
    {
        var file = Write("f.hcl", text);

        Assert.Equal(error is null ? null : $"Error loading configuration from {file}: Error loading {file}: {error}", ErrorOrNull(file));
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private static string? ErrorOrNull(string path) => (Record.Exception(() => ConfigFiles.Read([path])) as AgentConfigException)?.Message;

    private static string ErrorOf(string path) => Assert.Throws<AgentConfigException>(() => ConfigFiles.Read([path])).Message;

    private string Write(string name, string text)
    {
        var path = Path.Combine(_folder, name);
        File.WriteAllText(path, text);
        return path;
    }
}
