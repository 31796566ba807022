using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Changes;

/// <summary>
/// Runs one round of the procedure that removes a node from the cluster. A round is one attempt at the procedure's next
/// step.
/// </summary>
/// <remarks>
/// <list type="number">
/// <item>The first round is only a check. It looks for anything that would block the change, cost the quorum or stop a
/// service, because no command can start the node again once it has left
/// (scenario <c>a-refused-removal-stops-nothing</c>).</item>
/// <item><c>ProcedureDriver</c> drains the node, which moves its resources away.</item>
/// <item>While the node is present, a round checks the leave again, and then makes the node leave
/// (scenario <c>a-removal-is-given-up-if-a-resource-starts-nowhere-else</c>).</item>
/// <item>Once the node is absent, a round commits a revision of the cluster file without the node.</item>
/// </list>
/// A null result means that the round is still waiting. <c>Acceptable</c> means that a check has passed, and
/// <c>Reached</c> that the node is removed. <c>Again</c> starts another round. <c>Blocked</c> does so too, but only
/// until the procedure's timeout. <c>Refused</c> ends the procedure.
/// </remarks>
/// <param name="componentsForCheck">This node's components if the round is only a check; else null.</param>
internal sealed class NodeRemovalRound(
    ProcedureDependencies dependencies, Procedure procedure, Stack? componentsForCheck)
    : ProcedureRound(dependencies, procedure, isCheck: componentsForCheck is not null)
{
    // The command that makes the node leave, and the event that reports its end.
    private OperatorCommand? _leaveCommand;
    private RemovalLeaveEnded? _leaveEnded;

    // The result of validating or committing the file without the node; null while that is in progress.
    private RoundResult? _revisionResult;

    // The request for the resource manager's forecast of the leave, and its answer.
    private RemovalConsidered? _forecastRequest;
    private RemovalForeseen? _forecast;

    private bool _hasCheckedDatabases;

    private string QuorumLossMessage =>
        $"the others would have no quorum without {Goal.Name}; bring back what 'ocf quorum' "
            + $"shows as missing, or first run: ocf node votes {Goal.Name} 0";

    public override void Handle(Event @event)
    {
        base.Handle(@event);
        if (@event is RemovalForeseen forecast && forecast.Question == _forecastRequest) _forecast ??= forecast;
        if (@event is RemovalLeaveEnded ended && ReferenceEquals(ended.Leave, _leaveCommand)) _leaveEnded = ended;
    }

    protected override RoundResult? Run(ParsedFile runningFile, Effects effects)
    {
        // If the configuration no longer has the node (Goal.Name), the revision is committed. The removal is complete
        // once all members use the new nodes and votes.
        if (Cluster.FindNode(Goal.Name) is not { } node)
            return AreVotesInForce
                ? RoundResult.Reached
                : EndWithReason(RoundResult.Again, "not all members run the change yet");
        if (node == Context.Self && IsCheck)
            return EndWithReason(RoundResult.Refused, $"this is {Goal.Name}; run the command on a node that stays");
        var isPresent = Context.PresentNodes.Contains(node);
        if (isPresent && !IsCheck) return MakeNodeLeave(node, effects);

        if (!_hasCheckedDatabases)
        {
            _hasCheckedDatabases = true;
            Remarks.AddRange(FindLostWrites(node));
            if (HasBlockingObjection) return RoundResult.Refused;
        }

        // Edit the node out of the cluster file. A check only validates the edited file; any other round commits it.
        _revisionResult ??=
            EditAndSubmit(id => new EditOutNode(id, runningFile.Content, Goal.Name), RoundResult.Blocked, effects);

        // If the node is still present, this round is a check, which must check the leave too. Blocked means that the
        // validation has added objections to Remarks. The check goes on if the operator could force all of them.
        var isChangeValidated = _revisionResult is RoundResult.Acceptable or RoundResult.Blocked;
        var shouldCheckLeave = isPresent && isChangeValidated && Remarks.TrueForAll(each => each.CanBeForced);
        return shouldCheckLeave ? CheckLeave(node, effects) : _revisionResult;
    }

    /// <summary>
    /// In a check, objects for each database that could elect no primary without the node's copy
    /// (scenario <c>the-only-copy-with-all-writes-is-not-removed</c>).
    /// </summary>
    private IEnumerable<Objection> FindLostWrites(NodeId node)
    {
        if (componentsForCheck?.Of<IManager>() is not IPlanningManager manager) return [];
        if (!Cluster.Resources.Any(each => each.IsDatabase)) return [];
        var situation = manager.Overview.PartialSituation;
        return
            from each in situation.Configuration.Groups
            let copies = DatabaseCopies.Create(each, situation)
            where copies is not null && copies.NeedsCopyOn(node)
            select new Objection(
                $"only the copy on {Goal.Name} is known to have all acknowledged writes of '{copies.Id}'; "
                + "first let a standby catch up with it",
                CanBeForced: true);
    }

    /// <summary>
    /// Asks the resource manager what would happen if the node left. Returns null until it has answered.
    /// </summary>
    private RoundResult? CheckLeave(NodeId node, Effects effects)
    {
        // Only the standard resource manager can forecast a leave. With another one, the operator must make the node
        // leave first.
        if (componentsForCheck is not null && componentsForCheck.Of<IManager>() is not ResourceManager)
            return EndWithReason(RoundResult.Refused, ChangeRules.CreateStillMemberObjection(Goal.Name).Why);
        if (_forecastRequest is null)
        {
            _forecastRequest = new RemovalConsidered(node, IsDraining: !IsCheck);
            effects.Raise(_forecastRequest);
        }
        if (_forecast is null) return null;
        var (_, obstacle, unplaceableResources) = _forecast;
        if (obstacle == LeaveObstacle.None)
        {
            foreach (var id in unplaceableResources)
                Remarks.Add(new($"no other node would run '{id}'; see 'ocf why {id}'", CanBeForced: true));
        }

        return obstacle switch
        {
            LeaveObstacle.StillDraining =>
                EndWithReason(RoundResult.Again, $"the resources of {Goal.Name} are still moving"),
            LeaveObstacle.Unmanaged => EndWithReason(
                RoundResult.Refused,
                $"{Goal.Name} would leave resources running that are unmanaged or in maintenance; end that first"),
            LeaveObstacle.Quorum =>
                EndWithReason(IsCheck ? RoundResult.Refused : RoundResult.Blocked, QuorumLossMessage),
            LeaveObstacle.FailedStop =>
                EndWithReason(RoundResult.Refused, $"{Goal.Name} could not stop all its resources; see 'ocf status'"),
            _ => HasBlockingObjection ? RoundResult.Refused : RoundResult.Acceptable,
        };
    }

    /// <summary>
    /// Makes the node leave, after checking the quorum again because another member may have gone since the first
    /// check. The round ends with the view that lacks the node.
    /// </summary>
    private RoundResult? MakeNodeLeave(NodeId node, Effects effects)
    {
        // The leave command has ended, but the view still has the node. Unless it was refused, another round follows.
        if (_leaveEnded is { Outcome: var outcome, Why: var reason })
            return EndWithReason(outcome == OperatorOutcome.Refused ? RoundResult.Refused : RoundResult.Again, reason);
        if (_leaveCommand is not null) return null;
        if (!Context.KeepsQuorumWithout(node)) return EndWithReason(RoundResult.Blocked, QuorumLossMessage);

        // The node may have returned after the commit of its removal. Nothing can refuse the removal then, and its
        // resources may be unable to start elsewhere until it has left
        // (scenario `a-remote-node-that-applies-a-removal-first-is-not-fenced`).
        var isCommitted = Dependencies.Follower.AwaitedRemovals.Contains(node);
        var checkResult = isCommitted ? RoundResult.Acceptable : CheckLeave(node, effects);
        if (checkResult != RoundResult.Acceptable) return checkResult;
        _leaveCommand = new OperatorCommand(OperatorAction.Leave, node, Resource: 0)
        {
            Patience = Procedure.Timeout, IsForced = Procedure.IsForced, IsForRemoval = true,
        };
        effects.Raise(new RemovalLeaveWanted(_leaveCommand));
        return null;
    }
}
