using System.Collections.Concurrent;
using System.Net;
using NomadNodes.Settings;

namespace NomadNodes.Testing.Tests;

public sealed class LogOptionTests : IDisposable
{
    // Test frameworks find the output of the current test in this way.
    private static readonly AsyncLocal<ConcurrentQueue<string>> Output = new();

    private readonly DirectoryInfo _data = Directory.CreateTempSubdirectory("nomadnodes-test-");

    [Fact]
    public async Task Log_GetsALineForEachRequest()
    {
        var lines = new List<string>();
        await using (var nomad = await NomadServer.StartAsync(o => o.Log = lines.Add))
        {
            using var client = nomad.CreateClient();
            await client.GetStringAsync(new Uri("/v1/regions", UriKind.Relative));
        }

        Assert.Contains(lines, line => line.Contains("GET /v1/regions 200", StringComparison.Ordinal));
        Assert.DoesNotContain(lines, line => line.Contains('\n', StringComparison.Ordinal));
    }

    [Fact]
    public async Task Log_GetsNothingBelowItsLevel()
    {
        var lines = new List<string>();
        await using (var nomad = await NomadServer.StartAsync(o => (o.Log, o.LogLevel) = (lines.Add, LogDetail.Error)))
        {
            using var client = nomad.CreateClient();
            await client.GetStringAsync(new Uri("/v1/regions", UriKind.Relative));
        }

        Assert.Empty(lines);
    }

    [Fact]
    public async Task Lines_ReachTheTestThatStartedTheServer_AlsoAfterARestartAndFromAnotherCluster()
    {
        var lines = Output.Value = new();
        await using (var nomad = await NomadServer.StartAsync(o => (o.Log, o.DataDirectory) = (WriteToCurrentTest, _data.FullName)))
        {
            Output.Value = new();
            await GetAsync(nomad, "/v1/nodes");
            await nomad.RestartAsync();
            await GetAsync(nomad, "/v1/jobs");
            await using var other = await nomad.Clusters.CreateAsync("other");
            await GetAsync(other, "/v1/regions");
        }

        Assert.Empty(Output.Value);
        Assert.All(
            ["GET /v1/nodes 200", "GET /v1/jobs 200", "GET other:/v1/regions 200"],
            request => Assert.Single(lines, line => line.Contains(request, StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData(typeof(InvalidOperationException))]
    [InlineData(typeof(NullReferenceException))]
    [InlineData(typeof(OperationCanceledException))]
    public async Task Exception_ChangesNoResponse(Type type)
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Log = _ => throw (Exception)Activator.CreateInstance(type)!);
        using var client = nomad.CreateClient();

        using var written = await client.PutAsJsonAsync("/v1/node/pools", new { Name = "gpu" });
        using var deleted = await client.DeleteAsync("/v1/node/pool/gpu");

        Assert.Equal((HttpStatusCode.OK, HttpStatusCode.OK), (written.StatusCode, deleted.StatusCode));
    }

    public void Dispose() => _data.Delete(recursive: true);

    private static void WriteToCurrentTest(string line) => Output.Value?.Enqueue(line);

    private static async Task GetAsync(NomadServer nomad, string path)
    {
        using var client = nomad.CreateClient();
        await client.GetStringAsync(path);
    }
}
