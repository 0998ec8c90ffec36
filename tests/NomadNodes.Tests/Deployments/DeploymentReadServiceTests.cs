using System.Text.RegularExpressions;
using NomadNodes.Tests.State;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Deployments;

/// <summary>Reads of deployments, from path to response.</summary>
public sealed class DeploymentReadServiceTests : IAsyncLifetime
{
    private const string Unknown = "99999999-8888-7777-6666-555555555555";

    private readonly TestServer _server = new();

    /// <summary>Path, status, index ("" for none), and a pattern of the body or the start of the error.</summary>
    public static TheoryData<string, int, string, string> Reads => new()
    {
        { "/v1/deployments", 200, "8", $"^\\[{{.*\"ID\":\"{StateWrites.Id(5)}\"," },
        { "/v1/deployments?prefix=a", 500, "", "index error: Input (without hyphens) must be even length" },
        { $"/v1/deployment/{StateWrites.Id(5)}", 200, "9", "^{.*\"ID\":" },
        { $"/v1/deployment/{Unknown}", 404, "8", "deployment not found" },
        { "/v1/deployment/short", 500, "", "deployment lookup failed: index error: UUID must be 36 characters" },
    };

    public async ValueTask InitializeAsync()
    {
        await _server.InitializeAsync();
        await _server.App.Cluster.Store.WriteAsync(write => write.PutWeb());
    }

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Theory]
    [MemberData(nameof(Reads))]
    public async Task Read_RespondsAsNomadDoes(string path, int status, string index, string body)
    {
        using var response = await _server.Client.GetAsync(new Uri(path, UriKind.Relative));
        var text = await response.Content.ReadAsStringAsync();

        Assert.Equal(status, (int)response.StatusCode);
        Assert.Equal(index, response.Headers.TryGetValues("X-Nomad-Index", out var values) ? values.Single() : "");
        Assert.Matches(status == 200 ? body : "^" + Regex.Escape(body), text);
    }
}
