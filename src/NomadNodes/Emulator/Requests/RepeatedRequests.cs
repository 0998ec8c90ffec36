using Microsoft.AspNetCore.Http;

namespace NomadNodes.Emulator.Requests;

/// <summary>Finds the requests that a service repeats without an effect while nothing changes. This type is thread-safe.</summary>
/// <param name="real">The source of real time.</param>
internal sealed class RepeatedRequests(TimeProvider real)
{
    // This limits the memory for a client that reads many different things while nothing changes.
    private const int MaxRequests = 20_000;

    private readonly Lock _lock = new();
    private readonly Dictionary<string, long> _firstEnds = [];
    // A service that has polled one node goes on to poll the next one, so the endpoint is remembered and not the path.
    private readonly HashSet<Endpoint?> _polled = [];
    private Moment? _moment;
    private TimeSpan? _pollingAfter;
    private bool _isAnyRepeated;
    private bool _isAnyPolled;
    private Repetition _last;

    /// <summary>Sets the real time for which a request must repeat to be a poll, or null if no request becomes one.</summary>
    public void SetPollingAfter(TimeSpan? time)
    {
        lock (_lock)
        {
            _pollingAfter = time;
        }
    }

    public bool IsAnyRepeatedAt(Moment now)
    {
        lock (_lock)
        {
            return _isAnyRepeated && _moment == now;
        }
    }

    /// <summary>Gets whether a request has been a <see cref="Repetition.Poll"/> since the last change.</summary>
    public bool IsAnyPolledAt(Moment now)
    {
        lock (_lock)
        {
            return _isAnyPolled && _moment == now;
        }
    }

    /// <summary>Gets what the last request was, or <see cref="Repetition.None"/> if the cluster has changed since then.</summary>
    public Repetition LastAt(Moment now)
    {
        lock (_lock)
        {
            return _moment == now ? _last : Repetition.None;
        }
    }

    /// <param name="request">The method, the target and the body.</param>
    /// <param name="endpoint">The endpoint that has responded, or null if there is none.</param>
    /// <param name="now">The moment in which the request began and ended.</param>
    public Repetition Add(string request, Endpoint? endpoint, Moment now)
    {
        lock (_lock)
        {
            if (_moment != now)
            {
                _moment = now;
                _isAnyRepeated = false;
                _isAnyPolled = false;
                _firstEnds.Clear();
            }

            if (_firstEnds.Count == MaxRequests)
            {
                _firstEnds.Clear();
            }

            if (_firstEnds.TryAdd(request, real.GetTimestamp()))
            {
                return _last = Repetition.None;
            }

            _isAnyRepeated = true;
            if (real.GetElapsedTime(_firstEnds[request]) >= _pollingAfter)
            {
                _polled.Add(endpoint);
            }

            var isPoll = _polled.Contains(endpoint);
            _isAnyPolled |= isPoll;
            return _last = isPoll ? Repetition.Poll : Repetition.Repeated;
        }
    }

    public void ForgetPolls()
    {
        lock (_lock)
        {
            _polled.Clear();
        }
    }
}

internal enum Repetition
{
    /// <summary>The request is the first of its kind since the last change.</summary>
    None,

    /// <summary>The request is a repetition. The service may poll, or look something up for each item of a list.</summary>
    Repeated,

    /// <summary>The request is a repetition at an endpoint that the service is known to poll.</summary>
    Poll,
}
