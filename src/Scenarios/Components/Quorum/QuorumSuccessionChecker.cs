using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>
/// Checks invariant S3 (<c>single-dc</c>: at most one partition has quorum) for the quorum rules that can move quorum
/// from one half of the cluster to the other, such as a witness. A frozen node may still believe in an old quorate
/// view, so one instant proves nothing. This class therefore checks the whole history of quorate views:
/// <list type="number">
/// <item>Some quorum rule must entitle each of these views to quorum.</item>
/// <item>In order of id, each view must share a member with the next. The shared member has left the earlier view, and
/// knows what was committed in it.</item>
/// </list>
/// </summary>
/// <remarks>
/// The chain of shared members may break when an operator begins a new history by a recovery or a restore, or when all
/// disks that remember a view are lost. Such a break is a violation unless an exemption covers it.
/// </remarks>
internal sealed class QuorumSuccessionChecker(ITruth truth)
{
    private const int MaxViews = 10_000;

    // The quorate views in order of id.
    private readonly List<View> _views = [];

    // By view: the number of recoveries and restores that came before it. Absent means none.
    private readonly Dictionary<ViewId, int> _recoveriesBefore = [];

    // By node: its last quorate view that was checked.
    private readonly View?[] _lastViewByNode = new View?[truth.Cluster.Nodes.Count];

    // Whether the cluster may have got quorum without counting its zones. That is so if it has run at a protocol level
    // that does not store zones, or if its first view has no majority by zones. It is passed to an exemption.
    private bool _wasFoundedWithoutZones;

    private QuorumHistory Quorums => truth.Exemptions.Quorums;

    /// <summary>
    /// Records and checks each new quorate view. Outside the simulator it only records them, because only the simulator
    /// sees every view.
    /// </summary>
    public string? Check()
    {
        foreach (var node in truth.Cluster.MemberNodes)
        {
            if (!truth.Quorate(node) || truth.ViewOf(node) is not { } view) continue;
            if (ReferenceEquals(_lastViewByNode[node.Index], view)) continue;
            _lastViewByNode[node.Index] = view;
            var isFoundingView = view.Newcomers == view.Nodes;
            _wasFoundedWithoutZones |= view.Level < FeatureLevel.FoundingZones
                || (isFoundingView && !VoteMajority.IsHeldBy(view.Nodes, truth.Cluster));
            if (RecordAndCheck(view) is { } violation) return violation;
        }

        return null;
    }

    /// <summary>Adds a quorate view to the history, and checks it if it is new.</summary>
    private string? RecordAndCheck(View view)
    {
        // Null if nothing is to be checked: the cluster has no rule that moves quorum, or this is not the simulator.
        var simulator = Quorums.HasQuorumRules
            ? truth.GetSimulatorTruthOrSkip("that quorum moves only as its rules allow")
            : null;
        if (simulator is not null && FindIndexInHistory(view) < 0)
        {
            var forgotten = _views.Find(each => IsForgotten(each, view));
            if (forgotten is not null && !IsForgettingExcused())
                return $"{Describe(view)} has quorum, and no disk in it remembers {Describe(forgotten)}";
        }

        if (InsertIfNew(view) is not { } index) return null;
        if (simulator is null) return null;

        var isQuorumJustified = IsEntitledToQuorum(index, truth.Cluster, simulator.Witness)
            || VotesInTransitionExemption.ExcusesQuorum(
                simulator, view, file => IsEntitledToQuorum(index, file, simulator.Witness))
            || ZonesNotStoredExemption.Excuses(simulator, view, _wasFoundedWithoutZones);
        if (!isQuorumJustified) return $"{Describe(view)} has quorum, which no rule gives it";

        // The view must share a member with its predecessor in the history, and with its successor.
        var gap = FindGap(index - 1) ?? FindGap(index);
        return gap is not null && !FoundedAnewExemption.Excuses(truth) ? gap : null;
    }

    /// <summary>
    /// Whether a chain of views with shared members connects the two views. A broken chain is accepted if the exemption
    /// for a newly founded cluster applies.
    /// </summary>
    public bool AreConnected(View first, View second)
    {
        if (!Quorums.HasQuorumRules) return false;
        var from = FindIndexInHistory(first);
        var to = FindIndexInHistory(second);
        // A negative index means that one of the views is not in the history, which counts as a break in the chain.
        for (var i = Math.Min(from, to); i < Math.Max(from, to); i++)
            if (i < 0 || !_views[i].Nodes.Overlaps(_views[i + 1].Nodes))
                return FoundedAnewExemption.Excuses(truth);

        // If neither view is in the history, both indexes are -1 and the loop has not run.
        return from >= 0;
    }

    /// <summary>
    /// Returns the view's index in the history, or -1. Members and disks are compared too, because a reinstalled
    /// cluster reuses view ids.
    /// </summary>
    private int FindIndexInHistory(View view) =>
        _views.FindLastIndex(each => each.Id == view.Id && each.Nodes == view.Nodes && HaveSameDisks(each, view));

    private bool HaveSameDisks(View known, View view) =>
        view.Nodes.Where(node => GetDiskNumber(known, node) != GetDiskNumber(view, node)).IsEmpty;

