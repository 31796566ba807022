using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Checks the part of invariant L2 that says that no node is fenced without need. It also runs
/// <see cref="NeedlessStopChecker"/>, which checks the other part: no resource is stopped without need.
/// </summary>
/// <remarks>
/// <para>Fencing is needless in four cases:</para>
/// <list type="number">
/// <item>The target has long been healthy, has had no failure, and has good links (<see cref="CheckCause"/>).</item>
/// <item>A node keeps requesting the fencing of a target that was reported off and has not been on since.</item>
/// <item>Two nodes fence each other.</item>
/// <item>A node with a defect, such as an unplugged cable, fences a healthy node that should have won the race.</item>
/// </list>
/// <para>
/// A requester may repeat an answered request once, and retry that repetition until it is answered too. For example,
/// n1 is told that n3 is off, and then learns that n2 has seen a later incarnation of n3. The answer no longer proves
/// that n3 is off, so n1 asks again. Each further repetition needs a view that knows of a still later incarnation.
/// </para>
/// </remarks>
internal sealed class NeedlessFencingChecker(IServiceTruth truth) : IChecker
{
    // By requester: the targets that a fence device has reported off to it.
    private readonly NodeSet[] _reportedOff = new NodeSet[truth.Cluster.Nodes.Count];

    // By requester: the targets that it has requested to fence again, although they were reported off.
    private readonly NodeSet[] _repetitionRequested = new NodeSet[truth.Cluster.Nodes.Count];

    // By requester: the targets for which that repetition has been answered, so that no further one is allowed.
    private readonly NodeSet[] _repetitionAnswered = new NodeSet[truth.Cluster.Nodes.Count];

    // By requester: the incarnation to which the sets above belong.
    private readonly int[] _requesterIncarnations = new int[truth.Cluster.Nodes.Count];

    // By target: the incarnation in which it was last fenced, and by which node.
    private readonly int[] _fencedIncarnations = new int[truth.Cluster.Nodes.Count];
    private readonly NodeId[] _fencedBy = new NodeId[truth.Cluster.Nodes.Count];

    // By requester and target: the target's latest incarnation in the requester's view, as of the last request.
    private readonly ulong[,] _targetIncarnationsAtLastRequest =
        new ulong[truth.Cluster.Nodes.Count, truth.Cluster.Nodes.Count];

    // By requester and target: set if the last request came from a node with a defect (see DescribeDefect), which
    // should have let its healthy target fence first. That becomes a violation only if the power is then really cut.
    private readonly string?[,] _defects = new string?[truth.Cluster.Nodes.Count, truth.Cluster.Nodes.Count];
    private readonly StopCauseTracker _causes = new(truth);
    private readonly LossyLinkExemption _lossyLink = new(truth);
    private long _checkedEntryCount;

    public Aspect Judges => Aspect.Fencing | Aspect.Resources | Aspect.Views | Aspect.Machines | Aspect.Raised;

    private NeedlessStopChecker StopChecker => field ??= new NeedlessStopChecker(truth, _causes);

    private ZoneStopChecker ZoneChecker => field ??= new ZoneStopChecker(truth, StopChecker);

    public string? Look()
    {
        _causes.Update();
        var entries = truth.Fencing.Entries;
        // Entries has only the most recent entries of the fencing log, while Count includes all that were ever added.
        var newEntryCount = (int)Math.Min(entries.Count, truth.Fencing.Count - _checkedEntryCount);
        _checkedEntryCount = truth.Fencing.Count;
        for (var i = entries.Count - newEntryCount; i < entries.Count; i++)
            if (CheckEntry(entries[i]) is { } violation)
                return violation;
        return StopChecker.Check() ?? ZoneChecker.Check();
    }

    private string? CheckEntry(FencingEntry entry) => entry.Kind switch
    {
        FencingKind.Asked => CheckRequest(entry),
        FencingKind.Cut => CheckPowerCut(entry),
        FencingKind.Told => RecordReportedOutcome(entry),
        FencingKind.Restored => OnRestored(entry.Target),
        _ => null,
    };

