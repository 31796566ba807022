using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// The ground truth of the simulation, regardless of what the nodes believe: which machines have power, which daemons
/// run, what is active where, and what the power switches did. The world writes it, checkers and claims read it, and no
/// node ever sees it.
/// </summary>
/// <remarks>
/// <para>
/// A resource is identified by its index in the scenario's original cluster. Its promoted role is tracked like a second
/// resource, which starts at a promotion and stops at a demotion. A resource is present on a node if it runs there, and
/// active if it also reaches its storage.
/// </para>
/// <para>
/// Lists named <c>Newly…</c> hold what has happened since the checkers last ran. <see cref="ChangedAspects"/> says
/// which kinds of state have changed, and so which checkers must run.
/// </para>
/// </remarks>
internal sealed class GroundTruth
{
    private readonly World _world;

    // These arrays are indexed by resource.
    private readonly ResourceTruth[] _resources;
    private readonly ResourceTruth[] _promotions;
    private readonly CloneNotificationChecker?[] _notificationCheckers;

    // The nodes whose instance was started before a setting outside the cluster file changed.
    private readonly NodeSet[] _outdatedInstances;

    // The two models of replicated data: one for the agent ocf:heartbeat:pgsql, and one for Ocf's own PostgreSQL agent.
    private readonly SimDatabase?[] _databases;
    private readonly SimReplication?[] _replications;

    public GroundTruth(World world)
    {
        _world = world;
        var nodeCount = world.Configuration.Nodes.Count;
        Machines = new MachineTruth[nodeCount];
        for (var i = 0; i < nodeCount; i++) Machines[i] = new MachineTruth();
        _resources = new ResourceTruth[world.Configuration.Resources.Count];
        _outdatedInstances = new NodeSet[_resources.Length];
        for (var i = 0; i < _resources.Length; i++) _resources[i] = new ResourceTruth(nodeCount);
        _promotions = [.. _resources.Select(_ => new ResourceTruth(nodeCount))];
        _notificationCheckers = [.. world.Configuration.Resources.Select(
            each => each.CloneOptions is { Notifies: true } ? new CloneNotificationChecker(world, each.Index) : null)];
        _databases = [.. world.Configuration.Resources.Select(each => SimDatabase.TryCreate(world, each))];
        _replications = [.. world.Configuration.Resources.Select(
            each => each.IsDatabase ? new SimReplication(world, each.Index) : null)];
        Prohibitions = new ProhibitionTracker(world);
        Demotions = new RecordedDemotionTracker(world);
        RunningParameters = new RunningCopyTracker(this, world.Configuration);
        Beliefs = new Beliefs(world);
        Fencing = new FencingHistory(nodeCount);
        Faults = new FaultTimeTracker(nodeCount);
        CommandRecorder = new CommandRecorder(world);
        Lifetimes = new CommandLifetimeTracker(world);
        DryRuns = new DryRunChecker(world);
    }

    /// <summary>The aspects that have changed since the flags were last cleared.</summary>
    public Aspect ChangedAspects { get; set; }

    /// <summary>The state of each machine, by node index.</summary>
    public MachineTruth[] Machines { get; }

    /// <summary>The parameters with which each resource actually runs.</summary>
    public RunningCopyTracker RunningParameters { get; }

    /// <summary>What each node believes, such as its view and whether it has quorum.</summary>
    public Beliefs Beliefs { get; }

    public FencingHistory Fencing { get; }

    public CommandRecorder CommandRecorder { get; }

    public CommandLifetimeTracker Lifetimes { get; }

    public DryRunChecker DryRuns { get; }

    /// <summary>The operator's commands that forbid a start, such as a standby or a ban.</summary>
    public ProhibitionTracker Prohibitions { get; }

    public RecordedDemotionTracker Demotions { get; }

    public List<StartedAction> NewlyBegunActions { get; } = [];

    public List<DataPromotion> NewlyPromoted { get; } = [];

    public FaultTimeTracker Faults { get; }

    public long LastFaultAt => Faults.LastFaultAt;

