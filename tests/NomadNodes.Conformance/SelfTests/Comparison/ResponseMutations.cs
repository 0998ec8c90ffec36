using NomadNodes.Conformance.Comparison;
using NomadNodes.Conformance.Scenarios;

namespace NomadNodes.Conformance.SelfTests.Comparison;

/// <summary>All changes of one place of a recorded response that the comparison has to notice.</summary>
internal static class ResponseMutations
{
    public static IEnumerable<Mutation> Of(Step step)
    {
        var response = step.Response!;
        var status = new Mutation("status", () => response with { Status = response.Status + 1 });
        return [status, .. step.Loose.Contains("headers") ? [] : Headers(response), .. step.Loose.Contains("body") ? [] : Bodies(step)];
    }

    private static IEnumerable<Mutation> Headers(ResponseData response)
    {
        foreach (var (name, value) in response.Headers)
        {
            yield return With($"without {name}", response, response.Headers.Where(one => one.Key != name));
            yield return With($"another {name}", response, response.Headers.Select(one => one.Key == name ? new(name, value + "x") : one));
        }

        foreach (var name in Rules.Headers.Except(response.Headers.Keys))
        {
            yield return With($"with {name}", response, response.Headers.Append(new(name, "7")));
        }
    }

    private static IEnumerable<Mutation> Bodies(Step step)
    {
        var isJson = step.Response!.Headers.GetValueOrDefault("Content-Type") == "application/json";
        return isJson
            ? new JsonMutations(step).All()
            : [new Mutation("longer body", () => step.Response with { Body = step.Response.Body + "x" })];
    }

    private static Mutation With(string what, ResponseData response, IEnumerable<KeyValuePair<string, string>> headers) =>
        new(what, () => response with { Headers = headers.ToDictionary(one => one.Key, one => one.Value) });
}
