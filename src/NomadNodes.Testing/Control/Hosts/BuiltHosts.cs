using System.Diagnostics;
using Microsoft.Extensions.Hosting;

namespace NomadNodes.Testing.Control;

/// <summary>
/// Learns of the hosts that a factory builds, before they start. WebApplicationFactory returns its host only after the start, or not at
/// all if a worker fails early. It finds that host by the same diagnostic event.
/// </summary>
internal sealed class BuiltHosts(Action<IHost> built) : IObserver<DiagnosticListener>, IObserver<KeyValuePair<string, object?>>
{
    // The events of all hosts in the process have one source, and runs are parallel.
    private static readonly AsyncLocal<BuiltHosts?> Current = new();

    public IHost Call(Func<IHost> factory)
    {
        using var subscription = DiagnosticListener.AllListeners.Subscribe(this);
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

    public void OnNext(DiagnosticListener value)
    {
        if (Current.Value == this && value.Name == "Microsoft.Extensions.Hosting")
        {
            // The subscription ends with the listener, when the host is built.
            value.Subscribe(this);
        }
    }

    public void OnNext(KeyValuePair<string, object?> value)
    {
        if (value is { Key: "HostBuilt", Value: IHost host })
        {
            built(host);
        }
    }

    public void OnCompleted()
    {
    }

    public void OnError(Exception error)
    {
    }
}
