using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Tracks the operator commands of this node's clients. Each is forwarded to the coordinator, again in every view and
/// at a fixed interval, until its decision is committed. It is answered once: when the cluster has settled on the
/// decision, or when it times out.
/// </summary>
/// <remarks>
/// This folder takes an operator's command from a client to a stored decision. <c>CommandCalls</c> validates it,
/// <c>OperatorCommands</c> forwards it, and <c>OperatorRequests</c> executes it on the coordinator.
/// <c>OperatorDecisions</c> holds the result, which <c>DecisionLog</c> writes to the replicated state.
/// </remarks>
internal sealed class OperatorCommands(ManagerView view, OperatorDecisions decisions)
{
    public const string Unmanaged = "it is unmanaged or in maintenance mode; manage it again first";
    public const string TooNew = "an earlier release does not know this order: have all nodes join with this one";

    private readonly List<WaitingCommand> _waiting = [];

    // The nodes whose daemons have ended and left their resources running.
    private NodeSet _detached;

    private long _lastRequestId;
    private bool _forwardArmed;

    public int Count => _waiting.Count;

    /// <summary>
    /// Whether a client is stopping the cluster, and the outcome for some other node is still unknown.
    /// </summary>
    public bool AwaitsOthers => _waiting.Exists(each => each.Command is { StopsCluster: true, Node: var node }
        && node != view.Self && (view.Members.Contains(node) || !view.Standings.AreReported));

    public CommandCalls Calls => field ??= new CommandCalls(view, OnCommand);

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
                Calls.OnOrder(input.Now, order, effects);
                break;
            case AwaitSettled request:
                Calls.OnAwaitSettled(request, effects);
                break;
            case StopCluster request:
                Calls.OnStopCluster(input.Now, request, effects);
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
        var subject = SubjectOf(command);
        var why = RefusalOf(command, subject);
        if (why != "")
        {
            Answer(command, OperatorOutcome.Refused, why, effects);
            return;
        }

