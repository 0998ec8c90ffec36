using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Emulator;

/// <summary>
/// Rejects a query parameter with which the caller of a control endpoint clearly means something that the endpoint would not do: a field of
/// its body, or a misspelled parameter. Other parameters are left to the endpoint, because callers of earlier versions can send them.
/// </summary>
internal static class MisplacedParameters
{
    // Nomad's clients can add these to any request, in exactly this spelling.
    private static readonly string[] AddedByClients = ["namespace", "region", "pretty", "stale", "index", "wait"];

    public static RouteGroupBuilder RejectMisplacedParameters(this RouteGroupBuilder group) =>
        group.AddEndpointFilter(static (invocation, next) =>
            ErrorsOf(invocation.HttpContext) is [_, ..] errors ? ValueTask.FromResult<object?>(new ControlError(errors)) : next(invocation));

    /// <summary>Gets the first parameter of a request that is one of the fields in any spelling, or null.</summary>
    public static string? FindAmong(IQueryCollection query, IReadOnlyList<string> fields) =>
        query.Keys.Except(AddedByClients).FirstOrDefault(name => FieldNamed(name, fields) is not null);

    private static List<string> ErrorsOf(HttpContext context)
    {
        if (!context.Request.QueryString.HasValue || EndpointDocSource.DocOf(context.GetEndpoint()!) is not { } doc)
        {
            return [];
        }

        var parameters = doc.Parameters.Where(parameter => parameter.In == "query").Select(parameter => parameter.Name).ToList();
        var fields = FieldsOf(doc.Body);
        var others = context.Request.Query.Keys.Except(AddedByClients).Except(parameters, StringComparer.OrdinalIgnoreCase);
        return [.. others.Select(name => ErrorOf(name, parameters, fields)).OfType<string>()];
    }

    private static string? ErrorOf(string name, List<string> parameters, IReadOnlyList<string> fields)
    {
        if (FieldNamed(name, fields) is { } field)
        {
            return $"{name}: is a field of the body, not a parameter. Send it in a JSON body, as in {{\"{field}\": …}}.";
        }

        return Suggestion.Nearest(name, parameters) is null ? null : PrintableText.Escape(ControlQuery.DescribeUnknown(name, parameters));
    }

    // Python's keywords and Nomad's own parameters have underscores, as in no_quorum.
    private static string? FieldNamed(string name, IReadOnlyList<string> fields)
    {
        var letters = string.Concat(name.Split('_', '-'));
        return fields.FirstOrDefault(field => field.Equals(letters, StringComparison.OrdinalIgnoreCase));
    }

    private static IReadOnlyList<string> FieldsOf(BodyDoc? body) =>
        body?.Fields ?? (body?.Example.Type is { } type ? ControlBody.FieldsOf(type) : []);
}
