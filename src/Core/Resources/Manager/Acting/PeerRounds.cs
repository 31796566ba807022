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
internal sealed class PeerRounds(ManagerView view, MemberReports reports, OrderedActions actions)
{
    /// <summary>The highest fail count of an instance for whose restart a promotion still waits.</summary>
    private const int AwaitedRestarts = 3;

    /// <summary>The states that show an action in progress, each with that action.</summary>
    private static readonly (ResourceState State, AgentAction Action)[] Changes =
    [
        (ResourceState.Stopping, AgentAction.Stop), (ResourceState.Demoting, AgentAction.Demote),
        (ResourceState.Starting, AgentAction.Start), (ResourceState.Promoting, AgentAction.Promote),
    ];

    private Round?[] _rounds = new Round?[view.Configuration.Resources.Count];

    // By resource: the nodes that were lost or restarted, and about which the agents have not been notified yet.
    private NodeSet[] _lost = new NodeSet[view.Configuration.Resources.Count];

    // The resources with notifications. Only these have rounds.
    private int[] _notifying = NotifyingIn(view.Configuration);

    // By resource: its last transition, and what should remain of it after the last round.
    private readonly SortedDictionary<int, (CloneTransition Whole, CloneTransition Remainder)> _transitions = [];

    private View? _last;

    /// <summary>Discards the rounds of the previous view, and records the nodes that were lost or restarted.</summary>
    public void Begin(View begun)
    {
        Array.Clear(_rounds);
        _transitions.Clear();
        Invariant.That(_last is null || begun.Id.CompareTo(_last.Id) > 0);
        // A node that has just started does not know which nodes were lost meanwhile.
        var gone = _last is null ? view.Configuration.AllNodes : NodeSet.Empty;
        foreach (var member in _last?.Members ?? [])
            if (!begun.Contains(member.Node) || begun.IncarnationOf(member.Node) != member.Incarnation)
                gone += member.Node;
        for (var i = 0; i < _lost.Length; i++) _lost[i] |= gone;
        _last = begun;
    }

    /// <summary>Resets the rounds after a configuration change. The lost nodes are carried over by id.</summary>
    /// <param name="previous">The previous configuration.</param>
    public void OnReconfigured(ClusterConfiguration previous)
    {
        Invariant.That(_lost.Length == previous.Resources.Count);
        var resources = view.Configuration.Resources;
        _lost = [.. resources.Select(each => previous.FindResource(each.Id) is >= 0 and var i ? _lost[i] : default)];
        for (var i = 0; i < _lost.Length; i++) _lost[i] &= view.Configuration.AllNodes;
        _transitions.Clear();
        _rounds = new Round?[resources.Count];
        _notifying = NotifyingIn(view.Configuration);
    }

    private static int[] NotifyingIn(ClusterConfiguration configuration) =>
        [.. configuration.Resources.Where(each => each.CloneOptions is { Notifies: true }).Select(each => each.Index)];

    /// <summary>
    /// Withdraws a held request (see <see cref="OrderedActions.Withdraw"/>). If it was a notification, all agents of
    /// the round are notified again.
    /// </summary>
    public bool Withdraw(RunAction order)
    {
        if (!actions.Withdraw(order)) return false;
        var resource = view.Configuration.FindResource(order.Resource);
        if (order.Action == AgentAction.Notify && _rounds[resource] is { } round)
            round.ToNotify = Recipients(resource, round);
        return true;
    }

    /// <summary>
    /// Begins or continues the round for a planned action. Returns true if the action may begin, because all agents
    /// have been notified of it or need no notification.
    /// </summary>
    public bool MayBegin(in PlannedAction action, Plan plan, Effects effects)
    {
        var resource = action.Resource;
        if (view.Configuration.Resources[resource].CloneOptions is not { Notifies: true }) return true;
        if (_rounds[resource] is null && (!IsQuiet(resource) || YieldsToStart(action, plan))) return false;
        var subjects = NodeSet.Empty;
        foreach (var each in plan.Actions)
            if (each.Resource == resource && each.Action == action.Action)
                subjects += each.Node;
        Invariant.That(subjects.Contains(action.Node));
        var round = _rounds[resource] ?? PlanRound(resource, action.Action, subjects, plan);
        _rounds[resource] = round;
        if (!NotifyRemaining(resource, round, effects) || round.IsAfter) return false;
        var isMeant = round.Action == action.Action && round.Subjects.Contains(action.Node);
        if (isMeant) round.HasBegun = true;
        return isMeant;
    }

