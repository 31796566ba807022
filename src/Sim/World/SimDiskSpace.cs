using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates the free blocks and inodes of a node's file system. The store keeps a reserve of disk space, from which it
/// writes when the disk is full. MODEL: on a full disk the store never compacts its journal, so each write uses up part
/// of the reserve. The node learns of a change at its next measurement, which also shows whether more than half of the
/// reserve is left.
/// </summary>
internal sealed class SimDiskSpace(World world, SimNode node, RandomSource random) : IWorldPart
{
    private const long TotalBytes = 16L << 30;
    private const long TotalInodes = 1 << 20;
    private const long HalfReserveBytes = DiskMeasured.ReserveBytes / 2;

    // The codes of the events that this class schedules for itself.
    private const int HalfReserveSpentCode = 0;
    private const int MeasureCode = 1;

    private long _freeBytes = TotalBytes / 2;
    private long _reserveBytes = DiskMeasured.ReserveBytes;
    private bool _lacksInodes;

    // Counts the calls of SetFault, so that an event scheduled for an earlier fault can be ignored.
    private int _faultGeneration;

    public NodeId? Owner => node.Id;

    public DiskMeasured Measurement =>
        new(TotalBytes, _freeBytes, TotalInodes, _lacksInodes ? 0 : TotalInodes / 2, _reserveBytes > HalfReserveBytes);

    /// <summary>Replaces the current fault. Any kind that leaves free blocks and inodes restores the reserve.</summary>
    /// <param name="timeToSpendHalf">
    /// The time until half of the reserve is used up; zero if only the store's writes use it.
    /// </param>
    public void SetFault(DiskFaultKind kind, SpanDistribution timeToSpendHalf)
    {
        var before = Measurement;
        _freeBytes = kind switch
        {
            DiskFaultKind.NoSpace => 0,
            DiskFaultKind.LowSpace => TotalBytes / 20,
            _ => TotalBytes / 2,
        };
        _lacksInodes = kind == DiskFaultKind.NoInodes;
        _faultGeneration++;

        var isDiskFull = _freeBytes <= 0 || _lacksInodes;
        if (!isDiskFull) _reserveBytes = DiskMeasured.ReserveBytes;
        else if (timeToSpendHalf != SpanDistribution.Zero)
            world.Simulation.Schedule(
                random.Draw(timeToSpendHalf), new ScheduledEvent(this, HalfReserveSpentCode, _faultGeneration));
        if (Measurement != before) ScheduleMeasurement();
    }

    /// <summary>Accounts for a write. Returns false if there is no space for it.</summary>
    public bool TrySpend(long bytes)
    {
        if (_freeBytes > 0) return true;
        if (bytes > _reserveBytes) return false;
        SpendReserve(bytes);
        return true;
    }

    public void OnStart()
    {
        if (!Measurement.IsRoomy) SendMeasurement();
    }

    public void HandleEvent(in ScheduledEvent scheduledEvent)
    {
        if (scheduledEvent.Code == MeasureCode)
        {
            SendMeasurement();
            return;
        }

        // The event is HalfReserveSpentCode. Its Incarnation field holds the fault generation that has scheduled it.
        var isForCurrentFault = scheduledEvent.Incarnation == _faultGeneration;
        if (isForCurrentFault) SpendReserve(Math.Max(0, _reserveBytes - HalfReserveBytes));
    }

    private void SpendReserve(long bytes)
    {
        var dropsToHalf = _reserveBytes > HalfReserveBytes && _reserveBytes - bytes <= HalfReserveBytes;
        if (dropsToHalf) ScheduleMeasurement();
        _reserveBytes -= bytes;
    }

    /// <summary>Schedules the node's next periodic measurement, at a random time within one interval.</summary>
    private void ScheduleMeasurement() =>
        world.Simulation.Schedule(
            random.Below(DiskMeasured.Interval.Ticks), new ScheduledEvent(this, MeasureCode, Incarnation: 0));

    private void SendMeasurement()
    {
        if (node.IsRunning) node.Schedule(delay: 0, NodeInput.Command, number: 0, Measurement);
    }
}
