using NomadNodes.Settings;

namespace NomadNodes.Testing.Tests.Support;

internal static class TlsOptions
{
    public static NomadServerOptions UseTls(this NomadServerOptions options, TlsSettings tls)
    {
        options.Adjust = settings => settings with { Http = settings.Http with { Tls = tls } };
        return options;
    }
}
