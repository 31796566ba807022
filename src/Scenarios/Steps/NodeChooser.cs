using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>Resolves the node selectors of a verb to concrete nodes at the moment when its step runs.</summary>
/// <param name="loopNode">The value of <c>$node</c>.</param>
internal sealed class NodeChooser(IStage stage, RandomSource random, NodeId loopNode)
{
    private readonly NodeSet _all = stage.Cluster.AllNodes;

    public NodeSet All => _all;

    public RandomSource RandomSource => random;

    /// <summary>Whether the verb needs nodes that are up or powered, and none of the selected nodes is.</summary>
    public bool HitsNobody { get; private set; }

    /// <summary>Resolves a selector for a verb that affects only nodes whose daemon is running.</summary>
    public NodeSelector Up(NodeSelector nodes) => Hit(nodes, stage.Facts.IsUp);

    /// <summary>Resolves a selector for a verb that affects only nodes that have power.</summary>
    public NodeSelector Powered(NodeSelector nodes) => Hit(nodes, stage.Facts.HasPower);

    public NodeSelector Unpowered(NodeSelector nodes) => Named(nodes, node => !stage.Facts.HasPower(node));

    public NodeSelector OnStandby(NodeSelector nodes) => Named(nodes, stage.Facts.IsStandby);

    /// <summary>Resolves a selector for a verb that affects a node in any state.</summary>
    public NodeSelector Any(NodeSelector nodes) => Named(nodes, _ => true);

    /// <param name="matters">
    /// Tests whether the verb affects a node. The selector <c>any</c> picks among such nodes.
    /// </param>
    public NodeSet Choose(NodeSelector selector, Predicate<NodeId> matters)
    {
        var chosen = NodeSet.Empty;
        foreach (var choice in selector.Choices) chosen |= Choose(choice, matters);
        return chosen;
    }

    /// <summary>Picks up to the given number of nodes at random.</summary>
    public static NodeSet Draw(NodeSet from, int count, RandomSource random)
    {
        var chosen = NodeSet.Empty;
        var rest = from;
        while (chosen.Count < count && !rest.IsEmpty)
        {
            var node = At(rest, (int)random.Below(rest.Count));
            chosen += node;
            rest -= node;
        }

        return chosen;
    }

    public NodeSet Coordinator()
    {
        foreach (var node in _all)
            if (stage.Facts.Quorate(node) && stage.Facts.ViewOf(node) is { } view
                && stage.Facts.IsUp(view.Coordinator))
                return NodeSet.Of(view.Coordinator);
        return NodeSet.Empty;
    }

    /// <summary>
    /// Creates one verb for all nodes if the downtime is fixed or absent. Otherwise creates one verb per node, each
    /// with its own random downtime.
    /// </summary>
    public IReadOnlyList<Verb> EachDown(
        NodeSelector nodes, SpanDistribution? downFor, Func<NodeSelector, SpanDistribution?, Verb> make)
    {
        if (downFor is null or { IsFixed: true }) return [make(nodes, downFor)];
        var verbs = new List<Verb>();
        foreach (var node in nodes.Named)
            verbs.Add(make(NodeSelector.Of(NodeSet.Of(node)), SpanDistribution.Fixed(random.DrawTime(downFor))));
        return verbs;
    }

    private NodeSelector Named(NodeSelector nodes, Predicate<NodeId> matters) =>
        NodeSelector.Of(Choose(nodes, matters));

    private NodeSelector Hit(NodeSelector nodes, Predicate<NodeId> matters)
    {
        var hit = Choose(nodes, matters);
        HitsNobody = Where(hit, matters).IsEmpty;
        return NodeSelector.Of(hit);
    }

    private NodeSet Choose(NodeChoice choice, Predicate<NodeId> matters) => choice.Kind switch
    {
        ChoiceKind.Named => choice.Nodes,
        ChoiceKind.All => _all,
        ChoiceKind.Any => Draw(Where(_all, matters), count: 1, random),
        ChoiceKind.Random => Draw(_all, count: 1, random),
        ChoiceKind.Minority => Draw(_all, (_all.Count - 1) / 2, random),
        ChoiceKind.Majority => Draw(_all, _all.Count / 2 + 1, random),
        ChoiceKind.Coordinator => Coordinator(),
        ChoiceKind.Owner => stage.Facts.ActiveOn(choice.Resource),
        ChoiceKind.Primary => stage.Facts.PromotedOn(choice.Resource),
        ChoiceKind.AnyOwner => Draw(stage.Facts.ActiveOn(choice.Resource), count: 1, random),
        ChoiceKind.AnyPrimary => Draw(stage.Facts.PromotedOn(choice.Resource), count: 1, random),
        ChoiceKind.LoopNode => NodeSet.Of(loopNode),
        _ => throw new InvariantViolation($"the choice {choice.Kind} is not implemented"),
    };

    private static NodeSet Where(NodeSet nodes, Predicate<NodeId> matters)
    {
        var chosen = NodeSet.Empty;
        foreach (var node in nodes)
            if (matters(node))
                chosen += node;
        return chosen;
    }

    private static NodeId At(NodeSet nodes, int index)
    {
        foreach (var node in nodes)
        {
            if (index == 0) return node;
            index--;
        }

        throw new InvariantViolation("no such node in the set");
    }
}
