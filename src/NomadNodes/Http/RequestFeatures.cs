using Microsoft.AspNetCore.Http;
using NomadNodes.Errors;

namespace NomadNodes.Http;

/// <summary>The feature of a request whose body is recorded.</summary>
internal interface IBodyRecorder
{
    /// <param name="body">The body, which must not change afterwards.</param>
    void Take(ReadOnlyMemory<byte> body);
}

/// <summary>The feature of a request whose errors have another form than Nomad's plain text.</summary>
/// <param name="Of">Creates the whole response.</param>
internal sealed record ErrorForm(Func<ApiError, IResult> Of);

/// <summary>The feature of a request whose wait follows a manual clock.</summary>
/// <param name="Timestamp">The time of its arrival on that clock.</param>
internal sealed record Arrival(long Timestamp);

internal static class UnseenRequests
{
    /// <summary>Gets whether the client asked to be left out of the journal, as the handles of a test do.</summary>
    public static bool IsUnseen(this HttpRequest request) => request.Headers.ContainsKey("X-Emulator-Unseen");
}
