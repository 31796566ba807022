using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates the free blocks and inodes of a node's file system. MODEL: on a full disk the store never compacts its
/// journal, so each write uses up part of the reserve. The node learns of a change at the next measurement.
/// </summary>
internal sealed class SimSpace(World world, SimNode node, RandomSource random) : IWorldPart
{
    private const long Bytes = 16L << 30;
    private const long Inodes = 1 << 20;
    private const long Half = DiskMeasured.ReserveBytes / 2;

    // The codes of this part's occurrences.
    private const int HalfSpent = 0;
    private const int Measure = 1;

    private long _free = Bytes / 2;
    private long _reserve = DiskMeasured.ReserveBytes;
    private bool _lacksInodes;
    private int _fault;

    public NodeId? Owner => node.Id;

    public DiskMeasured Measured => new(Bytes, _free, Inodes, _lacksInodes ? 0 : Inodes / 2, _reserve > Half);

    /// <param name="takes">
    /// The time until half of the reserve is used up; zero if only the store's writes use it.
    /// </param>
    public void Set(DiskFaultKind how, SpanDistribution takes)
    {
        var before = Measured;
        _free = how switch
        {
            DiskFaultKind.NoSpace => 0,
            DiskFaultKind.LowSpace => Bytes / 20,
            _ => Bytes / 2,
        };
        _lacksInodes = how == DiskFaultKind.NoInodes;
        _fault++;
        if (_free > 0 && !_lacksInodes) _reserve = DiskMeasured.ReserveBytes;
        else if (takes != SpanDistribution.Zero)
            world.Simulation.Schedule(random.Draw(takes), new Occurrence(this, HalfSpent, _fault));
        if (Measured != before) MeasureSoon();
    }

    /// <summary>Accounts for a write. Returns false if there is no space for it.</summary>
    public bool TrySpend(long bytes)
    {
        if (_free > 0) return true;
        if (bytes > _reserve) return false;
        Spend(bytes);
        return true;
    }

    public void OnStart()
    {
        if (!Measured.IsRoomy) Report();
    }

    public void Happen(in Occurrence occurrence)
    {
        if (occurrence.Code == Measure) Report();
        else if (occurrence.Incarnation == _fault) Spend(Math.Max(0, _reserve - Half));
    }

    private void Spend(long bytes)
    {
        if (_reserve > Half && _reserve - bytes <= Half) MeasureSoon();
        _reserve -= bytes;
    }

    private void MeasureSoon() =>
        world.Simulation.Schedule(
            random.Below(DiskMeasured.Interval.Ticks), new Occurrence(this, Measure, Incarnation: 0));

    private void Report()
    {
        if (node.IsRunning) node.Schedule(delay: 0, NodeInput.Command, number: 0, Measured);
    }
}
