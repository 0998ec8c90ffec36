using Microsoft.AspNetCore.Http;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Emulator;

/// <summary>
/// Responds to a client's request as a server in its condition does. Only the endpoint knows whether the request gets as far as the leader,
/// so it runs in any case. If it asks for a leader that is absent, its response is withheld, and it runs again after the wait.
/// </summary>
internal sealed class ClientCall : ServerCall
{
    /// <summary>Nomad: a request waits this long for a leader.</summary>
    private static readonly TimeSpan LongestHold = TimeSpan.FromSeconds(5);

    private readonly ClientCalls _cluster;
    private readonly HttpContext _context;
    private readonly AppliedFault? _fault;
    private readonly Responder _responder;
    private readonly ulong _index;
    private readonly bool _isRead;
    private TimeSpan _arrival;
    private volatile bool _isDelayed;
    private bool _hasGivenUp;
    private LeaderPhase? _phase;
    private LeaderContact _firstContact = LeaderContact.OfLeader;
    private WithheldResponse? _withheld;

    /// <param name="arrival">The timestamp from which a wait for the leader counts.</param>
    public ClientCall(ClientCalls cluster, HttpContext context, in GoQuery query, AppliedFault? fault, TimeSpan arrival)
    {
        (_cluster, _context, _fault, _arrival) = (cluster, context, fault, arrival);
        _responder = LeaderRoutes.ResponderOf(context.Request.Method, context.Request.Path.Value, query);
        _isRead = LeaderRoutes.IsRead(context.Request.Method, context.Request.Path.Value);
        _isDelayed = fault?.Delay > TimeSpan.Zero;
        _index = _isRead && query.Get("index") is { Length: > 0 } text && GoInt.TryParseUint(text, out var index, out _) ? index : 0;
        if (IsWatch)
        {
            cluster.Watches.Add(this);
        }
    }

    /// <summary>Gets or sets the entry in the journal, or null if there is none.</summary>
    public JournalEntry? Entry { get; set; }

    /// <summary>Gets whether an open watch waits for a change.</summary>
    public bool IsWaiting => _responder is Responder.EventStream || !_context.Response.HasStarted;

    // Without a quorum, the leader commits nothing, so its reads do not change either.
    public override bool ReadsFrozenState =>
        _responder is Responder.OwnCopy or Responder.EventStream || (_isRead && _cluster.Condition.Value.Loss is not null);

    public override bool KnowsLeader => !IsLeaderHidden;

    // Nomad: the query then still counts against the limit.
    public override bool OutlivesClient => _cluster.LimitsConnections;

    private bool IsWatch => _responder is Responder.EventStream || (_index > 0 && _responder is not Responder.Agent);

    private bool IsLeaderHidden => _fault?.Rule is { NoLeader: true, AfterWrite: false };

    private LeaderContact Contact =>
        _cluster.Condition.Value.ContactAt(_cluster.Condition.Now) is var contact && IsLeaderHidden
            ? contact with { IsKnown = false }
            : contact;

    /// <summary>Sends the response, with the effects of the fault rule.</summary>
    public Task RunAsync(RequestDelegate next) => _fault is null ? ServeAsync(next) : RunWithFaultAsync(_fault, next);

    public override ApiError? Forward()
    {
        if (_responder is not Responder.Leader)
        {
            _firstContact = Contact;
            return null;
        }

        if (Failure is not null || IsLeaderHidden || _hasGivenUp)
        {
            return Failure ?? RequestErrors.NoLeader;
        }

        _phase ??= _cluster.Condition.Phase;
        if (_phase is LeaderPhase.Absent || (_phase is LeaderPhase.Alone && !_isRead))
        {
            _withheld ??= new WithheldResponse(_context);
        }

        return _phase switch
        {
            LeaderPhase.Absent => RequestErrors.NoLeader,
            LeaderPhase.Unreachable => ConditionErrors.LeaderUnreachable(_cluster.Servers.AddressOfEndedLeader()),
            _ => null,
        };
    }

