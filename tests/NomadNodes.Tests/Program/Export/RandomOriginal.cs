using System.Text.Json;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Program.Export;

/// <summary>
/// Builds a random cluster whose future does not depend on chance. Each job is bound to a class of two nodes. A node has room for one
/// large job, and these differ in priority. Small jobs always fit, and have at most one allocation of a group on each node.
/// </summary>
internal sealed class RandomOriginal(TestServer server, Random random)
{
    private const int Nodes = 4;
    private const int LargeJobs = 4;
    private const int SmallJobs = 5;
    private const long Minute = 60_000_000_000;

    // The jobs whose reschedule delay outlasts the export.
    private const string Slow = "small-slow";

    private bool _awaitsReschedule;

    public async Task BuildAsync()
    {
        var preemption = new { ServiceSchedulerEnabled = Pick(true, false), BatchSchedulerEnabled = Pick(true, false) };
        await PutAsync("/v1/operator/scheduler/configuration", new { PreemptionConfig = preemption });
        for (var number = 0; number < Nodes; number++)
        {
            await AddNodeAsync(server, number);
        }

        for (var number = 0; number < LargeJobs + SmallJobs; number++)
        {
            await AddJobAsync(number);
        }

        await ManualCluster.AdvanceAsync(server, "30s");
        // The delays begin again in the copy, so two of them could end in another order.
        for (var left = random.Next(6); left > 0 && !_awaitsReschedule; left--)
        {
            await EndSmallWorkAsync();
            await ManualCluster.AdvanceAsync(server, "10s");
        }

        if (Pick(true, false))
        {
            await ChooseDrain(Pick(-1, 0, 8, 60))(server);
        }

        await ManualCluster.AdvanceAsync(server, "30s");
    }

    /// <summary>Chooses a drain or a new node.</summary>
    public Func<TestServer, Task> ChooseChange()
    {
        var number = Nodes + random.Next(2);
        return Pick(ChooseDrain(Pick(-1, 0, 10)), target => AddNodeAsync(target, number));
    }

    private static string IdOf(int node) => $"5eed0001-0000-4000-8000-{node:D12}";

    private static Task AddNodeAsync(TestServer target, int number) => ManualCluster.AddNodeAsync(
        target, IdOf(number), $$""" "NodeClass": "class-{{number % 2}}", "NodeResources": {"Memory": {"MemoryMB": 1000} },""");

    private Func<TestServer, Task> ChooseDrain(int minutes)
    {
        var (node, ignoresSystem) = (IdOf(random.Next(Nodes)), Pick(true, false));
        return target => Copies.DrainAsync(target, node, TimeSpan.FromMinutes(minutes), ignoresSystem);
    }

    private async Task AddJobAsync(int number)
    {
        var isLarge = number < LargeJobs;
        var kind = isLarge ? "large" : Pick("small", Slow);
        var id = $"{kind}-{number}";
        var (groups, delay) = kind == "small" ? (Pick(1, 2), Minute / 12) : (1, 3 * Minute);
        var type = isLarge ? Pick("service", "batch") : Pick("service", "service", "batch", "system", "sysbatch");
        var launch = type is "batch" or "sysbatch" ? Pick("", "dispatch", "periodic/force") : "";
        var job = new
        {
            ID = id,
            Type = type,
            Priority = isLarge ? 10 + (20 * number) : 90,
            Constraints = new[] { new { LTarget = "${node.class}", Operand = "=", RTarget = $"class-{random.Next(2)}" } },
            ParameterizedJob = launch == "dispatch" ? new { } : null,
            Periodic = launch == "periodic/force" ? new { Spec = "0 0 1 7 *" } : null,
            TaskGroups = Enumerable.Range(0, groups).Select(at => GroupOf($"g{at}", type, isLarge, delay)).ToList(),
        };
        await PutAsync("/v1/jobs", new { Job = job });
        if (launch.Length > 0)
        {
            await PutAsync($"/v1/job/{id}/{launch}", new { });
        }
    }

    private object GroupOf(string name, string type, bool isLarge, long delay)
    {
        var isCounted = !isLarge && type is "service" or "batch";
        return new
        {
            Name = name,
            Count = isCounted ? random.Next(4) : 1,
            Constraints = isCounted ? new[] { new { Operand = "distinct_hosts", RTarget = "true" } } : null,
            // The summary names a job whose deployment waits for queued work, so most groups have no deployment.
            Update = type == "service" ? new { MaxParallel = isLarge ? 0 : Pick(0, 0, 1) } : null,
            ReschedulePolicy = isCounted
                ? new { Attempts = random.Next(3), Interval = 60 * Minute, Delay = delay, DelayFunction = "constant", Unlimited = false }
                : null,
            Tasks = new[] { new { Name = "t", Driver = "docker", Resources = new { CPU = 10, MemoryMB = isLarge ? 600 : 10 } } },
        };
    }

    private async Task EndSmallWorkAsync()
    {
        var filter = Uri.EscapeDataString("ClientStatus == running and JobID contains small");
        JsonElement[] running = [.. (await server.SendOkAsync("GET", $"/v1/allocations?filter={filter}")).EnumerateArray()];
        if (running.Length > 0)
        {
            var alloc = Pick(running);
            var status = alloc.GetProperty("JobType").GetString() is "batch" or "sysbatch" ? Pick("complete", "failed") : "failed";
            var job = alloc.GetProperty("JobID").ToString();
            await Copies.ReportAsync(server, alloc.GetProperty("NodeID").ToString(), job, status);
            _awaitsReschedule = status == "failed" && job.StartsWith(Slow, StringComparison.Ordinal);
        }
    }

    private T Pick<T>(params T[] values) => values[random.Next(values.Length)];

    private Task<JsonElement> PutAsync(string path, object body) => server.SendOkAsync("PUT", path, JsonSerializer.Serialize(body));
}
