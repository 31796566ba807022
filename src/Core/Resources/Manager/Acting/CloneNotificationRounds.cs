using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Sends the notifications of clones with <c>notify</c> (RA API 1.1). It works in rounds: notify the agents that some
/// instances are about to change, perform that action, and notify them again afterwards. Each resource has one round at
/// a time, for one kind of action. Rounds do not survive a view: the next coordinator starts from the reported state,
/// and notifies the agents again before it continues.
/// </summary>
/// <remarks>
/// A round passes through these steps:
/// 1. <see cref="TryPrepareAction"/> creates it for a planned action, and sends the "before" notifications.
/// 2. Once those have finished, the action may begin on the round's nodes (<c>HasBegun</c>).
/// 3. <see cref="Advance"/> finds that the actions have ended (<c>HasEnded</c>), and sends the "after" notifications.
/// 4. Once those have finished, the round is removed.
/// <para>
/// A "transition" is the whole planned change of a clone, such as a demotion followed by a promotion. Its phases are
/// its kinds of action, and each needs at least one round. Agents are sent the whole transition, so that they can
/// distinguish a switchover from a failover. PAF is the PostgreSQL Automatic Failover agent, which relies on all this.
/// </para>
/// </remarks>
internal sealed class CloneNotificationRounds(ManagerView view, MemberReports reports, PendingActionTracker actions)
{
    /// <summary>The highest fail count of an instance for whose restart a promotion still waits.</summary>
    private const int MaxAwaitedRestarts = 3;

    /// <summary>The states that show an action in progress, each with that action.</summary>
    private static readonly (ResourceState State, AgentAction Action)[] ActionsByState =
    [
        (ResourceState.Stopping, AgentAction.Stop), (ResourceState.Demoting, AgentAction.Demote),
        (ResourceState.Starting, AgentAction.Start), (ResourceState.Promoting, AgentAction.Promote),
    ];

    // By resource: the round in progress; null if there is none.
    private Round?[] _rounds = new Round?[view.Configuration.Resources.Count];

    // By resource: the nodes that were lost or restarted, and about which the agents have not been notified yet.
    private NodeSet[] _unannouncedLosses = new NodeSet[view.Configuration.Resources.Count];

    // The resources with notifications. Only these have rounds.
    private int[] _notifyingResources = FindNotifyingResources(view.Configuration);

    // By resource: its last transition, and the part of it that should remain once the latest round has completed.
    private readonly SortedDictionary<int, (CloneTransition Whole, CloneTransition Remainder)> _transitions = [];

    private View? _previousView;

    /// <summary>Discards the rounds of the previous view, and records the nodes that were lost or restarted.</summary>
    public void OnViewBegun(View newView)
    {
        Array.Clear(_rounds);
        _transitions.Clear();
        Invariant.That(_previousView is null || newView.Id.CompareTo(_previousView.Id) > 0);
        // In its first view, this node does not know which nodes were lost earlier, so it assumes that all were.
        var lostNodes = _previousView is null ? view.Configuration.AllNodes : NodeSet.Empty;
        foreach (var member in _previousView?.Members ?? [])
            if (!newView.Contains(member.Node) || newView.IncarnationOf(member.Node) != member.Incarnation)
                lostNodes += member.Node;
        for (var i = 0; i < _unannouncedLosses.Length; i++) _unannouncedLosses[i] |= lostNodes;
        _previousView = newView;
    }

    /// <summary>Resets the rounds after a configuration change. The lost nodes are carried over by id.</summary>
    /// <param name="previous">The previous configuration.</param>
    public void OnReconfigured(ClusterConfiguration previous)
    {
        Invariant.That(_unannouncedLosses.Length == previous.Resources.Count);
        var resources = view.Configuration.Resources;
        _unannouncedLosses = [.. resources.Select(each => GetPreviousLosses(each.Id))];
        for (var i = 0; i < _unannouncedLosses.Length; i++) _unannouncedLosses[i] &= view.Configuration.AllNodes;
        _transitions.Clear();
        _rounds = new Round?[resources.Count];
        _notifyingResources = FindNotifyingResources(view.Configuration);

        NodeSet GetPreviousLosses(string id)
        {
            var previousIndex = previous.FindResource(id);
            return previousIndex >= 0 ? _unannouncedLosses[previousIndex] : NodeSet.Empty;
        }
    }

    private static int[] FindNotifyingResources(ClusterConfiguration configuration) =>
        [.. configuration.Resources.Where(each => each.CloneOptions is { Notifies: true }).Select(each => each.Index)];

