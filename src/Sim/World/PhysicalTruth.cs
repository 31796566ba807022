using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// The ground truth of the simulation, regardless of what the nodes believe: which machines have power, which daemons
/// run, what is active where, and what the power switches did. The world writes it, checkers and claims read it, and no
/// node ever sees it.
/// </summary>
internal sealed class PhysicalTruth
{
    private readonly World _world;

    // These arrays are indexed by resource.
    private readonly ResourceTruth[] _resources;
    private readonly ResourceTruth[] _promotions;
    private readonly CloneNotifications?[] _notifications;
    private readonly NodeSet[] _outdated;
    private readonly SimDatabase?[] _databases;
    private readonly SimReplication?[] _replications;

    public PhysicalTruth(World world)
    {
        _world = world;
        var count = world.Configuration.Nodes.Count;
        Machines = new MachineTruth[count];
        for (var i = 0; i < count; i++) Machines[i] = new MachineTruth();
        _resources = new ResourceTruth[world.Configuration.Resources.Count];
        _outdated = new NodeSet[_resources.Length];
        for (var i = 0; i < _resources.Length; i++) _resources[i] = new ResourceTruth(count);
        _promotions = [.. _resources.Select(_ => new ResourceTruth(count))];
        _notifications = [.. world.Configuration.Resources.Select(
            each => each.CloneOptions is { Notifies: true } ? new CloneNotifications(world, each.Index) : null)];
        _databases = [.. world.Configuration.Resources.Select(each => SimDatabase.Of(world, each))];
        _replications = [.. world.Configuration.Resources.Select(
            each => each.IsDatabase ? new SimReplication(world, each.Index) : null)];
        Prohibitions = new Prohibitions(world);
        Demotions = new RecordedDemotions(world);
        Copies = new RunningCopies(this, world.Configuration);
        Beliefs = new Beliefs(world);
        Fencing = new FencingHistory(count);
        Faults = new FaultTimes(count);
        Orders = new CommandsGiven(world);
        Lifetimes = new GivenLifetimes(world);
        DryRuns = new DryRunChecker(world);
    }

    /// <summary>The aspects that have changed since the flags were last cleared.</summary>
    public Aspect Changed { get; set; }

    /// <summary>The state of each machine, by node index.</summary>
    public MachineTruth[] Machines { get; }

    public RunningCopies Copies { get; }

    public Beliefs Beliefs { get; }

    public FencingHistory Fencing { get; }

    public CommandsGiven Orders { get; }

    public GivenLifetimes Lifetimes { get; }

    public DryRunChecker DryRuns { get; }

    public Prohibitions Prohibitions { get; }

    public RecordedDemotions Demotions { get; }

    public List<BegunAction> NewlyBegun { get; } = [];

    public List<DataPromotion> NewlyPromoted { get; } = [];

    public FaultTimes Faults { get; }

    public long LastFaultAt => Faults.Last;

    /// <summary>Whether committed state may be gone, because the disks that had it were replaced or given up.</summary>
    public bool MayHaveLostState
    {
        get
        {
            var quorums = _world.Exemptions.Quorums;
            var copies = _world.Exemptions.Copies;
            var cluster = _world.Configuration;
            if (quorums.IsFoundedAnew || quorums.HasLostWriteQuorum(cluster)) return true;
            if (quorums is { HasRules: true, IsRevived: false } && !_world.Files.Exists(file => file.Quorum.TwoNode))
                return false;

            // A commit is on a majority, or on a node that was alone. A recovery gives up the other disks.
            return copies.Replaced.Overlaps(copies.WereAlone)
                || (quorums.IsRevived && copies.Replaced.Count * 2 >= cluster.MemberNodes.Count)
                || _world.Files.Exists(file => MostVotes.Have(copies.Replaced, file));
        }
    }

    public NodeSet ReplacedDisks =>
        _world.Configuration.AllNodes.Where(node => _world.Nodes[node.Index].Disk.Number > 0);

