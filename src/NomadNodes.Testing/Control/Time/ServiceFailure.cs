using NomadNodes.Model;
using NomadNodes.Testing.Records;

namespace NomadNodes.Testing.Control;

/// <summary>Reports a service that has failed, with the last requests that have not succeeded. It does not choose a cause.</summary>
internal static class ServiceFailure
{
    private const string ReportMark = "NomadNodes.Report";
    private const int MaxShown = 5;

    public static async Task<NomadAssertionException> ReportAsync(ServerLink link, Exception failure, CancellationToken stop) =>
        new(await AddRequestsAsync(link, $"The service has failed: {failure.Message}", stop), failure);

    /// <summary>
    /// Keeps the token, and whether a task was cancelled, because a test can expect them. A service's own type of cancellation is only the
    /// inner exception.
    /// </summary>
    public static async Task<Exception> ReportCancellationAsync(ServerLink link, OperationCanceledException cause, CancellationToken stop)
    {
        var message = await AddRequestsAsync(link, $"The service was cancelled: {cause.Message}", stop);
        var report = cause is TaskCanceledException
            ? new TaskCanceledException(message, cause, cause.CancellationToken)
            : new OperationCanceledException(message, cause, cause.CancellationToken);
        report.Data[ReportMark] = true;
        return report;
    }

    /// <summary>Gets whether the fixture has created an exception, so that its inner one is the service's.</summary>
    public static bool IsReport(Exception error) => error is NomadAssertionException || error.Data.Contains(ReportMark);

    private static async Task<string> AddRequestsAsync(ServerLink link, string message, CancellationToken stop)
    {
        message = link.AddReachedLimitsTo(message);
        try
        {
            var (requests, dropped) = await link.GetAsync<Journal>("/_emulator/requests", stop);
            var (reads, writes) = (requests.Where(IsRead), requests.Where(request => !IsRead(request)));
            var kept = dropped > 0 ? $", and has kept the last {requests.Count}" : "";
            return string.Join(Environment.NewLine, [
                message,
                $"The journal has recorded {CountText.Of(requests.Count + dropped, "request")} in all{kept}.",
                .. List("Writes that failed or have no response", [.. writes.Where(write => write.Status is null or 0 or >= 400)]),
                .. List("Reads that got an error", [.. reads.Where(read => read.Status >= 400)]),
                .. List("Reads without a response", [.. reads.Where(read => read.Status is null or 0)])]);
        }
        catch (Exception error) when (error is NomadControlException or ObjectDisposedException)
        {
            // The journal is off, or the server has ended.
            return message;
        }
    }

    private static string[] List(string title, RecordedRequest[] requests) => requests is [] ? [] :
    [
        requests.Length > MaxShown ? $"{title} (the last {MaxShown} of {requests.Length}):" : $"{title}:",
        .. requests.TakeLast(MaxShown).Select(request => $"  request {request}{(IsRead(request) ? "" : EffectOf(request))}"),
    ];

    private static string EffectOf(RecordedRequest write) =>
        write.Accepted ? WriteEffectText.TookEffect : ", and it has not taken effect so far";

    private static bool IsRead(RecordedRequest request) =>
        request is { Method: "GET" or "HEAD" } or { Path: "/v1/search" or "/v1/search/fuzzy" or "/v1/jobs/statuses" };

    private sealed record Journal(IReadOnlyList<RecordedRequest> Requests, int Dropped);
}
