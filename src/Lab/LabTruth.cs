using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Real;
using Ocf.Scenarios;

namespace Ocf.Lab;

/// <summary>
/// The observed state of the lab, against which invariants and claims are judged. Power and processes come from the
/// kernel, and resources from the agents' state files and action log. Only views and quorum come from the nodes'
/// own reports. Two nodes never report at the same instant, so facts that need a simultaneous snapshot
/// (<see cref="IExactTruth"/>) are not available.
/// </summary>
/// <remarks>
/// A parameter called <c>resource</c> or <c>group</c> is an index into the cluster's configuration. The members that
/// implement <see cref="IProgramTruth"/> are documented there.
/// </remarks>
internal sealed class LabTruth(LabCluster lab, string actionLogPath, Func<int, bool> isStepDone) : IProgramTruth
{
    // By node index: the last full status that the node reported (null if none since its daemon started), and the
    // part of its last report that describes its view and quorum.
    private readonly NodeStatus?[] _statuses = new NodeStatus?[lab.Nodes.Length];
    private readonly NodeReport[] _reports = new NodeReport[lab.Nodes.Length];

    // By node index: when the node lost its power, daemon, responsiveness or a connection. Null while it is healthy.
    private readonly TimeSpan?[] _troubledSince = new TimeSpan?[lab.Nodes.Length];

    // By resource index: where the resource runs, in any role.
    private readonly ResourceTruth[] _resources =
        [.. lab.Cluster.Resources.Select(_ => new ResourceTruth(lab.Nodes.Length))];

    // By resource index: where the resource is promoted. The promoted role is tracked like a resource of its own, for
    // which a promotion counts as a start, and a demotion as a stop.
    private readonly ResourceTruth[] _promotions =
        [.. lab.Cluster.Resources.Select(_ => new ResourceTruth(lab.Nodes.Length))];

    // By node index: when MayRevokeLate last found the node paused, in ticks. Null if it never has.
    private readonly long?[] _seenPausedAt = new long?[lab.Nodes.Length];

    // By node index: the incarnation in the node's last status.
    private readonly ulong[] _lastIncarnations = new ulong[lab.Nodes.Length];

    // For each node and each disk that it has had, the lowest incarnation number possible on that disk. For example,
    // [0, 4] means that incarnations up to 3 used the first disk, and later ones its replacement.
    private readonly List<ulong>[] _firstIncarnations = [.. lab.Nodes.Select(_ => new List<ulong> { 0 })];

    // By resource index: whether an action of the resource has ever failed, or the scenario has broken the resource.
    private readonly bool[] _wasBroken = new bool[lab.Cluster.Resources.Count];
    private readonly List<InstalledView> _newlyInstalledViews = [];
    private readonly AgentActionLog _actionLog = new(actionLogPath);

    // The nodes whose daemon was running at the last call of Check.
    private NodeSet _nodesWithDaemon;

    // The nodes that a fence device has cut off without removing their power.
    private NodeSet _withoutStorage;

    /// <summary>The number of "off" requests that the power switches have not answered yet.</summary>
    public int PendingSwitchRequests { get; set; }

    public ClusterConfiguration Cluster => lab.Cluster;

    public long Now => lab.Loop.Now.Ticks;

    public FencingHistory Fencing { get; } = new(lab.Nodes.Length);

    public IReadOnlyList<InstalledView> NewlyInstalled => _newlyInstalledViews;

    public IReadOnlyList<IClientTimes> Clients { get; set; } = [];

    public IReadOnlyList<RaisedEvent> NewlyRaised => lab.Clients.ClientEvents;

    public IReadOnlyDictionary<string, List<EntryHolder>> Holders => lab.Clients.Holders;

    public string? WrongAnswer => lab.Operator.FirstMissedAnswer ?? lab.Clients.FirstWrongAnswer;

    public bool AreSwitchesHealthy => lab.Switches.AreHealthy;

    public ExemptionLog Exemptions { get; } = new();

    public ServiceAvailability Availability { get; } = new();

    public NodeSet ReachableNodes =>
        (Nodes - lab.Network.Cables.Unplugged).Where(node => HasPower(node) && lab.Network.Cables.HasRoute(node));

    public NodeSet FrozenNodes => Nodes.Where(node => lab.Nodes[node.Index].IsPaused);

    public NodeSet Booting { get; set; }

