using Microsoft.AspNetCore.Http;

namespace NomadNodes.Http;

internal static class NomadMethods
{
    /// <summary>Nomad: almost all writes accept both methods.</summary>
    public static readonly string[] PutOrPost = [HttpMethods.Put, HttpMethods.Post];
}
