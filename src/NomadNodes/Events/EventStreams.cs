using NomadNodes.Authentication;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Events;

/// <summary>Opens event streams.</summary>
internal sealed class EventStreams(StateStore store, Callers callers, CurrentMode mode, IHeartbeatClock heartbeats)
{
    /// <summary>Gets the error with which an older version refuses a stream, or null if the stream begins.</summary>
    public ApiError? RefusalOf(EventStreamRequest request)
    {
        var version = mode.ApiVersion;
        if (!version.Has(VersionRules.StreamWithoutPermissionIsRefused))
        {
            return null;
        }

        if (!request.IsRegionKnown)
        {
            return RegionErrors.NoPath;
        }

        if (!callers.Resolve(request.Token).Succeeded(out var caller, out var error))
        {
            return error;
        }

        if (AccessOf(request).IsAuthorized()
            && !(caller.Node is not null && version.Has(VersionRules.StreamRefusesNodeSecret))
            && !(caller.IsAnonymous && version.Has(VersionRules.StreamNeedsToken)))
        {
            return null;
        }

        return version.Has(VersionRules.StreamRefusalIsServerErrorDeclaredAsJson)
            ? AclErrors.PermissionDenied with { Status = 500 }
            : AclErrors.PermissionDenied;
    }

    /// <summary>Opens a stream. Nomad: a stream without the permission stays open and sends no events.</summary>
    /// <param name="request">The events to send.</param>
    /// <param name="cutOff">Closes the connection of a client that no longer reads. It is called at most once, from any thread.</param>
    public EventStream Open(EventStreamRequest request, Action cutOff)
    {
        var (access, version) = (AccessOf(request), mode.ApiVersion);
        if (!request.IsRegionKnown || !access.IsAuthorized())
        {
            return new EventStream(store.Events.Follow(request.Index, cutOff, StreamSelector.None), filter: null, access, version);
        }

        var filter = new EventFilter(request.Topics, request.Namespace, access.CanSee, version);
        var follower = store.Events.Follow(request.Index, cutOff, new StreamSelector(filter, callers.IsEnabled));
        return new EventStream(follower, filter, access, version)
        {
            Heartbeats = heartbeats.Repeat(FollowerPulse.HeartbeatInterval, follower.Beat),
            HasLinuxJson = mode.Value.Version.HasLinuxJson,
        };
    }

    private EventAccess AccessOf(EventStreamRequest request) =>
        new(callers, request, [.. Tables.RecordsOf(store.Current.Namespaces).Select(ns => ns.Name)]);
}

/// <summary>Times the empty lines that a stream sends in addition to those in real time.</summary>
internal interface IHeartbeatClock
{
    /// <summary>Gets the number of lines that have become due.</summary>
    long Count { get; }

    /// <summary>Calls an action at an interval until the result is disposed. Returns null if only real time counts.</summary>
    IDisposable? Repeat(TimeSpan interval, Action beat);
}

/// <summary>The parameters of an event stream.</summary>
/// <param name="IsRegionKnown">Whether the region is valid. Nomad: a stream for another region stays open and sends no events.</param>
/// <param name="Index">The index to begin with, or 0 for the oldest event in memory.</param>
/// <param name="Topics">The topics and keys to send.</param>
/// <param name="Namespace">The name of a namespace, or <c>*</c> for all namespaces.</param>
/// <param name="Token">The secret of the caller's token, or an empty string.</param>
internal sealed record EventStreamRequest(bool IsRegionKnown, ulong Index, TopicSelection Topics, string Namespace, string Token = "");