    public NodeSet Nodes => lab.Cluster.AllNodes;

    public NodeSet RemoteNodes => lab.Cluster.RemoteNodes;

    public int ResourceCount => _resources.Length;

    /// <summary>
    /// Whether the cluster has finished reacting. A run that records the agents' calls, to compare Ocf with Pacemaker,
    /// needs only that the cluster is at rest, even if it is split or lacks quorum. Any other run needs one view, an
    /// idle coordinator, and no pending request to a power switch.
    /// </summary>
    public bool Stable => lab.IsRecording ? lab.Rest.IsAtRest : PendingSwitchRequests == 0 && IsConverged();

    public ResourceTruth Resource(int resource) => _resources[resource];

    public ResourceTruth Promotion(int resource) => _promotions[resource];

    public NodeSet PromotedOn(int resource) => _promotions[resource].ActiveOn;

    public bool HasPower(NodeId node) => lab.Nodes[node.Index].HasPower;

    public bool HasStorage(NodeId node) => !_withoutStorage.Contains(node);

    /// <summary>
    /// Records that a fence device has removed or restored a node's access to the shared storage.
    /// <paramref name="hasCut"/> says whether a device currently cuts off that node.
    /// </summary>
    public void RecordStorageChange(NodeId node, Predicate<FencingDevice> hasCut)
    {
        var hasStorage = !lab.Cluster.Fencing.Any(device => device.LeavesPower && hasCut(device));
        _withoutStorage = hasStorage ? _withoutStorage - node : _withoutStorage + node;
        foreach (var resource in lab.Cluster.Resources)
        foreach (var truth in (ReadOnlySpan<ResourceTruth>)[_resources[resource.Index], _promotions[resource.Index]])
        {
            if (PowerSupplies.IsPathCut(lab.Cluster, node, resource, hasCut)) truth.LostStorage(node, Now);
            else truth.GotStorage(node, Now);
        }
    }

    public bool IsUp(NodeId node) => lab.Nodes[node.Index].DaemonProcessId != 0;

    public bool IsWell(NodeId node) => IsUp(node) && !lab.Nodes[node.Index].IsPaused;

    public bool IsListening(NodeId node) => IsUp(node) && _statuses[node.Index] is not null;

    public bool OwesAnswers(NodeId node) => IsWell(node) && Quorate(node);

    /// <summary>
    /// Returns whether the node is or recently was paused, so that it may tell its clients too late that they have
    /// lost a lock or a lead.
    /// </summary>
    public bool MayRevokeLate(NodeId node)
    {
        if (lab.Nodes[node.Index].IsPaused) _seenPausedAt[node.Index] = Now;
        var ticksSincePaused = Now - _seenPausedAt[node.Index];
        return HolderExemptions.IsFrozenNode(Cluster, ticksSincePaused);
    }

    /// <summary>Returns which of the node's disks an incarnation used: 0 for the first, 1 for its successor.</summary>
    public int DiskOf(NodeId node, ulong incarnation) =>
        _firstIncarnations[node.Index].FindLastIndex(first => first <= incarnation);

    public int NewestLevelOf(NodeId node) => lab.Nodes[node.Index].RunningProgram.NewestLevel;

    public bool AreInContact(NodeId left, NodeId right) =>
        lab.Network.Cables.AreHealthy(left, right);

    public bool AreCutForGood(NodeId left, NodeId right) =>
        lab.Network.Cables[left, right].IsCutUntilRepaired || lab.Network.Cables[right, left].IsCutUntilRepaired;

    public NodeReport ReportOf(NodeId node) => IsUp(node) ? _reports[node.Index] : default;

    public View? ViewOf(NodeId node) => ReportOf(node).View;

    public StatusSection? StatusOf(NodeId node, string component) =>
        _statuses[node.Index]?.Sections.FirstOrDefault(section => section.Component == component);

    public bool Quorate(NodeId node) => ReportOf(node).IsQuorate;

    public bool Fenced(NodeId node) => Fencing.IsConfirmed(node);

    public int FenceAttempts(NodeId node) => Fencing.AttemptsOn(node);

    public OperatorIntent Intents { get; } = new(lab.Cluster);

    public bool IsStandby(NodeId node) => Intents.IsStandby(node);

    public bool MayBeStandby(NodeId node) => Intents.MayBeStandby(node);

    public bool IsBanned(int resource, NodeId node) => Intents.IsBanned(resource, node);

