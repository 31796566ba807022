using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// The state of every resource on this node, and how the coordinator of the view is notified of it (paper 4.4.1). A
/// change is reported in the step in which it happens.
/// </summary>
internal sealed class LocalResources(ClusterConfiguration configuration, NodeId self)
    : KnownResources(configuration, self)
{
    private IReadOnlyList<FencingDevice> _cutBy = [];
    private ulong _settings = SettingList.Of(configuration).Hash;
    private ulong _heard;
    private NamedStatus[] _reported = [];

    // The configuration has changed. No order is taken and nothing is reported until Resume, or the next view.
    private bool _isOutdated;
    private long _revokedUpTo;
    private bool _hasQuorum;
    private long _weight;
    private AdmissionChanged _admission = AdmissionChanged.Admitted;

    // The members that got a full report since the last change. One that was ahead waits for another.
    private NodeSet _reportedTo;

    /// <summary>Null until the first view of this incarnation.</summary>
    public View? View { get; private set; }

    public bool IsQuorate =>
        View is not null && Authority.MayManage(_hasQuorum, Configuration);

    /// <summary>False where nothing but its watchdog could end what this node began now.</summary>
    private bool HasLease { get; set; } = true;

    /// <summary>Whether anything may become active here, or elsewhere by what is done here.</summary>
    private bool MayBegin => IsQuorate && HasLease;

    /// <summary>Of the resources that use it, none begins here without it.</summary>
    public StorageAccess Storage { get; private set; }

    public LocalTickets Tickets => field ??= new LocalTickets(this);

    /// <summary>The node is to leave: nothing is started here any more in this incarnation.</summary>
    public bool IsLeaving { get; set; }

    /// <summary>The node leaves as soon as its clients let it, so a promotion here would be undone at once.</summary>
    public bool IsQuorumEnding { get; set; }

    /// <summary>The <c>fence-loop-window</c> since <see cref="ReturnedFromReset"/> is not over.</summary>
    public bool WasJustReset { get; set; }

    /// <inheritdoc cref="Groups.ScoresOverdue"/>
    private IReadOnlyList<string> OverdueScores { get; set; } = [];

    /// <summary>A topic of the cluster is open for the states of the resources.</summary>
    public bool IsPublished { get; set; }

    /// <summary>An observer of the host records the states of the resources.</summary>
    public bool IsObserved { get; set; }

    public bool IsWatched(int resource) => !Care.IsUnderMaintenance && !GroupOf(resource).IsUnderMaintenance;

    /// <summary>Stops under way.</summary>
    public int Stopping { get; private set; }

    /// <summary>Where a resource that does not run here stands: it may come still.</summary>
    public ResourceState StateOfAbsent(LocalResource resource) =>
        resource.MayBeForgotten && View is { Level: >= FeatureLevel.LiveMigration }
            ? ResourceState.Expected
            : ResourceState.Stopped;

    /// <summary>Takes a decision about quorum over, and reports everything to the coordinator of a new view.</summary>
    public void Take(QuorumDecided decided, Effects effects)
    {
        var isNew = View is null || View.Id != decided.View.Id;
        Invariant.That(View is null || decided.View.Id.CompareTo(View.Id) >= 0);
        Invariant.That(decided.View.Contains(Self));
        // Everything is reported once in a view, to the coordinator that it has then.
        Invariant.That(isNew || decided.View.Coordinator == View?.Coordinator);
        View = decided.View;
        _hasQuorum = decided.Quorate;
        if (!isNew) return;
        (_heard, _isOutdated, _revokedUpTo, _reportedTo) = (0, false, 0, NodeSet.Empty);
        foreach (var resource in All)
            if (resource is { State: ResourceState.Stopped, CallId: 0 } && StateOfAbsent(resource) != resource.State)
                Enter(resource, ResourceState.Expected, effects);
        ReportAll(View.Coordinator, effects);
        if (View.Level >= FeatureLevel.Definitions) OpenStore(effects);
    }

    public void Take(ClusterConfiguration next, Effects effects)
    {
        Rearrange(next, effects);
        Tickets.OnReconfigured();
        (_settings, _isOutdated) = (SettingList.Of(next).Hash, true);
        ReportWeight(effects);
    }

    /// <summary>Reports everything by the new configuration, once the probes that it calls for have begun.</summary>
    public void Resume(Effects effects)
    {
        if (!_isOutdated || View is not { Level: >= FeatureLevel.ChangesInView }) return;
        _isOutdated = false;
        foreach (var node in _reportedTo + View.Coordinator) ReportAll(node, effects);
        _reportedTo = NodeSet.Empty;
    }

    public void Take(NodeId from, RevokeActions revoke, Effects effects)
    {
        if (!IsFromCoordinator(from, revoke.View)) return;
        _revokedUpTo = Math.Max(_revokedUpTo, revoke.UpTo);
        effects.Send(from, new ActionsRevoked(revoke.View, _revokedUpTo));
    }

    /// <summary>False for an action that was revoked, or planned for other resources than this node has.</summary>
    public bool IsInForce(RunAction action) => action.ActionId > _revokedUpTo
        && (action.Settings == 0 || SettingList.AgreeOnVital(action.Settings, _settings));

    /// <summary>The coordinator may try again what was refused before.</summary>
    public void Take(LeaseChanged changed, Effects effects)
    {
        Invariant.That(HasLease != changed.IsHeld);
        HasLease = changed.IsHeld;
        if (HasLease && View is not null) ReportAll(View.Coordinator, effects);
    }

    public void Take(Groups.ScoresOverdue overdue, Effects effects)
    {
        (var last, OverdueScores) = (OverdueScores, overdue.Resources);
        foreach (var id in last.Union(OverdueScores))
            if (Find(id) is { } resource)
                Report(resource, effects);
    }

    public void Take(AdmissionChanged changed, Effects effects)
    {
        _admission = changed;
        if (View is not null) ReportAll(View.Coordinator, effects);
    }

    public void Take(StorageChanged changed, Effects effects)
    {
        Invariant.That(Storage != StorageAccess.Cut || changed.CutBy.Count > _cutBy.Count);
        (Storage, _cutBy) = changed;
        if (View is not null) ReportAll(View.Coordinator, effects);
    }

    /// <summary>The orphan is gone, or is left running.</summary>
    public void Forget(LocalResource orphan, Effects effects)
    {
        Remove(orphan, effects);
        Report(orphan, effects);
    }

    public bool IsFromCoordinator(NodeId from, ViewId view) =>
        View is not null && View.Id == view && View.Coordinator == from && !_isOutdated;

    /// <summary>After a gap no more is taken. The view is renewed then, and the operator's node asks again.</summary>
    public bool TryTake(NodeId from, IResourceWish wish)
    {
        if (!IsFromCoordinator(from, wish.View) || wish.Number > _heard + 1) return false;
        _heard = wish.Number;
        return true;
    }

    public bool IsFromMember(NodeId from, ViewId view) => View is not null && View.Id == view && View.Contains(from);

    public void OnFailureExpired(FailureExpired expired, Effects effects)
    {
        if (Numbered(expired.Resource) is { } resource && resource.TryExpire(expired)) Report(resource, effects);
    }

    /// <summary>A start is obeyed only with quorum, and only from a known stop.</summary>
    public bool MayStart(LocalResource resource) =>
        MayBegin && !IsLeaving && HasStorage(resource) && IsAdmitted(resource)
        && resource is { State: ResourceState.Stopped, CallId: 0, IsUnprobed: false };

    /// <summary>What comes alive from another node is as dangerous as a start.</summary>
    public bool MayTakeOver(LocalResource resource) =>
        MayBegin && !IsLeaving && HasStorage(resource) && resource is { State: ResourceState.Expected, CallId: 0 };

    /// <summary>Whether it may go to another node alive, which takes it over as it is configured.</summary>
    public bool MayMove(LocalResource resource) =>
        MayBegin && resource is { State: ResourceState.Started, Definition.AllowsMigration: true, IsOutdated: false };

    /// <summary>What is promoted is demoted first.</summary>
    public static bool MayStop(LocalResource resource) => resource.State is ResourceState.Started
        or ResourceState.Failed or ResourceState.StopFailed or ResourceState.Departed;

    /// <summary>
    /// To accept writes is as dangerous as to start. And no promotion begins that would be undone at once: by the leave
    /// of this node, or by the commit of its newer score (an-instance-is-not-promoted-by-a-score-that-it-has-replaced).
    /// </summary>
    public bool MayPromote(LocalResource resource) =>
        MayBegin && !IsLeaving && !IsQuorumEnding && resource.Definition.IsPromotable
        && !OverdueScores.Contains(resource.Definition.Id);

    public bool AreAllStopped(Predicate<Resource> areMeant)
    {
        foreach (var resource in All)
            if (areMeant(resource.Definition) && resource.State != ResourceState.Stopped
                && resource is not { State: ResourceState.Expected, MayBeForgotten: true })
                return false;
        return true;
    }

    public void Enter(LocalResource resource, ResourceState state, Effects effects)
    {
        Invariant.That(resource.State != state);
        // A change of what runs may be decided while a monitor is under way, and waits for its end.
        Invariant.That(resource.CallId == 0 || (state.IsChanging() && state != ResourceState.Starting));
        Invariant.That(state != ResourceState.Starting || MayStart(resource) || MayTakeOver(resource));
        Invariant.That(state != ResourceState.Stopping || MayStop(resource));
        Invariant.That(
            state != ResourceState.Promoting || (resource.State == ResourceState.Started && MayPromote(resource)));
        Invariant.That(state != ResourceState.Demoting || resource.MayBeDemoted);
        // What is active, or may be, counts as stopped only when its agent has said so.
        var isAsked = resource.State.IsChanging() || resource.State == ResourceState.Unknown;
        Invariant.That(isAsked || state != ResourceState.Stopped);
        Invariant.That(isAsked || !state.IsRunning() || resource.State.IsRunning());
        Invariant.That(state != ResourceState.StopFailed || resource.State == ResourceState.Stopping);
        Invariant.That(state != ResourceState.Failed || resource.State != ResourceState.Stopped);
        if (resource.State == ResourceState.Stopping) Stopping--;
        if (state == ResourceState.Stopping) Stopping++;
        var (wasExpected, isSuspicion) = (resource.State == ResourceState.Expected, resource.MayBeForgotten);
        resource.Become(state, effects);
        // Without a record the next incarnation suspects everything again. A record would turn the remaining suspicions
        // into migrations, which keep a node fenced (a-suspected-migration-keeps-no-node-from-unfencing).
        var isNews = isSuspicion
            ? wasExpected && !All.Any(each => each.MayBeForgotten)
            : wasExpected || state == ResourceState.Expected;
        if (isNews) effects.Write(Expected());
        Report(resource, effects);
        if (resource.IsUnprobed) Store(resource, effects);
        if (IsPublished) effects.Raise(new StateEntered(resource.Definition.Id, state));
        if (IsObserved)
            effects.Raise(new InstanceChanged(resource.Definition.Id, state, resource.FailCount, resource.Reason));
        ReportWeight(effects);
        Invariant.That(Stopping >= 0);
    }

    private void ReportWeight(Effects effects)
    {
        if (Configuration.Quorum.Witness is null) return;
        var weight = 0L;
        foreach (var group in Configuration.Groups)
            if (this[group.Members[0].Index].State is var state && state.IsRunning())
                weight += ServiceWeight.Of(group, state == ResourceState.Promoted);
        weight = Math.Min(weight, ServicesWeighed.MaxWeight);
        if (weight != _weight) effects.Raise(new ServicesWeighed(_weight = weight));
    }

    private ExpectedRecord Expected() => new(
    [
        .. from resource in All
           where resource.State == ResourceState.Expected || resource.MayBeForgotten
           select resource.Definition.Id,
    ]);

    public void Recall(FailuresRecalled recalled, Effects effects)
    {
        if (Find(recalled.Resource) is not { FailCount: 0, Ban: ResourceBan.None } resource) return;
        Invariant.That(!resource.State.IsChanging() || resource.CallId != 0);
        resource.Recall(recalled, effects);
        Report(resource, effects);
    }

    public void Report(LocalResource resource, Effects effects, bool refused = false)
    {
        resource.NoteReported(effects);
        if (View is null || _isOutdated) return;
        if (resource.IsOrphan)
        {
            if (resource.Successor is { IsOrphan: false } successor) Report(successor, effects);
            if (View.Level >= FeatureLevel.Definitions)
                effects.Send(View.Coordinator, new OrphanReport(View.Id, 0, [OrphanStatusOf(resource, View.Id)]));
            return;
        }

        Invariant.That(!refused || resource.ActionView == View.Id); // The coordinator knows a refusal by its action.
        var status = StatusOf(resource, View.Id);
        effects.Send(View.Coordinator, new ResourceReport(View.Id, resource.Definition.Id, status, refused, _heard));
    }

    /// <summary>A level that was carried out in part may have left the resource a second path.</summary>
    private bool IsFenced(Resource resource) => Configuration.LevelsOf(Self).Any(
        level => level.PathsOf(resource) is { Count: > 0 } paths
            && paths.All(path => _cutBy.Any(device => device.Id == path.Id)));

    /// <summary>A group that has begun to run here is completed, and not stopped for the rest of its members.</summary>
    private bool IsAdmitted(LocalResource resource) => _admission.IsAdmitted || resource.IsOrphan
        || GroupOf(resource.Definition.Index).Members[0].Index != resource.Definition.Index;

    private bool HasStorage(LocalResource resource) =>
        Storage == StorageAccess.Open || !resource.Definition.RequiresUnfencing;

    /// <summary>
    /// What has lost its storage does no harm, and counts as stopped: it may run on another node by now. This one gets
    /// the storage back when nothing is left of it.
    /// </summary>
    private ResourceStatus StatusOf(LocalResource resource, ViewId view)
    {
        var status = resource.StatusIn(view, IsManaged(resource), MayEndWithOrphan(resource));
        if (status.State == ResourceState.Stopped && StateWithOrphan(resource) is var state && state.IsRunning())
            status = status with { State = state, IsOutdated = true };
        if (status.IsDegraded && resource.Health is { IsUnmonitored: true })
            status = status with { IsUnmonitored = true };
        if (OverdueScores.Contains(resource.Definition.Id)) status = status with { HasOverdueScore = true };
        if (!IsAdmitted(resource)
            && status is { State: ResourceState.Stopped or ResourceState.Unknown, Ban: ResourceBan.None })
        {
            if (_admission.Obstacle != "") return status with { Ban = ResourceBan.Here, Reason = _admission.Obstacle };
            if (_hasQuorum) return status with { State = ResourceState.Unknown };
        }

        if (HasStorage(resource) || status.State == ResourceState.Expected) return status;
        if (Storage == StorageAccess.Asked) return ResourceStatus.Unknown with { ActionId = status.ActionId };
        if (status.State != ResourceState.Stopped && !IsFenced(resource.Definition))
            return status with { MayBeFenced = Storage == StorageAccess.Unclear };
        Invariant.That(Storage != StorageAccess.Open);
        const string why = "has no access to its storage";
        return new ResourceStatus(ResourceState.Stopped, 0, ResourceBan.Here, status.ActionId, why);
    }

    private OrphanStatus OrphanStatusOf(LocalResource orphan, ViewId view)
    {
        Invariant.That(orphan.OrphanDependencies is not null);
        var state = !StopsWhenDeleted(orphan) || Numbered(orphan.Number) is null ? ResourceState.Stopped
            : orphan.Successor?.Predecessor == orphan ? ResourceState.Unknown
            : StatusOf(orphan, view).State;
        return new OrphanStatus(
            orphan.Definition.Id, ResourceStatus.Shortened(orphan.Applied.Agent), state, orphan.Reason,
            orphan.Definition.OnFail.Stop != OnFail.Block, orphan.OrphanDependencies);
    }

    /// <returns>How many were reported.</returns>
    private int ReportOrphans(NodeId to, View view, Effects effects)
    {
        if (Orphans.Count == 0 || view.Level < FeatureLevel.Definitions) return 0;
        var all = Orphans.Select(each => OrphanStatusOf(each, view.Id))
            .Where(each => each.State != ResourceState.Stopped).ToArray();
        foreach (var (index, part) in all.Chunk(OrphanReport.MaxOrphans).Index())
            effects.Send(to, new OrphanReport(view.Id, index + 1, part));
        return all.Length;
    }

    public void ReportAll(NodeId to, Effects effects)
    {
        Invariant.That(View is not null && View.Contains(to));
        if (_isOutdated) return;
        _reportedTo += to;
        var (first, orphans) = (0, ReportOrphans(to, View, effects));
        do
        {
            // The coordinator asks for what this node has just sent, and most views change nothing here.
            var count = Math.Min(Count - first, NodeReport.MaxStatuses);
            var statuses = _reported.Length == count ? _reported : new NamedStatus[count];
            for (var i = 0; i < count; i++)
            {
                var status = new NamedStatus(this[first + i].Definition.Id, StatusOf(this[first + i], View.Id));
                if (status == statuses[i]) continue;
                if (statuses == _reported) statuses = [.. _reported];
                statuses[i] = status;
            }

            effects.Send(to, new NodeReport(View.Id, first, _reported = statuses, _settings, orphans));
            first += statuses.Length;
        }
        while (first < Count);
        Invariant.That(first == Count); // The coordinator waits for the last one.
    }
}
