using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Changes;

/// <summary>
/// Holds back resource starts and promotions in two cases, both detected from the replicated state. First, a removed
/// node that missed its removal may still run the resources. It is never fenced, because its machine may have been
/// reused (see <c>RemovedSurvivorTests</c>). Second, a node that started with an outdated cluster file has not yet
/// applied the revision that the stored operator commands refer to (scenario
/// `a-restart-with-an-outdated-file-keeps-a-regrouped-ban`).
/// </summary>
/// <remarks>
/// A removed node counts as "active" from a heartbeat that shows it serving, until it reports that it has stopped its
/// resources or stays silent for two grace periods. Its "tombstone" is its entry in the replicated state, which is
/// <c>Open</c> while the node may not know of its removal.
/// </remarks>
internal sealed class ResourceStartHold(ChangeContext context, RevisionFollower follower, NodeStageTracker stages)
{
    private static readonly FindingKind RemovedNodeActiveFinding = new(
        "removed-node-serves", "starts nothing while the removed node {peer} may still run resources; {remedy}",
        "wait until {peer} has stopped its resources, or power it off");

    // By removed node: until when it counts as active if no further report arrives.
    private readonly Instant[] _activeUntil = new Instant[NodeSet.Capacity];
    private NodeSet _activeRemovedNodes;

    // Until when starts are held in case a removed node is about to be heard. The default is no wait.
    private Instant _listenForRemovedNodesUntil;

    // The newest revision in the replicated state when it was loaded.
    private ulong _storedRevision;

    // Whether the replicated state has been up to date at some time in this incarnation.
    private bool _hasStateBeenCurrent;

    // Whether the node has applied the stored revision, or has got as far with it as it can.
    private bool _hasAppliedStoredRevision;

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
        if (!_activeRemovedNodes.IsEmpty)
            _activeRemovedNodes =
                (_activeRemovedNodes - context.Configuration.AllNodes).Where(node => now < _activeUntil[node.Index]);
        _hasAppliedStoredRevision |= _hasStateBeenCurrent && HasFinishedWithStoredRevision();
        var isWaitingForRemovedNodes = !_activeRemovedNodes.IsEmpty || now < _listenForRemovedNodesUntil;
        if (isWaitingForRemovedNodes && _timerId == 0)
        {
            _timerId = context.NextId();
            effects.After(context.Configuration.Timing.Heartbeat, new ChangeTimer(_timerId));
        }
        var isHeld = isWaitingForRemovedNodes || (_hasStateBeenCurrent && !_hasAppliedStoredRevision);
        if (isHeld != _isHeld) effects.Raise(new StartsHeld(isHeld));
        _isHeld = isHeld;
    }

    /// <summary>
    /// Whether the node runs the stored revision, or else has received it and has either failed to apply it or waits
    /// for a removed node to be off.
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
        // Allow two grace periods (Patience), because the removed node is silent while it restarts to stand down.
        _activeUntil[update.Node.Index] = now + 2 * context.Configuration.Timing.Patience;
    }
}
