using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Changes;

/// <summary>
/// Lets a node without quorum fetch a revision from a "stranger": a node that was added while it was away, and so is
/// not in its configuration (scenario `a-node-that-missed-the-return-of-another-joins-it`). Having the cluster key is
/// not enough to be trusted, because a removed node has the key too, and may have made revisions of its own. So a node
/// whose removal is recorded in the replicated state (its "tombstone") must show that it was added again.
/// </summary>
internal sealed class StrangerAdmission(ChangeContext context, NodeStageTracker stages, RemovalGuard removalGuard)
{
    private long _timerId;

    /// <summary>
    /// The unconfigured nodes that may send this node a revision, and prove that a removed node is off.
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
            case OutsiderHeard received when ShouldAcceptStrangers && IsNewMember(received):
                OnNewMember(received.Node, effects);
                break;
        }
    }

    /// <summary>
    /// Starts accepting strangers only after a delay, because a lack of quorum is usually brief, for example at
    /// startup. Stops accepting them once there is quorum.
    /// </summary>
    public void OnQuorumDecided(Effects effects)
    {
        if (ShouldAcceptStrangers && _timerId == 0)
        {
            _timerId = context.NextId();
            effects.After(context.Configuration.Timing.Patience, new ChangeTimer(_timerId));
        }
        if (ShouldAcceptStrangers) return;
        _timerId = 0;
        TrustedNodes = NodeSet.Empty;
        stages.AcceptStrangers(accepts: false, effects);
    }

    private void OnNewMember(NodeId node, Effects effects)
    {
        TrustedNodes += node;
        effects.Raise(new StrangerTrusted(node));
        removalGuard.RequestProofs(node, effects);
    }

    /// <summary>
    /// Whether the sender shows that it was added after its removal, or has no tombstone and belongs to this cluster
    /// and generation.
    /// </summary>
    private bool IsNewMember(OutsiderHeard received) => (received.Message, stages.FindEntry(received.Node)) switch
    {
        // A removed node counts if a revision after the one that removed it has added it again.
        (AddedAgain added, { Stage: NodeStage.Removed } tombstone) => added.Revision > tombstone.Revision,
        // A node without an entry, or a learner that was never removed, counts if its heartbeat matches this cluster.
        (Heartbeat heartbeat, null or { Stage: NodeStage.Learner, WasRemoved: false }) =>
            heartbeat.Level >= FeatureLevel.Strangers && context.Cluster is { } cluster
            && heartbeat.History?.Cluster == cluster.Id
            && (heartbeat.Generation?.Number ?? 0) == context.GenerationNumber,
        _ => false,
    };
}
