using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using NomadNodes.Testing;

namespace DrainService.Tests;

/// <summary>Sweeps an endpoint with ACLs. The service gets a token with its production policy.</summary>
public sealed class SweepTests
{
    // The option Server has the options of each run's server.
    [Fact]
    public Task Node_IsDrainedDespiteAFailure() => NomadSweep.RunAsync(DrainAsync, o => o.Server.Acl = true);

    private static async Task DrainAsync(SweepRun run)
    {
        var nomad = run.Nomad;
        var node = await nomad.Nodes.AddAsync();
        var token = await nomad.Tokens.CreateAsync(t => t.WithPolicy("drainer", """node { policy = "write" }"""));

        WebApplicationFactory<Program> service = null!;
        run.StartService(() =>
        {
            service = new WebApplicationFactory<Program>().WithNomad(nomad, useClock: true, token.SecretID);
            return service.Services.GetRequiredService<IHost>();
        });

        // The call can wait for the clock, so the test runs the clock before it awaits the call.
        var call = PutAsync(new Uri($"/maintenance/{node.ID}", UriKind.Relative));
        await nomad.Clock.RunUntilAsync(run.Service, () => Task.FromResult(call.IsCompleted));
        await call;
        await nomad.Clock.RunForAsync(run.Service, TimeSpan.FromMinutes(30));

        Assert.Equal("complete", (await nomad.Nodes.GetAsync(node.ID)).LastDrain?.Status);

        // After a crash, StartService builds another service. So each request gets a new client, and one that fails is repeated.
        async Task PutAsync(Uri path)
        {
            while (true)
            {
                try
                {
                    (await service.CreateClient().PutAsync(path, null)).EnsureSuccessStatusCode();
                    return;
                }
                catch (Exception error) when (error is HttpRequestException or ObjectDisposedException)
                {
                    await Task.Delay(TimeSpan.FromSeconds(10), nomad.Clock.Provider, run.CancellationToken);
                }
            }
        }
    }
}
