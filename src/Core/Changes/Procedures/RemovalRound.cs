using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Changes;

/// <summary>
/// Has a node leave, and then removes it by one revision. No command can start the node again, so the check finds
/// whatever would stop the change, the quorum or a service (a-refused-removal-stops-nothing).
/// </summary>
/// <param name="asked">For a check: the components of this node.</param>
internal sealed class RemovalRound(ProcedureTools tools, Procedure procedure, Stack? asked)
    : ProcedureRound(tools, procedure, isCheck: asked is not null)
{
    private OperatorCommand? _leave;
    private RemovalLeaveEnded? _ended;
    private RoundEnd? _changed;
    private bool _isGathering;

    private string QuorumLoss => $"the others would have no quorum without {Goal.Name}; bring back what 'ocf quorum' "
        + $"shows as missing, or first run: ocf node votes {Goal.Name} 0";

    public override void Take(Event happened)
    {
        base.Take(happened);
        if (happened is RemovalLeaveEnded ended && ReferenceEquals(ended.Leave, _leave)) _ended = ended;
    }

    protected override RoundEnd? Run(ParsedFile running, Effects effects)
    {
        if (Cluster.FindNode(Goal.Name) is not { } node)
            return AreVotesInForce ? RoundEnd.Reached : Because(RoundEnd.Again, "not all members run the change yet");
        if (node == Context.Self)
            return Because(RoundEnd.Refused, $"this is {Goal.Name}; run the command on a node that stays");
        var isPresent = Context.Present.Contains(node);
        if (isPresent && !IsCheck) return Leave(node, effects);
        _changed ??= Change(id => new EditOutNode(id, running.Content, Goal.Name), RoundEnd.Blocked, effects);
        var judgesLeave = isPresent && _changed is RoundEnd.Acceptable or RoundEnd.Blocked
            && Remarks.TrueForAll(each => each.CanBeForced);
        return judgesLeave ? CheckLeave(node, effects) : _changed;
    }

    private RoundEnd? CheckLeave(NodeId node, Effects effects)
    {
        if (asked?.Of<IManager>() is not ResourceManager manager)
            return Because(RoundEnd.Refused, ChangeRules.StillMember(Goal.Name).Why);
        if (!_isGathering)
        {
            _isGathering = true;
            effects.Raise(new RemovalConsidered());
            return null;
        }

        if (manager.Picture.Now is not { } now) return null;
        var run = DryRun.OfCommand(now, manager.Decisions, OperatorAction.Leave, node, [""]);
        if (run.Detached.Contains(node))
            return Because(
                RoundEnd.Refused,
                $"{Goal.Name} would leave resources running that are unmanaged or in maintenance; end that first");
        if (!run.KeepsQuorum) return Because(RoundEnd.Refused, QuorumLoss);
        if (run.After.Members.Contains(node))
            return Because(RoundEnd.Refused, $"{Goal.Name} could not stop all its resources; see 'ocf status'");
        foreach (var each in Cluster.Resources)
            if (now.Table.RunningOn(each.Index) == NodeSet.Of(node) && run.After.Table.RunningOn(each.Index).IsEmpty)
                Remarks.Add(new($"no other node would run '{each.Id}'; see 'ocf why {each.Id}'", CanBeForced: true));
        return HasObjection ? RoundEnd.Refused : RoundEnd.Acceptable;
    }

    /// <summary>The view without the node ends this round. Another member may have gone since the check.</summary>
    private RoundEnd? Leave(NodeId node, Effects effects)
    {
        if (_ended is { Outcome: var outcome, Why: var why })
            return Because(outcome == OperatorOutcome.Refused ? RoundEnd.Refused : RoundEnd.Again, why);
        if (_leave is not null) return null;
        var staying = (Context.Present & Cluster.MemberNodes) - node;
        if (!new QuorumForecast(Context.Quorum, null).WouldWinAfterLeave(Cluster, staying))
            return Because(RoundEnd.Blocked, QuorumLoss);
        _leave = new OperatorCommand(OperatorAction.Leave, node, 0)
        {
            Patience = Procedure.Timeout, IsForced = Procedure.IsForced, IsForRemoval = true,
        };
        effects.Raise(new RemovalLeaveWanted(_leave));
        return null;
    }
}
