using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Decides which resources this node must stop or demote on its own authority: when it has no quorum
/// (<c>no-quorum-policy</c>), when it has lost its storage, and when it leaves with no coordinator to move them away
/// (paper 4.4.1). For a group with a <c>quorum-scope</c>, the quorum of its zone replaces the policy.
/// <see cref="AutonomousStopRunner"/> performs the stops.
/// </summary>
/// <remarks>
/// A group is "scoped" if it has a <c>quorum-scope</c>. An orphan is a resource that was deleted from the configuration
/// and may still run. Leftovers are failed, unmanaged resources that keep a fenced node from getting its storage back.
/// <para>
/// The <c>On…</c> methods track the reasons to stop. The runner asks <see cref="GetRequiredAction"/> what to do with
/// each resource, and <see cref="ReportProgress"/> announces when the stops are complete.
/// </para>
/// </remarks>
internal sealed class AutonomousStopPolicy(LocalResources resources, AgentCalls calls)
{
    // Three reasons to expect quorum soon, and so to stop nothing yet. First: the daemon has just started, and has
    // neither had quorum nor waited for RejoinTimeout.
    private bool _mayRejoin = true;

    // Second: this node is about to restart with another configuration. OnRestartTimedOut ends this wait.
    private bool _isRestartAnnounced;

    // Third: a witness is still deciding whether this view has quorum.
    private bool _awaitsWitness;

    // Whether EverythingStopped, StorageUnused and StoodDownIdle have been raised.
    private bool _hasReportedStopped;
    private bool _hasReportedStorageUnused;
    private bool _hasReportedIdle;
    private bool _isLeftoverCheckScheduled;

    // The id of the resource that the last StorageStillUsed has named, or null.
    private string? _stuckResource;

    /// <summary>
    /// How long a starting or restarting node may be without the others before it stops its resources.
    /// </summary>
    public TimeSpan RejoinTimeout
    {
        get
        {
            var timing = resources.Configuration.Timing;
            return timing.Token + timing.Token + timing.Consensus;
        }
    }

    /// <summary>Whether the node is leaving with no coordinator to move its resources, and so stops them all.</summary>
    public bool IsStoppingEverything { get; private set; }

    /// <summary>The cluster was recovered without this node, and considers it off.</summary>
    public bool HasStoodDown { get; set; }

    /// <summary>The node has just started, and may be about to join a view with quorum.</summary>
    public bool MayRejoin => _mayRejoin;

    /// <summary>A quick test before the stops are planned. If it is false, no stop or demotion is needed.</summary>
    public bool MayRequireStops => HasReasonToStop && !resources.AreAllStopped(static _ => true);

    private bool HasReasonToStop =>
        StopsAutonomously || IsStorageFenced || (StopsOrphans && resources.Orphans.Count > 0);

    /// <summary>
    /// Whether this node stops its resources on its own authority, because no coordinator can decide for it. A daemon
    /// that restarts beside running resources is alone at first, and gets a short time to find the others. A node that
    /// is about to restart with another configuration also gets that time, because the others may apply the
    /// configuration first and keep the node out until it restarts.
    /// </summary>
    private bool StopsAutonomously => IsStoppingEverything || (LacksQuorum && !MayGetQuorumSoon);

    private bool LacksQuorum => resources.View is not null && !resources.MayManageResources;

    private bool MayGetQuorumSoon => _mayRejoin || _isRestartAnnounced || _awaitsWitness;

    /// <summary>Whether this node stops the groups that have no <c>quorum-scope</c>.</summary>
    private bool StopsUnscopedGroups => IsStoppingEverything
        || (StopsAutonomously && resources.Configuration.Properties.NoQuorumPolicy is not NoQuorumPolicy.Freeze);

    private bool IsStorageFenced => resources.Storage == StorageAccess.Cut;

