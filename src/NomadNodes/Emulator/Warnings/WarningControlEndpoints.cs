using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.Sweeps;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Emulator.Warnings;

/// <summary>The endpoints of the warnings about the mistakes of clients.</summary>
internal static class WarningControlEndpoints
{
    private const string Allow = "allow";
    private const string Hints = "hints";

    public static void MapWarnings(this RouteGroupBuilder control)
    {
        control.MapGet("/warnings", Read).Describe(() => WarningDocs.Read);
        control.MapGet("/warnings/check", Check).SelectsByQuery().Describe(() => WarningDocs.Check);
    }

    private static ControlResult<WarningsView> Read(ClusterWarnings warnings) => WarningsView.Of(warnings);

    private static ControlResult<WarningsView> Check(
        HttpRequest request, ClusterWarnings warnings, Detectors detectors, CheckResponses checks)
    {
        var allowed = request.Query[Allow].SelectMany(kinds => kinds!.Split(',', StringSplitOptions.RemoveEmptyEntries)).ToList();
        List<string> errors =
            [.. allowed.Except(WarningKind.Allowable).Select(kind => Suggestion.NotOneOf(Allow, kind, WarningKind.Allowable))];
        var checksHints = true;
        if (request.Query.TryGetValue(Hints, out var sent) && !bool.TryParse(sent, out checksHints))
        {
            errors.Add($"{Hints}: '{PrintableText.Escape(sent.ToString())}' is not true or false.");
        }

        if (errors.Count > 0)
        {
            return new ControlError(errors);
        }

        // A verdict must not rest on a detector that has missed something.
        if (detectors.Failures is { Count: > 0 } failures)
        {
            return new ControlError(failures, StatusCodes.Status500InternalServerError);
        }

        var view = WarningsView.Of(warnings);
        var found = view.Warnings.Concat(checksHints ? view.Hints : []).Where(warning => !allowed.Contains(warning.Kind)).ToList();
        if (found.Count == 0)
        {
            return checks.Pass(request, view);
        }

        var expected = checksHints ? "no warnings and no hints" : "no warnings";
        return checks.Fail(request, [$"Expected {expected}, but found {found.Count}:", .. found.Select(warning => warning.Line)]);
    }
}

/// <summary>The response of GET /_emulator/warnings.</summary>
/// <param name="Warnings">The warnings, oldest first.</param>
/// <param name="Dropped">The number of mistakes that are not listed, because their kind already has ten warnings.</param>
/// <param name="Hints">The likely mistakes, oldest first.</param>
/// <param name="DroppedHints">The same as Dropped, for the hints.</param>
internal sealed record WarningsView(IReadOnlyList<Warning> Warnings, long Dropped, IReadOnlyList<Warning> Hints, long DroppedHints)
{
    public static WarningsView Of(ClusterWarnings cluster) =>
        new(cluster.Warnings.Read(), cluster.Warnings.Dropped, cluster.Hints.Read(), cluster.Hints.Dropped);
}
