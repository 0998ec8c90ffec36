using FluentValidation;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Errors;
using NomadNodes.Hosting;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator;

/// <summary>POST /_emulator/rehearse: shows what a drain would do, on a copy of the cluster.</summary>
internal static class RehearseControl
{
    private static readonly EndpointDoc Doc = ControlDocs.Call(
        "Rehearse a drain",
        "Drains the selected nodes of a copy of the cluster whose clock does not wait, and reports the effect on the jobs. "
            + "The cluster itself does not change.",
        new BodyDoc(
            "The nodes, by a filter or by their IDs, and the options of the drain.",
            new Example(
                """{"Filter": "NodePool == \"prod-eng\"", "Deadline": "1h", "IgnoreSystemJobs": false, "Longest": "24h"}""",
                typeof(RehearseRequest))),
        ControlDocs.Response("The report.", new Example(
            """{"Nodes": 2, "Finished": true, "Duration": "12.5s", "Jobs": [{"Namespace": "default", "JobID": "web", "TaskGroup": "g", "Before": 3, "Lowest": 2, "After": 3, "TimeBelow": "500ms", "Unplaced": ""}], "Timeline": [{"After": "0s", "Namespace": "default", "JobID": "web", "TaskGroup": "g", "Running": 3}]}""",
            typeof(RehearsalReport))),
        "Filter: selects no node.");

    public static void MapRehearsals(
        this IEndpointRouteBuilder control, ClusterServices cluster, ClockDriver clock, IClusterDirectory clusters) =>
        control.MapPost("/rehearse", context => RunAsync(context, cluster, clock, clusters)).Describe(() => Doc);

    private static async Task RunAsync(HttpContext context, ClusterServices cluster, ClockDriver clock, IClusterDirectory clusters)
    {
        if (await ControlBody.ReadOrRejectAsync(context, RehearseRequest.Rules) is not { } request)
        {
            return;
        }

        // The rehearsal uses only this state, because the cluster can change in the meantime.
        var saved = await cluster.Emulator.Snapshots.CaptureAsync("rehearsal");
        if (!request.Select(saved.State).Succeeded(out var nodes, out var error))
        {
            await ControlJson.RejectAsync(context, error);
            return;
        }

        using var ending = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted, cluster.Ending);
        await using var copy = await clusters.OpenTemporaryAsync(clock.Clock.GetUtcNow());
        await copy.Services.Emulator.Snapshots
            .RestoreAsync(saved with { Mode = copy.Services.Emulator.Resets.Mode, ManualTime = copy.Clock.Clock.GetUtcNow() });
        try
        {
            var report = await new Rehearsal(copy, nodes)
                .RunAsync(new DrainSpec(request.DeadlineNanoseconds, request.IgnoreSystemJobs), request.ParsedLongest, ending.Token);
            await ControlJson.WriteAsync(context, report);
        }
        catch (OperationCanceledException) when (!context.RequestAborted.IsCancellationRequested)
        {
            await ControlJson.RejectAsync(context, ClockErrors.Stopping);
        }
        finally
        {
            copy.EndWaits();
        }
    }
}

/// <summary>Body of POST /_emulator/rehearse.</summary>
internal sealed class RehearseRequest
{
    private const string Hour = "1h";
    private const string Day = "24h";

    public static IValidator<RehearseRequest> Rules { get; } = new Validator();

    /// <summary>An expression as GET /v1/nodes accepts it.</summary>
    public string? Filter { get; set; }

    /// <summary>IDs of nodes, in full.</summary>
    public IReadOnlyList<string>? Nodes { get; set; }

    /// <summary>The deadline of the drain; 0s for none.</summary>
    public string? Deadline { get; set; }

    public bool IgnoreSystemJobs { get; set; }

    /// <summary>The longest time to rehearse, on the cluster's clock.</summary>
    public string? Longest { get; set; }

    internal long DeadlineNanoseconds => DurationText.ParseNanoseconds(Deadline ?? Hour)!.Value;

    internal TimeSpan ParsedLongest => DurationText.Parse(Longest ?? Day)!.Value;

    /// <summary>Finds the nodes.</summary>
    internal Outcome<IReadOnlyList<Node>> Select(Snapshot state)
    {
        if (Nodes is not null)
        {
            var found = Nodes.Select(id => UuidKey.OfOrNull(id) is { } key ? state.Nodes.Find(key)?.Record : null).ToList();
            var missing = found.IndexOf(null);
            return missing < 0
                ? found.OfType<Node>().ToList()
                : new ApiError(400, $"Nodes[{missing}]: the node '{Nodes[missing]}' does not exist.");
        }

        if (!RowFilter<Node>.Create(Filter!, NodeFilterType.Instance).Succeeded(out var filter, out var unreadable))
        {
            return new ApiError(400, $"Filter: {unreadable!.Text}");
        }

        var all = Tables.RecordsOf(state.Nodes).ToArray();
        var matches = new bool[all.Length];
        filter.Match(all, matches, out var failed);
        if (failed is not null)
        {
            return new ApiError(400, $"Filter: {failed.Text}");
        }

        var selected = all.Where((_, i) => matches[i]).ToList();
        return selected.Count > 0 ? selected : new ApiError(400, $"Filter: no node matches '{Filter}'.");
    }

    private sealed class Validator : AbstractValidator<RehearseRequest>
    {
        public Validator()
        {
            RuleFor(request => request.Filter)
                .NotEmpty()
                .When(request => request.Nodes is null or [])
                .WithMessage(
                    """Filter: is missing. Select nodes with a Filter such as "NodePool == \"gpu\"", or list their IDs in Nodes.""");
            RuleFor(request => request.Filter)
                .Null()
                .When(request => request.Nodes is { Count: > 0 })
                .WithMessage("Filter: cannot be combined with Nodes.");
            RuleFor(request => request.Deadline)
                .Must(IsDuration)
                .WithMessage("Deadline: '{PropertyValue}' is not a valid duration. Use 30m or 1h, or 0s for no deadline.");
            RuleFor(request => request.Longest).Must(text => text is null || DurationText.Parse(text) <= ClockDriver.Longest)
                .WithMessage(
                    $"Longest: '{{PropertyValue}}' is not a valid duration. "
                        + $"Use 24h, for example, and at most {ClockDriver.Longest.TotalHours}h.");
        }

        private static bool IsDuration(string? text) => text is null || DurationText.Parse(text) is not null;
    }
}