    /// <returns>The index at which the view was inserted; null if it was already known.</returns>
    private int? InsertIfNew(View view)
    {
        if (FindIndexInHistory(view) >= 0) return null;
        if (_views.Count == MaxViews) _views.RemoveAt(0);
        if (Quorums.WasRecovered) _recoveriesBefore[view.Id] = Quorums.RecoveryCount;

        _views.RemoveAll(each => IsForgotten(each, view));
        var index = _views.FindLastIndex(each => each.Id.Packed <= view.Id.Packed) + 1;
        _views.Insert(index, view);
        return index;
    }

    /// <summary>
    /// Returns whether the new view shows that a known view has been forgotten. View ids normally grow. If the new id
    /// is not higher, and a common member has a newer disk, the ids have restarted because the old disks were lost.
    /// </summary>
    private bool IsForgotten(View known, View view)
    {
        if (known.Id.Packed < view.Id.Packed) return false;
        var commonMembers = known.Nodes & view.Nodes;
        var membersWithNewerDisk = commonMembers.Where(node => GetDiskNumber(known, node) < GetDiskNumber(view, node));
        return !membersWithNewerDisk.IsEmpty;
    }

    private bool IsForgettingExcused() => FoundedAnewExemption.Excuses(truth)
        || SurvivorGivenUpExemption.ExcusesForgottenView(truth) || ReplicatedStateLostExemption.Excuses(truth);

    /// <summary>Returns which disk the node had in that view. The number grows when its disk is replaced.</summary>
    private int GetDiskNumber(View view, NodeId node) => truth.DiskOf(node, view.IncarnationOf(node));

    /// <summary>Returns a violation if the view at that index and the next one have no common member.</summary>
    private string? FindGap(int index)
    {
        if (index < 0 || index + 1 == _views.Count) return null;
        var earlier = _views[index];
        var later = _views[index + 1];
        if (earlier.Nodes.Overlaps(later.Nodes)) return null;

        var isRecoveryBetween =
            _recoveriesBefore.GetValueOrDefault(earlier.Id) != _recoveriesBefore.GetValueOrDefault(later.Id);
        if (SurvivorGivenUpExemption.ExcusesGap(truth, earlier, later, isRecoveryBetween)) return null;
        var isPair = (earlier.Nodes | later.Nodes).Count == 2 && Quorums.ExpectedWinners is { MayBeTwoNode: true };
        return SplitPairExemption.Excuses(truth, isPair)
            ? null
            : $"quorum passes from {Describe(earlier)} to {Describe(later)}, which have no member in common";
    }

    /// <summary>Whether a quorum rule of the given cluster file gives quorum to the view at that index.</summary>
    private bool IsEntitledToQuorum(int index, ClusterConfiguration file, IWitnessTruth witness)
    {
        var view = _views[index];
        var rules = file.Quorum;
        // Positive for a majority of the votes, and zero for a tie.
        var voteMargin = VoteMajority.CompareToRest(view.Nodes, file);
        if (voteMargin > 0 || rules.TwoNode) return true;

        // A quorum plug-in may break a tie, for this view (positive) or against it (negative). With last-man-standing
        // the tie depends on the electorate, so the plug-in is asked further below instead.
        if (rules.LastManStanding is null)
        {
            var plugInMargin = VoteMajority.GetPlugInTiePreference(view.Nodes, file.MemberNodes, file);
            if (plugInMargin != 0) return plugInMargin > 0;
        }

        // Before a planned leave, an earlier view may have handed its deciding vote (that of the witness or of the
        // tie-breaker node) to members of this view.
        var wasHandedOver = Quorums.ExpectedWinners?.Handovers.HoldsHandedOverVote(view, file) == true;
        if (rules.Witness is not null)
        {
            // A witness breaks only ties, except for an arbiter with the algorithm lms ("last man standing").
            var witnessDecides = voteMargin == 0 || rules.Device is { Algorithm: DeviceAlgorithm.Lms };
            if (!witnessDecides) return false;
            var containsPreviousView = index > 0 && view.Nodes.Contains(_views[index - 1].Nodes);
            if (wasHandedOver || containsPreviousView) return true;

            // Otherwise the witness must have voted for some of these members, in this view or an earlier one.
            return witness.Grants.Exists(
                grant => view.Nodes.Contains(grant.Members) && grant.View.Packed <= view.Id.Packed);
        }

        // Last-man-standing shrinks the electorate to the members of recent views. The checker does not know which
        // electorate the members have stored, so it accepts the most favourable one. The candidates are the members of
        // each earlier view and all configured members, each together with the members of this view.
        var earlierElectorates = _views.Take(index).Select(each => each.Nodes).Append(file.MemberNodes).ToList();
        if (rules.LastManStanding is not null)
            voteMargin =
                earlierElectorates.Max(each => VoteMajority.CountVoteMargin(view.Nodes, each | view.Nodes, file)
                    + VoteMajority.GetPlugInTiePreference(view.Nodes, each | view.Nodes, file));
        if (voteMargin != 0) return voteMargin > 0;

        // A tie is won with a handed-over vote, or with the node that auto-tie-breaker names.
        return wasHandedOver
            || earlierElectorates.Exists(each => view.Nodes.Overlaps(VoteMajority.FindAutoTieBreaker(each, file)));
    }

    private string Describe(View view) => $"view {view.Id} of {truth.Cluster.NamesOf(view.Nodes)}";
}
