using Microsoft.AspNetCore.Http;
using NomadNodes.Emulator.Nodes;
using NomadNodes.Emulator.Requests;
using NomadNodes.State;

namespace NomadNodes.Emulator.Warnings;

/// <summary>
/// Finds a mistake of clients, and reports it to <see cref="ClusterWarnings"/>. A detector implements the methods that it needs, and must
/// be thread-safe. It sees only the requests of clients, and each of them, so it must rule out a plain read with a few comparisons.
/// </summary>
internal interface IDetector
{
    /// <summary>Called before the endpoint runs.</summary>
    void OnArrived(HttpContext context, ClassifiedRequest request)
    {
    }

    /// <summary>Called once, when the endpoint has read the body, and before its write.</summary>
    void OnBodyRead(HttpContext context, ReadOnlyMemory<byte> body)
    {
    }

    /// <summary>Called when a request has ended. The client can already have its response.</summary>
    void OnEnded(ClientExchange exchange)
    {
    }

    /// <summary>Called by the writer for each saved write, whatever has caused it, before readers can see it.</summary>
    void OnWritten(WriteRecord write)
    {
    }

    /// <summary>Called by the writer before a running machine is terminated or rebooted. That changes nothing in the store.</summary>
    void OnTurningOff(MachineEnd end)
    {
    }

    /// <summary>Called when a test begins the history and the warnings again, without a reset.</summary>
    void OnCleared()
    {
    }
}
