using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Tracks which nodes may lack part of the replicated state, based on their disks, their views and the entries that
/// they have applied. A node's own report is ignored, because a node that waits for no reason would report the same.
/// </summary>
/// <remarks>
/// A "pair" is a cluster of two nodes under the option <c>two-node</c>. A node passes through these phases:
/// <list type="number">
/// <item>It falls behind when it joins others with an empty or rolled-back disk, or meets its peer in a pair.
/// <c>IsBehind</c> and <see cref="MayBeBehind"/> are both true.</item>
/// <item>It catches up by applying a log entry of its own view. Only <see cref="MayBeBehind"/> is still true, because a
/// restart would put the node behind again.</item>
/// <item>Its disk has had time to persist that entry. Both are false.</item>
/// </list>
/// The cluster has "settled" when it has been healthy and idle for some time. The properties record what has happened
/// since then that could have lost commits. Other parts of the test oracle set those that have a public setter.
/// </remarks>
internal sealed class ReplicaLagTracker(SettlingTracker settling)
{
    private const int MaxNodes = 64;

    // For each node, the last incarnation in which it applied an entry of its own view.
    private readonly int[] _caughtUpIncarnation = new int[MaxNodes];

    // For each node, since when its disk has been able to persist that it has caught up; null while it has not.
    private readonly long?[] _persistingSince = new long?[MaxNodes];

    // The nodes that would be behind after a restart, because their disks may not yet record that they caught up.
    private NodeSet _mayBeBehind;

    // The nodes whose disk was replaced since the last check.
    private NodeSet _justReplaced;

    // The value of FullyHealthyHorizon at the last check. That time advances whenever the whole cluster has settled.
    private long _lastHorizon;

    /// <summary>The nodes whose disk was replaced since the whole cluster last settled.</summary>
    public NodeSet Replaced { get; private set; }

    /// <summary>The nodes that have had quorum alone since the whole cluster last settled.</summary>
    public NodeSet HadQuorumAlone { get; private set; }

    /// <summary>
    /// Those of them that had it under <c>two-node</c>, which another rule may have replaced since
    /// (scenario <c>a-commit-is-lost-with-one-disk-of-a-former-pair</c>).
    /// </summary>
    public NodeSet HadQuorumAloneInPair { get; private set; }

    /// <summary>
    /// Whether, since the whole cluster last settled, there was a view of all members in which the members with
    /// replaced disks had a majority.
    /// </summary>
    public bool HasLostMajority { get; set; }

    /// <summary>
    /// Whether, since the whole cluster last settled, a node has voted from a rolled-back disk before any peer could
    /// detect that.
    /// </summary>
    public bool HasUnnoticedRollback { get; set; }

    /// <summary>
    /// Whether the log entry that was applied last is the furthest that any node has ever applied. Invariant S6
    /// (<c>state-agreement</c>) would then have noticed any lost commit.
    /// </summary>
    public bool IsLogComplete { get; set; }

    /// <summary>
    /// Whether a commit is lost, or an invariant was violated under an exemption. Settling does not reset this.
    /// </summary>
    public bool IsDamaged { get; set; }

    public void OnNewDisk(NodeId node)
    {
        Replaced += node;
        _justReplaced += node;
    }

    public void OnQuorateAlone(NodeId node, bool isInPair)
    {
        HadQuorumAlone += node;
        if (isInPair) HadQuorumAloneInPair += node;
    }

    /// <summary>
    /// Returns whether the node has yet to apply an entry of its own view, or its disk has not had time to persist
    /// that.
    /// </summary>
    public bool MayBeBehind(NodeId node) => _mayBeBehind.Contains(node);

    /// <summary>Updates which nodes are behind, after an event of the run.</summary>
    /// <returns>
    /// True if the whole cluster has settled with an intact log, so that no earlier disk replacement has lost anything.
    /// </returns>
    public bool Update(ITruth truth)
    {
        var hasSettledSinceLastCheck = _lastHorizon != settling.FullyHealthyHorizon;
        // Only the simulator can observe a node catching up. In the lab, a settled cluster counts as caught up.
        if (hasSettledSinceLastCheck && truth is not IExactTruth) _mayBeBehind = NodeSet.Empty;
        var isIntact = hasSettledSinceLastCheck && IsLogComplete && !IsDamaged;
        if (isIntact)
        {
            // Nothing was lost, so forget the risks so far. A disk replaced since the last check is still a risk.
            Replaced = _justReplaced;
            HadQuorumAlone = default;
            HadQuorumAloneInPair = default;
            HasLostMajority = false;
            HasUnnoticedRollback = false;
        }
        _lastHorizon = settling.FullyHealthyHorizon;
        _justReplaced = NodeSet.Empty;
        for (var i = 0; i < truth.NewlyInstalled.Count; i++) OnViewInstalled(truth.NewlyInstalled[i], truth);
        if (truth is IExactTruth exact) TrackCatchUps(exact);
        return isIntact;
    }

    /// <summary>
    /// Returns whether the node is the last of a pair, and has not caught up since it met the other one. See the
    /// scenario the-last-of-two-nodes-waits-for-changes-that-it-lacks.
    /// </summary>
    public bool IsAloneInPairAndBehind(ITruth truth, NodeId node) => truth.ViewOf(node) is { Members.Count: 1 }
        && truth.Exemptions.Quorums.MayUseTwoNodeRule(truth.Cluster) && IsBehind(truth, node);

