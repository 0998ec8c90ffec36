namespace NomadNodes.Emulator.Journal;

/// <summary>
/// A summary of the requests that the journal has dropped. It can only rule them out: a check has no result while one of them may match.
/// Its size is bounded, because it merges requests and forgets what differs between them. This type is not thread-safe.
/// </summary>
internal sealed class DroppedRequests
{
    private const int MaxPaths = 2000;
    private const int MaxGroups = MaxPaths + 200;

    private readonly Dictionary<(string Method, string Path, string Token, int? Status), DroppedGroup> _groups = [];

    public long Count { get; private set; }

    /// <summary>Gets or sets whether some were dropped because of the size of the requests, and not because of their number.</summary>
    public bool IsDueToSize { get; set; }

    public void Add(JournalEntry entry)
    {
        Count++;
        var (request, status) = (entry.Request, entry.Status);
        var path = request.Path.Length == request.Target.Length ? request.Target : request.Path.ToString();
        var key = (request.Method, path, request.Token, status);
        // When there is no room, requests share a group with those of the same section of the API, and finally with all others.
        if (!_groups.TryGetValue(key, out var group) && _groups.Count >= MaxPaths)
        {
            key = (request.Method, SectionOf(request.Path), "", null);
            if (!_groups.TryGetValue(key, out group) && _groups.Count >= MaxGroups)
            {
                key = ("", "", "", null);
                _groups.TryGetValue(key, out group);
            }
        }

        (group ?? (_groups[key] = new DroppedGroup(request, status))).Add(entry, status);
    }

    /// <summary>Describes dropped requests that may match, or returns null if none can.</summary>
    public string? FindPossible(JournalQuery query) => _groups.Values.FirstOrDefault(group => group.MayMatch(query))?.Describe();

    /// <summary>Gets the first two segments of a path, such as /v1/node/.</summary>
    private static string SectionOf(ReadOnlySpan<char> path) =>
        path.ToString().Split('/', 4) is [_, var version, var section, _] ? $"/{version}/{section}/" : "/";

    /// <summary>One request as an example, and what differs in the others.</summary>
    private sealed class DroppedGroup(ArrivedRequest example, int? exampleStatus)
    {
        private readonly Differences _parameters = new(StringComparer.Ordinal);
        private readonly Differences _headers = new(StringComparer.OrdinalIgnoreCase);
        private ArrivedRequest? _previous;
        private int _commonPath = example.Path.Length;
        private bool _pathDiffers;
        private bool _methodDiffers;
        private bool _tokenDiffers;
        private bool _statusDiffers;
        private bool _hasBody;
        private long _last;

        public void Add(JournalEntry entry, int? status)
        {
            var request = entry.Request;
            _last = entry.Sequence;
            _commonPath = Math.Min(_commonPath, request.Path.CommonPrefixLength(example.Path));
            _pathDiffers |= !request.Path.SequenceEqual(example.Path);
            _methodDiffers |= request.Method != example.Method;
            _tokenDiffers |= request.Token != example.Token;
            // A request without a response can get any status later.
            _statusDiffers |= status is null || status != exampleStatus;
            _hasBody |= entry.Body is not null || request.AnnouncesBody;
            _parameters.IsUnknown |= request.IsCut;
            // Finding the differences is slow, and holds the lock of the journal. A repeated request has no new ones.
            var previous = _previous ?? example;
            if (!request.Query.SequenceEqual(example.Query) && !request.Query.SequenceEqual(previous.Query))
            {
                _parameters.Add(example.Parameters, request.Parameters);
            }

            if (!HaveSameHeaders(example, request) && !HaveSameHeaders(previous, request))
            {
                _headers.Add(example.HeaderValues, request.HeaderValues);
            }

            _previous = request;
        }

        public bool MayMatch(JournalQuery query) =>
            _last > query.After
            && (_methodDiffers || query.HasMethod(example) || (query.SelectsWatches && (_pathDiffers || _parameters.Includes("index"))))
            && (_tokenDiffers || query.HasToken(example))
            && (_pathDiffers ? query.MayHavePath(example.Path[.._commonPath]) : query.HasPath(example))
            && (_statusDiffers || (query.IsPending is not true && (query.Status ?? exampleStatus) == exampleStatus))
            && (_hasBody || query.Pointer is null)
            && query.Query.All(condition => _parameters.MayHold(condition, example.Parameter(condition.Name)))
            && query.Headers.All(condition => _headers.MayHold(condition, example.Header(condition.Name)));

        public string Describe() =>
            $"{(_methodDiffers ? "requests to" : example.Method)} {example.Path[.._commonPath]}{(_pathDiffers ? "*" : "")}";

        private static bool HaveSameHeaders(ArrivedRequest one, ArrivedRequest other)
        {
            var isSame = one.Headers.Length == other.Headers.Length;
            for (var i = 0; isSame && i < one.Headers.Length; i++)
            {
                isSame = one.Headers[i].Key == other.Headers[i].Key && one.Headers[i].Value == other.Headers[i].Value;
            }

            return isSame;
        }
    }

    /// <summary>The parameters or headers that differ from those of the example.</summary>
    private sealed class Differences(StringComparer comparer)
    {
        private const int MaxNames = 32;

        // The value is whether all requests have the name.
        private Dictionary<string, bool>? _names;

        /// <summary>Gets or sets whether any name can differ.</summary>
        public bool IsUnknown { get; set; }

        public void Add(IEnumerable<(string Name, string Value)> example, IEnumerable<(string Name, string Value)> other)
        {
            if (IsUnknown)
            {
                return;
            }

            var (expected, found) = (ByName(example), ByName(other));
            var names = expected.Concat(found).Select(values => values.Key);
            foreach (var name in names.Where(name => !expected[name].SequenceEqual(found[name])))
            {
                _names ??= new Dictionary<string, bool>(comparer);
                _names[name] = _names.GetValueOrDefault(name, true) && expected.Contains(name) && found.Contains(name);
            }

            if (_names?.Count > MaxNames)
            {
                (IsUnknown, _names) = (true, null);
            }
        }

        public bool Includes(string name) => IsUnknown || _names?.ContainsKey(name) is true;

        public bool MayHold(NamedCondition condition, List<string> example) =>
            IsUnknown
            || (_names?.TryGetValue(condition.Name, out var isAlwaysPresent) is true
                ? condition.Value is not null || !isAlwaysPresent
                : condition.Judge(example) is not false);

        private ILookup<string, string> ByName(IEnumerable<(string Name, string Value)> pairs) =>
            pairs.ToLookup(pair => pair.Name, pair => pair.Value, comparer);
    }
}
