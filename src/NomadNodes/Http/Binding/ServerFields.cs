using NomadNodes.Model;

namespace NomadNodes.Http;

/// <summary>
/// Nomad: some bodies can contain the region, the namespace and the token. They are used if the query and the headers do not contain them.
/// </summary>
internal sealed class ServerFields
{
    public static readonly GoObject<ServerFields> Form = new GoObject<ServerFields>("structs.WriteRequest")
        .String("Region", (r, v) => r.Region = v)
        .String("Namespace", (r, v) => r.Namespace = v)
        .String("AuthToken", (r, v) => r.AuthToken = v);

    public string Region { get; set; } = "";

    public string Namespace { get; set; } = "";

    public string AuthToken { get; set; } = "";
}
