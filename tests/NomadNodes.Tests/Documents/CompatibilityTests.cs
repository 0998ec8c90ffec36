using Microsoft.AspNetCore.Routing;
using NomadNodes.Emulator;
using NomadNodes.Hosting;
using NomadNodes.Http;

namespace NomadNodes.Tests.Documents;

/// <summary>docs/compatibility.md lists the endpoints of the server.</summary>
public sealed class CompatibilityTests
{
    private const string EveryPath = "every one of these";

    [Fact]
    public void Table_HasExactlyTheEndpointsOfTheServer()
    {
        var written = CompatibilityTable.Rows.Where(row => row.IsEndpoint && row.IsThere).SelectMany(row => row.Endpoints);

        Assert.Equal(SharedPipeline.Endpoints.SelectMany(Describe).Order(StringComparer.Ordinal), written.Order(StringComparer.Ordinal));
    }

    [Fact]
    public void Table_SaysEachThingOnce()
    {
        var listed = CompatibilityTable.Rows.SelectMany(row => row.Endpoints.Select(endpoint => $"{endpoint} {row.What}")).ToList();

        Assert.Equal(listed.Distinct(), listed);
    }

    [Fact]
    public void Table_HasAnEndpoint_ForEveryPart()
    {
        var endpoints = CompatibilityTable.Rows.Where(row => row.IsEndpoint).SelectMany(row => row.Endpoints).ToHashSet();
        var parts = CompatibilityTable.Rows
            .Where(row => !row.IsEndpoint && row.Path != EveryPath)
            .SelectMany(row => row.Endpoints)
            .ToHashSet();

        Assert.NotEmpty(parts);
        Assert.Subset(endpoints, parts);
    }

    [Fact]
    public void Table_SaysHow_IfSomethingIsPartlyThere() =>
        Assert.All(CompatibilityTable.Rows, row => Assert.Matches(@"^(yes|no|(yes|no|partly) \(.+\))$", row.Status));

    private static IEnumerable<string> Describe(RouteEndpoint endpoint)
    {
        var path = GoRouting.TemplateOf(endpoint).Replace("{", ":", StringComparison.Ordinal).Replace("}", "", StringComparison.Ordinal);
        return endpoint.Metadata.GetMetadata<DashboardEndpoint>() is null
            ? EndpointDocSource.MethodsOf(endpoint).Select(method => $"{method} {path}")
            : [];
    }
}
