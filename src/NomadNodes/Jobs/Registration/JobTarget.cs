namespace NomadNodes.Jobs;

/// <summary>The region and the namespace of a registration. The query, the job or the surrounding body can contain them.</summary>
internal static class JobTarget
{
    // Nomad: the region in jobs that can run in any region.
    private const string AnyRegion = "global";

    private const string DefaultNamespace = "default";

    /// <summary>Gets the region, or an empty string for the server's region.</summary>
    public static string RegionOf(JobRegisterRequest body, string query)
    {
        if (query.Length > 0)
        {
            return query;
        }

        var region = First(body.Job?.Region, body.WriteRequest.Region);
        return region == AnyRegion ? "" : region;
    }

    /// <summary>
    /// Nomad: the namespace of the query takes precedence over the namespace of the request, and that one over the namespace of the job.
    /// </summary>
    public static string NamespaceOf(JobRegisterRequest body, string query) =>
        First(query, body.WriteRequest.Namespace, body.Job?.Namespace, DefaultNamespace);

    private static string First(params ReadOnlySpan<string?> texts)
    {
        foreach (var text in texts)
        {
            if (text is { Length: > 0 })
            {
                return text;
            }
        }

        return "";
    }
}
