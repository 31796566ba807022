using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates the free blocks and inodes of a node's file system. MODEL: on a full disk the store never compacts its
/// journal, so each write uses up part of the reserve. The node learns of a change at the next measurement.
/// </summary>
internal sealed class SimDiskSpace(World world, SimNode node, RandomSource random) : IWorldPart
{
    private const long TotalBytes = 16L << 30;
    private const long TotalInodes = 1 << 20;
    private const long HalfReserveBytes = DiskMeasured.ReserveBytes / 2;

    // The codes of this part's occurrences.
    private const int HalfReserveSpentCode = 0;
    private const int MeasureCode = 1;

    private long _freeBytes = TotalBytes / 2;
    private long _reserveBytes = DiskMeasured.ReserveBytes;
    private bool _lacksInodes;
    private int _faultGeneration;

    public NodeId? Owner => node.Id;

    public DiskMeasured Measurement =>
        new(TotalBytes, _freeBytes, TotalInodes, _lacksInodes ? 0 : TotalInodes / 2, _reserveBytes > HalfReserveBytes);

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
        if (_freeBytes > 0 && !_lacksInodes) _reserveBytes = DiskMeasured.ReserveBytes;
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

    public void HandleEvent(in ScheduledEvent occurrence)
    {
        if (occurrence.Code == MeasureCode) SendMeasurement();
        else if (occurrence.Incarnation == _faultGeneration)
            SpendReserve(Math.Max(0, _reserveBytes - HalfReserveBytes));
    }

    private void SpendReserve(long bytes)
    {
        if (_reserveBytes > HalfReserveBytes && _reserveBytes - bytes <= HalfReserveBytes) ScheduleMeasurement();
        _reserveBytes -= bytes;
    }

    private void ScheduleMeasurement() =>
        world.Simulation.Schedule(
            random.Below(DiskMeasured.Interval.Ticks), new ScheduledEvent(this, MeasureCode, Incarnation: 0));

    private void SendMeasurement()
    {
        if (node.IsRunning) node.Schedule(delay: 0, NodeInput.Command, number: 0, Measurement);
    }
}
