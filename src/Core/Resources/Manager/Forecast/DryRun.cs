using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// Simulates one command in a running cluster with a <see cref="Forecast"/>, and records the resulting steps, for
/// previews and checks of commands. Invariant L9 checks that it matches what the command then does.
/// </summary>
internal sealed class DryRun : IForecastLog
{
    private readonly Forecast _forecast;
    private readonly bool _isQuorate;
    private readonly List<(int Resource, NodeId Node)> _leftRunning = [];

    // The members that leave cleanly, which affects the quorum differently from a failure.
    private NodeSet _leaving;

    /// <param name="supposed">The situation just after the command.</param>
    private DryRun(Situation before, Situation supposed, bool isQuorate = true)
    {
        Invariant.That(before.Quorate && before.Reported.Contains(before.Members));
        Before = before;
        _isQuorate = isQuorate;
        _leaving = before.Leaving;
        var start = Settle(supposed);
        var table = start.Table;
        // Only its node can find out whether a reload is enough for a change that has waited, so assume a restart.
        foreach (var group in Cluster.Groups)
        foreach (var index in group.Members.Select(member => member.Index))
        foreach (var node in start.Reloading(group, index))
            table.Set(node, index, table[node, index] with { Demands = OnFail.Restart, IsOutdated = false });
        // A group that becomes managed again on a node is probed there, and a dead instance is then found stopped.
        foreach (var group in Cluster.Groups.Where(each => start.IsManaged[each.Index]))
        {
            var unmanagedOn = before.IsManaged[group.Index] ? before.Maintenance : start.Members;
            foreach (var node in unmanagedOn - start.Maintenance)
            foreach (var index in group.Members.Select(member => member.Index))
                if (table[node, index]
                    is { State: ResourceState.Failed, Failed.ExitCode: AgentVerdict.NotRunning } dead)
                    table.Set(node, index, dead with { State = ResourceState.Stopped, IsFailedPrimary = false });
        }

        _forecast = new Forecast(start) { HasQuorum = HasQuorum };
    }

    public Situation Before { get; }

    public Situation After => _forecast.Now;

    /// <summary>The agent actions.</summary>
    public List<PlannedAction> Actions { get; } = [];

    /// <summary>The agent actions, together with what happens to nodes.</summary>
    public List<PreviewStep> Steps { get; } = [];

    /// <summary>The members that are fenced or reset, besides the one that the command names.</summary>
    public NodeSet Fenced { get; private set; }

    /// <summary>The members that end and leave resources running.</summary>
    public NodeSet Detached { get; private set; }

    public bool KeepsQuorum => HasQuorum(After.Members);

    /// <summary>The members that leave before their watchdogs would reset them, and start again.</summary>
    public NodeSet Restarted { get; private set; }

    /// <summary>The managed instances that could not be stopped on a member which is not fenced for it.</summary>
    public IEnumerable<(string Id, NodeId Node)> Stuck =>
        from each in Cluster.Groups
        where Before.IsManaged[each.Index] && !Cluster.Properties.MaintenanceMode
        from member in each.Members
        let nodes = Before.Table.In(member.Index, ResourceState.StopFailed) & Before.Members
        from node in (nodes - Before.Maintenance - Fenced).Select(one => one)
        select (member.Id, node);

    /// <summary>
    /// The instances that keep running without a daemon, including those on nodes that detached earlier.
    /// </summary>
    public IEnumerable<PreviewStep> LeftRunning =>
        from resource in Cluster.Resources
        from node in Cluster.AllNodes.Select(one => one)
        where _leftRunning.Contains((resource.Index, node))
            || (!Before.Members.Contains(node) && Before.Detached.IsActiveOn(node, resource.Id))
        select new PreviewStep(PreviewStep.LeaveRunning, resource.Id, Cluster.NameOf(node));

    private ClusterConfiguration Cluster => Before.Configuration;

    /// <summary>Simulates what the cluster does from this situation on, without any command.</summary>
    public static DryRun Of(Situation now, bool isQuorate = true) => new DryRun(now, now, isQuorate).Play();

