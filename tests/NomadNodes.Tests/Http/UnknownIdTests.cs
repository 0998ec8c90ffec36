using NomadNodes.Errors;
using NomadNodes.Hosting;
using NomadNodes.Http;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Http;

public sealed class UnknownIdTests : ServerTest
{
    [Theory]
    [InlineData("abc")]
    [InlineData("zzzzzzzz-0000-4000-8000-000000000009")]
    [InlineData("00000000-0000-4000-8000-000000000009")]
    public async Task NoEndpoint_Throws(string id)
    {
        var requests = (
            from endpoint in SharedPipeline.Endpoints
            let path = GoRouting.TemplateOf(endpoint)
            where path.StartsWith("/v1/", StringComparison.Ordinal) && path.Contains("{id}", StringComparison.Ordinal)
            from method in EndpointDocSource.MethodsOf(endpoint)
            select (method, path.Replace("{id}", id, StringComparison.Ordinal))).ToList();

        Assert.NotEmpty(requests);
        foreach (var (method, path) in requests)
        {
            var response = await Server.SendAsync(method, path, method == "GET" ? null : "{}");
            Assert.False(response.Text == RequestErrors.Unexpected.Text, $"{method} {path} throws.");
        }
    }
}
