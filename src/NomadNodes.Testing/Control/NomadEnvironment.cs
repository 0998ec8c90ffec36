namespace NomadNodes.Testing.Control;

/// <summary>The environment variables that Nomad's clients read.</summary>
internal static class NomadEnvironment
{
    public static IReadOnlyDictionary<string, string> Of(LinkTarget target, string? token, string? region)
    {
        var variables = new Dictionary<string, string>(target.ClientVariables)
        {
            ["NOMAD_ADDR"] = target.PublicAddress.GetLeftPart(UriPartial.Authority),
        };
        if (token is not null)
        {
            variables["NOMAD_TOKEN"] = token;
        }

        if (region is not null)
        {
            variables["NOMAD_REGION"] = region;
        }

        return variables;
    }
}
