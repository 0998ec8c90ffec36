using System.Collections.Concurrent;
using System.Net;

namespace NomadNodes.Testing.Control;

/// <summary>Checks the warnings and hints of each cluster of a run, unless the test has done that. This type is thread-safe.</summary>
internal sealed class SweptWarnings
{
    private const string Advice = "To allow a warning or a hint in a sweep, end the test with Warnings.ShouldBeEmptyAsync(allow: […]).";

    private readonly ConcurrentDictionary<ServerLink, bool> _done = [];

    /// <summary>Gets the first failed check, or null. It is not thrown, because a disposal must not hide the test's exception.</summary>
    public Exception? Failure { get; private set; }

    public void Skip(ServerLink cluster) => _done.TryAdd(cluster, true);

    public async Task CheckAsync(ServerLink cluster, CancellationToken cancellationToken)
    {
        if (cluster.IsEnded || !_done.TryAdd(cluster, true))
        {
            return;
        }

        try
        {
            await cluster.CheckAsync("/_emulator/warnings/check", cancellationToken);
        }
        catch (NomadAssertionException error)
        {
            Failure ??= new NomadAssertionException($"{error.Message.TrimEnd()}{Environment.NewLine}{Advice}");
        }
        catch (NomadControlException error) when (error.StatusCode is null or HttpStatusCode.NotFound)
        {
            // The test has removed the cluster by its name, or has restarted the server.
        }
    }
}
