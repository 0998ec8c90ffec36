using System.Net;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Mvc.Testing;
using NomadNodes.Settings;
using NomadNodes.Testing;

namespace DrainReport.Tests;

/// <summary>One attribute runs a test against every version of Nomad.</summary>
public sealed class ReportTests
{
    [Theory]
    [MemberData(nameof(NomadVersions.All), MemberType = typeof(NomadVersions))]
    public async Task Report_FailsOnlyWithNomad19(string version)
    {
        var (status, _) = await ReportAsync(version, filterSince: "1.8");

        Assert.Equal(version == "1.9" ? HttpStatusCode.InternalServerError : HttpStatusCode.OK, status);
    }

    [Theory]
    [MemberData(nameof(NomadVersions.All), MemberType = typeof(NomadVersions))]
    public async Task Report_ListsTheDrainingNode_AfterTheFix(string version)
    {
        var (_, names) = await ReportAsync(version, filterSince: "1.11");

        Assert.Equal(["web-2"], names);
    }

    private static async Task<(HttpStatusCode Status, List<string> Names)> ReportAsync(string version, string filterSince)
    {
        await using var nomad = await NomadServer.StartAsync(o => (o.NomadVersion, o.Clock) = (version, ClockMode.Manual));
        // The drain of an idle node completes at once, so this node gets a job.
        var node = await nomad.Nodes.AddAsync(n => n.Named("web-2"));
        await nomad.Jobs.RunAsync("web");
        await nomad.Nodes.AddAsync(n => n.Named("web-1"));
        await nomad.Nodes.DrainAsync(node.ID);
        await using var factory = new WebApplicationFactory<Program>();
        // In another environment, the test server throws the service's exception in place of responding with 500.
        using var client = factory.WithNomad(nomad)
            .WithWebHostBuilder(host => host.UseEnvironment("Development").UseSetting("FilterSince", filterSince))
            .CreateClient();

        using var response = await client.GetAsync(new Uri("/draining", UriKind.Relative));
        return (response.StatusCode, response.IsSuccessStatusCode ? (await response.Content.ReadFromJsonAsync<List<string>>())! : []);
    }
}