    /// <summary>Simulates an operator's command.</summary>
    /// <param name="subjects">
    /// The groups or resources that the command is about; one empty id for a command about a node.
    /// </param>
    public static DryRun OfCommand(
        Situation now, OperatorState decisions, OperatorAction action, NodeId node, IReadOnlyList<string> subjects)
    {
        var kind = OperatorActionKind.Of(action);
        var next = Settle(now);
        var draining = now.Standby - decisions.Emptied;
        foreach (var subject in subjects)
        {
            decisions = kind.Change?.Invoke(decisions, node, subject) ?? decisions;
            next = Foresight.After(kind, subject, next);
        }

        var supposed = Foresight.Under(decisions, next) with { Standby = decisions.Emptied | draining };
        var run = new DryRun(now, supposed);
        if (action == OperatorAction.Leave) run.Leave(node);
        if (action == OperatorAction.Reload)
            run.Steps.AddRange(
                from id in subjects
                from each in run.After.Table.RunningOn(now.Configuration.FindResource(id)).Select(run.Cluster.NameOf)
                select new PreviewStep(kind.Word, id, each));
        run.Play().AddStepsAfterShutdownLocks();
        return run;
    }

    /// <summary>Simulates the leave of all members at once. See <see cref="StopCluster"/>.</summary>
    public static DryRun OfClusterStop(Situation now)
    {
        var quorate = now with { Quorate = true };
        var run = new DryRun(quorate, quorate with { IsShuttingDown = true }, now.Quorate) { _leaving = now.Members };
        run._forecast.Leave(now.Members);
        return run.Play();
    }

    /// <summary>Simulates a change of a ticket's state.</summary>
    /// <param name="state">Null if the ticket is revoked.</param>
    public static DryRun OfTicket(Situation now, string ticket, TicketState? state)
    {
        Invariant.That(state is null || state.Id == ticket);
        var others = now.Tickets.Where(each => each.Id != ticket);
        return new DryRun(now, now with { Tickets = state is null ? [.. others] : [.. others, state] }).Play();
    }

    /// <summary>Simulates what follows once the node is known to be off.</summary>
    public static DryRun OfFencing(Situation now, NodeId node)
    {
        var run = new DryRun(now, now with { KnownOff = now.KnownOff + node });
        run._forecast.Lose(NodeSet.Of(node));
        return run.Play();
    }

    void IForecastLog.OnPlacing(in Situation now)
    {
    }

    void IForecastLog.NotifyOfLost(in Situation now, NodeSet notKnownOff)
    {
    }

    void IForecastLog.Add(PlannedAction action, string reason)
    {
        if (action.Action != AgentAction.Monitor) Add(action);
    }

    void IForecastLog.Add(Situation now, Plan plan) => plan.Actions.ForEach(Add);

    void IForecastLog.Fence(NodeSet nodes, Func<NodeId, string> reason)
    {
        Fenced |= nodes & Before.Members;
        Add(PreviewStep.Fence, nodes);
    }

    void IForecastLog.Shutdown(NodeSet nodes)
    {
        Add(PreviewStep.StopNode, nodes - Restarted);
        Add(PreviewStep.RestartNode, nodes & Restarted);
    }

    /// <summary>Returns a copy with its own table, in which all actions in progress have succeeded.</summary>
    private static Situation Settle(in Situation now) => now with
    {
        Table = Foresight.Settled(now), Pending = new PendingAction?[now.Pending.Count], Condemned = NodeSet.Empty,
    };

    /// <summary>
    /// Whether these members have quorum. An unchanged view keeps its quorum, even if its witness has failed since.
    /// </summary>
    private bool HasQuorum(NodeSet members)
    {
        var gone = (Before.Members & Cluster.MemberNodes) - members;
        if (!_isQuorate) return false;
        if (gone.IsEmpty) return true;
        return _leaving.Contains(gone)
            ? Before.Quorum.WouldWinAfterLeave(Cluster, members & Cluster.MemberNodes)
            : Before.Quorum.WouldWin(Cluster, members);
    }

