using Microsoft.AspNetCore.Routing;
using NomadNodes.Hosting;
using NomadNodes.Http;

namespace NomadNodes.Tests.Http;

public sealed class GoRouteTests
{
    [Theory]
    [InlineData("/v1/{a}/{b}")]
    [InlineData("/v1/x{a}")]
    public void Parse_Throws_IfGoHasNoSuchTemplate(string template) =>
        Assert.Throws<InvalidOperationException>(() => GoRoute.Parse(template));

    [Theory]
    [InlineData("/v1/node/pool/a%20b/jobs", "a b")]
    [InlineData("/v1/node/pool/%ff%C3x/jobs", "\\uDCFF\\uDCC3x")]
    [InlineData("/v1/node/pool/%2Fjobs", "")]
    public void Value_IsDecodedOnce(string path, string escaped) => Assert.Equal(
        System.Text.RegularExpressions.Regex.Unescape(escaped), GoRoute.Parse("/v1/node/pool/{name}/jobs").ValueIn(path));

    /// <summary>Routing would report two such endpoints only when a request matches both.</summary>
    [Fact]
    public void Server_HasOneEndpoint_ForEachMethodOfAPath()
    {
        var routes = SharedPipeline.Endpoints
            .SelectMany(endpoint => (endpoint.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods ?? ["*"])
                .Select(method => $"{method} {GoRouting.TemplateOf(endpoint)}"))
            .ToList();

        Assert.Equal(routes.Distinct(), routes);
    }

    [Fact]
    public void Endpoints_OfOnePath_HaveTheSameCorsPolicy() => Assert.All(
        SharedPipeline.Endpoints.GroupBy(GoRouting.TemplateOf),
        path => Assert.Single(path.Select(endpoint => endpoint.Metadata.GetMetadata<CrossOrigin>()).Distinct()));
}
