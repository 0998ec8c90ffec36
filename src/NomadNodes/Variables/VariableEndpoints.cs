using System.Diagnostics.CodeAnalysis;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Model;
using static NomadNodes.Http.NomadMethods;

namespace NomadNodes.Variables;

/// <summary>The endpoints of variables. See https://developer.hashicorp.com/nomad/api-docs/variables.</summary>
internal static class VariableEndpoints
{
    private static readonly string[] LockOperations = ["lock-acquire", "lock-renew", "lock-release"];

    public static void MapVariables(this RouteGroupBuilder v1)
    {
        v1.MapGet("/vars", ListAsync).WithTags("Variables").WithMetadata(CrossOrigin.Reads).Describe(() => VariableDocs.List);

        var variable = v1.MapGroup("/var/{id}").WithTags("Variables").WithMetadata(CrossOrigin.Everything);
        variable.MapGet("", FindAsync).Describe(() => VariableDocs.Find);
        variable.MapMethods("", PutOrPost, PutAsync).Describe(() => VariableDocs.Put);
        variable.MapDelete("", DeleteAsync).Describe(() => VariableDocs.Delete);
        variable.Map("", Response () => VariableErrors.InvalidMethod);
    }

    private static async Task<Response> ListAsync(
        ReadRequest request, VariableReadService variables) => request.Authenticate(out _, out var error)
        ? await variables.ListAsync(request.Namespace, request.Prefix, request.Filter, request.List, request.Options, request.Aborted)
        : error;

    private static async Task<Response> FindAsync(string id, UncheckedReadRequest request, VariableReadService variables)
    {
        if ((id.Length == 0 ? VariableErrors.MissingPath : request.ParameterError) is { } invalid)
        {
            return invalid;
        }

        return request.Authorize(Permission.Variable(request.Namespace, id, VariableCapability.Read), out var error)
            ? Response.Find(await variables.FindAsync(request.Namespace, id, request.Options, request.Aborted), VariableErrors.NotFound)
            : error;
    }

    private static async Task<Response> PutAsync(string id, WriteRequest request, VariableWriteService writes, RequestCounters counters)
    {
        if (Array.Find(LockOperations, name => request.Query.Has(name)) is { } operation)
        {
            return counters.Refuse(request.Context, "locks", "?" + operation);
        }

        if (!(await ReadVariableAsync(id, request)).Succeeded(out var variable, out var error)
            || !TryReadCheckIndex(request, out var checkIndex, out error))
        {
            return error;
        }

        if (!request.Authorize(Permission.Variable(variable.Namespace, variable.Path, VariableCapability.Write), out error)
            || !(await writes.PutAsync(variable, checkIndex)).Succeeded(out var change, out error))
        {
            return Rejected(error);
        }

        return Written(change, request);
    }

    private static async Task<Response> DeleteAsync(string id, WriteRequest request, VariableWriteService writes)
    {
        if (id.Length == 0)
        {
            return VariableErrors.MissingPath;
        }

        if (!TryReadCheckIndex(request, out var checkIndex, out var error))
        {
            return error;
        }

        return request.Authorize(Permission.Variable(request.Namespace, id, VariableCapability.Destroy), out error)
            ? Written(await writes.DeleteAsync(request.Namespace, id, checkIndex), request)
            : Rejected(error);
    }

    private static async ValueTask<Outcome<Variable>> ReadVariableAsync(string id, WriteRequest request)
    {
        if (id.Length == 0)
        {
            return VariableErrors.MissingPath;
        }

        if (!(await request.ReadBodyAsync(VariableRequest.Form)).Succeeded(out var body, out var error))
        {
            return error;
        }

        // Nomad: unlike for a job, the namespace of the body takes precedence over the query.
        var ns = body.Namespace.Length > 0 ? body.Namespace : request.Namespace;
        return body.Items is { Count: > 0 } items
            ? new Variable { Namespace = ns, Path = id, Items = items }
            : VariableErrors.MissingItems;
    }

    private static bool TryReadCheckIndex(WriteRequest request, out ulong? checkIndex, [NotNullWhen(false)] out ApiError? error)
    {
        (checkIndex, error) = (null, null);
        if (request.Query.Get("cas") is { Length: > 0 } text)
        {
            error = GoInt.TryParseUint(text, out var index, out var reason) ? null : VariableErrors.BadCheckIndex(reason);
            checkIndex = index;
        }

        return error is null;
    }

    /// <summary>Nomad: the response to a rejected write has the index 0.</summary>
    private static Response Rejected(ApiError error) => Response.Failed(error, index: 0);

    /// <summary>
    /// Nomad: the response to a conflict contains the stored variable. Its items are included only if the caller may read them.
    /// </summary>
    private static Response Written(VariableChange change, WriteRequest request)
    {
        if (change.Conflict is { } conflict)
        {
            var isReadable = request.Allows(Permission.Variable(conflict.Namespace, conflict.Path, VariableCapability.Read));
            return Response.Failed(VariableErrors.Conflict(isReadable ? conflict : conflict with { Items = null }), change.Index);
        }

        return change.Stored is { } stored
            ? Response.Written<Variable>(stored, static variable => variable.ModifyIndex)
            : Response.NoContent(change.Index);
    }
}