    /// <summary>
    /// Returns the nodes whose watchdog resets them without quorum. Poison-pill nodes are not among them.
    /// </summary>
    private NodeSet WithWatchdogs(NodeSet nodes) =>
        nodes.Where(node => Cluster.WatchdogOf(node) is { IsPoisonPill: false });

    /// <summary>
    /// Simulates a node's leave. If that ends the quorum, the nodes with watchdogs restart (see
    /// <see cref="QuorumEnding"/>).
    /// </summary>
    private void Leave(NodeId node)
    {
        _leaving += node;
        var staying = After.Members - _leaving;
        if (!HasQuorum(staying)) Restarted = WithWatchdogs(staying);
        _forecast.Leave(Restarted + node);
    }

    /// <summary>
    /// Runs the forecast to its end: watchdog resets, resource actions, the leaves of locked nodes, and detaches.
    /// </summary>
    private DryRun Play()
    {
        if (!KeepsQuorum && WithWatchdogs(After.Members - After.Leaving) is { IsEmpty: false } reset)
        {
            Fenced |= reset;
            Add(PreviewStep.ResetNode, reset);
            _forecast.Lose(reset);
        }

        Rest();
        // A locked node leaves once it runs nothing, unless the quorum needs it.
        var lockedNodes = Cluster.Properties.MaintenanceMode ? NodeSet.Empty : After.Locked - After.Maintenance;
        foreach (var node in lockedNodes)
        {
            if (!After.Members.Contains(node) || GroupsOn(node).Any() || !HasQuorum(After.Members - node)) continue;
            _forecast.Leave(NodeSet.Of(node));
            Rest();
        }

        // Without quorum no coordinator grants a leave. The node stops by itself once it runs nothing.
        if (After.Leaving.Where(node => !GroupsOn(node).Any()) is { IsEmpty: false } empty && !_isQuorate)
        {
            Add(PreviewStep.StopNode, empty);
            _forecast.Lose(empty);
        }

        // A leaving node detaches if the cluster may stop none of the resources that it still runs.
        Detached = After.Leaving.Where(node => Cluster.Properties.MaintenanceMode || After.Maintenance.Contains(node)
            || GroupsOn(node).All(group => !After.IsManaged[group.Index]));
        if (Detached.IsEmpty) return this;
        Add(PreviewStep.DetachNode, Detached);
        foreach (var resource in Cluster.Resources)
        foreach (var node in Detached - After.Table.In(resource.Index, ResourceState.Stopped))
            _leftRunning.Add((resource.Index, node));
        _forecast.Lose(Detached);
        // With quorum nothing follows: the others neither fence a detached node nor recover from it.
        if (!KeepsQuorum) Rest();
        return this;
    }

    /// <summary>Adds what follows when the locks of the nodes that leave with this command have expired.</summary>
    private void AddStepsAfterShutdownLocks()
    {
        if (Cluster.Properties.ShutdownLockLimit == TimeSpan.Zero || !KeepsQuorum) return;
        var gone = Before.Members - After.Members;
        PlacementLock[] lasting = [.. After.Locks.Where(each => each.Node is not { } node || !gone.Contains(node))];
        if (lasting.Length == After.Locks.Count) return;
        var later = new DryRun(After, After with { Locks = lasting });
        later.Rest();
        Steps.AddRange(later.Steps.Select(step => step with { Action = PreviewStep.Later + step.Action }));
    }

    private IEnumerable<ResourceGroup> GroupsOn(NodeId node) => Cluster.Groups.Where(
        group => group.Members.Any(each => After.Table[node, each.Index].State != ResourceState.Stopped));

    /// <summary>
    /// Runs all rounds of the forecast, which reports its steps to this object. The rounds are lazy, so they must be
    /// enumerated.
    /// </summary>
    private void Rest() => _ = _forecast.Rounds(steps: this).Last();

    private void Add(PlannedAction action)
    {
        if (action.Action == AgentAction.Expect) return;
        Actions.Add(action);
        Steps.Add(PreviewStep.Of(action, Cluster));
    }

    private void Add(string action, NodeSet nodes) =>
        Steps.AddRange(nodes.Select(node => new PreviewStep(action, Resource: "", Cluster.NameOf(node))));
}