    public int ResourceCount => _resources.Length;

    public ResourceTruth Resource(int resource) => _resources[resource];

    /// <summary>Where the resource has the promoted role.</summary>
    public ResourceTruth Promotion(int resource) => _promotions[resource];

    /// <summary>Null for a resource without data.</summary>
    public SimDatabase? Database(int resource) => _databases[resource];

    /// <summary>Null unless the resource has Ocf's own agent for PostgreSQL.</summary>
    public SimReplication? Replication(int resource) => _replications[resource];

    public SimKeeper? Keeper(int resource, NodeId node) => _replications[resource]?.Keepers[node.Index];

    public void DataChanged(int resource) => Touch(resource);

    public void Reinstalled(NodeId node)
    {
        foreach (var replication in _replications) replication?.Erase(node);
    }

    public void FaultChanged()
    {
        DryRuns.OnDisturbed();
        Faults.OnFault(_world.Simulation.Now);
    }

    public int Outdated(int resource) => ((_outdated[resource] & _resources[resource].ActiveOn)
        | Copies.OutdatedOn(_world.Configuration.Resources[resource])).Count;

    /// <summary>
    /// Marks all running instances as outdated, because a setting outside the cluster file has changed.
    /// </summary>
    public void ParameterChanged(int resource) => _outdated[resource] = _resources[resource].ActiveOn;

    public void Reloaded(int resource, NodeId node)
    {
        Touch(resource);
        _outdated[resource] -= node;
    }

    public int MissedNotifications(int resource) => _notifications[resource]?.Missed ?? 0;

    public bool IsActive(int resource, NodeId node) => _resources[resource].PresentOn.Contains(node);

    public TimeSpan? TroubledSince(NodeId node)
    {
        var since = Machines[node.Index].TroubledSince;
        return since >= 0 ? new TimeSpan(since) : null;
    }

    public bool MayRevokeLate(NodeId node) =>
        HolderExemptions.IsFrozenNode(_world.Configuration, _world.Simulation.Now - Machines[node.Index].HamperedUntil);

    public void PowerChanged(NodeId node, bool on, string why)
    {
        Changed |= Aspect.Machines;
        if (on) Note(new FencingEntry(_world.Simulation.Now, FencingKind.Restored, node, node, PowerOutcome.On));
        RefreshTroubles();
        _world.Report(node, new PowerChanged(on, why));
    }

    public void FenceAsked(NodeId by, NodeId target)
    {
        Note(new FencingEntry(_world.Simulation.Now, FencingKind.Asked, by, target, PowerOutcome.Unknown));
        _world.Report(by, new FenceAsked(target));
    }

    public void FenceAnswered(NodeId by, NodeId target, PowerOutcome outcome)
    {
        Note(new FencingEntry(_world.Simulation.Now, FencingKind.Answered, by, target, outcome));
        _world.Report(by, new FenceAnswered(target, outcome));
    }

    public void Note(FencingEntry entry)
    {
        Fencing.Add(entry);
        Changed |= Aspect.Fencing;
    }

    public void DaemonChanged(NodeId node, bool isRunning, string why)
    {
        Changed |= Aspect.Machines | Aspect.Views;
        Beliefs.Forget(node);
        Faults.OnMachineChanged(node, _world.Simulation.Now);
        DryRuns.OnDaemonChanged(node, isRunning);
        RefreshTroubles();
        _world.Report(node, new DaemonChanged(isRunning, why));
    }

    public void Frozen(NodeId node, bool frozen)
    {
        FaultChanged();
        Faults.OnMachineChanged(node, _world.Simulation.Now);
        Changed |= Aspect.Machines;
        RefreshTroubles();
        _world.Report(node, new DaemonFrozen(frozen));
    }

    /// <summary>Records that a running node has become impaired, or has recovered.</summary>
    public void Hampered(NodeId node, Happening what)
    {
        FaultChanged();
        Faults.OnMachineChanged(node, _world.Simulation.Now);
        Changed |= Aspect.Machines;
        RefreshTroubles();
        _world.Report(node, what);
    }

