using Microsoft.AspNetCore.Http;
using NomadNodes.Emulator.Nodes;
using NomadNodes.Emulator.Requests;
using NomadNodes.State;

namespace NomadNodes.Emulator.Warnings;

/// <summary>
/// Passes what happens in a cluster to each <see cref="IDetector"/>. The exception of one reaches neither the client nor the others.
/// </summary>
internal sealed class Detectors(IEnumerable<IDetector> detectors, FailedParts failed) : IWriteObserver
{
    private readonly IDetector[] _all = [.. detectors];

    /// <summary>Gets why detectors have missed something.</summary>
    public IReadOnlyList<string> Failures => [.. _all.Select(failed.ReasonOf).OfType<string>()];

    public void OnArrived(HttpContext context, ClassifiedRequest request) =>
        Notify((context, request), static (detector, seen) => detector.OnArrived(seen.context, seen.request));

    public void OnBodyRead(HttpContext context, ReadOnlyMemory<byte> body) =>
        Notify((context, body), static (detector, seen) => detector.OnBodyRead(seen.context, seen.body));

    public void OnEnded(ClientExchange exchange) => Notify(exchange, static (detector, exchange) => detector.OnEnded(exchange));

    public void OnWritten(WriteRecord write) => Notify(write, static (detector, write) => detector.OnWritten(write));

    public void OnTurningOff(MachineEnd end) => Notify(end, static (detector, end) => detector.OnTurningOff(end));

    public void OnCleared() => Notify(0, static (detector, _) => detector.OnCleared());

    private void Notify<T>(T seen, Action<IDetector, T> notify)
    {
        foreach (var detector in _all)
        {
            failed.Notify(detector, seen, notify);
        }
    }
}
