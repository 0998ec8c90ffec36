using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace NomadNodes.Http;

/// <summary>An example and its <see cref="DemoSteps"/> with complete requests, as Files/steps.js receives them.</summary>
internal sealed partial record DemoPlan(ExampleRequest Example, IReadOnlyList<PlannedStep> Steps)
{
    public static DemoPlan Of(JsonNode document, ExampleRequest example, DemoStep[] steps)
    {
        var ids = new Queue<string>(Id().Matches($"{example.Target} {example.Body}").Select(id => id.Value).Distinct());
        return new(example, [.. steps.Select(Plan)]);

        PlannedStep Plan(DemoStep step)
        {
            var make = step.Make?.Split(' ') is [var method, var path] ? ExampleRequest.Of(document, method, path) : null;
            return new(step.Text, step.Copy, step.Into, step.IsNewVersion, step.TakesTime)
            {
                Find = step.Find?.Contains('{') == true ? ExampleRequest.Of(document, "GET", step.Find).Target : step.Find,
                Shows = step.Shows is null ? null : JsonNode.Parse(step.Shows),
                Make = make is null ? null : make with { Body = step.Body ?? make.Body },
                Replaces = step is { Copy: not null, Into: null } ? ids.Dequeue() : null,
                Token = step.Authorizes ? Id().Match(make!.Body!).Value : null,
            };
        }
    }

    // A UUID, or the ID of a service.
    [GeneratedRegex("(_nomad-task-)?[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}[a-z-]*")]
    private static partial Regex Id();
}

/// <summary>A <see cref="DemoStep"/> with the document's examples filled in.</summary>
internal sealed record PlannedStep(string Text, string? Copy, string? Into, bool IsNewVersion, bool TakesTime)
{
    public string? Find { get; init; }

    public JsonNode? Shows { get; init; }

    public ExampleRequest? Make { get; init; }

    /// <summary>Gets the example's ID that the copy replaces.</summary>
    public string? Replaces { get; init; }

    /// <summary>Gets the secret with which the page authorizes itself.</summary>
    public string? Token { get; init; }
}
