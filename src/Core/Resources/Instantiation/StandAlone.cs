using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Stops on the node's own authority: without quorum (<c>no-quorum-policy=stop</c>) and when it leaves while no
/// coordinator can move things away (paper 4.4.1). Groups are independent; within one, a member is stopped only when
/// all after it are. Orphans stop before their prerequisites. For a group with a <c>quorum-scope</c> the quorum of its
/// zone takes the place of the policy.
/// </summary>
internal sealed class StandAlone(LocalResources resources, AgentCalls calls)
{
    /// <summary>Stops under way at once when a node stops everything by itself.</summary>
    public const int StopsAtOnce = 32;

    private bool _mayRejoin = true;
    private bool _startsAgain;
    private bool _awaitsWitness;
    private bool _toldStopped;
    private bool _toldUnused;
    private bool _checksLeftovers;

    /// <summary>How long a node may be without the others before it stops its resources for that.</summary>
    public TimeSpan Timeout
    {
        get
        {
            var timing = resources.Configuration.Timing;
            return timing.Token + timing.Token + timing.Consensus;
        }
    }

    /// <summary>The node leaves, and there is no coordinator to move things away.</summary>
    public bool StopsEverything { get; private set; }

    /// <summary>The cluster was recovered without this node, and takes it for off.</summary>
    public bool HasStoodDown { get; set; }

    /// <summary>The node has just started, and may be about to join a view with quorum.</summary>
    public bool MayRejoin => _mayRejoin;

    /// <summary>
    /// Whether this node stops what it runs on its own authority: no other may decide for it. A process that starts
    /// again beside running resources is alone at first, and gets a moment to find the others. So does a node that is
    /// to start again with another configuration: the others may be quicker, and keep it out until it has.
    /// </summary>
    private bool StopsAlone => StopsEverything
        || (resources.View is not null && !resources.IsQuorate && !_mayRejoin && !_startsAgain && !_awaitsWitness);

    private bool StopsUnscoped => StopsEverything
        || (StopsAlone && resources.Configuration.Properties.NoQuorumPolicy is not NoQuorumPolicy.Freeze);

    private bool IsFenced => resources.Storage == StorageAccess.Cut;

    /// <summary>The coordinator of an earlier protocol level knows no orphans.</summary>
    private bool StopsOrphans => StopsUnscoped || IsFenced || resources.View is { Level: < FeatureLevel.Definitions };

    public void OnQuorumDecided(QuorumDecided decided, Effects effects)
    {
        Invariant.That(resources.View is not null);
        _awaitsWitness = decided.IsPending;
        _mayRejoin &= !resources.IsQuorate;
        if (StopsAlone) StopAll(again: true, effects);
        else StopOrphans(effects);
    }

    public void OnAloneTooLong(Effects effects)
    {
        if (!_mayRejoin) return;
        Invariant.That(!StopsEverything);
        _mayRejoin = false;
        if (resources.IsLeaving) StopEverything(effects);
        else if (StopsAlone) StopAll(again: true, effects);
    }

    public void OnRestartAnnounced(Effects effects)
    {
        if (StopsEverything) return;
        _startsAgain = true;
        effects.After(Timeout, new NotStartedAgain());
        Invariant.That(!StopsAlone);
    }

    public void OnNotStartedAgain(Effects effects)
    {
        _startsAgain = false;
        if (StopsAlone) StopAll(again: true, effects);
    }

    /// <summary>A call of an agent has ended, so the next member of its group may be stopped.</summary>
    public void OnCallEnded(Effects effects)
    {
        if (StopsAlone || IsFenced) StopAll(again: false, effects);
        else StopOrphans(effects);
        ReportStopped(effects);
        ReportUnused(effects);
    }

    /// <summary>What has lost its storage is of no use, and keeps this node from getting it back.</summary>
    public void OnStorageChanged(Effects effects)
    {
        Invariant.That(!_toldUnused || IsFenced);
        if (!IsFenced) return;
        StopAll(again: true, effects);
        ReportUnused(effects);
        if (!_checksLeftovers) ArmLeftoverCheck(effects);
    }

    /// <summary>
    /// No stop ends the failure of an unmanaged resource, and no coordinator sees it on a fenced node. So only a probe
    /// can show that nothing is left of it (a-failed-probe-keeps-no-node-from-unfencing).
    /// </summary>
    public void OnLeftoversDue(Effects effects)
    {
        Invariant.That(IsFenced && _checksLeftovers);
        foreach (var resource in resources.All)
            if (resource is { State: ResourceState.Failed or ResourceState.StopFailed, CallId: 0, IsOrphan: false }
                && resource.Definition is { RequiresUnfencing: true, Index: var index }
                && resources.IsWatched(index) && !resources.IsManaged(resource))
                calls.CheckAgain(resource, effects);
        ArmLeftoverCheck(effects);
    }

    private void ArmLeftoverCheck(Effects effects)
    {
        _checksLeftovers = !_toldUnused;
        if (_checksLeftovers) effects.After(Executor.TryAgainPause, new LeftoversDue());
    }

