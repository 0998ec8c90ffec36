namespace NomadNodes.Testing.Control;

/// <summary>Asks the server what the requests of the service do, with steps that do not advance the clock.</summary>
/// <param name="link">The connection to the server.</param>
/// <param name="isEarlierServer">Whether the server knows only the first four members of a step.</param>
internal sealed class ServerLooks(ServerLink link, bool isEarlierServer)
{
    private static readonly TimeSpan LongestDurationOfAStep = TimeSpan.FromHours(1);

    // A tick can repeat a read, too. A service that polls must be found well before the patience ends its run.
    private TimeSpan PollingAfter => Patience / 3;

    private TimeSpan Patience => link.Patience < LongestDurationOfAStep ? link.Patience : LongestDurationOfAStep;

    public Task<ServiceStep> TakeAsync(CancellationToken cancellationToken)
    {
        var none = TimeSpan.Zero;
        var body = LinkJson.NodeOf(new { By = none, Timeout = none, Pause = none, Silence = none });
        if (!isEarlierServer)
        {
            body[nameof(PollingAfter)] = GoDurationText.Of(PollingAfter);
        }

        return link.PostAsync<ServiceStep>(ServiceStep.Path, body, cancellationToken);
    }
}
