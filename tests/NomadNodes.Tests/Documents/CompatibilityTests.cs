using Microsoft.AspNetCore.Routing;
using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.Dashboard;
using NomadNodes.Hosting;
using NomadNodes.Http;

namespace NomadNodes.Tests.Documents;

/// <summary>docs/node-api.md, docs/compatibility.md and docs/control-api.md name the paths that the server has.</summary>
public sealed class CompatibilityTests
{
    private static readonly string[] CommonParameters = ["index", "wait", "stale", "region", "namespace", "pretty"];

    private static IEnumerable<RouteEndpoint> NodeEndpoints => EndpointsBelow("/v1/nodes").Concat(EndpointsBelow("/v1/node"));

    private static IEnumerable<string[]> Subjects =>
        ManualTable.RowsOf("compatibility.md", "| subject | paths under `/v1` | with a difference |");

    private static IEnumerable<(string Endpoint, string Parameters)> NodeRows =>
        from cells in ManualTable.RowsOf("node-api.md", "| Method | Path | Parameters | Purpose |")
        from method in ItemsOf(cells[0])
        select ($"{method} {cells[1].Replace(":name", ":id", StringComparison.Ordinal)}", cells[2]);

    [Fact]
    public void NodeApi_HasOneRow_ForEachEndpoint() => Assert.Equal(
        NodeEndpoints.SelectMany(Describe).Order(StringComparer.Ordinal),
        NodeRows.Select(row => row.Endpoint).Order(StringComparer.Ordinal));

    [Fact]
    public void RowOfNodesAndPools_HasTheParametersOfTheApiDocument()
    {
        var described =
            from endpoint in NodeEndpoints
            from name in Describe(endpoint)
            from parameter in EndpointDocSource.DocOf(endpoint)!.Parameters
            where parameter.In == "query" && !CommonParameters.Contains(parameter.Name)
            select $"{name}?{parameter.Name}";
        var written =
            from row in NodeRows
            from parameter in ItemsOf(row.Parameters.Replace("paging", "per_page, next_token, reverse", StringComparison.Ordinal))
            select $"{row.Endpoint}?{parameter}";

        Assert.Equal(described.Order(StringComparer.Ordinal), written.Order(StringComparer.Ordinal));
    }

    [Fact]
    public void Compatibility_NamesTheFirstSegmentOfEachOtherPath() => Assert.Equal(
        EndpointsBelow("/v1").Select(endpoint => PathOf(endpoint).Split('/')[2]).Except(["node", "nodes"]).Order(StringComparer.Ordinal),
        Subjects.SelectMany(cells => ItemsOf(cells[1])).Order(StringComparer.Ordinal));

    // The page sends its reader to this description for the difference.
    [Fact]
    public void PathWithADifference_HasADescription()
    {
        var marked = Subjects.SelectMany(cells => ItemsOf(cells[2])).ToList();

        Assert.NotEmpty(marked);
        Assert.All(marked, path => Assert.Contains(
            EndpointsBelow($"/v1/{path}"), endpoint => EndpointDocSource.DocOf(endpoint) is { Description: not "" }));
    }

    [Fact]
    public void ControlApi_NamesTheFirstSegmentOfEachPath()
    {
        var served = SharedPipeline.Endpoints
            .Where(endpoint => IsControl(endpoint) && endpoint.Metadata.GetMetadata<DashboardEndpoint>() is null)
            .SelectMany(endpoint => PathOf(endpoint).Split('/', StringSplitOptions.RemoveEmptyEntries).Skip(1).Take(1));
        var written = ManualTable.RowsOf("control-api.md", "| subject | paths under `/_emulator` |")
            .SelectMany(cells => ItemsOf(cells[1]));

        Assert.Equal(served.Distinct().Order(StringComparer.Ordinal), written.Order(StringComparer.Ordinal));
    }

    private static IEnumerable<string> ItemsOf(string cell) =>
        cell.Split(", ", StringSplitOptions.RemoveEmptyEntries).Select(item => item.Trim('`'));

    /// <summary>Leaves out the routes that only refuse a request, which have no methods.</summary>
    private static IEnumerable<RouteEndpoint> EndpointsBelow(string path) => SharedPipeline.Endpoints
        .Where(endpoint => Describe(endpoint).Any() && $"{PathOf(endpoint)}/".StartsWith($"{path}/", StringComparison.Ordinal));

    private static bool IsControl(RouteEndpoint endpoint) => PathOf(endpoint).StartsWith(ControlApi.Prefix, StringComparison.Ordinal);

    private static string PathOf(RouteEndpoint endpoint) =>
        GoRouting.TemplateOf(endpoint).Replace("{", ":", StringComparison.Ordinal).Replace("}", "", StringComparison.Ordinal);

    private static IEnumerable<string> Describe(RouteEndpoint endpoint) =>
        EndpointDocSource.MethodsOf(endpoint).Select(method => $"{method} {PathOf(endpoint)}");
}
