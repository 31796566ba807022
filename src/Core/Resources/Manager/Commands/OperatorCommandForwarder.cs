using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Tracks the operator commands of this node's clients. Each is forwarded to the coordinator, again in every view and
/// at a fixed interval, until its decision is committed. It is answered once: when the cluster has settled on the
/// decision, or when it times out.
/// </summary>
/// <remarks>
/// <c>ClientCommandHandler</c> validates a client's command, and hands it to this class. Then:
/// <list type="number">
/// <item>The command is sent to the coordinator, which stores its result (the "decision") in the replicated state. A
/// leave, which makes a node leave the cluster, is sent to that node instead.</item>
/// <item>The receiver "confirms" the command, which means that no crash can undo it.</item>
/// <item>The command waits for its effect. A leave waits until its node is off. A "checked move", which the coordinator
/// withdraws unless the group then runs as intended, waits for its outcome. Any other command waits until the cluster
/// has "settled", which means that the coordinator has nothing left to do.</item>
/// </list>
/// </remarks>
internal sealed class OperatorCommandForwarder(ManagerView view, OperatorDecisions decisions)
{
    public const string UnmanagedMessage = "it is unmanaged or in maintenance mode; manage it again first";
    public const string TooNewMessage =
        "an earlier release does not know this order: have all nodes join with this one";

    private readonly List<WaitingCommand> _waiting = [];

    // The nodes whose daemons have ended and left their resources running.
    private NodeSet _detached;

    private long _lastRequestId;
    private bool _isResendTimerArmed;

    public int Count => _waiting.Count;

    /// <summary>
    /// Whether a client is stopping the cluster, and the outcome for some other node is still unknown: that node is
    /// still a member, or fencing has not yet reported which of the absent nodes are off.
    /// </summary>
    public bool IsAwaitingOtherNodes => _waiting.Exists(each => each.Command is { StopsCluster: true, Node: var node }
        && node != view.Self && (view.Members.Contains(node) || !view.AbsentNodes.IsReported));