    /// <summary>Whether committed state may be gone, because the disks that had it were replaced or given up.</summary>
    public bool MayHaveLostState
    {
        get
        {
            var quorums = _world.Exemptions.Quorums;
            var replicaLag = _world.Exemptions.ReplicaLag;
            var cluster = _world.Configuration;
            if (quorums.WasFoundedAgain || quorums.HasLostWriteQuorum(cluster)) return true;

            // If the cluster has quorum rules, such as a witness, the check above covers every loss. A two-node
            // cluster, a plain majority, or a cluster that was recovered needs the counting below as well.
            if (quorums is { HasQuorumRules: true, WasRecovered: false }
                && !_world.Files.Exists(file => file.Quorum.TwoNode))
                return false;

            // A node that had quorum alone may have held the only copy of a commit.
            var replacedDisks = replicaLag.Replaced;
            if (replacedDisks.Overlaps(replicaLag.HadQuorumAlone)) return true;

            // A recovery gives up the disks of the lost nodes, so after one it is enough that half were replaced.
            if (quorums.WasRecovered && replacedDisks.Count * 2 >= cluster.MemberNodes.Count) return true;

            // Otherwise a commit is stored on a majority, as defined by some revision of the cluster file.
            return _world.Files.Exists(file => VoteMajority.IsHeldBy(replacedDisks, file));
        }
    }

    public NodeSet ReplacedDisks =>
        _world.Configuration.AllNodes.Where(node => _world.Nodes[node.Index].Disk.ReplacementCount > 0);

    public int ResourceCount => _resources.Length;

    public ResourceTruth Resource(int resource) => _resources[resource];

    /// <summary>Where the resource has the promoted role.</summary>
    public ResourceTruth Promotion(int resource) => _promotions[resource];

    /// <summary>The model of the data of an <c>ocf:heartbeat:pgsql</c> resource; null for any other resource.</summary>
    public SimDatabase? Database(int resource) => _databases[resource];

    /// <summary>Null unless the resource has Ocf's own agent for PostgreSQL.</summary>
    public SimReplication? Replication(int resource) => _replications[resource];

    /// <summary>
    /// The process that manages the node's copy of a PostgreSQL database; null for any other kind of resource.
    /// </summary>
    public SimKeeper? Keeper(int resource, NodeId node) => _replications[resource]?.Keepers[node.Index];

    public void OnDataChanged(int resource) => MarkChanged(resource);

    public void OnReinstalled(NodeId node)
    {
        foreach (var replication in _replications) replication?.Erase(node);
    }

    public void OnFaultChanged()
    {
        DryRuns.OnDisturbed();
        Faults.OnFault(_world.Simulation.Now);
    }

    /// <summary>
    /// Counts the instances that run with old settings, from outside the cluster file or from inside it.
    /// </summary>
    public int CountOutdated(int resource)
    {
        var withOldExternalSettings = _outdatedInstances[resource] & _resources[resource].ActiveOn;
        var withOldParameters = RunningParameters.OutdatedOn(_world.Configuration.Resources[resource]);
        return (withOldExternalSettings | withOldParameters).Count;
    }

    /// <summary>
    /// Marks all running instances as outdated, because a setting outside the cluster file has changed.
    /// </summary>
    public void OnExternalSettingChanged(int resource) => _outdatedInstances[resource] = _resources[resource].ActiveOn;

    public void OnReloaded(int resource, NodeId node)
    {
        MarkChanged(resource);
        _outdatedInstances[resource] -= node;
    }

    public int CountMissedNotifications(int resource) => _notificationCheckers[resource]?.MissedCount ?? 0;

    /// <summary>
    /// Whether the resource is present on the node: it runs there, with or without its storage.
    /// </summary>
    public bool IsPresent(int resource, NodeId node) => _resources[resource].PresentOn.Contains(node);

    /// <summary>
    /// Returns when the machine lost its power, its daemon, its responsiveness or a connection; null if it has them
    /// all.
    /// </summary>
    public TimeSpan? TroubledSince(NodeId node)
    {
        var since = Machines[node.Index].TroubledSince;
        return since >= 0 ? new TimeSpan(since) : null;
    }

