using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Changes;

/// <summary>
/// A round of the procedure that adds a node. It commits a single revision, once the <see cref="LearnerTrial"/> has
/// succeeded.
/// </summary>
internal sealed class AdditionRound(ProcedureTools tools, Procedure procedure, bool isCheck)
    : ProcedureRound(tools, procedure, isCheck)
{
    protected override RoundEnd? Run(ParsedFile running, Effects effects)
    {
        if (Goal.Node is not { } node) return Because(RoundEnd.Refused, "the request names no node");
        if (Cluster.FindNode(node.Name) == node.Id)
        {
            // The node is configured already, so it only remains to wait until it is a voting member.
            if (Context.Present.Contains(node.Id) && AreVotesInForce) return RoundEnd.Reached;
            return IsCheck
                ? RoundEnd.Acceptable
                : Because(RoundEnd.Again, $"{node.Name} is added but no member; see its log");
        }
        if (running.KeyFiles is [var key, ..] && key != Goal.OldKey)
            return Because(RoundEnd.Refused, $"the key has been replaced since {node.Name} was invited");
        return Change(id => new EditInNode(id, running.Content, node, Goal.Zone), RoundEnd.Refused, effects);
    }
}
