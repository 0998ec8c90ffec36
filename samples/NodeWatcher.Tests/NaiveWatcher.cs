namespace NodeWatcher.Tests;

/// <summary>A watcher that works with a healthy cluster, and has three mistakes that the tests catch.</summary>
public sealed class NaiveWatcher(HttpClient nomad, TimeSpan wait) : IWatcher
{
    public async Task WatchAsync(Action<Node[]> report, CancellationToken stop)
    {
        var query = "";
        while (true)
        {
            // Mistake: it never reconnects.
            using var response = (await nomad.GetAsync("/v1/nodes" + query, stop)).EnsureSuccessStatusCode();
            // Mistake: it trusts any index, also one below the last.
            query = $"?stale&index={response.Headers.GetValues("X-Nomad-Index").Single()}&wait={(long)wait.TotalMilliseconds}ms";
            report(await response.Content.ReadFromJsonAsync<Node[]>(stop) ?? []);
        }
    }

    public async Task OrderRepairAsync(CancellationToken stop)
    {
        // Mistake: it takes a failed write for one without an effect.
        while (!(await nomad.PostAsJsonAsync("/v1/job/repair/dispatch", new { }, stop)).IsSuccessStatusCode)
        {
        }
    }
}
