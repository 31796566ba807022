using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Changes;

/// <summary>
/// Holds back resource starts and promotions in two cases:
/// <list type="number">
/// <item>A removed node that does not know of its removal may still run the resources. It is never fenced, because its
/// machine may have been reused (see <c>RemovedSurvivorTests</c>).</item>
/// <item>This node has started with an outdated cluster file, and has yet to apply the newest revision in the
/// replicated state. Stored operator commands, such as bans, refer to that revision (scenario
/// `a-restart-with-an-outdated-file-keeps-a-regrouped-ban`).</item>
/// </list>
/// </summary>
/// <remarks>
/// A removed node counts as "active" once its heartbeat shows that it has quorum by its old cluster file. That ends
/// when the node reports that it has stopped its resources, or stays silent for some time. Its "tombstone" is its entry
/// in the replicated state, which is <c>Open</c> while the node may not know of its removal.
/// </remarks>
internal sealed class ResourceStartHold(ChangeContext context, RevisionFollower follower, NodeStageTracker stages)
{
    private static readonly FindingKind RemovedNodeActiveFinding = new(
        "removed-node-serves", "starts nothing while the removed node {peer} may still run resources; {remedy}",
        "wait until {peer} has stopped its resources, or power it off");

    // By removed node: until when it counts as active if no further report arrives.
    private readonly Instant[] _activeUntil = new Instant[NodeSet.Capacity];
    private NodeSet _activeRemovedNodes;

    // Starts are held until this time, in case a removed node's first heartbeat is about to arrive.
    private Instant _listenForRemovedNodesUntil;

    // The newest revision in the replicated state when it was loaded.
    private ulong _storedRevision;

    // Whether the replicated state has been up to date at some time in this incarnation.
    private bool _hasStateBeenCurrent;

    // Whether HasFinishedWithStoredRevision has been true, so that the stored revision no longer holds back starts.
    private bool _isDoneWithStoredRevision;

    // Whether starts are held, as last reported.
    private bool _isHeld;
    private long _timerId;

    public IEnumerable<Finding> Findings =>
        _activeRemovedNodes.Select(
            node => RemovedNodeActiveFinding.About(stages.FindEntry(node)?.Node.Name ?? $"{node.Index}"));

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case ClusterEntriesChanged changed when !_hasStateBeenCurrent:
                OnStateLoaded(input.Now, changed);
                break;
            case OutsiderHeard received when stages.FindEntry(received.Node) is { Stage: NodeStage.Removed }:
                OnRemovedNodeMessage(input.Now, received, effects);
                break;
            case RemovedNodeActive update:
                RecordActivity(input.Now, update);
                break;
            case ChangeTimer timer when timer.Id == _timerId:
                _timerId = 0;
                break;
        }
    }

    /// <summary>Decides whether starts must be held back, and reports each change of that decision.</summary>
    public void Advance(Instant now, Effects effects)
    {
        // A node stops being an active removed node when it is added again, or has been silent for too long.
        if (!_activeRemovedNodes.IsEmpty)
            _activeRemovedNodes =
                (_activeRemovedNodes - context.Configuration.AllNodes).Where(node => now < _activeUntil[node.Index]);
        _isDoneWithStoredRevision |= _hasStateBeenCurrent && HasFinishedWithStoredRevision();
        var isWaitingForRemovedNodes = !_activeRemovedNodes.IsEmpty || now < _listenForRemovedNodesUntil;
        if (isWaitingForRemovedNodes && _timerId == 0)
        {
            _timerId = context.NextId();
            effects.After(context.Configuration.Timing.Heartbeat, new ChangeTimer(_timerId));
        }
        var isWaitingForRevision = _hasStateBeenCurrent && !_isDoneWithStoredRevision;
        var isHeld = isWaitingForRemovedNodes || isWaitingForRevision;
        if (isHeld != _isHeld) effects.Raise(new StartsHeld(isHeld));
        _isHeld = isHeld;
    }

    /// <summary>
    /// Whether there is no point in waiting longer for the stored revision. Either this node runs it, or this node has
    /// received it but cannot apply it now: applying has failed, or must wait until a removed node is off.
    /// </summary>
    private bool HasFinishedWithStoredRevision() =>
        context.Revision >= _storedRevision
            || (follower.NewestRevision >= _storedRevision && follower.IsIdleOrAwaitingRemoval);

    /// <summary>
    /// Notes the newest stored revision. If a tombstone is open, it also starts listening for removed nodes for one
    /// token timeout. That wait begins only here, because the network delivers a removed node's packets only once its
    /// entry is loaded.
    /// </summary>
    private void OnStateLoaded(Instant now, ClusterEntriesChanged changed)
    {
        _hasStateBeenCurrent = changed.IsCurrent;
        foreach (var entry in changed.Entries)
        {
            // The value is null for a deleted entry, and NumberOf is zero for a key that is not that of a revision.
            if (entry.Value is not null)
                _storedRevision = Math.Max(_storedRevision, ConfigurationChanges.NumberOf(entry.Key));
            // Only a stage entry (a node's state as learner, voter or removed) can open or close a tombstone.
            if (!entry.Key.StartsWith(StageEntry.Prefix, StringComparison.Ordinal)) continue;
            var hasOpenTombstone = stages.Tombstones.Any(each => each.Entry.Tombstone == TombstoneState.Open);
            _listenForRemovedNodesUntil = hasOpenTombstone ? now + context.Configuration.Timing.Token : default;
        }
    }

    /// <summary>Infers from a removed node's message whether it may still run resources.</summary>
    private void OnRemovedNodeMessage(Instant now, OutsiderHeard received, Effects effects)
    {
        var wasActive = _activeRemovedNodes.Contains(received.Node);
        var mayBeActive = wasActive || now < _listenForRemovedNodesUntil;
        // Null if the message does not show whether the node runs resources.
        bool? isActive = received.Message switch
        {
            // It has quorum by its old cluster file.
            Heartbeat { History.State: ServiceState.Serving } => true,
            // It has lost that quorum, but has not stood down ("yielded"), so its resources may still run.
            Heartbeat { History.State: not ServiceState.Yielded } when wasActive => true,
            // It knows of its removal, and reports whether it is still stopping its resources.
            StageWanted stageRequest when mayBeActive => stageRequest.IsStopping,
            _ => null,
        };
        if (isActive is not { } active) return;
        var update = new RemovedNodeActive(received.Node, active);
        RecordActivity(now, update);
        // Forward the report: the removed node does not know members added after it, and one of them may be the
        // coordinator.
        if (context.Level >= FeatureLevel.Tombstones) effects.Send(context.PresentNodes - context.Self, update);
    }

    private void RecordActivity(Instant now, RemovedNodeActive update)
    {
        _activeRemovedNodes = update.IsActive ? _activeRemovedNodes + update.Node : _activeRemovedNodes - update.Node;
        // Patience is about two tokens. Allow twice that, because the removed node is silent while it restarts to stand
        // down.
        _activeUntil[update.Node.Index] = now + 2 * context.Configuration.Timing.Patience;
    }
}
