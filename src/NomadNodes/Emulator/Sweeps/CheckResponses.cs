using Microsoft.AspNetCore.Http;
using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.Explanations;
using NomadNodes.Http;
using NomadNodes.Settings;

namespace NomadNodes.Emulator.Sweeps;

/// <summary>Creates the responses to checks, and tells a sweep their results.</summary>
internal sealed class CheckResponses(RunStory story, ServerSweep sweep, ClusterName cluster)
{
    public T Pass<T>(HttpRequest request, T response)
    {
        sweep.Checks?.Note(IdOf(request), failure: null);
        return response;
    }

    /// <param name="request">The request of the check.</param>
    /// <param name="lines">Why the check has failed.</param>
    public ControlError Fail(HttpRequest request, IReadOnlyList<string> lines)
    {
        sweep.Checks?.Note(IdOf(request), $"{request.Path} ({lines[0].TrimEnd('.', ':')})");
        return ControlError.Unmet(lines, story.WriteForCheck(shown: lines));
    }

    private string IdOf(HttpRequest request) => $"{cluster.Value} {RawTarget.Of(request.HttpContext)}";
}
