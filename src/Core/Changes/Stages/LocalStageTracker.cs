using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Changes;

/// <summary>
/// Tracks this node's own life-cycle stage. A removed node's cluster file still lists it, so as one of a pair it would
/// fence its former peer and run the resources (a-removed-node-that-boots-again-stands-down). To prevent that, the node
/// persists its removal and stands down at every start, until a member reports a later stage.
/// </summary>
internal sealed class LocalStageTracker(ChangeContext context, RevisionFollower follower, NodeStageTracker stages)
{
    // The newest stage of this node that it has stored or that a member has reported.
    private StageRecord _latestStage = new(NodeStage.Voter, Generation: 0, Revision: 0, Position: 0);

    // As a learner: the last answer sent, which lists the members with which this node has had a round trip.
    private LearnerReport _lastLearnerReport = new(Position: 0, NodeSet.Empty);
    private bool _supportsStages;

    // Whether this incarnation started as a removed node.
    private bool _hasStoodDown;
    private bool _hearsPeers;
    private bool _isLeaving;

    // Whether this node, having stood down, has stopped its resources.
    private bool _isIdle;
    private long _timerId;

    /// <summary>The removal of this node is under way.</summary>
    public bool IsBeingRemoved { get; set; }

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
                _isIdle = true;
                break;
            case LeaveBegun:
                _isLeaving = true;
                break;
            case StageReport report when IsForThisNode(report):
                OnReport(input.From, report, effects);
                break;
            // A stage that differs from the one at the start is durable now.
            case StageStored when input.From == context.Self && IsRemoved != _hasStoodDown:
                EndIncarnation(effects);
                break;
        }

        // Persist the removal now: this node will be gone at the commit, and may next start where no member can reach
        // it.
        if (!_isLeaving || !IsBeingRemoved || IsRemoved) return;
        _latestStage = new StageRecord(NodeStage.Removed, context.GenerationNumber, Revision: 0, Position: 0);
        effects.Write(_latestStage);
        if (context.Level >= FeatureLevel.Tombstones)
            effects.Send(context.PresentNodes - context.Self, new StageStored());
    }

    private void OnStarted(Started started, Effects effects)
    {
        _supportsStages = started.Speaks.Contains(FeatureLevel.Stages);
        _hasStoodDown = started.IsRemoved;
        _latestStage = started.Records.OfType<StageRecord>()
            .FirstOrDefault(each => each.Generation == context.GenerationNumber, _latestStage);
        if (_hasStoodDown) RequestStageFromMembers(effects);
    }

    /// <summary>Whether the report names this node, and no other cluster. An unknown cluster id matches any.</summary>
    private bool IsForThisNode(StageReport report) => _supportsStages
        && report.Name == context.Configuration.NameOf(context.Self)
        && (report.Cluster == 0 || report.Cluster == (context.Cluster?.Id ?? report.Cluster));

    /// <summary>Asks the members whether this node is still removed, and sets the timer to ask again.</summary>
    private void RequestStageFromMembers(Effects effects)
    {
        effects.Send(context.Configuration.MemberNodes - context.Self, new StageWanted(IsStopping: !_isIdle));
        _timerId = context.NextId();
        effects.After(context.Configuration.Timing.Heartbeat, new ChangeTimer(_timerId));
    }

    /// <summary>Adopts the stage that a member reports, unless it is outdated. A learner also answers.</summary>
    private void OnReport(NodeId from, StageReport report, Effects effects)
    {
        // The revision of a removal can be compared with this node's revisions only within one generation.
        var isComparableRemoval = report is { Stage: NodeStage.Removed, RemovedBy: > 0 }
            && report.Generation == context.GenerationNumber;
        if (isComparableRemoval && stages.AddedInRevision > report.RemovedBy && context.Level >= FeatureLevel.Strangers)
        {
            effects.Send(from, new AddedAgain(stages.AddedInRevision));
            return;
        }

        // Ignore a removal reported by a sender that may have missed the revision that added this node again. A current
        // state would show such a revision; if it does not, this node has made its own revisions as the survivor of a
        // pair.
        var isOutdated = report.Stage == NodeStage.Removed && !(isComparableRemoval && context.IsStateCurrent)
            && (report.Revision <= context.Revision || report.Revision < follower.NewestRevision);
        var isOlderThanLast =
            (report.Revision, report.Position).CompareTo((_latestStage.Revision, _latestStage.Position)) < 0;
        if (isOutdated || isOlderThanLast) return;
        var previous = _latestStage;
        var wasRemoved = IsRemoved;
        _latestStage = new StageRecord(report.Stage, context.GenerationNumber, report.Revision, report.Position);
        if (_latestStage != previous && (IsRemoved || wasRemoved))
        {
            effects.Write(_latestStage);
            effects.Send(context.Self, new StageStored());
        }

        if (report.Stage != NodeStage.Learner || _hasStoodDown || _isLeaving) return;
        var reachedBefore = _lastLearnerReport.Position == report.Position ? _lastLearnerReport.Members : NodeSet.Empty;
        _lastLearnerReport = new LearnerReport(report.Position, report.IsHeard ? reachedBefore + from : reachedBefore);
        // Tell all reached members when the set has grown, and otherwise only answer the sender.
        effects.Send(_lastLearnerReport.Members == reachedBefore ? NodeSet.Of(from) : _lastLearnerReport.Members,
            _lastLearnerReport);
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