    /// <summary>No coordinator stops a resource that is managed again on a node without its storage.</summary>
    public void OnCareChanged(Effects effects)
    {
        if (IsFenced) StopAll(again: false, effects);
    }

    public void OnStopAgainDue(StopAgainDue due, Effects effects)
    {
        if (resources.Numbered(due.Resource) is not { } resource || due.Generation != resource.Generation) return;
        Invariant.That(resource.State == ResourceState.StopFailed);
        if (!resource.IsOrphan)
        {
            if (resources.GroupOf(resource.Definition.Index) is var group && MustStop(group))
                StopNextOf(group, true, effects);
        }
        else if (StopsOrphans && resources.IsManaged(resource))
        {
            calls.StepDown(resource, effects);
        }
        else if (resource.CallId == 0)
        {
            // No command can name an orphan, so the node itself notices when an operator has stopped it.
            calls.Probe(resource, effects);
        }
    }

    public void OnNodeLeaving(NodeLeaving leaving, Effects effects)
    {
        Invariant.That(leaving.StopNow || !StopsEverything);
        resources.IsLeaving = true;
        // The others may have agreed on a view that this node has yet to install, and would fence it if it left now.
        if (leaving.StopNow && !_mayRejoin) StopEverything(effects);
    }

    private void StopEverything(Effects effects)
    {
        Invariant.That(resources.IsLeaving);
        Invariant.That(!_mayRejoin); // Until then the others may count on it, and would fence it.
        StopsEverything = true;
        _toldStopped = false;
        StopAll(again: true, effects);
        ReportStopped(effects);
    }

    /// <param name="again">Also try once more what could not be stopped before.</param>
    private void StopAll(bool again, Effects effects)
    {
        Invariant.That(StopsAlone || IsFenced);
        StopOrphans(effects);
        foreach (var group in resources.Configuration.Groups)
        {
            if (resources.Stopping >= StopsAtOnce) return;
            if (MustStop(group) && !resources.Care.IsUnderMaintenance && resources.Care.IsManaged[group.Index])
                StopNextOf(group, again, effects);
        }
    }

    private void StopNextOf(ResourceGroup group, bool again, Effects effects)
    {
        Invariant.That(MustStop(group));
        var mayStay = !StopsEverything && !IsFenced && group is { IsPromotable: true, IsScoped: false }
            && resources.Configuration.Properties.NoQuorumPolicy == NoQuorumPolicy.Demote;
        for (var i = group.Members.Count - 1; i >= 0; i--)
        {
            var resource = resources[group.Members[i].Index];
            if (resource.State == ResourceState.Stopped) continue;
            if (mayStay && resource.State == ResourceState.Started) continue;
            var mayTry = again || resource.State != ResourceState.StopFailed;
            if (mayTry && !IsNeededByOrphan(resource)) calls.StepDown(resource, effects);
            return;
        }
    }

    private void StopOrphans(Effects effects)
    {
        if (resources.Orphans.Count == 0 || !StopsOrphans) return;
        var active = resources.Orphans.Where(IsToBeStopped).ToList();
        // The orders of different revisions can form a cycle.
        var due = active.TrueForAll(IsNeededByOrphan) ? active.Take(1) : active.Where(each => !IsNeededByOrphan(each));
        foreach (var orphan in due.TakeWhile(_ => resources.Stopping < StopsAtOnce))
            if (orphan.State != ResourceState.StopFailed)
                calls.StepDown(orphan, effects);
    }

    private bool IsToBeStopped(LocalResource orphan) =>
        resources.IsManaged(orphan) && orphan is { IsGone: false, State: not ResourceState.Expected };

    private bool IsNeededByOrphan(LocalResource resource) => resources.Orphans.Any(
        each => each.OrphanDependencies?.Prerequisites.Contains(resource.Definition.Id) == true && IsToBeStopped(each));

    private bool MustStop(ResourceGroup group) =>
        (group.IsScoped ? StopsAlone && !IsKeptByZone(group) : StopsUnscoped)
        || (IsFenced && group.Members.Any(member => member.RequiresUnfencing));

    private bool IsKeptByZone(ResourceGroup group) => !StopsEverything && !HasStoodDown && resources.View is { } view
        && ZoneQuorum.Of(resources.Configuration).Admits(group, resources.Self, view.Nodes, hasClusterQuorum: false);

    private void ReportUnused(Effects effects)
    {
        if (!IsFenced || _toldUnused || !resources.AreAllStopped(member => member.RequiresUnfencing)) return;
        _toldUnused = true;
        effects.Raise(new StorageUnused());
    }

    private void ReportStopped(Effects effects)
    {
        if (!StopsEverything || _toldStopped || !resources.AreAllStopped(_ => true)) return;
        Invariant.That(resources.Stopping == 0);
        _toldStopped = true;
        effects.Raise(new EverythingStopped());
    }
}
