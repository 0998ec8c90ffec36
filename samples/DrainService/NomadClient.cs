using System.Globalization;
using System.Net;
using System.Text.Json;

namespace DrainService;

/// <summary>The few calls of Nomad's API that the service makes.</summary>
internal sealed class NomadClient(HttpClient http)
{
    /// <summary>Returns null if the node does not exist.</summary>
    /// <param name="id">The node's ID.</param>
    /// <param name="index">The index after which the node must have changed, or 0 to read it at once.</param>
    public async Task<(Node Node, ulong Index)?> FindNodeAsync(string id, ulong index, CancellationToken aborted)
    {
        using var response = await http.GetAsync(new Uri($"/v1/node/{Uri.EscapeDataString(id)}?index={index}", UriKind.Relative), aborted);
        if (response.StatusCode is HttpStatusCode.NotFound)
        {
            return null;
        }

        await ThrowIfFailedAsync(response, aborted);
        var node = await response.Content.ReadFromJsonAsync<Node>(aborted);
        return (node!, IndexOf(response));
    }

    /// <summary>Lists a node's unfinished allocations. It leaves out system jobs, which can stay on a drained node for ever.</summary>
    public async Task<(Allocation[] Unfinished, ulong Index)> ListUnfinishedAsync(string id, ulong index, CancellationToken aborted)
    {
        using var response = await http.GetAsync(
            new Uri($"/v1/node/{Uri.EscapeDataString(id)}/allocations?index={index}", UriKind.Relative), aborted);
        await ThrowIfFailedAsync(response, aborted);
        var all = await response.Content.ReadFromJsonAsync<Allocation[]>(aborted) ?? [];
        var unfinished = all.Where(one => one is { ClientStatus: not ("complete" or "failed"), Job.Type: "service" or "batch" });
        return ([.. unfinished], IndexOf(response));
    }

    public async Task DrainAsync(string id, TimeSpan deadline, CancellationToken aborted)
    {
        var request = new
        {
            DrainSpec = new { Deadline = deadline.Ticks * TimeSpan.NanosecondsPerTick },
            Meta = new Dictionary<string, string> { ["by"] = "drain-service" },
        };
        using var response = await http.PutAsJsonAsync(
            new Uri($"/v1/node/{Uri.EscapeDataString(id)}/drain", UriKind.Relative), request, JsonSerializerOptions.Default, aborted);
        await ThrowIfFailedAsync(response, aborted);
    }

    public async Task MakeEligibleAsync(string id, CancellationToken aborted)
    {
        using var response = await http.PutAsJsonAsync(
            new Uri($"/v1/node/{Uri.EscapeDataString(id)}/eligibility", UriKind.Relative),
            new { Eligibility = "eligible" },
            JsonSerializerOptions.Default,
            aborted);
        await ThrowIfFailedAsync(response, aborted);
    }

    private static ulong IndexOf(HttpResponseMessage response) =>
        ulong.Parse(response.Headers.GetValues("X-Nomad-Index").Single(), CultureInfo.InvariantCulture);

    // Nomad returns errors as plain text.
    private static async Task ThrowIfFailedAsync(HttpResponseMessage response, CancellationToken aborted)
    {
        if (!response.IsSuccessStatusCode)
        {
            throw new NomadException(response.StatusCode, await response.Content.ReadAsStringAsync(aborted));
        }
    }
}

/// <summary>An error response of Nomad.</summary>
internal sealed class NomadException(HttpStatusCode status, string text) : Exception(text)
{
    public HttpStatusCode Status { get; } = status;
}

/// <summary>The members of a node that the service uses.</summary>
internal sealed record Node(string ID, string Name, bool Drain, string SchedulingEligibility, LastDrain? LastDrain)
{
    public bool IsDrained => this is { Drain: false, SchedulingEligibility: "ineligible", LastDrain.Status: "complete" };
}

internal sealed record LastDrain(string Status);

internal sealed record Allocation(string ClientStatus, Transition DesiredTransition, AllocatedJob Job)
{
    /// <summary>Gets whether a drain has ordered the allocation to leave, and its tasks have not stopped yet.</summary>
    public bool IsLeaving => this is { ClientStatus: "pending" or "running", DesiredTransition.Migrate: true };
}

internal sealed record Transition(bool? Migrate);

internal sealed record AllocatedJob(string Type);
