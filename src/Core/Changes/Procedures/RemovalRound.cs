using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Changes;

/// <summary>
/// A round of the procedure that removes a node: drain the node, make it leave, and commit one revision without it. No
/// command can start the node again once it has left. So the round first checks for anything that would block the
/// change, cost the quorum or stop a service (a-refused-removal-stops-nothing), and checks again after the resources
/// have moved (a-removal-is-given-up-if-a-resource-starts-nowhere-else).
/// </summary>
/// <param name="asked">This node's components if the round is only a check; else null.</param>
internal sealed class RemovalRound(ProcedureTools tools, Procedure procedure, Stack? asked)
    : ProcedureRound(tools, procedure, isCheck: asked is not null)
{
    // The command that makes the node leave, and the event that reports its end.
    private OperatorCommand? _leave;
    private RemovalLeaveEnded? _ended;

    // The result of validating or committing the file without the node; null while that is in progress.
    private RoundEnd? _changed;

    // The request for the resource manager's forecast of the leave, and its answer.
    private RemovalConsidered? _question;
    private RemovalForeseen? _foreseen;

    private string QuorumLoss => $"the others would have no quorum without {Goal.Name}; bring back what 'ocf quorum' "
        + $"shows as missing, or first run: ocf node votes {Goal.Name} 0";

    public override void Handle(Event @event)
    {
        base.Handle(@event);
        if (@event is RemovalForeseen foreseen && foreseen.Question == _question) _foreseen ??= foreseen;
        if (@event is RemovalLeaveEnded ended && ReferenceEquals(ended.Leave, _leave)) _ended = ended;
    }

    protected override RoundEnd? Run(ParsedFile running, Effects effects)
    {
        if (Cluster.FindNode(Goal.Name) is not { } node)
            return AreVotesInForce ? RoundEnd.Reached : Because(RoundEnd.Again, "not all members run the change yet");
        if (node == Context.Self && IsCheck)
            return Because(RoundEnd.Refused, $"this is {Goal.Name}; run the command on a node that stays");
        var isPresent = Context.Present.Contains(node);
        if (isPresent && !IsCheck) return Leave(node, effects);
        _changed ??= Change(id => new EditOutNode(id, running.Content, Goal.Name), RoundEnd.Blocked, effects);
        // If the node is still present, this round is only a check. It goes on to check the leave, unless the change
        // has an objection that cannot be forced.
        var judgesLeave = isPresent && _changed is RoundEnd.Acceptable or RoundEnd.Blocked
            && Remarks.TrueForAll(each => each.CanBeForced);
        return judgesLeave ? CheckLeave(node, effects) : _changed;
    }

    /// <summary>
    /// Asks the resource manager what would happen if the node left. Returns null until it has answered.
    /// </summary>
    private RoundEnd? CheckLeave(NodeId node, Effects effects)
    {
        // Only the standard resource manager can make that forecast.
        if (asked is not null && asked.Of<IManager>() is not ResourceManager)
            return Because(RoundEnd.Refused, ChangeRules.StillMember(Goal.Name).Why);
        if (_question is null)
        {
            _question = new RemovalConsidered(node, IsDraining: !IsCheck);
            effects.Raise(_question);
        }
        if (_foreseen is not var (_, obstacle, lost)) return null;
        if (obstacle == LeaveObstacle.None)
        {
            foreach (var id in lost)
                Remarks.Add(new($"no other node would run '{id}'; see 'ocf why {id}'", CanBeForced: true));
        }

        return obstacle switch
        {
            LeaveObstacle.StillDraining => Because(RoundEnd.Again, $"the resources of {Goal.Name} are still moving"),
            LeaveObstacle.Unmanaged => Because(
                RoundEnd.Refused,
                $"{Goal.Name} would leave resources running that are unmanaged or in maintenance; end that first"),
            LeaveObstacle.Quorum => Because(IsCheck ? RoundEnd.Refused : RoundEnd.Blocked, QuorumLoss),
            LeaveObstacle.FailedStop =>
                Because(RoundEnd.Refused, $"{Goal.Name} could not stop all its resources; see 'ocf status'"),
            _ => HasObjection ? RoundEnd.Refused : RoundEnd.Acceptable,
        };
    }

    /// <summary>
    /// Makes the node leave, after checking the quorum again because another member may have gone since the first
    /// check. The round ends with the view that lacks the node.
    /// </summary>
    private RoundEnd? Leave(NodeId node, Effects effects)
    {
        if (_ended is { Outcome: var outcome, Why: var why })
            return Because(outcome == OperatorOutcome.Refused ? RoundEnd.Refused : RoundEnd.Again, why);
        if (_leave is not null) return null;
        if (!Context.CanSpare(node)) return Because(RoundEnd.Blocked, QuorumLoss);
        var end = CheckLeave(node, effects);
        if (end != RoundEnd.Acceptable) return end;
        _leave = new OperatorCommand(OperatorAction.Leave, node, Resource: 0)
        {
            Patience = Procedure.Timeout, IsForced = Procedure.IsForced, IsForRemoval = true,
        };
        effects.Raise(new RemovalLeaveWanted(_leave));
        return null;
    }
}