    public void ConnectionsChanged()
    {
        FaultChanged();
        Faults.OnLinksChanged();
        Changed |= Aspect.Machines;
        RefreshTroubles();
    }

    public void DiskChanged(NodeId node, bool healthy)
    {
        FaultChanged();
        Faults.OnMachineChanged(node, _world.Simulation.Now);
        Orders.OnDiskChanged(node);
        Machines[node.Index].IsDiskHealthy = healthy;
        Machines[node.Index].DiskFaultyAt = _world.Simulation.Now;
    }

    /// <inheritdoc cref="ITruth.ChangedResources"/>
    public List<int> Touched { get; } = [];

    public void ActionBegins(AgentCall call, NodeId node)
    {
        if (IsWork(call))
            _world.Exemptions.Settling.OnActionBegins(node, call.Resource, _world.Simulation.Now, call.Timeout);
        else
            _world.Exemptions.Settling.OnMonitorBegins(node, call.Resource, _world.Simulation.Now, call.Timeout);
        if (call is { Action: AgentAction.Notify, News: { } update })
            _notifications[call.Resource]?.OnNotified(node, call.Definition.Id, update);
        else if (call.Action.ChangesInstance()) _notifications[call.Resource]?.Begins(node, call.Action);
        var stops = call.Action is AgentAction.Stop or AgentAction.MigrateTo;
        if (stops) DryRuns.OnStop(call.Resource, node);
        var changesState = stops || call.Action is AgentAction.Start or AgentAction.Promote or AgentAction.Demote;
        if (!changesState) return;

        Touch(call.Resource);
        var isUnannounced = _notifications[call.Resource]?.Expects(node, call) == false;
        NewlyBegun.Add(Prohibitions.Describe(node, call) with { IsUnannounced = isUnannounced });
        if (call.Action == AgentAction.Stop) _resources[call.Resource].EndBegins(node);
        if (call.Action == AgentAction.Demote)
        {
            _promotions[call.Resource].EndBegins(node);
            return;
        }

        if (call.Action == AgentAction.Promote) Demotions.OnPromotionBegins(NewlyBegun[^1]);
        if (stops) _resources[call.Resource].StopBegins(node);
        else if (call.Action == AgentAction.Start) _resources[call.Resource].StartBegins(node);
        else _promotions[call.Resource].StartBegins(node);
    }

    public void ActionSucceeded(AgentCall call, NodeId node)
    {
        if (IsWork(call)) _world.Exemptions.Settling.OnActionEnds(node, call.Resource, _world.Simulation.Now);
        else _world.Exemptions.Settling.OnMonitorEnds(node, call.Resource, _world.Simulation.Now);
        if (call.Action.ChangesInstance()) _notifications[call.Resource]?.Ends(node);
        if (call.Action != AgentAction.Monitor) return;
        var isEndCancelled = _resources[call.Resource].CancelEnd(node);
        if (isEndCancelled) Touch(call.Resource);
    }

    public void Started(int resource, NodeId node)
    {
        if (IsActive(resource, node)) return;
        Reloaded(resource, node);
        var owner = _resources[resource].Owner;
        _resources[resource].Started(node, _world.Simulation.Now);
        _databases[resource]?.Refresh();
        Keeper(resource, node)?.Begin();
        if (owner is not null)
        {
            var moveProbe = _resources[resource].TakeoverNow ? ManagerProbes.TakenOver : ManagerProbes.MovedInOrder;
            _world.Watcher.Coverage.Count(owner == node ? ManagerProbes.RestartInPlace : moveProbe);
        }
        _world.Report(node, new ResourceChanged(resource, ResourceChange.Start));
    }

    public void MoveBegins(int resource, NodeId source, NodeId target)
    {
        Touch(resource);
        _resources[resource].MoveBegins(source, target);
    }

