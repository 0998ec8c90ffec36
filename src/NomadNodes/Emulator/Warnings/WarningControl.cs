using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Emulator;

/// <summary>The endpoints of the warnings about the mistakes of clients.</summary>
internal static class WarningControl
{
    private const string Allow = "allow";

    public static void MapWarnings(this RouteGroupBuilder control)
    {
        control.MapGet("/warnings", Read).Describe(() => WarningDocs.Read);
        control.MapGet("/warnings/check", Check).Describe(() => WarningDocs.Check);
    }

    private static ControlResult<WarningsView> Read(ClusterWarnings warnings) => new WarningsView(warnings.Read(), warnings.Dropped);

    private static ControlResult<WarningsView> Check(HttpRequest request, ClusterWarnings warnings, Detectors detectors)
    {
        var allowed = request.Query[Allow].SelectMany(kinds => kinds!.Split(',', StringSplitOptions.RemoveEmptyEntries)).ToList();
        List<string> errors =
        [
            .. request.Query.Keys.Except([Allow], StringComparer.OrdinalIgnoreCase)
                .Select(name => $"{name}: is not a parameter. Use {Allow}."),
            .. allowed.Except(WarningKind.All).Select(kind => Suggestion.NotOneOf(Allow, kind, WarningKind.All)),
        ];
        if (errors.Count > 0)
        {
            return new ControlError(errors);
        }

        // A verdict must not rest on a detector that has missed something.
        if (detectors.Failures is { Count: > 0 } failures)
        {
            return new ControlError(failures, StatusCodes.Status500InternalServerError);
        }

        var all = warnings.Read();
        var others = all.Where(warning => !allowed.Contains(warning.Kind)).ToList();
        return others.Count == 0
            ? new WarningsView(all, warnings.Dropped)
            : ControlError.Unmet([$"Expected no warnings, but found {others.Count}:", .. others.Select(warning => warning.Line)]);
    }
}

/// <summary>The response of GET /_emulator/warnings.</summary>
/// <param name="Warnings">The warnings, oldest first.</param>
/// <param name="Dropped">The number of mistakes that are not listed, because their kind already has ten warnings.</param>
internal sealed record WarningsView(IReadOnlyList<Warning> Warnings, long Dropped);
