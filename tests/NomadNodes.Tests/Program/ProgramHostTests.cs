using System.Net;
using System.Text.Json;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Serilog.Extensions.Logging;

namespace NomadNodes.Tests.Program;

/// <summary>Runs the program from its entry point, on a test host without a socket.</summary>
public sealed class ProgramHostTests(ProgramHostTests.Factory factory) : IClassFixture<ProgramHostTests.Factory>
{
    private readonly HttpClient _client = factory.CreateDefaultClient();

    [Fact]
    public async Task Program_ServesTheDemoCluster() =>
        Assert.Equal(12, (await _client.GetFromJsonAsync<JsonElement>("/v1/nodes")).GetArrayLength());

    [Fact]
    public async Task Browser_IsSentToTheDashboard()
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, "/") { Headers = { { "Accept", "text/html" } } };

        using var response = await _client.SendAsync(request);

        Assert.Equal(HttpStatusCode.Found, response.StatusCode);
        Assert.Contains("<html", await _client.GetStringAsync(response.Headers.Location), StringComparison.Ordinal);
    }

    [Fact]
    public void Serilog_WritesTheLog() => Assert.Single(factory.Services.GetServices<ILoggerProvider>().OfType<SerilogLoggerProvider>());

    public sealed class Factory : WebApplicationFactory<global::Program>
    {
        // A request of the test host has no remote address, so it does not count as one from this machine.
        protected override void ConfigureWebHost(IWebHostBuilder builder) => builder
            .UseSetting("Data:Directory", "")
            .UseSetting("Control:Access", "any")
            .UseSetting("Log:Level", "off");
    }
}