    /// <summary>Checks a fencing request: whether it repeats an answered one, and whether it has a cause.</summary>
    private string? CheckRequest(FencingEntry entry)
    {
        var requester = truth.Cluster.NameOf(entry.By);
        var target = truth.Cluster.NameOf(entry.Target);
        ResetIfRestarted(entry.By);
        _defects[entry.By.Index, entry.Target.Index] = null;
        AllowRepetitionForLaterIncarnation(entry);
        var isRepetition = _reportedOff[entry.By.Index].Contains(entry.Target);
        var hasUsedUpRepetition = _repetitionAnswered[entry.By.Index].Contains(entry.Target);

        // The exemption covers a repetition, unless the one allowed repetition has been answered already.
        if ((isRepetition || hasUsedUpRepetition) && !FencedOnceMoreExemption.Excuses(truth, hasUsedUpRepetition))
            return $"{requester} has {target} fenced again and again, though it was told that {target} is off";
        if (isRepetition) _repetitionRequested[entry.By.Index] += entry.Target;
        return CheckCause(entry, requester, target);
    }

    /// <summary>
    /// Allows one more repetition if the requester's view knows of a later incarnation of the target than it did at the
    /// previous request.
    /// </summary>
    private void AllowRepetitionForLaterIncarnation(FencingEntry entry)
    {
        ref var requestedIncarnation = ref _targetIncarnationsAtLastRequest[entry.By.Index, entry.Target.Index];
        var incarnation = truth.ViewOf(entry.By)?.LastLifeOf(entry.Target) ?? 0;
        if (incarnation > requestedIncarnation) _repetitionAnswered[entry.By.Index] -= entry.Target;
        requestedIncarnation = Math.Max(requestedIncarnation, incarnation);
    }

    /// <summary>Returns a violation if the target was healthy, and nothing else justifies its fencing.</summary>
    private string? CheckCause(FencingEntry entry, string requester, string target)
    {
        // An operator's command, the no-quorum policy or a failure on the target justifies the request.
        if (truth.IsOrderedFenced(entry.Target)) return null;
        var fencesItself = entry.By == entry.Target && truth.Cluster.Properties.NoQuorumPolicy == NoQuorumPolicy.Fence;
        if ((fencesItself && !truth.Quorate(entry.By)) || _causes.RequiresFencing(entry.Target)) return null;
        if (_lossyLink.IsOtherEndOfFencedLink(entry.Target))
            return $"{requester} fences {target}, although {truth.Cluster.NameOf(_lossyLink.LastFencedNode)} at the "
                + $"other end of the "
                + "lossy link is fenced already";

        // If the requester has a defect, remember it. CheckPowerCut reports it if the target really loses power.
        var decidedAt = GetDecisionTime(entry);
        if (ShouldHaveLostRace(entry, decidedAt))
            _defects[entry.By.Index, entry.Target.Index] = DescribeDefect(entry.By);

        // The fencing is needless if the target was healthy for long enough before the decision, and in addition
        // - had good links to a majority of the nodes ("well"), or
        // - had no faulty link to any running node ("faultless").
        // The second case matters when too few nodes are running to form a majority.
        var wasWell = truth.HadLastedLongEnough(truth.WellSince(entry.Target), decidedAt);
        if (!wasWell)
        {
            var wasFaultless = truth.HadLastedLongEnough(truth.FaultlessSince(entry.Target), decidedAt);
            if (!wasFaultless || DegradedMemberExemption.ExcusesFencingAfterMinority(truth, entry.Target, decidedAt))
                return null;
            return $"{requester} has {target} fenced, which had no fault, while too few others were running";
        }
        var isExempt = _lossyLink.TryExcuseFencing(entry.Target)
            || NotAdmittedExemption.ExcusesFencing(truth, _causes.Nodes, entry.Target)
            || DivergedHistoriesExemption.ExcusesFencing(truth, entry.Target)
            || DegradedMemberExemption.ExcusesAbsence(truth, entry, decidedAt);
        if (isExempt) return null;
        return $"{requester} has {target} fenced, which is healthy and has good links, and had nothing failed";
    }

