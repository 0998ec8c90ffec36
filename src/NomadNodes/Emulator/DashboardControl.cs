using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Settings;

namespace NomadNodes.Emulator;

/// <summary>The endpoints for the files of the dashboard.</summary>
internal static class DashboardControl
{
    public const string Address = ControlApi.Prefix + "/ui/";

    public static void MapDashboard(this RouteGroupBuilder control)
    {
        var ui = control.MapGroup("/ui").WithMetadata(new DashboardEndpoint());
        ui.MapGet("", (DashboardSource dashboard) => Find("index.html", dashboard));
        ui.MapGet("/{file}", Find);
    }

    private static IResult Find(string file, DashboardSource dashboard) => dashboard.FindFile?.Invoke(file) ?? TypedResults.NotFound();
}

/// <summary>The files of the dashboard. Only the program has them.</summary>
/// <param name="FindFile">Returns the response for a file, or null if the file does not exist. It is null without a dashboard.</param>
internal sealed record DashboardSource(Func<string, IResult?>? FindFile)
{
    public bool IsAvailable(ControlSettings settings) => FindFile is not null && settings.Access is not ControlAccess.Off;
}

/// <summary>Marks the dashboard's files. They contain no data, so only the setting Control:Access applies to them.</summary>
internal sealed class DashboardEndpoint;
