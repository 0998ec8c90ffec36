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
        Register(PosixSignal.SIGINT, PosixSignal.SIGINT);
        Register(PosixSignal.SIGTERM, PosixSignal.SIGTERM);
        if (OperatingSystem.IsWindows())
        {
            // This is Ctrl+Break, the only event that a parent can send to one child. For Go programs, it is an interrupt.
            Register(PosixSignal.SIGQUIT, PosixSignal.SIGINT);
        }

        if (hangUp is not null)
        {
            Register(hangUp);
        }
    }

    /// <summary>Gets a task that completes with the received signal.</summary>
    public Task<PosixSignal> Received => _received.Task;

    public void Dispose() => _registrations.ForEach(registration => registration.Dispose());

    private void Register(PosixSignal signal, PosixSignal meaning) => _registrations.Add(PosixSignalRegistration.Create(signal, context =>
    {
        // A second signal ends the process at once, in case the server does not stop in time.
        context.Cancel = _received.TrySetResult(meaning);
    }));

    private void Register(Action hangUp) => _registrations.Add(PosixSignalRegistration.Create(PosixSignal.SIGHUP, context =>
    {
        context.Cancel = true;
        hangUp();
    }));
}
