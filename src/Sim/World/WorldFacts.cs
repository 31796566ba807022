using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Exposes the ground truth of the simulated world through the interfaces that scenarios, checkers and meters query.
/// </summary>
/// <remarks>
/// Nearly every member only forwards to a part of the <see cref="World"/>. Its <c>Truth</c> records what really
/// happened, and <c>Truth.Beliefs</c> what the nodes believe. A node's <c>Stack</c> is the set of its daemon's
/// components, and is null while the daemon is down. Resources, groups and devices are given by their index.
/// </remarks>
internal sealed class WorldFacts(World world, Func<int, bool> isStepDone)
    : IServiceTruth, ITransitionTruth, IDryRunTruth, IConditionTruth
{
    public OperatorIntent OperatorIntent { get; } = new(world.Configuration);

    public LostCommandTracker LostCommands { get; } = new(world);

    public ClusterConfiguration Cluster => world.Configuration;

    public long Now => world.Simulation.Now;

    public ExemptionLog Exemptions => world.Exemptions;

    public ServiceAvailability Availability => world.Availability;

    public NodeSet ReachableNodes => (Nodes - Unplugged).Where(node =>
        world.Nodes[node.Index] is { HasPower: true, IsSuspended: false } && world.Network.Cables.HasRoute(node));

    public NodeSet FrozenNodes => Nodes.Where(node => world.Nodes[node.Index].IsFrozen);

    public NodeSet Booting => Nodes.Where(node => world.Nodes[node.Index].IsBooting);

    public bool HasWorkloads { get; init; }

    public bool HasRequests => HasWorkloads || world.Operators.HasSentAny;

    public NodeSet Nodes => world.Configuration.AllNodes;

    public NodeSet RemoteNodes => world.Configuration.RemoteNodes;

    public IReadOnlyList<ClusterConfiguration> Configurations => world.Files;

    public NodeSet RemovedNodes => world.RemovedNodes;

    public NodeSet AddedNodes => world.AddedNodes;

    public int ResourceCount => world.Truth.ResourceCount;

    public StatusSection? StatusOf(NodeId node, string component) =>
        world.Nodes[node.Index].Stack?.StatusOf(component);

    public FencingHistory Fencing => world.Truth.Fencing;

    public IReadOnlyList<InstalledView> NewlyInstalled => world.Truth.Beliefs.NewlyInstalled;

    public IReadOnlyList<RaisedEvent> NewlyRaised => world.Truth.Beliefs.NewlyRaised;

    /// <summary>The clients that hold each exclusive entry of the replicated state, by the entry's key.</summary>
    public IReadOnlyDictionary<string, List<EntryHolder>> Holders => world.Holders;

    public bool MayRevokeLate(NodeId node) => world.Truth.MayRevokeLate(node);

    public AgentModels Agents => world.Options.Agents;

    public LockLedger Locks => world.Locks;

    public TransactionLedger Transactions => world.Transactions;

    public IReadOnlyList<IClientTimes> Clients { get; init; } = [];

    /// <summary>Whether the node has ever tried to read the disk of this poison pill device.</summary>
    public bool HasRead(int device, NodeId node) => world.FenceDevices[device].Readers.Contains(node);

    /// <summary>Returns the nodes that a fault has kept from registering on this poison pill device.</summary>
    public NodeSet UnregisteredOn(int device) => world.FenceDevices[device].Unregistered;

    public bool HasPendingPill(NodeId node) => world.FenceDevices.HasPendingPill(world.Nodes[node.Index]);

    /// <summary>Whether all fence devices (the power switches) work.</summary>
    public bool AreSwitchesHealthy
    {
        get
        {
            for (var i = 0; i < world.FenceDevices.Count; i++)
                if (!world.FenceDevices[i].IsHealthy)
                    return false;
            return true;
        }
    }

    /// <summary>
    /// Whether no fence device is busy, agents run nothing but monitors, and all running nodes share one view.
    /// </summary>
    public bool Stable
    {
        get
        {
            for (var i = 0; i < world.FenceDevices.Count; i++)
                if (world.FenceDevices[i].IsBusy)
                    return false;
            var runningNodes = NodeSet.Empty;
            foreach (var node in world.Nodes)
            {
                if (node.Agents.IsRunningNonMonitorAction) return false;
                if (node.IsRunning) runningNodes += node.Id;
            }

            return !runningNodes.IsEmpty && this.HaveOneView(runningNodes);
        }
    }

    public bool HasPower(NodeId node) => world.Nodes[node.Index].HasPower;

    public bool HasStorage(NodeId node) => world.FenceDevices.HasStorage(node);

    public bool IsUp(NodeId node) => world.Nodes[node.Index].IsRunning;

    public View? ViewOf(NodeId node) => world.Truth.Beliefs.ViewOf(node);

    public bool Quorate(NodeId node) => world.Truth.Beliefs.IsQuorate(node);

    public bool Fenced(NodeId node) => world.Truth.Fencing.IsConfirmed(node);

    public int FenceAttempts(NodeId node) => world.Truth.Fencing.AttemptsOn(node);

    public bool IsStandby(NodeId node) => OperatorIntent.IsStandby(node);

    public bool MayBeStandby(NodeId node) =>
        OperatorIntent.MayBeStandby(node) || LostCommands.IsNodeOutOfServiceAgain(node);

    public ResourceTruth Resource(int resource) => world.Truth.Resource(resource);

    /// <summary>Returns the state of the resource's promoted role, tracked like a resource of its own.</summary>
    public ResourceTruth Promotion(int resource) => world.Truth.Promotion(resource);

    public NodeSet PromotedOn(int resource) => world.Truth.Promotion(resource).ActiveOn;

    public NodeSet ActiveOn(int resource) => world.Truth.Resource(resource).ActiveOn;

    public NodeId? PreviousOwner(int resource) => world.Truth.Resource(resource).PreviousOwner;

    /// <summary>Whether the resource has just become active on a node without a stop by its previous owner.</summary>
    public bool TakeoverNow(int resource) => world.Truth.Resource(resource).TakeoverNow;

    public int FailCount(int resource) => world.Truth.Resource(resource).Failures;

    /// <summary>Returns the nodes that have made the transition in the last event.</summary>
    public NodeSet NodesAt(Transition transition) => world.Transitions.NodesAt(transition);

    public bool StepDone(int step) => isStepDone(step);

    /// <summary>Returns when the node lost its power, daemon, responsiveness or a link; null if it has all.</summary>
    public TimeSpan? TroubledSince(NodeId node) => world.Truth.TroubledSince(node);

    /// <summary>Whether the daemon runs, and no fault impairs it or delays its disk.</summary>
    public bool IsWell(NodeId node) => world.Nodes[node.Index] is { IsHealthy: true, Disk.IsDelayed: false };

    /// <summary>Returns how often the node's disk had been replaced when it ran that incarnation.</summary>
    public int DiskOf(NodeId node, ulong incarnation) => world.Nodes[node.Index].Disk.ReplacementCountIn(incarnation);

    /// <summary>Returns the id of the cluster in the node's store; zero if it has none, or no daemon runs.</summary>
    public ulong GetClusterId(NodeId node) =>
        world.Nodes[node.Index].Stack?.Components.OfType<WitnessClient>().FirstOrDefault()?.StoredState.Cluster?.Id
            ?? 0;

    /// <summary>Whether the node has a sign, outside its data directory, that the cluster has been founded.</summary>
    public bool HasEvidenceOfCluster(NodeId node) =>
        world.Nodes[node.Index].Installation is { Evidence.Cluster: not 0 } or { File.Properties.IsFounded: true };

    /// <summary>Returns the newest protocol level of the release that the node last started.</summary>
    public int NewestLevelOf(NodeId node) => world.Nodes[node.Index].Installation.RunningLevels.Newest;

    /// <summary>Whether the link between the two has no fault at all, in either direction.</summary>
    public bool AreInContact(NodeId left, NodeId right) => world.Network.IsLinkHealthy(left, right);

    public bool AreCutForGood(NodeId left, NodeId right) => world.Network.AreCutUntilRepaired(left, right);

    public bool IsBanned(int resource, NodeId node) => OperatorIntent.IsBanned(resource, node);

    public bool MayBeBanned(int resource, NodeId node) =>
        OperatorIntent.MayBeBanned(resource, node) || LostCommands.IsBannedAgain(resource, node);

    /// <summary>Whether the group should run, according to the configuration and the operators' commands.</summary>
    public bool IsWanted(int group) =>
        OperatorIntent.ShouldRun(group) && !LostCommands.IsGroupDisabledOrUnmanagedAgain(group);

    /// <summary>
    /// Returns whether the resource can be expected to run on the node. It cannot if any of these holds:
    /// <list type="bullet">
    /// <item>Its agent gives false results on some node. A resource wrongly reported as running is not started.</item>
    /// <item>Its agent has reported that it can run on no node (<c>IsHopeless</c>).</item>
    /// <item>It has failed on this node since the node booted, so its fail count may keep it away.</item>
    /// <item>Any stop has failed in this node's present incarnation. The node then gets no more resources.</item>
    /// </list>
    /// </summary>
    public bool? MayRun(int resource, NodeId node)
    {
        foreach (var other in world.Nodes)
            if (other.Agents.Faults.IsBroken(resource))
                return false;
        var machine = world.Nodes[node.Index];
        var truth = world.Truth.Resource(resource);
        return !truth.IsHopeless && !truth.HasFailedSince(node, machine.BootCount)
            && world.Truth.Machines[node.Index].IncarnationOfLastFailedStop != machine.SimulatedIncarnation;
    }

    /// <summary>
    /// Whether failures keep the resource off the node: a fatal one, or as many as its threshold. In contrast,
    /// <see cref="IsBanned"/> is about an operator's ban.
    /// </summary>
    public bool IsBarred(int resource, NodeId node) => Resource(resource)
        .IsBanned(node, world.Nodes[node.Index].BootCount, Cluster.Resources[resource].MigrationThreshold);

    public int CountFailures(int resource, NodeId node) =>
        Resource(resource).CountFailures(node, world.Nodes[node.Index].BootCount);

    public bool IsAgentBroken(int resource) => world.Nodes.Any(node => node.Agents.Faults.IsBroken(resource))
        || world.Truth.Replication(resource) is { IsBroken: true };

    bool IExactTruth.IsAnyAgentBroken() => world.Nodes.Any(node => node.Agents.Faults.IsAnyBroken);

    public bool HasBrokenWatchdog(NodeId node) =>
        Cluster.FindWatchdog(node) is { } device && world.FenceDevices[device.Index].HasBrokenDriver(node);

    public bool IsDeviceHealthy(int device) => world.FenceDevices[device].IsHealthy;

    /// <summary>
    /// Whether it is uncertain that the group should run: an earlier command may still take effect after the last one,
    /// or the last one may have been lost.
    /// </summary>
    public bool IsWantedInDoubt(int group) =>
        OperatorIntent.IsUncertainWhetherToRun(group) || OperatorIntent.ShouldRun(group) != IsWanted(group);

    public long? DateOn(NodeId node) => world.Nodes[node.Index].Date;

    public (bool MayBeOver, bool IsOver) GetExpiryState(int group, long expiresAt) =>
        (world.Truth.Lifetimes.MayHaveExpired(group, expiresAt),
            world.Truth.Lifetimes.HasCertainlyExpired(group, expiresAt));

    /// <summary>Like <see cref="Configurations"/>, but with the ids and indexes that the scenario uses.</summary>
    public IReadOnlyList<ClusterConfiguration> Revisions => world.EditedConfigurations;

    public bool MayBeUnmanagedOn(int group, NodeId node) => OperatorIntent.IsUnmanagedOn(group, node)
        || world.Exemptions.Commands.WasRecentlyUnmanaged(group, node);

    public long? DisabledSince(ResourceGroup group) => world.Truth.Prohibitions.GetDisableTime(group);

    /// <summary>The checker of invariant L9, which concerns the dry run that precedes each command.</summary>
    public IChecker DryRuns => world.Truth.DryRuns;

    public ConditionComparison Conditions => field ??= new(this, this);

    public bool IsFencingPending => world.Nodes.Any(node => node.Stack?.Of<IFencing>().Pending.IsEmpty == false);

    public bool IsFenceDeviceBusy =>
        Enumerable.Range(0, world.FenceDevices.Count).Any(i => world.FenceDevices[i].IsBusy);

    public NodeSet Detached => world.Truth.Beliefs.Detached;

    public bool IsInMaintenance(NodeId node) => OperatorIntent.IsInMaintenance(node);

    bool IExactTruth.IsClusterInMaintenance =>
        world.Nodes.Any(node => node.Stack is { Context.Configuration.Properties.MaintenanceMode: true });

    bool IExactTruth.HasAgentFaultTakenEffect(object cause) =>
        world.Nodes.Any(node => node.Agents.Faults.WasTriggered(cause));

    bool IExactTruth.IsAgentRunning(NodeId node) => world.Nodes[node.Index].Agents.IsAnyRunning;

    /// <summary>Returns the node's copy of the attributes, including leased tickets; null if it is down.</summary>
    public IReadOnlyList<AttributeValue>? AttributesOn(NodeId node)
    {
        if (world.Nodes[node.Index].Stack?.Of<IAttributes>().All.Changes is not { } attributes) return null;
        return world.Sites?.WithLeases(attributes) ?? attributes;
    }

    public ITicketTruth? Tickets => world.Sites;

    public bool HasFailedStop(NodeId node) => world.Truth.Machines[node.Index].IncarnationOfLastFailedStop > 0;

    /// <summary>
    /// Returns the last time at which it was unclear whether the node or the peer was to blame for the faulty link
    /// between them, because only a slight packet loss pointed to the peer. Null if that was never so.
    /// </summary>
    public long? LookedAlikeAt(NodeId node, NodeId peer) =>
        world.Truth.Machines[node.Index].GetLastIndistinguishableTime(peer, Now);

    /// <summary>Whether the node may have failed to stop this resource in its present incarnation.</summary>
    public bool MayBeStuck(int resource, NodeId node)
    {
        var incarnation = world.Nodes[node.Index].SimulatedIncarnation;
        return world.Truth.Machines[node.Index].IncarnationOfLastFailedStop == incarnation
            && world.Truth.Resource(resource).HasFailedIn(node, incarnation);
    }

    /// <summary>Describes the first request that was answered wrongly, late or twice; null if there is none.</summary>
    public string? WrongAnswer => world.Operators.Violation ?? world.WrongAnswer;

    /// <summary>The keys of all commands that were reported to their clients as done.</summary>
    public IReadOnlySet<string> OrdersDone => world.CompletedCommandKeys;

    /// <summary>Returns the nodes from which a current or recent command may move the group.</summary>
    public NodeSet OrderedOff(int group) => world.Truth.CommandRecorder.ExcludedNodesOf(group);

    /// <summary>Whether an operator has asked to fence the node's present incarnation.</summary>
    public bool IsOrderedFenced(NodeId node) => world.Truth.CommandRecorder.Fenced.Contains((node, LifeOf(node)));

    /// <summary>Returns how many transaction branches are prepared in the node's store.</summary>
    public int PreparedOn(NodeId node) => world.Nodes[node.Index].Stack?.Of<TransactionalStore>().Prepared ?? 0;

    /// <summary>For a clone with <c>notify</c>: how many notifications its instances have missed.</summary>
    public int MissedNews(int resource) => world.Truth.CountMissedNotifications(resource);

    /// <summary>Returns how many instances of the resource run with outdated settings.</summary>
    public int Outdated(int resource) => world.Truth.CountOutdated(resource);

    public NodeSet OutdatedOn(int resource) => world.Truth.RunningParameters.OutdatedOn(Cluster.Resources[resource]);

    /// <summary>
    /// Returns the nodes on which the resource runs although their cluster file has deleted it. None if the resource
    /// may have been unmanaged, because it is then rightly left running.
    /// </summary>
    public NodeSet OrphanedOn(int resource)
    {
        var id = Cluster.Resources[resource].Id;
        var group = Cluster.Groups[Cluster.FindGroupWith(id)];
        var mayBeLeftRunning = !group.IsLookedAfter || world.Truth.CommandRecorder.Unmanaged.Contains(group.Index)
            || world.Files.Exists(file => file.Properties.MaintenanceMode);
        return mayBeLeftRunning
            ? NodeSet.Empty
            : ActiveOn(resource)
                .Where(node => FileOn(node).FindResource(ResourceAliases.FindCurrentId(FileOn(node), id)) < 0);
    }

    /// <summary>Whether the node is the coordinator, and has an unfinished action for the group.</summary>
    public bool IsChanging(int group, NodeId coordinator)
    {
        if (world.Nodes[coordinator.Index].Stack is not { Context.Configuration: var file } stack) return false;
        var indexInFile = file.FindGroup(ResourceAliases.FindCurrentGroupId(file, Cluster.Groups[group].Id));
        return indexInFile >= 0 && stack.Of<IManager>().IsChanging(indexInFile);
    }

    /// <summary>Returns the number of the last revision of the cluster file that the node has applied.</summary>
    public int ChangeOn(NodeId node) => (int)world.Nodes[node.Index].Installation.File.Agreed.Number;

    public ClusterConfiguration FileOn(NodeId node) => world.Nodes[node.Index].Installation.File;

    /// <summary>Returns a cluster file with the assignment of votes that the view refers to.</summary>
    public ClusterConfiguration VotesOf(View view) =>
        world.Files.Find(file => VoteChange.HashOf(file) == view.Votes) ?? FileOn(view.Coordinator);

    /// <summary>Returns how often clients on the node have lost their connection, a lock or a session.</summary>
    public int OustedOn(NodeId node) => world.Nodes[node.Index].Clients.LossCount;

    /// <summary>Returns the largest number of unread answers that any one client on the node has.</summary>
    public int UnreadOn(NodeId node) =>
        world.Nodes[node.Index].Clients.Connections.Select(each => each.QueuedAnswerCount).DefaultIfEmpty().Max();

    /// <summary>
    /// Returns how many calls the node's present incarnation has dropped, because clients did not read.
    /// </summary>
    public int LossesOn(NodeId node) => world.Nodes[node.Index].Clients.Connections.Sum(each => each.LostCallCount);

    public IReadOnlyList<int> ChangedResources => world.Truth.ChangedResources;

    public IReadOnlyList<StartedAction> NewlyStartedActions => world.Truth.NewlyBegunActions;

    public IReadOnlyList<DataPromotion> NewlyPromoted => world.Truth.NewlyPromoted;

    public IDatabaseTruth? FindDatabase(int resource) => world.Truth.Replication(resource);

    /// <summary>Whether a ticket, a ban or a disable command has forbidden anything so far.</summary>
    public bool HasProhibitions => world.Truth.Prohibitions.HasAnyProhibition;

    public NodeSet BannedFromPromotion(int resource) => world.Truth.Prohibitions.GetNodesBannedFromPromotion(resource);

    public IReadOnlyList<InjectedFault> InjectedFaults => world.InjectedFaults;

    /// <summary>Whether a fault makes the device fail when the requester asks it to fence the target.</summary>
    public bool FailsRequest(int device, NodeId requester, NodeId target) =>
        world.FenceDevices[device].PreventsFencing(requester, target);

    /// <summary>The nodes whose daemon believes that no fence device keeps it from its storage.</summary>
    public NodeSet NodesKnownUnfenced => world.Truth.Beliefs.NodesAssumingStorageAccess;

    public NodeSet SlowNodes => Nodes.Where(node => world.Nodes[node.Index].IsStarved);

    public long LastFaultAt => world.Truth.LastFaultAt;

    public long LastFaultAffecting(NodeId node) => world.Truth.Faults.GetLastFaultTime(node);

    public long LastMachineFaultAt => world.Truth.Faults.LastMachineFaultAt;

    public long? FencingDecidedAt(NodeId target) => world.Truth.Beliefs.FencingDecidedAt(target);

    public NodeSet KnownOffOn(NodeId node) => world.Truth.Beliefs.KnownOffOn(node);

    public NodeSet SeenSinceStartOf(NodeId node) => world.Truth.Beliefs.SeenSinceStartOf(node);

    public ulong GetKnownIncarnation(NodeId node, NodeId peer) => world.Truth.Beliefs.GetKnownIncarnation(node, peer);

    public NodeSet EverAttached => world.Truth.Beliefs.EverAttached;

    public bool NeedsOperatorToChooseHistory => world.Nodes.Any(
        node => !DivergenceAdviceReader.FindStoresToDrop(world, node).IsEmpty
            || DivergenceAdviceReader.SuggestsForcePromote(node));

    public NodeSet NodesWithDoubtedWatchdog => Nodes.Where(lost => world.Nodes
        .SelectMany(node => node.Stack?.Components.OfType<IFindingSource>() ?? [])
        .SelectMany(source => source.Findings)
        .Any(finding => finding.Code == "watchdog-cannot-fence" && finding.Subject == Cluster.NameOf(lost)));

    public IWitnessTruth Witness => world.Witnesses;

    public bool IsEnablePending(int group) => OperatorIntent.IsEnablePending(group);

    /// <summary>Returns the cluster's health as the node judges it; null unless it is the coordinator.</summary>
    public HealthLevel? HealthOn(NodeId node)
    {
        if (world.Nodes[node.Index] is not { HasManager: true, Stack: { } stack } machine) return null;
        if (!stack.Of<IManager>().IsCoordinator) return null;
        var hostFacts = new HostFacts(stack, machine.Date, MachineFacts.Simulated);
        return StatusBuilder.EvaluateHealth(hostFacts, machine.Now).Level;
    }

    public TimingOptions GetTiming(NodeId node) => world.Nodes[node.Index].Installation.File.Timing;

    public NodeSet Unplugged => world.Network.Cables.Unplugged;

    public NodeSet ReplacedDisks => world.Truth.ReplacedDisks;

    public bool MayHaveLostState => world.Truth.MayHaveLostState;

    public bool HasFileFault(NodeId node) =>
        world.Nodes[node.Index].Disk.Fault is DiskFaultKind.ConfigStall or DiskFaultKind.ConfigError;

    public bool IsDegraded(NodeId node) =>
        world.Nodes[node.Index].IsImpaired || !world.Truth.Machines[node.Index].IsDiskHealthy;

    /// <summary>
    /// Returns the nodes on which the group could be promoted. A database without a monitor has none, because only a
    /// monitor notices that the primary is gone.
    /// </summary>
    public NodeSet GetPromotionCandidates(ResourceGroup group)
    {
        var nodes = world.Truth.Replication(group.Members[0].Index)?.Candidates ?? Nodes;
        foreach (var member in group.Members)
        foreach (var node in world.Nodes)
        {
            if (node.Agents.DatabaseAgentOf(member.Index) is not { } agent) continue;
            var canBePromoted = member.Monitor > TimeSpan.Zero && agent.IsPromotionCandidate && !agent.HasUnknownStatus;
            if (!canBePromoted) nodes -= node.Id;
        }

        return nodes;
    }

    /// <summary>Returns the node's incarnation, as the simulator counts it.</summary>
    public int LifeOf(NodeId node) => world.Nodes[node.Index].SimulatedIncarnation;

    /// <summary>Whether the node has left cleanly, or was allowed to leave in its present incarnation.</summary>
    public bool IsLetGo(NodeId node) => world.Nodes[node.Index].LeftCleanly
        || world.Truth.Beliefs.GetDepartedIncarnation(node) == world.Nodes[node.Index].SimulatedIncarnation;

    /// <summary>Returns since when the node's daemon and disk have been healthy; null if they are not.</summary>
    public long? SoundSince(NodeId node)
    {
        var machine = world.Truth.Machines[node.Index];
        return machine is { IsDaemonHealthy: true, IsDiskHealthy: true }
            ? Math.Max(machine.DaemonHealthChangedAt, machine.DiskHealthChangedAt)
            : null;
    }

    /// <summary>Like <see cref="SoundSince"/>, but the node must also not be to blame for any faulty link.</summary>
    public long? WellSince(NodeId node)
    {
        var machine = world.Truth.Machines[node.Index];
        return machine.HasGoodLinks && SoundSince(node) is { } healthySince
            ? Math.Max(healthySince, machine.LinksFaultyAt)
            : null;
    }

    /// <summary>Like <see cref="SoundSince"/>, but the node must also have no faulty link to a running node.</summary>
    public long? FaultlessSince(NodeId node) =>
        SoundSince(node) is { } healthySince
            && world.Truth.Machines[node.Index].LinksHealthySince is { } linksHealthySince
            ? Math.Max(healthySince, linksHealthySince)
            : null;

    public bool HasFailedAction(NodeId node) => world.Truth.Machines[node.Index].HasFailedAction;
}
