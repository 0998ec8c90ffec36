using Microsoft.AspNetCore.Http;
using NomadNodes.Emulator.Journal;
using NomadNodes.Emulator.Requests;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Emulator.Warnings;

/// <summary>Warns of parameters that Nomad ignores on the paths of nodes and node pools.</summary>
internal sealed class ParameterWarnings(ClusterWarnings warnings, UrlSecrets secrets) : IDetector
{
    // Nomad's own client sends its options with every request, also where they have no effect.
    private static readonly string[] Common =
    [
        "index", "wait", "stale", "filter", "prefix", "per_page", "next_token", "reverse", "namespace", "region", "pretty",
        "idempotency_token",
    ];

    private static readonly string[] OfNodeList = [.. Common, "resources", "os"];
    private static readonly string[] OfPoolJobs = [.. Common, "meta"];

    public static string[] KnownOn(NodePath path) =>
        path switch { NodePath.NodeList => OfNodeList, NodePath.PoolJobs => OfPoolJobs, _ => Common };

    public void OnArrived(HttpContext context, ClassifiedRequest request)
    {
        if (RawTarget.Query(request.Target) is not ['?', .. var query] || NodePaths.Of(request.Target) is var path && path is NodePath.None)
        {
            return;
        }

        var known = KnownOn(path);
        if (HasOnly(known, query))
        {
            return;
        }

        var names = GoQuery.Parse(request.Target).Pairs.Select(pair => pair.Name).Where(name => !IsKnown(known, name));
        foreach (var name in names.Distinct().Take(WarningList.MaxOfKind).Select(name => RequestText.Of(name, secrets)))
        {
            warnings.Report(WarningKind.IgnoredParameter, name, (context, secrets, name, path, known), static seen => new Mistake(
                $"Nomad ignores the parameter '{seen.name}'.",
                RequestText.Of(seen.context, seen.secrets),
                Advise(seen.name, seen.path, seen.known)));
        }
    }

    /// <summary>Rules out nearly all requests without an allocation.</summary>
    private static bool HasOnly(string[] known, ReadOnlySpan<char> query)
    {
        foreach (var range in query.Split('&'))
        {
            var pair = query[range];
            if (!IsKnown(known, pair.IndexOf('=') is var end and >= 0 ? pair[..end] : pair))
            {
                return false;
            }
        }

        return true;
    }

    private static bool IsKnown(string[] known, ReadOnlySpan<char> name)
    {
        foreach (var one in known)
        {
            if (name.SequenceEqual(one))
            {
                return true;
            }
        }

        // Browsers' libraries add the underscore to get past caches.
        return name is "" or "_";
    }

    private static string Advise(string name, NodePath path, string[] known)
    {
        var word = string.Concat(name.Where(char.IsAsciiLetterOrDigit)).ToUpperInvariant();
        var meant = word switch
        {
            "LIMIT" or "PAGESIZE" => "per_page",
            "PAGE" or "PAGETOKEN" or "CURSOR" or "OFFSET" => "next_token",
            "TIMEOUT" or "WAITTIME" => "wait",
            "WAITINDEX" or "MININDEX" => "index",
            _ => null,
        };
        if (path is NodePath.NodeList && FieldOf(word) is { } field)
        {
            return $"Select nodes with a filter: filter={field} == \"…\".";
        }

        if (path is NodePath.Drain && word is "ENABLE" or "DISABLE" or "DRAIN" or "DEADLINE" or "FORCE")
        {
            return "Send a body with DrainSpec: an object with the Deadline starts a drain, and null with MarkEligible cancels it.";
        }

        return (meant ?? Suggestion.Nearest(name, known)) is { } nearest
            ? $"{Suggestion.Question} {nearest}?"
            : $"Leave it out, or use one of {string.Join(", ", known)}.";
    }

    private static string? FieldOf(string word) => word switch
    {
        "STATUS" => nameof(Node.Status),
        "NAME" => nameof(Node.Name),
        "DC" or "DATACENTER" => nameof(Node.Datacenter),
        "CLASS" or "NODECLASS" => nameof(Node.NodeClass),
        "POOL" or "NODEPOOL" => nameof(Node.NodePool),
        "ELIGIBILITY" or "SCHEDULINGELIGIBILITY" => nameof(Node.SchedulingEligibility),
        _ => null,
    };
}
