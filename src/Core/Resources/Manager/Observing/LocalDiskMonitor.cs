using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Decides what a node does as its own disk fills. A node whose store cannot write must terminate, and is fenced. So it
/// reports a full disk while the reserve lasts (<see cref="DiskShortageTracker"/>), and leaves before the reserve is
/// gone.
/// </summary>
/// <remarks>
/// It does not leave at once, because the disks of all nodes often fill together, and the cluster needs their votes
/// (no-resource-stops-when-all-disks-are-out-of-space).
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
    public Finding? Shortage => (Level, _lastMeasurement) switch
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
    /// prevents, so the last nodes that can serve stay (the-last-node-that-can-serve-stays-without-its-reserve). A node
    /// relies on a peer with a full disk only if the peer has a lower number, so two nodes never rely on each other and
    /// both leave.
    /// </summary>
    public static bool CanOthersServe(ManagerView view, NodeSet full, NodeSet standby)
    {
        // The other members, without those that have a full disk and a higher number than this node.
        var remaining = view.Members - view.Self - (full - NodeSet.FirstNodes(view.Self.Index));
        return view.IsQuorate && !standby.Contains(remaining)
            && view.Quorum.WouldHaveQuorumAfterLeave(view.Configuration, remaining & view.Configuration.MemberNodes);
    }

    public void OnFullDiskKnown(FullDiskKnown known) => _havePeersMeasured |= known.Filling == _timesFilled;

    public void OnMeasured(DiskMeasured measured, Effects effects)
    {
        var previousLevel = Level;
        var hadReserve = _lastMeasurement?.HasReserve ?? true;
        Level = measured.GetLevel(Level);
        _lastMeasurement = measured;
        var hasChanged = Level != previousLevel || measured.HasReserve != hadReserve;
        if (hasChanged) effects.Raise(new DiskJudged(Level, Shortage?.Text ?? ""));
        if (Level != DiskLevel.Full || previousLevel == DiskLevel.Full) return;
        _havePeersMeasured = false;
        _timesFilled++;
        effects.After(2 * DiskMeasured.Interval, new FullDiskKnown(_timesFilled));
    }
}

/// <summary>Fires once each member has had time to measure its disk since this node's disk filled.</summary>
internal sealed record FullDiskKnown(long Filling) : Alarm;
