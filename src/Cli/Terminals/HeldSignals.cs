using System.Runtime.InteropServices;

namespace Ocf.Cli;

/// <summary>
/// Protects a command that must not end half-way. The command survives the first Ctrl-C and the loss of its terminal.
/// The second Ctrl-C ends it. SIGTERM counts as a Ctrl-C.
/// </summary>
internal sealed class HeldSignals : IDisposable
{
    private readonly CancellationTokenSource _firstInterrupt = new();
    private readonly PosixSignalRegistration[] _registrations;
    private int _interruptCount;

    /// <param name="warning">The message that is printed at the first Ctrl-C.</param>
    public HeldSignals(Terminal terminal, string warning)
    {
        void HandleSignal(PosixSignalContext context)
        {
            // After SIGHUP the terminal is gone, so no warning is printed.
            if (context.Signal == PosixSignal.SIGHUP)
            {
                context.Cancel = true;
            }
            else if (Interlocked.Increment(ref _interruptCount) == 1)
            {
                context.Cancel = true;
                terminal.Error.WriteLine($"ocf: {warning}");
                _firstInterrupt.Cancel();
            }
        }

        _registrations =
        [
            PosixSignalRegistration.Create(PosixSignal.SIGINT, HandleSignal),
            PosixSignalRegistration.Create(PosixSignal.SIGTERM, HandleSignal),
            PosixSignalRegistration.Create(PosixSignal.SIGHUP, HandleSignal),
        ];
    }

    /// <summary>Cancelled by the first Ctrl-C, for a command that then tidies up.</summary>
    public CancellationToken FirstInterrupt => _firstInterrupt.Token;

    public void Dispose()
    {
        foreach (var registration in _registrations) registration.Dispose();
        _firstInterrupt.Dispose();
    }
}