    /// <summary>
    /// Whether this node stops its orphans itself. It also does so with quorum below the protocol level
    /// <see cref="FeatureLevel.Definitions"/>, because the coordinator does not know about orphans there. Without
    /// quorum the level may just be that of an empty store
    /// (scenario <c>a-node-on-a-new-disk-waits-with-its-orphans</c>).
    /// </summary>
    private bool StopsOrphans =>
        StopsUnscopedGroups || IsStorageFenced
        || resources is { MayManageResources: true, View.Level: < FeatureLevel.Definitions };

    public void OnQuorumDecided(QuorumDecided decided)
    {
        Invariant.That(resources.View is not null);
        _awaitsWitness = decided.IsPending;
        if (resources.MayManageResources) _mayRejoin = false;
        if (StopsAutonomously) RetryFailedStops();
    }

    /// <summary>
    /// Ends the wait to rejoin after startup. A node that was told to leave during that wait now stops its resources.
    /// </summary>
    public void OnRejoinTimedOut()
    {
        if (!_mayRejoin) return;
        Invariant.That(!IsStoppingEverything);
        _mayRejoin = false;
        if (resources.IsLeaving) StopEverything();
    }

    public void OnRestartAnnounced(Effects effects)
    {
        if (IsStoppingEverything) return;
        _isRestartAnnounced = true;
        effects.After(RejoinTimeout, new NotStartedAgain());
        Invariant.That(!StopsAutonomously);
    }

    /// <summary>Handles the timeout of an announced restart that has not happened.</summary>
    public void OnRestartTimedOut() => _isRestartAnnounced = false;

    /// <summary>Returns the stop or demotion that the resource needs, or null if it may stay as it is.</summary>
    public AgentAction? GetRequiredAction(LocalResource resource)
    {
        if (resource.IsOrphan) return StopsOrphans ? AgentAction.Stop : null;
        var group = resources.GetGroup(resource.Definition.Index);
        if (!MustStop(group)) return null;

        // Under no-quorum-policy=demote, a promotable group need only be demoted if lost quorum is the sole reason.
        var mayRunUnpromoted =
            !IsStoppingEverything && !IsStorageFenced && group is { IsPromotable: true, IsScoped: false }
            && resources.Configuration.Properties.NoQuorumPolicy == NoQuorumPolicy.Demote;
        return mayRunUnpromoted ? AgentAction.Demote : AgentAction.Stop;
    }

    /// <summary>
    /// Raises <see cref="EverythingStopped"/>, <see cref="StorageUnused"/> and <see cref="StoodDownIdle"/> once the
    /// resources that each waits for have stopped.
    /// </summary>
    public void ReportProgress(Effects effects)
    {
        ReportEverythingStopped(effects);
        ReportStuckResource(effects);
        ReportStorageUnused(effects);
        if (!HasStoodDown || _hasReportedIdle || !resources.AreAllStopped(static _ => true)) return;
        _hasReportedIdle = true;
        effects.Raise(new StoodDownIdle());
    }

    /// <summary>
    /// Begins to clear out the resources that have lost their storage. They are useless, and keep this node from being
    /// unfenced.
    /// </summary>
    public void OnStorageChanged(Effects effects)
    {
        Invariant.That(!_hasReportedStorageUnused || IsStorageFenced);
        if (!IsStorageFenced) return;
        RetryFailedStops();
        ReportStorageUnused(effects);
        if (!_isLeftoverCheckScheduled) ScheduleLeftoverCheck(effects);
    }

    /// <summary>
    /// Probes the failed unmanaged resources on a fenced node. Nothing stops them, and no coordinator sees them, so
    /// only a probe can show that they are gone (scenario <c>a-failed-probe-keeps-no-node-from-unfencing</c>).
    /// </summary>
    public void OnLeftoversDue(Effects effects)
    {
        Invariant.That(IsStorageFenced && _isLeftoverCheckScheduled);
        foreach (var resource in resources.All)
        {
            var hasFailed = resource.State is ResourceState.Failed or ResourceState.StopFailed;
            var isAgentIdle = resource.CallId == 0;
            if (!hasFailed || !isAgentIdle || resource.IsOrphan || !resource.Definition.RequiresUnfencing) continue;
            if (resources.IsMonitored(resource.Definition.Index) && !resources.IsManaged(resource))
                calls.ProbeAgain(resource, effects);
        }

        ScheduleLeftoverCheck(effects);
    }

