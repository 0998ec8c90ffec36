using System.Security.Cryptography;
using Microsoft.AspNetCore.Http;
using NomadNodes.Events;
using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator.Requests;

/// <summary>Knows which requests of the service under test have not ended, and whether it polls. This type is thread-safe.</summary>
internal sealed class OpenRequests(StateStore store, SimulatedClock clock) : IStatefulService
{
    // This limits the memory for a request that may be repeated.
    private const int LongestTarget = 1024;

    private readonly Lock _lock = new();
    private readonly HashSet<HttpResponse> _streams = [];
    private volatile Task _step = Task.CompletedTask;
    private long _begun;
    private long _ended;
    private long _endedWithoutPolls;
    private volatile int _replacements;

    public long Begun => Volatile.Read(ref _begun);

    public long Ended => Volatile.Read(ref _ended);

    /// <summary>Gets the number of requests that have ended, except for those that are a <see cref="Repetition.Poll"/>.</summary>
    public long EndedWithoutPolls => Volatile.Read(ref _endedWithoutPolls);

    public RepeatedRequests Repeated { get; } = new(clock.Real);

    public SendQueues Queues { get; } = new();

    public Moment Now => new(store.Current.Index, clock.GetTimestamp(), _replacements);

    /// <summary>Gets whether the service has sent the same request twice without an effect since the last change.</summary>
    public bool IsPolling => Repeated.IsAnyRepeatedAt(Now);

    /// <summary>Gets a task that new requests must wait for.</summary>
    public Task Step => _step;

    /// <summary>
    /// Holds new requests during a step. A watcher is answered at the first write of a step, and what the service does next would race
    /// with the other writes of the same moment.
    /// </summary>
    public async Task<T> HoldDuringAsync<T>(Func<Task<T>> step)
    {
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _step = done.Task;
        try
        {
            return await step();
        }
        finally
        {
            done.SetResult();
        }
    }

    /// <summary>What the service has read of the earlier state does not show that it waits for this one.</summary>
    public void OnReplaced(Replacement replacement)
    {
        _replacements++;
        // A reset forgets the polls, because the next test may have another service.
        if (replacement.Kind is ReplacementKind.Reset)
        {
            Repeated.ForgetPolls();
        }
    }

    /// <summary>Counts the streams that have begun.</summary>
    public int CountStreams()
    {
        lock (_lock)
        {
            return _streams.Count(response => response.HasStarted);
        }
    }

    /// <summary>Lists the <see cref="EventStream.WrittenBytes"/> of the streams that have begun. A stream of logs has -1.</summary>
    public long[] MeasureStreams()
    {
        lock (_lock)
        {
            var begun = _streams.Where(response => response.HasStarted);
            return [.. begun.Select(response => response.HttpContext.Features.Get<EventStream>()?.WrittenBytes ?? -1).Order()];
        }
    }

    /// <returns>The moment of the request, or null if the clock runs.</returns>
    public Moment? Begin()
    {
        Interlocked.Increment(ref _begun);
        return clock.Mode is ClockMode.Manual ? Now : null;
    }

    /// <summary>Counts the response of a stream until <see cref="RemoveStream"/>.</summary>
    public void AddStream(HttpResponse response)
    {
        lock (_lock)
        {
            _streams.Add(response);
        }
    }

    public void RemoveStream(HttpResponse response)
    {
        lock (_lock)
        {
            _streams.Remove(response);
        }
    }

    /// <summary>Ends a sleep on the cluster's clock, which has begun like a request.</summary>
    public void EndSleep()
    {
        Interlocked.Increment(ref _endedWithoutPolls);
        Interlocked.Increment(ref _ended);
    }

    /// <param name="begun">The result of <see cref="Begin"/>, or null if a repetition of the request does not mean that it waits.</param>
    public void End(HttpContext context, ClassifiedRequest request, ReadOnlyMemory<byte> body, Moment? begun)
    {
        var hadNoEffect = !request.IsWrite || context.Response.StatusCode >= StatusCodes.Status400BadRequest;
        var repetition = Repetition.None;
        if (hadNoEffect && begun is not null && begun == Now)
        {
            var target = request.Target.AsSpan(0, Math.Min(request.Target.Length, LongestTarget));
            var hash = body.IsEmpty ? "" : Convert.ToHexString(SHA256.HashData(body.Span));
            repetition = Repeated.Add($"{context.Request.Method} {target} {hash}", context.GetEndpoint(), begun);
        }

        if (repetition is not Repetition.Poll)
        {
            Interlocked.Increment(ref _endedWithoutPolls);
        }

        Interlocked.Increment(ref _ended);
    }
}

/// <summary>A state of the cluster at a time of its clock.</summary>
/// <param name="Replacements">Tells states apart that have the same index.</param>
internal sealed record Moment(ulong Index, long Timestamp, int Replacements);