    /// <summary>
    /// Returns the time as of which a fencing request is judged. That is normally when the coordinator decided to
    /// fence, because the request may then wait for a delay, a heuristic or an earlier fencing level while the target
    /// stays out of the view. One decision covers one request for each device. Any further request is a new decision,
    /// and is judged as of now (scenario <c>a-delayed-fencing-is-judged-as-of-its-decision</c>).
    /// </summary>
    private long GetDecisionTime(FencingEntry entry)
    {
        if (truth.FencingDecidedAt(entry.Target) is not { } decidedAt || IsTargetInRequesterView(entry))
            return truth.Now;
        var requestsSinceDecision = truth.Fencing.Entries.Count(
            each => each.Kind == FencingKind.Asked && each.Target == entry.Target && each.Time >= decidedAt);
        var deviceCount = truth.Cluster.Fencing.Count(each => !each.IsHeuristic && each.Targets.Contains(entry.Target));
        return requestsSinceDecision <= deviceCount ? decidedAt : truth.Now;
    }

    /// <summary>
    /// Returns whether the requester should have lost the fencing race, because the target has long had no fault and
    /// nothing kept it from fencing first.
    /// </summary>
    private bool ShouldHaveLostRace(FencingEntry entry, long decidedAt)
    {
        if (!truth.Cluster.Properties.ImpairedNodeWaits) return false;

        // If both have a defect, either may win (scenario `a-slow-node-may-win-against-one-without-a-carrier`).
        if (!IsSound(entry.Target)) return false;

        // A remote node fences nobody, so only another member could have won the race for it
        // (scenarios `an-unplugged-lone-member-waits-and-then-fences-a-remote-node` and
        // `a-member-that-has-just-booted-wins-no-race-for-a-remote-node`).
        var rivals = truth.RemoteNodes.Contains(entry.Target)
            ? (truth.Cluster.MemberNodes - entry.By).Where(IsSound)
            : NodeSet.Of(entry.Target);
        var mustRivalsLose = HasQuorumAlone(entry.By) || rivals.Where(IsInLosingMinority) == rivals;
        var isOnlyRequesterQuorate = rivals.Where(truth.Quorate).IsEmpty && mustRivalsLose;
        return !isOnlyRequesterQuorate && !rivals.Where(CouldFenceRequester).IsEmpty;

        bool IsSound(NodeId node) =>
            truth.HadLastedLongEnough(truth.FaultlessSince(node), decidedAt) && DescribeDefect(node) is null;

        bool CouldFenceRequester(NodeId node) =>
            !truth.Cluster.Fencing.Any(device => truth.FailsRequest(device.Index, node, entry.By));
    }

    /// <summary>
    /// Returns whether the node has quorum alone, through <c>two-node</c>, its votes or a tie-breaker. Such a node need
    /// not let its peer fence first, because a peer without quorum cannot fence
    /// (scenario <c>a-node-with-most-votes-and-no-carrier-waits-and-then-fences</c>).
    /// </summary>
    private bool HasQuorumAlone(NodeId node)
    {
        if (truth.Cluster.Quorum.TwoNode) return true;
        if (2 * truth.Cluster.Nodes[node.Index].Votes > truth.Cluster.Nodes.Sum(each => each.Votes)) return true;

        // The node has requested fencing, so it has quorum. If it is alone and has no witness, a tie-breaker gave that.
        var membersInView = truth.ViewOf(node)?.Nodes - truth.RemoteNodes;
        return truth.Cluster.Quorum.Witness is null && membersInView?.Count == 1;
    }

