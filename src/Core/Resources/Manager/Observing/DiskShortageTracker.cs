using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Tracks the nodes that have reported a disk that is low on space or full (<see cref="LocalDiskMonitor"/>).
/// </summary>
/// <remarks>
/// Each node publishes the state of its disk as a node attribute. <see cref="Apply"/> updates <see cref="Low"/> and
/// <see cref="Full"/> from those attributes at once. Resources react only after <see cref="Full"/> has stayed the same
/// for a settling time, when it is copied to <see cref="Avoided"/>.
/// </remarks>
/// <param name="previous">The instance for the previous configuration in this incarnation.</param>
internal sealed class DiskShortageTracker(ClusterConfiguration configuration, DiskShortageTracker? previous)
{
    /// <summary>
    /// The name of the status value that counts these nodes. The value is absent while there are none.
    /// </summary>
    public const string StatusName = "nodes short of disk space";

    private static readonly FindingKind PeerLow = new(
        "peer-disk-low", "knows that {peer} is short of space for its data directory; {remedy}",
        "free some space there") { Form = FindingForm.Shared };

    private static readonly FindingKind PeerFull = new(
        "peer-disk-full",
        "knows that {peer} has no space for its data directory, so resources prefer other nodes; {remedy}",
        "free some space there") { Form = FindingForm.Shared };

    private static readonly FindingKind AbsentFull = new(
        "absent-peer-disk-full", "knows that {peer} had no space for its data directory when it was last a member",
        "free some space there, and start it") { Form = FindingForm.Shared };

    private static readonly TimeSpan SettleTime = 3 * DiskMeasured.Interval;

    // Whether the node attributes have been up to date at least once. Until then this node is only catching up on past
    // changes, so they take effect without the settling time.
    private bool _hasCaughtUp = previous?._hasCaughtUp ?? false;

    // Whether Full has changed since the timer was last set.
    private bool _hasFullSetChanged;

    // The number of the latest settling timer. A timer with another number is stale.
    private long _timerNumber = previous?._timerNumber ?? 0;

    public NodeSet Low { get; private set; } = previous?.Low ?? NodeSet.Empty;

    public NodeSet Full { get; private set; } = previous?.Full ?? NodeSet.Empty;

    /// <summary>
    /// The nodes that resources avoid: <see cref="Full"/>, once that set has stopped changing. Each node measures at a
    /// different moment, so without the delay disks that fill or empty together would drive resources from one node to
    /// the next (scenario <c>no-resource-stops-when-all-disks-are-out-of-space</c>).
    /// </summary>
    public NodeSet Avoided { get => field & configuration.AllNodes; private set; } = previous?.Avoided ?? NodeSet.Empty;

    /// <summary>Updates the sets from the nodes' disk attributes. Returns true if a new plan is needed.</summary>
    public bool Apply(AttributesChanged changed)
    {
        var before = Full;
        // A whole list has all attributes, and not only the changes.
        if (changed.IsWhole)
        {
            Low = NodeSet.Empty;
            Full = NodeSet.Empty;
        }
        for (var i = 0; i < changed.Changes.Count; i++)
        {
            var (name, value) = changed.Changes[i];
            var isDiskStatus = name == AttributeName.DiskStatus(name.Owner);
            if (!isDiskStatus || configuration.FindNode(name.Owner) is not { } node) continue;
            Low = value == AttributeName.DiskIsLow ? Low + node : Low - node;
            Full = value == AttributeName.DiskIsFull ? Full + node : Full - node;
        }

        _hasFullSetChanged |= Full != before;
        // Normally Avoided changes only when the settling time ends (OnSettled).
        if (_hasCaughtUp) return false;

        // This node is still catching up on past changes, which apply at once. IsCurrent marks the end of that phase.
        _hasCaughtUp = changed.IsCurrent;
        return UpdateAvoided();
    }

    /// <summary>Restarts the settling time if the set of full disks has changed.</summary>
    public void RestartSettleTimer(Effects effects)
    {
        if (!_hasFullSetChanged) return;
        _timerNumber++;
        effects.After(SettleTime, new DisksSettled(_timerNumber));
        _hasFullSetChanged = false;
    }

    /// <summary>Ends the settling time, unless the timer is stale. Returns true if a new plan is needed.</summary>
    public bool OnSettled(DisksSettled due) => due.Timer == _timerNumber && UpdateAvoided();

    /// <summary>
    /// Returns the warnings about peers' disks. An absent node cannot withdraw its report, so it gets a separate
    /// warning.
    /// </summary>
    public IEnumerable<Finding> GetPeerFindings(NodeId self, NodeSet members)
    {
        foreach (var node in (Low & members) - self) yield return PeerLow.About(configuration.NameOf(node));
        foreach (var node in (Full & configuration.AllNodes) - self)
            yield return members.Contains(node)
                ? PeerFull.About(configuration.NameOf(node))
                : AbsentFull.About(configuration.NameOf(node));
    }

    private bool UpdateAvoided()
    {
        var before = Avoided;
        Avoided = Full;
        return Avoided != before;
    }
}

/// <summary>
/// The timer that ends the settling time. Unless a later timer is pending, no disk has filled or emptied since it was
/// set.
/// </summary>
internal sealed record DisksSettled(long Timer) : Alarm;