        // Waiting commands are resent until they are answered, so the timer must be running.
        Invariant.That(_waiting.Count == 0 || _forwardArmed);
        _lastRequestId++;
        var waiting = new WaitingCommand(_lastRequestId, command, subject) { IsKept = command.OnlyWaits };
        _waiting.Add(waiting);
        Invariant.That(_waiting.Count <= OperatorCommand.MaxWaiting);
        effects.After(command.Patience, new CommandOverdue(waiting.Id));
        if (command.OnlyWaits) Forward(effects);
        else Forward(waiting, effects);
        ArmForward(effects);
    }

    /// <summary>Returns why a command is refused at once, or an empty text if it is not.</summary>
    private string RefusalOf(OperatorCommand command, string subject)
    {
        if (!IsKnown(command.Action, command.Node, subject)) return "there is no such node, resource or group";
        if (command is { Action: OperatorAction.Restart, IsRetry: false } && !IsManaged(subject)) return Unmanaged;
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
        Invariant.That(_forwardArmed);
        _forwardArmed = false;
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
        ArmForward(effects);
    }

    /// <summary>
    /// Handles the confirmation of a command, or its veto. A confirmed command ends now, or goes on to wait for the
    /// outcome of its move, for the node to leave, or for the cluster to settle.
    /// </summary>
    private void OnDone(OperatorRequestDone done, Effects effects)
    {
        // An earlier incarnation of this node used the same command ids, but in another view.
        if (done.View != view.Id || _waiting.Find(each => each.Id == done.Id) is not { IsKept: false } kept) return;
        kept.IsKept = true;
        // The state that the coordinator found may be the result of this same command in an earlier view.
        kept.WasSoAlready = done.WasSoAlready && kept.FirstSentIn == done.View;
        if (done.Veto != "")
            End(kept, kept.IsLeave ? OperatorOutcome.Refused : OperatorOutcome.Unknown, done.Veto, effects);
        else if (!kept.Command.IsToBeCarriedOut) End(kept, OperatorOutcome.Done, why: "", effects);
        else if (kept.IsChecked) Forward(kept, effects);
        else if (!kept.IsLeave)
            effects.Send(view.Coordinator, new ClusterSettledWanted(view.Id));
    }

    private void OnMoveOutcome(MoveOutcome outcome, Effects effects)
    {
        if (_waiting.Find(each => each.Id == outcome.Id) is not { IsChecked: true } move) return;
        // What an earlier coordinator has accepted and not confirmed may still be committed.
        var isInDoubt = !move.IsKept && move.FirstSentIn != outcome.View;
        var failure = isInDoubt ? OperatorOutcome.Unknown : OperatorOutcome.Refused;
        move.WasSoAlready |= !move.IsKept && !isInDoubt;
        End(move, outcome.Failure == "" ? OperatorOutcome.Done : failure, outcome.Failure, effects);
    }

    /// <summary>
    /// Completes the commands that wait for the cluster to settle. The coordinator has nothing left to do for any
    /// command that it had confirmed.
    /// </summary>
    private void OnSettled(NodeId from, ClusterSettled settled, Effects effects)
    {
        if (!view.IsFromCoordinator(from, settled.View)) return;
        foreach (var waiting in _waiting.FindAll(each => each.AwaitsSettling))
            End(waiting, OperatorOutcome.Done, why: "", effects);
    }

    /// <summary>
    /// Ends all waiting commands after this node has left the cluster, because no more answers will arrive.
    /// </summary>
    public void OnLeft(Effects effects)
    {
        foreach (var waiting in _waiting.ToArray())
        {
            var endsMembership = waiting.IsLeave || waiting is { IsKept: true, Command.Action: OperatorAction.Lock };
            if (endsMembership && waiting.Command.Node == view.Self)
                End(waiting, OperatorOutcome.Done, why: "", effects);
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
            if (!waiting.IsKept && !IsKnown(waiting.Command.Action, waiting.Command.Node, waiting.Subject))
                GiveUp(waiting, "the configuration has no such resource or group any more", effects);
    }

    private void OnOverdue(CommandOverdue overdue, Effects effects)
    {
        Invariant.That(overdue.Id <= _lastRequestId);
        if (_waiting.Find(each => each.Id == overdue.Id) is not { } waiting) return;
        var why = waiting switch
        {
            { Command.OnlyWaits: true } => "the cluster is still at work, or has no quorum",
            { IsKept: true } => "it is decided, and the cluster has yet to carry it out",
            { IsSent: true } => "it is on its way, and may yet take effect",
            { IsLeave: true } => "that node is no member of this node's view",
            _ => "this node is in no partition with quorum",
        };
        GiveUp(waiting, why, effects);
    }

    /// <summary>Whether the configuration has the node, resource or group that the action needs.</summary>
    public bool IsKnown(OperatorAction action, NodeId node, string subject)
    {
        var isNode = view.Configuration.AllNodes.Contains(node);
        return OperatorActionKind.Of(action).Subject switch
        {
            OperatorSubject.Resource or OperatorSubject.Group =>
                CommandSubjects.Accepts(OperatorActionKind.Of(action), subject, view.Configuration),
            OperatorSubject.GroupAndNode => IsGroup(subject) && isNode,
            _ => isNode,
        };
    }

    private void ArmForward(Effects effects)
    {
        if (_waiting.Count == 0 || _forwardArmed) return;
        _forwardArmed = true;
        effects.After(view.Configuration.Timing.Token, new ForwardAgainDue());
    }

    /// <summary>
    /// Sends a command, or asks for the outcome of a committed move. Ends a command that the cluster's protocol level
    /// cannot carry. <c>Once</c> is the command's idempotency key.
    /// </summary>
    private void Forward(WaitingCommand waiting, Effects effects)
    {
        if (waiting.IsLeave) ForwardLeave(waiting, effects);
        else if (waiting is { IsKept: true, IsChecked: true, Command: var move } && view.IsQuorate)
            effects.Send(view.Coordinator, new MoveOutcomeWanted(
                view.Id, waiting.Id, waiting.Subject, move.Node, IsAway: move.Action == OperatorAction.Ban));
        else if (waiting.IsKept || !view.IsQuorate) return;
        else if (view.Current?.Level < LevelOf(waiting))
            GiveUp(waiting, TooNew, effects);
        else if (waiting.Command.IsRetry && view.Current?.Level < FeatureLevel.CommandRetries)
            End(waiting, OperatorOutcome.Unknown, "a member runs an earlier release, which might repeat it", effects);
        else if (waiting.Command.Once == "" || view.Current is { Level: >= FeatureLevel.CommandKeys })
            Send(view.Coordinator, waiting, effects);
        else End(waiting, OperatorOutcome.TakesNoKey, "a member runs an earlier release, which keeps no keys", effects);
    }

    /// <summary>Returns the protocol level that the cluster needs for the command.</summary>
    private int LevelOf(WaitingCommand waiting) =>
        OperatorActionKind.Of(waiting.Command.Action).AlsoAccepts(waiting.Subject, view.Configuration)
            ? FeatureLevel.MemberCommands
            : waiting.Command.Level;

    private bool IsGroup(string id) => view.Configuration.FindGroup(id) >= 0;

    /// <summary>The id of the resource or group that a command is about; "" if there is none.</summary>
    private string SubjectOf(OperatorCommand command) => OperatorActionKind.Of(command.Action).Subject switch
    {
        OperatorSubject.Node => null,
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
        if (node != view.Self && incarnation == 0)
        {
            if (!(view.Standings.Current.Off | _detached).Contains(node)) return;
            waiting.WasSoAlready = !waiting.IsSent;
            End(waiting, OperatorOutcome.Done, why: "", effects);
            return;
        }

        if (waiting.Incarnation == 0) waiting.Incarnation = incarnation;
        if (waiting.Incarnation != incarnation) GiveUp(waiting, "that node has started again", effects);
        else if (!waiting.IsKept) Send(node, waiting, effects);
    }

    private void Send(NodeId to, WaitingCommand waiting, Effects effects)
    {
        Invariant.That(!waiting.IsKept);
        var command = waiting.Command;
        var subject = waiting.Subject;
        waiting.FirstSentIn ??= view.Id;
        waiting.IsChecked = OperatorActionKind.Of(command.Action).IsSwitchover
            || (command.IsMove && view.Current?.Level >= FeatureLevel.CheckedMoves);
        if (command.Once != "") waiting.KeyBefore ??= decisions.State.Taken is [.., var newest] ? newest : "";
        // No coordinator would answer it otherwise.
        Invariant.That(subject != "" || OperatorActionKind.Of(command.Action).Subject == OperatorSubject.Node);
        // The id of the preceding unconfirmed command, which the coordinator must accept first.
        var after = _waiting.FindLast(each => each.Id < waiting.Id && !each.IsKept && !each.IsLeave)?.Id ?? 0;
        var seconds = Math.Clamp(command.Patience.Ticks / TimeSpan.TicksPerSecond, 1, OperatorRequest.MaxSeconds);
        var mayBeVetoed = waiting.IsLeave && !command.IsForced;
        var leaveSeconds = waiting.IsLeave ? seconds : 0;
        var keyBefore = waiting.FirstSentIn == view.Id ? null : waiting.KeyBefore;
        var lifetime = view.Current?.Level >= FeatureLevel.Countdowns ? command.Lifetime : 0;
        effects.Send(to, new OperatorRequest(
            view.Id, waiting.Id, command.Action, command.Node, subject, after, command.Once, command.Until, mayBeVetoed,
            leaveSeconds, command.IsRetry, keyBefore, lifetime, waiting.IsChecked, command.StopsCluster));
    }

    /// <summary>
    /// Ends a command without success. The outcome is unknown if it was sent, and refused if it was not.
    /// </summary>
    private void GiveUp(WaitingCommand waiting, string why, Effects effects) =>
        End(waiting, waiting.IsSent ? OperatorOutcome.Unknown : OperatorOutcome.Refused, why, effects);

    private void End(WaitingCommand waiting, OperatorOutcome outcome, string why, Effects effects)
    {
        Invariant.That((outcome == OperatorOutcome.Done) == (why == ""));
        var wasWaiting = _waiting.Remove(waiting);
        Invariant.That(wasWaiting);
        var isWithdrawn = outcome == OperatorOutcome.Refused && waiting is { IsChecked: true, IsKept: true };
        var wasSoAlready = outcome == OperatorOutcome.Done && waiting.WasSoAlready;
        Answer(waiting.Command, outcome, why, effects, wasSoAlready, isWithdrawn);
    }

    private void Answer(
        OperatorCommand command, OperatorOutcome outcome, string why, Effects effects, bool wasSoAlready = false,
        bool isWithdrawn = false)
    {
        if (command.Call is { } call)
            Calls.OnAnswered(
                call, new OrderAnswered(outcome, why, wasSoAlready, IsNotFound: false, isWithdrawn), effects);
        else if (command.IsForRemoval) effects.Raise(new RemovalLeaveEnded(command, outcome, why));
        else effects.Raise(new OperatorAnswer(command, outcome, why, wasSoAlready));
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

        public ViewId? FirstSentIn { get; set; }

        /// <summary>Whether the command is a move that ends with a <see cref="MoveOutcome"/>.</summary>
        public bool IsChecked { get; set; }

        public bool AwaitsSettling => IsKept && !IsLeave && !IsChecked;

        /// <summary>
        /// The newest idempotency key that the cluster had accepted when this command was first sent.
        /// </summary>
        public string? KeyBefore { get; set; }

        /// <summary>Whether the command has changed nothing, because it was already in effect.</summary>
        public bool WasSoAlready { get; set; }

        /// <summary>Whether the decision is committed or, for a leave, the node has accepted the command.</summary>
        public bool IsKept { get; set; }

        /// <summary>The incarnation of the node that is to leave; 0 before it was a member.</summary>
        public ulong Incarnation { get; set; } = command.Life;
    }
}
