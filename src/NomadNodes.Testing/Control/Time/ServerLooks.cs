namespace NomadNodes.Testing.Control;

/// <summary>Asks the server what the requests of the service do, with steps that do not advance the clock.</summary>
internal sealed class ServerLooks(ServerLink link)
{
    private static readonly TimeSpan LongestDurationOfAStep = TimeSpan.FromHours(1);

    private bool _hasLooked;

    // A tick can repeat a read, too. A service that polls must be found well before the patience ends its run.
    private TimeSpan PollingAfter => Patience / 3;

    private TimeSpan Patience => link.Patience < LongestDurationOfAStep ? link.Patience : LongestDurationOfAStep;

    /// <summary>Takes a look. Until <see cref="EndAsync"/>, the server ends delays in real time only during a hold.</summary>
    public Task<ServiceStep> TakeAsync()
    {
        _hasLooked = true;
        // A hold around a delayed request keeps the clock from ever reaching the end of the delay.
        return SendAsync(nextWithin: link.Clock.Holds.Places is [] ? Patience : TimeSpan.Zero);
    }

    /// <summary>Tells the server that the run is over.</summary>
    public async Task EndAsync()
    {
        if (!_hasLooked)
        {
            return;
        }

        try
        {
            await SendAsync(nextWithin: TimeSpan.Zero);
        }
        catch (Exception error) when (error is NomadControlException or NomadTimeoutException or ObjectDisposedException)
        {
            // The server is gone, or its clock runs. The run has its own result.
        }
    }

    // A look does not wait. If it were cancelled, the server could complete it after the end of the run.
    private Task<ServiceStep> SendAsync(TimeSpan nextWithin)
    {
        var none = TimeSpan.Zero;
        var body = LinkJson.NodeOf(new { By = none, Timeout = none, Pause = none, Silence = none, PollingAfter, NextWithin = nextWithin });
        return link.PostAsync<ServiceStep>(ServiceStep.Path, body, CancellationToken.None);
    }
}
