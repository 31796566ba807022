using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Handles the fencing commands that operators give on this node (paper 4.4.3): fence a node, or confirm manually that
/// it is off. An agent may also request the fencing of this node itself.
/// </summary>
/// <remarks>
/// A command takes two requests. The first names no incarnation (<c>Life</c> is null), and only returns the target's
/// newest incarnation. The second names that incarnation, so that a repeated command spares a later one.
/// A manual confirmation (<c>IsOff</c>) is recorded at once. A command to fence is resent to the coordinator once per
/// token, until its target is off or the client's timeout (<c>Patience</c>) expires.
/// </remarks>
internal sealed class FenceCommands(FencingState state, ClusterConfiguration configuration)
{
    /// <summary>The maximum number of pending commands on one node; more are refused.</summary>
    private const int MaxPendingCommands = 64;

    private static readonly FindingKind FencingRequestedFinding = new(
        "fencing-requested", "is to be fenced at the request of {caller}", "wait, and see 'ocf fence history'");

    private readonly List<Order> _pending = [];

    // By node index: the incarnation with which this node was last in contact.
    private readonly ulong[] _lastReachedIncarnations = new ulong[NodeSet.Capacity];
    private NodeSet _reachable;
    private ulong _lastCommandNumber;
    private bool _isResendScheduled;

    // Who requested the fencing of this incarnation; null if nobody has. The request stands until the incarnation ends.
    private string? _ownFencingRequestedBy;

    public IEnumerable<Finding> Findings =>
        _ownFencingRequestedBy is { } requester ? [FencingRequestedFinding.Of(requester)] : [];

    public void ApplyConfiguration(ClusterConfiguration next) => configuration = next;

    public void OnContacts(ContactsChanged contacts)
    {
        _reachable = contacts.Reachable;
        foreach (var node in _reachable) _lastReachedIncarnations[node.Index] = contacts.LifeOf(node);
    }

    /// <summary>Handles a command to fence a node, or to confirm that it is off.</summary>
    /// <returns>The history entry if a manual confirmation was accepted; otherwise null.</returns>
    public FenceEntry? OnFenceNode(FenceNode request, Effects effects)
    {
        if (FindRefusal(request) is { } refusal)
        {
            effects.Answer(request.Call, new NodeFenced(FenceOutcome.Failed, refusal));
            return null;
        }

        Invariant.That(state.View is not null);
        // FindRefusal has checked that the node exists.
        var target = configuration.FindNode(request.Node) ?? default;
        Invariant.That(target != state.Self);
        var incarnation = FindNewestIncarnation(request, target, state.View);
        if (FindImmediateAnswer(request, target, incarnation) is { } answer)
        {
            effects.Answer(request.Call, answer);
            return null;
        }

        Invariant.That(request.Life == incarnation);
        if (request.IsOff)
        {
            state.RecordFact(new OffFact(target, incarnation, OffReason.Fenced), effects);
            effects.Answer(request.Call, new NodeFenced(FenceOutcome.Confirmed, Why: ""));
            // A history entry needs a unique id other than zero, so derive one from the confirmed incarnation.
            return new FenceEntry(
                target, state.Self, state.Self, Device: "", Attempt: 0, FenceOutcome.Confirmed, TimeSpan.Zero,
                $"{request.Operator} says that it is off", $"confirmed by {request.Operator}", Id: incarnation + 1);
        }

        _lastCommandNumber++;
        _pending.Add(new Order(_lastCommandNumber, request, target, incarnation));
        effects.After(request.Patience, new OrderOverdue(_lastCommandNumber));
        ForwardToCoordinator(effects);
        return null;
    }

    /// <summary>
    /// Handles an agent's request to have this node fenced. The request must name the current incarnation; otherwise
    /// the answer tells the caller which one that is.
    /// </summary>
    public void OnTerminate(TerminateNode request, Effects effects)
    {
        var incarnation = state.View?.LastLifeOf(state.Self);
        if (FindTerminationRefusal() is { } refusal)
        {
            effects.Answer(request.Call, new NodeFenced(FenceOutcome.Failed, refusal));
            return;
        }

        if (request.Life != incarnation)
        {
            effects.Answer(
                request.Call,
                new NodeFenced(FenceOutcome.Failed, $"name the incarnation of this node: {incarnation}", incarnation));
            return;
        }

        effects.Answer(request.Call, new NodeFenced(FenceOutcome.Unknown, "the other members are asked to do it"));
        _ownFencingRequestedBy ??= request.By;
        ForwardToCoordinator(effects);
    }

    public void OnResendDue(Effects effects)
    {
        Invariant.That(_isResendScheduled);
        _isResendScheduled = false;
        ForwardToCoordinator(effects);
    }

    public void OnCommandTimedOut(OrderOverdue overdue, Effects effects)
    {
        Invariant.That(overdue.Number <= _lastCommandNumber);
        if (_pending.Find(each => each.Number == overdue.Number) is not { } command) return;
        CompleteCommand(
            command, FenceOutcome.Unknown, "no device has confirmed it yet; see 'ocf fence history'", effects);
    }

    /// <summary>Answers the pending commands whose target is now known off.</summary>
    public void AnswerCompletedCommands(Effects effects)
    {
        if (_pending.Count == 0) return;
        Invariant.That(_pending.Count <= MaxPendingCommands && state.View is not null);
        foreach (var command in _pending.ToArray())
            foreach (var fact in state.OffFacts)
                if (fact.Node == command.Target && fact.Life >= command.Incarnation)
                    CompleteCommand(command, FenceOutcome.Confirmed, why: "", effects);
    }

