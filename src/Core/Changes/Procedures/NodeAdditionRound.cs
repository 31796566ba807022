using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Changes;

/// <summary>
/// One attempt (a "round") at the procedure that adds a node, or only a check of that procedure. It submits a single
/// revision with the new node, which is committed once the <see cref="LearnerConnectivityCheck"/> has succeeded. The
/// result <c>Again</c> asks for another round later, and a null result means that this round is still waiting.
/// </summary>
internal sealed class NodeAdditionRound(ProcedureDependencies dependencies, Procedure procedure, bool isCheck)
    : ProcedureRound(dependencies, procedure, isCheck)
{
    protected override RoundResult? Run(ParsedFile runningFile, Effects effects)
    {
        if (Goal.Node is not { } node) return EndWithReason(RoundResult.Refused, "the request names no node");
        if (Cluster.FindNode(node.Name) == node.Id)
        {
            // The node is configured already, so it only remains to wait until it is a voting member.
            if (Context.PresentNodes.Contains(node.Id) && AreVotesInForce) return RoundResult.Reached;
            return IsCheck
                ? RoundResult.Acceptable
                : EndWithReason(RoundResult.Again, $"{node.Name} is added but no member; see its log");
        }

        // Despite its name, Goal.OldKey is here the key file that the new node was given with its invitation.
        var invitationKey = Goal.OldKey;
        if (runningFile.KeyFiles is [var currentKey, ..] && currentKey != invitationKey)
            return EndWithReason(RoundResult.Refused, $"the key has been replaced since {node.Name} was invited");
        return EditAndSubmit(
            id => new EditInNode(id, runningFile.Content, node, Goal.Zone), RoundResult.Refused, effects);
    }
}
