using System.Net.Sockets;
using System.Text.Json;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Processes;

[Trait("Level", "Landing")]
public sealed class FileLimitTests : IDisposable
{
    private readonly AgentDirectory _directory = new();

    [SystemFact(Needs.ProcFiles)]
    public async Task Server_LivesOn_IfMoreClientsConnectThanItCanOpenFiles()
    {
        _directory.Program = ["prlimit", "--nofile=512", .. _directory.Program];
        using var agent = await AgentProcess.StartAsync(_directory);
        using var http = agent.CreateClient();
        using var created = await http.PostAsync(
            new Uri("/_emulator/clusters/other", UriKind.Relative), new StringContent("""{"Port": 0}"""));
        var other = (await created.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("Address").GetString()!;
        // All ports of a process share its limit.
        int[] ports = [agent.Address.Port, new Uri(other).Port];
        var clients = Enumerable.Range(0, 1_000).Select(_ => new TcpClient()).ToList();
        // All at once: they come faster than the server can close those that are too many.
        await Task.WhenAll(clients.Select((client, i) => ConnectAsync(client, ports[i % 2])));
        await Timeouts.WaitUntilAsync(() => clients.Exists(IsClosedByTheServer));
        clients.ForEach(client => client.Dispose());

        await Timeouts.WaitUntilAsync(() => HasResponse(agent.Address.Port));
        var (code, log, _) = await agent.StopAsync();
        Assert.Equal(0, code);
        Assert.Contains("because the process can open 512 files", log, StringComparison.Ordinal);
        Assert.InRange(log.AsSpan().Count("was closed, because the process's limit of open files"), 1, 10);
        Assert.DoesNotContain("Raise Http:Limits:MaxConnections", log, StringComparison.Ordinal);
    }

    public void Dispose() => _directory.Dispose();

    private static async Task ConnectAsync(TcpClient client, int port)
    {
        try
        {
            await client.ConnectAsync("127.0.0.1", port);
        }
        catch (SocketException)
        {
            // Closed already, because it was one too many.
        }
    }

    private static bool IsClosedByTheServer(TcpClient client) => !client.Connected || client.Client.Poll(0, SelectMode.SelectRead);

    private static bool HasResponse(int port)
    {
        try
        {
            return RawHttp.Exchange(port, "GET /v1/status/leader").Status == 200;
        }
        catch (Exception error) when (error is IOException or SocketException)
        {
            // The connection is refused, because some of the others are still open.
            return false;
        }
    }
}
