using System.Runtime.InteropServices;

namespace NomadNodes.Cli;

/// <summary>
/// Waits for SIGINT or SIGTERM. The signal then no longer ends the process at once, so that the server can stop properly.
/// </summary>
internal sealed class StopSignal : IDisposable
{
    private readonly TaskCompletionSource<PosixSignal> _received = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly List<PosixSignalRegistration> _registrations = [];

    /// <param name="hangUp">Runs after SIGHUP. Null means that SIGHUP ends the process.</param>
    public StopSignal(Action? hangUp = null)
    {
        Register(PosixSignal.SIGINT);
        Register(PosixSignal.SIGTERM);
        if (hangUp is not null)
        {
            Register(hangUp);
        }
    }

    /// <summary>Gets a task that completes with the received signal.</summary>
    public Task<PosixSignal> Received => _received.Task;

    public void Dispose() => _registrations.ForEach(registration => registration.Dispose());

    private void Register(PosixSignal signal) => _registrations.Add(PosixSignalRegistration.Create(signal, context =>
    {
        // A second signal ends the process at once, in case the server does not stop in time.
        context.Cancel = _received.TrySetResult(context.Signal);
    }));

    private void Register(Action hangUp) => _registrations.Add(PosixSignalRegistration.Create(PosixSignal.SIGHUP, context =>
    {
        context.Cancel = true;
        hangUp();
    }));
}