    /// <summary>
    /// Withdraws a request that this node's slow disk has held back (see
    /// <see cref="PendingActionTracker.TryWithdraw"/>). If it was a notification, all agents of the round are notified
    /// again.
    /// </summary>
    public bool TryWithdraw(RunAction request)
    {
        if (!actions.TryWithdraw(request)) return false;
        var resource = view.Configuration.FindResource(request.Resource);
        if (request.Action == AgentAction.Notify && _rounds[resource] is { } round)
            round.NodesToNotify = GetRecipients(resource, round);
        return true;
    }

    /// <summary>
    /// Begins or continues the round for a planned action. Returns true if the action may begin, because all agents
    /// have been notified of it or need no notification.
    /// </summary>
    public bool TryPrepareAction(in PlannedAction action, Plan plan, Effects effects)
    {
        var resource = action.Resource;
        if (view.Configuration.Resources[resource].CloneOptions is not { Notifies: true }) return true;
        var isNewRound = _rounds[resource] is null;
        if (isNewRound && (!IsIdle(resource) || MustWaitForStart(action, plan))) return false;
        // The subjects of a round are all nodes for which the plan has this action on this resource.
        var subjects = NodeSet.Empty;
        foreach (var each in plan.Actions)
            if (each.Resource == resource && each.Action == action.Action)
                subjects += each.Node;
        Invariant.That(subjects.Contains(action.Node));
        var round = _rounds[resource] ?? PlanRound(resource, action.Action, subjects, plan);
        _rounds[resource] = round;
        // The round may be an older one, for another action or other nodes. This action then waits for its end.
        if (!TryCompleteNotifications(resource, round, effects) || round.HasEnded) return false;
        var isPartOfRound = round.Action == action.Action && round.Subjects.Contains(action.Node);
        if (isPartOfRound) round.HasBegun = true;
        return isPartOfRound;
    }

    /// <summary>
    /// Returns the peer information that is sent with the action; null if the clone has no notifications. A starting
    /// replica learns from it where its primary is.
    /// </summary>
    public PeerNews? GetPeerUpdate(int resource) =>
        _rounds[resource] is { } round ? GetPeerUpdate(resource, round) : null;

    /// <summary>
    /// Advances the rounds: sends the notifications after finished actions, and ends the completed rounds.
    /// </summary>
    public void Advance(Plan plan, Effects effects)
    {
        var planned = plan.Actions;
        foreach (var resource in _notifyingResources)
        {
            if (_rounds[resource] is null)
            {
                NotifyOfLostInstances(resource, plan.NotKnownOff, effects);
                _rounds[resource] ??= CreateRoundForRunningAction(resource);
            }

            if (_rounds[resource] is not { } round || !TryCompleteNotifications(resource, round, effects)) continue;
            // A round is abandoned if its action has left the plan before it began. But the plan also omits an action
            // that merely waits, for example for the notifications of a related clone. That round is kept, or the two
            // clones would cancel each other's rounds forever (scenario two-related-clones-are-notified-at-once).
            var isAbandoned =
                !round.HasBegun && !IsPlanned(resource, round, planned) && !IsActionDelayed(resource, plan);
            if (round.HasEnded || isAbandoned)
            {
                _rounds[resource] = null;
            }
            else if (round.HasBegun && !IsPlanned(resource, round, planned) && IsIdle(resource))
            {
                // The round's actions have ended, so send the "after" notifications.
                round.HasEnded = true;
                round.NodesToNotify = GetActiveNodes(resource);
                if (TryCompleteNotifications(resource, round, effects)) _rounds[resource] = null;
            }
        }

        Invariant.That(_rounds.Length == view.Configuration.Resources.Count);
    }

    /// <summary>Whether the resource's steps wait for an action outside the schedule, such as a notification.</summary>
    private static bool IsActionDelayed(int resource, Plan plan) =>
        plan.Executor?.WaitsForUnscheduledAction(resource) == true;

    /// <summary>
    /// Whether the action is a promotion that must wait for the planned start of another instance. There are two
    /// reasons to wait. PAF elects among the running instances, and the one that is about to start may have the newest
    /// data. And if that instance is a failed primary that returns with the best score, it would take the role back, so
    /// its users would move twice (scenario a-primary-that-restarts-is-not-replaced-for-a-moment).
    /// </summary>
    private bool MustWaitForStart(PlannedAction action, Plan plan) => action.Action == AgentAction.Promote
        && plan.Actions.Exists(each => each.Resource == action.Resource && each.Action == AgentAction.Start
            && IsStartWorthAwaiting(reports.Table[each.Node, each.Resource]));

