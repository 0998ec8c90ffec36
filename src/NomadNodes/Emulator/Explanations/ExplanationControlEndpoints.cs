using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.Sweeps;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Explanations;

/// <summary>The endpoint that says why a test may still be waiting.</summary>
internal static class ExplanationControlEndpoints
{
    public static void MapExplanation(this RouteGroupBuilder control) =>
        control.MapGet("/explanation", Show).SelectsByQuery().Describe(() => ExplanationDocs.Show);

    private static ControlResult<Explanation> Show(HttpRequest request, Explainer explainer, ServerSweep sweep)
    {
        var query = new ControlQuery(request.Query, []);
        var about = query.Text("about");
        return query.Errors.Count > 0 ? new ControlError(query.Errors) : explainer.Explain(about, sweep.Planned?.ToString());
    }
}
