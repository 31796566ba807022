using System.Runtime.InteropServices;

namespace Ocf.Cli;

/// <summary>Turns the signals that end a process into a cancellation, so that it leaves no children behind.</summary>
internal sealed class EndSignals : IDisposable
{
    private static readonly PosixSignal[] Signals =
        [PosixSignal.SIGINT, PosixSignal.SIGTERM, PosixSignal.SIGHUP, PosixSignal.SIGQUIT];

    private readonly CancellationTokenSource _received = new();
    private readonly PosixSignalRegistration[] _registrations;
    private readonly Func<PosixSignal, bool>? _isEndSignal;

    /// <param name="isEndSignal">Decides whether a signal causes the cancellation. Other signals are ignored.</param>
    public EndSignals(Func<PosixSignal, bool>? isEndSignal = null)
    {
        _isEndSignal = isEndSignal;
        _registrations = [.. Signals.Select(signal => PosixSignalRegistration.Create(signal, HandleSignal))];
    }

    public CancellationToken Token => _received.Token;

    public void Dispose()
    {
        foreach (var registration in _registrations) registration.Dispose();
    }

    private void HandleSignal(PosixSignalContext context)
    {
        // Suppress the signal's default action, which would end the process at once.
        context.Cancel = true;
        var shouldCancel = _isEndSignal is null || _isEndSignal(context.Signal);
        if (shouldCancel) _ = _received.CancelAsync();
    }
}
