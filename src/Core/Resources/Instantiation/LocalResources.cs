using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Holds the state of every resource on this node, decides which actions are allowed, and reports to the coordinator of
/// the view (paper 4.4.1). A change is reported in the step in which it happens.
/// </summary>
/// <remarks>
/// <para>
/// When a view begins, the node sends the coordinator a "full report", which lists all resources and may take several
/// messages ("parts"). After that it reports single changes.
/// </para>
/// <para>
/// An orphan is a resource that was deleted from the configuration and may still run. If it was renamed or replaced,
/// the new resource is its successor.
/// </para>
/// <para>
/// A resource is <c>Expected</c> while it may arrive here by live migration. The <see cref="ExpectedRecord"/> on disk
/// lists these resources. A node that starts without that record "suspects" every migratable resource of arriving
/// (<c>MayHaveUnrecordedMigration</c>).
/// </para>
/// <para>A node is admitted, and may get resources, once the other nodes can fence it.</para>
/// <para>A resource's <c>CallId</c> identifies its agent call in progress, and is zero while the agent is idle.</para>
/// </remarks>
internal sealed class LocalResources(ClusterConfiguration configuration, NodeId self)
    : LocalResourceRegistry(configuration, self)
{
    // The fence devices that have cut this node off from its storage.
    private IReadOnlyList<FencingDevice> _storageCutBy = [];
    private ulong _settingsHash = SettingList.Of(configuration).Hash;

    // The number of the last operator's request that was applied in this view.
    private ulong _lastRequestNumber;

    // The statuses in the last part of a full report. A message holds this array, so it is never modified.
    private NamedStatus[] _lastStatuses = [];

    // The configuration has changed. No action is accepted and nothing is reported until reporting is resumed, or the
    // next view begins.
    private bool _isReportingSuspended;

    // The coordinator has revoked its actions up to this id in this view; zero if it has revoked none.
    private long _revokedUpTo;

    // Whether the view really has quorum, even if the configuration ignores quorum.
    private bool _hasQuorum;
    private long _reportedWeight;
    private AdmissionChanged _admission = AdmissionChanged.Admitted;

    // The members that got a full report since the last configuration change. They get another full report after the
    // next change, because such a member may apply that change before this node does, and then waits for the report.
    private NodeSet _reportedTo;

    /// <summary>Null until the first view of this incarnation.</summary>
    public View? View { get; private set; }

    /// <summary>Whether this node may manage resources: its view has quorum, or quorum is ignored.</summary>
    public bool MayManageResources =>
        View is not null && Authority.MayManage(_hasQuorum, Configuration);

    /// <summary>
    /// False while this node's watchdog has no lease. The node may then be reset at any moment, so it starts nothing.
    /// It is always true on a node without a watchdog.
    /// </summary>
    private bool HasLease { get; set; } = true;

    /// <summary>Whether this node may activate a resource, here or (by migration) elsewhere.</summary>
    private bool MayActivate => MayManageResources && HasLease;

    /// <summary>
    /// This node's access to its storage. Resources that need the storage do not start here without it.
    /// </summary>
    public StorageAccess Storage { get; private set; }

    public LocalTicketTracker Tickets => field ??= new LocalTicketTracker(this);

    /// <summary>Whether this node is leaving, so that nothing is started here any more in this incarnation.</summary>
    public bool IsLeaving { get; set; }

    /// <summary>
    /// Whether this node will leave as soon as its clients allow, so that a promotion here would be undone at once.
    /// </summary>
    public bool IsQuorumEnding { get; set; }

    /// <summary>Whether less than <c>fence-loop-window</c> has passed since <see cref="ReturnedFromReset"/>.</summary>
    public bool WasJustReset { get; set; }

    /// <summary>
    /// The ids of the resources whose agents have changed their promotion score, where that change has not been
    /// committed yet. The score ranks the nodes for promotion.
    /// </summary>
    private IReadOnlyList<string> OverdueScores { get; set; } = [];

    /// <summary>Whether a cluster topic is open that publishes the states of the resources.</summary>
    public bool PublishesStates { get; set; }

    /// <summary>Whether an observer of the host records the states of the resources.</summary>
    public bool HasObserver { get; set; }

    /// <summary>Whether the resource is monitored: neither this node nor its group is under maintenance.</summary>
    public bool IsMonitored(int resource) =>
        !ManagementState.IsUnderMaintenance && !GetGroup(resource).IsUnderMaintenance;

    /// <summary>The number of stops in progress.</summary>
    public int StoppingCount { get; private set; }

    /// <summary>
    /// Returns the state of a resource that is not running here: Expected if it may still arrive by migration, and
    /// otherwise Stopped.
    /// </summary>
    public ResourceState GetStateWhenAbsent(LocalResource resource) =>
        resource.MayHaveUnrecordedMigration && View is { Level: >= FeatureLevel.LiveMigration }
            ? ResourceState.Expected
            : ResourceState.Stopped;

    /// <summary>Applies a quorum decision. In a new view, reports all resources to the coordinator.</summary>
    public void OnQuorumDecided(QuorumDecided decided, Effects effects)
    {
        var isNewView = View is null || View.Id != decided.View.Id;
        Invariant.That(View is null || decided.View.Id.CompareTo(View.Id) >= 0);
        Invariant.That(decided.View.Contains(Self));
        // The full report is sent once per view, so the coordinator must not change within a view.
        Invariant.That(isNewView || decided.View.Coordinator == View?.Coordinator);
        View = decided.View;
        _hasQuorum = decided.Quorate;
        if (!isNewView) return;
        _lastRequestNumber = 0;
        _isReportingSuspended = false;
        _revokedUpTo = 0;
        _reportedTo = NodeSet.Empty;
        // Mark the idle, stopped resources that are suspected of migrating here as Expected. This needs a protocol
        // level with live migration, and the level is known only once there is a view.
        foreach (var resource in All)
            if (resource is { State: ResourceState.Stopped, CallId: 0 }
                && GetStateWhenAbsent(resource) == ResourceState.Expected)
                EnterState(resource, ResourceState.Expected, effects);
        ReportAll(View.Coordinator, effects);
        // From this protocol level on, the node keeps the definitions of its resources on disk.
        if (View.Level >= FeatureLevel.Definitions) OpenStore(effects);
    }

    /// <summary>Switches to a new configuration, and suspends reports until <see cref="ResumeReporting"/>.</summary>
    public void ApplyConfiguration(ClusterConfiguration next, Effects effects)
    {
        RebuildForConfiguration(next, effects);
        Tickets.OnReconfigured();
        _settingsHash = SettingList.Of(next).Hash;
        _isReportingSuspended = true;
        ReportWeight(effects);
    }

    /// <summary>
    /// Reports all resources under the new configuration. Called once the probes that it requires have begun.
    /// </summary>
    public void ResumeReporting(Effects effects)
    {
        if (!_isReportingSuspended || View is not { Level: >= FeatureLevel.ChangesInView }) return;
        _isReportingSuspended = false;
        foreach (var node in _reportedTo + View.Coordinator) ReportAll(node, effects);
        _reportedTo = NodeSet.Empty;
    }

    /// <summary>Records that the coordinator has revoked its actions that have not begun, and confirms that.</summary>
    public void OnRevokeActions(NodeId from, RevokeActions revoke, Effects effects)
    {
        if (!IsFromCoordinator(from, revoke.View)) return;
        _revokedUpTo = Math.Max(_revokedUpTo, revoke.UpTo);
        effects.Send(from, new ActionsRevoked(revoke.View, _revokedUpTo));
    }

    /// <summary>
    /// False for an action that was revoked, or was planned with a configuration that differs from this node's in a
    /// vital setting, which is one that all nodes must share. <c>action.Settings</c> is the hash of the coordinator's
    /// configuration, or zero if a coordinator of an older release sent none.
    /// </summary>
    public bool IsActionValid(RunAction action) => action.ActionId > _revokedUpTo
        && (action.Settings == 0 || SettingList.AgreeOnVital(action.Settings, _settingsHash));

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
        var previous = OverdueScores;
        OverdueScores = overdue.Resources;
        foreach (var id in previous.Union(OverdueScores))
            if (Find(id) is { } resource)
                ReportStatus(resource, effects);
    }

    public void OnAdmissionChanged(AdmissionChanged changed, Effects effects)
    {
        _admission = changed;
        if (View is not null) ReportAll(View.Coordinator, effects);
    }

    public void OnStorageChanged(StorageChanged changed, Effects effects)
    {
        Invariant.That(Storage != StorageAccess.Cut || changed.CutBy.Count > _storageCutBy.Count);
        (Storage, _storageCutBy) = changed;
        if (View is not null) ReportAll(View.Coordinator, effects);
    }

    /// <summary>Removes an orphan that is gone, or is left running.</summary>
    public void ForgetOrphan(LocalResource orphan, Effects effects)
    {
        RemoveOrphan(orphan, effects);
        ReportStatus(orphan, effects);
    }

    /// <summary>
    /// Whether a message comes from the coordinator of the current view. Always false while reporting is suspended,
    /// because no action is accepted then.
    /// </summary>
    public bool IsFromCoordinator(NodeId from, ViewId view) =>
        View is not null && View.Id == view && View.Coordinator == from && !_isReportingSuspended;

    /// <summary>
    /// Accepts an operator's request unless its number shows that an earlier request was missed. After such a gap no
    /// request is accepted; the view is then renewed, and the operator's node asks again.
    /// </summary>
    public bool TryAcceptRequest(NodeId from, IResourceRequest request)
    {
        if (!IsFromCoordinator(from, request.View) || request.Number > _lastRequestNumber + 1) return false;
        _lastRequestNumber = request.Number;
        return true;
    }

    public bool IsFromMember(NodeId from, ViewId view) => View is not null && View.Id == view && View.Contains(from);

    public void OnFailureExpired(FailureExpired expired, Effects effects)
    {
        if (FindByNumber(expired.Resource) is { } resource && resource.TryExpireFailures(expired))
            ReportStatus(resource, effects);
    }

    /// <summary>Whether the resource may start: only with quorum, and only if it is known to be stopped.</summary>
    public bool MayStart(LocalResource resource) =>
        MayActivate && !IsLeaving && HasStorage(resource) && IsAdmitted(resource)
        && resource is { State: ResourceState.Stopped, CallId: 0, IsProbingDisabled: false };

    /// <summary>Whether the resource may arrive by live migration, which is as dangerous as a start.</summary>
    public bool MayMigrateIn(LocalResource resource) =>
        MayActivate && !IsLeaving && HasStorage(resource) && resource is { State: ResourceState.Expected, CallId: 0 };

    /// <summary>
    /// Whether the resource may be live-migrated to another node. The target uses the configured definition, so the
    /// instance must not be outdated.
    /// </summary>
    public bool MayMigrateOut(LocalResource resource) =>
        MayActivate
            && resource is { State: ResourceState.Started, Definition.AllowsMigration: true, IsOutdated: false };

    /// <summary>Whether the resource may be stopped. A promoted instance must be demoted first.</summary>
    public static bool MayStop(LocalResource resource) => resource.State is ResourceState.Started
        or ResourceState.Failed or ResourceState.StopFailed or ResourceState.Departed;

    /// <summary>
    /// Whether the resource may be promoted. Accepting writes is as dangerous as a start. A promotion is also refused
    /// if it would be undone at once, because this node is leaving or its newer score is about to be committed
    /// (scenario <c>an-instance-is-not-promoted-by-a-score-that-it-has-replaced</c>).
    /// </summary>
    public bool MayPromote(LocalResource resource) =>
        MayActivate && !IsLeaving && !IsQuorumEnding && resource.Definition.IsPromotable
        && !OverdueScores.Contains(resource.Definition.Id);

    /// <summary>
    /// Whether all resources that match the filter are stopped. One that is only suspected of migrating here counts as
    /// stopped.
    /// </summary>
    public bool AreAllStopped(Predicate<Resource> filter)
    {
        foreach (var resource in All)
            if (filter(resource.Definition) && resource.State != ResourceState.Stopped
                && resource is not { State: ResourceState.Expected, MayHaveUnrecordedMigration: true })
                return false;
        return true;
    }

    /// <summary>Changes a resource's state, stores what must survive a crash, and reports the change.</summary>
    public void EnterState(LocalResource resource, ResourceState state, Effects effects)
    {
        AssertLegalTransition(resource, state);

        if (resource.State == ResourceState.Stopping) StoppingCount--;
        if (state == ResourceState.Stopping) StoppingCount++;
        var wasExpected = resource.State == ResourceState.Expected;
        var wasOnlySuspected = resource.MayHaveUnrecordedMigration;
        resource.EnterState(state, effects);

        // The ExpectedRecord lists the resources that are migrating here, and is written when that list changes.
        // The exception is a suspected migration: the record is written only when the last suspicion is resolved.
        // An earlier write would list the remaining suspects, and the next incarnation would treat them as real
        // migrations, which keep a node fenced (scenario a-suspected-migration-keeps-no-node-from-unfencing).
        var mustWriteRecord = wasOnlySuspected
            ? wasExpected && !All.Any(each => each.MayHaveUnrecordedMigration)
            : wasExpected || state == ResourceState.Expected;
        if (mustWriteRecord) effects.Write(BuildExpectedRecord());

        ReportStatus(resource, effects);
        // Where probing is disabled, the definition is stored only while the resource is not stopped.
        if (resource.IsProbingDisabled) StoreDefinition(resource, effects);
        if (PublishesStates) effects.Raise(new StateEntered(resource.Definition.Id, state));
        if (HasObserver)
            effects.Raise(
                new InstanceChanged(resource.Definition.Id, state, resource.FailCount, resource.FailureReason));
        ReportWeight(effects);
        Invariant.That(StoppingCount >= 0);
    }

    private void AssertLegalTransition(LocalResource resource, ResourceState state)
    {
        Invariant.That(resource.State != state);
        // A change to a running resource may be decided during a monitor, and then waits for that call to end.
        Invariant.That(resource.CallId == 0 || (state.IsChanging() && state != ResourceState.Starting));
        Invariant.That(state != ResourceState.Starting || MayStart(resource) || MayMigrateIn(resource));
        Invariant.That(state != ResourceState.Stopping || MayStop(resource));
        Invariant.That(
            state != ResourceState.Promoting || (resource.State == ResourceState.Started && MayPromote(resource)));
        Invariant.That(state != ResourceState.Demoting || resource.MayBeDemoted);
        // A resource that is or may be active counts as stopped only when its agent has reported that.
        var isAgentResult = resource.State.IsChanging() || resource.State == ResourceState.Unknown;
        Invariant.That(isAgentResult || state != ResourceState.Stopped);
        Invariant.That(isAgentResult || !state.IsRunning() || resource.State.IsRunning());
        Invariant.That(state != ResourceState.StopFailed || resource.State == ResourceState.Stopping);
        Invariant.That(state != ResourceState.Failed || resource.State != ResourceState.Stopped);
    }

    /// <summary>
    /// In a cluster with a witness, reports the total weight of the groups that run here whenever it changes. The
    /// weight lets the witness prefer the partition that runs the more important services.
    /// </summary>
    private void ReportWeight(Effects effects)
    {
        if (Configuration.Quorum.Witness is null) return;
        var weight = 0L;
        foreach (var group in Configuration.Groups)
        {
            var state = this[group.Members[0].Index].State;
            if (state.IsRunning()) weight += ServiceWeight.Compute(group, state == ResourceState.Promoted);
        }

        weight = Math.Min(weight, ServicesWeighed.MaxWeight);
        if (weight == _reportedWeight) return;
        _reportedWeight = weight;
        effects.Raise(new ServicesWeighed(weight));
    }

    private ExpectedRecord BuildExpectedRecord() => new(
    [
        .. from resource in All
           where resource.State == ResourceState.Expected || resource.MayHaveUnrecordedMigration
           select resource.Definition.Id,
    ]);

    /// <summary>Restores a resource's earlier failures, unless it has a fail count or a ban already.</summary>
    public void RestoreFailures(FailuresRecalled recalled, Effects effects)
    {
        if (Find(recalled.Resource) is not { FailCount: 0, Ban: ResourceBan.None } resource) return;
        Invariant.That(!resource.State.IsChanging() || resource.CallId != 0);
        resource.RestoreFailures(recalled, effects);
        ReportStatus(resource, effects);
    }

    /// <summary>
    /// Reports one resource to the coordinator. <paramref name="refused"/> says that this node has refused the
    /// coordinator's last action for it.
    /// </summary>
    public void ReportStatus(LocalResource resource, Effects effects, bool refused = false)
    {
        resource.OnStatusReported(effects);
        if (View is null || _isReportingSuspended) return;
        if (resource.IsOrphan)
        {
            // The successor's status depends on the orphan's, so report the successor too.
            if (resource.Successor is { IsOrphan: false } successor) ReportStatus(successor, effects);
            // Part 0 marks a single change. The parts of a full report are numbered from 1.
            if (View.Level >= FeatureLevel.Definitions)
                effects.Send(
                    View.Coordinator, new OrphanReport(View.Id, Part: 0, [BuildOrphanStatus(resource, View.Id)]));
            return;
        }

        // The coordinator matches a refusal by its action id.
        Invariant.That(!refused || resource.ActionView == View.Id);
        var status = BuildStatus(resource, View.Id);
        effects.Send(
            View.Coordinator, new ResourceReport(View.Id, resource.Definition.Id, status, refused, _lastRequestNumber));
    }

    /// <summary>
    /// Whether all storage paths of the resource that one fencing level controls are cut. If only some devices of a
    /// level have acted, the resource may still write through a second path.
    /// </summary>
    private bool IsStorageFenced(Resource resource) => Configuration.LevelsOf(Self).Any(
        level => level.PathsOf(resource) is { Count: > 0 } paths
            && paths.All(path => _storageCutBy.Any(device => device.Id == path.Id)));

    /// <summary>
    /// Whether this node's admission allows the resource to start. Only a group's first member needs the node to be
    /// admitted, so that a group that has begun to run here is completed rather than stopped.
    /// </summary>
    private bool IsAdmitted(LocalResource resource) => _admission.IsAdmitted || resource.IsOrphan
        || GetGroup(resource.Definition.Index).Members[0].Index != resource.Definition.Index;

    private bool HasStorage(LocalResource resource) =>
        Storage == StorageAccess.Open || !resource.Definition.RequiresUnfencing;

    /// <summary>
    /// Returns the status to report: the resource's own status, adjusted for a running orphan, an overdue promotion
    /// score, this node's admission, and its storage access.
    /// </summary>
    private ResourceStatus BuildStatus(LocalResource resource, ViewId view)
    {
        var status = resource.BuildStatus(view, IsManaged(resource), MayShareInstanceWithOrphan(resource));
        if (status.State == ResourceState.Stopped)
        {
            // An unmanaged resource counts as running while its instance still runs under its previous id.
            var state = GetStateIncludingOrphan(resource);
            if (state.IsRunning()) status = status with { State = state, IsOutdated = true };
        }
        if (status.IsDegraded && resource.Health is { IsUnmonitored: true })
            status = status with { IsUnmonitored = true };
        if (OverdueScores.Contains(resource.Definition.Id)) status = status with { HasOverdueScore = true };
        if (!IsAdmitted(resource)
            && status is { State: ResourceState.Stopped or ResourceState.Unknown, Ban: ResourceBan.None })
        {
            // This node is not admitted. If an obstacle prevents its admission, ban the resource here. Without an
            // obstacle the node is about to be admitted, and the state Unknown makes the coordinator wait for that.
            var hasObstacle = _admission.Obstacle != "";
            if (hasObstacle) return status with { Ban = ResourceBan.Here, Reason = _admission.Obstacle };
            if (_hasQuorum) return status with { State = ResourceState.Unknown };
        }

        return AdjustForStorageAccess(resource, status);
    }

    /// <summary>Returns the status to report for a resource that may lack its storage on this node.</summary>
    private ResourceStatus AdjustForStorageAccess(LocalResource resource, ResourceStatus status)
    {
        if (HasStorage(resource) || status.State == ResourceState.Expected) return status;

        // The fence devices have yet to answer, so planning must wait.
        if (Storage == StorageAccess.Asked) return ResourceStatus.Unknown with { ActionId = status.ActionId };

        // An active resource keeps its real state unless all of its paths to the storage are known to be cut.
        var mayStillWrite = status.State != ResourceState.Stopped && !IsStorageFenced(resource.Definition);
        if (mayStillWrite) return status with { MayBeFenced = Storage == StorageAccess.Unclear };
        Invariant.That(Storage != StorageAccess.Open);

        // A resource that has lost its storage can do no harm, and may run on another node by now. So report it as
        // stopped. This node gets the storage back once the resource is really gone.
        const string reason = "has no access to its storage";
        return new ResourceStatus(ResourceState.Stopped, FailCount: 0, ResourceBan.Here, status.ActionId, reason);
    }

    private OrphanStatus BuildOrphanStatus(LocalResource orphan, ViewId view)
    {
        Invariant.That(orphan.OrphanDependencies is not null);
        ResourceState state;
        // An orphan that is deliberately left running, or that this node has already forgotten, counts as stopped.
        if (!IsStoppedOnDeletion(orphan) || FindByNumber(orphan.Number) is null) state = ResourceState.Stopped;
        // The successor links back to the orphan until its first probe, which may adopt the running instance.
        else if (orphan.Successor?.Predecessor == orphan) state = ResourceState.Unknown;
        else state = BuildStatus(orphan, view).State;
        var fencesOnFailedStop = orphan.Definition.OnFail.Stop != OnFail.Block;
        return new OrphanStatus(
            orphan.Definition.Id, ResourceStatus.TruncateReason(orphan.AppliedDefinition.Agent), state,
            orphan.FailureReason, fencesOnFailedStop, orphan.OrphanDependencies);
    }

    /// <summary>Sends the list of orphans that are not stopped, and returns their number.</summary>
    private int ReportOrphans(NodeId to, View view, Effects effects)
    {
        if (Orphans.Count == 0 || view.Level < FeatureLevel.Definitions) return 0;
        var statuses = Orphans.Select(each => BuildOrphanStatus(each, view.Id))
            .Where(each => each.State != ResourceState.Stopped).ToArray();
        foreach (var (index, part) in statuses.Chunk(OrphanReport.MaxOrphans).Index())
            effects.Send(to, new OrphanReport(view.Id, index + 1, part));
        return statuses.Length;
    }

    /// <summary>Sends a full report: first the orphans, and then all configured resources, in parts.</summary>
    public void ReportAll(NodeId to, Effects effects)
    {
        Invariant.That(View is not null && View.Contains(to));
        if (_isReportingSuspended) return;
        _reportedTo += to;
        var firstIndex = 0;
        var orphanCount = ReportOrphans(to, View, effects);
        do
        {
            var count = Math.Min(Count - firstIndex, NodeReport.MaxStatuses);
            var statuses = BuildReportPart(firstIndex, count, View.Id);
            _lastStatuses = statuses;
            effects.Send(to, new NodeReport(View.Id, firstIndex, statuses, _settingsHash, orphanCount));
            firstIndex += statuses.Length;
        }
        while (firstIndex < Count);
        Invariant.That(firstIndex == Count); // The coordinator waits for the last part.
    }

    /// <summary>
    /// Returns the statuses for one part of a full report. Returns the last array again if nothing has changed, which
    /// is common: the coordinator often asks for what was just sent, and most views change nothing here.
    /// </summary>
    private NamedStatus[] BuildReportPart(int firstIndex, int count, ViewId view)
    {
        var statuses = _lastStatuses.Length == count ? _lastStatuses : new NamedStatus[count];
        for (var i = 0; i < count; i++)
        {
            var resource = this[firstIndex + i];
            var status = new NamedStatus(resource.Definition.Id, BuildStatus(resource, view));
            if (status == statuses[i]) continue;
            // Copy before the first change, because an earlier message may still hold the last array.
            if (statuses == _lastStatuses) statuses = [.. _lastStatuses];
            statuses[i] = status;
        }

        return statuses;
    }
}
