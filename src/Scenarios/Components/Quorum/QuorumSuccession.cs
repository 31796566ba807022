using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>
/// Checks S3 for rules that can move quorum from one half of the cluster to the other. A frozen node may still believe
/// in a view that is disjoint from the current winner, so this checks the whole history instead of one instant. In
/// order of id, each quorate view must share a member with the next. That member has left the earlier view, and knows
/// what was committed in it. Each new quorate view must also be entitled to quorum by some rule.
/// </summary>
internal sealed class QuorumSuccession(ITruth truth)
{
    private const int MaxViews = 10_000;

    // The quorate views in order of id, and for each the number of recoveries and restores that came before it.
    private readonly List<View> _views = [];
    private readonly Dictionary<ViewId, int> _revivalsBefore = [];
    private readonly View?[] _last = new View?[truth.Cluster.Nodes.Count];

    // True if the cluster had quorum below protocol level 4, or if its founders have no majority when counted by zones.
    private bool _hasPlainBeginning;

    private QuorumHistory History => truth.Exemptions.Quorums;

    /// <summary>
    /// Records and checks each new quorate view. Outside the simulator it only records them, because only the simulator
    /// sees every view.
    /// </summary>
    public string? Check()
    {
        foreach (var node in truth.Cluster.MemberNodes)
        {
            if (!truth.Quorate(node) || truth.ViewOf(node) is not { } view) continue;
            if (ReferenceEquals(_last[node.Index], view)) continue;
            _last[node.Index] = view;
            _hasPlainBeginning |= view.Level < FeatureLevel.FoundingZones
                || (view.Newcomers == view.Nodes && !MostVotes.Have(view.Nodes, truth.Cluster));
            var exact = History.HasRules ? truth.ExactFor("that quorum moves only as its rules allow") : null;
            if (exact is not null && PlaceOf(view) < 0
                && _views.Find(each => IsForgotten(each, view)) is { } forgotten && !MayForget())
                return $"{Describe(view)} has quorum, and no disk in it remembers {Describe(forgotten)}";
            if (Add(view) is not { } place || exact is null) continue;
            var isQuorumJustified = IsEntitled(place, truth.Cluster, exact.Witness)
                || VotesInTransitionExemption.ExcusesQuorum(exact, view, file => IsEntitled(place, file, exact.Witness))
                || ZonesNotStoredExemption.Excuses(exact, view, _hasPlainBeginning);
            if (!isQuorumJustified) return $"{Describe(view)} has quorum, which no rule gives it";
            if ((FindGap(place - 1) ?? FindGap(place)) is { } gap && !FoundedAnewExemption.Excuses(truth)) return gap;
        }

        return null;
    }

    /// <summary>Whether quorum has passed from one of the two views to the other, through common members.</summary>
    public bool Connects(View one, View other)
    {
        if (!History.HasRules) return false;
        var from = PlaceOf(one);
        var to = PlaceOf(other);
        for (var i = Math.Min(from, to); i < Math.Max(from, to); i++)
            if (i < 0 || !_views[i].Nodes.Overlaps(_views[i + 1].Nodes))
                return FoundedAnewExemption.Excuses(truth);
        return from >= 0;
    }

    /// <summary>
    /// Returns the view's index in the history, or -1. Members and disks are compared too, because a reinstalled
    /// cluster reuses view ids.
    /// </summary>
    private int PlaceOf(View view) => _views.FindLastIndex(each => each.Id == view.Id && each.Nodes == view.Nodes
        && view.Nodes.Where(node => DiskIn(each, node) != DiskIn(view, node)).IsEmpty);

    /// <returns>The index at which the view was inserted; null if it was already known.</returns>
    private int? Add(View view)
    {
        if (PlaceOf(view) >= 0) return null;
        if (_views.Count == MaxViews) _views.RemoveAt(0);
        if (History.IsRevived) _revivalsBefore[view.Id] = History.Revivals;

        _views.RemoveAll(each => IsForgotten(each, view));
        var place = _views.FindLastIndex(each => each.Id.Packed <= view.Id.Packed) + 1;
        _views.Insert(place, view);
        return place;
    }

    /// <summary>
    /// Returns whether a known view has been forgotten: the new view's id is not higher, and a common member has a
    /// newer disk. Ids restart below a view that no remaining disk remembers.
    /// </summary>
    private bool IsForgotten(View known, View view) => known.Id.Packed >= view.Id.Packed
        && !(known.Nodes & view.Nodes).Where(node => DiskIn(known, node) < DiskIn(view, node)).IsEmpty;

    private bool MayForget() => FoundedAnewExemption.Excuses(truth)
        || SurvivorGivenUpExemption.ExcusesForgottenView(truth) || ReplicatedStateLostExemption.Excuses(truth);

    private int DiskIn(View view, NodeId node) => truth.DiskOf(node, view.IncarnationOf(node));

    /// <summary>Returns a violation if the view at that index and the next one have no common member.</summary>
    private string? FindGap(int place)
    {
        if (place < 0 || place + 1 == _views.Count) return null;
        var earlier = _views[place];
        var later = _views[place + 1];
        if (earlier.Nodes.Overlaps(later.Nodes)) return null;

        var isRecoveryBetween =
            _revivalsBefore.GetValueOrDefault(earlier.Id) != _revivalsBefore.GetValueOrDefault(later.Id);
        if (SurvivorGivenUpExemption.ExcusesGap(truth, earlier, later, isRecoveryBetween)) return null;
        var isPair = (earlier.Nodes | later.Nodes).Count == 2 && History.Winners is { MayBePair: true };
        return SplitPairExemption.Excuses(truth, isPair)
            ? null
            : $"quorum passes from {Describe(earlier)} to {Describe(later)}, which have no member in common";
    }

    /// <summary>Whether a quorum rule of the given cluster file gives quorum to the view at that index.</summary>
    private bool IsEntitled(int place, ClusterConfiguration file, IWitnessTruth witness)
    {
        var view = _views[place];
        var rules = file.Quorum;
        // Positive for a majority of the votes, and zero for a tie.
        var lead = MostVotes.Weigh(view.Nodes, file);
        if (lead > 0 || rules.TwoNode) return true;
        if (rules.LastManStanding is null)
        {
            var plugInLead = MostVotes.PlugInLead(view.Nodes, file.MemberNodes, file);
            if (plugInLead != 0) return plugInLead > 0;
        }
        var isHeir = History.Winners?.Handovers.Favour(view, file) == true;
        if (rules.Witness is not null)
        {
            var witnessDecides = lead == 0 || rules.Device is { Algorithm: DeviceAlgorithm.Lms };
            if (!witnessDecides) return false;
            var containsPreviousView = place > 0 && view.Nodes.Contains(_views[place - 1].Nodes);
            if (isHeir || containsPreviousView) return true;
            return witness.Grants.Exists(
                grant => view.Nodes.Contains(grant.Members) && grant.View.Packed <= view.Id.Packed);
        }

        // The most favourable electorate possible is the members of an earlier view plus the current members.
        var earlier = _views.Take(place).Select(each => each.Nodes).Append(file.MemberNodes).ToList();
        if (rules.LastManStanding is not null)
            lead = earlier.Max(each => MostVotes.Lead(view.Nodes, each | view.Nodes, file)
                + MostVotes.PlugInLead(view.Nodes, each | view.Nodes, file));
        return lead > 0
            || (lead == 0 && (isHeir || earlier.Exists(each => view.Nodes.Overlaps(MostVotes.TieBreaker(each, file)))));
    }

    private string Describe(View view) => $"view {view.Id} of {truth.Cluster.NamesOf(view.Nodes)}";
}
