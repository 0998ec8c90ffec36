using System.Reflection;
using NomadNodes.Authentication;
using NomadNodes.Errors;
using NomadNodes.State;

namespace NomadNodes.Http;

/// <summary>Parameters and errors that many endpoints share.</summary>
internal static class CommonDocs
{
    private static readonly ParameterDoc Region =
        Shared("Region", ParameterDoc.Text("region", "The region of the request. Only the server's own region is known.", "global"));

    private static readonly ParameterDoc Pretty =
        Shared("Pretty", ParameterDoc.Switch("pretty", "Any value except 0 indents the response, even `false`.", "true"));

    private static readonly IReadOnlyList<ParameterDoc> Read =
    [
        Shared("Index", ParameterDoc.Number(
            "index",
            "Wait until the index of the response is greater than this value. With 0 or without it, the request returns immediately.",
            "42")),
        Shared("Wait", ParameterDoc.Text(
            "wait",
            "The maximum time to wait as a Go duration. A random time of up to 1/16 is added. The default and the maximum are 5m.",
            "60s")),
        Shared("Stale", ParameterDoc.Switch("stale", "Allow any server to respond. This server always has the latest state.", "true")),
        Region,
        Shared("IgnoredNamespace", ParameterDoc.Text("namespace", "Accepted, but without effect here.", "default")),
        Pretty,
    ];

    /// <summary>The parameter of reads of one object in a namespace.</summary>
    public static readonly ParameterDoc Namespace =
        Shared("Namespace", ParameterDoc.Text("namespace", "The namespace of the object. The default is default.", "default"));

    /// <summary>The parameter of lists of objects in namespaces.</summary>
    public static readonly ParameterDoc Namespaces = Shared(
        "Namespaces",
        ParameterDoc.Text("namespace", "The namespace of the objects. The default is default, and * stands for all namespaces.", "*"));

    public static readonly IReadOnlyList<ParameterDoc> Page =
    [
        Shared("PerPage", ParameterDoc.Number(
            "per_page",
            "The maximum number of elements in the response. Without it or with 0, the response contains all elements.",
            "5")),
        Shared("NextToken", ParameterDoc.Text(
            "next_token",
            "The first element of the page: the X-Nomad-Nexttoken header of the previous page.",
            "fb2170a8-257d-3c64-b14d-bc06cc94e34c")),
        Shared("Filter", ParameterDoc.Text(
            "filter",
            "A filter expression for the stored objects. docs/filter-language.md describes the language.",
            "Status == \"ready\"")),
        Shared("Reverse", ParameterDoc.Switch("reverse", "Reverse the order. Only the value true does so. Some lists ignore it.", "true")),
    ];

    private static readonly IReadOnlyList<ParameterDoc> Write = [Region, Pretty];

    private static readonly IReadOnlyList<ResponseDoc> ReadErrors =
    [
        Error("wait is not a valid duration", RequestErrors.InvalidWaitTime) with { SharedAs = "InvalidReadParameter" },
        Error("index is not a number", RequestErrors.InvalidIndex) with { SharedAs = "InvalidReadParameter" },
        Error("stale is not a boolean", RequestErrors.InvalidStale) with { SharedAs = "InvalidReadParameter" },
    ];

    public static readonly IReadOnlyList<ResponseDoc> PageErrors =
    [
        Error("per_page is not a number", RequestErrors.InvalidPerPage),
        Error("The filter cannot be parsed", ListErrors.FilterUnreadable("1:1 (0): no match found, expected: …")),
        Error("The filter cannot be applied to an element", ListErrors.FilterFailed("error finding value in datum: …")),
    ];

    public static readonly IReadOnlyList<ResponseDoc> BodyErrors =
    [
        Error("The body is missing", RequestErrors.EmptyBody),
        Error("The body is not valid JSON, or a field has the wrong type", RequestErrors.UnreadableBody("unexpected EOF")),
    ];

    /// <summary>The response if ACLs are enabled and the token is not valid or does not have the permission.</summary>
    private static ResponseDoc Denied =>
        Error("The token is not valid or does not have the permission", AclErrors.PermissionDenied) with { SharedAs = "PermissionDenied" };

    private static ResponseDoc UnknownRegion => Error("The region is unknown", RegionErrors.NoPath) with { SharedAs = "UnknownRegion" };

    public static ResponseDoc Error(string description, ApiError error) => ResponseDoc.Error(error.Status, description, error.Text);

    /// <summary>Adds the parameters and errors of the type of request that an endpoint's handler takes.</summary>
    public static EndpointDoc Complete(EndpointDoc doc, MethodInfo? handler)
    {
        var request = handler?.GetParameters()
            .Select(parameter => parameter.ParameterType)
            .FirstOrDefault(type => type.IsAssignableTo(typeof(EndpointRequest)));
        if (request is null)
        {
            return doc;
        }

        if (request.IsAssignableTo(typeof(ReadRequest)) || doc.HasReadParameters)
        {
            return Complete(doc, Read, ReadErrors);
        }

        return Complete(request == typeof(PlainRequest) ? doc with { AcceptsAnyRegion = true } : doc, Write, []);
    }

    private static ParameterDoc Shared(string name, ParameterDoc parameter) => parameter with { SharedAs = name };

    /// <summary>If the endpoint describes a common parameter itself, its description is used.</summary>
    private static EndpointDoc Complete(EndpointDoc doc, IReadOnlyList<ParameterDoc> parameters, IReadOnlyList<ResponseDoc> errors)
    {
        ResponseDoc[] region = doc.AcceptsAnyRegion ? [] : [UnknownRegion];
        ResponseDoc[] token = doc.AcceptsAnyToken ? [] : [Denied];
        return doc with
        {
            Parameters = [.. doc.Parameters.UnionBy(parameters, parameter => (parameter.Name, parameter.In))],
            Responses = [.. doc.Responses, .. errors, .. region, .. token],
        };
    }
}