    public bool MayBeBanned(int resource, NodeId node) => Intents.MayBeBanned(resource, node);

    public bool IsWanted(int group) => Intents.ShouldRun(group);

    /// <summary>
    /// Returns null (unknown) once the resource has failed, because only the node knows whether it may still run.
    /// </summary>
    public bool? MayRun(int resource, NodeId node) => _wasBroken[resource] ? null : true;

    public bool MayBeStuck(int resource, NodeId node) => _wasBroken[resource];

    public NodeSet ActiveOn(int resource) => _resources[resource].ActiveOn;

    /// <summary>
    /// Returns the nodes on which a resource runs with other parameters than the configured ones, as shown by a state
    /// file with another name than the configured one.
    /// </summary>
    public NodeSet OutdatedOn(int resource) => ActiveOn(resource).Where(node =>
        LabAgents.FindStateFiles(lab[node], Cluster.Resources[resource])
            .Any(file => !file.EndsWith(lab.StateFileOf(resource), StringComparison.Ordinal)));

    /// <summary>Whether the scenario has deleted a group from the configuration.</summary>
    public bool HasDeletedResource { get; set; }

    /// <summary>
    /// Returns no nodes, because no report shows which nodes have applied a deletion. After a deletion, the check is
    /// noted as unjudged.
    /// </summary>
    public NodeSet OrphanedOn(int resource)
    {
        if (HasDeletedResource) this.RecordUnjudged("that a deleted resource has stopped");
        return NodeSet.Empty;
    }

    public NodeId? PreviousOwner(int resource) => _resources[resource].PreviousOwner;

    public bool TakeoverNow(int resource) => _resources[resource].TakeoverNow;

    /// <summary>Returns the sum of the fail counts that the nodes report for their own instances.</summary>
    public int FailCount(int resource)
    {
        var count = 0;
        var id = ResourceAliases.FindCurrentId(lab.Deployed, Cluster.Resources[resource].Id);
        foreach (var status in _statuses)
        {
            if (status is null) continue;
            foreach (var entry in status.Resources)
                if (entry.Id == id && entry.Node == status.Node)
                    count += entry.FailCount;
        }

        return count;
    }

    public bool StepDone(int step) => isStepDone(step);

    public TimeSpan? TroubledSince(NodeId node) => _troubledSince[node.Index];

    /// <summary>Records that a scenario has made a resource's agent fail, or has killed the resource.</summary>
    public void MarkBroken(int resource) => _wasBroken[resource] = true;

    public void RecordReport(NodeId node, NodeStatus status)
    {
        _statuses[node.Index] = status;
        _lastIncarnations[node.Index] = status.Incarnation;
        // A remote node is no member, and so has no view of its own.
        var view = RemoteNodes.Contains(node) ? null : status.View?.In(lab.Cluster);
        RecordReport(node, new NodeReport(view, status.Quorate, status.Stable));
    }

    public void RecordReport(NodeId node, NodeReport report)
    {
        _reports[node.Index] = report;
        if (report.View is { } installed)
            _newlyInstalledViews.Add(new InstalledView(node, lab.Nodes[node.Index].Incarnation, installed));
    }

    public void RecordFencing(FencingKind kind, NodeId by, NodeId target, PowerOutcome outcome) =>
        Fencing.Add(new FencingEntry(Now, kind, by, target, outcome));

    /// <summary>Records that a machine has been powered on or off. Losing power ends all its resources.</summary>
    public void RecordPower(NodeId node, bool isOn)
    {
        ClearReports(node);
        if (isOn)
        {
            RecordFencing(FencingKind.Restored, node, node, PowerOutcome.On);
            return;
        }

        MarkTroubled(node);
        foreach (var resource in (ReadOnlySpan<ResourceTruth>)[.. _resources, .. _promotions])
        {
            // The resource no longer runs on the node, and the node is known not to run it, so a start elsewhere is
            // safe.
            resource.Lost(node, Now);
            resource.Released(node);
        }
    }

    public void RecordDaemonEnded(NodeId node)
    {
        ClearReports(node);
        MarkTroubled(node);
    }

    public void RecordDiskReplaced(NodeId node) =>
        _firstIncarnations[node.Index].Add(_lastIncarnations[node.Index] + 1);

    public void MarkTroubled(NodeId node) => _troubledSince[node.Index] ??= lab.Loop.Now;

