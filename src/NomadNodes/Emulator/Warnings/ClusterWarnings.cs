using Microsoft.Extensions.Logging;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Emulator;

/// <summary>The warnings of a cluster, for the time that its history covers. This type is thread-safe.</summary>
/// <param name="ofServer">Also receives each warning. It is never cleared.</param>
internal sealed partial class ClusterWarnings(
    WarningList ofServer, ClusterName cluster, [ClusterTime] TimeProvider clock, ILogger<ClusterWarnings> log) : IStatefulService
{
    private volatile WarningList _list = new();

    /// <inheritdoc cref="WarningList.Dropped"/>
    public long Dropped => _list.Dropped;

    /// <inheritdoc cref="WarningList.Read"/>
    public IReadOnlyList<Warning> Read() => _list.Read();

    public void Clear() => _list = new WarningList();

    /// <summary>Records a mistake.</summary>
    /// <param name="kind">One of <see cref="WarningKind"/>.</param>
    /// <param name="subject">A short text. Mistakes with the same kind and subject are one warning.</param>
    /// <param name="state">The argument of <paramref name="describe"/>.</param>
    /// <param name="describe">Runs only for a mistake that is not listed yet.</param>
    /// <param name="count">The number of requests that have shown the mistake since the last call.</param>
    public void Report<TState>(string kind, string subject, TState state, Func<TState, Mistake> describe, int count = 1)
    {
        var list = _list;
        var (isInCluster, isInServer) = (list.TryCount(kind, subject, count), ofServer.TryCount(kind, subject, count));
        if (isInCluster && isInServer)
        {
            return;
        }

        var (seen, request, advice) = describe(state);
        var text = PrintableText.Escape(request is null ? $"{seen} {advice}" : $"{seen} First request: {request}. {advice}");
        var warning = new Warning(kind, count, text, request, clock.GetUtcNow());
        var withCluster = cluster.Value.Length == 0 ? text : $"In the cluster {cluster.Value}: {text}";
        if (!isInServer)
        {
            ofServer.Add(subject, warning with { Text = withCluster });
        }

        if (!isInCluster && list.Add(subject, warning))
        {
            LogWarning(log, kind, withCluster);
        }
    }

    public object? SaveFor(ReplacementKind kind) => kind is ReplacementKind.Restart ? _list : null;

    /// <summary>Like the history, the warnings begin again only with a reset.</summary>
    public void OnReplaced(Replacement replacement)
    {
        if (replacement.Kind is ReplacementKind.Reset)
        {
            Clear();
        }
        else if (replacement.Saved.Find<WarningList>() is { } earlier)
        {
            _list = earlier;
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Kind}: {Text}")]
    private static partial void LogWarning(ILogger logger, string kind, string text);
}

/// <summary>The parts of the text of a warning. None of them may contain a secret.</summary>
/// <param name="Seen">Sentences that say what was seen.</param>
/// <param name="Request">The method and the target of the request that showed it, or null.</param>
/// <param name="Advice">Sentences that say what to do instead.</param>
internal sealed record Mistake(string Seen, string? Request, string Advice);
