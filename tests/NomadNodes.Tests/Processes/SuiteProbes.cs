using System.Net;
using System.Text.Json;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Processes;

/// <summary>How test suites find out that the agent which they have started is ready.</summary>
internal static class SuiteProbes
{
    // Suites try once a second; the tests have less time.
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);

    /// <summary>Like the test server of Nomad's Go client, this reads the signing keys first, and then any list of nodes.</summary>
    internal static async Task WaitAsSuitesDoAsync(this HttpClient client)
    {
        await client.WaitUntilAsync("/.well-known/jwks.json", body => body.GetProperty("keys").GetArrayLength() > 0);
        await client.WaitUntilAsync("/v1/nodes", body => body.ValueKind == JsonValueKind.Array);
    }

    /// <summary>Repeats a request until it succeeds and its response meets the condition.</summary>
    internal static async Task WaitUntilAsync(this HttpClient client, string path, Func<JsonElement, bool> isWanted)
    {
        using var timeout = new CancellationTokenSource(Timeouts.Long);
        using var timer = new PeriodicTimer(Pause);
        while (!await client.IsAsync(path, isWanted, timeout.Token))
        {
            await timer.WaitForNextTickAsync(timeout.Token);
        }
    }

    private static async Task<bool> IsAsync(
        this HttpClient client, string path, Func<JsonElement, bool> isWanted, CancellationToken cancellation)
    {
        try
        {
            using var response = await client.GetAsync(path, cancellation);
            if (response.StatusCode != HttpStatusCode.OK)
            {
                return false;
            }

            using var body = JsonDocument.Parse(await response.Content.ReadAsByteArrayAsync(cancellation));
            return isWanted(body.RootElement);
        }
        catch (HttpRequestException error) when (error.HttpRequestError is HttpRequestError.ConnectionError)
        {
            // The server does not listen yet.
            return false;
        }
    }
}
