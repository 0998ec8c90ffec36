using System.Globalization;
using System.Net;

namespace NodeWatcher.Tests;

public sealed record Node(string Name, string Status);

/// <summary>A service that follows the nodes of a cluster, and orders repairs by dispatching the job "repair".</summary>
public interface IWatcher
{
    /// <summary>Reports the nodes after each read, until it is stopped.</summary>
    Task WatchAsync(Action<Node[]> report, CancellationToken stop);

    Task OrderRepairAsync(CancellationToken stop);
}

/// <summary>A watcher that survives a cluster in trouble. It does not know NomadNodes.</summary>
/// <param name="wait">The wait of blocking queries. Keep it well below HttpClient.Timeout, which is 100 s by default.</param>
/// <param name="pause">The pause after a failure. A real service takes seconds, and adds a random part.</param>
public sealed class Watcher(HttpClient nomad, TimeSpan wait, TimeSpan pause) : IWatcher
{
    private const int MaxLastContactMilliseconds = 1000;

    public async Task WatchAsync(Action<Node[]> report, CancellationToken stop)
    {
        ulong index = 0;
        while (true)
        {
            // Stale reads spare the leader. But the server can be behind, and only the leader knows whether the index has gone back.
            var read = index == 0 ? null : await ReadAsync($"?stale&index={index}&wait={(long)wait.TotalMilliseconds}ms", stop);
            if (read is not { IsFresh: true } || read.Index < index)
            {
                read = await ReadAsync("", stop);
            }

            // Before the first node joins, the index is 0, with which no query blocks.
            index = Math.Max(read.Index, 1);
            report(read.Nodes);
        }
    }

    public async Task OrderRepairAsync(CancellationToken stop)
    {
        // A write that fails can have taken effect. With the same token, Nomad dispatches the job only once.
        var path = $"/v1/job/repair/dispatch?idempotency_token={Guid.NewGuid()}";
        await RetryAsync(async () => (await nomad.PostAsJsonAsync(path, new { }, stop)).EnsureSuccessStatusCode(), stop);
    }

    private Task<Read> ReadAsync(string query, CancellationToken stop) => RetryAsync(
        async () =>
        {
            using var response = (await nomad.GetAsync("/v1/nodes" + query, stop)).EnsureSuccessStatusCode();
            ulong Number(string name) => ulong.Parse(response.Headers.GetValues(name).Single(), CultureInfo.InvariantCulture);
            return new Read(
                await response.Content.ReadFromJsonAsync<Node[]>(stop) ?? [],
                Number("X-Nomad-Index"),
                response.Headers.GetValues("X-Nomad-Knownleader").Single() == "true"
                    && Number("X-Nomad-Lastcontact") <= MaxLastContactMilliseconds);
        },
        stop);

    private async Task<T> RetryAsync<T>(Func<Task<T>> send, CancellationToken stop)
    {
        while (true)
        {
            try
            {
                return await send();
            }
            catch (Exception error) when (error is TaskCanceledException { InnerException: TimeoutException }
                or HttpRequestException { StatusCode: null or HttpStatusCode.TooManyRequests or >= HttpStatusCode.InternalServerError })
            {
                await Task.Delay(pause, stop);
            }
        }
    }

    private sealed record Read(Node[] Nodes, ulong Index, bool IsFresh);
}