    /// <summary>
    /// Whether the node is or recently was frozen, so that it may tell its clients too late that they have lost what
    /// they hold.
    /// </summary>
    public bool MayRevokeLate(NodeId node)
    {
        var ticksSinceImpaired = _world.Simulation.Now - Machines[node.Index].ImpairedUntil;
        return HolderExemptions.IsFrozenNode(_world.Configuration, ticksSinceImpaired);
    }

    public void OnPowerChanged(NodeId node, bool isOn, string reason)
    {
        ChangedAspects |= Aspect.Machines;
        if (isOn)
            RecordFencing(new FencingEntry(_world.Simulation.Now, FencingKind.Restored, node, node, PowerOutcome.On));
        RefreshHealth();
        _world.Report(node, new PowerChanged(isOn, reason));
    }

    public void OnFenceRequested(NodeId requester, NodeId target)
    {
        RecordFencing(
            new FencingEntry(_world.Simulation.Now, FencingKind.Asked, requester, target, PowerOutcome.Unknown));
        _world.Report(requester, new FenceAsked(target));
    }

    public void OnFenceAnswered(NodeId requester, NodeId target, PowerOutcome outcome)
    {
        RecordFencing(new FencingEntry(_world.Simulation.Now, FencingKind.Answered, requester, target, outcome));
        _world.Report(requester, new FenceAnswered(target, outcome));
    }

    public void RecordFencing(FencingEntry entry)
    {
        Fencing.Add(entry);
        ChangedAspects |= Aspect.Fencing;
    }

    public void OnDaemonChanged(NodeId node, bool isRunning, string reason)
    {
        ChangedAspects |= Aspect.Machines | Aspect.Views;
        Beliefs.ClearNode(node);
        Faults.OnMachineChanged(node, _world.Simulation.Now);
        DryRuns.OnDaemonChanged(node, isRunning);
        RefreshHealth();
        _world.Report(node, new DaemonChanged(isRunning, reason));
    }

    public void OnFrozenChanged(NodeId node, bool isFrozen)
    {
        OnFaultChanged();
        Faults.OnMachineChanged(node, _world.Simulation.Now);
        ChangedAspects |= Aspect.Machines;
        RefreshHealth();
        _world.Report(node, new DaemonFrozen(isFrozen));
    }

    /// <summary>Records that a running node has become impaired, or has recovered.</summary>
    public void OnImpairmentChanged(NodeId node, Happening report)
    {
        OnFaultChanged();
        Faults.OnMachineChanged(node, _world.Simulation.Now);
        ChangedAspects |= Aspect.Machines;
        RefreshHealth();
        _world.Report(node, report);
    }

    public void OnConnectionsChanged()
    {
        OnFaultChanged();
        Faults.OnLinksChanged();
        ChangedAspects |= Aspect.Machines;
        RefreshHealth();
    }

    public void OnDiskChanged(NodeId node, bool isHealthy)
    {
        OnFaultChanged();
        Faults.OnMachineChanged(node, _world.Simulation.Now);
        CommandRecorder.OnDiskChanged(node);
        Machines[node.Index].IsDiskHealthy = isHealthy;
        Machines[node.Index].DiskHealthChangedAt = _world.Simulation.Now;
    }

    /// <summary>The indexes of the resources that have changed since the checkers last ran.</summary>
    public List<int> ChangedResources { get; } = [];

    /// <summary>Records that an agent begins an action on the node.</summary>
    public void OnActionBegins(AgentCall call, NodeId node)
    {
        // The settling exemption gives the cluster more time while an agent runs, so it must know of each call.
        if (CanBlockPlan(call))
            _world.Exemptions.Settling.OnActionBegins(node, call.Resource, _world.Simulation.Now, call.Timeout);
        else
            _world.Exemptions.Settling.OnMonitorBegins(node, call.Resource, _world.Simulation.Now, call.Timeout);
        if (call is { Action: AgentAction.Notify, News: { } update })
            _notificationCheckers[call.Resource]?.OnNotified(node, call.Definition.Id, update);
        else if (call.Action.ChangesInstance())
            _notificationCheckers[call.Resource]?.OnActionStarted(node, call.Action);
        var isStop = call.Action is AgentAction.Stop or AgentAction.MigrateTo;
        if (isStop) DryRuns.OnStop(call.Resource, node);
        var changesState = isStop || call.Action is AgentAction.Start or AgentAction.Promote or AgentAction.Demote;
        if (!changesState) return;

        RecordStateChangeBegins(call, node, isStop);
    }

