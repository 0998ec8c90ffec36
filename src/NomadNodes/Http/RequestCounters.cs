using System.Collections.Concurrent;
using Microsoft.AspNetCore.Http;
using NomadNodes.Errors;

namespace NomadNodes.Http;

/// <summary>Counts the requests of a cluster and the unknown paths. This type is thread-safe.</summary>
/// <remarks>A reset keeps the counts, so that a suite can read them at its end.</remarks>
/// <param name="secrets">Removes secrets from the paths.</param>
/// <param name="observer">Learns of each request for a missing feature.</param>
internal sealed class RequestCounters(UrlSecrets secrets, INotImplementedObserver observer)
{
    // The limit prevents clients from filling the memory with random paths.
    private const int MostPaths = 200;
    private const int LongestPath = 200;

    private readonly ConcurrentDictionary<string, long> _unknown = new(StringComparer.Ordinal);
    private long _requests;

    /// <summary>Gets the number of requests to Nomad's API, including failed ones.</summary>
    public long Requests => Volatile.Read(ref _requests);

    /// <summary>
    /// Gets the method and path of requests under /v1 that were not found or not implemented, with the number of requests. Only the first
    /// paths are counted.
    /// </summary>
    public IEnumerable<KeyValuePair<string, long>> Unknown =>
        _unknown.ToArray().OrderByDescending(entry => entry.Value).ThenBy(entry => entry.Key, StringComparer.Ordinal);

    public void Count() => Interlocked.Increment(ref _requests);

    /// <summary>Takes back the count of a request that is about to pass the pipeline again.</summary>
    public void Uncount() => Interlocked.Decrement(ref _requests);

    /// <summary>Counts a request for something that Nomad has and this server lacks, and returns its error.</summary>
    /// <param name="context">The request.</param>
    /// <param name="feature">What is missing, such as <c>CSI volumes</c>.</param>
    /// <param name="query">The parameter that needs the feature, with a question mark, if the path alone does not.</param>
    public ApiError Refuse(HttpContext context, string feature, string query = "")
    {
        CountNotImplemented(context, feature, query);
        return RequestErrors.NotImplemented(feature);
    }

    /// <summary>Counts such a request, whose error has another text.</summary>
    public void CountNotImplemented(HttpContext context, string feature, string query = "")
    {
        CountUnknown(context, query);
        observer.OnNotImplemented(context, feature);
    }

    public void CountUnknown(HttpContext context, string query = "")
    {
        var path = RawTarget.Path(RawTarget.Of(context)).ToString();
        if (!path.StartsWith("/v1/", StringComparison.Ordinal) || path.Length > LongestPath)
        {
            return;
        }

        var key = $"{context.Request.Method} {secrets.Hide(path)}{query}";
        if (_unknown.ContainsKey(key) || _unknown.Count < MostPaths)
        {
            _unknown.AddOrUpdate(key, 1, static (_, count) => count + 1);
        }
    }
}

/// <summary>Learns of a request that a real Nomad would serve and this server cannot, before the client gets its response.</summary>
internal interface INotImplementedObserver
{
    /// <param name="context">The request.</param>
    /// <param name="feature">What is missing, such as <c>CSI volumes</c>.</param>
    void OnNotImplemented(HttpContext context, string feature);
}
