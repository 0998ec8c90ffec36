using Microsoft.AspNetCore.Http;
using NomadNodes.Emulator.Faults;
using NomadNodes.Emulator.Journal;
using NomadNodes.Emulator.Requests;
using NomadNodes.Errors;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator.Conditions;

/// <summary>What the endpoint of a client's request sees of the server's condition. <see cref="ClientCalls"/> runs the request.</summary>
internal sealed class ClientCall(
    HttpContext context, ClassifiedRequest request, AppliedFault? fault, CurrentCondition condition, ServerSet servers, bool outlivesClient)
    : ServerCall
{
    private volatile bool _isDelayed = fault?.Delay > TimeSpan.Zero;
    private bool _hasGivenUp;
    private LeaderContact _firstContact = LeaderContact.OfLeader;

    public HttpContext Context => context;

    public ClassifiedRequest Request => request;

    public AppliedFault? Fault => fault;

    /// <summary>Gets or sets the timestamp from which a wait for the leader counts.</summary>
    public required TimeSpan Arrival { get; set; }

    /// <summary>Gets whether the delays of the fault rule follow the cluster's clock.</summary>
    public required bool IsDelayedOnClock { get; init; }

    /// <summary>Gets the entry in the journal, or null if there is none.</summary>
    public required JournalEntry? Entry { get; init; }

    /// <summary>Gets the phase in which the request has asked for the leader, or null if it has not.</summary>
    public LeaderPhase? Phase { get; private set; }

    /// <summary>Gets the response of a request that must wait for a leader, or null.</summary>
    public WithheldResponse? Withheld { get; private set; }

    /// <summary>Gets the turn of a request that continues after a delay or a wait for a leader, or null.</summary>
    public RequestTurn? Turn { get; private set; }

    /// <summary>Gets whether an open watch waits for a change.</summary>
    public bool IsWaiting => request.Responder is Responder.EventStream || !context.Response.HasStarted;

    /// <summary>Gets whether the request has waited as a blocking query.</summary>
    public bool HasBlocked { get; private set; }

    /// <summary>Gets the time whose phase the request meets. On a scaled clock, an election can be over before the endpoint runs.</summary>
    public TimeSpan ServedAt =>
        condition.Value.Election is { } election && context.Features.Get<ElectionAtRequest>() is not null ? election.Start : condition.Now;

    public override StateView View =>
        request.Responder is Responder.OwnCopy or Responder.EventStream ? StateView.OwnCopy
        : request.IsRead ? StateView.Committed
        : StateView.Newest;

    public override bool IsBehind => View is StateView.OwnCopy ? condition.Value.IsBehind : condition.Value.Loss is not null;

    public override bool KnowsLeader => !IsLeaderHidden;

    // Nomad: the query then still counts against the limit of connections.
    public override bool OutlivesClient => outlivesClient;

    /// <summary>Gets whether the client has left. The request has then ended for the journal, even if the server still waits.</summary>
    public bool IsAbandoned => context.RequestAborted.IsCancellationRequested;

    private bool IsLeaderHidden => fault?.Rule is { NoLeader: true, AfterWrite: false };

    private LeaderContact Contact =>
        condition.Value.ContactAt(condition.Now) is var contact && IsLeaderHidden ? contact with { IsKnown = false } : contact;

    public override ApiError? Forward()
    {
        if (request.Responder is not Responder.Leader)
        {
            _firstContact = Contact;
            return null;
        }

        if (Failure is null && IsLeaderHidden)
        {
            fault!.Confirm();
        }

        if (Failure is not null || IsLeaderHidden || _hasGivenUp)
        {
            return Failure ?? RequestErrors.NoLeader;
        }

        Phase ??= condition.Value.PhaseAt(ServedAt);
        if (Phase is LeaderPhase.Absent || (Phase is LeaderPhase.Alone && !request.IsRead))
        {
            Withheld ??= new WithheldResponse(context);
        }

        return Phase switch
        {
            LeaderPhase.Absent => RequestErrors.NoLeader,
            LeaderPhase.Unreachable => ConditionErrors.LeaderUnreachable(servers.AddressOfEndedLeader()),
            _ => null,
        };
    }

    // Nomad: the health report has the leader's error inside its JSON.
    public override ApiError Relay(ApiError error) =>
        error.Status == StatusCodes.Status500InternalServerError
        && Phase is LeaderPhase.Serving
        && Failure is null
        && condition.Value.IsFollower
        && !request.IsHealthCheck
            ? error with { Text = ConditionErrors.Forwarded + error.Text }
            : error;

    // Nomad: a blocking query that ends without a change reports the contact at its start.
    public override LeaderContact ContactFor(ulong index) =>
        request.Responder is not Responder.OwnCopy ? LeaderContact.OfLeader : index > request.Index ? Contact : _firstContact;

    // A reset can put other IDs at the same index. A watcher skips an unchanged index, but begins again after a lower one.
    public override ulong ReportedIndexFor(ulong index) => IsReleased && index == request.Index && index > 1 ? index - 1 : index;

    /// <summary>Lets a request that a fault rule has delayed arrive at the server.</summary>
    public void EndDelay()
    {
        if (_isDelayed)
        {
            (_isDelayed, Arrival) = (false, condition.Now);
            context.Features.Set<ElectionAtRequest>(null);
        }
    }

    /// <summary>Decides what the endpoint finds when it runs again.</summary>
    public void EndHold(HoldEnd release)
    {
        _hasGivenUp = !release.HasLeader;
        Phase = release.HasLeader ? LeaderPhase.Serving : null;
        TakeTurn(release.Turn);
    }

    /// <summary>Keeps a turn until the request blocks or its response begins. The clock does not wait for a slow client.</summary>
    public void TakeTurn(RequestTurn turn)
    {
        Turn = turn;
        context.Response.OnStarting(() =>
        {
            turn.Dispose();
            return Task.CompletedTask;
        });
    }

    public override void BeginWait(Waiter waiter)
    {
        base.BeginWait(waiter);
        HasBlocked = true;
        Turn?.Dispose();
    }

    /// <summary>Gets whether the server has closed the connection.</summary>
    public bool IsClosed { get; private set; }

    /// <summary>Closes the connection of an open watch without a response.</summary>
    public void Close(string? reason)
    {
        RecordCondition(reason);
        Entry?.RecordNoResponse();
        IsClosed = true;
        context.Abort();
        EndWait(failure: null);
    }

    /// <summary>Fails an open watch if it waits on the leader.</summary>
    public void FailIfForwarded(string reason)
    {
        if (request.Responder is Responder.Leader && !_isDelayed && !context.Response.HasStarted)
        {
            RecordCondition(reason);
            EndWait(ConditionErrors.LeaderEnded);
        }
    }

    private void RecordCondition(string? reason)
    {
        if (!IsAbandoned)
        {
            Entry?.Condition = reason;
        }
    }
}

/// <summary>The feature of a request at which a fault rule has begun an election.</summary>
internal sealed class ElectionAtRequest;