    /// <summary>
    /// Returns whether the node's partition is allowed to wait, because an absent node may be the only one that has the
    /// last commits. That happens in a pair, or in a majority that depends on a node with a new data directory.
    /// </summary>
    public bool MayWaitForAbsentNode(ITruth truth, NodeId node)
    {
        if (truth.ViewOf(node) is not { } view) return false;
        var nodes = view.Nodes;
        // Predicts which nodes must get quorum. Null unless the cluster has zones, or quorum rules such as a witness.
        var expectedWinners = truth.Exemptions.Quorums.ExpectedWinners;
        var hasAllMembers = nodes.Contains(truth.Cluster.MemberNodes - truth.RemovedNodes);
        if (hasAllMembers) return false;

        // The partition need not wait if its nodes that have kept their disks are enough to win by the quorum rules.
        var winsByQuorumRule = expectedWinners?.MustGetQuorum(expectedWinners.GetNodesWithSettledDisks(nodes)) == true;
        if (winsByQuorumRule) return false;
        var behind = nodes.Where(each => IsBehind(truth, each));

        // While the option two-node is being changed, a view has quorum only with certain required nodes.
        var lacksRequiredNode = !nodes.Contains(view.Required);
        if (lacksRequiredNode || HasStartedAlone(truth, node)) return true;
        if (behind.IsEmpty) return false;

        // Some nodes are behind. With quorum rules the partition may then wait, because winsByQuorumRule was false.
        // Without them, it may wait only if its up-to-date nodes are no majority.
        return expectedWinners is not null || !VoteMajority.IsHeldBy(nodes - behind, truth.Cluster);
    }

    /// <summary>
    /// Returns whether the node has started as half of a pair without fencing. It cannot tell a dead peer from a split,
    /// so it commits nothing until an operator confirms. See the scenario
    /// a-pair-without-fencing-promotes-nothing-on-one-node.
    /// </summary>
    private bool HasStartedAlone(ITruth truth, NodeId node)
    {
        var isUnfencedPair = truth.Cluster is { Quorum.TwoNode: true, Properties.FencingEnabled: false }
            || IsPairWithoutStartupFencing(truth);
        if (!isUnfencedPair || truth is not IExactTruth exact) return false;
        // LifeOf returns the node's current incarnation.
        var hasCaughtUpSinceStart = _caughtUpIncarnation[node.Index] == exact.LifeOf(node);
        if (hasCaughtUpSinceStart) return false;
        var confirmedOff = (truth.Cluster.MemberNodes & truth.Fencing.ConfirmedByOperator).Where(truth.Fenced);
        return confirmedOff.IsEmpty;
    }

    /// <summary>
    /// Returns whether a pair runs without <c>startup-fencing</c> and no node is fenced. A lone node then waits as it
    /// does without fencing, until the peer that it never saw is fenced.
    /// </summary>
    private static bool IsPairWithoutStartupFencing(ITruth truth) =>
        truth.Cluster is { Quorum.TwoNode: true, Properties.StartupFencing: false }
        && truth.Cluster.MemberNodes.Where(truth.Fenced).IsEmpty;

    /// <summary>Returns whether the node has fallen behind, and is not known to have caught up since.</summary>
    private bool IsBehind(ITruth truth, NodeId node)
    {
        if (!_mayBeBehind.Contains(node)) return false;
        // The lab does not know incarnations, so there the result is null and the node counts as behind.
        var currentIncarnation = (truth as IExactTruth)?.LifeOf(node);
        return _caughtUpIncarnation[node.Index] != currentIncarnation;
    }

    private void OnViewInstalled(InstalledView installed, ITruth truth)
    {
        var (node, incarnation, view) = installed;
        var hasCaughtUp = truth is IExactTruth && _caughtUpIncarnation[node.Index] == incarnation;
        // Newcomers are the members with empty or rolled-back disks. If all are, there is no state to catch up with.
        var isFoundingView = view.Newcomers == view.Nodes;
        if (hasCaughtUp || isFoundingView) return;
        var meetsPeer = view.Members.Count > 1 && truth.Exemptions.Quorums.MayUseTwoNodeRule(truth.Cluster);
        if (meetsPeer || view.Newcomers.Contains(node)) _mayBeBehind += node;
    }

    private void TrackCatchUps(IExactTruth truth)
    {
        // An entry's term is the id of the view in which it was written. A fetched snapshot does not count.
        for (var i = 0; i < truth.NewlyRaised.Count; i++)
            if (truth.NewlyRaised[i] is (var node, StateApplied { IsFetched: false } applied)
                && applied.At.Term == truth.ViewOf(node)?.Id.Packed)
                _caughtUpIncarnation[node.Index] = truth.LifeOf(node);

        // A node that has caught up stays in _mayBeBehind until its disk has been healthy for a token timeout.
        foreach (var node in _mayBeBehind)
        {
            ref var since = ref _persistingSince[node.Index];
            var hasPersisted = since is not null && truth.Now - since > truth.Cluster.Timing.Token.Ticks;
            if (hasPersisted) _mayBeBehind -= node;
            var hasCaughtUp = _mayBeBehind.Contains(node) && !IsBehind(truth, node);
            // SoundSince is null unless the node's daemon and disk are healthy.
            var isPersisting = hasCaughtUp && truth.SoundSince(node) is not null;
            since = isPersisting ? since ?? truth.Now : null;
        }
    }
}