    public ClientCommandHandler ClientCommands => field ??= new ClientCommandHandler(view, OnCommand);

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case OperatorCommand command:
                OnCommand(command, effects);
                break;
            case RemovalLeaveWanted wanted:
                OnCommand(wanted.Leave, effects);
                break;
            case OrderGiven order:
                ClientCommands.OnClientCommand(input.Now, order, effects);
                break;
            case AwaitSettled request:
                ClientCommands.OnAwaitSettled(request, effects);
                break;
            case StopCluster request:
                ClientCommands.OnStopCluster(input.Now, request, effects);
                break;
            case OperatorRequestDone done:
                OnDone(done, effects);
                break;
            case ClusterSettled settled:
                OnSettled(input.From, settled, effects);
                break;
            case MoveOutcome outcome when view.IsFromCoordinator(input.From, outcome.View):
                OnMoveOutcome(outcome, effects);
                break;
            case ForwardAgainDue:
                OnForwardAgainDue(effects);
                break;
            case CommandOverdue overdue:
                OnOverdue(overdue, effects);
                break;
        }
    }

    private void OnCommand(OperatorCommand command, Effects effects)
    {
        var subject = GetSubjectId(command);
        var reason = FindRefusal(command, subject);
        if (reason != "")
        {
            Answer(command, OperatorOutcome.Refused, reason, effects);
            return;
        }

        // Waiting commands are resent until they are answered, so the timer must be running.
        Invariant.That(_waiting.Count == 0 || _isResendTimerArmed);
        _lastRequestId++;
        var waiting = new WaitingCommand(_lastRequestId, command, subject) { IsConfirmed = command.IsWaitOnly };
        _waiting.Add(waiting);
        Invariant.That(_waiting.Count <= OperatorCommand.MaxWaiting);
        var timeout = command.Patience;
        effects.After(timeout, new CommandOverdue(waiting.Id));
        // A wait-only command has no action to send, and only waits for the cluster to settle. Forwarding all commands
        // includes asking the coordinator to report that.
        if (command.IsWaitOnly) Forward(effects);
        else Forward(waiting, effects);
        ArmResendTimer(effects);
    }

    /// <summary>Returns why a command is refused at once, or an empty text if it is not.</summary>
    private string FindRefusal(OperatorCommand command, string subject)
    {
        if (!HasValidSubject(command.Action, command.Node, subject)) return "there is no such node, resource or group";
        if (command is { Action: OperatorAction.Restart, IsRetry: false } && !IsManaged(subject))
            return UnmanagedMessage;
        if (!decisions.State.HasRoomFor(command.Action, command.Node, subject, command.Until))
            return "too many commands are in force; remove moves and bans with 'ocf resource clear'";
        return _waiting.Count == OperatorCommand.MaxWaiting
            ? $"{OperatorCommand.MaxWaiting} commands wait on this node already"
            : "";
    }

    private bool IsManaged(string subject) => !view.Configuration.Properties.MaintenanceMode
        && decisions.IsManaged[view.Configuration.FindGroupWith(subject)];

    private void OnForwardAgainDue(Effects effects)
    {
        Invariant.That(_isResendTimerArmed);
        _isResendTimerArmed = false;
        Forward(effects);
    }

    public void OnFencingChanged(FencingChanged changed, Effects effects)
    {
        Invariant.That(!changed.KnownOff.Contains(view.Self));
        _detached = changed.Detached.Nodes;
        Forward(effects);
    }

    /// <summary>Forwards the waiting commands, as far as this node's view allows.</summary>
    public void Forward(Effects effects)
    {
        // Keep the original order, because the coordinator treats a lower id as a duplicate.
        foreach (var waiting in _waiting.ToArray()) Forward(waiting, effects);
        if (view.Current is not null && _waiting.Exists(each => each.AwaitsSettling))
            effects.Send(view.Current.Coordinator, new ClusterSettledWanted(view.Id));
        ArmResendTimer(effects);
    }

    /// <summary>
    /// Handles the confirmation of a command, or its veto. A confirmed command ends now, or goes on to wait for the
    /// outcome of its move, for the node to leave, or for the cluster to settle.
    /// </summary>
    private void OnDone(OperatorRequestDone done, Effects effects)
    {
        // An earlier incarnation of this node used the same command ids, but in another view.
        if (done.View != view.Id || _waiting.Find(each => each.Id == done.Id) is not { IsConfirmed: false } confirmed)
            return;
        confirmed.IsConfirmed = true;
        // The state that the coordinator found may be the result of this same command in an earlier view.
        confirmed.WasAlreadyInEffect = done.WasSoAlready && confirmed.FirstSentIn == done.View;
        if (done.Veto != "")
        {
            // A veto of a leave is a refusal. For any other command it means that the coordinator cannot determine
            // whether an earlier attempt was carried out.
            var outcome = confirmed.IsLeave ? OperatorOutcome.Refused : OperatorOutcome.Unknown;
            Complete(confirmed, outcome, done.Veto, effects);
            return;
        }

        var awaitsOnlyConfirmation = !confirmed.Command.IsToBeCarriedOut;
        if (awaitsOnlyConfirmation) Complete(confirmed, OperatorOutcome.Done, reason: "", effects);
        else if (confirmed.IsCheckedMove) Forward(confirmed, effects); // Asks for the outcome of the move.
        else if (!confirmed.IsLeave) effects.Send(view.Coordinator, new ClusterSettledWanted(view.Id));
    }

    private void OnMoveOutcome(MoveOutcome outcome, Effects effects)
    {
        if (_waiting.Find(each => each.Id == outcome.Id) is not { IsCheckedMove: true } move) return;
        // If the move was first sent in an earlier view, that view's coordinator may have accepted it, and it may still
        // be committed. A refusal by this coordinator therefore leaves the outcome unknown.
        var isInDoubt = !move.IsConfirmed && move.FirstSentIn != outcome.View;
        var failureOutcome = isInDoubt ? OperatorOutcome.Unknown : OperatorOutcome.Refused;
        // An outcome without a confirmation means that the coordinator did not execute the move. If that outcome is a
        // success, the move was already in effect.
        move.WasAlreadyInEffect |= !move.IsConfirmed && !isInDoubt;
        Complete(move, outcome.Failure == "" ? OperatorOutcome.Done : failureOutcome, outcome.Failure, effects);
    }

    /// <summary>
    /// Completes the commands that wait for the cluster to settle. The coordinator has nothing left to do for any
    /// command that it had confirmed.
    /// </summary>
    private void OnSettled(NodeId from, ClusterSettled settled, Effects effects)
    {
        if (!view.IsFromCoordinator(from, settled.View)) return;
        foreach (var waiting in _waiting.FindAll(each => each.AwaitsSettling))
            Complete(waiting, OperatorOutcome.Done, reason: "", effects);
    }

    /// <summary>
    /// Ends all waiting commands after this node has left the cluster, because no more answers will arrive.
    /// </summary>
    public void OnLeft(Effects effects)
    {
        foreach (var waiting in _waiting.ToArray())
        {
            // A confirmed lock makes its node leave too, and keeps it out until it is unlocked.
            var endsMembership =
                waiting.IsLeave || waiting is { IsConfirmed: true, Command.Action: OperatorAction.Lock };
            if (endsMembership && waiting.Command.Node == view.Self)
                Complete(waiting, OperatorOutcome.Done, reason: "", effects);
            else
                GiveUp(waiting, "this node has left the cluster", effects);
        }

        Invariant.That(_waiting.Count == 0);
    }

    /// <summary>Gives up the commands whose subject was deleted, because no coordinator would answer them.</summary>
    public void OnReconfigured(Effects effects)
    {
        Invariant.That(_waiting.Count <= OperatorCommand.MaxWaiting);
        foreach (var waiting in _waiting.ToArray())
            if (!waiting.IsConfirmed && !HasValidSubject(waiting.Command.Action, waiting.Command.Node, waiting.Subject))
                GiveUp(waiting, "the configuration has no such resource or group any more", effects);
    }

    private void OnOverdue(CommandOverdue overdue, Effects effects)
    {
        Invariant.That(overdue.Id <= _lastRequestId);
        if (_waiting.Find(each => each.Id == overdue.Id) is not { } waiting) return;
        var reason = waiting switch
        {
            { Command.IsWaitOnly: true } => "the cluster is still at work, or has no quorum",
            { IsConfirmed: true } => "it is decided, and the cluster has yet to carry it out",
            { IsSent: true } => "it is on its way, and may yet take effect",
            { IsLeave: true } => "that node is no member of this node's view",
            _ => "this node is in no partition with quorum",
        };
        GiveUp(waiting, reason, effects);
    }

    /// <summary>Whether the configuration has the node, resource or group that the action needs.</summary>
    public bool HasValidSubject(OperatorAction action, NodeId node, string subject)
    {
        var isNode = view.Configuration.AllNodes.Contains(node);
        return OperatorActionKind.Of(action).Subject switch
        {
            OperatorSubject.Resource or OperatorSubject.Group =>
                CommandSubjectResolver.IsValidSubject(OperatorActionKind.Of(action), subject, view.Configuration),
            OperatorSubject.GroupAndNode => IsGroup(subject) && isNode,
            _ => isNode,
        };
    }

    private void ArmResendTimer(Effects effects)
    {
        if (_waiting.Count == 0 || _isResendTimerArmed) return;
        _isResendTimerArmed = true;
        effects.After(view.Configuration.Timing.Token, new ForwardAgainDue());
    }

    /// <summary>Sends a command that is not confirmed yet, or asks for the outcome of a confirmed move.</summary>
    private void Forward(WaitingCommand waiting, Effects effects)
    {
        if (waiting.IsLeave)
        {
            ForwardLeave(waiting, effects);
            return;
        }

        if (!view.MayAct) return;
        if (!waiting.IsConfirmed) ForwardUnconfirmed(waiting, effects);
        else if (waiting is { IsCheckedMove: true, Command: var move })
            effects.Send(view.Coordinator, new MoveOutcomeWanted(
                view.Id, waiting.Id, waiting.Subject, move.Node, IsAway: move.Action == OperatorAction.Ban));
    }

    /// <summary>Sends a command to the coordinator, or ends it if the cluster's protocol level is too low.</summary>
    private void ForwardUnconfirmed(WaitingCommand waiting, Effects effects)
    {
        var hasIdempotencyKey = waiting.Command.Once != "";
        if (view.Current?.Level < GetRequiredLevel(waiting))
            GiveUp(waiting, TooNewMessage, effects);
        else if (waiting.Command.IsRetry && view.Current?.Level < FeatureLevel.CommandRetries)
            Complete(
                waiting, OperatorOutcome.Unknown, "a member runs an earlier release, which might repeat it", effects);
        else if (!hasIdempotencyKey || view.Current is { Level: >= FeatureLevel.CommandKeys })
            Send(view.Coordinator, waiting, effects);
        else
            Complete(
                waiting, OperatorOutcome.TakesNoKey, "a member runs an earlier release, which keeps no keys", effects);
    }

    /// <summary>
    /// Returns the protocol level that the cluster needs for the command. A later level is needed for an unusual
    /// subject: one resource of a group for enable and disable, or a whole group for cleanup, refresh and restart.
    /// </summary>
    private int GetRequiredLevel(WaitingCommand waiting) =>
        OperatorActionKind.Of(waiting.Command.Action).AcceptsAsOtherSubject(waiting.Subject, view.Configuration)
            ? FeatureLevel.MemberCommands
            : waiting.Command.RequiredProtocolLevel;

    private bool IsGroup(string id) => view.Configuration.FindGroup(id) >= 0;

    /// <summary>The id of the resource or group that a command is about; "" if there is none.</summary>
    private string GetSubjectId(OperatorCommand command) => OperatorActionKind.Of(command.Action).Subject switch
    {
        OperatorSubject.Node => null,
        // A command names its subject either by id, or by an index (Resource) into the resources or the groups.
        _ when command.Subject is not null => command.Subject,
        OperatorSubject.Resource => view.Configuration.Resources.ElementAtOrDefault(command.Resource)?.Id,
        _ => view.Configuration.Groups.ElementAtOrDefault(command.Resource)?.Id,
    } ?? "";

    /// <summary>
    /// Sends a leave command to the leaving node itself, so that it starts nothing more whichever node coordinates
    /// next. The command applies to one incarnation only, and not to one that has started since.
    /// </summary>
    private void ForwardLeave(WaitingCommand waiting, Effects effects)
    {
        Invariant.That(waiting.IsLeave);
        var node = waiting.Command.Node;
        var incarnation = view.Current?.IncarnationOf(node) ?? 0;
        var isInView = incarnation != 0;
        if (node != view.Self && !isInView)
        {
            // The leave is complete once the node is known to be off or to have detached.
            var isGone = (view.AbsentNodes.Current.Off | _detached).Contains(node);
            if (!isGone) return;
            waiting.WasAlreadyInEffect = !waiting.IsSent;
            Complete(waiting, OperatorOutcome.Done, reason: "", effects);
            return;
        }

        // A command that names no incarnation (zero) applies to the first incarnation that is seen in a view.
        if (waiting.Incarnation == 0) waiting.Incarnation = incarnation;
        if (waiting.Incarnation != incarnation) GiveUp(waiting, "that node has started again", effects);
        else if (!waiting.IsConfirmed) Send(node, waiting, effects);
    }

    private void Send(NodeId to, WaitingCommand waiting, Effects effects)
    {
        Invariant.That(!waiting.IsConfirmed);
        var command = waiting.Command;
        var subject = waiting.Subject;
        waiting.FirstSentIn ??= view.Id;
        waiting.IsCheckedMove = OperatorActionKind.Of(command.Action).IsSwitchover
            || (command.IsMove && view.Current?.Level >= FeatureLevel.CheckedMoves);
        // State.Taken lists the idempotency keys that the cluster has accepted, the oldest first.
        var idempotencyKey = command.Once;
        if (idempotencyKey != "")
            waiting.NewestKeyAtFirstSend ??= decisions.State.Taken is [.., var newest] ? newest : "";
        // A coordinator would never answer a command that needs a subject and has none.
        Invariant.That(subject != "" || OperatorActionKind.Of(command.Action).Subject == OperatorSubject.Node);
        // The id of the preceding unconfirmed command, which the coordinator must accept first.
        var precedingId =
            _waiting.FindLast(each => each.Id < waiting.Id && !each.IsConfirmed && !each.IsLeave)?.Id ?? 0;
        var timeoutSeconds =
            Math.Clamp(command.Patience.Ticks / TimeSpan.TicksPerSecond, 1, OperatorRequest.MaxSeconds);
        var mayBeVetoed = waiting.IsLeave && !command.IsForced;
        var leaveSeconds = waiting.IsLeave ? timeoutSeconds : 0;
        // When resending in a later view, name the key that was the newest at the first send. The cluster evicts keys
        // oldest first, so a coordinator that still has that key cannot have evicted this command's own key.
        var newestEarlierKey = waiting.FirstSentIn == view.Id ? null : waiting.NewestKeyAtFirstSend;
        // How many seconds a move or ban lasts. With zero, the end date (Until) applies instead.
        var lifetime = view.Current?.Level >= FeatureLevel.Countdowns ? command.Lifetime : 0;
        effects.Send(to, new OperatorRequest(
            view.Id, waiting.Id, command.Action, command.Node, subject, precedingId, idempotencyKey, command.Until,
            mayBeVetoed, leaveSeconds, command.IsRetry, newestEarlierKey, lifetime, waiting.IsCheckedMove,
            command.StopsCluster));
    }

    /// <summary>
    /// Ends a command without success. The outcome is unknown if it was sent, and refused if it was not.
    /// </summary>
    private void GiveUp(WaitingCommand waiting, string reason, Effects effects) =>
        Complete(waiting, waiting.IsSent ? OperatorOutcome.Unknown : OperatorOutcome.Refused, reason, effects);

    private void Complete(WaitingCommand waiting, OperatorOutcome outcome, string reason, Effects effects)
    {
        Invariant.That((outcome == OperatorOutcome.Done) == (reason == ""));
        var wasWaiting = _waiting.Remove(waiting);
        Invariant.That(wasWaiting);
        // A move that fails after its confirmation was in force for a while, and the coordinator has withdrawn it.
        var isWithdrawn = outcome == OperatorOutcome.Refused && waiting is { IsCheckedMove: true, IsConfirmed: true };
        var wasAlreadyInEffect = outcome == OperatorOutcome.Done && waiting.WasAlreadyInEffect;
        Answer(waiting.Command, outcome, reason, effects, wasAlreadyInEffect, isWithdrawn, waiting.IsConfirmed);
    }

    private void Answer(
        OperatorCommand command, OperatorOutcome outcome, string reason, Effects effects,
        bool wasAlreadyInEffect = false, bool isWithdrawn = false, bool isDecided = false)
    {
        if (command.Call is { } call)
            ClientCommands.OnAnswered(
                call, new OrderAnswered(outcome, reason, wasAlreadyInEffect, IsNotFound: false, isWithdrawn), effects);
        else if (command.IsForRemoval) effects.Raise(new RemovalLeaveEnded(command, outcome, reason));
        else effects.Raise(new OperatorAnswer(command, outcome, reason, wasAlreadyInEffect) { IsDecided = isDecided });
    }

    private sealed class WaitingCommand(long id, OperatorCommand command, string subject)
    {
        public long Id => id;

        public OperatorCommand Command => command;

        public string Subject => subject;

        public bool IsLeave => command.Action == OperatorAction.Leave;

        /// <summary>
        /// Whether the command was sent, so that the node that is to execute it may have received it.
        /// </summary>
        public bool IsSent => FirstSentIn is not null;

        /// <summary>The view in which the command was first sent; null until then.</summary>
        public ViewId? FirstSentIn { get; set; }

        /// <summary>Whether the command is a move that ends with a <see cref="MoveOutcome"/>.</summary>
        public bool IsCheckedMove { get; set; }

        public bool AwaitsSettling => IsConfirmed && !IsLeave && !IsCheckedMove;

        /// <summary>
        /// The newest idempotency key that the cluster had accepted when this command was first sent.
        /// </summary>
        public string? NewestKeyAtFirstSend { get; set; }

        /// <summary>Whether the command has changed nothing, because it was already in effect.</summary>
        public bool WasAlreadyInEffect { get; set; }

        /// <summary>Whether the decision is committed or, for a leave, the node has accepted the command.</summary>
        public bool IsConfirmed { get; set; }

        /// <summary>The incarnation of the node that is to leave; 0 before it was a member.</summary>
        public ulong Incarnation { get; set; } = command.Life;
    }
}