    /// <summary>
    /// Returns whether the node's view loses by the zones or the votes. Except under <c>lms</c> a witness only breaks a
    /// tie, so it cannot help that view (scenarios <c>a-zone-without-a-carrier-wins-against-half-a-zone</c> and
    /// <c>half-of-the-votes-win-without-a-carrier-against-a-minority</c>).
    /// </summary>
    private bool IsInLosingMinority(NodeId node) =>
        truth.Cluster.Quorum.Device?.Algorithm != DeviceAlgorithm.Lms && truth.ViewOf(node) is { } view
        && VoteMajority.CompareToRest(view.Nodes, truth.Cluster) < 0;

    /// <summary>
    /// Describes a fault that the node can detect itself, and that obliges it to let a healthy peer win; null if it has
    /// none.
    /// </summary>
    private string? DescribeDefect(NodeId node)
    {
        if (truth.Unplugged.Contains(node)) return "no carrier";
        return truth.SlowNodes.Contains(node) ? "a slow processor" : null;
    }

    private bool IsTargetInRequesterView(FencingEntry entry) =>
        truth.ViewOf(entry.By)?.Nodes.Contains(entry.Target) == true;

    /// <summary>Checks a power cut: its requester must have no defect, and must not be fenced by its target.</summary>
    private string? CheckPowerCut(FencingEntry entry)
    {
        var requester = entry.By.Index;
        var target = entry.Target.Index;
        // The fencing is mutual if the target has fenced the requester before, and the requester is still off. A slow
        // device may only now execute the request of an earlier incarnation, which does not count.
        var requesterIncarnation = truth.LifeOf(entry.By);
        var incarnationAtRequest = entry.ByLife;
        var isRequesterStillOff = _fencedIncarnations[requester] == requesterIncarnation
            && incarnationAtRequest == requesterIncarnation
            && !truth.HasPower(entry.By);
        var isMutual = isRequesterStillOff && _fencedBy[requester] == entry.Target;
        _fencedIncarnations[target] = truth.LifeOf(entry.Target);
        _fencedBy[target] = entry.By;
        if (_defects[requester, target] is { } defect)
            return $"{truth.Cluster.NameOf(entry.By)}, which has {defect}, fences the healthy "
                + truth.Cluster.NameOf(entry.Target);
        return isMutual ? $"{truth.Cluster.NamesOf(NodeSet.Of(entry.By) + entry.Target)} cut each other off" : null;
    }

    /// <summary>Records the outcome that a requester has learned. This is never a violation.</summary>
    private string? RecordReportedOutcome(FencingEntry entry)
    {
        var requester = entry.By.Index;
        ResetIfRestarted(entry.By);
        if (entry.Outcome != PowerOutcome.Off)
        {
            // The device retracts, or cannot confirm, its earlier report, so a new request is justified.
            ForgetReports(requester, entry.Target);
            return null;
        }

        if (!truth.IsUp(entry.By)) return null;

        // While the target is still in the requester's view, this report says nothing about the next view.
        if (truth.ViewOf(entry.By)?.Contains(entry.Target) == true) return null;
        if (_repetitionRequested[requester].Contains(entry.Target)) _repetitionAnswered[requester] += entry.Target;
        _reportedOff[requester] += entry.Target;
        return null;
    }

    /// <summary>Forgets that the target was reported off, as it has power again. This is never a violation.</summary>
    private string? OnRestored(NodeId target)
    {
        foreach (var requester in truth.Cluster.AllNodes) ForgetReports(requester.Index, target);
        return null;
    }

    // Forgets what was reported to an earlier incarnation of the requester.
    private void ResetIfRestarted(NodeId requester)
    {
        if (_requesterIncarnations[requester.Index] == truth.LifeOf(requester)) return;
        _requesterIncarnations[requester.Index] = truth.LifeOf(requester);
        foreach (var target in _reportedOff[requester.Index]) ForgetReports(requester.Index, target);
    }

    private void ForgetReports(int requester, NodeId target)
    {
        _reportedOff[requester] -= target;
        _repetitionRequested[requester] -= target;
        _repetitionAnswered[requester] -= target;
    }
}
