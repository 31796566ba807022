using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Decides which resources this node must stop or demote on its own authority: when it has no quorum
/// (<c>no-quorum-policy</c>), when it has lost its storage, and when it leaves with no coordinator to move them away
/// (paper 4.4.1). For a group with a <c>quorum-scope</c>, the quorum of its zone replaces the policy.
/// <see cref="OwnStops"/> performs the stops.
/// </summary>
internal sealed class StandAlone(LocalResources resources, AgentCalls calls)
{
    private bool _mayRejoin = true;
    private bool _startsAgain;
    private bool _awaitsWitness;

    // Whether EverythingStopped, StorageUnused and StoodDownIdle have been raised.
    private bool _reportedStopped;
    private bool _reportedUnused;
    private bool _reportedIdle;
    private bool _checksLeftovers;

    /// <summary>
    /// How long a starting or restarting node may be without the others before it stops its resources.
    /// </summary>
    public TimeSpan Timeout
    {
        get
        {
            var timing = resources.Configuration.Timing;
            return timing.Token + timing.Token + timing.Consensus;
        }
    }

    /// <summary>Whether the node is leaving with no coordinator to move its resources, and so stops them all.</summary>
    public bool StopsEverything { get; private set; }

    /// <summary>The cluster was recovered without this node, and considers it off.</summary>
    public bool HasStoodDown { get; set; }

    /// <summary>The node has just started, and may be about to join a view with quorum.</summary>
    public bool MayRejoin => _mayRejoin;

    /// <summary>False if no resource that may be active needs a stop or demotion.</summary>
    public bool HasStops => (StopsAlone || IsFenced || (StopsOrphans && resources.Orphans.Count > 0))
        && !resources.AreAllStopped(static _ => true);

    /// <summary>
    /// Whether this node stops its resources on its own authority, because no coordinator can decide for it. A daemon
    /// that restarts beside running resources is alone at first, and gets a short time to find the others. So does a
    /// node that is about to restart with another configuration, because the others may apply it first and keep the
    /// node out until then.
    /// </summary>
    private bool StopsAlone => StopsEverything || (LacksQuorum && !MayGetQuorumSoon);

    private bool LacksQuorum => resources.View is not null && !resources.IsQuorate;

    private bool MayGetQuorumSoon => _mayRejoin || _startsAgain || _awaitsWitness;

    /// <summary>Whether this node stops the groups that have no <c>quorum-scope</c>.</summary>
    private bool StopsUnscoped => StopsEverything
        || (StopsAlone && resources.Configuration.Properties.NoQuorumPolicy is not NoQuorumPolicy.Freeze);

    private bool IsFenced => resources.Storage == StorageAccess.Cut;

    /// <summary>
    /// Whether this node stops its orphans itself. That includes earlier protocol levels, whose coordinator knows no
    /// orphans.
    /// </summary>
    private bool StopsOrphans => StopsUnscoped || IsFenced || resources.View is { Level: < FeatureLevel.Definitions };

    public void OnQuorumDecided(QuorumDecided decided)
    {
        Invariant.That(resources.View is not null);
        _awaitsWitness = decided.IsPending;
        if (resources.IsQuorate) _mayRejoin = false;
        if (StopsAlone) RetryFailedStops();
    }

    public void OnAloneTooLong()
    {
        if (!_mayRejoin) return;
        Invariant.That(!StopsEverything);
        _mayRejoin = false;
        if (resources.IsLeaving) StopEverything();
    }

    public void OnRestartAnnounced(Effects effects)
    {
        if (StopsEverything) return;
        _startsAgain = true;
        effects.After(Timeout, new NotStartedAgain());
        Invariant.That(!StopsAlone);
    }

    public void OnNotStartedAgain() => _startsAgain = false;

    /// <summary>Returns the stop or demotion that the resource needs, or null if it may stay as it is.</summary>
    public AgentAction? Demands(LocalResource resource)
    {
        if (resource.IsOrphan) return StopsOrphans ? AgentAction.Stop : null;
        var group = resources.GroupOf(resource.Definition.Index);
        if (!MustStop(group)) return null;
        var mayStay = !StopsEverything && !IsFenced && group is { IsPromotable: true, IsScoped: false }
            && resources.Configuration.Properties.NoQuorumPolicy == NoQuorumPolicy.Demote;
        return mayStay ? AgentAction.Demote : AgentAction.Stop;
    }

