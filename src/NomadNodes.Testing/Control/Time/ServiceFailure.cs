using NomadNodes.Model;
using NomadNodes.Testing.Handles;
using NomadNodes.Testing.Records;

namespace NomadNodes.Testing.Control;

/// <summary>Reports a service that has failed, with the requests that may be the cause.</summary>
internal static class ServiceFailure
{
    // The real time in which the server notices a closed connection, also on a busy machine.
    private static readonly TimeSpan TimeToNotice = TimeSpan.FromSeconds(1);

    /// <summary>Creates the exception for a service that has failed.</summary>
    public static async Task<NomadAssertionException> ReportAsync(
        ServerLink link, Exception failure, CancellationToken cancellationToken) =>
        new($"The service has failed: {failure.Message}{await DescribeRequestsAsync(link, failure, cancellationToken)}", failure);

    private static async Task<string> DescribeRequestsAsync(ServerLink link, Exception failure, CancellationToken cancellationToken)
    {
        var journal = new RequestsHandle(link);
        IReadOnlyList<RecordedRequest> requests;
        try
        {
            requests = await journal.ListAsync(null, cancellationToken);
        }
        catch (NomadControlException)
        {
            // The journal is off. The failure of the service is reported without the request.
            return "";
        }

        var failed = requests.LastOrDefault(request => request.Status is 0 or >= 400 && !IsReadThatTheServiceClosed(request));
        var closed = FindClosedRead(requests, failed);
        // A service can throw at its timeout before the server has noticed the closed connection.
        if (closed is null && IsTimeout(failure) && requests.Any(request => request.Status is null))
        {
            closed = FindClosedRead(await WaitForClosingAsync(journal, requests, cancellationToken), failed);
        }

        var closedLine = closed is null ? "" : $"{Environment.NewLine}It stopped waiting for the request {closed}";
        if (failed is null)
        {
            return closedLine;
        }

        var opening = failed == requests[^1] ? "It gave up after the request" : "The last request that failed was";
        var effect = failed.Accepted ? WriteEffectText.TookEffect : "";
        return $"{closedLine}{Environment.NewLine}{opening} {failed}{effect}";
    }

    /// <summary>Waits for one more request to end without a response. Returns all such requests, or none if the wait fails.</summary>
    private static async Task<IReadOnlyList<RecordedRequest>> WaitForClosingAsync(
        RequestsHandle journal, IReadOnlyList<RecordedRequest> known, CancellationToken cancellationToken)
    {
        try
        {
            var count = known.Count(request => request.Status is 0) + 1;
            return await journal.WaitForAsync(new RequestFilter { Status = 0 }, count, TimeToNotice, cancellationToken);
        }
        catch (Exception error) when (error is NomadTimeoutException or NomadControlException)
        {
            // The open requests are not the cause.
            return [];
        }
    }

    // The ends decide which failure is the last, because a blocking query can fail long after later requests have begun.
    private static RecordedRequest? FindClosedRead(IReadOnlyList<RecordedRequest> requests, RecordedRequest? failed) =>
        requests.LastOrDefault(request => IsReadThatTheServiceClosed(request) && !HasEndedBefore(request, failed));

    private static bool HasEndedBefore(RecordedRequest request, RecordedRequest? other) =>
        request.Time + request.Duration < other?.Time + other?.Duration;

    // Such a read has timed out, or the service has closed it after another failure. Job statuses can also be watched with POST.
    private static bool IsReadThatTheServiceClosed(RecordedRequest request) =>
        request is { Status: 0, Fault: "", Condition: "" } and ({ Method: "GET" } or { Route: "/v1/jobs/statuses" });

    private static bool IsTimeout(Exception failure) =>
        failure is OperationCanceledException or TimeoutException || (failure.InnerException is { } cause && IsTimeout(cause));
}
