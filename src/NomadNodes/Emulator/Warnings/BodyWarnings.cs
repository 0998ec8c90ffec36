using System.Text.Json;
using Microsoft.AspNetCore.Http;
using NomadNodes.Emulator.Journal;
using NomadNodes.Emulator.Requests;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.Nodes;

namespace NomadNodes.Emulator.Warnings;

/// <summary>Warns of members that Nomad ignores on the paths of nodes and node pools, and of deadlines in the wrong unit.</summary>
internal sealed class BodyWarnings(ClusterWarnings warnings, UrlSecrets secrets) : IDetector
{
    private const string DrainSpec = nameof(DrainRequest.DrainSpec);
    private const string Deadline = nameof(DrainSpecRequest.Deadline);

    // A client can send a node's DrainStrategy back as a DrainSpec.
    private static readonly Shape Drain = new(
        DrainRequest.Form,
        (DrainSpec, new(DrainSpecRequest.Form) { SentBack = [nameof(DrainStrategy.ForceDeadline), nameof(DrainStrategy.StartedAt)] }));

    private static readonly Shape Eligibility = new(EligibilityRequest.Form);

    private static readonly Shape Pool = new(
        NodePoolRequest.Form, (nameof(NodePool.SchedulerConfiguration), new Shape(NodePoolSchedulerConfigurationRequest.Form)));

    public void OnBodyRead(HttpContext context, ReadOnlyMemory<byte> body)
    {
        var shape = NodePaths.Of(ClassifiedRequest.Of(context).Target) switch
        {
            NodePath.Drain => Drain,
            NodePath.Eligibility => Eligibility,
            NodePath.Pools => Pool,
            _ => null,
        };
        if (shape is null || body.Length is 0 or > JournalBody.Limit)
        {
            return;
        }

        try
        {
            var reader = new Utf8JsonReader(body.Span);
            using var document = JsonDocument.ParseValue(ref reader);
            Check(context, document.RootElement, shape, place: "");
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            // The body is not JSON, which the response says, or a name is not valid text.
        }
    }

    private void Check(HttpContext context, JsonElement value, Shape shape, string place)
    {
        if (value.ValueKind is not JsonValueKind.Object)
        {
            return;
        }

        // CreateIndex marks a node that the client has read and sends back. A pool also has this member, but all members of a pool are
        // known.
        var isNode = shape != Pool && value.TryGetProperty(nameof(Node.CreateIndex), out _);
        foreach (var member in value.EnumerateObject())
        {
            var name = member.Name;
            if (shape.Nested is var (outer, inner) && Is(name, outer))
            {
                Check(context, member.Value, inner, $"{outer}.");
            }
            else if (shape.Accepts(name))
            {
                CheckDeadline(context, name, member.Value);
            }
            else if (!isNode && member.Value.ValueKind is not JsonValueKind.Null)
            {
                ReportIgnored(context, shape, place, RequestText.Of(name, secrets));
            }
        }
    }

    private void ReportIgnored(HttpContext context, Shape shape, string place, string name) =>
        warnings.Report(WarningKind.IgnoredMember, place + name, (context, secrets, shape, place, name), static seen => new Mistake(
            $"Nomad ignores the field '{seen.place}{seen.name}'.",
            RequestText.Of(seen.context, seen.secrets),
            Advise(seen.name, seen.shape)));

    private void CheckDeadline(HttpContext context, string name, JsonElement value)
    {
        if (Is(name, Deadline)
            && value.ValueKind is JsonValueKind.Number
            && value.TryGetInt64(out var deadline)
            && deadline is > 0 and < GoDuration.Second)
        {
            warnings.Report(WarningKind.ShortDeadline, subject: "", (context, secrets, deadline), static seen => new Mistake(
                $"A drain has the Deadline {seen.deadline}, which is {GoDuration.Format(seen.deadline)}: the unit is nanoseconds.",
                RequestText.Of(seen.context, seen.secrets),
                $"For {seen.deadline} seconds, send {seen.deadline * GoDuration.Second}. To force a drain, send -1."));
        }
    }

    private static string Advise(string name, Shape shape)
    {
        var word = string.Concat(name.Where(char.IsAsciiLetterOrDigit)).ToUpperInvariant();
        var meant = word switch
        {
            "DURATION" or "TIMEOUT" or "DEADLINESECONDS" => Deadline,
            "DRAIN" or "DRAINSTRATEGY" or "ENABLE" or "SPEC" => DrainSpec,
            "ELIGIBLE" when shape == Drain => nameof(DrainRequest.MarkEligible),
            "ELIGIBLE" or "SCHEDULINGELIGIBILITY" => nameof(EligibilityRequest.Eligibility),
            "METADATA" => nameof(NodePool.Meta),
            "SCHEDULERCONFIG" => nameof(NodePool.SchedulerConfiguration),
            _ => word,
        };
        var isInSpec = shape == Drain.Nested?.Shape;
        if (word is "FORCE" && (shape == Drain || isInSpec))
        {
            return "To force a drain, send the Deadline -1 in DrainSpec.";
        }

        if (Suggestion.Nearest(meant, shape.Names) is { } nearest)
        {
            return $"{Suggestion.Question} {nearest}?";
        }

        if (shape.Nested is var (outer, inner) && Suggestion.Nearest(meant, inner.Names) is { } below)
        {
            return $"{Suggestion.Question} {below} inside of {outer}?";
        }

        if (isInSpec && Suggestion.Nearest(meant, Drain.Names) is { } beside and not DrainSpec)
        {
            var effect = beside is nameof(DrainRequest.MarkEligible) ? " It has an effect only if DrainSpec is null." : "";
            return $"{beside} belongs beside DrainSpec, not inside of it.{effect}";
        }

        return $"Leave it out, or use one of {string.Join(", ", shape.Names)}.";
    }

    // Nomad: the names of members are not case-sensitive.
    private static bool Is(string name, string member) => name.Equals(member, StringComparison.OrdinalIgnoreCase);

    /// <summary>The members of an object in a body.</summary>
    /// <param name="nested">The member that is an object with members of its own.</param>
    private sealed class Shape(IGoObject form, (string Name, Shape Shape)? nested = null)
    {
        public string[] Names { get; } = [.. form.Members.Select(member => member.Path[^1])];

        public (string Name, Shape Shape)? Nested => nested;

        /// <summary>Gets the further members that the object has in a response.</summary>
        public string[] SentBack { get; init; } = [];

        public bool Accepts(string name) =>
            Names.Contains(name, StringComparer.OrdinalIgnoreCase) || SentBack.Contains(name, StringComparer.OrdinalIgnoreCase);
    }
}
