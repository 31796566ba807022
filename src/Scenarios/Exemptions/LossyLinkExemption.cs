using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Exempts the fencing of either end of a lossy link, if sampled packet loss cannot show which end is at fault.
/// </summary>
/// <remarks>
/// Suppose that the link between n1 and n2 is broken, and that n2 also loses a few packets on its other links. The
/// nodes' samples may miss that small loss, so they may fence n1 instead of n2. That is excused. Fencing both is not.
/// <para>
/// <c>truth.HasLastedLongEnough(time)</c> means that the time is so long ago that no decision from before it can still
/// be in progress. Any later time is called recent here.
/// </para>
/// </remarks>
internal sealed class LossyLinkExemption(IExactTruth truth)
{
    // The last excused fencing: its target, the nodes at the other ends of the target's lossy links, and its time.
    private (NodeId Target, NodeSet OtherEnds, long At) _lastGrant;

    public static Exemption Definition { get; } = new(
        "lossy-link",
        "Packet loss is measured by sampling. If the two ends of a broken link differ only by a loss below 50 %, "
        + "the sample may blame either end. Either end may then be fenced, but not both.");

    /// <summary>The last node that was fenced under this exemption.</summary>
    public NodeId LastFencedNode => _lastGrant.Target;

    /// <summary>
    /// Excuses the fencing of a target that recently could not be told apart from the other end of a link, unless the
    /// fencing of that end was requested too. Remembers the target for <see cref="IsOtherEndOfFencedLink"/>.
    /// </summary>
    public bool TryExcuseFencing(NodeId target)
    {
        var indistinguishableEnds = truth.Cluster.AllNodes.Where(
            other => WereRecentlyIndistinguishable(target, other) && !WasFencingRecentlyRequested(other));
        if (indistinguishableEnds.IsEmpty) return false;

        // This call counts a use of the exemption, so it comes last. It fails if the exemption is not allowed.
        if (!truth.Exempts(Definition)) return false;
        _lastGrant = (target, indistinguishableEnds, truth.Now);
        return true;
    }

    /// <summary>
    /// Returns whether the target is the other end of a link whose first end was just fenced, and has no recent fault
    /// of its own. The checker reports the fencing of such a target as a violation.
    /// </summary>
    public bool IsOtherEndOfFencedLink(NodeId target)
    {
        if (!_lastGrant.OtherEnds.Contains(target)) return false;

        // After one token timeout, another lossy link of the target may have broken, which is a separate fault.
        var wasJustFenced = truth.Now - _lastGrant.At <= truth.Cluster.Timing.Token.Ticks;
        if (!wasJustFenced) return false;

        var healthySince = truth.SoundSince(target);
        return truth.HasLastedLongEnough(healthySince);
    }

    /// <summary>Whether it was recently unclear which of the two nodes was to blame for their faulty link.</summary>
    private bool WereRecentlyIndistinguishable(NodeId target, NodeId other) =>
        truth.LookedAlikeAt(target, other) is { } lastTime && !truth.HasLastedLongEnough(lastTime);

    private bool WasFencingRecentlyRequested(NodeId node) => truth.Fencing.Entries.Any(
        entry => entry.Kind == FencingKind.Asked && entry.Target == node && !truth.HasLastedLongEnough(entry.Time));
}
