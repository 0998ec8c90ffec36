using System.Diagnostics;
using Microsoft.Extensions.Hosting;

namespace NomadNodes.Testing.Control;

/// <summary>
/// Learns of the hosts that a factory builds, before they start. WebApplicationFactory returns its host only after the start, or not at
/// all if a worker fails early. It finds that host by the same diagnostic event.
/// </summary>
internal sealed class BuiltHosts(Action<IHost> built)
{
    // The events of all hosts in the process have one source, and runs are parallel.
    private static readonly AsyncLocal<BuiltHosts?> Current = new();

    public IHost Call(Func<IHost> factory)
    {
        using var subscription = DiagnosticListener.AllListeners.Subscribe(new Observer<DiagnosticListener>(Listen));
        Current.Value = this;
        try
        {
            return factory();
        }
        finally
        {
            Current.Value = null;
        }
    }

    private void Listen(DiagnosticListener source)
    {
        if (Current.Value == this && source.Name == "Microsoft.Extensions.Hosting")
        {
            // The subscription ends with the listener, when the host is built.
            source.Subscribe(new Observer<KeyValuePair<string, object?>>(Hear));
        }
    }

    private void Hear(KeyValuePair<string, object?> raised)
    {
        if (raised is { Key: "HostBuilt", Value: IHost host })
        {
            built(host);
        }
    }
}
