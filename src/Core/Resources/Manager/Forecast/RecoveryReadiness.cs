using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Tracks the preconditions of a recovery that the planner takes for granted: fence devices that work, and members that
/// accept a start. The survival forecast uses them. Members report only after a client has asked for that forecast, so
/// a cluster that is not monitored sends nothing.
/// </summary>
internal sealed class RecoveryReadiness(ManagerView view)
{
    // The results of the fence device checks, by device id.
    // - Failed: the members whose last check failed.
    // - Unproven: the nodes that are not trusted to use the device. A new failure makes all nodes unproven. A node is
    //   trusted again when it passes a check, and all nodes are trusted again when Failed becomes empty.
    private readonly SortedDictionary<string, (NodeSet Failed, NodeSet Unproven)> _devices =
        new(StringComparer.Ordinal);

    // This node's readiness. Its View is the view in which the coordinator last asked for it.
    private ReadinessReport _ownReport = new(ViewId.None, LacksLease: false, LacksStorage: false);

    // The nodes that the last cluster recovery declared lost, and that have not been members since this node started.
    private NodeSet _declaredLost;

    // Whether this node lacks the lease that keeps its watchdog fed.
    private bool _lacksLease;

    // Whether this node's self-fencing is not ready, which is reported like a missing lease.
    private bool _isSelfFencingUnready;

    // On the coordinator: the members that have reported in the view, and when to ask the others again.
    private (ViewId View, NodeSet Reported, Instant AskAgainAt) _reportCollection;

    /// <summary>A counter that grows with each change, so that a forecast can detect that it is outdated.</summary>
    public long Version { get; private set; }

    /// <summary>The members that lack a watchdog lease, and so refuse every start.</summary>
    public NodeSet WithoutLease { get; private set; }

    /// <summary>The members whose storage access is not open, and so refuse resources that need unfencing.</summary>
    public NodeSet WithoutStorage { get; private set; }

    /// <summary>The members that reach the witness, and would be refused its vote.</summary>
    public NodeSet WithoutVote { get; private set; }

    /// <summary>
    /// The nodes that a cluster recovery has declared lost, and that are not known to be back. A cluster recovery is an
    /// operator's command after a permanent loss of quorum, and not the recovery of a resource.
    /// </summary>
    /// <remarks>
    /// The forecast must not advise starting these nodes: with their old data they would stand down, or form a second
    /// cluster. A cluster recovery removes their votes, so a node that has votes again counts as back. In a two-node
    /// cluster the lost node keeps its vote, so there the votes prove nothing.
    /// </remarks>
    public NodeSet DeclaredLost => (_declaredLost & view.Configuration.MemberNodes)
        .Where(node => PairRules.RecoveryKeepsVotes(view.Configuration) || HasNoVotes(node));