    /// <summary>
    /// Sends all pending commands to the coordinator, and repeats that once per token while any remain.
    /// </summary>
    private void ForwardToCoordinator(Effects effects)
    {
        var hasAnythingToSend = _pending.Count > 0 || _ownFencingRequestedBy is not null;
        if (!hasAnythingToSend || _isResendScheduled) return;
        _isResendScheduled = true;
        Invariant.That(_pending.TrueForAll(command => command.Target != state.Self));
        effects.After(configuration.Timing.Token, new OrdersDue());
        if (state.View is not { Level: >= FeatureLevel.FenceCommands } view || !state.IsQuorate) return;
        if (_ownFencingRequestedBy is { } requester)
            effects.Send(
                view.Coordinator, new FenceOrdered(view.Id, state.Self, view.LastLifeOf(state.Self), requester));
        foreach (var command in _pending)
            effects.Send(
                view.Coordinator,
                new FenceOrdered(view.Id, command.Target, command.Incarnation, command.Request.Operator));
    }

    /// <summary>Returns why this node cannot ask the others to fence it, or null if it can.</summary>
    private string? FindTerminationRefusal()
    {
        if (configuration.LevelsOf(state.Self).Count == 0) return "no fence device reaches this node";
        if ((configuration.MemberNodes - state.Self).IsEmpty) return "there is no other node that could fence this one";
        if (state.View is not { } view) return "this node has just started; try again in a moment";
        if (view.Level < FeatureLevel.FenceCommands) return "a member runs an older release, which lacks this command";
        return null;
    }

    /// <summary>Returns why an operator's command is refused, or null if it is valid.</summary>
    private string? FindRefusal(FenceNode request)
    {
        Invariant.That(_pending.Count <= MaxPendingCommands);
        if (configuration.FindNode(request.Node) is not { } target) return $"there is no node '{request.Node}'";
        if (target == state.Self) return "this is the node itself: run the command on another one";
        if (state.View is not { } view) return "this node has just started; try again in a moment";

        // A manual confirmation needs no quorum. The fact that an incarnation has ended is true in any partition, and
        // recording that fact gives this node no votes.
        var isConfirmationOnMember = request.IsOff && configuration.MemberNodes.Contains(state.Self);
        if (!state.IsQuorate && !isConfirmationOnMember)
            return $"this node is in no partition with quorum; switch {request.Node} off, and run on a member: "
                + $"ocf fence confirm {request.Node}";
        // A node runs at the oldest protocol level until its first quorum. It may still accept a confirmation while it
        // is alone in its view, because no other node has to understand the command.
        var isConfirmationWhileAlone = request.IsOff && view.Nodes == NodeSet.Of(state.Self);
        if (view.Level < FeatureLevel.FenceCommands && !isConfirmationWhileAlone)
            return "a member runs an older release, which lacks this command";

        // A command without an incarnation does nothing, so the remaining checks do not apply.
        if (request.Life is null) return null;
        if (request.Life > FindNewestIncarnation(request, target, view))
            return $"unknown incarnation {request.Life} of {request.Node}";
        if (request.IsOff && view.Contains(target) && request.Life == view.LastLifeOf(target))
            return $"{request.Node} is a member, so it is not off";
        if (!request.IsOff && configuration.LevelsOf(target).Count == 0) return "no fence device reaches that node";
        if (request.Patience <= TimeSpan.Zero || request.Patience > FenceNode.MaxPatience)
            return "no answer can take so long";
        return _pending.Count == MaxPendingCommands ? $"{MaxPendingCommands} commands wait on this node already" : null;
    }

    /// <summary>
    /// Returns the incarnation that a command must name. A confirmation also covers one that was in contact with this
    /// node, and was lost before a view was installed. The next view may know that incarnation, and would then void the
    /// confirmation (scenario <c>a-confirmation-covers-a-peer-that-was-lost-while-it-joined</c>).
    /// </summary>
    private ulong FindNewestIncarnation(FenceNode request, NodeId target, View view)
    {
        var knownToView = view.LastLifeOf(target);
        var isLost = !_reachable.Contains(target) && !view.Contains(target);

        // A client may have asked for the incarnation as if it wanted to fence the node.
        if (!request.IsOff || !isLost || request.Life == knownToView) return knownToView;
        return Math.Max(knownToView, _lastReachedIncarnations[target.Index]);
    }

    /// <summary>
    /// Returns the answer if the command needs no action, and otherwise null. A command acts only on the incarnation
    /// that it names, and only until that incarnation is off.
    /// </summary>
    private NodeFenced? FindImmediateAnswer(FenceNode request, NodeId target, ulong newestIncarnation)
    {
        if (request.Life is not { } incarnation)
            return new NodeFenced(
                FenceOutcome.Failed, $"name the incarnation of {request.Node}: {newestIncarnation}", newestIncarnation);
        // Do not confirm: the caller would conclude that the node is off, but it is running again.
        if (incarnation < newestIncarnation)
            return new NodeFenced(FenceOutcome.Failed, $"{request.Node} has started again");
        var hasEnded = state.OffFacts.Any(fact => fact.Node == target && fact.Life >= incarnation);
        return hasEnded ? new NodeFenced(FenceOutcome.Confirmed, Why: "") : null;
    }

    private void CompleteCommand(Order command, FenceOutcome outcome, string why, Effects effects)
    {
        Invariant.That((outcome == FenceOutcome.Confirmed) == (why == ""));
        if (_pending.Remove(command)) effects.Answer(command.Request.Call, new NodeFenced(outcome, why));
    }

    /// <summary>A fence command whose client is waiting for the answer.</summary>
    private sealed record Order(ulong Number, FenceNode Request, NodeId Target, ulong Incarnation);
}
