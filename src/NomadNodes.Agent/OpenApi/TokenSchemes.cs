using Microsoft.OpenApi;

namespace NomadNodes.Cli.OpenApi;

/// <summary>The security schemes of the API document. Whether a token is required depends on the settings, so each is optional.</summary>
internal static class TokenSchemes
{
    private const string Nomad = "NomadToken";
    private const string Bearer = "NomadBearerToken";
    private const string Control = "EmulatorToken";

    public static Dictionary<string, IOpenApiSecurityScheme> All() => new()
    {
        [Nomad] = Header("X-Nomad-Token", "The secret of an ACL token. It is not used if ACLs are disabled (Acl:Enabled)."),
        [Bearer] = new OpenApiSecurityScheme
        {
            Type = SecuritySchemeType.Http,
            Scheme = "bearer",
            Description = "The secret of an ACL token, in place of X-Nomad-Token.",
        },
        [Control] = Header("X-Emulator-Token", "Required under /_emulator if the setting Control:Token is not empty."),
    };

    public static List<OpenApiSecurityRequirement> OfNomad(OpenApiDocument document) => OneOrNone(document, Nomad, Bearer);

    public static List<OpenApiSecurityRequirement> OfControl(OpenApiDocument document) => OneOrNone(document, Control);

    private static List<OpenApiSecurityRequirement> OneOrNone(OpenApiDocument document, params string[] schemes) =>
        [.. schemes.Select(scheme => new OpenApiSecurityRequirement { [new OpenApiSecuritySchemeReference(scheme, document)] = [] }), []];

    private static OpenApiSecurityScheme Header(string name, string description) =>
        new() { Type = SecuritySchemeType.ApiKey, In = ParameterLocation.Header, Name = name, Description = description };
}
