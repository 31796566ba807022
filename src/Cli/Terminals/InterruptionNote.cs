using System.Runtime.InteropServices;

namespace Ocf.Cli;

/// <summary>
/// Ctrl-C ends a command, but not what it has sent to the cluster. This prints so, and lets the signal end the process.
/// </summary>
internal sealed class InterruptionNote(string text) : IDisposable
{
    private readonly PosixSignalRegistration[] _registrations = Array.ConvertAll(
        [PosixSignal.SIGINT, PosixSignal.SIGTERM],
        signal => PosixSignalRegistration.Create(signal, _ => Console.Error.WriteLine($"ocf: {text}")));

    public void Dispose()
    {
        foreach (var registration in _registrations) registration.Dispose();
    }
}