    /// <summary>
    /// Completes a live migration atomically, so that the resource is never active on both nodes or on neither.
    /// </summary>
    public void Moved(int resource, NodeId source, NodeId target)
    {
        Touch(resource);
        var now = _world.Simulation.Now;
        Copies.Move(_world.Configuration.Resources[resource], source, target);
        _resources[resource].Stopped(source, now);
        _resources[resource].Started(target, now);
        _world.Watcher.Coverage.Count(ManagerProbes.MovedAlive);
        _world.Report(target, new ResourceChanged(resource, ResourceChange.Arrive));
    }

    public void Promoted(int resource, NodeId node)
    {
        _promotions[resource].ForgetDemotion(node);
        if (!IsActive(resource, node) || _promotions[resource].ActiveOn.Contains(node)) return;
        Touch(resource);
        _promotions[resource].Started(node, _world.Simulation.Now);
        // An instance that is fenced from its storage cannot write, so it does not count as a new primary.
        if (_databases[resource] is { } data && _promotions[resource].ActiveOn.Contains(node))
            NewlyPromoted.Add(data.Promote(node));
        _world.Report(node, new ResourceChanged(resource, ResourceChange.Promote));
    }

    public void Demoted(int resource, NodeId node)
    {
        var wasPromoted = _promotions[resource].ActiveOn.Contains(node);
        _promotions[resource].Stopped(node, _world.Simulation.Now);
        Keeper(resource, node)?.Demote();
        if (!wasPromoted) return;
        _databases[resource]?.Demote(node);
        Touch(resource);
        _world.Report(node, new ResourceChanged(resource, ResourceChange.Demote));
    }

    public void Stopped(int resource, NodeId node)
    {
        Demoted(resource, node);
        var wasActive = IsActive(resource, node);
        _resources[resource].Stopped(node, _world.Simulation.Now);
        if (!wasActive) return;
        Keeper(resource, node)?.End(isClean: true);
        _databases[resource]?.Refresh();
        Touch(resource);
        _world.Report(node, new ResourceChanged(resource, ResourceChange.Stop));
    }

    /// <summary>Records that a monitor found the resource stopped on the node.</summary>
    public void SeenStopped(int resource, NodeId node)
    {
        _resources[resource].Released(node);
        SeenUnpromoted(resource, node);
    }

    /// <summary>Records that the agent found the resource not promoted on the node.</summary>
    public void SeenUnpromoted(int resource, NodeId node) => _promotions[resource].Released(node);

    /// <summary>Records that an agent has reported the true state of the instance to its node.</summary>
    public void Noticed(int resource, NodeId node, bool isProbe)
    {
        if (isProbe) _promotions[resource].Probed |= _promotions[resource].Unordered & NodeSet.Of(node);
        _resources[resource].Unnoticed -= node;
        _promotions[resource].Unnoticed -= node;
    }

    public void Died(int resource, NodeId node)
    {
        if (!IsActive(resource, node)) return;
        Touch(resource);
        Keeper(resource, node)?.End(isClean: false);
        _resources[resource].Unnoticed += node;
        _resources[resource].IsDisturbed = true;
        _resources[resource].Lost(node, _world.Simulation.Now);
        _promotions[resource].Lost(node, _world.Simulation.Now);
        _databases[resource]?.Refresh();
        _world.Report(node, new ResourceChanged(resource, ResourceChange.Die));
    }

    /// <summary>Records that a fence device has revoked or restored a node's access to shared storage.</summary>
    public void StorageChanged(NodeId node, int device, bool has)
    {
        PathsChanged(node);
        var by = _world.Configuration.Fencing[device].Id;
        _world.Report(node, new Told("storage", has ? $"is let in again by {by}" : $"is fenced by {by}, and runs on"));
    }

