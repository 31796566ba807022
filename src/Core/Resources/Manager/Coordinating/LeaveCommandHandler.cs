using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Handles the commands that ask this node to leave. Its clients are consulted first, and may veto
/// (<see cref="LeaveWatch"/>). The senders repeat their commands meanwhile.
/// </summary>
/// <remarks>
/// <list type="number">
/// <item>A leave begins by raising <see cref="LeaveProposed"/>, which consults this node's clients.</item>
/// <item><see cref="OnClientsDecided"/> receives their veto, which is a reason, or an empty string for consent.</item>
/// <item>Without a veto, <c>coordinator.Departure</c> carries out the leave.</item>
/// </list>
/// After the leave the daemon exits, unless <c>Departure.Restarts</c> is set. It restarts if it leaves only because the
/// quorum ends or its disk is full. If an operator also asks it to leave, it exits.
/// </remarks>
internal sealed class LeaveCommandHandler(ManagerView view, Coordinator coordinator)
{
    // The newest leave command of each sender, with its veto. A sender may resend a command while the veto is on its
    // way. The resent command must get the same veto, because the operator is about to be shown that refusal.
    private readonly List<Order> _commands = [];

    // True from the proposal to leave until the clients have decided.
    private bool _isConsultingClients;

    // Whether the coordinator has asked this node to leave because the quorum is about to end.
    private bool _leavesWithQuorum;

    /// <summary>
    /// Whether a node with a lower number, which is stopping the cluster, waits for this node to leave. Of two nodes
    /// that both stop the cluster, the one with the lower number leaves last.
    /// </summary>
    public bool IsAwaitedByLowerNode { get; private set; }

    /// <summary>Handles a leave command: answers it if the outcome is known, or else consults the clients.</summary>
    public void OnRequest(NodeId from, OperatorRequest request, Effects effects)
    {
        Invariant.That(request.Action == OperatorAction.Leave);
        if (request.Node != view.Self || request.View != view.Id) return;
        coordinator.Departure.Restarts = false;
        if (request.StopsCluster) coordinator.Departure.ClusterStopView = request.View;
        // A cluster stop sends forced leave commands, which cannot be vetoed.
        IsAwaitedByLowerNode |= !request.MayBeVetoed && from.Index < view.Self.Index;

        // Drop the commands of earlier views, and this sender's older command.
        _commands.RemoveAll(each => each.View != view.Id || (each.From == from && each.Id < request.Id));
        var existing = _commands.Find(each => each.From == from);

        // A resent command gets the veto that it has already received, if any.
        var canBeVetoed = request.MayBeVetoed && !coordinator.Departure.IsLeaving;
        var earlierVeto = existing?.Veto ?? "";
        var veto = canBeVetoed ? earlierVeto : "";
        var isOutcomeKnown = veto != "" || coordinator.Departure.IsLeaving;
        if (isOutcomeKnown)
        {
            effects.Send(from, new OperatorRequestDone(view.Id, request.Id, veto));
            return;
        }

        if (existing is null) _commands.Add(new Order(from, view.Id, request.Id));
        Invariant.That(_commands.Count <= NodeSet.Capacity);
        var timeout = request.Seconds > 0 ? TimeSpan.FromSeconds(request.Seconds) : OperatorCommand.DefaultTimeout;
        _isConsultingClients = true;
        effects.Raise(new LeaveProposed(request.MayBeVetoed, timeout));
    }

    /// <summary>Leaves because the coordinator reports that an operator has locked this node out.</summary>
    public void OnLockedOut(NodeId from, LockedOut locked, Effects effects)
    {
        if (!view.IsFromCoordinator(from, locked.View) || coordinator.Departure.IsLeaving) return;
        effects.Raise(new LockObeyed());
        LeaveWithoutVeto(effects);
    }

    /// <summary>
    /// Leaves because the quorum is about to end. The daemon restarts afterwards, unless a leave without a restart has
    /// already been proposed to the clients.
    /// </summary>
    public void OnQuorumEnding(NodeId from, QuorumEnding ending, Effects effects)
    {
        if (!view.IsFromCoordinator(from, ending.View) || coordinator.Departure.IsLeaving) return;
        // LeaveWithoutVeto clears Restarts, so the value is computed before that call, and set after it.
        var shouldRestart = coordinator.Departure.Restarts || !_isConsultingClients;
        effects.Raise(new LeavingWithQuorum());
        LeaveWithoutVeto(effects);
        coordinator.Departure.Restarts = shouldRestart;
        _leavesWithQuorum = true;
    }

