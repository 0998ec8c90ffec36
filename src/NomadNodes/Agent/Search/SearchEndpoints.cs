using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Model;
using static NomadNodes.Http.NomadMethods;

namespace NomadNodes.Agent;

/// <summary>The endpoints for searches. See https://developer.hashicorp.com/nomad/api-docs/search.</summary>
internal static class SearchEndpoints
{
    public static void MapSearch(this RouteGroupBuilder v1)
    {
        var group = v1.MapGroup("").WithTags("Search");
        group.MapMethods(
                "/search",
                PutOrPost,
                (WriteRequest request, Searches searches) =>
                    SearchAsync(request, SearchRequest.Form, searches.ByPrefix, SearchForms.WritePrefix))
            .Describe(() => SearchDocs.Prefix);
        group.MapMethods(
                "/search/fuzzy",
                PutOrPost,
                (WriteRequest request, Searches searches) =>
                    SearchAsync(request, SearchRequest.FuzzyForm, searches.Fuzzy, SearchForms.WriteFuzzy))
            .Describe(() => SearchDocs.Fuzzy);
    }

    /// <summary>Nomad: the region and the namespace of the query take precedence over those of the body.</summary>
    private static async Task<Response> SearchAsync(
        WriteRequest request,
        GoObject<SearchRequest> form,
        Func<string, string, string, Permissions, Outcome<SearchResult>> search,
        Action<GoWriter, SearchResult> write)
    {
        if (!(await request.ReadBodyAsync(form)).Succeeded(out var body, out var error) || !request.ValidateReadParameters(out error))
        {
            return error;
        }

        request.CompleteFrom(body.Region, token: "");
        var ns = body.Namespace.Length == 0 || request.Query.Has("namespace") ? request.Namespace : body.Namespace;
        if (!request.Authenticate(out var caller, out error)
            || !search(body.Text, body.Context, ns, caller.Permissions).Succeeded(out var result, out error))
        {
            return error;
        }

        return Response.Read(result.Index, WireBytes.Of(result, write));
    }
}
