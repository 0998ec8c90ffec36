using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace NomadNodes.Http;

/// <summary>The endpoints of one path by method. Methods are case-sensitive: <c>get</c> is not <c>GET</c>.</summary>
internal sealed class MethodTable
{
    private readonly List<(string Method, Endpoint Endpoint)> _entries = [];
    private Endpoint? _any;

    /// <summary>Gets the cross-origin policy, or null if there is none.</summary>
    internal CrossOrigin? Origins { get; private set; }

    /// <summary>
    /// Gets an endpoint that returns 405 and the methods of the path. It has the metadata of the other endpoints, so that the same checks
    /// apply.
    /// </summary>
    internal Endpoint MethodNotAllowed => new(
        context =>
        {
            context.Response.StatusCode = StatusCodes.Status405MethodNotAllowed;
            context.Response.Headers.Allow = string.Join(", ", _entries.Select(entry => entry.Method).Order(StringComparer.Ordinal));
            return Task.CompletedTask;
        },
        _entries[0].Endpoint.Metadata,
        "405");

    internal Endpoint? Find(string method)
    {
        foreach (var (known, endpoint) in _entries)
        {
            if (known == method)
            {
                return endpoint;
            }
        }
        return _any;
    }

    internal void Add(Endpoint endpoint)
    {
        Origins ??= endpoint.Metadata.GetMetadata<CrossOrigin>();
        var methods = endpoint.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods ?? [];
        if (methods.Count == 0 && Interlocked.Exchange(ref _any, endpoint) is not null)
        {
            throw new InvalidOperationException($"{endpoint.DisplayName}: another endpoint already handles all methods of this path.");
        }

        foreach (var method in methods)
        {
            if (_entries.Exists(entry => entry.Method == method))
            {
                throw new InvalidOperationException($"{endpoint.DisplayName}: another endpoint already handles {method} for this path.");
            }

            _entries.Add((method, endpoint));
        }
    }
}
