using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Variables;

/// <summary>The API document of the endpoints of variables.</summary>
internal static class VariableDocs
{
    public static readonly EndpointDoc List = new("List variables")
    {
        Description = "The variables that the caller may list, ordered by namespace and path, without their items. A filter sees the "
            + "metadata of a variable, without its lock.",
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
        Description = "All items are replaced. The server does not implement locks.",
        Parameters = [Path, CheckIndex, Namespace],
        Body = new(
            "The path of the URL replaces the Path, but a Namespace replaces the one in the query.",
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
            CommonDocs.Error("The namespace is *", VariableErrors.WildcardNamespace),
            CommonDocs.Error("The query has lock-acquire, lock-renew or lock-release", RequestErrors.NotImplemented("locks")),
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
