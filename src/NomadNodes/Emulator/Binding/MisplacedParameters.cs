using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Emulator.Binding;

/// <summary>Rejects each query parameter that a control endpoint does not have, because the endpoint would ignore it.</summary>
internal static class MisplacedParameters
{
    // Nomad's clients can add these to any request, in exactly this spelling.
    private static readonly string[] AddedByClients = ["namespace", "region", "pretty", "stale", "index", "wait"];

    public static RouteGroupBuilder RejectMisplacedParameters(this RouteGroupBuilder group) =>
        group.AddEndpointFilter(static (invocation, next) =>
            ErrorsOf(invocation.HttpContext) is [_, ..] errors ? ValueTask.FromResult<object?>(new ControlError(errors)) : next(invocation));

    /// <summary>
    /// Accepts only the region of what Nomad's clients add. Where the query selects what is checked, a caller would take the namespace or
    /// the index for a selector.
    /// </summary>
    public static T SelectsByQuery<T>(this T endpoints)
        where T : IEndpointConventionBuilder => endpoints.WithMetadata(new SelectingEndpoint());

    private static List<string> ErrorsOf(HttpContext context)
    {
        // The dashboard's files have no description, and its page reads its own query.
        var endpoint = context.GetEndpoint()!;
        if (!context.Request.QueryString.HasValue || EndpointDocSource.DocOf(endpoint) is not { } doc)
        {
            return [];
        }

        var parameters = doc.Parameters.Where(parameter => parameter.In == "query").Select(parameter => parameter.Name).ToList();
        var fields = FieldsOf(doc.Body);
        var sent = endpoint.Metadata.GetMetadata<SelectingEndpoint>() is null
            ? context.Request.Query.Keys.Except(AddedByClients)
            : ControlQuery.NamesFromCaller(context.Request.Query);
        return [.. sent.Except(parameters, StringComparer.OrdinalIgnoreCase).Select(name => ErrorOf(name, parameters, fields))];
    }

    private static string ErrorOf(string name, List<string> parameters, IReadOnlyList<string> fields)
    {
        if (FieldNamed(name, fields) is { } field)
        {
            return $"{name}: is a field of the body, not a parameter. Send it in a JSON body, as in {{\"{field}\": …}}.";
        }

        var guess = Suggestion.Nearest(name, parameters) is { } nearest ? $" Did you mean {nearest}?" : "";
        var known = parameters.Count == 0 ? "This call has no parameters." : $"The parameters are {string.Join(", ", parameters)}.";
        return $"{PrintableText.Escape(name)}: is not a known parameter.{guess} {known}";
    }

    // Python's keywords and Nomad's own parameters have underscores, as in no_quorum.
    private static string? FieldNamed(string name, IReadOnlyList<string> fields)
    {
        var letters = string.Concat(name.Split('_', '-'));
        return fields.FirstOrDefault(field => field.Equals(letters, StringComparison.OrdinalIgnoreCase));
    }

    private static IReadOnlyList<string> FieldsOf(BodyDoc? body) =>
        body?.Fields ?? (body?.Example.Type is { } type ? ControlBody.FieldsOf(type) : []);

    private sealed class SelectingEndpoint;
}
