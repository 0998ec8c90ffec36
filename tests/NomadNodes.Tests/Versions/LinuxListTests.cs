using System.Text;
using System.Text.Json;
using NomadNodes.Http;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Versions;

/// <summary>Leaves keep their lists in both forms of JSON. Each response is the same as if it were converted as a whole.</summary>
public sealed class LinuxListTests : IAsyncLifetime
{
    private static readonly string[] Paths =
    [
        "/v1/nodes",
        "/v1/nodes?resources=true&os=true",
        "/v1/nodes?per_page=150&next_token=40",
        "/v1/nodes?filter=Name+==+n77",
        "/v1/nodes?filter=Name+==+none",
        "/v1/nodes?filter=Name+matches+%2277%22",
        "/v1/node/pool/gpu/nodes",
        "/v1/node/pool/all/nodes?os=true",
        "/v1/node/pools",
        "/v1/jobs",
        "/v1/allocations?reverse=true",
        "/v1/allocations?resources=true",
        "/v1/job/web/allocations",
        "/v1/evaluations",
    ];

    private readonly TestServer _server = new(settings => settings with { Clock = new() { Mode = ClockMode.Manual } });

    public async ValueTask InitializeAsync()
    {
        await _server.InitializeAsync();
        var nodes = Enumerable.Range(0, 400).Select(number => new
        {
            ID = $"{number * 10_000_000L:x8}-0000-0000-0000-000000000000",
            Name = $"n{number}",
            NodePool = number % 7 is 0 or 2 or 3 ? "gpu" : "default",
            Status = "ready",
        });
        await _server.SendOkAsync("PUT", "/_emulator/nodes", JsonSerializer.Serialize(new { Fill = true, Nodes = nodes }));
        await _server.SendOkAsync(
            "PUT",
            "/v1/jobs",
            """{"Job": {"ID": "web", "TaskGroups": [{"Name": "g", "Count": 5, "Tasks": [{"Name": "t", "Driver": "docker"}]}]}}""");
        await ManualCluster.AdvanceAsync(_server, "1m");
    }

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Theory]
    [InlineData("2.0")]
    [InlineData("1.11")]
    public async Task Lists_KeepTheirBytes_AfterAWriteARestoreAndAReset(string version)
    {
        var before = ReadBothForms(version);
        await _server.SendOkAsync("PUT", "/_emulator/snapshots/before");

        await _server.SendOkAsync("PUT", "/v1/node/00000000-0000-0000-0000-000000000000/purge");
        Assert.NotEqual(before[0], ReadBothForms(version)[0]);

        await _server.SendOkAsync("POST", "/_emulator/snapshots/before/restore");
        Assert.Equal(before, ReadBothForms(version));

        await _server.SendOkAsync("POST", "/_emulator/reset", $$"""{"NomadVersion": "{{version}}", "Seed": "demo"}""");
        Assert.DoesNotContain("\"n77\"", ReadBothForms(version)[0], StringComparison.Ordinal);
    }

    /// <summary>Returns the bodies in the form of macOS, after it has compared them with the other form.</summary>
    private string[] ReadBothForms(string version) => Array.ConvertAll(Paths, path =>
    {
        var (linux, plain, again) = (Read(version, path), Read(version + "-macos", path), Read(version, path));
        var expected = Encoding.UTF8.GetString(LinuxJson.Of(Encoding.UTF8.GetBytes(plain)).Span);
        Assert.Equal(expected, linux);
        Assert.Equal(expected, again);
        Assert.True(plain == "[]" || plain != linux, path);
        return plain;
    });

    private string Read(string version, string path)
    {
        LinuxFormTests.SwitchTo(_server, version);
        var response = RawHttp.Exchange(_server.Port, "GET " + path);
        Assert.Equal((200, "application/json"), (response.Status, response.Header("Content-Type")));
        Assert.Equal(response.Text, RawHttp.Exchange(_server.Port, "GET " + path, "Accept-Encoding: gzip").Gunzip());
        Assert.Equal(response.Text, RawHttp.Exchange(_server.Port, "GET " + path, "Accept-Encoding: deflate").Inflate());
        return response.Text;
    }
}
