using System.Text.Json;
using Microsoft.AspNetCore.Http;
using NomadNodes.Emulator.Binding;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Journal;

/// <summary>Parses the parameters of the endpoints that read the journal.</summary>
internal sealed class RequestsQuery
{
    // For these parameters, an empty text is valid: it stands for the whole body or for an empty value.
    private static readonly string[] Emptiable = ["pointer", "equals"];
    private const int MaxWatchers = 1_000_000;
    private static readonly TimeSpan DefaultWait = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan LongestWait = TimeSpan.FromHours(1);

    private readonly ControlQuery _query;
    private readonly SelectorCheck _check;
    private readonly List<string> _errors;

    private RequestsQuery(IQueryCollection query, SelectorCheck check, List<string> errors)
    {
        _query = new ControlQuery(query, errors, Emptiable);
        _check = check;
        _errors = errors;
    }

    private bool AllowsEmulatorPaths { get; init; }

    /// <summary>Parses the filter. If there are errors, the result must not be used.</summary>
    /// <param name="isList">Whether the requests are only listed. An empty list is the right result for an emulator path.</param>
    public static JournalQuery Read(IQueryCollection query, SelectorCheck check, List<string> errors, bool isList = false) =>
        new RequestsQuery(query, check, errors) { AllowsEmulatorPaths = isList }.ReadFilters();

    /// <summary>Parses the filter, the number of requests to wait for and the timeout.</summary>
    /// <param name="query">The parameters.</param>
    /// <param name="check">Finds conditions that no request meets.</param>
    /// <param name="most">The maximum number of requests.</param>
    /// <param name="errors">Receives the validation errors.</param>
    public static (JournalQuery Query, int Count, TimeSpan Timeout) ReadWait(
        IQueryCollection query, SelectorCheck check, int most, List<string> errors)
    {
        var reader = new RequestsQuery(query, check, errors);
        return (reader.ReadFilters(), reader.ReadCount(most), reader.ReadTimeout());
    }

    /// <summary>Parses the filter and the exact number of requests, which is null for at least one.</summary>
    public static (JournalQuery Query, long? Count) ReadCheck(IQueryCollection query, SelectorCheck check, List<string> errors)
    {
        var reader = new RequestsQuery(query, check, errors);
        return (reader.ReadFilters(), reader._query.Number("count", 0, int.MaxValue));
    }

    /// <summary>Reads which watchers are waited for, how many and how long.</summary>
    public static (PathPattern? Path, int Count, TimeSpan Timeout) ReadWatchers(
        IQueryCollection query, SelectorCheck check, List<string> errors)
    {
        var reader = new RequestsQuery(query, check, errors);
        return (reader.ReadPath(), reader.ReadCount(MaxWatchers), reader.ReadTimeout());
    }

    private JournalQuery ReadFilters()
    {
        Report(SelectorCheck.OfMethod("method", _query.Text("method")));
        Report(_check.OfRoute("route", _query.Text("route")));
        Report(_check.OfToken("token", _query.Text("token")));
        var pointer = _query.Text("pointer");
        if (pointer is null && _query.Text("equals") is not null)
        {
            _errors.Add("equals: needs a pointer. Add pointer=/Some/Field.");
        }

        return new JournalQuery
        {
            Method = _query.Text("method"),
            Path = ReadPath(),
            Route = _query.Text("route"),
            Query = ReadConditions("query", """{"index": "*"}"""),
            Headers = ReadConditions("headers", """{"User-Agent": "*"}"""),
            Status = (int?)_query.Number("status", 0, 599),
            Token = _query.Text("token"),
            After = _query.Number("after", 0, long.MaxValue) ?? 0,
            IsPending = ReadPending(),
            Pointer = pointer is null
                ? null
                : JsonPointer.Parse(pointer)
                    ?? Reject<JsonPointer>(
                        $"pointer: '{pointer}' is not a valid JSON pointer. Use a form such as /Node/ID or /Nodes/0/Name."),
            Value = _query.Text("equals"),
        };
    }

    private IReadOnlyList<NamedCondition> ReadConditions(string name, string example)
    {
        try
        {
            var conditions =
                _query.Text(name) is { } json ? JsonSerializer.Deserialize<Dictionary<string, string?>>(json, ControlJson.Options) : null;
            _errors.AddRange(NamedCondition.ErrorsOf(conditions, name));
            return NamedCondition.ListOf(conditions);
        }
        catch (JsonException)
        {
            _errors.Add($"{name}: is not a JSON object of strings. Use a form such as {example}: * is any value, and null is absent.");
            return [];
        }
    }

    private PathPattern? ReadPath()
    {
        if (_query.Text("path") is not { } path)
        {
            return null;
        }

        if (SelectorCheck.OfPathForm("path", path) is { } error)
        {
            return Reject<PathPattern>(error);
        }

        var pattern = new PathPattern(path);
        if (!EmulatorPaths.Contains(path))
        {
            Report(_check.OfWildcards("path", pattern));
        }
        else if (!AllowsEmulatorPaths)
        {
            Report($"path: '{path}' is not a path of Nomad's API. Only requests to Nomad's API are recorded, such as /v1/nodes.");
        }

        return pattern;
    }

    private bool? ReadPending()
    {
        if (_query.Text("pending") is not { } text)
        {
            return null;
        }

        if (bool.TryParse(text, out var pending))
        {
            return pending;
        }

        _errors.Add($"pending: '{text}' is not true or false.");
        return null;
    }

    private int ReadCount(int most) => (int)(_query.Number("count", 1, most) ?? 1);

    private TimeSpan ReadTimeout() => _query.Duration("timeout", LongestWait) ?? DefaultWait;

    private void Report(string? error)
    {
        if (error is not null)
        {
            _errors.Add(error);
        }
    }

    private T? Reject<T>(string error)
        where T : class
    {
        _errors.Add(error);
        return null;
    }
}