    /// <summary>
    /// Records the beginning of an action that changes where the resource runs or is promoted. For
    /// <paramref name="isStop"/>, the outgoing half of a live migration counts as a stop.
    /// </summary>
    private void RecordStateChangeBegins(AgentCall call, NodeId node, bool isStop)
    {
        MarkChanged(call.Resource);
        // The action is unannounced if the clone wants notifications, and none preceded the action.
        var isUnannounced = _notificationCheckers[call.Resource]?.WasAnnounced(node, call) == false;
        NewlyBegunActions.Add(Prohibitions.RecordActionStart(node, call) with { IsUnannounced = isUnannounced });
        // MarkNotServing records that the instance or its role is about to end. A live migration ends neither.
        if (call.Action == AgentAction.Stop) _resources[call.Resource].MarkNotServing(node);
        if (call.Action == AgentAction.Demote)
        {
            _promotions[call.Resource].MarkNotServing(node);
            return;
        }

        if (call.Action == AgentAction.Promote) Demotions.OnPromotionBegins(NewlyBegunActions[^1]);
        if (isStop) _resources[call.Resource].StopBegins(node);
        else if (call.Action == AgentAction.Start) _resources[call.Resource].StartBegins(node);
        else _promotions[call.Resource].StartBegins(node);
    }

    public void OnActionSucceeded(AgentCall call, NodeId node)
    {
        if (CanBlockPlan(call)) _world.Exemptions.Settling.OnActionEnds(node, call.Resource, _world.Simulation.Now);
        else _world.Exemptions.Settling.OnMonitorEnds(node, call.Resource, _world.Simulation.Now);
        if (call.Action.ChangesInstance()) _notificationCheckers[call.Resource]?.OnActionEnded(node);
        if (call.Action != AgentAction.Monitor) return;
        // If a stop had begun on this node, the successful monitor shows that it has not ended the resource.
        var isEndCancelled = _resources[call.Resource].MarkServingAgain(node);
        if (isEndCancelled) MarkChanged(call.Resource);
    }

    public void OnStarted(int resource, NodeId node)
    {
        if (IsPresent(resource, node)) return;
        // A start reads the current settings, just as a reload does.
        OnReloaded(resource, node);
        var previousOwner = _resources[resource].Owner;
        _resources[resource].Started(node, _world.Simulation.Now);
        _databases[resource]?.Refresh();
        Keeper(resource, node)?.Start();

        // For the coverage report, count whether the resource restarted in place, was taken over from a node that did
        // not stop it, or moved after a clean stop. A "probe" is a coverage counter here.
        if (previousOwner is not null)
        {
            var moveProbe = _resources[resource].TakeoverNow ? ManagerProbes.TakenOver : ManagerProbes.MovedInOrder;
            _world.CoverageCounter.Coverage.Count(previousOwner == node ? ManagerProbes.RestartInPlace : moveProbe);
        }
        _world.Report(node, new ResourceChanged(resource, ResourceChange.Start));
    }

    public void OnMigrationBegins(int resource, NodeId source, NodeId target)
    {
        MarkChanged(resource);
        _resources[resource].MoveBegins(source, target);
    }

    /// <summary>
    /// Completes a live migration atomically, so that the resource is never active on both nodes or on neither.
    /// </summary>
    public void OnMigrated(int resource, NodeId source, NodeId target)
    {
        MarkChanged(resource);
        var now = _world.Simulation.Now;
        RunningParameters.Move(_world.Configuration.Resources[resource], source, target);
        _resources[resource].Stopped(source, now);
        _resources[resource].Started(target, now);
        _world.CoverageCounter.Coverage.Count(ManagerProbes.MovedAlive);
        _world.Report(target, new ResourceChanged(resource, ResourceChange.Arrive));
    }

