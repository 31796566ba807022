using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>What the clients of a database were promised, for S14.</summary>
internal sealed class AcknowledgedWrites(World world, int resource)
{
    private readonly HashSet<SimTimeline> _blamed = [];
    private SimWal? _acknowledged;
    private long _protected;
    private (NodeId Node, SimWal Wal, bool IsForced)? _last;

    public NodeId? LastPrimary => _last?.Node;

    /// <param name="safe">How many of these writes no failover may lose.</param>
    public void Add(SimWal wal, long safe)
    {
        if (_last is not { } last) return;
        if (wal.Timeline == last.Wal.Timeline)
        {
            if (!(wal.End <= _acknowledged?.End)) _acknowledged = wal;
            _protected = Math.Max(_protected, safe);
        }
        // A former primary acknowledges what its successor will never have.
        else if (wal.SharedWith(last.Wal) is var kept && kept < wal.End && _blamed.Add(wal.Timeline))
        {
            Report(wal.End, safe, kept);
        }
    }

    /// <summary>A loss is reported once, and then written off.</summary>
    public void OnPromoted(NodeId node, SimWal wal, bool isForced)
    {
        var kept = wal.SharedWith(_acknowledged);
        _last = (node, wal, isForced);
        Report(_acknowledged?.End ?? 0, _protected, kept);
        Limit(kept);
    }

    /// <summary>No promotion is to blame for a write that a fault has erased from every disk.</summary>
    public void OnErased(IEnumerable<SimWal?> left) => Limit(left.Max(each => _acknowledged?.SharedWith(each) ?? 0));

    private void Limit(long end) => (_acknowledged, _protected) = (_acknowledged?.UpTo(end), Math.Min(_protected, end));

    private void Report(long acknowledged, long safe, long kept)
    {
        if (_last is not var (node, _, isForced)) return;
        world.Truth.NewlyPromoted.Add(new DataPromotion(node, resource, acknowledged, safe, kept, isForced));
        world.Truth.DataChanged(resource);
    }
}
