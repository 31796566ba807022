using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Tracks the writes that a database has acknowledged to its clients, so that invariant S14 can detect their loss.
/// </summary>
internal sealed class AcknowledgedWrites(World world, int resource)
{
    // The timelines of previous primaries whose lost writes have already been reported.
    private readonly HashSet<SimTimeline> _blamed = [];
    private readonly SortedDictionary<long, SimWal> _moments = [];

    // What had been acknowledged before each major upgrade. An upgrade gives the log a new system identifier.
    private readonly List<(SimWal Wal, long Protected)> _beforeUpgrades = [];

    // The log of all acknowledged writes, and the position up to which no failover may lose them.
    private SimWal? _acknowledged;
    private long _protected;
    private (NodeId Node, SimWal Wal, bool IsForced)? _last;

    public NodeId? LastPrimary => _last?.Node;

    /// <summary>An operator has asked for the data from before an upgrade.</summary>
    public bool MayGoBack { get; set; }

    /// <summary>
    /// Records the target of a point-in-time restore: the log up to two thirds of the acknowledged writes.
    /// </summary>
    public void Remember(long time)
    {
        if (_acknowledged is { } wal) _moments.TryAdd(time, wal.UpTo(wal.End * 2 / 3));
    }

    /// <summary>
    /// Returns the archived log for that time; null if there is none, or if it is of another major version.
    /// </summary>
    public SimWal? AsOf(long time) =>
        _moments.TryGetValue(time, out var wal) && wal.Timeline.System == _acknowledged?.Timeline.System ? wal : null;

    /// <summary>
    /// Accounts for data that a restore or an upgrade has replaced. A restore gives up the writes after its target
    /// time; an upgrade must lose none.
    /// </summary>
    /// <param name="source">What the new data was made from.</param>
    /// <param name="isLatest">The restore was meant to lose nothing.</param>
    public void OnReplaced(NodeId node, SimWal wal, SimWal source, bool isLatest)
    {
        var isRestore = wal.Timeline.System == source.Timeline.System;
        _last = (node, wal, isRestore && !isLatest);
        if (isLatest && _acknowledged is { } all) Report(all.End, _protected, source.SharedWith(all));
        if (!isRestore && _acknowledged is { } before)
        {
            Report(before.End, _protected, source.SharedWith(before));
            _beforeUpgrades.Add((before, _protected));
        }

        _acknowledged = isRestore ? source : wal;
        _protected = _acknowledged.Value.End;
    }

    /// <summary>Records that a primary has acknowledged the writes in this log.</summary>
    /// <param name="safe">How many of these writes no failover may lose.</param>
    public void Add(SimWal wal, long safe)
    {
        if (_last is not { } last) return;
        if (wal.Timeline == last.Wal.Timeline)
        {
            var isAlreadyRecorded = wal.End <= _acknowledged?.End;
            if (!isAlreadyRecorded) _acknowledged = wal;
            _protected = Math.Max(_protected, safe);
            return;
        }

        // A previous primary may have acknowledged writes that its successor will never have.
        var kept = wal.SharedWith(last.Wal);
        if (kept >= wal.End) return;
        var isFirstReport = _blamed.Add(wal.Timeline);
        if (isFirstReport) Report(wal.End, safe, kept);
    }

    /// <summary>
    /// Reports how many acknowledged writes a new primary has kept. Lost writes are then forgotten, so that they are
    /// reported only once.
    /// </summary>
    public void OnPromoted(NodeId node, SimWal wal, bool isForced)
    {
        var isRollback = MayGoBack && wal.Timeline.System != _acknowledged?.Timeline.System;
        if (isRollback)
        {
            var index = _beforeUpgrades.FindLastIndex(each => each.Wal.Timeline.System == wal.Timeline.System);
            if (index >= 0) (_acknowledged, _protected) = _beforeUpgrades[index];
        }
        var kept = wal.SharedWith(_acknowledged);
        _last = (node, wal, isForced);
        Report(_acknowledged?.End ?? 0, _protected, kept);
        Limit(kept);
    }

    /// <summary>
    /// Forgets the writes that a fault has erased from every disk, because no promotion is to blame for their loss.
    /// </summary>
    public void OnErased(SimWal?[] left)
    {
        Limit(left.Max(each => _acknowledged?.SharedWith(each) ?? 0));
        for (var i = 0; i < _beforeUpgrades.Count; i++)
        {
            var (wal, safe) = _beforeUpgrades[i];
            var end = left.Max(wal.SharedWith);
            _beforeUpgrades[i] = (wal.UpTo(end), Math.Min(safe, end));
        }
    }

    private void Limit(long end)
    {
        _acknowledged = _acknowledged?.UpTo(end);
        _protected = Math.Min(_protected, end);
    }

    private void Report(long acknowledged, long safe, long kept)
    {
        if (_last is not var (node, _, isForced)) return;
        world.Truth.NewlyPromoted.Add(new DataPromotion(node, resource, acknowledged, safe, kept, isForced));
        world.Truth.DataChanged(resource);
    }
}
