using System.Diagnostics.CodeAnalysis;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Variables;

/// <summary>The endpoints of variables. See https://developer.hashicorp.com/nomad/api-docs/variables.</summary>
internal sealed class VariableEndpoints(VariableReads variables, VariableWrites writes)
{
    public void Map(EndpointMap map)
    {
        map.Read("/v1/vars", ListAsync, () => VariableDocs.List).WithMetadata(CrossOrigin.Reads);
        map.Read("/v1/var/{id}", ReadPath, FindAsync, () => VariableDocs.Find).WithMetadata(CrossOrigin.Everything);
        map.Write("/v1/var/{id}", PutAsync, () => VariableDocs.Put);
        map.Delete("/v1/var/{id}", DeleteAsync, () => VariableDocs.Delete);
        map.RejectOtherMethods("/v1/var/{id}", VariableErrors.InvalidMethod);
    }

    private async ValueTask<Response> ListAsync(ReadRequest request) => request.Authenticate(out _, out var error)
        ? await variables.ListAsync(request.Namespace, request.Prefix, request.Filter, request.List, request.Options, request.Aborted)
        : error;

    private static Outcome<string> ReadPath(HttpContext context) =>
        RouteId.Of(context) is { Length: > 0 } path ? path : VariableErrors.MissingPath;

    private async ValueTask<Response> FindAsync(ReadRequest request, string path) =>
        request.Authorize(Permission.Variable(request.Namespace, path, VariableCapability.Read), out var error)
            ? Response.Find(await variables.FindAsync(request.Namespace, path, request.Options, request.Aborted), VariableErrors.NotFound)
            : error;

    private async ValueTask<Response> PutAsync(WriteRequest request)
    {
        if (!(await ReadVariableAsync(request)).Succeeded(out var variable, out var error)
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

    private async ValueTask<Response> DeleteAsync(WriteRequest request)
    {
        if (request.Id.Length == 0)
        {
            return VariableErrors.MissingPath;
        }

        if (!TryReadCheckIndex(request, out var checkIndex, out var error))
        {
            return error;
        }

        return request.Authorize(Permission.Variable(request.Namespace, request.Id, VariableCapability.Destroy), out error)
            ? Written(await writes.DeleteAsync(request.Namespace, request.Id, checkIndex), request)
            : Rejected(error);
    }

    private static async ValueTask<Outcome<Variable>> ReadVariableAsync(WriteRequest request)
    {
        if (request.Id.Length == 0)
        {
            return VariableErrors.MissingPath;
        }

        if (!(await request.ReadBodyAsync(VariableRequest.Form)).Succeeded(out var body, out var error))
        {
            return error;
        }

        var ns = request.Query.Get("namespace").Length > 0 || body.Namespace.Length == 0 ? request.Namespace : body.Namespace;
        return body.Items is { Count: > 0 } items
            ? new Variable { Namespace = ns, Path = request.Id, Items = items }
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

/// <summary>The API document of the endpoints of variables.</summary>
internal static class VariableDocs
{
    public static readonly EndpointDoc List = new("List variables")
    {
        Description = "The variables that the caller may list, ordered by namespace and path, without their items.",
        Parameters = [ParameterDoc.Text("prefix", "The beginning of the path.", "app/"), CommonDocs.Namespaces, .. CommonDocs.Page],
        Responses = [ResponseDoc.Read("The variables.", new Example($"[{{{Metadata}}}]")), .. CommonDocs.PageErrors],
    };

    public static readonly EndpointDoc Find = new("Read a variable")
    {
        Parameters = [Path, CommonDocs.Namespace],
        Responses =
        [
            ResponseDoc.Read("The variable.", Sample),
            CommonDocs.Error("The variable does not exist", VariableErrors.NotFound) with { Headers = HeaderDoc.ReadMeta },
            CommonDocs.Error("The path is empty", VariableErrors.MissingPath),
        ],
    };

    public static readonly EndpointDoc Put = new("Create or replace a variable")
    {
        Description = "All items are replaced.",
        Parameters = [Path, CheckIndex, Namespace],
        Body = new(
            "The path of the URL replaces the Path, and a namespace in the query replaces the Namespace.",
            new Example("""{"Items": {"user": "db", "password": "example"}}""", typeof(VariableRequest))),
        Responses =
        [
            ResponseDoc.Written("The variable.", Sample),
            Conflict,
            CommonDocs.Error("The path is empty", VariableErrors.MissingPath),
            CommonDocs.Error("Items is missing", VariableErrors.MissingItems),
            CommonDocs.Error("cas is not a number", VariableErrors.BadCheckIndex("strconv.ParseUint: parsing \"x\": invalid syntax")),
            CommonDocs.Error("The path is not valid", VariableErrors.InvalidPath("a b")),
            CommonDocs.Error("The path is reserved", VariableErrors.ReservedPath),
            .. CommonDocs.BodyErrors,
        ],
    };

    public static readonly EndpointDoc Delete = new("Delete a variable")
    {
        Description = "If the variable does not exist, the request succeeds, too.",
        Parameters = [Path, CheckIndex, Namespace],
        Responses =
        [
            new(204, "The variable no longer exists.", "", "") { Headers = [HeaderDoc.Index] },
            Conflict,
            CommonDocs.Error("The path is empty", VariableErrors.MissingPath),
            CommonDocs.Error("cas is not a number", VariableErrors.BadCheckIndex("strconv.ParseUint: parsing \"x\": invalid syntax")),
        ],
    };

    private const string Metadata = """
        "Namespace": "default", "Path": "app/db", "Lock": null, "CreateIndex": 31, "CreateTime": 1767225600000000000, "ModifyIndex": 42, "ModifyTime": 1767225660000000000
        """;

    private static Example Sample => new($$$"""{{{{Metadata}}}, "Items": {"user": "db", "password": "example"}}""", typeof(Variable));

    private static ParameterDoc Path => ParameterDoc.Path("id", "The path of the variable.", "app/db");

    private static ParameterDoc Namespace => ParameterDoc.Text("namespace", "The namespace of the variable.", "default");

    private static ParameterDoc CheckIndex =>
        ParameterDoc.Number(
            "cas",
            "Write only if the variable has this ModifyIndex. With 0, write only if the variable does not exist.",
            "42");

    private static ResponseDoc Conflict => CommonDocs.Error(
        "The variable has another ModifyIndex. The body is its JSON, with the items if the caller may read them.",
        VariableErrors.Conflict(new()
        {
            Namespace = "default",
            Path = "app/db",
            CreateIndex = 31,
            CreateTime = 1767225600000000000,
            ModifyIndex = 42,
            ModifyTime = 1767225660000000000,
        }))
        with
    { Headers = [HeaderDoc.Index] };
}
