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
internal sealed class NodePredicate(Func<IFacts, NodeId, bool?> predicate, Quantifier quantifier, NodesNode nodes)
    : BooleanNode
{
    /// <summary>Evaluates the condition. Here and in the predicate's answers, null means unknown.</summary>
    public override bool? Holds(in Scope scope)
    {
        if (nodes.Value(scope) is not { } nodeSet) return HoldsWithinBounds(scope);
        var trueCount = 0;
        var unknownCount = 0;
        foreach (var node in nodeSet)
        {
            var answer = predicate(scope.Facts, node);
            if (answer == true) trueCount++;
            else if (answer is null) unknownCount++;
        }

        // Unknown answers make the result unknown only if they could still change it.
        var holdsAtWorst = SatisfiesQuantifier(trueCount, nodeSet.Count);
        var holdsAtBest = SatisfiesQuantifier(trueCount + unknownCount, nodeSet.Count);
        return holdsAtWorst == holdsAtBest ? holdsAtWorst : null;
    }

    /// <summary>
    /// Evaluates the condition when the set of nodes is not known exactly: some nodes are certainly in it, and more may
    /// be. The result is false if the predicate fails for a node that is certainly in the set. It is true if the set
    /// cannot be empty and the predicate holds for every possible node. Otherwise it is unknown.
    /// </summary>
    private bool? HoldsWithinBounds(in Scope scope)
    {
        if (quantifier != Quantifier.Each || nodes.Bounds(scope) is not { } bounds) return null;
        var holdsForAll = !bounds.Certain.IsEmpty;
        foreach (var node in bounds.Possible)
        {
            var answer = predicate(scope.Facts, node);
            if (answer == false && bounds.Certain.Contains(node)) return false;
            holdsForAll &= answer == true;
        }

        return holdsForAll ? true : null;
    }

    private bool SatisfiesQuantifier(int trueCount, int nodeCount) => quantifier switch
    {
        Quantifier.Any => trueCount > 0,
        Quantifier.Majority => trueCount * 2 > nodeCount,
        _ => trueCount > 0 && trueCount == nodeCount,
    };

    public override void Visit(Action<ConditionNode> visitor)
    {
        nodes.Visit(visitor);
        base.Visit(visitor);
    }
}
