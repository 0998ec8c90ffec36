using FluentValidation;
using NomadNodes.Emulator.Binding;
using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator.Rehearsals;

/// <summary>Body of POST /_emulator/rehearse.</summary>
internal sealed class RehearseRequest : IControlRequest<RehearseRequest>
{
    public const int DefaultRuns = 10;
    public const int MaxRuns = 100;

    /// <summary>Above this number of selected nodes, a run takes so long that there is only one by default.</summary>
    public const int ManyNodes = 100;

    private const string Hour = "1h";
    private const string Day = "24h";

    public static IValidator<RehearseRequest> Rules { get; } = new Validator();

    /// <summary>An expression as GET /v1/nodes accepts it.</summary>
    public string? Filter { get; set; }

    /// <summary>IDs of nodes, in full.</summary>
    public IReadOnlyList<string>? Nodes { get; set; }

    /// <summary>The deadline of the drain; 0s for none.</summary>
    [Duration]
    public string? Deadline { get; set; }

    public bool IgnoreSystemJobs { get; set; }

    /// <summary>The longest time to rehearse after the last drain has started, on the cluster's clock.</summary>
    [Duration]
    public string? Longest { get; set; }

    /// <summary>The number of runs, each with another random seed and order of the drains.</summary>
    public int? Runs { get; set; }

    internal long DeadlineNanoseconds => DurationText.ParseNanoseconds(Deadline ?? Hour)!.Value;

    internal TimeSpan ParsedLongest => DurationText.Parse(Longest ?? Day)!.Value;

    internal int RunsFor(int nodes) => Runs ?? (nodes > ManyNodes ? 1 : DefaultRuns);

    /// <summary>Finds the nodes.</summary>
    internal Outcome<IReadOnlyList<Node>> Select(Snapshot state, CancellationToken aborted)
    {
        if (Nodes is { Count: > 0 })
        {
            var found = Nodes.Select(id => UuidKey.OfOrNull(id) is { } key ? state.Nodes.Find(key)?.Record : null).ToList();
            var missing = found.IndexOf(null);
            return missing < 0
                ? found.OfType<Node>().DistinctBy(node => node.ID).ToList()
                : new ApiError(400, $"Nodes[{missing}]: the node '{Nodes[missing]}' does not exist.");
        }

        // The errors of RowFilter are those of Nomad's lists, which speak of pages.
        if (!Filtering.Filter.TryParse(RawText.Bytes(Filter!), out var expression, out var unreadable))
        {
            return new ApiError(400, $"Filter: {unreadable}");
        }

        var all = Tables.RecordsOf(state.Nodes).ToArray();
        if (RedactedMetadata.ErrorOf(Filter!, all) is { } redacted)
        {
            return new ApiError(400, $"Filter: {redacted}");
        }

        var matches = new bool[all.Length];
        expression.Compile(NodeFilterType.Instance, aborted).Match(all, matches, out var failed);
        if (failed is not null)
        {
            return new ApiError(400, $"Filter: {failed}");
        }

        var selected = all.Where((_, i) => matches[i]).ToList();
        return selected.Count > 0 ? selected : new ApiError(400, $"Filter: no node matches '{Filter}'.");
    }

    public static RehearseRequest? Parse(ReadOnlyMemory<byte> body, DocumentErrors errors) => ControlBody.ParseObject(body, errors, Rules);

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
            RuleFor(request => request.Runs)
                .InclusiveBetween(1, MaxRuns)
                .WithMessage($"Runs: {{PropertyValue}} is not valid. Use a number from 1 to {MaxRuns}.");
        }

        private static bool IsDuration(string? text) => text is null || DurationText.Parse(text) is not null;
    }
}
