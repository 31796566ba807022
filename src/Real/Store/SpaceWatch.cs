using Ocf.Hosting;

namespace Ocf.Real;

/// <summary>
/// Periodically measures the free space of the store's file system. It uses its own thread, because a hung disk blocks
/// the measurement.
/// </summary>
internal sealed class SpaceWatch(StoreReserve reserve, Action<DiskMeasured> report) : IDisposable
{
    private readonly SystemGate _gate = new();
    private Thread? _thread;
    private DiskMeasured? _lastMeasurement;
    private bool _isStopping;

    /// <summary>Starts measuring. The first measurement is made before this returns.</summary>
    public void Start()
    {
        MeasureAndReport();
        _thread = new Thread(Loop) { Name = "disk space", IsBackground = true };
        _thread.Start();
    }

    /// <summary>Stops the thread and waits for it, because it writes to the data directory.</summary>
    public void Dispose()
    {
        using (_gate.Hold())
        {
            _isStopping = true;
            _gate.Pulse();
        }

        _thread?.Join();
    }

    private void Loop()
    {
        while (true)
        {
            using (_gate.Hold())
            {
                if (!_isStopping) _gate.Wait((int)DiskMeasured.Interval.TotalMilliseconds);
                if (_isStopping) return;
            }

            MeasureAndReport();
        }
    }

    private void MeasureAndReport()
    {
        if (reserve.Measure() is not { } measured) return;
        // Report changes only, and none while the disk has had plenty of space all along.
        var stillHasPlentyOfSpace = measured.IsRoomy && _lastMeasurement is null or { IsRoomy: true };
        if (measured != _lastMeasurement && !stillHasPlentyOfSpace) report(measured);
        _lastMeasurement = measured;
    }
}