    // Nomad: the health report has the leader's error inside its JSON.
    public override ApiError Relay(ApiError error) =>
        error.Status == StatusCodes.Status500InternalServerError
        && _phase is LeaderPhase.Serving
        && Failure is null
        && _cluster.Condition.Value.IsFollower
        && _context.Request.Path.Value is not LeaderRoutes.Health
            ? error with { Text = ConditionErrors.Forwarded + error.Text }
            : error;

    // Nomad: a blocking query that ends without a change reports the contact at its start.
    public override LeaderContact ContactFor(ulong index) =>
        _responder is not Responder.OwnCopy ? LeaderContact.OfLeader : index > _index ? Contact : _firstContact;

    /// <summary>Closes the connection of an open watch without a response.</summary>
    public void Close(string? reason)
    {
        Entry?.Condition = reason;
        Entry?.RecordNoResponse();
        _context.Abort();
        EndWait(failure: null);
    }

    /// <summary>Fails an open watch if it waits on the leader.</summary>
    public void FailIfForwarded(string reason)
    {
        if (_responder is Responder.Leader && !_isDelayed && !_context.Response.HasStarted)
        {
            Entry?.Condition = reason;
            EndWait(ConditionErrors.LeaderEnded);
        }
    }

    private async Task RunWithFaultAsync(AppliedFault fault, RequestDelegate next)
    {
        try
        {
            await FaultResponse.SendAsync(_context, fault, Entry, _ =>
            {
                if (_isDelayed)
                {
                    (_isDelayed, _arrival) = (false, _cluster.Condition.Now);
                }

                return ServeAsync(next);
            });
        }
        finally
        {
            Leave();
        }
    }

    private async Task ServeAsync(RequestDelegate next)
    {
        Current = this;
        try
        {
            // Go's and .NET's clients repeat a read whose connection was closed. A real leader that has ended does not take it either.
            if (IsWatch && _responder is not Responder.Leader && _cluster.Condition.Value.IsDownAt(_cluster.Condition.Now))
            {
                Close(Entry?.Condition);
                return;
            }

            var body = HttpMethods.IsGet(_context.Request.Method) ? null : await BufferedBody.ReadAsync(_context.Request, Entry);
            var index = _cluster.Store.Current.Index;
            await next(_context);
            if (_withheld is not null)
            {
                await (_phase is LeaderPhase.Alone ? LoseLeadershipAsync(_withheld, index) : HoldAsync(_withheld, body, next));
            }
        }
        finally
        {
            Leave();
        }
    }

    private async Task HoldAsync(WithheldResponse response, BufferedBody? body, RequestDelegate next)
    {
        await response.DiscardAsync();
        // A write is applied even if its client has left.
        _hasGivenUp = !await WaitForLeaderAsync(_arrival + LongestHold, _isRead ? _context.RequestAborted : default);
        _phase = _hasGivenUp ? null : LeaderPhase.Serving;
        body?.Rewind();
        _cluster.Counters.Uncount();
        await next(_context);
    }

    /// <summary>Nomad: the write is in the log of the leader, and takes effect when the quorum returns.</summary>
    /// <param name="index">The cluster's index before the request.</param>
    private async Task LoseLeadershipAsync(WithheldResponse response, ulong index)
    {
        var hasWritten = _context.Response.StatusCode == StatusCodes.Status200OK && _cluster.Store.Current.Index != index;
        if (!hasWritten || _cluster.Condition.Value.Loss is not { } loss || await WaitForLeaderAsync(loss.Noticed, _context.RequestAborted))
        {
            await response.SendAsync();
            return;
        }

        await response.DiscardAsync();
        ResponseWriter.Prepare(_context.Response);
        await ResponseWriter.WriteErrorAsync(_context, ConditionErrors.LeadershipLost);
    }

    private Task<bool> WaitForLeaderAsync(TimeSpan until, CancellationToken gone) => _cluster.Held.WaitForLeaderAsync(until, gone);

    private void Leave()
    {
        if (IsWatch)
        {
            _cluster.Watches.Remove(this);
        }
    }
}
