using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Namespaces;

/// <summary>The API document of the endpoints of namespaces.</summary>
internal static class NamespaceDocs
{
    public static readonly EndpointDoc List = new("List namespaces")
    {
        Description = "All namespaces, ordered by name. The index is the index of the table, at least 1.",
        Parameters = [ParameterDoc.Text("prefix", "The beginning of the namespace name.", "api")],
        Responses = [ResponseDoc.Read("The namespaces.", Sample.AsList())],
    };

    public static readonly EndpointDoc Find = new("Read a namespace")
    {
        Parameters = [Name with { Example = "prod" }],
        Responses =
        [
            ResponseDoc.Read("The namespace.", Sample),
            CommonDocs.Error("The namespace does not exist", NamespaceErrors.NotFound) with { Headers = HeaderDoc.ReadMeta },
            CommonDocs.Error("The name is empty", NamespaceErrors.MissingName),
        ],
    };

    public static readonly EndpointDoc Upsert = new("Create or replace a namespace")
    {
        Description = "An existing namespace is replaced completely. Every successful request is a write. The server enforces the task "
            + "drivers and node pools of a namespace, but only stores its network modes.",
        Body = Body,
        Responses = UpsertResponses,
    };

    public static readonly EndpointDoc UpsertNamed = new("Create or replace a namespace by name")
    {
        Description = "Like PUT /v1/namespace. The Name in the body must match the path.",
        Parameters = [Name],
        Body = Body,
        Responses =
        [
            .. UpsertResponses,
            CommonDocs.Error("The name is empty", NamespaceErrors.MissingName),
            CommonDocs.Error("The body contains another name", NamespaceErrors.PathMismatch),
        ],
    };

    public static readonly EndpointDoc Delete = new("Delete a namespace")
    {
        Description = "A namespace that has jobs that are not dead, or allocations that have not ended, cannot be deleted.",
        Parameters = [Name],
        Responses =
        [
            ResponseDoc.WrittenEmpty("Done."),
            CommonDocs.Error("The name is empty", NamespaceErrors.MissingName),
            CommonDocs.Error(
                "The namespace has jobs or allocations",
                NamespaceErrors.InUse(
                    [NamespaceErrors.HasJobs("api-prod", "global"), NamespaceErrors.HasAllocations("api-prod", "global")])),
            CommonDocs.Error("The namespace does not exist", NamespaceErrors.MissingOnDelete),
            CommonDocs.Error("The namespace is the default one", NamespaceErrors.DefaultDeleted),
        ],
    };

    private static Example Sample => new("""
        {"Name": "api-prod", "Description": "Production API servers", "Quota": "", "Capabilities": {"EnabledTaskDrivers": ["docker"], "DisabledTaskDrivers": ["raw_exec"],
        "EnabledNetworkModes": null, "DisabledNetworkModes": null}, "NodePoolConfiguration": null, "VaultConfiguration": null, "ConsulConfiguration": null,
        "Meta": {"contact": "platform-eng@example.com"}, "Hash": "2pY0GXhGjmjEcv1OxSGDV6ndLoCcp4t0ZC5+AQM0Eps=", "CreateIndex": 31, "ModifyIndex": 31,
        "RequiredExtraClaims": null, "OptionalExtraClaims": null}
        """, typeof(Namespace));

    private static ParameterDoc Name => ParameterDoc.Path("id", "The name of the namespace. It is case-sensitive.", "api-prod");

    private static BodyDoc Body => new(
        "Fields that require the Enterprise edition (Quota and the configurations) are rejected. The server sets Hash and the indexes.",
        new Example(
            """{"Name": "api-prod", "Description": "Production API servers", "Meta": {"contact": "platform-eng@example.com"}}""",
            typeof(NamespaceRequest)));

    private static IReadOnlyList<ResponseDoc> UpsertResponses =>
    [
        ResponseDoc.WrittenEmpty("Done."),
        CommonDocs.Error("The namespace is not valid", NamespaceErrors.Invalid("a_b", [NamespaceErrors.InvalidName("a_b")])),
        CommonDocs.Error("The namespace has a quota", NamespaceErrors.NoQuota("a", "q")),
        .. CommonDocs.BodyErrors,
    ];
}
