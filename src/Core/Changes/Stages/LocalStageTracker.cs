using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Changes;

/// <summary>
/// Tracks this node's own life-cycle stage. A removed node's cluster file still lists it, so in a two-node cluster it
/// would fence its former peer and run the resources (scenario `a-removed-node-that-boots-again-stands-down`). To
/// prevent that, the node persists its removal and stands down at every start, until a member reports a later stage.
/// </summary>
/// <remarks>
/// The stage is learner, voter or removed, and members announce it in a <see cref="StageReport"/>. Reports are ordered
/// by the revision that their sender runs, and then by the log position of the stage entry.
/// <para>
/// When the node becomes removed, or ceases to be, it writes the stage and sends itself a <see cref="StageStored"/>.
/// That message arrives once the write is durable, and the incarnation then ends. A learner instead answers each report
/// with the members that it has exchanged messages with, so that they can tell when it reaches all of them.
/// </para>
/// </remarks>
internal sealed class LocalStageTracker(ChangeContext context, RevisionFollower follower, NodeStageTracker stages)
{
    // The newest stage of this node that it has stored or that a member has reported.
    private StageRecord _latestStage = new(NodeStage.Voter, Generation: 0, Revision: 0, Position: 0);

    // As a learner: the last answer sent, which lists the members with which this node has had a round trip.
    private LearnerReport _lastLearnerAnswer = new(Position: 0, NodeSet.Empty);
    private bool _supportsStages;

    // Whether this incarnation started as a removed node.
    private bool _startedAsRemoved;
    private bool _hearsPeers;
    private bool _isLeaving;

    // Whether this node, having stood down, has stopped its resources.
    private bool _hasStoppedResources;
    private long _timerId;

    /// <summary>The removal of this node is under way.</summary>
    public bool IsBeingRemoved { get; set; }

    /// <summary>Whether this node has started with a removal that no member has reported.</summary>
    public bool IsRemovalUnconfirmed => _startedAsRemoved && IsRemoved && _latestStage.Revision == 0;