    /// <summary>
    /// An instance that keeps failing, or whose last failure was a start, is not awaited: it might restart forever.
    /// </summary>
    private static bool IsStartWorthAwaiting(ResourceStatus status) =>
        status is { FailCount: 0 } or { FailCount: <= MaxAwaitedRestarts, Failed.Action: not AgentAction.Start };

    /// <summary>
    /// Creates the next round. It continues the previous transition if the new schedule contains exactly what remains
    /// of it.
    /// </summary>
    private Round PlanRound(int resource, AgentAction action, NodeSet subjects, Plan plan)
    {
        // What the schedule still has to do. An instance that awaits its stop counts as active, even if it has failed.
        var remainingWork = new CloneTransition(
            Active: GetActiveNodes(resource) | GetPendingNodes(AgentAction.Stop),
            Promoted: GetPromotedNodes(resource),
            Demote: GetPendingNodes(AgentAction.Demote),
            Stop: GetPendingNodes(AgentAction.Stop),
            Start: GetPendingNodes(AgentAction.Start),
            Promote: GetPendingNodes(AgentAction.Promote));
        // If exactly the rest of the last transition remains, this round continues it. Otherwise a new one begins.
        var transition = remainingWork;
        if (_transitions.TryGetValue(resource, out var last) && last.Remainder == remainingWork)
            transition = last.Whole;
        _transitions[resource] = (transition, remainingWork.WithActionCompleted(action, subjects));
        // Agents assume that the phases run in a fixed order, so they treat every earlier phase as done. If this round
        // runs before steps of an earlier phase, such as a start before a pending stop, remove those steps from the
        // transition that the agents see. Drop the stored transition too, so that those steps later form a new one.
        foreach (var earlierPhase in CloneTransition.Phases.TakeWhile(phase => phase != action))
        {
            if (remainingWork.GetNodesFor(earlierPhase) is not { IsEmpty: false } pendingNodes) continue;
            // An instance that awaits its stop and is not running has failed. It was listed as active only because of
            // that stop, so remove it from the active instances too.
            var failed = earlierPhase == AgentAction.Stop ? pendingNodes - GetActiveNodes(resource) : NodeSet.Empty;
            transition =
                transition.WithoutAction(earlierPhase, pendingNodes) with { Active = transition.Active - failed };
            _transitions.Remove(resource);
        }

        var laterNodes = remainingWork.GetNodesFor(action) - subjects;
        var round = new Round(action, subjects) { Transition = transition, LaterNodes = laterNodes };
        round.NodesToNotify = GetRecipients(resource, round);
        return round;

        NodeSet GetPendingNodes(AgentAction step) => plan.Executor?.GetNodesAwaiting(step, resource) ?? NodeSet.Empty;
    }

    /// <summary>
    /// Notifies the agents that the instances on lost nodes have stopped, once those nodes are known off. An instance
    /// that still runs after its node's daemon restarted has not stopped.
    /// </summary>
    private void NotifyOfLostInstances(int resource, NodeSet notKnownOff, Effects effects)
    {
        // Wait until all members have reported, because only then is it known which instances run and need notifying.
        if (!reports.AreComplete) return;
        var table = reports.Table;
        // A node that is a member again has lost its instance only if it reports the instance as stopped.
        var membersThatMayRunIt = view.Members - table.In(resource, ResourceState.Stopped);
        _unannouncedLosses[resource] -= membersThatMayRunIt;
        var stoppedNodes = _unannouncedLosses[resource] - notKnownOff;
        if (stoppedNodes.IsEmpty || !IsIdle(resource)) return;
        _unannouncedLosses[resource] -= stoppedNodes;
        // The stop has already happened, so the round begins at its "after" notifications.
        var round = new Round(AgentAction.Stop, stoppedNodes)
        {
            HasBegun = true,
            HasEnded = true,
            NodesToNotify = GetActiveNodes(resource),
        };
        if (!TryCompleteNotifications(resource, round, effects)) _rounds[resource] = round;
        Invariant.That(_rounds[resource] is not null || GetActiveNodes(resource).IsEmpty);
    }

