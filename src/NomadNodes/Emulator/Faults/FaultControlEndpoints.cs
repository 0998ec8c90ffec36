using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.Journal;
using NomadNodes.Emulator.Sweeps;
using NomadNodes.Errors;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Faults;

/// <summary>The endpoints that manage fault rules.</summary>
internal static class FaultControlEndpoints
{
    public static void MapFaults(this RouteGroupBuilder control)
    {
        var faults = control.MapGroup("/faults");
        faults.MapGet("", List).Describe(() => FaultDocs.List);
        faults.MapGet("/check", Check).Describe(() => FaultDocs.Check);
        faults.MapPut("", Replace).Describe(() => FaultDocs.Replace);
        faults.MapPost("", Add).Describe(() => FaultDocs.Add);
        faults.MapDelete("", Clear).Describe(() => FaultDocs.Clear);
        faults.MapDelete("/{id}", Remove).Describe(() => FaultDocs.Remove);
    }

    private static ControlResult<FaultList> List(FaultRules rules) => new FaultList(rules.List().Select(FaultView.Of));

    private static ControlResult<FaultList> Check(
        HttpRequest request, string? name, FaultRules rules, RequestJournal journal, CheckResponses checks)
    {
        var all = rules.List();
        List<FaultCount> selected = [.. all.Where(count => name is null || count.Rule.Name == name)];
        List<string> unused =
        [
            .. selected
                .Where(count => count.Applied == 0)
                .SelectMany(count => MissedRequests.Nearest(journal, count.Rule.ToSelector(), count.DescribeUnused())),
        ];
        if (selected.Count == 0)
        {
            unused.Add(name is null ? "There are no rules." : FaultErrors.NotFound(name, [.. all.Select(one => one.Rule.Name)]).Text);
        }

        return unused.Count > 0 ? checks.Fail(request, unused) : checks.Pass(request, List(rules));
    }

    private static ControlResult<FaultList> Replace(ControlBody<FaultsRequest> body, FaultRules rules, SelectorCheck selectors) =>
        (FindUnmatchable(body.Value, selectors) ?? rules.Replace(body.Value.Rules)) is { } error ? error : List(rules);

    private static ControlResult<FaultList> Add(ControlBody<FaultsRequest> body, FaultRules rules, SelectorCheck selectors) =>
        (FindUnmatchable(body.Value, selectors) ?? rules.Add(body.Value.Rules)) is { } error ? error : List(rules);

    private static ApiError? FindUnmatchable(FaultsRequest request, SelectorCheck selectors) => request.Rules
        .Select(rule => selectors.OfRoute(nameof(rule.Route), rule.Route)
            ?? selectors.OfWildcards(nameof(rule.Path), rule.ToSelector().Path)
            ?? selectors.OfToken(nameof(rule.Token), rule.Token))
        .OfType<string>()
        .Select(text => new ApiError(400, text))
        .FirstOrDefault();

    private static ControlResult<FaultList> Clear(FaultRules rules)
    {
        rules.Clear();
        return List(rules);
    }

    private static ControlResult<FaultList> Remove(string id, FaultRules rules) =>
        rules.Remove(id) ? List(rules) : FaultErrors.NotFound(id, [.. rules.List().Select(count => count.Rule.Name)]);
}

internal sealed record FaultList(IEnumerable<FaultView> Faults);
