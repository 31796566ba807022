using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Keeps quorum safe while a cluster changes to or from <c>two-node</c>, like the joint consensus of Raft (paper
/// 4.2.4). One node of a pair is a quorum by itself, which need not overlap with a majority under other votes. So after
/// such a change both nodes of the pair are <see cref="RequiredNodes"/>: a view has quorum only if it includes them.
/// That lasts until this node's log has caught up in such a view. By then both have the new votes on disk, and this
/// node has everything that either committed alone.
/// </summary>
/// <remarks>
/// There is a shortcut when the pair is dissolved. A node may already have those commits, because it caught up in a
/// view of both (<see cref="LastPairView"/>) and neither has been in another view since. It is then enough that any
/// member has installed a view of both under the new votes (scenario a-crash-as-two-node-ends-costs-no-quorum).
/// </remarks>
internal sealed class PairTransition
{
    private PairRecord _stored = new(NodeSet.Empty, NodeSet.Empty);

    // Under the votes promised last: the two nodes if they are a pair, and whether one of them alone has quorum.
    private NodeSet _pair;
    private bool _halfHasQuorum;

    // Whether some revision of the configuration may have had two-node since this node last caught up in a view with
    // its peer, and whether the latest revision has it.
    private bool _mayHaveHadTwoNode = true;
    private bool _latestHasTwoNode;

    // The packed id of the last view of both nodes in which this node had everything that either had committed alone.
    private ulong _lastSyncedView;

    /// <inheritdoc cref="PairRecord.LastPairView"/>
    public ulong LastPairView { get; private set; }

    /// <inheritdoc cref="Accept.PairEndedAfter"/>
    public ulong PairEndedAfterView { get; private set; }

    /// <inheritdoc cref="PairRecord.Required"/>
    public NodeSet RequiredNodes { get; private set; }

    /// <summary>
    /// Restores the state from the store. A cluster file that was edited by hand applies at once, because that is how
    /// an administrator continues without a dead node.
    /// </summary>
    public void Restore(Started started, ClusterConfiguration configuration)
    {
        _stored = started.Records.OfType<PairRecord>().SingleOrDefault() ?? _stored;
        _halfHasQuorum = PairRules.HalfHasQuorum(configuration);
        _latestHasTwoNode = _halfHasQuorum;
        var hasNoAgreedRevision = configuration.Agreed.Text == "";
        if (started.Level < FeatureLevel.PairTransitions || hasNoAgreedRevision) _pair = GetPairNodes(configuration);
        else (_pair, RequiredNodes, LastPairView) = _stored;

        // A new generation requires all its founders in the same way, because any of them may have the longest log.
        if (started.Generation is { Role: GenerationRole.Founder } generation
            && (started.GetPendingRecovery() is not null || started.History is { IsNew: true }))
        {
            _pair = GetPairNodes(configuration);
            RequiredNodes = generation.Founders;
            LastPairView = 0;
        }
    }

    public void OnReconfigured(ClusterConfiguration previous, ClusterConfiguration next)
    {
        _latestHasTwoNode = PairRules.HalfHasQuorum(next);

        // A revision that this node has skipped may have had two-node.
        _mayHaveHadTwoNode |= _latestHasTwoNode || next.Agreed.Number != previous.Agreed.Number + 1;
    }

    /// <summary>Called when this node has promised a view under the votes of the given configuration.</summary>
    public void OnPromised(ClusterConfiguration votes, int level, Effects effects)
    {
        if (level < FeatureLevel.PairTransitions) return;
        var halfHasQuorum = PairRules.HalfHasQuorum(votes);
        // Two nodes that needed each other for a quorum have committed nothing alone
        // (scenario a-survivor-with-most-of-the-new-votes-has-quorum).
        var endsPairWithoutTwoNode = !_mayHaveHadTwoNode && GetPairNodes(votes).IsEmpty;
        if (!endsPairWithoutTwoNode && (GetPairNodes(votes) != _pair || halfHasQuorum != _halfHasQuorum))
        {
            var endsPair = level >= FeatureLevel.PairProofs && RequiredNodes.IsEmpty && GetPairNodes(votes).IsEmpty;
            LastPairView = endsPair ? _lastSyncedView : 0;
            _lastSyncedView = 0;
            RequiredNodes |= _pair | GetPairNodes(votes);
        }

        _pair = GetPairNodes(votes);
        _halfHasQuorum = halfHasQuorum;
        RequiredNodes &= votes.MemberNodes;
        PersistIfChanged(effects);
    }

    /// <summary>
    /// Called when the view that this node promised last is installed. Ends the transition if the shortcut applies.
    /// </summary>
    public void OnInstalled(View view, Effects effects)
    {
        if (view.Level < FeatureLevel.PairProofs) return;

        // The pair stays in sync through a view of both that directly follows the last one.
        if (view.After != 0 && view.After == _lastSyncedView && view.Nodes == _pair) _lastSyncedView = view.Id.Packed;
        var hasBothUnderNewVotes = _pair.IsEmpty && !view.Required.IsEmpty && view.Nodes.Contains(view.Required);
        if (hasBothUnderNewVotes && view.After != 0) PairEndedAfterView = view.After;

        // Without electorates, only another member's proof can have emptied the view's required nodes.
        var isProvedByPeer = view is { Required.IsEmpty: true, Electorates: null };
        if (LastPairView != 0 && (LastPairView == PairEndedAfterView || isProvedByPeer)) CompleteTransition(effects);
    }

    /// <summary>Ends the transition, because the log has caught up in the view that this node promised last.</summary>
    public void OnCaughtUp(View view, Effects effects)
    {
        if (view.Nodes == _pair) _lastSyncedView = view.Id.Packed;
        _mayHaveHadTwoNode = view.Nodes != _pair || _halfHasQuorum || _latestHasTwoNode;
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
        if ((_pair, RequiredNodes, LastPairView) == (_stored.Pair, _stored.Required, _stored.LastPairView)) return;
        _stored = new(_pair, RequiredNodes, LastPairView);
        effects.Write(_stored);
    }
}

/// <summary>Records whether this node last promised a view under the votes of a pair. Absent if it never has.</summary>
/// <param name="Pair">The two nodes; empty for other votes.</param>
/// <param name="Required">The nodes without which no view of this node has quorum.</param>
/// <param name="LastPairView">See <see cref="Accept.LastPairView"/>.</param>
[Wire(3, 34), Since(FeatureLevel.PairTransitions)]
internal sealed partial record PairRecord(
    NodeSet Pair, NodeSet Required, [Since(FeatureLevel.PairProofs)] ulong LastPairView = 0) : Record;
