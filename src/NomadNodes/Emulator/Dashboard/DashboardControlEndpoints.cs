using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace NomadNodes.Emulator.Dashboard;

/// <summary>The endpoints for the files of the dashboard.</summary>
internal static class DashboardControlEndpoints
{
    public static void MapDashboard(this RouteGroupBuilder control)
    {
        var ui = control.MapGroup("/ui").WithMetadata(new DashboardEndpoint());
        ui.MapGet("", () => Find("index.html"));
        ui.MapGet("/{file}", Find);
    }

    private static IResult Find(string file) => DashboardFile.Find(file) ?? TypedResults.NotFound();
}

/// <summary>Marks the dashboard's files. They contain no data, so only the setting Control:Access applies to them.</summary>
internal sealed class DashboardEndpoint;
