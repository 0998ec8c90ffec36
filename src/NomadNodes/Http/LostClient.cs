using Microsoft.AspNetCore.Http;

namespace NomadNodes.Http;

/// <summary>
/// Ends a request whose client has reset the connection within the body. The read fails before RequestAborted is set, but the journal and
/// all other later steps ask only that token.
/// </summary>
internal static class LostClient
{
    /// <summary>Returns when RequestAborted is set. Without the abort, Kestrel would try to read the rest, and log an error.</summary>
    public static async Task AbortAsync(HttpContext context)
    {
        var aborted = context.RequestAborted;
        context.Abort();
        // Kestrel cancels the token on another thread.
        await Task.Delay(Timeout.Infinite, aborted).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }
}
