using Microsoft.Extensions.Logging;

namespace NomadNodes.Http;

/// <summary>Logs the first refusal of each kind.</summary>
internal sealed partial class RefusalLog(RefusalList refusals, ILoggerFactory logs)
{
    private readonly ILogger _log = logs.CreateLogger("http");

    public void Report(Refusal refusal)
    {
        if (refusals.Add(refusal))
        {
            LogRefusal(_log, refusal.Text);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Refusal} Further cases of this kind are not logged.")]
    private static partial void LogRefusal(ILogger logger, string refusal);
}
