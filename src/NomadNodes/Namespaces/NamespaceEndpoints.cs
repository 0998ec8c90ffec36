using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Http;
using NomadNodes.Model;
using static NomadNodes.Http.NomadMethods;

namespace NomadNodes.Namespaces;

/// <summary>The endpoints of namespaces. See https://developer.hashicorp.com/nomad/api-docs/namespaces.</summary>
internal static class NamespaceEndpoints
{
    public static void MapNamespaces(this RouteGroupBuilder v1)
    {
        var group = v1.MapGroup("").WithTags("Namespaces");
        group.MapGet("/namespaces", ListAsync).Describe(() => NamespaceDocs.List);
        group.MapGet("/namespace/{id}", FindAsync).Describe(() => NamespaceDocs.Find);
        group.MapMethods("/namespace", PutOrPost, (WriteRequest request, NamespaceWriteService writes) =>
                UpsertAsync(request, null, writes))
            .Describe(() => NamespaceDocs.Upsert);
        group.MapMethods(
                "/namespace/{id}",
                PutOrPost,
                (string id, WriteRequest request, NamespaceWriteService writes) => UpsertAsync(request, id, writes))
            .Describe(() => NamespaceDocs.UpsertNamed);
        group.MapDelete("/namespace/{id}", DeleteAsync).Describe(() => NamespaceDocs.Delete);
    }

    private static async Task<Response> ListAsync(ReadRequest request, NamespaceReadService namespaces) =>
        request.Authenticate(out _, out var error) ? await namespaces.ListAsync(request.Prefix, request.Options, request.Aborted) : error;

    private static async Task<Response> FindAsync(string id, UncheckedReadRequest request, NamespaceReadService namespaces)
    {
        if ((id.Length == 0 ? NamespaceErrors.MissingName : request.ParameterError) is { } invalid)
        {
            return invalid;
        }

        return request.Authorize(Permission.AnyOfNamespace(id), out var error)
            ? Response.Find(await namespaces.FindAsync(id, request.Options, request.Aborted), NamespaceErrors.NotFound)
            : error;
    }

    /// <summary>Creates or replaces a namespace.</summary>
    /// <param name="name">
    /// The name in the path, which must match the name in the body. It is null if only the body contains the name.
    /// </param>
    private static async Task<Response> UpsertAsync(WriteRequest request, string? name, NamespaceWriteService writes)
    {
        if (name is { Length: 0 })
        {
            return NamespaceErrors.MissingName;
        }

        if (!(await request.ReadBodyAsync(NamespaceRequest.Form)).Succeeded(out var body, out var error))
        {
            return error;
        }

        if (name is not null && body.Name != name)
        {
            return NamespaceErrors.PathMismatch;
        }

        return request.AuthorizeInAuthoritativeRegion(Permission.Management, out error)
            ? Response.Written(await writes.UpsertAsync(body))
            : error;
    }

    private static async Task<Response> DeleteAsync(string id, WriteRequest request, NamespaceWriteService writes)
    {
        if (id.Length == 0)
        {
            return NamespaceErrors.MissingName;
        }

        return request.AuthorizeInAuthoritativeRegion(Permission.Management, out var error)
            ? Response.Written(await writes.DeleteAsync(id))
            : error;
    }
}
