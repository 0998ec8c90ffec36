using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json.Nodes;

namespace NomadNodes.Benchmarks;

/// <summary>A published program that runs in its own process, with its data in memory.</summary>
internal sealed class ServerProcess : IDisposable
{
    private readonly Process _process;
    private readonly HttpClient _client;

    private ServerProcess(string folder, string[] settings)
    {
        _client = new HttpClient(new SocketsHttpHandler { UseProxy = false }) { BaseAddress = new Uri($"http://127.0.0.1:{Port}") };
        string[] arguments = ["--Data:Directory=", "--Http:Address=127.0.0.1", $"--Http:Port={Port}", .. settings];
        _process = Process.Start(new ProcessStartInfo(Path.Combine(folder, "nomadnodes"), arguments) { RedirectStandardOutput = true })!;
        _process.BeginOutputReadLine();
    }

    internal int Port { get; } = FindFreePort();

    private TimeSpan CpuTime
    {
        get
        {
            _process.Refresh();
            return _process.TotalProcessorTime;
        }
    }

    /// <summary>Starts a program and waits for its first response.</summary>
    internal static async Task<ServerProcess> StartAsync(string folder, params string[] settings)
    {
        var server = new ServerProcess(folder, settings);
        try
        {
            await server.WaitForFirstResponseAsync();
            return server;
        }
        catch
        {
            server.Dispose();
            throw;
        }
    }

    internal async Task<JsonNode> GetAsync(string path) => JsonNode.Parse(await GetTextAsync(path))!;

    internal Task<string> GetTextAsync(string path) => _client.GetStringAsync(path);

    internal Task PutAsync(string path, string json) => SendAsync(HttpMethod.Put, path, json);

    internal Task ResetAsync() => SendAsync(HttpMethod.Post, "/_emulator/reset", "{}");

    internal Task GenerateNodesAsync(int count) => SendAsync(HttpMethod.Post, "/_emulator/nodes/scale", $$"""{"Count": {{count}}}""");

    internal Task AdvanceClockAsync(string duration) =>
        SendAsync(HttpMethod.Post, "/_emulator/clock/advance", $$"""{"By": "{{duration}}"}""");

    internal async Task<List<string>> ListNodeIdsAsync() =>
        [.. (await GetAsync("/v1/nodes")).AsArray().Select(node => (string)node!["ID"]!)];

    /// <summary>Returns the milliseconds of CPU time that all threads of the server use during some work.</summary>
    internal async Task<double> MeasureCpuTimeAsync(Func<Task> work)
    {
        await WaitUntilIdleAsync();
        var before = CpuTime;
        await work();
        return (CpuTime - before).TotalMilliseconds;
    }

    /// <summary>Waits until the server has handled all requests and compiled their code.</summary>
    internal async Task WaitUntilIdleAsync()
    {
        TimeSpan before;
        do
        {
            before = CpuTime;
            await Task.Delay(150);
        }
        while (CpuTime > before);
    }

    public void Dispose()
    {
        _client.Dispose();
        _process.Kill();
        _process.WaitForExit();
        _process.Dispose();
    }

    private async Task SendAsync(HttpMethod method, string path, string json)
    {
        using var request = new HttpRequestMessage(method, path) { Content = new StringContent(json, Encoding.UTF8, "application/json") };
        using var response = await _client.SendAsync(request);
        if (!response.IsSuccessStatusCode)
        {
            throw new InvalidOperationException($"{method} {path} failed: {await response.Content.ReadAsStringAsync()}");
        }
    }

    private async Task WaitForFirstResponseAsync()
    {
        var start = Stopwatch.GetTimestamp();
        while (!_process.HasExited && Stopwatch.GetElapsedTime(start) < TimeSpan.FromMinutes(1))
        {
            try
            {
                await GetTextAsync("/v1/nodes");
                return;
            }
            catch (HttpRequestException error) when (error.HttpRequestError is HttpRequestError.ConnectionError)
            {
                await Task.Delay(5);
            }
        }

        throw new InvalidOperationException($"{_process.StartInfo.FileName} did not start.");
    }

    private static int FindFreePort()
    {
        using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        return ((IPEndPoint)socket.LocalEndPoint!).Port;
    }
}
