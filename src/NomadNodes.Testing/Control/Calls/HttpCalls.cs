using System.Diagnostics;

namespace NomadNodes.Testing.Control;

/// <summary>Hears the requests of <see cref="HttpClient"/>, from their begin until the headers of their response.</summary>
internal static class HttpCalls
{
    // The successors of these events come only with an activity.
    private const string RequestEvent = "System.Net.Http.Request";

    // This one also follows a failure and a cancellation.
    private const string ResponseEvent = "System.Net.Http.Response";

    public static void Listen(DiagnosticListener source)
    {
        if (source.Name == "HttpHandlerDiagnosticListener")
        {
            source.Subscribe(
                new Observer<KeyValuePair<string, object?>>(Hear),
                name => name is RequestEvent or ResponseEvent && ServiceThreads.CallsOfThisFlow is not null);
        }
    }

    private static void Hear(KeyValuePair<string, object?> raised)
    {
        if (ServiceThreads.CallsOfThisFlow is not { } calls || raised.Read("LoggingRequestId") is not Guid id)
        {
            return;
        }

        if (raised.Key == ResponseEvent)
        {
            calls.End(id);
        }
        else if (raised.Key == RequestEvent && ServerOf(raised.Read("Request") as HttpRequestMessage) is { } server
            && ServiceThreads.IsOtherServerOfThisFlow(server))
        {
            calls.Begin(id, server.ToString());
        }
    }

    // A handle of another cluster sends hidden requests in the same flow, and those are not the service's.
    private static Endpoint? ServerOf(HttpRequestMessage? request) =>
        request is { RequestUri: { IsAbsoluteUri: true } address } && !request.Headers.NonValidated.Contains(ServerLink.UnseenHeader)
            ? Endpoint.Of(address)
            : null;
}