    public void OnPromoted(int resource, NodeId node)
    {
        _promotions[resource].ForgetDemotion(node);
        if (!IsPresent(resource, node) || _promotions[resource].ActiveOn.Contains(node)) return;
        MarkChanged(resource);
        _promotions[resource].Started(node, _world.Simulation.Now);
        // An instance that is fenced from its storage cannot write, so it does not count as a new primary.
        if (_databases[resource] is { } database && _promotions[resource].ActiveOn.Contains(node))
            NewlyPromoted.Add(database.Promote(node));
        _world.Report(node, new ResourceChanged(resource, ResourceChange.Promote));
    }

    public void OnDemoted(int resource, NodeId node)
    {
        var wasPromoted = _promotions[resource].ActiveOn.Contains(node);
        _promotions[resource].Stopped(node, _world.Simulation.Now);
        Keeper(resource, node)?.Demote();
        if (!wasPromoted) return;
        _databases[resource]?.Demote(node);
        MarkChanged(resource);
        _world.Report(node, new ResourceChanged(resource, ResourceChange.Demote));
    }

    public void OnStopped(int resource, NodeId node)
    {
        OnDemoted(resource, node);
        var wasPresent = IsPresent(resource, node);
        _resources[resource].Stopped(node, _world.Simulation.Now);
        if (!wasPresent) return;
        Keeper(resource, node)?.Stop(isClean: true);
        _databases[resource]?.Refresh();
        MarkChanged(resource);
        _world.Report(node, new ResourceChanged(resource, ResourceChange.Stop));
    }

    /// <summary>Records that a monitor found the resource stopped on the node.</summary>
    public void OnSeenStopped(int resource, NodeId node)
    {
        // "Released" means that the node is known not to run the resource, so that a start elsewhere is safe.
        _resources[resource].Released(node);
        OnSeenUnpromoted(resource, node);
    }

    /// <summary>Records that the agent found the resource not promoted on the node.</summary>
    public void OnSeenUnpromoted(int resource, NodeId node) => _promotions[resource].Released(node);

    /// <summary>Records that an agent has reported the true state of the instance to its node.</summary>
    public void OnStateReported(int resource, NodeId node, bool isProbe)
    {
        // A probe also discovers a promotion that was made outside the cluster.
        if (isProbe)
            _promotions[resource].FoundByProbeOn |= _promotions[resource].StartedExternallyOn & NodeSet.Of(node);
        _resources[resource].UnnoticedChangeOn -= node;
        _promotions[resource].UnnoticedChangeOn -= node;
    }

    public void OnResourceCrashed(int resource, NodeId node)
    {
        if (!IsPresent(resource, node)) return;
        MarkChanged(resource);
        Keeper(resource, node)?.Stop(isClean: false);
        _resources[resource].UnnoticedChangeOn += node;
        _resources[resource].IsDisturbed = true;
        _resources[resource].Lost(node, _world.Simulation.Now);
        _promotions[resource].Lost(node, _world.Simulation.Now);
        _databases[resource]?.Refresh();
        _world.Report(node, new ResourceChanged(resource, ResourceChange.Die));
    }

    /// <summary>Records that a fence device has revoked or restored a node's access to shared storage.</summary>
    public void OnStorageAccessChanged(NodeId node, int device, bool hasAccess)
    {
        RefreshStoragePaths(node);
        var deviceId = _world.Configuration.Fencing[device].Id;
        _world.Report(node, new Told(
            "storage", hasAccess ? $"is let in again by {deviceId}" : $"is fenced by {deviceId}, and runs on"));
    }

