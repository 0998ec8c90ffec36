using Microsoft.Extensions.Logging;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Emulator.Warnings;

/// <summary>The warnings and hints of a cluster, for the time that its history covers. This type is thread-safe.</summary>
/// <param name="ofServer">Also receives each of them. It is never cleared.</param>
internal sealed partial class ClusterWarnings(
    WarningLists ofServer, ClusterName cluster, [ClusterTime] TimeProvider clock, ILogger<ClusterWarnings> log) : IStatefulService
{
    private volatile WarningLists _lists = WarningLists.Create();

    public WarningList Warnings => _lists.Warnings;

    public WarningList Hints => _lists.Hints;

    public void Clear() => _lists = WarningLists.Create();

    /// <summary>Records a mistake.</summary>
    /// <param name="kind">One of <see cref="WarningKind"/> or <see cref="HintKind"/>.</param>
    /// <param name="subject">A short text. Mistakes with the same kind and subject are one warning.</param>
    /// <param name="state">The argument of <paramref name="describe"/>.</param>
    /// <param name="describe">Runs only for a mistake that is not listed yet.</param>
    /// <param name="count">The number of requests that have shown the mistake since the last call.</param>
    public void Report<TState>(string kind, string subject, TState state, Func<TState, Mistake> describe, int count = 1)
    {
        var list = _lists.Of(kind);
        var isInCluster = list.TryCount(kind, subject, count);
        var isInServer = ofServer.Of(kind).TryCount(kind, subject, count);
        if (isInCluster && isInServer)
        {
            return;
        }

        var warning = Create(kind, count, describe(state));
        var withCluster = WithCluster(warning);
        if (!isInServer)
        {
            ofServer.Of(kind).Add(subject, withCluster);
        }

        var isFirstOfKind = !isInCluster && list.Add(subject, warning);
        if (isFirstOfKind && WarningKind.All.Contains(kind))
        {
            LogWarning(log, kind, withCluster.Text);
        }
    }

    /// <summary>Records a hint that the detector withdraws if the client makes up for the mistake.</summary>
    /// <param name="kind">One of <see cref="HintKind"/>.</param>
    /// <param name="count">The number of requests that have shown the mistake.</param>
    public ProvisionalHint ReportProvisionally(string kind, Mistake mistake, int count = 1)
    {
        var hint = new ProvisionalHint(count);
        var warning = Create(kind, count, mistake);
        _lists.Hints.Add(hint, warning);
        ofServer.Hints.Add(hint, WithCluster(warning));
        return hint;
    }

    public object? SaveFor(ReplacementKind kind) => kind is ReplacementKind.Restart ? _lists : null;

    /// <summary>Clears the warnings at a reset. Like the history, they stay after any other replacement of the state.</summary>
    public void OnReplaced(Replacement replacement)
    {
        if (replacement.Kind is ReplacementKind.Reset)
        {
            Clear();
        }
        else if (replacement.Saved.Find<WarningLists>() is { } earlier)
        {
            _lists = earlier;
        }
    }

    private Warning Create(string kind, int count, Mistake mistake)
    {
        var (seen, request, advice) = mistake;
        var text = PrintableText.Escape(request is null ? $"{seen} {advice}" : $"{seen} First request: {request}. {advice}");
        return new Warning(kind, count, text, request, clock.GetUtcNow());
    }

    private Warning WithCluster(Warning warning) =>
        cluster.Value.Length == 0 ? warning : warning with { Text = $"In the cluster {cluster.Value}: {warning.Text}" };

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Kind}: {Text}")]
    private static partial void LogWarning(ILogger logger, string kind, string text);
}

/// <summary>The parts of the text of a warning. None of them may contain a secret.</summary>
/// <param name="Seen">Sentences that say what was seen.</param>
/// <param name="Request">The method and the target of the request that showed it, or null.</param>
/// <param name="Advice">Sentences that say what to do instead.</param>
internal sealed record Mistake(string Seen, string? Request, string Advice);