    /// <summary>
    /// Recomputes which of the node's resources can reach their storage through the paths that the fence devices leave
    /// open.
    /// </summary>
    public void PathsChanged(NodeId node)
    {
        foreach (var resource in _world.Configuration.Resources)
        {
            var isCut = PowerSupplies.IsPathCut(
                _world.Configuration, node, resource, each => _world.Power[each.Index].HasCut(node));
            var index = resource.Index;
            Touch(index);
            foreach (var truth in (ReadOnlySpan<ResourceTruth>)[_resources[index], _promotions[index]])
                if (!isCut) truth.GotStorage(node, _world.Simulation.Now);
                else truth.LostStorage(node, _world.Simulation.Now);
            _databases[index]?.Refresh();
        }
    }

    public void LostWithPower(NodeId node)
    {
        for (var i = 0; i < _replications.Length; i++) Keeper(i, node)?.End(isClean: false);
        for (var i = 0; i < _notifications.Length; i++)
            if (IsActive(i, node))
                _notifications[i]?.Lose(node);
        foreach (var resource in (ReadOnlySpan<ResourceTruth>)[.. _resources, .. _promotions])
        {
            if (resource.ActiveOn.Contains(node)) Changed |= Aspect.Resources;
            resource.Lost(node, _world.Simulation.Now);
            resource.Released(node);
        }
    }

    /// <summary>Records a failure of the resource on the node.</summary>
    /// <param name="bans">Whether the resource is barred from starting there again, whatever the exit code.</param>
    /// <param name="exitCode">Zero if the node has noticed the failure without the agent.</param>
    public void Failed(int resource, NodeId node, bool bans, int exitCode = 0)
    {
        var machine = _world.Nodes[node.Index];
        DryRuns.OnDisturbed();
        var isLasting = machine.Agents.Faults.IsBroken(resource);
        Faults.OnAgentFailed(node, _world.Simulation.Now, isLasting ? (resource, machine.Boots) : null);
        Touch(resource);
        _resources[resource].Failed(node, machine.IncarnationCount, machine.Boots, exitCode);
        if (bans) _resources[resource].Bar(node, machine.Boots);
        Machines[node.Index].HasFailedAction = true;
    }

    public void ActionFailed(AgentCall call, NodeId node, AgentOutcome outcome, int exitCode)
    {
        _world.Exemptions.Settling.OnActionEnds(node, call.Resource, _world.Simulation.Now);
        if (!IsWork(call)) _world.Exemptions.Settling.OnMonitorEnds(node, call.Resource, _world.Simulation.Now);
        var bans = call.Action is AgentAction.Stop or AgentAction.Promote || outcome == AgentOutcome.CouldNotRun
            || (call.Action == AgentAction.Start && _world.Configuration.Properties.StartFailureIsFatal);
        Failed(call.Resource, node, bans, exitCode);
        if (call.Action == AgentAction.Stop)
            Machines[node.Index].StopFailedIn = _world.Nodes[node.Index].IncarnationCount;
        _world.Report(node, new AgentFailed(call.Resource, call.Action, outcome, exitCode));
    }

    /// <summary>Clears the lists of new events, after all checkers have seen them.</summary>
    public void Observed()
    {
        Beliefs.Observed();
        foreach (var resource in Touched)
        {
            _resources[resource].Observed();
            _promotions[resource].Observed();
        }

        Touched.Clear();
        NewlyBegun.Clear();
        NewlyPromoted.Clear();
    }

    /// <summary>Whether a plan may wait for this call. That is true of every action but a recurring monitor.</summary>
    private static bool IsWork(AgentCall call) => call.Action != AgentAction.Monitor || call.Interval == TimeSpan.Zero;

    private void Touch(int resource)
    {
        Changed |= Aspect.Resources;
        Touched.Add(resource);
    }

    private void RefreshTroubles()
    {
        foreach (var node in _world.Configuration.AllNodes) Machines[node.Index].RefreshTroubles(_world, node);
        foreach (var data in _databases) data?.Refresh();
        foreach (var replication in _replications) replication?.Refresh();
    }
}
