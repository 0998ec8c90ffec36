using System.Globalization;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Http;
using NomadNodes.Emulator.Journal;
using NomadNodes.Emulator.Requests;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Sweeps;

/// <summary>What the requests have in common that a sweep counts together.</summary>
/// <param name="Kind">GET, WATCH, WRITE or DELETE, or POINT for a point that a fake declares.</param>
/// <param name="Route">The route, or the name of the declared point.</param>
internal readonly record struct RequestShape(string Kind, string Route)
{
    public const string Declared = "POINT";

    public bool IsDeclared => Kind == Declared;

    public bool IsEventStream => ToString() == RunName.EventStream;

    /// <summary>Returns null for a request that is no point, because the API does not have its path or its method.</summary>
    public static RequestShape? Of(string method, ClassifiedRequest request)
    {
        var kind = method switch
        {
            _ when request.AsksToWait => RequestSelector.Watch,
            "GET" or "HEAD" => HttpMethods.Get,
            "PUT" or "POST" => RequestSelector.Write,
            "DELETE" => HttpMethods.Delete,
            _ => null,
        };
        return kind is null || request.Route.Length == 0 ? null : new RequestShape(kind, request.Route);
    }

    public override string ToString() => $"{Kind} {Route}";
}

/// <summary>The nth request of a shape.</summary>
internal sealed record SweepPoint(RequestShape Shape, int Nth)
{
    public override string ToString() => $"{Shape}#{Nth}";
}

/// <summary>One failure at one point. Its name is like <c>WRITE /v1/node/:id/drain#1:lost</c>.</summary>
internal sealed partial record PlannedRun(SweepPoint Point, SweepFailure Failure)
{
    /// <summary>Reads the name of a run. Returns null after an error.</summary>
    /// <param name="place">The member or option with the name.</param>
    public static PlannedRun? Parse(string name, string place, RouteNames routes, List<string> errors)
    {
        var match = Name().Match(name);
        var nth = match.Success ? int.Parse(match.Groups["nth"].Value, CultureInfo.InvariantCulture) : 0;
        if (nth is < 1 or > RunName.MaxDepth)
        {
            errors.Add($"{place}: '{name}' is not the name of a run. Use a form such as WRITE /v1/node/:id/drain#1:lost: "
                + $"GET, WATCH, WRITE or DELETE, a route, a number from 1 to {RunName.MaxDepth}, and a failure.");
            return null;
        }

        var shape = new RequestShape(match.Groups["kind"].Value, match.Groups["route"].Value);
        if (!shape.IsDeclared && routes.ErrorFor(place, shape.Route) is { } unknown)
        {
            errors.Add(unknown);
            return null;
        }

        var failure = SweepFailure.Parse(match.Groups["failure"].Value, place, errors);
        if (failure is { BreaksStream: true } && !shape.IsEventStream)
        {
            errors.Add($"{place}: {failure.Name} applies only to {RunName.EventStream}.");
            return null;
        }

        if (failure is not null && shape.IsDeclared && !failure.AppliesTo(shape, isWrite: true))
        {
            errors.Add($"{place}: a declared point gets only {SweepFailure.CrashAfter}.");
            return null;
        }

        return failure is null ? null : new PlannedRun(new SweepPoint(shape, nth), failure);
    }

    public override string ToString() => $"{Point}:{Failure.Name}";

    [GeneratedRegex(
        @"\A(?:(?<kind>GET|WATCH|WRITE|DELETE) (?<route>[^ #]+)|(?<kind>POINT) (?<route>[^#]+))#(?<nth>[0-9]{1,6}):(?<failure>.+)\z")]
    private static partial Regex Name();
}
