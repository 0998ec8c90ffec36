using System.Net;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.Dashboard;
using NomadNodes.Hosting;
using NomadNodes.Http;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Documents;

/// <summary>docs/compatibility.md lists Nomad's endpoints of the server, and docs/control-api.md the paths under /_emulator.</summary>
public sealed class CompatibilityTests
{
    private static readonly string[] CommonParameters = ["index", "wait", "stale", "region", "namespace", "pretty"];

    private static IEnumerable<RouteEndpoint> NomadEndpoints => SharedPipeline.Endpoints
        .Where(endpoint => !IsControl(endpoint) && PathOf(endpoint) != "/openapi/v1.json");

    [Fact]
    public void Compatibility_HasOneRow_ForEachEndpointOfNomad() => Assert.Equal(
        NomadEndpoints.SelectMany(Describe).Order(StringComparer.Ordinal),
        CompatibilityRow.All.SelectMany(row => row.Endpoints).Order(StringComparer.Ordinal));

    [Fact]
    public void RowOfNodesAndPools_HasTheParametersOfTheApiDocument()
    {
        var described = NomadEndpoints.SelectMany(endpoint =>
            from name in Describe(endpoint)
            where name.Contains(" /v1/node", StringComparison.Ordinal)
            from parameter in EndpointDocSource.DocOf(endpoint)!.Parameters
            where parameter.In == "query" && !CommonParameters.Contains(parameter.Name)
            select $"{name}?{parameter.Name}");
        var written = CompatibilityRow.All.SelectMany(row =>
            from name in row.Endpoints
            from parameter in row.Parameters ?? []
            select $"{name}?{parameter}");

        Assert.Equal(described.Order(StringComparer.Ordinal), written.Order(StringComparer.Ordinal));
    }

    [Fact]
    public void Row_HasAKnownStatus() => Assert.All(CompatibilityRow.All, row => Assert.Matches("^(yes|partly|no)$", row.Status));

    // The page sends its reader to this description for the difference.
    [Fact]
    public void EndpointWithADifference_HasADescription()
    {
        var marked = CompatibilityRow.All.Where(row => row.Status != "yes").SelectMany(row => row.Endpoints).ToList();
        var described = NomadEndpoints.Where(endpoint => EndpointDocSource.DocOf(endpoint) is { Description: not "" }).SelectMany(Describe);

        Assert.NotEmpty(marked);
        Assert.Empty(marked.Except(described));
    }

    [Fact]
    public async Task Endpoint_Returns501_IfItsStatusIsNo()
    {
        var missing = CompatibilityRow.All.Where(row => row.Status == "no").ToList();
        await using var server = await TestServer.StartAsync();

        Assert.NotEmpty(missing);
        foreach (var row in missing)
        {
            var (status, text) = await server.SendAsync(row.Methods[0], row.Path, "{}");
            Assert.True(status == HttpStatusCode.NotImplemented, $"{row.Path}: {status} {text}");
        }
    }

    [Fact]
    public void ControlApi_NamesTheFirstSegmentOfEachPath()
    {
        var served = SharedPipeline.Endpoints
            .Where(endpoint => IsControl(endpoint) && endpoint.Metadata.GetMetadata<DashboardEndpoint>() is null)
            .SelectMany(endpoint => PathOf(endpoint).Split('/', StringSplitOptions.RemoveEmptyEntries).Skip(1).Take(1));
        var written = ManualTable.RowsOf("control-api.md", "| subject | paths under `/_emulator` |")
            .SelectMany(cells => cells[1].Split(", ").Select(segment => segment.Trim('`')));

        Assert.Equal(served.Distinct().Order(StringComparer.Ordinal), written.Order(StringComparer.Ordinal));
    }

    private static bool IsControl(RouteEndpoint endpoint) => PathOf(endpoint).StartsWith(ControlApi.Prefix, StringComparison.Ordinal);

    private static string PathOf(RouteEndpoint endpoint) =>
        GoRouting.TemplateOf(endpoint).Replace("{", ":", StringComparison.Ordinal).Replace("}", "", StringComparison.Ordinal);

    private static IEnumerable<string> Describe(RouteEndpoint endpoint) =>
        EndpointDocSource.MethodsOf(endpoint).Select(method => $"{method} {PathOf(endpoint)}");
}
