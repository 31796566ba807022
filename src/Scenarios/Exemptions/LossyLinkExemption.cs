using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Exempts the fencing of either end of a lossy link, if sampled packet loss cannot show which end is at fault.
/// </summary>
internal sealed class LossyLinkExemption(IExactTruth truth)
{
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
    public bool Excuses(NodeId target)
    {
        var indistinguishableEnds = truth.Cluster.AllNodes.Where(other => truth.LookedAlikeAt(target, other) is { } at
            && !truth.HasLastedLongEnough(at) && !WasFencingRequested(other));
        if (indistinguishableEnds.IsEmpty || !truth.Exempts(Definition)) return false;
        _lastGrant = (target, indistinguishableEnds, truth.Now);
        return true;
    }

    /// <summary>
    /// Returns whether the target is the other end of a link whose first end was just fenced. This applies for only a
    /// token, because afterwards another of its lossy links may have broken, which is a separate fault.
    /// </summary>
    public bool IsOtherEndOfFencedLink(NodeId target) => _lastGrant.OtherEnds.Contains(target)
        && truth.Now - _lastGrant.At <= truth.Cluster.Timing.Token.Ticks
        && truth.HasLastedLongEnough(truth.SoundSince(target));

    private bool WasFencingRequested(NodeId node) => truth.Fencing.Entries.Any(
        each => each.Kind == FencingKind.Asked && each.Target == node && !truth.HasLastedLongEnough(each.Time));
}
