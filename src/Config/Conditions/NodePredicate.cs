using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>For how many nodes a predicate must hold.</summary>
internal enum Quantifier
{
    /// <summary>For every given node. The predicate is false for an empty set.</summary>
    Each,

    Any,

    /// <summary>For more than half of all nodes.</summary>
    Majority,
}

/// <summary>
/// A predicate applied to a set of nodes: <c>up(alice)</c>, <c>fenced(any)</c>, <c>quorate(majority)</c>.
/// </summary>
internal sealed class NodePredicate(Func<IFacts, NodeId, bool?> ask, Quantifier quantifier, NodesNode nodes)
    : BooleanNode
{
    public override bool? Holds(in Scope scope)
    {
        if (nodes.Value(scope) is not { } meant) return HoldsWithinBounds(scope);
        var trueOf = 0;
        var unknown = 0;
        foreach (var node in meant)
        {
            var answer = ask(scope.Facts, node);
            if (answer == true) trueOf++;
            else if (answer is null) unknown++;
        }

        // Unknown answers make the result unknown only if they could still change it.
        var least = IsEnough(trueOf, meant.Count);
        var holdsAtBest = IsEnough(trueOf + unknown, meant.Count);
        return least == holdsAtBest ? least : null;
    }

    /// <summary>
    /// Evaluates the predicate for a set that is known only by its bounds. The result is false if it fails for a node
    /// that is certainly in the set, true if it holds for all that may be, and else unknown.
    /// </summary>
    private bool? HoldsWithinBounds(in Scope scope)
    {
        if (quantifier != Quantifier.Each || nodes.Bounds(scope) is not { } meant) return null;
        var holdsForAll = !meant.Certain.IsEmpty;
        foreach (var node in meant.Possible)
        {
            var answer = ask(scope.Facts, node);
            if (answer == false && meant.Certain.Contains(node)) return false;
            holdsForAll &= answer == true;
        }

        return holdsForAll ? true : null;
    }

    private bool IsEnough(int trueOf, int meant) => quantifier switch
    {
        Quantifier.Any => trueOf > 0,
        Quantifier.Majority => trueOf * 2 > meant,
        _ => trueOf > 0 && trueOf == meant,
    };

    public override void Visit(Action<ConditionNode> visitor)
    {
        nodes.Visit(visitor);
        base.Visit(visitor);
    }
}