    /// <summary>Reports a change of the resource whose failed stop keeps this node fenced from its storage.</summary>
    private void ReportStuckResource(Effects effects)
    {
        if (!IsStorageFenced) return;
        var stuck = Array.Find(resources.All, KeepsNodeFenced)?.Definition.Id;
        if (stuck == _stuckResource) return;
        _stuckResource = stuck;
        effects.Raise(new StorageStillUsed(stuck));
    }

    /// <summary>Whether the resource uses the storage, and its stop has failed or is being retried.</summary>
    private bool KeepsNodeFenced(LocalResource resource)
    {
        var isRetrying = resource.State == ResourceState.Stopping && resource.Definition.Id == _stuckResource;
        return resource.Definition.RequiresUnfencing && (resource.State == ResourceState.StopFailed || isRetrying);
    }

    private void ScheduleLeftoverCheck(Effects effects)
    {
        // The checks repeat until nothing uses the storage any more.
        _isLeftoverCheckScheduled = !_hasReportedStorageUnused;
        if (_isLeftoverCheckScheduled) effects.After(Executor.TryAgainPause, new LeftoversDue());
    }

    public void OnNodeLeaving(NodeLeaving leaving)
    {
        Invariant.That(leaving.StopNow || !IsStoppingEverything);
        resources.IsLeaving = true;
        // While this node may still rejoin, the others may already have agreed on a view that includes this node.
        // They would fence this node if it left now, so in that case OnRejoinTimedOut begins the stops later.
        if (leaving.StopNow && !_mayRejoin) StopEverything();
    }

    private void StopEverything()
    {
        Invariant.That(resources.IsLeaving);
        Invariant.That(!_mayRejoin); // A node that may still rejoin would be fenced for leaving; see OnNodeLeaving.
        IsStoppingEverything = true;
        _hasReportedStopped = false;
        RetryFailedStops();
    }

    private void RetryFailedStops() => Array.ForEach(resources.All, static each => each.AllowStopRetry());

    private bool MustStop(ResourceGroup group)
    {
        var mustStopForQuorumOrLeave =
            group.IsScoped ? StopsAutonomously && !HasZoneQuorum(group) : StopsUnscopedGroups;
        if (mustStopForQuorumOrLeave) return true;
        return IsStorageFenced && group.Members.Any(member => member.RequiresUnfencing);
    }

    /// <summary>Whether the quorum of this node's zone allows the group to keep running.</summary>
    private bool HasZoneQuorum(ResourceGroup group) =>
        !IsStoppingEverything && !HasStoodDown && resources.View is { } view
        && ZoneQuorum.GetOrCreate(resources.Configuration)
            .AllowsGroupOn(group, resources.Self, view.Nodes, hasClusterQuorum: false);

    private void ReportStorageUnused(Effects effects)
    {
        if (!IsStorageFenced || _hasReportedStorageUnused
            || !resources.AreAllStopped(member => member.RequiresUnfencing)) return;
        _hasReportedStorageUnused = true;
        effects.Raise(new StorageUnused());
    }

    private void ReportEverythingStopped(Effects effects)
    {
        if (!IsStoppingEverything || _hasReportedStopped || !resources.AreAllStopped(_ => true)) return;
        Invariant.That(resources.StoppingCount == 0);
        _hasReportedStopped = true;
        effects.Raise(new EverythingStopped());
    }
}

/// <summary>This node has stood down, and none of its resources runs any more.</summary>
internal sealed record StoodDownIdle : Event;
