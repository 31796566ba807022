using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Handles the fencing commands that operators give on this node (paper 4.4.3): fence a node, or confirm manually that
/// it is off. An agent may also request the fencing of this node itself.
/// </summary>
internal sealed class FenceCommands(OffKnowledge off, ClusterConfiguration configuration)
{
    /// <summary>The maximum number of pending commands on one node; more are refused.</summary>
    private const int MaxWaiting = 64;

    private static readonly FindingKind Terminated = new(
        "fencing-requested", "is to be fenced at the request of {caller}", "wait, and see 'ocf fence history'");

    private readonly List<Order> _waiting = [];
    private ulong _last;
    private bool _isArmed;

    // Who requested the fencing of this incarnation. The request stands until the incarnation ends.
    private string? _terminatedBy;

    public IEnumerable<Finding> Findings => _terminatedBy is { } by ? [Terminated.Of(by)] : [];

    public void ApplyConfiguration(ClusterConfiguration next) => configuration = next;

    /// <summary>Handles a command to fence a node, or to confirm that it is off.</summary>
    /// <returns>The history entry if a manual confirmation was accepted; otherwise null.</returns>
    public FenceEntry? OnFenceNode(FenceNode request, Effects effects)
    {
        if (Objection(request) is { } why)
        {
            effects.Answer(request.Call, new NodeFenced(FenceOutcome.Failed, why));
            return null;
        }

        Invariant.That(off.View is not null);
        var target = configuration.FindNode(request.Node) ?? default;
        Invariant.That(target != off.Self);
        var incarnation = off.View.LastLifeOf(target);
        if (AnswerWithoutAction(request, target, incarnation) is { } answer)
        {
            effects.Answer(request.Call, answer);
            return null;
        }

        // Life is the incarnation that the command names. IsOff marks a manual confirmation.
        Invariant.That(request.Life == incarnation);
        if (request.IsOff)
        {
            off.Learn(new OffFact(target, incarnation, OffReason.Fenced), effects);
            effects.Answer(request.Call, new NodeFenced(FenceOutcome.Confirmed, Why: ""));
            return new FenceEntry(
                target, off.Self, off.Self, Device: "", Attempt: 0, FenceOutcome.Confirmed, TimeSpan.Zero,
                $"{request.Operator} says that it is off", $"confirmed by {request.Operator}", Id: incarnation + 1);
        }

        _last++;
        _waiting.Add(new Order(_last, request, target, incarnation));
        // Patience is the timeout that the client has given.
        effects.After(request.Patience, new OrderOverdue(_last));
        Forward(effects);
        return null;
    }

    /// <summary>
    /// Handles an agent's request to have this node fenced. The request must name the current incarnation; otherwise
    /// the answer tells the caller which one that is.
    /// </summary>
    public void OnTerminate(TerminateNode request, Effects effects)
    {
        var incarnation = off.View?.LastLifeOf(off.Self);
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
        _terminatedBy ??= request.By;
        Forward(effects);
    }

    public void OnDue(Effects effects)
    {
        Invariant.That(_isArmed);
        _isArmed = false;
        Forward(effects);
    }

    public void OnOverdue(OrderOverdue overdue, Effects effects)
    {
        Invariant.That(overdue.Number <= _last);
        if (_waiting.Find(each => each.Number == overdue.Number) is not { } order) return;
        End(order, FenceOutcome.Unknown, "no device has confirmed it yet; see 'ocf fence history'", effects);
    }

    /// <summary>Answers the pending commands whose target is now known off.</summary>
    public void Settle(Effects effects)
    {
        if (_waiting.Count == 0) return;
        Invariant.That(_waiting.Count <= MaxWaiting && off.View is not null);
        foreach (var order in _waiting.ToArray())
            foreach (var fact in off.Facts)
                if (fact.Node == order.Target && fact.Life >= order.Incarnation)
                    End(order, FenceOutcome.Confirmed, why: "", effects);
    }