    /// <summary>
    /// Announces that this node will return, if it leaves only because the quorum ends. Called after each step.
    /// </summary>
    public void AnnounceReturn(Effects effects)
    {
        if (_leavesWithQuorum && coordinator.Departure is { Restarts: true, AwaitsSpace: false, HasLeft: false })
            coordinator.DepartureGrants.Returning.Announce(effects);
    }

    /// <summary>
    /// Leaves for lack of disk space, and restarts afterwards. If an operator has asked for the leave, or does so
    /// later, the daemon exits instead.
    /// </summary>
    public void LeaveForDiskSpace(Effects effects)
    {
        var departure = coordinator.Departure;
        if (departure.AwaitsSpace) return;
        // LeaveWithoutVeto clears Restarts, so the value is computed before that call, and set after it.
        var shouldRestart = ShouldRestart();
        LeaveWithoutVeto(effects);
        departure.Restarts = shouldRestart;
        departure.AwaitsSpace = true;
    }

    /// <summary>Leaves without waiting for a coordinator to move this node's resources.</summary>
    public void LeaveWithoutCoordinator(bool mayRestart, Effects effects)
    {
        var departure = coordinator.Departure;
        var shouldRestart = mayRestart && ShouldRestart();
        LeaveWithoutVeto(effects);
        departure.Restarts = shouldRestart;
        departure.LeaveWithoutCoordinator(effects);
    }

    /// <summary>Begins a leave that the clients are notified of but cannot veto. Cancels any planned restart.</summary>
    public void LeaveWithoutVeto(Effects effects)
    {
        coordinator.Departure.Restarts = false;
        if (coordinator.Departure.IsLeaving) return;
        Invariant.That(!coordinator.Departure.HasLeft); // After leaving, no client could be notified of a further step.
        _isConsultingClients = true;
        effects.Raise(new LeaveProposed(MayBeVetoed: false, OperatorCommand.DefaultTimeout));
    }

    /// <summary>
    /// Answers the coordinator's roll call. Before a locked-out node leaves, the coordinator asks each other member
    /// whether it stays, so that its vote can be counted on. A member that may soon be gone does not answer, and is
    /// asked again.
    /// </summary>
    public void OnRollCall(NodeId from, RollCall call, Effects effects)
    {
        Invariant.That(!_isConsultingClients || !coordinator.Departure.IsLeaving);
        if (!view.IsFromCoordinator(from, call.View) || _isConsultingClients || coordinator.Departure.IsLeaving) return;
        var nonRemoteMembers = view.Members & view.Configuration.MemberNodes;
        var reachesAllMembers = coordinator.FencingGrace.Reachable.Contains(nonRemoteMembers);
        if (reachesAllMembers)
            effects.Send(from, new MemberStays(call.View, call.Number));
    }

    /// <summary>Passes the clients' decision on to the senders, and begins to leave unless it is a veto.</summary>
    public void OnClientsDecided(LeaveDecided decided, Effects effects)
    {
        Invariant.That(!coordinator.Departure.IsLeaving);
        _isConsultingClients = false;
        foreach (var command in _commands.FindAll(each => each.View == view.Id && each.Veto == ""))
        {
            command.Veto = decided.Veto;
            effects.Send(command.From, new OperatorRequestDone(command.View, command.Id, command.Veto));
        }

        if (decided.Veto != "") return;
        coordinator.Departure.BeginLeaving(effects);
    }

    /// <summary>
    /// Whether the daemon restarts after a forced leave: yes, unless a leave without a restart is already under way.
    /// </summary>
    private bool ShouldRestart()
    {
        var isLeaveUnderWay = _isConsultingClients || coordinator.Departure.IsLeaving;
        return coordinator.Departure.Restarts || !isLeaveUnderWay;
    }

    /// <summary>A sender's leave command, and the veto that it has received (empty for none).</summary>
    private sealed record Order(NodeId From, ViewId View, long Id)
    {
        public string Veto { get; set; } = "";
    }
}

/// <summary>Raised by another component that has found that this node must leave the cluster.</summary>
internal sealed record LeaveRequired : Event;

/// <summary>This node must leave, and no coordinator can move its resources.</summary>
/// <param name="Restarts">A new incarnation follows.</param>
internal sealed record LeaveAloneRequired(bool Restarts) : Event;

/// <summary>These nodes cannot apply the newest revision, so resources prefer others.</summary>
internal sealed record LaggingNodesChanged(NodeSet Nodes) : Event;
