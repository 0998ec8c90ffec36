using System.Net;
using System.Text.RegularExpressions;
using NomadNodes.Settings;

namespace NomadNodes.Testing.Tests;

public sealed partial class DashboardTests
{
    [Fact]
    public async Task Dashboard_HasAllItsFilesAndLinks_AndLeavesNoTraceInTheJournal()
    {
        await using var nomad = await NomadServer.StartAsync(
            o => o.Adjust = settings => settings with { Control = new ControlSettings { Token = "secret" } });
        using var browser = new HttpClient();
        List<Uri> found = [nomad.DashboardAddress];

        for (var i = 0; i < found.Count; i++)
        {
            using var response = await browser.GetAsync(found[i]);
            Assert.Equal((found[i], HttpStatusCode.OK), (found[i], response.StatusCode));
            if (nomad.DashboardAddress.IsBaseOf(found[i]))
            {
                var links = Links().Matches(await response.Content.ReadAsStringAsync());
                found.AddRange([.. links.Select(link => new Uri(nomad.DashboardAddress, link.Groups[1].Value)).Except(found)]);
            }
        }

        Assert.Superset(
            new HashSet<string> { "/_emulator/ui/pools.js", "/_emulator/docs", "/swagger/index.html" },
            found.Select(address => address.AbsolutePath).ToHashSet());
        Assert.Empty(await nomad.Requests.ListAsync());
    }

    [Fact]
    public async Task Address_HasTheTokens_OnlyForAServerInThisProcess()
    {
        await using var nomad = await NomadServer.StartAsync(o =>
        {
            o.Acl = true;
            o.Adjust = settings => settings with { Control = new ControlSettings { Token = "a b&c" } };
        });
        await using var connected = NomadServer.Connect(nomad.Address, nomad.Token, "a b&c");

        Assert.Equal(
            $"{nomad.Address}_emulator/ui/#fleet?X-Nomad-Token={nomad.Token}&X-Emulator-Token=a%20b%26c",
            nomad.DashboardAddress.AbsoluteUri);
        Assert.Equal($"{nomad.Address}_emulator/ui/", connected.DashboardAddress.AbsoluteUri);
    }

    [Fact]
    public async Task Address_OfACluster_NamesItAtTheServersPort()
    {
        await using var nomad = await NomadServer.StartAsync();
        await using var connected = NomadServer.Connect(nomad.Address);
        await using var withPort = await nomad.Clusters.CreateAsync("one", o => o.Acl = true);
        await using var withoutPort = await connected.Clusters.CreateAsync("two");

        Assert.Equal(
            $"{nomad.Address}_emulator/ui/?cluster=one#fleet?X-Nomad-Token={withPort.Token}", withPort.DashboardAddress.AbsoluteUri);
        Assert.Equal($"{nomad.Address}_emulator/ui/?cluster=two", withoutPort.DashboardAddress.AbsoluteUri);
    }

    [Fact]
    public async Task Address_KeepsHttps()
    {
        await using var nomad = NomadServer.Connect(new Uri("https://nomad.example:4646"));

        Assert.Equal("https://nomad.example:4646/_emulator/ui/", nomad.DashboardAddress.AbsoluteUri);
    }

    // Links to the API are left out: the page requests those itself.
    [GeneratedRegex("""(?:href=|src=|import |from |linkTo\((?="/))"(?!/v1/)([\w./-]+)["]""")]
    private static partial Regex Links();
}