    /// <summary>
    /// Creates a round for an action that an earlier coordinator requested, or that a node began by itself, so that the
    /// other agents are notified when it ends.
    /// </summary>
    private Round? CreateRoundForRunningAction(int resource)
    {
        Invariant.That(_rounds[resource] is null);
        foreach (var (state, action) in ActionsByState)
            if ((reports.Table.In(resource, state) & view.Members) is { IsEmpty: false } nodes)
                return new Round(action, nodes) { HasBegun = true };
        return null;
    }

    private static bool IsPlanned(int resource, Round round, IReadOnlyList<PlannedAction> planned)
    {
        Invariant.That(!round.Subjects.IsEmpty);
        foreach (var each in planned)
            if (each.Resource == resource && each.Action == round.Action && round.Subjects.Contains(each.Node))
                return true;
        return false;
    }

    /// <summary>Whether no action is in progress for the resource, including those of an earlier coordinator.</summary>
    private bool IsIdle(int resource)
    {
        Invariant.That(view.IsCoordinator);
        foreach (var node in view.Members)
            if (actions.HasPendingAction(resource, node) || reports.Table[node, resource].State.IsChanging())
                return false;
        return true;
    }

    /// <summary>
    /// Sends the round's remaining notifications, as far as the action limits allow. Returns true once all are done.
    /// </summary>
    private bool TryCompleteNotifications(int resource, Round round, Effects effects)
    {
        Invariant.That(!round.HasEnded || round.HasBegun);
        round.NodesToNotify &= GetRecipients(resource, round);
        foreach (var node in round.NodesToNotify)
        {
            if (actions.HasPendingAction(resource, node)) continue;
            var update = GetPeerUpdate(resource, round);
            if (actions.TrySendAction(new PlannedAction(resource, node, AgentAction.Notify), effects, update))
                round.NodesToNotify -= node;
        }

        // While the round's own actions run, the resource is busy with them. Before and after, it is busy only with
        // notifications, which must finish first.
        var isActing = round is { HasBegun: true, HasEnded: false };
        return round.NodesToNotify.IsEmpty && (isActing || IsIdle(resource));
    }

    /// <summary>
    /// Builds the round's notification. In an "after" notification, agents assume that the action is done on every
    /// node for which the transition lists it. So the nodes that get the action only in a later round are omitted.
    /// </summary>
    private PeerNews GetPeerUpdate(int resource, Round round)
    {
        var isBeforeAction = !round.HasEnded;
        var activeNodes = GetActiveNodes(resource);
        var promotedNodes = GetPromotedNodes(resource);
        var transition =
            isBeforeAction ? round.Transition : round.Transition?.WithoutAction(round.Action, round.LaterNodes);
        return new PeerNews(isBeforeAction, round.Action, round.Subjects, activeNodes, promotedNodes, transition);
    }

    /// <summary>
    /// Returns the nodes to notify. A failed instance is notified before its own stop or demotion, because PAF can end
    /// a crashed instance only after that.
    /// </summary>
    private NodeSet GetRecipients(int resource, Round round) =>
        round is { Action: AgentAction.Stop or AgentAction.Demote, HasBegun: false }
            ? GetActiveNodes(resource) | (round.Subjects & reports.Table.In(resource, ResourceState.Failed))
            : GetActiveNodes(resource);

    private NodeSet GetPromotedNodes(int resource) => view.Members.Where(
        node => reports.Table[node, resource] is { State: ResourceState.Promoted } or { IsFailedPrimary: true });

    private NodeSet GetActiveNodes(int resource)
    {
        var table = reports.Table;
        return (table.In(resource, ResourceState.Started) | table.In(resource, ResourceState.Promoted)) & view.Members;
    }

    /// <summary>One action on some instances (the subjects), with the notifications before and after it.</summary>
    private sealed class Round(AgentAction action, NodeSet subjects)
    {
        public AgentAction Action => action;

        public NodeSet Subjects => subjects;

        /// <summary>The whole planned change; null if this coordinator did not plan the action.</summary>
        public CloneTransition? Transition { get; init; }

        /// <summary>The nodes on which the transition has the same action in a later round.</summary>
        public NodeSet LaterNodes { get; init; }

        /// <summary>The nodes whose agents have yet to be notified.</summary>
        public NodeSet NodesToNotify { get; set; }

        /// <summary>Whether one of the round's actions may have been requested.</summary>
        public bool HasBegun { get; set; }

        /// <summary>Whether all of the round's actions have ended.</summary>
        public bool HasEnded { get; set; }
    }
}
