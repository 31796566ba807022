using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Keeps quorum safe while a cluster changes to or from <c>two-node</c>, like the joint consensus of Raft (paper
/// 4.2.4). A <i>pair</i> is a cluster of two nodes with one vote each. With <c>two-node</c>, one node of a pair is a
/// quorum by itself.
/// </summary>
/// <remarks>
/// The danger: n3 is added to the pair n1 and n2. Then n1 alone is a quorum under the old votes, while n2 and n3 are a
/// majority under the new votes. A transition prevents that:
/// <list type="number">
/// <item>This node <i>promises</i> a view under the new votes, which means that it accepts the proposal of that view
/// (<see cref="OnPromised"/>). Both nodes of the pair become <see cref="RequiredNodes"/>: a view has quorum only if it
/// includes them.</item>
/// <item>This node's log catches up in such a view (<see cref="OnCaughtUp"/>), which ends the transition. By then both
/// nodes have the new votes on disk, and this node has everything that either committed alone.</item>
/// </list>
/// <para>
/// If the pair is being dissolved, as in the example, <see cref="OnInstalled"/> may end the transition sooner. This is
/// called the <i>shortcut</i>, and it has two conditions (scenario a-crash-as-two-node-ends-costs-no-quorum):
/// <list type="number">
/// <item>This node was <i>in sync</i> in some view V of both nodes (<see cref="LastPairView"/>). That means that its
/// log had everything that either node had committed alone.</item>
/// <item>Some member has the proof that V was directly followed by a view of both nodes under the new votes
/// (<see cref="PairEndedAfterView"/>). So neither node can have committed anything alone after V.</item>
/// </list>
/// Views are given by their packed ids, in which zero stands for no view.
/// </para>
/// </remarks>
internal sealed class PairTransition
{
    private PairRecord _storedRecord = new(NodeSet.Empty, NodeSet.Empty);

    // The two nodes, if the votes promised last are those of a pair (see GetPairNodes); otherwise empty.
    private NodeSet _promisedPair;

    // Whether the configuration promised last has two-node, so that one node alone has quorum.
    private bool _promisedHasTwoNode;

    // Whether some revision of the configuration may have had two-node since this node last caught up in a view with
    // its peer. If not, neither node can have committed anything alone.
    private bool _mayHaveHadTwoNode = true;

    // Whether the latest configuration has two-node. It may be newer than the promised one.
    private bool _latestHasTwoNode;

    // The packed id of the last view of both nodes in which this node was in sync. When a transition starts, the value
    // moves to LastPairView. Zero if there is none.
    private ulong _lastSyncedView;

    /// <summary>
    /// While the pair is being dissolved: the packed id of the last view of both nodes in which this node was in sync.
    /// Zero if the shortcut does not apply.
    /// </summary>
    public ulong LastPairView { get; private set; }

    /// <summary>
    /// This node's proof for the shortcut: the packed id of the view that was directly followed by a view of both nodes
    /// under the new votes. Zero if there is none.
    /// </summary>
    public ulong PairEndedAfterView { get; private set; }

    /// <summary>The nodes without which no view of this node has quorum. Empty outside a transition.</summary>
    public NodeSet RequiredNodes { get; private set; }

    /// <summary>
    /// Restores the state from the store. A cluster file that was edited by hand applies at once, because that is how
    /// an administrator continues without a dead node.
    /// </summary>
    public void Restore(Started started, ClusterConfiguration configuration)
    {
        _storedRecord = started.Records.OfType<PairRecord>().SingleOrDefault() ?? _storedRecord;
        _promisedHasTwoNode = PairRules.HalfHasQuorum(configuration);
        _latestHasTwoNode = _promisedHasTwoNode;

        // The text of the agreed revision is empty if there is none, or if the file was edited by hand.
        var hasNoAgreedRevision = configuration.Agreed.Text == "";
        if (started.Level < FeatureLevel.PairTransitions || hasNoAgreedRevision)
        {
            _promisedPair = GetPairNodes(configuration);
        }
        else
        {
            _promisedPair = _storedRecord.Pair;
            RequiredNodes = _storedRecord.Required;
            LastPairView = _storedRecord.LastPairView;
        }

        // A recovery or a restore from a backup begins a new generation. All of its founders are required nodes,
        // because any of them may have the longest log.
        if (started.Generation is { Role: GenerationRole.Founder } generation
            && (started.GetPendingRecovery() is not null || started.History is { IsNew: true }))
        {
            _promisedPair = GetPairNodes(configuration);
            RequiredNodes = generation.Founders;
            LastPairView = 0;
        }

        // A restored node that joins a recovery brings no log, and must not wait for the nodes that the recovery has
        // given up (scenario a-restored-node-joins-a-recovery-without-the-lost-node).
        if (started is { Generation: { Role: GenerationRole.Joiner } recovery, History.IsNew: true }
            && RequiredNodes.Overlaps(recovery.Lost))
            RequiredNodes = NodeSet.Empty;
    }

    public void OnReconfigured(ClusterConfiguration previous, ClusterConfiguration next)
    {
        _latestHasTwoNode = PairRules.HalfHasQuorum(next);

        // A revision that this node has skipped may have had two-node.
        var hasSkippedRevision = next.Agreed.Number != previous.Agreed.Number + 1;
        _mayHaveHadTwoNode |= _latestHasTwoNode || hasSkippedRevision;
    }

    /// <summary>Called when this node has promised a view under the votes of the given configuration.</summary>
    public void OnPromised(ClusterConfiguration configuration, int level, Effects effects)
    {
        if (level < FeatureLevel.PairTransitions) return;
        var hasTwoNode = PairRules.HalfHasQuorum(configuration);
        var nextPair = GetPairNodes(configuration);
        var hasPairChanged = nextPair != _promisedPair || hasTwoNode != _promisedHasTwoNode;

        // Dissolving a pair that never had two-node needs no transition. Its nodes needed each other for a quorum, and
        // so have committed nothing alone (scenario a-survivor-with-most-of-the-new-votes-has-quorum).
        var endsPairWithoutTwoNode = !_mayHaveHadTwoNode && nextPair.IsEmpty;
        if (hasPairChanged && !endsPairWithoutTwoNode)
        {
            // The shortcut applies only if the pair is dissolved, and no earlier transition is still under way.
            var mayUseShortcut = level >= FeatureLevel.PairProofs && RequiredNodes.IsEmpty && nextPair.IsEmpty;
            LastPairView = mayUseShortcut ? _lastSyncedView : 0;
            _lastSyncedView = 0;
            RequiredNodes |= _promisedPair | nextPair;
        }

        _promisedPair = nextPair;
        _promisedHasTwoNode = hasTwoNode;
        RequiredNodes &= configuration.MemberNodes;
        PersistIfChanged(effects);
    }

    /// <summary>
    /// Called when the view that this node promised last is installed. Ends the transition if the shortcut applies.
    /// </summary>
    public void OnInstalled(View view, Effects effects)
    {
        if (view.Level < FeatureLevel.PairProofs) return;

        // The packed id of the view that this one directly follows; zero if another may have come in between.
        var previousView = view.After;
        var followsDirectly = previousView != 0;

        // This node stays in sync if a view of both nodes directly follows the last view in which it was in sync.
        if (followsDirectly && previousView == _lastSyncedView && view.Nodes == _promisedPair)
            _lastSyncedView = view.Id.Packed;

        // Record the proof that the pair has ended: these votes are not a pair's, and both former nodes are present.
        var hasBothUnderNewVotes =
            _promisedPair.IsEmpty && !view.Required.IsEmpty && view.Nodes.Contains(view.Required);
        if (hasBothUnderNewVotes && followsDirectly) PairEndedAfterView = previousView;

        var wasInSyncBeforeTransition = LastPairView != 0;
        var isProvedHere = LastPairView == PairEndedAfterView;

        // If another member has the proof, the node that proposes the view leaves its required nodes empty. In a view
        // with electorates they may be empty for another reason, so there the empty set proves nothing.
        var isProvedByPeer = view is { Required.IsEmpty: true, Electorates: null };
        if (wasInSyncBeforeTransition && (isProvedHere || isProvedByPeer)) CompleteTransition(effects);
    }

    /// <summary>Ends the transition, because the log has caught up in the view that this node promised last.</summary>
    public void OnCaughtUp(View view, Effects effects)
    {
        if (view.Nodes == _promisedPair) _lastSyncedView = view.Id.Packed;

        // Having caught up with its peer, this node can forget earlier revisions with two-node. Only the promised and
        // the latest configuration still matter. In any other view, it must assume that two-node was in use.
        _mayHaveHadTwoNode = view.Nodes != _promisedPair || _promisedHasTwoNode || _latestHasTwoNode;
        CompleteTransition(effects);
    }

    private void CompleteTransition(Effects effects)
    {
        RequiredNodes = NodeSet.Empty;
        LastPairView = 0;
        PersistIfChanged(effects);
    }

    /// <summary>
    /// Returns the members if there are two with one vote each, otherwise none. It ignores <c>two-node</c>, because a
    /// view does not show whether the peer has that enabled.
    /// </summary>
    private static NodeSet GetPairNodes(ClusterConfiguration cluster) =>
        cluster.MemberNodes.Count == 2 && cluster.Nodes.Count(node => node.Votes == 1) == 2
            ? cluster.MemberNodes
            : NodeSet.Empty;

    private void PersistIfChanged(Effects effects)
    {
        if ((_promisedPair, RequiredNodes, LastPairView) == (_storedRecord.Pair, _storedRecord.Required,
            _storedRecord.LastPairView))
            return;
        _storedRecord = new(_promisedPair, RequiredNodes, LastPairView);
        effects.Write(_storedRecord);
    }
}

/// <summary>Records whether this node last promised a view under the votes of a pair. Absent if it never has.</summary>
/// <param name="Pair">The two nodes; empty for other votes.</param>
/// <param name="Required">The nodes without which no view of this node has quorum.</param>
/// <param name="LastPairView">See <see cref="Accept.LastPairView"/>.</param>
[Wire(3, 34), Since(FeatureLevel.PairTransitions)]
internal sealed partial record PairRecord(
    NodeSet Pair, NodeSet Required, [Since(FeatureLevel.PairProofs)] ulong LastPairView = 0) : Record;
