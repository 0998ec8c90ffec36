using System.Diagnostics;

namespace NomadNodes.Testing.Control;

/// <summary>Reaches the execution context of each request to a web application, which inherits nothing from its start.</summary>
internal static class IncomingRequests
{
    // Listening to its successor, HttpRequestIn.Start, would give each request an activity that it lacks in production.
    private const string BeginEvent = "Microsoft.AspNetCore.Hosting.BeginRequest";

    /// <summary>Calls a delegate before the first middleware of each request, until the host is disposed.</summary>
    /// <param name="application">The listener of the application, or null for a host without one.</param>
    /// <param name="enter">The delegate, which can change the execution context.</param>
    public static void Enter(DiagnosticListener? application, Action enter) => application?.Subscribe(
        new Observer<KeyValuePair<string, object?>>(raised =>
        {
            if (raised.Key == BeginEvent)
            {
                enter();
            }
        }),
        name => name == BeginEvent);
}
