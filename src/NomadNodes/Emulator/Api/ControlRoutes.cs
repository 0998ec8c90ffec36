using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Emulator.Allocations;
using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.Clock;
using NomadNodes.Emulator.Clusters;
using NomadNodes.Emulator.Clutter;
using NomadNodes.Emulator.Conditions;
using NomadNodes.Emulator.Dashboard;
using NomadNodes.Emulator.Explanations;
using NomadNodes.Emulator.Faults;
using NomadNodes.Emulator.Feed;
using NomadNodes.Emulator.History;
using NomadNodes.Emulator.Journal;
using NomadNodes.Emulator.Nodes;
using NomadNodes.Emulator.Pages;
using NomadNodes.Emulator.Rehearsals;
using NomadNodes.Emulator.Replacements;
using NomadNodes.Emulator.Seeding;
using NomadNodes.Emulator.Steps;
using NomadNodes.Emulator.Sweeps;
using NomadNodes.Emulator.Warnings;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Api;

/// <summary>Maps the control API under /_emulator, which tests use and which a real server does not have.</summary>
internal static class ControlRoutes
{
    public static void MapControl(this IEndpointRouteBuilder app)
    {
        var control = app.MapGroup(ControlApi.Prefix).WithTags("Control").WithMetadata(new ControlEndpoint())
            .RejectMisplacedParameters()
            .RejectMalformedArguments();
        control.MapServerStatus();
        control.MapReset();
        control.MapState();
        control.MapSnapshots();
        control.MapNodeAgents();
        control.MapFleet();
        control.MapClutter();
        control.MapClock();
        control.MapStep();
        control.MapSleep();
        control.MapHistory();
        control.MapHistoryChecks();
        control.MapWarnings();
        control.MapExplanation();
        control.MapRestart();
        control.MapClients();
        control.MapPlacements();
        control.MapFaults();
        control.MapCondition();
        control.MapSweep();
        control.MapRequests();
        control.MapRequestChecks();
        control.MapWatchers();
        control.MapInterrupt();
        control.MapClusters();
        control.MapFeed();
        control.MapDrains();
        control.MapRehearsals();
        control.MapSpelling();
        control.MapSeeds();
        control.MapDocumentation();
        control.MapDashboard();
    }
}
