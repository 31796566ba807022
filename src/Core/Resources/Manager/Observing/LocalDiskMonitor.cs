using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Decides what a node does as its own disk fills. A node whose store cannot write must terminate, and is fenced. To
/// avoid that, the store keeps a reserve of disk space. The node reports a full disk while the reserve lasts
/// (<see cref="DiskShortageTracker"/>), and leaves the cluster once the reserve is spent.
/// </summary>
/// <remarks>
/// The node does not leave as soon as its disk is full, because the disks of all nodes often fill together, and the
/// cluster needs their votes (scenario <c>no-resource-stops-when-all-disks-are-out-of-space</c>).
/// </remarks>
internal sealed class LocalDiskMonitor
{
    private static readonly FindingKind LowSpaceFinding = new(
        "disk-low", "is short of space for its data directory ({space}); {remedy}", "free some space");

    private static readonly FindingKind FullFinding = new(
        "disk-full", "has no space for its data directory ({space}), so resources prefer other nodes; {remedy}",
        "free some space");

    private static readonly FindingKind ReserveSpentFinding = new(
        "disk-reserve-spent",
        "has no space for its data directory ({space}) and has spent its reserve, so it leaves the cluster until "
        + "there is space, if the other nodes can serve without it",
        "free some space");

    private DiskMeasured? _lastMeasurement;

    // How often the disk has become full. A FullDiskKnown timer with an older count is stale.
    private long _timesFilled;

    // Whether the peers have had time to measure their disks since this one became full.
    private bool _havePeersMeasured;

    public DiskLevel Level { get; private set; }

    /// <summary>The warning about this node's disk; null while the disk has room.</summary>
    public Finding? ShortageWarning => (Level, _lastMeasurement) switch
    {
        (DiskLevel.Roomy, _) or (_, null) => null,
        (DiskLevel.Low, { } last) => LowSpaceFinding.Of(last.Describe()),
        (_, { HasReserve: true } last) => FullFinding.Of(last.Describe()),
        (_, { } last) => ReserveSpentFinding.Of(last.Describe()),
    };

    /// <summary>
    /// Whether the reserve is spent, and other disks that filled at the same time have had time to be reported.
    /// </summary>
    public bool IsReserveSpent => _havePeersMeasured && _lastMeasurement is { HasReserve: false };

    /// <summary>
    /// Whether the other nodes can serve if this one leaves. Ending the service is worse than the failure that leaving
    /// prevents, so the last nodes that can serve stay (scenario
    /// <c>the-last-node-that-can-serve-stays-without-its-reserve</c>).
    /// </summary>
    public static bool CanOthersServe(ManagerView view, NodeSet nodesWithFullDisk, NodeSet nodesInStandby)
    {
        // Rely on a peer with a full disk only if its index is lower than this node's. Otherwise two nodes with full
        // disks could rely on each other, and both leave.
        var fullPeersWithHigherIndex = nodesWithFullDisk - NodeSet.FirstNodes(view.Self.Index);
        var remaining = view.Members - view.Self - fullPeersWithHigherIndex;
        // At least one remaining node must not be in standby, and the remaining nodes must keep the quorum.
        return view.MayAct && !nodesInStandby.Contains(remaining)
            && view.QuorumForecast
                .WouldHaveQuorumAfterLeave(view.Configuration, remaining & view.Configuration.MemberNodes);
    }

    /// <summary>Handles the timer that gave the peers time to measure their disks, unless the timer is stale.</summary>
    public void OnFullDiskKnown(FullDiskKnown known)
    {
        var isCurrentTimer = known.Filling == _timesFilled;
        if (isCurrentTimer) _havePeersMeasured = true;
    }

    public void OnMeasured(DiskMeasured measured, Effects effects)
    {
        var previousLevel = Level;
        var hadReserve = _lastMeasurement?.HasReserve ?? true;
        Level = measured.GetLevel(Level);
        _lastMeasurement = measured;
        var hasChanged = Level != previousLevel || measured.HasReserve != hadReserve;
        if (hasChanged) effects.Raise(new DiskJudged(Level, ShortageWarning?.Text ?? ""));
        var hasJustFilled = Level == DiskLevel.Full && previousLevel != DiskLevel.Full;
        if (!hasJustFilled) return;
        _havePeersMeasured = false;
        _timesFilled++;
        // Within two intervals, every peer has measured its own disk and reported the result.
        effects.After(2 * DiskMeasured.Interval, new FullDiskKnown(_timesFilled));
    }
}

/// <summary>Fires once each member has had time to measure its disk since this node's disk filled.</summary>
/// <param name="Filling">How often the disk had become full when the timer was set.</param>
internal sealed record FullDiskKnown(long Filling) : Alarm;
