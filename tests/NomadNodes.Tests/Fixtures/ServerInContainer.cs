using System.Collections.Concurrent;
using Microsoft.AspNetCore.Http;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Fixtures;

/// <summary>Plays a server whose container publishes only one port, so that the ports of its clusters are closed.</summary>
internal static class ServerInContainer
{
    /// <param name="runTests">Runs tests with the server at this address, and returns their exit code and output.</param>
    public static async Task AssertThatFixtureNamesTheCauseAsync(Func<string, Task<(int Code, string Output)>> runTests)
    {
        using var clusterPort = new ClosedPort();
        var address = clusterPort.Address.ToString().TrimEnd('/');
        ConcurrentBag<string> created = [], removed = [];
        await using var server = await LanguageFixtureTests.StartMockAsync(context =>
        {
            if (context.Request.Method is "POST" or "DELETE")
            {
                (context.Request.Method is "POST" ? created : removed).Add(context.Request.Path);
            }

            return context.Response.WriteAsync($$"""{"Status": "ok", "Version": "99.0.0", "Address": "{{address}}"}""");
        });

        var (code, output) = await runTests(server.Urls.Single());

        Assert.Equal(1, code);
        Assert.Matches($@"(?s)cannot connect to the test's cluster at {address}.*which a container does not publish", output);
        Assert.NotEmpty(created);
        Assert.Equal(created.Order(StringComparer.Ordinal), removed.Order(StringComparer.Ordinal));
    }
}
