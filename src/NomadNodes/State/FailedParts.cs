using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;

namespace NomadNodes.State;

/// <summary>
/// The parts of a cluster that have missed a change because of an unexpected exception. The writer and the other parts go on. Health
/// reports them until a reset, with which every part begins again. This type is thread-safe.
/// </summary>
internal sealed partial class FailedParts(ILogger<FailedParts> log) : IStatefulService
{
    private readonly ConcurrentDictionary<object, string> _reasons = new(ReferenceEqualityComparer.Instance);

    public IEnumerable<string> Reasons => _reasons.Values.Order(StringComparer.Ordinal);

    /// <summary>Gets why a part has failed, or null if it has not.</summary>
    public string? ReasonOf(object part) => _reasons.GetValueOrDefault(part);

    /// <summary>Passes a change to a part, and records its exception.</summary>
    public void Notify<TPart, TChange>(TPart part, TChange change, Action<TPart, TChange> notify)
        where TPart : class
    {
        try
        {
            notify(part, change);
        }
        catch (Exception error)
        {
            var name = part.GetType().Name;
            // A part that has missed one change can fail at each later one.
            if (_reasons.TryAdd(part, $"{name} has failed and missed a change: {error.Message} Reset the cluster. The log has details."))
            {
                LogFailed(log, error, name);
            }
        }
    }

    public void OnReplaced(Replacement replacement)
    {
        if (replacement.Kind is ReplacementKind.Reset)
        {
            _reasons.Clear();
        }
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "{Part} has failed and missed a change")]
    private static partial void LogFailed(ILogger logger, Exception error, string part);
}
