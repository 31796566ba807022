using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Tracks the writes that a simulated database has acknowledged to its clients, so that invariant S14
/// (<c>no-lost-write</c>) can detect their loss.
/// </summary>
/// <remarks>
/// <para>
/// A position in a log (WAL) is a count of writes. A timeline is the part of the log that one primary has written.
/// <c>Timeline.System</c> identifies the database, and changes with a major upgrade.
/// </para>
/// <para>
/// A write is protected if no failover may lose it. With synchronous replication, all acknowledged writes are
/// protected. This class only reports how many writes each new primary has kept. The checker of S14 decides whether a
/// loss is a violation.
/// </para>
/// </remarks>
internal sealed class AcknowledgedWrites(World world, int resource)
{
    // The timelines of previous primaries whose lost writes have already been reported.
    private readonly HashSet<SimTimeline> _reportedTimelines = [];

    // By target time of a restore: the log that the restore is to produce.
    private readonly SortedDictionary<long, SimWal> _restoreTargets = [];

    // What had been acknowledged before each major upgrade. An upgrade gives the log a new system identifier.
    private readonly List<(SimWal Wal, long Protected)> _beforeUpgrades = [];

    // The log of all acknowledged writes, and the position up to which no failover may lose them.
    private SimWal? _acknowledgedLog;
    private long _protectedEnd;

    // The newest primary, its log when it took over, and whether an operator accepted a loss of data for that.
    private (NodeId Node, SimWal Wal, bool IsForced)? _lastPrimary;

    public NodeId? LastPrimary => _lastPrimary?.Node;

    /// <summary>An operator has asked for the data from before an upgrade.</summary>
    public bool IsUpgradeUndoRequested { get; set; }

    /// <summary>
    /// Records the target of a point-in-time restore. The simulated target is the first two thirds of the acknowledged
    /// writes, whatever the time.
    /// </summary>
    public void RecordRestoreTarget(long time)
    {
        if (_acknowledgedLog is { } wal) _restoreTargets.TryAdd(time, wal.UpTo(wal.End * 2 / 3));
    }

    /// <summary>
    /// Returns the log that a restore to that time must produce; null if no such target was recorded, or if the target
    /// is from another major version.
    /// </summary>
    public SimWal? FindRestoreTarget(long time) =>
        _restoreTargets.TryGetValue(time, out var wal) && wal.Timeline.System == _acknowledgedLog?.Timeline.System
            ? wal
            : null;

    /// <summary>
    /// Accounts for data that a restore or an upgrade has replaced. A restore gives up the writes after its target
    /// time; an upgrade must lose none.
    /// </summary>
    /// <param name="node">The node that has made the new data, and is its primary.</param>
    /// <param name="wal">The log of the new data.</param>
    /// <param name="sourceLog">What the new data was made from.</param>
    /// <param name="isRestoreToLatest">The restore was meant to lose nothing.</param>
    public void OnReplaced(NodeId node, SimWal wal, SimWal sourceLog, bool isRestoreToLatest)
    {
        // A restore keeps the system identifier, whereas an upgrade changes it.
        var isRestore = wal.Timeline.System == sourceLog.Timeline.System;
        var isLossAccepted = isRestore && !isRestoreToLatest;
        _lastPrimary = (node, wal, isLossAccepted);
        // A restore to the latest state and an upgrade are checked like a promotion: the source must have the writes.
        if (isRestoreToLatest && _acknowledgedLog is { } acknowledgedLog)
            ReportPromotion(acknowledgedLog.End, _protectedEnd, sourceLog.CommonPrefixLength(acknowledgedLog));
        if (!isRestore && _acknowledgedLog is { } logBeforeUpgrade)
        {
            ReportPromotion(logBeforeUpgrade.End, _protectedEnd, sourceLog.CommonPrefixLength(logBeforeUpgrade));
            // Remember what was acknowledged, in case an operator undoes the upgrade.
            _beforeUpgrades.Add((logBeforeUpgrade, _protectedEnd));
        }

        _acknowledgedLog = isRestore ? sourceLog : wal;
        _protectedEnd = _acknowledgedLog.Value.End;
    }