    private bool HasNoVotes(NodeId node) => view.Configuration.Nodes[node.Index].Votes == 0;

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case Started started:
                _declaredLost = started.Generation?.Lost ?? NodeSet.Empty;
                break;
            case QuorumDecided:
                _declaredLost -= view.Members;
                break;
            case VoteOutlookChanged outlook:
                UpdateOwnReport(_ownReport with { LacksVote = outlook.IsRefused }, effects);
                break;
            case DeviceCheckEnded check:
                OnDeviceChecked(check);
                break;
            case LeaseChanged lease:
                OnLeaseChanged(lease, effects);
                break;
            case SelfFencingChanged fencing:
                OnSelfFencingChanged(fencing, effects);
                break;
            case StorageChanged storage:
                UpdateOwnReport(_ownReport with { LacksStorage = storage.Access != StorageAccess.Open }, effects);
                break;
            case ReadinessWanted wanted when view.IsFromCoordinator(input.From, wanted.View):
                UpdateOwnReport(_ownReport with { View = wanted.View }, effects);
                break;
            case ReadinessReport report when view.IsReportToThisHead(input.From, report.View):
                OnReport(input.From, report);
                break;
        }
    }

    private void OnLeaseChanged(LeaseChanged lease, Effects effects)
    {
        _lacksLease = !lease.IsHeld;
        UpdateOwnReport(_ownReport with { LacksLease = _lacksLease || _isSelfFencingUnready }, effects);
    }

    private void OnSelfFencingChanged(SelfFencingChanged fencing, Effects effects)
    {
        _isSelfFencingUnready = !fencing.IsReady;
        UpdateOwnReport(_ownReport with { LacksLease = _lacksLease || _isSelfFencingUnready }, effects);
    }

    /// <summary>
    /// Returns true if all members have reported in this view. Otherwise asks the missing ones, at most once per token
    /// timeout.
    /// </summary>
    public bool TryCollectReports(Instant now, Effects effects)
    {
        if (_reportCollection.View != view.Id) _reportCollection = (view.Id, NodeSet.Empty, now);
        var missing = view.Members - _reportCollection.Reported;
        if (missing.IsEmpty) return true;
        if (now < _reportCollection.AskAgainAt) return false;
        _reportCollection.AskAgainAt = now + view.Configuration.Timing.Token;
        effects.Send(missing, new ReadinessWanted(view.Id));
        return false;
    }

    /// <summary>Forgets the check results of the fence devices that are no longer configured.</summary>
    public void OnReconfigured()
    {
        foreach (var id in _devices.Keys.Except(view.Configuration.Fencing.Select(each => each.Id)).ToList())
            _devices.Remove(id);
    }

    /// <summary>Whether the node would refuse that step, as <see cref="LocalResources.MayStart"/> does.</summary>
    public bool WouldRefuse(PlannedAction step)
    {
        if (!step.Action.MayActivate()) return false;
        if (WithoutLease.Contains(step.Node)) return true;
        return WithoutStorage.Contains(step.Node) && view.Configuration.Resources[step.Resource].RequiresUnfencing;
    }

    /// <summary>Returns the given nodes that can use the device, as far as its checks show.</summary>
    public NodeSet SelectDeviceUsers(FencingDevice device, NodeSet nodes) =>
        nodes - _devices.GetValueOrDefault(device.Id).Unproven;

    /// <summary>
    /// Returns the target's fencing levels that would make a dead target harmless, and that some other member can
    /// execute.
    /// </summary>
    public IEnumerable<FencingLevel> GetWorkingLevels(NodeId target, NodeSet members) =>
        from level in view.Configuration.LevelsOf(target)
        let executors = (members & view.Configuration.MemberNodes) - target
        where IsSufficientForDeadNode(level) && CanAnyNodeUseAllDevices(level, executors)
        select level;

    /// <summary>Whether fencing by this level makes a dead node harmless.</summary>
    private bool IsSufficientForDeadNode(FencingLevel level)
    {
        var reliesOnUnarmedWatchdog = view.Configuration.WhyNoReset(level) is not null;
        if (reliesOnUnarmedWatchdog) return false;
        // A kdump device waits for the node's crash dump, which a dead node never sends.
        if (level.Devices.Any(device => device.IsKdump)) return false;
        var leavesResourceHarmful = AgentScopes.ExplainInsufficientLevel(view.Configuration, level) is not null;
        return !leavesResourceHarmful;
    }

    private bool CanAnyNodeUseAllDevices(FencingLevel level, NodeSet nodes)
    {
        var users = nodes;
        foreach (var device in level.Devices) users = SelectDeviceUsers(device, users);
        return !users.IsEmpty;
    }

    /// <summary>
    /// Whether no member has checked the device yet. Only a shared device is checked; a node's own watchdog is not.
    /// </summary>
    public bool IsAwaitingFirstCheck(FencingDevice device) => device.IsShared && !_devices.ContainsKey(device.Id);

    private void OnReport(NodeId from, ReadinessReport report)
    {
        _reportCollection.Reported += from;
        WithoutLease = report.LacksLease ? WithoutLease + from : WithoutLease - from;
        WithoutStorage = report.LacksStorage ? WithoutStorage + from : WithoutStorage - from;
        WithoutVote = report.LacksVote ? WithoutVote + from : WithoutVote - from;
        Version++;
    }

    /// <summary>
    /// Records a device check. When a member's check begins to fail, no node is trusted with the device any more. The
    /// reason is that members check in turn: after a device has died, the last check of most members would still be a
    /// success for many minutes.
    /// </summary>
    private void OnDeviceChecked(DeviceCheckEnded check)
    {
        var isKnown = _devices.TryGetValue(check.Device, out var previous);
        var failed = check.Works ? previous.Failed - check.By : previous.Failed + check.By;
        var isNewFailure = !check.Works && failed != previous.Failed;
        NodeSet unproven;
        if (failed.IsEmpty) unproven = NodeSet.Empty;
        else if (check.Works) unproven = previous.Unproven - check.By;
        else if (isNewFailure) unproven = NodeSet.FirstNodes(NodeSet.Capacity); // Every possible node.
        else unproven = previous.Unproven;
        _devices[check.Device] = (failed, unproven);
        if (!isKnown || unproven != previous.Unproven) Version++;
    }

    /// <summary>Stores this node's report, and sends it if the coordinator has asked for it in this view.</summary>
    private void UpdateOwnReport(ReadinessReport report, Effects effects)
    {
        _ownReport = report;
        // Older protocol levels have no LacksVote field.
        if (view.Current is { Level: < FeatureLevel.MemberWarnings }) report = report with { LacksVote = false };
        if (report.View == view.Current?.Id) effects.Send(view.Coordinator, report);
    }
}