    /// <summary>
    /// Returns the peer information that is sent with the action; null if the clone has no notifications. A starting
    /// replica learns from it where its primary is.
    /// </summary>
    public PeerNews? UpdateOf(int resource) => _rounds[resource] is { } round ? UpdateOf(resource, round) : null;

    /// <summary>
    /// Advances the rounds: sends the notifications after finished actions, and ends the completed rounds.
    /// </summary>
    public void Advance(Plan plan, Effects effects)
    {
        var planned = plan.Actions;
        foreach (var i in _notifying)
        {
            if (_rounds[i] is null)
            {
                ReportLost(i, plan.NotKnownOff, effects);
                _rounds[i] ??= FindBegun(i);
            }

            if (_rounds[i] is not { } round || !NotifyRemaining(i, round, effects)) continue;
            // Keep the round of a held action, or two related clones would cancel each other's rounds forever
            // (two-related-clones-are-notified-at-once).
            var isGivenUp = !round.HasBegun && !IsPlanned(i, round, planned) && plan.Scheduled?.IsHeld(i) != true;
            if (round.IsAfter || isGivenUp)
            {
                _rounds[i] = null;
            }
            else if (round.HasBegun && !IsPlanned(i, round, planned) && IsQuiet(i))
            {
                round.IsAfter = true;
                round.ToNotify = Active(i);
                if (NotifyRemaining(i, round, effects)) _rounds[i] = null;
            }
        }

        Invariant.That(_rounds.Length == view.Configuration.Resources.Count);
    }

    /// <summary>
    /// Whether a promotion waits for a planned start. PAF elects among the running instances, and one that can still
    /// start may have the newest data. A failed primary that returns with the best score would take the role back, and
    /// its users would move twice (a-primary-that-restarts-is-not-replaced-for-a-moment). An instance that keeps
    /// failing is not awaited, because it might restart forever.
    /// </summary>
    private bool YieldsToStart(PlannedAction action, Plan plan) => action.Action == AgentAction.Promote
        && plan.Actions.Exists(each => each.Resource == action.Resource && each.Action == AgentAction.Start
            && IsStartWorthAwaiting(reports.Table[each.Node, each.Resource]));

    private static bool IsStartWorthAwaiting(ResourceStatus status) =>
        status is { FailCount: 0 } or { FailCount: <= AwaitedRestarts, Failed.Action: not AgentAction.Start };

    /// <summary>
    /// Creates the next round. It continues the previous transition if the new schedule contains exactly what remains
    /// of it.
    /// </summary>
    private Round PlanRound(int resource, AgentAction action, NodeSet subjects, Plan plan)
    {
        var ahead = new CloneTransition(
            Active(resource) | Open(AgentAction.Stop), Promoted(resource), Open(AgentAction.Demote),
            Open(AgentAction.Stop), Open(AgentAction.Start), Open(AgentAction.Promote));
        var whole = _transitions.TryGetValue(resource, out var last) && last.Remainder == ahead ? last.Whole : ahead;
        _transitions[resource] = (whole, ahead.After(action, subjects));
        // Agents treat the lists of earlier phases as done, so steps that this round overtakes move to a new
        // transition.
        foreach (var earlier in CloneTransition.Phases.TakeWhile(phase => phase != action))
        {
            if (ahead.NodesOf(earlier) is not { IsEmpty: false } open) continue;
            var failed = earlier == AgentAction.Stop ? open - Active(resource) : NodeSet.Empty;
            whole = whole.Without(earlier, open) with { Active = whole.Active - failed };
            _transitions.Remove(resource);
        }

        var round = new Round(action, subjects) { Transition = whole, Later = ahead.NodesOf(action) - subjects };
        round.ToNotify = Recipients(resource, round);
        return round;

        NodeSet Open(AgentAction step) => plan.Scheduled?.NodesAwaiting(step, resource) ?? NodeSet.Empty;
    }

