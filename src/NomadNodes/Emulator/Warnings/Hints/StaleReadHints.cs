using System.Runtime.CompilerServices;
using Microsoft.AspNetCore.Http;
using NomadNodes.Emulator.Journal;
using NomadNodes.Emulator.Requests;
using NomadNodes.Http;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Emulator.Warnings;

/// <summary>
/// Finds clients that change an object, get its earlier state from a server that is behind, and do not read it again. A client can send its
/// next request before the last one has ended here, so reads are ordered by their arrival.
/// </summary>
internal sealed class StaleReadHints(ClusterWarnings warnings, StateStore store, CurrentMode mode, UrlSecrets secrets)
    : IDetector, IStatefulService
{
    private const int MaxKept = 1000;

    private readonly Lock _lock = new();

    // What the requests in progress have changed.
    private readonly ConditionalWeakTable<WriteCause, List<WrittenObject>> _changes = [];

    // The newest writes while the server was behind, oldest first.
    private readonly List<OwnWrite> _writes = [];
    private readonly List<StaleRead> _reads = [];
    private volatile bool _hasUndecidedReads;

    public void OnWritten(WriteRecord write)
    {
        if (store.Frozen.OwnCopyIndex is not null && write.Request is { IsOfClient: true } request)
        {
            _changes.GetOrCreateValue(request).AddRange(WrittenObject.AllOf(write));
        }
    }

    public void OnArrived(HttpContext context, ClassifiedRequest request)
    {
        var copyIndex = store.Frozen.OwnCopyIndex;
        if ((copyIndex is null && !_hasUndecidedReads) || !HttpMethods.IsGet(context.Request.Method))
        {
            return;
        }

        var (client, path, query) = (ClientOf(context), WrittenObject.PathOf(request), GoQuery.Parse(request.Target));
        bool Shows(OwnWrite write) => write.Client == client && write.Object.IsShownBy(path, query, mode.ApiVersion);
        // The watch of another list can belong to another part of the service.
        bool Rereads(OwnWrite write) => Shows(write) && (!request.IsWatch || path == write.Object.Path);
        bool ShowsPart(OwnWrite write) => write.Client == client && write.Object.HasPart(path, request.Route, query);
        lock (_lock)
        {
            if (request.IsWatch || request.Responder is Responder.Leader)
            {
                // A client that goes on to a blocking query compares indexes, so it gets the change.
                Withdraw(read => read.Path == path ? Shows(read.Missed) || ShowsPart(read.Missed) : Rereads(read.Missed));
            }
            else if (_writes.FindLast(write => write.Index > copyIndex && (Shows(write) || ShowsPart(write))) is { } missed)
            {
                var read = new StaleRead(path, missed, isOfPart: !Shows(missed));
                Keep(_reads, read);
                _hasUndecidedReads = true;
                context.Features.Set(read);
            }
        }
    }

    public void OnEnded(ClientExchange exchange)
    {
        if (exchange.Request.Responder is Responder.OwnCopy && exchange.Context.Features.Get<StaleRead>() is { } read)
        {
            Judge(read, exchange);
        }
        else if (store.Frozen.OwnCopyIndex is { } copyIndex
            && exchange is { Request.IsWrite: true, End: RequestEnd.Answered, ResponseIndex: { } index }
            && exchange.Context.Response.StatusCode is StatusCodes.Status200OK or StatusCodes.Status204NoContent
            && index > copyIndex)
        {
            Remember(exchange, index);
        }
    }

    public void OnCleared()
    {
        lock (_lock)
        {
            _reads.Clear();
        }
    }

    public void OnReplaced(Replacement replacement)
    {
        lock (_lock)
        {
            _writes.Clear();
            _reads.Clear();
        }
    }

    /// <summary>Gets a hash of the token.</summary>
    private static int ClientOf(HttpContext context) => HashCode.Combine(RequestToken.Of(context.Request));

    private static void Keep<T>(List<T> list, T item)
    {
        if (list.Count == MaxKept)
        {
            list.RemoveAt(0);
        }

        list.Add(item);
    }

    private void Remember(ClientExchange exchange, ulong index)
    {
        List<WrittenObject> changed =
            store.WriteContext.Cause is { } cause && _changes.TryGetValue(cause, out var saved) ? [.. saved] : [];
        // A write to the path of a list has changed only the object in its body.
        if (exchange.Request.Route is not ("/v1/jobs" or "/v1/node/pools"))
        {
            changed.Add(WrittenObject.Of(exchange));
        }

        var (client, request) = (ClientOf(exchange.Context), RequestText.Of(exchange.Context, secrets));
        lock (_lock)
        {
            foreach (var one in changed)
            {
                Keep(_writes, new OwnWrite(client, one, request, index));
                foreach (var read in _reads.Where(read => read.Missed.Client == client))
                {
                    read.WasActedOn |= read.Missed.Object.Path == one.Path || one.Lists.Contains(read.Path);
                }
            }
        }
    }

    private void Judge(StaleRead read, ClientExchange exchange)
    {
        // An empty part of a new object, such as the allocations of a job, can be up to date. A 404 cannot.
        var status = exchange.Context.Response.StatusCode;
        var isOld = exchange.End is RequestEnd.Answered
            && (status is StatusCodes.Status404NotFound || (status is StatusCodes.Status200OK && !read.IsOfPart));
        lock (_lock)
        {
            if (!_reads.Remove(read) || !isOld)
            {
                return;
            }

            if (_reads.Find(one => one.Hint is not null && one.Path == read.Path && one.Missed.Client == read.Missed.Client) is { } first)
            {
                first.Hint!.CountAgain();
                return;
            }

            var mistake = new Mistake(
                $"A read with stale got a state from before the service's own write {read.Missed.Request} at index {read.Missed.Index}.",
                RequestText.Of(exchange.Context, secrets),
                "After a write, read without stale, or block until X-Nomad-Index has reached the index of the write.");
            read.Hint = warnings.ReportProvisionally(HintKind.StaleOwnWrite, mistake);
            _reads.Add(read);
        }
    }

    private void Withdraw(Func<StaleRead, bool> isRepeated)
    {
        foreach (var read in _reads.FindAll(read => !read.WasActedOn && isRepeated(read)))
        {
            read.Hint?.Withdraw();
            _reads.Remove(read);
        }

        _hasUndecidedReads = _reads.Exists(read => !read.WasActedOn);
    }

    private sealed record OwnWrite(int Client, WrittenObject Object, string Request, ulong Index);

    /// <summary>A read with stale that has arrived after a write which the server's copy lacks.</summary>
    private sealed class StaleRead(string path, OwnWrite missed, bool isOfPart)
    {
        public string Path => path;

        public OwnWrite Missed => missed;

        public bool IsOfPart => isOfPart;

        /// <summary>Gets or sets the hint, which is null until the response.</summary>
        public ProvisionalHint? Hint { get; set; }

        /// <summary>Gets or sets whether the client has changed what it has read since then. A further read comes too late.</summary>
        public bool WasActedOn { get; set; }
    }
}
