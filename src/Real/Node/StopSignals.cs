using System.Runtime.InteropServices;

namespace Ocf.Real;

/// <summary>
/// Counts SIGTERM and SIGINT. The first signal requests a clean stop, and the second an immediate exit. The count is
/// kept when the node restarts with another configuration.
/// </summary>
internal sealed class StopSignals : IDisposable
{
    private readonly Lock _lock = new();
    private readonly PosixSignalRegistration[] _registrations;
    private readonly TaskCompletionSource _stopRequested = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private Action<int>? _handler;
    private int _count;

    public StopSignals() => _registrations =
    [
        PosixSignalRegistration.Create(PosixSignal.SIGTERM, OnSignal),
        PosixSignalRegistration.Create(PosixSignal.SIGINT, OnSignal),
    ];

    /// <summary>Completes when the first signal arrives.</summary>
    public Task StopRequested => _stopRequested.Task;

    /// <summary>
    /// Sets the callback that receives the number of signals so far. It is called on each signal, and at once if a
    /// signal has already arrived.
    /// </summary>
    public void SetHandler(Action<int>? handler)
    {
        lock (_lock)
        {
            _handler = handler;
            if (_count > 0) handler?.Invoke(_count);
        }
    }

    public void Dispose()
    {
        foreach (var registration in _registrations) registration.Dispose();
    }

    private void OnSignal(PosixSignalContext context)
    {
        context.Cancel = true;
        _stopRequested.TrySetResult();
        lock (_lock)
        {
            _count++;
            _handler?.Invoke(_count);
        }
    }
}
