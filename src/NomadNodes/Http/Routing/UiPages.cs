using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;

namespace NomadNodes.Http;

/// <summary>The responses for the paths of Nomad's web interface, which this server does not have.</summary>
internal static class UiPages
{
    private static readonly byte[] DisabledPage = "<html><p>Nomad UI is disabled</p></html>"u8.ToArray();

    /// <summary>Nomad: these are the responses to every method if the configuration disables the web interface.</summary>
    public static void MapUiPages(this RouteGroupBuilder root)
    {
        root.Map("/", () => Response.Custom(static context => Redirect.SendAsync(context, "/ui/")));
        root.Map("/ui/{page}", () => Response.Custom(static context => ResponseWriter.WriteAsync(context, Redirect.Html, DisabledPage)));
    }
}
