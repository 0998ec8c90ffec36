using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json;
using NomadNodes.Benchmarks.Storage;

namespace NomadNodes.Benchmarks.Table;

/// <summary>A server in a process of its own, so that the load does not compete with it for threads and memory.</summary>
internal sealed class ServerProcess : IAsyncDisposable
{
    private readonly Process _process;
    private readonly HttpClient _client;

    private ServerProcess(Process process, int port, double started)
    {
        _process = process;
        Port = port;
        StartTime = started;
        StartWork = WorkTime;
        _client = new HttpClient { BaseAddress = new Uri($"http://127.0.0.1:{port}"), Timeout = TimeSpan.FromMinutes(5) };
    }

    internal int Port { get; }

    /// <summary>Gets the milliseconds from the start of the process to its first response.</summary>
    internal double StartTime { get; }

    /// <summary>Gets the milliseconds for which the processor worked until then.</summary>
    internal double StartWork { get; }

    /// <summary>Gets the resident memory. On Linux, the part that is not a cached file, such as code, follows in parentheses.</summary>
    internal string Memory
    {
        get
        {
            _process.Refresh();
            var resident = _process.WorkingSet64 / 1e6;
            if (!OperatingSystem.IsLinux())
            {
                return SpeedTable.Describe($"{resident:0} MB");
            }

            var line = File.ReadLines($"/proc/{_process.Id}/status").First(line => line.StartsWith("RssFile:", StringComparison.Ordinal));
            var files = long.Parse(line["RssFile:".Length..^"kB".Length], CultureInfo.InvariantCulture) * 1024 / 1e6;
            return SpeedTable.Describe($"{resident:0} ({resident - files:0}) MB");
        }
    }

    private double WorkTime
    {
        get
        {
            _process.Refresh();
            return _process.TotalProcessorTime.TotalMilliseconds;
        }
    }

    /// <summary>Starts our server. Its data is in memory, unless the arguments name a directory.</summary>
    internal static Task<ServerProcess> StartOursAsync(TableOptions options, params string[] arguments) =>
        StartAsync(Path.Combine(options.Server, "nomadnodes"), port => [.. arguments, $"--Http:Port={port}"]);

    /// <summary>Starts a minimal handler on the same web server, which sends the response of a file.</summary>
    internal static Task<ServerProcess> StartBareAsync(bool isTuned = false, params string[] paths) =>
        StartAsync(
            Environment.ProcessPath!,
            port =>
            [
                .. Environment.ProcessPath!.EndsWith("dotnet", StringComparison.Ordinal)
                    ? [typeof(ServerProcess).Assembly.Location]
                    : Array.Empty<string>(),
                isTuned ? BareServer.TunedCommand : BareServer.Command,
                $"{port}",
                .. paths,
            ]);

    /// <summary>Starts a bare server that sends the same response. With a directory, it first saves a row for each request.</summary>
    internal static async Task<ServerProcess> StartBareAsync(WireResponse response, bool isTuned = false, string? directory = null)
    {
        using var scratch = new ScratchDirectory();
        var file = Path.Combine(scratch.Path, "response");
        response.Save(file);
        return await StartBareAsync(isTuned, directory is null ? [file] : [file, directory]);
    }

    /// <summary>Waits until the server has handled all requests and compiled their code: until it no longer uses the processor.</summary>
    internal async Task WaitUntilIdleAsync()
    {
        for (var before = -1.0; WorkTime > before;)
        {
            before = WorkTime;
            await Task.Delay(150);
        }
    }

    internal async Task<JsonElement> SendAsync(HttpMethod method, string path, object? body = null)
    {
        using var request = new HttpRequestMessage(method, path)
        {
            Content = body is null ? null : new StringContent(JsonSerializer.Serialize(body), Encoding.UTF8, "application/json"),
        };
        using var response = await _client.SendAsync(request);
        var text = await response.Content.ReadAsStringAsync();
        return response.IsSuccessStatusCode
            ? JsonSerializer.Deserialize<JsonElement>(text.Length == 0 ? "null" : text)
            : throw new InvalidOperationException($"{path}: {text}");
    }

    internal Task ScaleAsync(int nodes) => SendAsync(HttpMethod.Post, "/_emulator/nodes/scale", new { Count = nodes });

    internal async Task<List<string>> ListNodeIdsAsync() =>
        [.. (await SendAsync(HttpMethod.Get, "/v1/nodes")).EnumerateArray().Select(node => node.GetProperty("ID").GetString()!)];

    public async ValueTask DisposeAsync()
    {
        _client.Dispose();
        using var stop = Process.Start("kill", ["-TERM", _process.Id.ToString(CultureInfo.InvariantCulture)]);
        await stop.WaitForExitAsync();
        await _process.WaitForExitAsync();
        _process.Dispose();
    }

    private static async Task<ServerProcess> StartAsync(string program, Func<int, string[]> arguments)
    {
        var port = FreePort();
        var command = new ProcessStartInfo(program, arguments(port)) { RedirectStandardOutput = true, RedirectStandardError = true };
        var start = Stopwatch.GetTimestamp();
        var process = Process.Start(command)!;
        process.OutputDataReceived += (_, _) => { };
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
        while (!await IsAnsweringAsync(port))
        {
            if (process.HasExited)
            {
                throw new InvalidOperationException($"{program} ended with {process.ExitCode}.");
            }

            await Task.Delay(1);
        }

        return new ServerProcess(process, port, Stopwatch.GetElapsedTime(start).TotalMilliseconds);
    }

    private static async Task<bool> IsAnsweringAsync(int port)
    {
        using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        try
        {
            await socket.ConnectAsync(IPAddress.Loopback, port);
            await socket.SendAsync("GET /v1/nodes?per_page=1 HTTP/1.1\r\nHost: localhost\r\n\r\n"u8.ToArray());
            var head = new byte[12];
            return await socket.ReceiveAsync(head) == head.Length && head.AsSpan().SequenceEqual("HTTP/1.1 200"u8);
        }
        catch (SocketException)
        {
            return false;
        }
    }

    private static int FreePort()
    {
        using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        return ((IPEndPoint)socket.LocalEndPoint!).Port;
    }
}
