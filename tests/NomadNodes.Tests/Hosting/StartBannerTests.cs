using NomadNodes.Emulator.Replacements;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.Tests.Storage;

namespace NomadNodes.Tests.Hosting;

public sealed class StartBannerTests
{
    private static readonly ServerSettings InMemory = new()
    {
        Http = new HttpSettings { Port = 0 },
        Data = new DataSettings { Directory = "" },
        Log = new LogSettings { Level = LogDetail.Off },
    };

    [Fact]
    public async Task Banner_SaysAddressNodesDataControlAndEdition()
    {
        await using var app = await ServerApp.StartAsync(InMemory);
        var address = $"http://127.0.0.1:{app.Address.Port}";

        Assert.NotEqual(0, app.Address.Port);
        Assert.Equal(
            [
                $"NomadNodes {ProductVersion.Text} answers at {address}",
                "  data     12 nodes from the demo fleet, in memory only",
                $"  nodes    {address}/v1/nodes",
                $"  control  {address}/_emulator (for this machine only)",
                $"  browser  {address}/_emulator/ui/ shows the cluster",
                "  edition  enterprise, ACLs off",
            ],
            StartBanner.Of(app).Split(Environment.NewLine));
    }

    [Theory]
    [InlineData("0.0.0.0", "0.0.0.0")]
    [InlineData("::", "[::]")]
    public async Task Links_Work_IfTheServerListensOnAllAddresses(string address, string shown)
    {
        await using var app = await ServerApp.StartAsync(InMemory with
        {
            Http = InMemory.Http with { Address = address },
            Control = new ControlSettings { Access = ControlAccess.Any },
        });
        using var client = new HttpClient(new SocketsHttpHandler { UseProxy = false });

        var links = StartBanner.Of(app).Split().Where(word => word.StartsWith("http:", StringComparison.Ordinal)).ToList();

        Assert.Equal(4, links.Count);
        foreach (var link in links.Select(link => new Uri(link)))
        {
            Assert.Equal("127.0.0.1", link.Host);
            using var response = await client.GetAsync(link);
            Assert.True(response.IsSuccessStatusCode, $"{link}: {response.StatusCode}");
        }

        Assert.Contains($"  listens  on all addresses of this machine ({shown})", Lines(app));
        Assert.Contains("open to ANY machine that reaches this port", StartBanner.Of(app), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(ControlAccess.Any, "", "/_emulator (open to ANY machine that reaches this address)")]
    [InlineData(ControlAccess.Any, "secret", "/_emulator (open to ANY machine that reaches this address, with X-Emulator-Token)")]
    [InlineData(ControlAccess.Loopback, "secret", "/_emulator (for this machine only, with X-Emulator-Token)")]
    [InlineData(ControlAccess.Off, "secret", "  control  off")]
    public async Task Banner_SaysWhoMayControl_AndNeverTheToken(ControlAccess access, string token, string end)
    {
        await using var app =
            await ServerApp.StartAsync(InMemory with { Control = new ControlSettings { Access = access, Token = token } });

        var banner = StartBanner.Of(app);

        Assert.Contains(banner.Split(Environment.NewLine), line => line.EndsWith(end, StringComparison.Ordinal));
        Assert.DoesNotContain("secret", banner, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true, ControlAccess.Any, "", true)]
    [InlineData(true, ControlAccess.Any, "secret", false)]
    [InlineData(true, ControlAccess.Loopback, "", false)]
    [InlineData(false, ControlAccess.Any, "", false)]
    public async Task Banner_Warns_IfTheControlApiBypassesAcls(bool acl, ControlAccess access, string token, bool warns)
    {
        await using var app = await ServerApp.StartAsync(
            InMemory with { Acl = new AclSettings { Enabled = acl }, Control = new ControlSettings { Access = access, Token = token } });

        Assert.Equal(warns, Lines(app)[^1].Contains("Set Control:Token", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Banner_SaysWhereTheNodesComeFrom()
    {
        using var directory = new StorageDirectory();
        var settings = InMemory with { Data = new DataSettings { Directory = directory.Path }, Edition = Edition.Community };

        await using (var first = await ServerApp.StartAsync(settings))
        {
            Assert.Contains($"  data     12 nodes from the demo fleet, stored in {directory.Path}", Lines(first));
            Assert.Contains("  edition  community, ACLs off", Lines(first));
            await first.Cluster.Get<StateReplacer>().ResetAsync(new ModeOverrides(), new StateDocument());
        }

        await using (var second = await ServerApp.StartAsync(settings))
        {
            Assert.Contains(
                $"  data     0 nodes from {directory.Path} (stored earlier; POST /_emulator/reset restores the demo fleet)",
                Lines(second));
        }

        await using var third =
            await ServerApp.StartAsync(settings with { Seed = "empty", Control = new ControlSettings { Access = ControlAccess.Off } });
        Assert.Contains($"  data     0 nodes from {directory.Path} (stored earlier)", Lines(third));
    }

    private static string[] Lines(ServerApp app) => StartBanner.Of(app).Split(Environment.NewLine);
}