    /// <summary>
    /// Notifies the agents that the instances on lost nodes have stopped, once those nodes are known off. An instance
    /// that still runs after its node's daemon restarted has not stopped.
    /// </summary>
    private void ReportLost(int resource, NodeSet notKnownOff, Effects effects)
    {
        // Until all members have reported, no instance is known to run (LostInstanceTests).
        if (!reports.AreComplete) return;
        var table = reports.Table;
        _lost[resource] -= view.Members - table.In(resource, ResourceState.Stopped);
        var ended = _lost[resource] - notKnownOff;
        if (ended.IsEmpty || !IsQuiet(resource)) return;
        _lost[resource] -= ended;
        var round = new Round(AgentAction.Stop, ended) { HasBegun = true, IsAfter = true, ToNotify = Active(resource) };
        if (!NotifyRemaining(resource, round, effects)) _rounds[resource] = round;
        Invariant.That(_rounds[resource] is not null || Active(resource).IsEmpty);
    }

    /// <summary>
    /// Creates a round for an action that an earlier coordinator requested, or that a node began by itself, so that the
    /// other agents are notified when it ends.
    /// </summary>
    private Round? FindBegun(int resource)
    {
        Invariant.That(_rounds[resource] is null);
        foreach (var (state, action) in Changes)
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
    private bool IsQuiet(int resource)
    {
        Invariant.That(view.IsCoordinator);
        foreach (var node in view.Members)
            if (actions.HasOn(resource, node) || reports.Table[node, resource].State.IsChanging())
                return false;
        return true;
    }

    /// <summary>
    /// Sends the round's remaining notifications, as far as the action limits allow. Returns true once all are done.
    /// </summary>
    private bool NotifyRemaining(int resource, Round round, Effects effects)
    {
        Invariant.That(!round.IsAfter || round.HasBegun);
        round.ToNotify &= Recipients(resource, round);
        foreach (var node in round.ToNotify)
        {
            if (actions.HasOn(resource, node)) continue;
            var update = UpdateOf(resource, round);
            if (actions.TryOrder(new PlannedAction(resource, node, AgentAction.Notify), effects, update))
                round.ToNotify -= node;
        }

        var isActing = round is { HasBegun: true, IsAfter: false };
        return round.ToNotify.IsEmpty && (isActing || IsQuiet(resource));
    }

    /// <summary>
    /// Builds the round's notification. After an action, agents treat its whole list as done, so the nodes of later
    /// rounds are omitted.
    /// </summary>
    private PeerNews UpdateOf(int resource, Round round) => new(
        !round.IsAfter, round.Action, round.Subjects, Active(resource), Promoted(resource),
        round.IsAfter ? round.Transition?.Without(round.Action, round.Later) : round.Transition);

    /// <summary>
    /// Returns the nodes to notify. A failed instance is notified before its own stop or demotion, because PAF can end
    /// a crashed instance only after that.
    /// </summary>
    private NodeSet Recipients(int resource, Round round) =>
        round is { Action: AgentAction.Stop or AgentAction.Demote, HasBegun: false }
            ? Active(resource) | (round.Subjects & reports.Table.In(resource, ResourceState.Failed))
            : Active(resource);

    private NodeSet Promoted(int resource) => view.Members.Where(
        node => reports.Table[node, resource] is { State: ResourceState.Promoted } or { IsFailedPrimary: true });

    private NodeSet Active(int resource)
    {
        var table = reports.Table;
        return (table.In(resource, ResourceState.Started) | table.In(resource, ResourceState.Promoted)) & view.Members;
    }

    /// <summary>One action on some instances (the subjects), with the notifications before and after it.</summary>
    private sealed class Round(AgentAction action, NodeSet subjects)
    {
        public AgentAction Action => action;

        public NodeSet Subjects => subjects;

        public CloneTransition? Transition { get; init; }

        /// <summary>The nodes on which the transition has the same action in a later round.</summary>
        public NodeSet Later { get; init; }

        /// <summary>The nodes whose agents have yet to be notified.</summary>
        public NodeSet ToNotify { get; set; }

        /// <summary>Whether one of the round's actions may have been requested.</summary>
        public bool HasBegun { get; set; }

        /// <summary>Whether all of the round's actions have ended.</summary>
        public bool IsAfter { get; set; }
    }
}
