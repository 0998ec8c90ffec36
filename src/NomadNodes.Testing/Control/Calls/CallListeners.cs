using System.Diagnostics;

namespace NomadNodes.Testing.Control;

/// <summary>
/// Listens to the libraries with which a service calls other servers. Each reports in the flow of its caller, so a call belongs to one
/// test, also if tests share connections. No listener may start an activity, because that adds a header to the service's requests.
/// </summary>
internal static class CallListeners
{
    private static readonly Lazy<IDisposable[]> Subscriptions = new(() =>
    [
        DiagnosticListener.AllListeners.Subscribe(new Observer<DiagnosticListener>(HttpCalls.Listen)),
        DiagnosticListener.AllListeners.Subscribe(new Observer<DiagnosticListener>(EntityFrameworkCalls.Listen)),
        NpgsqlCalls.ListenToSpans(),
        NpgsqlCalls.ListenToMeter(),
    ]);

    /// <summary>Listens from the first call until the process ends.</summary>
    public static void Start() => _ = Subscriptions.Value;
}