    /// <summary>
    /// Recomputes which of the node's resources can reach their storage through the paths that the fence devices leave
    /// open.
    /// </summary>
    public void RefreshStoragePaths(NodeId node)
    {
        foreach (var resource in _world.Configuration.Resources)
        {
            var isCut = PowerSupplies.IsPathCut(
                _world.Configuration, node, resource, each => _world.FenceDevices[each.Index].HasCut(node));
            var index = resource.Index;
            MarkChanged(index);
            foreach (var truth in (ReadOnlySpan<ResourceTruth>)[_resources[index], _promotions[index]])
            {
                if (isCut) truth.LostStorage(node, _world.Simulation.Now);
                else truth.GotStorage(node, _world.Simulation.Now);
            }

            _databases[index]?.Refresh();
        }
    }

    public void OnPowerLost(NodeId node)
    {
        for (var i = 0; i < _replications.Length; i++) Keeper(i, node)?.Stop(isClean: false);
        for (var i = 0; i < _notificationCheckers.Length; i++)
            if (IsPresent(i, node))
                _notificationCheckers[i]?.OnInstanceLost(node);
        foreach (var resource in (ReadOnlySpan<ResourceTruth>)[.. _resources, .. _promotions])
        {
            if (resource.ActiveOn.Contains(node)) ChangedAspects |= Aspect.Resources;
            resource.Lost(node, _world.Simulation.Now);
            resource.Released(node);
        }
    }

    /// <summary>Records a failure of the resource on the node.</summary>
    /// <param name="barsRestart">
    /// Whether the resource is barred from starting there again, whatever the exit code.
    /// </param>
    /// <param name="exitCode">Zero if the node has noticed the failure without the agent.</param>
    public void OnResourceFailed(int resource, NodeId node, bool barsRestart, int exitCode = 0)
    {
        var machine = _world.Nodes[node.Index];
        DryRuns.OnDisturbed();
        var isAgentStillBroken = machine.Agents.Faults.IsBroken(resource);
        Faults.OnAgentFailed(node, _world.Simulation.Now, isAgentStillBroken ? (resource, machine.BootCount) : null);
        MarkChanged(resource);
        _resources[resource].Failed(node, machine.SimulatedIncarnation, machine.BootCount, exitCode);
        if (barsRestart) _resources[resource].Ban(node, machine.BootCount);
        Machines[node.Index].HasFailedAction = true;
    }

    public void OnActionFailed(AgentCall call, NodeId node, AgentOutcome outcome, int exitCode)
    {
        _world.Exemptions.Settling.OnActionEnds(node, call.Resource, _world.Simulation.Now);
        if (!CanBlockPlan(call)) _world.Exemptions.Settling.OnMonitorEnds(node, call.Resource, _world.Simulation.Now);
        var barsRestart = call.Action is AgentAction.Stop or AgentAction.Promote
            || outcome == AgentOutcome.CouldNotRun
            || (call.Action == AgentAction.Start && _world.Configuration.Properties.StartFailureIsFatal);
        OnResourceFailed(call.Resource, node, barsRestart, exitCode);
        if (call.Action == AgentAction.Stop)
            Machines[node.Index].IncarnationOfLastFailedStop = _world.Nodes[node.Index].SimulatedIncarnation;
        _world.Report(node, new AgentFailed(call.Resource, call.Action, outcome, exitCode));
    }

    /// <summary>Clears the lists of new events, after all checkers have seen them.</summary>
    public void ClearNewEvents()
    {
        Beliefs.ClearNewEvents();
        foreach (var resource in ChangedResources)
        {
            _resources[resource].Observed();
            _promotions[resource].Observed();
        }

        ChangedResources.Clear();
        NewlyBegunActions.Clear();
        NewlyPromoted.Clear();
    }

    /// <summary>Whether a plan may wait for this call. That is true of every action but a recurring monitor.</summary>
    private static bool CanBlockPlan(AgentCall call) =>
        call.Action != AgentAction.Monitor || call.Interval == TimeSpan.Zero;

    private void MarkChanged(int resource)
    {
        ChangedAspects |= Aspect.Resources;
        ChangedResources.Add(resource);
    }

    private void RefreshHealth()
    {
        foreach (var node in _world.Configuration.AllNodes) Machines[node.Index].RefreshHealth(_world, node);
        foreach (var database in _databases) database?.Refresh();
        foreach (var replication in _replications) replication?.Refresh();
    }
}
