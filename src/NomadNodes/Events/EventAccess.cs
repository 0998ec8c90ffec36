using NomadNodes.Authentication;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Events;

/// <summary>
/// Authorizes an event stream before each line, because permissions can change and tokens expire. If nothing has changed, this requires one
/// comparison. This type is not thread-safe.
/// </summary>
/// <param name="callers">Authenticates the client.</param>
/// <param name="request">The topics, the namespace and the token.</param>
/// <param name="namespaces">All namespaces that exist when the stream begins.</param>
internal sealed class EventAccess(Callers callers, EventStreamRequest request, IReadOnlyList<string> namespaces)
{
    private object? _version;
    private Caller? _caller;

    /// <summary>Gets whether the token of the client has expired.</summary>
    public bool HasExpired => callers.Identify(request.Token).Error == AclErrors.TokenExpired;

    /// <summary>
    /// Gets whether the stream may continue. Nomad: the client needs the permission for every topic of the request. A client without a
    /// token is checked only once.
    /// </summary>
    public bool IsAuthorized()
    {
        if (!callers.IsEnabled || (_version is not null && _caller is { IsAnonymous: true }))
        {
            return true;
        }

        var version = callers.Version;
        if (ReferenceEquals(version, _version) && _caller?.Token?.ExpirationTime.IsZero == true)
        {
            return true;
        }

        _version = null;
        if (!callers.Resolve(request.Token).Succeeded(out _caller, out _))
        {
            return false;
        }

        foreach (var topic in request.Topics.Topics)
        {
            if (!Allows(_caller.Permissions, topic))
            {
                return false;
            }
        }

        _version = version;
        return true;
    }

    /// <summary>Gets whether a client that follows all namespaces may see an event.</summary>
    public bool CanSee(ClusterEvent one) =>
        !callers.IsEnabled || _caller?.Permissions.Allow(Permission.Namespace(one.Namespace, NamespaceCapability.ReadJob)) == true;

    private bool Allows(Permissions permissions, string topic) => topic switch
    {
        EventTopic.Node => permissions.Allow(Permission.NodeRead),
        EventTopic.Deployment or EventTopic.Evaluation or EventTopic.Allocation or EventTopic.Job or EventTopic.Service
            or EventTopic.CSIPlugin =>
            AllowsNamespace(permissions, NamespaceCapability.ReadJob),
        "HostVolume" => AllowsNamespace(permissions, NamespaceCapability.HostVolumeRead),
        "CSIVolume" => AllowsNamespace(permissions, NamespaceCapability.CsiReadVolume),
        "Operator" => permissions.Allow(Permission.OperatorRead),
        _ => permissions.IsManagement,
    };

    /// <summary>Nomad: events of all namespaces require the permission in each namespace.</summary>
    private bool AllowsNamespace(Permissions permissions, NamespaceCapability capability) => request.Namespace == Permission.AllNamespaces
        ? namespaces.All(ns => permissions.Allow(Permission.Namespace(ns, capability)))
        : permissions.Allow(Permission.Namespace(request.Namespace, capability));
}
