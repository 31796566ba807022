using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>Of how many nodes something must be true.</summary>
internal enum Quantifier
{
    /// <summary>Of each one that is meant, and of at least one: nothing is true of no node.</summary>
    Each,

    Any,

    /// <summary>Of more than half of all nodes.</summary>
    Majority,
}

/// <summary>Something that is true of nodes: <c>up(alice)</c>, <c>fenced(any)</c>, <c>quorate(majority)</c>.</summary>
internal sealed class NodePredicate(Func<IFacts, NodeId, bool?> ask, Quantifier quantifier, NodesNode nodes) : TruthNode
{
    public override bool? Holds(in Scope scope)
    {
        if (nodes.Value(scope) is not { } meant) return HoldsWithinBounds(scope);
        var (trueOf, unknown) = (0, 0);
        foreach (var node in meant)
        {
            var answer = ask(scope.Facts, node);
            if (answer == true) trueOf++;
            else if (answer is null) unknown++;
        }

        // What is not known of some nodes leaves the whole open only if their answers could still decide it.
        var least = IsEnough(trueOf, meant.Count);
        return least == IsEnough(trueOf + unknown, meant.Count) ? least : null;
    }

    /// <summary>It is false if it fails for a certain node, and true if it holds for all possible ones.</summary>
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