    public void MarkHealthy(NodeId node) => _troubledSince[node.Index] = null;

    /// <summary>Reads the log of agent actions and all state files. Returns true if anything has changed.</summary>
    public bool Check()
    {
        var changed = lab.Clients.DeliverAnswers() || _newlyInstalledViews.Count > 0;
        foreach (var entry in _actionLog.ReadNew())
        {
            ApplyAgentAction(entry);
            changed = true;
        }

        foreach (var resource in lab.Cluster.Resources)
        foreach (var node in lab.Nodes)
        {
            var files = LabAgents.FindStateFiles(node, resource);
            changed |= UpdateActive(_resources[resource.Index], node.Id, files.Length > 0);
            if (resource.IsPromotable)
                changed |= UpdateActive(_promotions[resource.Index], node.Id, files.Any(LabAgents.IsPromoted));
        }

        // A daemon that has started or ended is a change too.
        var nodesWithDaemon = NodeSet.Empty;
        foreach (var node in lab.Nodes)
            if (node.DaemonProcessId != 0)
                nodesWithDaemon += node.Id;
        changed |= nodesWithDaemon != _nodesWithDaemon;
        _nodesWithDaemon = nodesWithDaemon;
        return changed;
    }

    /// <summary>Clears the lists of new events, after all observers have seen them.</summary>
    public void Observed()
    {
        _newlyInstalledViews.Clear();
        lab.Clients.ClientEvents.Clear();
        foreach (var resource in _resources) resource.Observed();
        foreach (var promotion in _promotions) promotion.Observed();
    }

    /// <summary>
    /// Records whether a resource, or one of its roles, is active on a node. Returns true if that has changed.
    /// </summary>
    private bool UpdateActive(ResourceTruth truth, NodeId node, bool active)
    {
        if (active == truth.PresentOn.Contains(node)) return false;
        if (active) truth.Started(node, Now);
        else truth.Lost(node, Now);
        return true;
    }

    /// <summary>Whether all powered machines share one view whose coordinator has nothing left to do.</summary>
    private bool IsConverged()
    {
        var powered = NodeSet.Empty;
        foreach (var node in lab.Nodes)
            if (node.HasPower)
                powered += node.Id;
        if (powered.IsEmpty) return true;
        // A remote node has no view of its own, so take the common view from a node that is not remote.
        return this.HaveOneView(powered)
            && ViewOf((powered - RemoteNodes).Lowest) is { } view
            && ReportOf(view.Coordinator).IsIdle;
    }

    private void ClearReports(NodeId node)
    {
        _statuses[node.Index] = null;
        _reports[node.Index] = default;
    }

    /// <summary>Records the beginning or end of an agent's action in the state of its resource and its role.</summary>
    private void ApplyAgentAction(AgentActionEntry entry)
    {
        if (lab.Cluster.FindNode(entry.Node) is not { } node) return;
        foreach (var resource in lab.Cluster.Resources)
        {
            if (resource.Id != entry.Resource) continue;
            var instances = _resources[resource.Index];
            var promotions = _promotions[resource.Index];
            // The outcome is "begins" when the agent starts the action, and the agent's exit code when it has finished.
            switch (entry.Action, entry.Outcome)
            {
                case ("start" or "migrate_from", "begins"):
                    instances.StartBegins(node);
                    break;
                case ("promote", "begins"):
                    promotions.StartBegins(node);
                    break;
                case ("demote", "begins"):
                    promotions.MarkNotServing(node);
                    break;
                case ("stop", "begins"):
                    instances.MarkNotServing(node);
                    break;
                case ("demote", "0"):
                    promotions.Stopped(node, Now);
                    break;
                case ("stop", "0"):
                    promotions.Stopped(node, Now);
                    instances.Stopped(node, Now);
                    break;
                // A live migration. Debian's Dummy agent has nothing to move, so "migrate_to" just stops the resource
                // on the source node, and "migrate_from" starts it on the target.
                case ("migrate_to", "0"):
                    instances.Stopped(node, Now);
                    break;
                case ("migrate_from", "0"):
                    lab.Report(node, new ResourceChanged(resource.Index, ResourceChange.Arrive));
                    break;
                // Any action that has ended with an exit code other than 0.
                case (_, not ("0" or "begins")):
                    MarkBroken(resource.Index);
                    break;
            }
        }
    }
}
