using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Changes;

/// <summary>
/// One attempt (a "round") at the procedure that adds a node, or only a check of that procedure. It submits a revision
/// with the new node, which is committed once the <see cref="LearnerConnectivityCheck"/> has succeeded. The result
/// <c>Again</c> asks for another round later, and a null result means that this round is still waiting.
/// </summary>
/// <remarks>
/// The vote of a node with an empty store counts only once that node has caught up in a view with quorum. If three
/// nodes add a fourth and one of them fails before that, two votes of four remain, and the new node can never catch up.
/// So a node whose vote raises the majority is added without a vote, and gets it by a second revision
/// (scenario <c>a-member-that-dies-in-an-addition-costs-no-quorum</c>).
/// </remarks>
internal sealed class NodeAdditionRound(ProcedureDependencies dependencies, Procedure procedure, bool isCheck)
    : ProcedureRound(dependencies, procedure, isCheck)
{
    /// <summary>Returns the members that an addition has left without a vote, and that have got none since.</summary>
    public static NodeSet FindNodesOwedVote(ClusterConfiguration cluster, Procedure? latest)
    {
        var nodes = latest?.OwedVotes ?? NodeSet.Empty;
        if (latest is { IsOpen: true, DefersVote: true } && cluster.FindNode(latest.Goal.Name) is { } added)
            nodes += added;
        return (nodes & cluster.MemberNodes).Where(node => cluster.Nodes[node.Index].Votes == 0);
    }

    /// <summary>Whether a new procedure with this goal adds its node without a vote at first.</summary>
    /// <param name="latest">The procedure that the new one follows or replaces.</param>
    public static bool MustDeferVote(ChangeContext context, ProcedureGoal goal, Procedure? latest)
    {
        if (goal.Kind != ProcedureKind.AddNode || context.Level < FeatureLevel.DeferredVotes) return false;
        var cluster = context.Configuration;
        // A repeated request takes over the vote that an earlier one has yet to give.
        if (cluster.FindNode(goal.Name) is { } added) return FindNodesOwedVote(cluster, latest).Contains(added);

        // Under quorum rules, the previous electorate stays in force until the new node has caught up. One or two nodes
        // have rules of their own for growing.
        if (context.Quorum is not null || cluster.MemberNodes.Count < 3) return false;
        var totalVotes = new Votes(cluster.Nodes).Total;
        return totalVotes > 1 && int.IsOddInteger(totalVotes);
    }

    protected override RoundResult? Run(ParsedFile runningFile, Effects effects)
    {
        if (Goal.Node is not { } node) return EndWithReason(RoundResult.Refused, "the request names no node");
        if (Cluster.FindNode(node.Name) == node.Id) return CompleteAddition(node, runningFile, effects);

        // Despite its name, Goal.OldKey is here the key file that the new node was given with its invitation.
        var invitationKey = Goal.OldKey;
        if (runningFile.KeyFiles is [var currentKey, ..] && currentKey != invitationKey)
            return EndWithReason(RoundResult.Refused, $"the key has been replaced since {node.Name} was invited");

        // A check validates the final file, in which the node has its vote.
        var hasVote = IsCheck || !Procedure.DefersVote;
        return EditAndSubmit(
            id => new EditInNode(id, runningFile.Content, node, Goal.Zone, hasVote), RoundResult.Refused, effects);
    }

    /// <summary>Waits until the configured node is a voting member, and gives it a vote that was deferred.</summary>
    private RoundResult? CompleteAddition(NodeContact node, ParsedFile runningFile, Effects effects)
    {
        var isMember = Context.PresentNodes.Contains(node.Id) && AreVotesInForce;
        var awaitsVote = Procedure.DefersVote
            && Cluster.MemberNodes.Contains(node.Id) && Cluster.Nodes[node.Id.Index].Votes == 0;
        if (isMember && !awaitsVote) return RoundResult.Reached;
        if (IsCheck) return RoundResult.Acceptable;
        if (!isMember) return EndWithReason(RoundResult.Again, $"{node.Name} is added but no member; see its log");
        if (!Procedure.HasCaughtUp)
            return EndWithReason(RoundResult.Again, $"{node.Name} has no vote until it has caught up; see its log");

        // The first revision is committed, so an obstacle only delays the second.
        return EditAndSubmit(id => new EditInVote(id, runningFile.Content, node.Name), RoundResult.Again, effects);
    }
}