    /// <summary>Records that a primary has acknowledged the writes in this log.</summary>
    /// <param name="protectedEnd">How many of these writes no failover may lose.</param>
    public void RecordAcknowledged(SimWal wal, long protectedEnd)
    {
        if (_lastPrimary is not { } lastPrimary) return;
        if (wal.Timeline == lastPrimary.Wal.Timeline)
        {
            // The log is the current primary's. The comparison is false while _acknowledgedLog is null.
            var isAlreadyRecorded = wal.End <= _acknowledgedLog?.End;
            if (!isAlreadyRecorded) _acknowledgedLog = wal;
            _protectedEnd = Math.Max(_protectedEnd, protectedEnd);
            return;
        }

        // The log belongs to a previous primary that still acknowledges writes. Its writes beyond the point at which
        // the new primary's log branched off are lost. Report that once per timeline, as a loss in the new primary's
        // promotion.
        var retainedEnd = wal.CommonPrefixLength(lastPrimary.Wal);
        if (retainedEnd >= wal.End) return;
        var isFirstReport = _reportedTimelines.Add(wal.Timeline);
        if (isFirstReport) ReportPromotion(wal.End, protectedEnd, retainedEnd);
    }

    /// <summary>
    /// Reports how many acknowledged writes a new primary has kept. Lost writes are then forgotten, so that they are
    /// reported only once.
    /// </summary>
    public void OnPromoted(NodeId node, SimWal wal, bool isForced)
    {
        var isUpgradeUndo = IsUpgradeUndoRequested && wal.Timeline.System != _acknowledgedLog?.Timeline.System;
        // Undoing an upgrade gives up the writes since, so only what was acknowledged before the upgrade is owed.
        if (isUpgradeUndo)
        {
            var index = _beforeUpgrades.FindLastIndex(each => each.Wal.Timeline.System == wal.Timeline.System);
            if (index >= 0) (_acknowledgedLog, _protectedEnd) = _beforeUpgrades[index];
        }
        var retainedEnd = wal.CommonPrefixLength(_acknowledgedLog);
        _lastPrimary = (node, wal, isForced);
        ReportPromotion(_acknowledgedLog?.End ?? 0, _protectedEnd, retainedEnd);
        TruncateTo(retainedEnd);
    }

    /// <summary>
    /// Forgets the writes that a fault has erased from every disk, because no promotion is to blame for their loss.
    /// </summary>
    public void OnErased(SimWal?[] survivingLogs)
    {
        TruncateTo(survivingLogs.Max(each => _acknowledgedLog?.CommonPrefixLength(each) ?? 0));
        for (var i = 0; i < _beforeUpgrades.Count; i++)
        {
            var (wal, protectedEnd) = _beforeUpgrades[i];
            var end = survivingLogs.Max(wal.CommonPrefixLength);
            _beforeUpgrades[i] = (wal.UpTo(end), Math.Min(protectedEnd, end));
        }
    }

    private void TruncateTo(long end)
    {
        _acknowledgedLog = _acknowledgedLog?.UpTo(end);
        _protectedEnd = Math.Min(_protectedEnd, end);
    }

    /// <summary>
    /// Tells the checkers that the last primary has the first <paramref name="retainedEnd"/> of the acknowledged
    /// writes.
    /// </summary>
    private void ReportPromotion(long acknowledged, long protectedEnd, long retainedEnd)
    {
        // The pattern fails only if there has been no primary yet.
        if (_lastPrimary is not var (node, _, isForced)) return;
        world.Truth.NewlyPromoted
            .Add(new DataPromotion(node, resource, acknowledged, protectedEnd, retainedEnd, isForced));
        world.Truth.OnDataChanged(resource);
    }
}
