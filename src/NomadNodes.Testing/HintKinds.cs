namespace NomadNodes.Testing;

/// <summary>The kinds of the likely mistakes that <see cref="NomadServer.Warnings"/> reports.</summary>
public static class HintKinds
{
    /// <summary>The service closes blocking queries again and again, long before their wait. Its timeout is too short.</summary>
    public const string AbandonedQuery = "abandoned-query";

    /// <summary>The service reads the first page of a list repeatedly, and never the next.</summary>
    public const string UnreadPage = "unread-page";

    /// <summary>A stale read of the service has returned a state from before its own write.</summary>
    public const string StaleOwnWrite = "stale-own-write";

    /// <summary>The service has cancelled a drain without <c>MarkEligible</c>, and the node is still ineligible.</summary>
    public const string LeftIneligible = "left-ineligible";

    /// <summary>The service sends the drain of a draining node again and again, and so postpones its deadline.</summary>
    public const string DeadlineMoved = "deadline-moved";

    /// <summary>The service has purged a node whose machine still runs. On a real cluster, the node registers again.</summary>
    public const string PurgedWhileAlive = "purged-while-alive";

    /// <summary>A machine was ended after a forced or expired drain, while its tasks still stopped.</summary>
    public const string EndedWhileStopping = "ended-while-stopping";

    /// <summary>
    /// The result depends on a setting that the test has not stated: <see cref="NomadServerOptions.Edition"/> or
    /// <see cref="NomadServerOptions.MaxConnectionsPerClient"/>.
    /// </summary>
    public const string UnstatedSetting = "unstated-setting";

    /// <summary>A request has got status 501, because NomadNodes lacks its feature. A <see cref="FaultRule"/> can respond to it.</summary>
    public const string NotImplemented = "not-implemented";
}