    private bool IsRemoved => _latestStage.Stage == NodeStage.Removed;

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case Started started:
                OnStarted(started, effects);
                break;
            case ChangeTimer timer when timer.Id == _timerId:
                RequestStageFromMembers(effects);
                break;
            case ConnectivityChanged changed:
                _hearsPeers = !changed.Connectivity.Hears.IsEmpty;
                break;
            case StoodDownIdle:
                _hasStoppedResources = true;
                break;
            case LeaveBegun:
                _isLeaving = true;
                break;
            case StageReport report when IsForThisNode(report):
                OnReport(input.From, report, effects);
                break;
            // A stage that differs from the one at the start is durable now.
            case StageStored when input.From == context.Self && IsRemoved != _startedAsRemoved:
                EndIncarnation(effects);
                break;
        }

        var isLeavingForRemoval = _isLeaving && IsBeingRemoved;
        if (isLeavingForRemoval && !IsRemoved) StoreOwnRemoval(effects);
    }

    /// <summary>
    /// Persists the removal before it is committed: this node will be gone at the commit, and may next start where no
    /// member can reach it. The members are notified, so that they can record that this node knows of its removal.
    /// </summary>
    private void StoreOwnRemoval(Effects effects)
    {
        _latestStage = new StageRecord(NodeStage.Removed, context.GenerationNumber, Revision: 0, Position: 0);
        effects.Write(_latestStage);
        if (context.Level >= FeatureLevel.Tombstones)
            effects.Send(context.PresentNodes - context.Self, new StageStored());
    }

    private void OnStarted(Started started, Effects effects)
    {
        _supportsStages = started.Speaks.Contains(FeatureLevel.Stages);
        _startedAsRemoved = started.IsRemoved;
        _latestStage = started.Records.OfType<StageRecord>()
            .FirstOrDefault(each => each.Generation == context.GenerationNumber, _latestStage);
        if (_startedAsRemoved) RequestStageFromMembers(effects);
    }

    /// <summary>Whether the report names this node, and no other cluster. An unknown cluster id matches any.</summary>
    private bool IsForThisNode(StageReport report)
    {
        if (!_supportsStages || report.Name != context.Configuration.NameOf(context.Self)) return false;
        // Zero means that the sender knows no cluster id.
        if (report.Cluster == 0 || context.Cluster is not { } ownCluster) return true;
        return report.Cluster == ownCluster.Id;
    }

    /// <summary>Asks the members whether this node is still removed, and sets the timer to ask again.</summary>
    private void RequestStageFromMembers(Effects effects)
    {
        effects.Send(
            context.Configuration.MemberNodes - context.Self, new StageWanted(IsStopping: !_hasStoppedResources));
        _timerId = context.NextId();
        effects.After(context.Configuration.Timing.Heartbeat, new ChangeTimer(_timerId));
    }

    /// <summary>Adopts the stage that a member reports, unless it is outdated. A learner also answers.</summary>
    private void OnReport(NodeId from, StageReport report, Effects effects)
    {
        // RemovedBy is the revision that removed this node, or zero if the sender does not know it. It can be compared
        // with this node's revisions only within one generation.
        var isComparableRemoval = report is { Stage: NodeStage.Removed, RemovedBy: > 0 }
            && report.Generation == context.GenerationNumber;
        var wasAddedAgain = isComparableRemoval && stages.AddedInRevision > report.RemovedBy;
        if (wasAddedAgain && context.Level >= FeatureLevel.Strangers)
        {
            effects.Send(from, new AddedAgain(stages.AddedInRevision));
            return;
        }

        // A reported removal may be outdated. If the sender's revision is not ahead of this node's, the sender may have
        // missed a revision that added this node again, so the report is ignored.
        //
        // The removal counts nevertheless if this node's replicated state is up to date, because wasAddedAgain would
        // then have found such a revision. For example, the survivor of a two-node cluster can be ahead of the sender
        // only because it has made revisions of its own.
        var maySenderBeBehind = report.Revision <= context.Revision || report.Revision < follower.NewestRevision;
        var isRemovalConfirmed = isComparableRemoval && context.IsStateCurrent;
        var isOutdatedRemoval = report.Stage == NodeStage.Removed && maySenderBeBehind && !isRemovalConfirmed;
        var isOlderThanLatestStage =
            (report.Revision, report.Position).CompareTo((_latestStage.Revision, _latestStage.Position)) < 0;
        if (isOutdatedRemoval || isOlderThanLatestStage) return;
        AdoptStage(report, effects);
        if (report.Stage == NodeStage.Learner && !_startedAsRemoved && !_isLeaving)
            AnswerAsLearner(from, report, effects);
    }

    /// <summary>Makes the reported stage the latest. It is persisted only if this node is or was removed.</summary>
    private void AdoptStage(StageReport report, Effects effects)
    {
        var previous = _latestStage;
        var wasRemoved = IsRemoved;
        _latestStage = new StageRecord(report.Stage, context.GenerationNumber, report.Revision, report.Position);
        if (_latestStage != previous && (IsRemoved || wasRemoved))
        {
            effects.Write(_latestStage);
            effects.Send(context.Self, new StageStored());
        }
    }

    /// <summary>Reports the members with which this node has had a round trip.</summary>
    private void AnswerAsLearner(NodeId from, StageReport report, Effects effects)
    {
        // Position is the log position of the entry that made this node a learner. If it has changed, the node was
        // invited again, and the round trips are counted anew.
        var reachedBefore = _lastLearnerAnswer.Position == report.Position ? _lastLearnerAnswer.Members : NodeSet.Empty;
        // IsHeard means that the sender has received an earlier answer, which completes the round trip.
        var reached = report.IsHeard ? reachedBefore + from : reachedBefore;
        _lastLearnerAnswer = new LearnerReport(report.Position, reached);
        // Tell all reached members when the set has grown, and otherwise only answer the sender.
        var receivers = reached == reachedBefore ? NodeSet.Of(from) : reached;
        effects.Send(receivers, _lastLearnerAnswer);
    }

    /// <summary>
    /// Restarts the node in its new stage. A removed node that still hears peers leaves cleanly instead, because a peer
    /// that has not applied the removal would fence a node that simply vanished.
    /// </summary>
    private void EndIncarnation(Effects effects)
    {
        if (_isLeaving) return;
        if (IsRemoved && _hearsPeers)
        {
            effects.Raise(new RevisionProgress("the cluster has removed this node, so it leaves", IsError: true));
            effects.Raise(new LeaveRequired());
            return;
        }

        effects.Raise(new StageChanged(IsRemoved
            ? "stands down, because the cluster has removed it"
            : "no longer stands down, because the cluster wants it back"));
    }
}