    /// <summary>
    /// Raises <see cref="EverythingStopped"/>, <see cref="StorageUnused"/> and <see cref="StoodDownIdle"/> once the
    /// resources that each waits for have stopped.
    /// </summary>
    public void ReportProgress(Effects effects)
    {
        ReportStopped(effects);
        ReportUnused(effects);
        if (!HasStoodDown || _reportedIdle || !resources.AreAllStopped(static _ => true)) return;
        _reportedIdle = true;
        effects.Raise(new StoodDownIdle());
    }

    /// <summary>
    /// Begins to clear out the resources that have lost their storage. They are useless, and keep this node from being
    /// unfenced.
    /// </summary>
    public void OnStorageChanged(Effects effects)
    {
        Invariant.That(!_reportedUnused || IsFenced);
        if (!IsFenced) return;
        RetryFailedStops();
        ReportUnused(effects);
        if (!_checksLeftovers) ArmLeftoverCheck(effects);
    }

    /// <summary>
    /// Probes the failed unmanaged resources on a fenced node. Nothing stops them, and no coordinator sees them, so
    /// only a probe can show that they are gone (a-failed-probe-keeps-no-node-from-unfencing).
    /// </summary>
    public void OnLeftoversDue(Effects effects)
    {
        Invariant.That(IsFenced && _checksLeftovers);
        foreach (var resource in resources.All)
        {
            var isFailedAndIdle =
                resource is { State: ResourceState.Failed or ResourceState.StopFailed, CallId: 0, IsOrphan: false };
            if (!isFailedAndIdle || !resource.Definition.RequiresUnfencing) continue;
            if (resources.IsWatched(resource.Definition.Index) && !resources.IsManaged(resource))
                calls.CheckAgain(resource, effects);
        }
        ArmLeftoverCheck(effects);
    }

    private void ArmLeftoverCheck(Effects effects)
    {
        _checksLeftovers = !_reportedUnused;
        if (_checksLeftovers) effects.After(Executor.TryAgainPause, new LeftoversDue());
    }

    public void OnNodeLeaving(NodeLeaving leaving)
    {
        Invariant.That(leaving.StopNow || !StopsEverything);
        resources.IsLeaving = true;
        // The others may have agreed on a view that this node has yet to install, and would fence it if it left now.
        if (leaving.StopNow && !_mayRejoin) StopEverything();
    }

    private void StopEverything()
    {
        Invariant.That(resources.IsLeaving);
        Invariant.That(!_mayRejoin); // Until then the others may count on it, and would fence it.
        StopsEverything = true;
        _reportedStopped = false;
        RetryFailedStops();
    }

    private void RetryFailedStops() => Array.ForEach(resources.All, static each => each.AllowRetry());

    private bool MustStop(ResourceGroup group) =>
        (group.IsScoped ? StopsAlone && !IsKeptByZone(group) : StopsUnscoped)
        || (IsFenced && group.Members.Any(member => member.RequiresUnfencing));

    /// <summary>Whether the quorum of this node's zone allows the group to keep running.</summary>
    private bool IsKeptByZone(ResourceGroup group) => !StopsEverything && !HasStoodDown && resources.View is { } view
        && ZoneQuorum.Of(resources.Configuration).Admits(group, resources.Self, view.Nodes, hasClusterQuorum: false);

    private void ReportUnused(Effects effects)
    {
        if (!IsFenced || _reportedUnused || !resources.AreAllStopped(member => member.RequiresUnfencing)) return;
        _reportedUnused = true;
        effects.Raise(new StorageUnused());
    }

    private void ReportStopped(Effects effects)
    {
        if (!StopsEverything || _reportedStopped || !resources.AreAllStopped(_ => true)) return;
        Invariant.That(resources.Stopping == 0);
        _reportedStopped = true;
        effects.Raise(new EverythingStopped());
    }
}

/// <summary>This node has stood down, and none of its resources runs any more.</summary>
internal sealed record StoodDownIdle : Event;
