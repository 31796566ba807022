using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Holds the state of every resource on this node, decides which actions are allowed, and reports to the coordinator of
/// the view (paper 4.4.1). A change is reported in the step in which it happens.
/// </summary>
internal sealed class LocalResources(ClusterConfiguration configuration, NodeId self)
    : KnownResources(configuration, self)
{
    // The devices that have cut this node's storage.
    private IReadOnlyList<FencingDevice> _cutBy = [];
    private ulong _settings = SettingList.Of(configuration).Hash;

    // The number of the last operator's request that was applied in this view.
    private ulong _heard;

    // The statuses in the last part of a full report. A message holds this array, so it is never modified.
    private NamedStatus[] _reported = [];

    // The configuration has changed. No action is accepted and nothing is reported until reporting is resumed, or the
    // next view begins.
    private bool _isOutdated;
    private long _revokedUpTo;
    private bool _hasQuorum;
    private long _weight;
    private AdmissionChanged _admission = AdmissionChanged.Admitted;

    // The members that got a full report since the last configuration change. They get another after the next change,
    // because a member that applied that change before this node waits for it.
    private NodeSet _reportedTo;

    /// <summary>Null until the first view of this incarnation.</summary>
    public View? View { get; private set; }

    public bool IsQuorate =>
        View is not null && Authority.MayManage(_hasQuorum, Configuration);

    /// <summary>
    /// False while the node has no watchdog lease, so that only its watchdog could end what it started now.
    /// </summary>
    private bool HasLease { get; set; } = true;

    /// <summary>Whether this node may activate a resource, here or (by migration) elsewhere.</summary>
    private bool MayBegin => IsQuorate && HasLease;

    /// <summary>
    /// This node's access to its storage. Resources that need the storage do not start here without it.
    /// </summary>
    public StorageAccess Storage { get; private set; }

    public LocalTickets Tickets => field ??= new LocalTickets(this);

    /// <summary>The node is to leave: nothing is started here any more in this incarnation.</summary>
    public bool IsLeaving { get; set; }

    /// <summary>
    /// The node will leave as soon as its clients allow, so a promotion here would be undone at once.
    /// </summary>
    public bool IsQuorumEnding { get; set; }

    /// <summary>Whether less than <c>fence-loop-window</c> has passed since <see cref="ReturnedFromReset"/>.</summary>
    public bool WasJustReset { get; set; }

    /// <inheritdoc cref="Groups.ScoresOverdue"/>
    private IReadOnlyList<string> OverdueScores { get; set; } = [];

    /// <summary>Whether a cluster topic is open that publishes the states of the resources.</summary>
    public bool IsPublished { get; set; }

    /// <summary>An observer of the host records the states of the resources.</summary>
    public bool IsObserved { get; set; }

    /// <summary>Whether the resource is monitored: neither this node nor its group is under maintenance.</summary>
    public bool IsWatched(int resource) => !Care.IsUnderMaintenance && !GroupOf(resource).IsUnderMaintenance;

    /// <summary>The number of stops in progress.</summary>
    public int Stopping { get; private set; }

    /// <summary>
    /// Returns the state of a resource that is not running here: Expected if it may still arrive by migration, and
    /// otherwise Stopped.
    /// </summary>
    public ResourceState StateOfAbsent(LocalResource resource) =>
        resource.MayBeForgotten && View is { Level: >= FeatureLevel.LiveMigration }
            ? ResourceState.Expected
            : ResourceState.Stopped;

    /// <summary>Applies a quorum decision. In a new view, reports all resources to the coordinator.</summary>
    public void OnQuorumDecided(QuorumDecided decided, Effects effects)
    {
        var isNew = View is null || View.Id != decided.View.Id;
        Invariant.That(View is null || decided.View.Id.CompareTo(View.Id) >= 0);
        Invariant.That(decided.View.Contains(Self));
        // The full report is sent once per view, so the coordinator must not change within a view.
        Invariant.That(isNew || decided.View.Coordinator == View?.Coordinator);
        View = decided.View;
        _hasQuorum = decided.Quorate;
        if (!isNew) return;
        _heard = 0;
        _isOutdated = false;
        _revokedUpTo = 0;
        _reportedTo = NodeSet.Empty;
        foreach (var resource in All)
            if (resource is { State: ResourceState.Stopped, CallId: 0 } && StateOfAbsent(resource) != resource.State)
                Enter(resource, ResourceState.Expected, effects);
        ReportAll(View.Coordinator, effects);
        if (View.Level >= FeatureLevel.Definitions) OpenStore(effects);
    }

    public void ApplyConfiguration(ClusterConfiguration next, Effects effects)
    {
        Rearrange(next, effects);
        Tickets.OnReconfigured();
        _settings = SettingList.Of(next).Hash;
        _isOutdated = true;
        ReportWeight(effects);
    }

    /// <summary>
    /// Reports all resources under the new configuration. Called once the probes that it requires have begun.
    /// </summary>
    public void Resume(Effects effects)
    {
        if (!_isOutdated || View is not { Level: >= FeatureLevel.ChangesInView }) return;
        _isOutdated = false;
        foreach (var node in _reportedTo + View.Coordinator) ReportAll(node, effects);
        _reportedTo = NodeSet.Empty;
    }

    public void OnRevokeActions(NodeId from, RevokeActions revoke, Effects effects)
    {
        if (!IsFromCoordinator(from, revoke.View)) return;
        _revokedUpTo = Math.Max(_revokedUpTo, revoke.UpTo);
        effects.Send(from, new ActionsRevoked(revoke.View, _revokedUpTo));
    }

    /// <summary>
    /// False for an action that was revoked, or was planned with a configuration whose vital settings differ from this
    /// node's.
    /// </summary>
    public bool IsInForce(RunAction action) => action.ActionId > _revokedUpTo
        && (action.Settings == 0 || SettingList.AgreeOnVital(action.Settings, _settings));

    /// <summary>
    /// Applies a lease change. A regained lease triggers a full report, so that the coordinator retries refused
    /// actions.
    /// </summary>
    public void OnLeaseChanged(LeaseChanged changed, Effects effects)
    {
        Invariant.That(HasLease != changed.IsHeld);
        HasLease = changed.IsHeld;
        if (HasLease && View is not null) ReportAll(View.Coordinator, effects);
    }

    public void OnScoresOverdue(Groups.ScoresOverdue overdue, Effects effects)
    {
        var last = OverdueScores;
        OverdueScores = overdue.Resources;
        foreach (var id in last.Union(OverdueScores))
            if (Find(id) is { } resource)
                Report(resource, effects);
    }

    public void OnAdmissionChanged(AdmissionChanged changed, Effects effects)
    {
        _admission = changed;
        if (View is not null) ReportAll(View.Coordinator, effects);
    }

    public void OnStorageChanged(StorageChanged changed, Effects effects)
    {
        Invariant.That(Storage != StorageAccess.Cut || changed.CutBy.Count > _cutBy.Count);
        (Storage, _cutBy) = changed;
        if (View is not null) ReportAll(View.Coordinator, effects);
    }

    /// <summary>Removes an orphan that is gone, or is left running.</summary>
    public void Forget(LocalResource orphan, Effects effects)
    {
        Remove(orphan, effects);
        Report(orphan, effects);
    }

    public bool IsFromCoordinator(NodeId from, ViewId view) =>
        View is not null && View.Id == view && View.Coordinator == from && !_isOutdated;

    /// <summary>
    /// Accepts an operator's request if it is the next in sequence. After a gap none is accepted; the view is then
    /// renewed, and the operator's node asks again.
    /// </summary>
    public bool TryAcceptRequest(NodeId from, IResourceRequest intent)
    {
        if (!IsFromCoordinator(from, intent.View) || intent.Number > _heard + 1) return false;
        _heard = intent.Number;
        return true;
    }

    public bool IsFromMember(NodeId from, ViewId view) => View is not null && View.Id == view && View.Contains(from);

    public void OnFailureExpired(FailureExpired expired, Effects effects)
    {
        if (Numbered(expired.Resource) is { } resource && resource.TryExpire(expired)) Report(resource, effects);
    }

    /// <summary>Whether the resource may start: only with quorum, and only if it is known to be stopped.</summary>
    public bool MayStart(LocalResource resource) =>
        MayBegin && !IsLeaving && HasStorage(resource) && IsAdmitted(resource)
        && resource is { State: ResourceState.Stopped, CallId: 0, IsUnprobed: false };

    /// <summary>Whether the resource may arrive by live migration, which is as dangerous as a start.</summary>
    public bool MayTakeOver(LocalResource resource) =>
        MayBegin && !IsLeaving && HasStorage(resource) && resource is { State: ResourceState.Expected, CallId: 0 };

    /// <summary>
    /// Whether the resource may be live-migrated to another node. The target uses the configured definition, so the
    /// instance must not be outdated.
    /// </summary>
    public bool MayMove(LocalResource resource) =>
        MayBegin && resource is { State: ResourceState.Started, Definition.AllowsMigration: true, IsOutdated: false };

    /// <summary>Whether the resource may be stopped. A promoted instance must be demoted first.</summary>
    public static bool MayStop(LocalResource resource) => resource.State is ResourceState.Started
        or ResourceState.Failed or ResourceState.StopFailed or ResourceState.Departed;

    /// <summary>
    /// Whether the resource may be promoted. Accepting writes is as dangerous as a start. A promotion is also refused
    /// if it would be undone at once, because this node is leaving or its newer score is about to be committed
    /// (an-instance-is-not-promoted-by-a-score-that-it-has-replaced).
    /// </summary>
    public bool MayPromote(LocalResource resource) =>
        MayBegin && !IsLeaving && !IsQuorumEnding && resource.Definition.IsPromotable
        && !OverdueScores.Contains(resource.Definition.Id);

    /// <summary>
    /// Whether all resources that match the filter are stopped. One that is only suspected of migrating here counts as
    /// stopped.
    /// </summary>
    public bool AreAllStopped(Predicate<Resource> areMeant)
    {
        foreach (var resource in All)
            if (areMeant(resource.Definition) && resource.State != ResourceState.Stopped
                && resource is not { State: ResourceState.Expected, MayBeForgotten: true })
                return false;
        return true;
    }

    /// <summary>Changes a resource's state, stores what must survive a crash, and reports the change.</summary>
    public void Enter(LocalResource resource, ResourceState state, Effects effects)
    {
        Invariant.That(resource.State != state);
        // A change to a running resource may be decided during a monitor, and then waits for that call to end.
        Invariant.That(resource.CallId == 0 || (state.IsChanging() && state != ResourceState.Starting));
        Invariant.That(state != ResourceState.Starting || MayStart(resource) || MayTakeOver(resource));
        Invariant.That(state != ResourceState.Stopping || MayStop(resource));
        Invariant.That(
            state != ResourceState.Promoting || (resource.State == ResourceState.Started && MayPromote(resource)));
        Invariant.That(state != ResourceState.Demoting || resource.MayBeDemoted);
        // A resource that is or may be active counts as stopped only when its agent has reported that.
        var isAsked = resource.State.IsChanging() || resource.State == ResourceState.Unknown;
        Invariant.That(isAsked || state != ResourceState.Stopped);
        Invariant.That(isAsked || !state.IsRunning() || resource.State.IsRunning());
        Invariant.That(state != ResourceState.StopFailed || resource.State == ResourceState.Stopping);
        Invariant.That(state != ResourceState.Failed || resource.State != ResourceState.Stopped);
        if (resource.State == ResourceState.Stopping) Stopping--;
        if (state == ResourceState.Stopping) Stopping++;
        var wasExpected = resource.State == ResourceState.Expected;
        var isSuspicion = resource.MayBeForgotten;
        resource.Become(state, effects);
        // Without a record, the next incarnation again suspects every resource of migrating here. Writing one early
        // would turn the remaining suspicions into real migrations, which keep a node fenced
        // (a-suspected-migration-keeps-no-node-from-unfencing).
        var isNew = isSuspicion
            ? wasExpected && !All.Any(each => each.MayBeForgotten)
            : wasExpected || state == ResourceState.Expected;
        if (isNew) effects.Write(Expected());
        Report(resource, effects);
        if (resource.IsUnprobed) Store(resource, effects);
        if (IsPublished) effects.Raise(new StateEntered(resource.Definition.Id, state));
        if (IsObserved)
            effects.Raise(new InstanceChanged(resource.Definition.Id, state, resource.FailCount, resource.Reason));
        ReportWeight(effects);
        Invariant.That(Stopping >= 0);
    }

    /// <summary>
    /// In a cluster with a witness, reports the total weight of the groups that run here whenever it changes.
    /// </summary>
    private void ReportWeight(Effects effects)
    {
        if (Configuration.Quorum.Witness is null) return;
        var weight = 0L;
        foreach (var group in Configuration.Groups)
        {
            var state = this[group.Members[0].Index].State;
            if (state.IsRunning()) weight += ServiceWeight.Of(group, state == ResourceState.Promoted);
        }

        weight = Math.Min(weight, ServicesWeighed.MaxWeight);
        if (weight == _weight) return;
        _weight = weight;
        effects.Raise(new ServicesWeighed(weight));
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
                effects.Send(View.Coordinator, new OrphanReport(View.Id, Part: 0, [OrphanStatusOf(resource, View.Id)]));
            return;
        }

        // The coordinator matches a refusal by its action id.
        Invariant.That(!refused || resource.ActionView == View.Id);
        var status = StatusOf(resource, View.Id);
        effects.Send(View.Coordinator, new ResourceReport(View.Id, resource.Definition.Id, status, refused, _heard));
    }

    /// <summary>
    /// Whether some fencing level has cut all of the resource's storage paths. A partly executed level may have left it
    /// a second path.
    /// </summary>
    private bool IsFenced(Resource resource) => Configuration.LevelsOf(Self).Any(
        level => level.PathsOf(resource) is { Count: > 0 } paths
            && paths.All(path => _cutBy.Any(device => device.Id == path.Id)));

    /// <summary>
    /// Whether admission allows the resource to start. Only a group's first member needs it, so that a group that has
    /// begun to run here is completed rather than stopped.
    /// </summary>
    private bool IsAdmitted(LocalResource resource) => _admission.IsAdmitted || resource.IsOrphan
        || GroupOf(resource.Definition.Index).Members[0].Index != resource.Definition.Index;

    private bool HasStorage(LocalResource resource) =>
        Storage == StorageAccess.Open || !resource.Definition.RequiresUnfencing;

    /// <summary>
    /// Returns the status to report. A resource that has lost its storage can do no harm, and is reported as stopped,
    /// because it may run on another node by now. This node gets the storage back once the resource is really gone.
    /// </summary>
    private ResourceStatus StatusOf(LocalResource resource, ViewId view)
    {
        var status = resource.StatusIn(view, IsManaged(resource), MayEndWithOrphan(resource));
        if (status.State == ResourceState.Stopped)
        {
            var state = StateWithOrphan(resource);
            if (state.IsRunning()) status = status with { State = state, IsOutdated = true };
        }
        if (status.IsDegraded && resource.Health is { IsUnmonitored: true })
            status = status with { IsUnmonitored = true };
        if (OverdueScores.Contains(resource.Definition.Id)) status = status with { HasOverdueScore = true };
        if (!IsAdmitted(resource)
            && status is { State: ResourceState.Stopped or ResourceState.Unknown, Ban: ResourceBan.None })
        {
            // An obstacle bans the resource here. Without one, admission is imminent, and "unknown" makes planning
            // wait.
            if (_admission.Obstacle != "") return status with { Ban = ResourceBan.Here, Reason = _admission.Obstacle };
            if (_hasQuorum) return status with { State = ResourceState.Unknown };
        }

        if (HasStorage(resource) || status.State == ResourceState.Expected) return status;
        if (Storage == StorageAccess.Asked) return ResourceStatus.Unknown with { ActionId = status.ActionId };
        if (status.State != ResourceState.Stopped && !IsFenced(resource.Definition))
            return status with { MayBeFenced = Storage == StorageAccess.Unclear };
        Invariant.That(Storage != StorageAccess.Open);
        const string why = "has no access to its storage";
        return new ResourceStatus(ResourceState.Stopped, FailCount: 0, ResourceBan.Here, status.ActionId, why);
    }

    private OrphanStatus OrphanStatusOf(LocalResource orphan, ViewId view)
    {
        Invariant.That(orphan.OrphanDependencies is not null);
        // An orphan that is left running or was removed counts as stopped. One that its successor may still adopt
        // counts as unknown.
        ResourceState state;
        if (!StopsWhenDeleted(orphan) || Numbered(orphan.Number) is null) state = ResourceState.Stopped;
        else if (orphan.Successor?.Predecessor == orphan) state = ResourceState.Unknown;
        else state = StatusOf(orphan, view).State;
        return new OrphanStatus(
            orphan.Definition.Id, ResourceStatus.Shortened(orphan.Applied.Agent), state, orphan.Reason,
            orphan.Definition.OnFail.Stop != OnFail.Block, orphan.OrphanDependencies);
    }

    /// <summary>Sends the list of orphans that are not stopped, and returns their number.</summary>
    private int ReportOrphans(NodeId to, View view, Effects effects)
    {
        if (Orphans.Count == 0 || view.Level < FeatureLevel.Definitions) return 0;
        var all = Orphans.Select(each => OrphanStatusOf(each, view.Id))
            .Where(each => each.State != ResourceState.Stopped).ToArray();
        foreach (var (index, part) in all.Chunk(OrphanReport.MaxOrphans).Index())
            effects.Send(to, new OrphanReport(view.Id, index + 1, part));
        return all.Length;
    }

    /// <summary>Sends a full report: first the orphans, and then all configured resources, in parts.</summary>
    public void ReportAll(NodeId to, Effects effects)
    {
        Invariant.That(View is not null && View.Contains(to));
        if (_isOutdated) return;
        _reportedTo += to;
        var first = 0;
        var orphans = ReportOrphans(to, View, effects);
        do
        {
            // Reuse the last array if nothing changed: the coordinator often asks for what was just sent, and most
            // views change nothing here.
            var count = Math.Min(Count - first, NodeReport.MaxStatuses);
            var statuses = _reported.Length == count ? _reported : new NamedStatus[count];
            for (var i = 0; i < count; i++)
            {
                var status = new NamedStatus(this[first + i].Definition.Id, StatusOf(this[first + i], View.Id));
                if (status == statuses[i]) continue;
                if (statuses == _reported) statuses = [.. _reported];
                statuses[i] = status;
            }

            _reported = statuses;
            effects.Send(to, new NodeReport(View.Id, first, statuses, _settings, orphans));
            first += statuses.Length;
        }
        while (first < Count);
        Invariant.That(first == Count); // The coordinator waits for the last part.
    }
}