    /// <summary>
    /// Sends all pending commands to the coordinator, and repeats that once per token while any remain.
    /// </summary>
    private void Forward(Effects effects)
    {
        if ((_waiting.Count == 0 && _terminatedBy is null) || _isArmed) return;
        _isArmed = true;
        Invariant.That(_waiting.TrueForAll(order => order.Target != off.Self));
        effects.After(configuration.Timing.Token, new OrdersDue());
        if (off.View is not { Level: >= FeatureLevel.FenceCommands } view || !off.IsQuorate) return;
        if (_terminatedBy is { } by)
            effects.Send(view.Coordinator, new FenceOrdered(view.Id, off.Self, view.LastLifeOf(off.Self), by));
        foreach (var order in _waiting)
            effects.Send(
                view.Coordinator, new FenceOrdered(view.Id, order.Target, order.Incarnation, order.Request.Operator));
    }

    /// <summary>Returns why this node cannot ask the others to fence it, or null if it can.</summary>
    private string? FindTerminationRefusal()
    {
        if (configuration.LevelsOf(off.Self).Count == 0) return "no fence device reaches this node";
        if ((configuration.MemberNodes - off.Self).IsEmpty) return "there is no other node that could fence this one";
        if (off.View is not { } view) return "this node has just started; try again in a moment";
        if (view.Level < FeatureLevel.FenceCommands) return "a member runs an older release, which lacks this command";
        return null;
    }

    /// <summary>Returns why an operator's command is refused, or null if it is valid.</summary>
    private string? Objection(FenceNode request)
    {
        Invariant.That(_waiting.Count <= MaxWaiting);
        if (configuration.FindNode(request.Node) is not { } target) return $"there is no node '{request.Node}'";
        if (target == off.Self) return "this is the node itself: run the command on another one";
        if (off.View is not { } view) return "this node has just started; try again in a moment";

        // A manual confirmation needs no quorum: that an incarnation has ended is true in any partition, and it gives
        // no votes.
        var isConfirmationOnMember = request.IsOff && configuration.MemberNodes.Contains(off.Self);
        if (!off.IsQuorate && !isConfirmationOnMember)
            return $"this node is in no partition with quorum; switch {request.Node} off, and run on a member: "
                + $"ocf fence confirm {request.Node}";
        // A node runs at the oldest protocol level until its first quorum. While it is alone, no other node has to
        // understand the command.
        var isLocal = request.IsOff && view.Nodes == NodeSet.Of(off.Self);
        if (view.Level < FeatureLevel.FenceCommands && !isLocal)
            return "a member runs an older release, which lacks this command";
        if (request.Life is null) return null;
        if (request.Life > view.LastLifeOf(target)) return $"unknown incarnation {request.Life} of {request.Node}";
        if (request.IsOff && view.Contains(target) && request.Life == view.LastLifeOf(target))
            return $"{request.Node} is a member, so it is not off";
        if (!request.IsOff && configuration.LevelsOf(target).Count == 0) return "no fence device reaches that node";
        if (request.Patience <= TimeSpan.Zero || request.Patience > FenceNode.MaxPatience)
            return "no answer can take so long";
        return _waiting.Count == MaxWaiting ? $"{MaxWaiting} commands wait on this node already" : null;
    }

    /// <summary>
    /// Returns the answer if the command needs no action, and otherwise null. A command acts only on the incarnation
    /// that it names, and only until that incarnation is off.
    /// </summary>
    private NodeFenced? AnswerWithoutAction(FenceNode request, NodeId target, ulong newest)
    {
        if (request.Life is not { } incarnation)
            return new NodeFenced(FenceOutcome.Failed, $"name the incarnation of {request.Node}: {newest}", newest);
        // Do not confirm: the caller would conclude that the node is off, but it is running again.
        if (incarnation < newest) return new NodeFenced(FenceOutcome.Failed, $"{request.Node} has started again");
        return off.IsOver(target) ? new NodeFenced(FenceOutcome.Confirmed, Why: "") : null;
    }

    private void End(Order order, FenceOutcome outcome, string why, Effects effects)
    {
        Invariant.That((outcome == FenceOutcome.Confirmed) == (why == ""));
        if (_waiting.Remove(order)) effects.Answer(order.Request.Call, new NodeFenced(outcome, why));
    }

    /// <summary>A fence command whose client is waiting for the answer.</summary>
    private sealed record Order(ulong Number, FenceNode Request, NodeId Target, ulong Incarnation);
}
