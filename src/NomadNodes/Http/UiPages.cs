using Microsoft.AspNetCore.Http;

namespace NomadNodes.Http;

/// <summary>The responses for the paths of Nomad's web interface, which this server does not have.</summary>
internal static class UiPages
{
    private static readonly byte[] DisabledPage = "<html><p>Nomad UI is disabled</p></html>"u8.ToArray();

    /// <summary>Nomad: for every method, the root path redirects to the web interface.</summary>
    internal static Endpoint RootRedirect { get; } = new(context => Redirect.SendAsync(context, "/ui/"), null, "/");

    /// <summary>Nomad: the response to every method if the configuration disables the web interface.</summary>
    internal static Endpoint Disabled { get; } =
        new(context => ResponseWriter.WriteAsync(context, Redirect.Html, DisabledPage), null, "/ui/");
}
