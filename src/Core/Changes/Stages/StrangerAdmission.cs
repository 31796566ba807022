using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Changes;

/// <summary>
/// Lets a node without quorum fetch a revision from a "stranger": a node that was added while this node was away, and
/// so is not in this node's configuration (scenario <c>a-node-that-missed-the-return-of-another-joins-it</c>).
/// </summary>
/// <remarks>
/// Having the cluster key is not enough to be trusted, because a removed node has the key too, and may have made
/// revisions of its own. The replicated state has a stage entry for each node that is a learner or was removed. The
/// entry of a removed node is its "tombstone", and a stranger with a tombstone must show that it was added again.
/// </remarks>
internal sealed class StrangerAdmission(ChangeContext context, NodeStageTracker stages, RemovalGuard removalGuard)
{
    // The id of the timer that delays the acceptance of strangers. Zero while they should not be accepted.
    private long _timerId;

    /// <summary>
    /// The strangers that this node trusts to send it a revision, and to prove that a removed node is off.
    /// </summary>
    public NodeSet TrustedNodes { get; private set; }

    private bool ShouldAcceptStrangers =>
        context is { IsQuorate: false, IsRemote: false, Level: >= FeatureLevel.Strangers };

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case ChangeTimer timer when timer.Id == _timerId:
                stages.AcceptStrangers(ShouldAcceptStrangers, effects);
                break;
            case OutsiderHeard received when ShouldAcceptStrangers && IsTrustworthyStranger(received):
                TrustStranger(received.Node, effects);
                break;
        }
    }

    /// <summary>
    /// Starts accepting strangers only after a delay, because a lack of quorum is usually brief, for example at
    /// startup. Stops accepting them once there is quorum.
    /// </summary>
    public void OnQuorumDecided(Effects effects)
    {
        if (ShouldAcceptStrangers)
        {
            var hasStartedTimer = _timerId != 0;
            if (hasStartedTimer) return;
            _timerId = context.NextId();
            effects.After(context.Configuration.Timing.Patience, new ChangeTimer(_timerId));
            return;
        }

        _timerId = 0;
        TrustedNodes = NodeSet.Empty;
        stages.AcceptStrangers(accepts: false, effects);
    }

    private void TrustStranger(NodeId node, Effects effects)
    {
        TrustedNodes += node;
        effects.Raise(new StrangerTrusted(node));
        // All of this node's previous peers may be gone, so ask the stranger for proofs that the removed nodes are off.
        removalGuard.RequestProofs(node, effects);
    }

    /// <summary>
    /// Whether the sender shows that it was added after its removal, or has no tombstone and belongs to this cluster
    /// and generation.
    /// </summary>
    private bool IsTrustworthyStranger(OutsiderHeard received) =>
        (received.Message, stages.FindEntry(received.Node)) switch
        {
            // A removed node counts if a revision after the one that removed it has added it again.
            (AddedAgain added, { Stage: NodeStage.Removed } tombstone) => added.Revision > tombstone.Revision,
            // A node without an entry, or a learner that was never removed, counts if its heartbeat matches this
            // cluster.
            (Heartbeat heartbeat, null or { Stage: NodeStage.Learner, WasRemoved: false }) =>
                heartbeat.Level >= FeatureLevel.Strangers && context.Cluster is { } cluster
                && heartbeat.History?.Cluster == cluster.Id
                && (heartbeat.Generation?.Number ?? 0) == context.GenerationNumber,
            _ => false,
        };
}
