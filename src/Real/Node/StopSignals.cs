using System.Runtime.InteropServices;

namespace Ocf.Real;

/// <summary>
/// SIGTERM or SIGINT once is a clean stop, twice is now. They stay asked for when the node starts again with another
/// configuration.
/// </summary>
internal sealed class StopSignals : IDisposable
{
    private readonly Lock _lock = new();
    private readonly PosixSignalRegistration[] _registrations;
    private readonly TaskCompletionSource _asked = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private Action<int>? _heard;
    private int _count;

    public StopSignals() => _registrations =
    [
        PosixSignalRegistration.Create(PosixSignal.SIGTERM, On),
        PosixSignalRegistration.Create(PosixSignal.SIGINT, On),
    ];

    /// <summary>Ends with the first signal.</summary>
    public Task Asked => _asked.Task;

    /// <summary>Is told how often a stop has been asked for: each time, and at once if it has been already.</summary>
    public void Follow(Action<int>? heard)
    {
        lock (_lock)
        {
            _heard = heard;
            if (_count > 0) heard?.Invoke(_count);
        }
    }

    public void Dispose()
    {
        foreach (var registration in _registrations) registration.Dispose();
    }

    private void On(PosixSignalContext context)
    {
        context.Cancel = true;
        _asked.TrySetResult();
        lock (_lock)
        {
            _count++;
            _heard?.Invoke(_count);
        }
    }
}
