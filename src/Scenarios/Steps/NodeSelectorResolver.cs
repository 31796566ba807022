using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>Resolves the node selectors of a verb to concrete nodes at the moment when its step runs.</summary>
/// <param name="loopNode">The value of <c>$node</c>.</param>
internal sealed class NodeSelectorResolver(IScenarioHost host, RandomSource random, NodeId loopNode)
{
    private readonly NodeSet _allNodes = host.Cluster.AllNodes;

    public NodeSet All => _allNodes;

    public RandomSource RandomSource => random;

    /// <summary>Whether the verb needs nodes that are up or powered, and none of the selected nodes is.</summary>
    public bool AffectsNoNode { get; private set; }

    /// <summary>Resolves a selector for a verb that affects only nodes whose daemon is running.</summary>
    public NodeSelector ResolveRunning(NodeSelector nodes) => ResolveAndRecordEffect(nodes, host.Facts.IsUp);

    /// <summary>Resolves a selector for a verb that affects only nodes that have power.</summary>
    public NodeSelector ResolvePowered(NodeSelector nodes) => ResolveAndRecordEffect(nodes, host.Facts.HasPower);

    public NodeSelector ResolveUnpowered(NodeSelector nodes) => Resolve(nodes, node => !host.Facts.HasPower(node));

    public NodeSelector ResolveStandby(NodeSelector nodes) => Resolve(nodes, host.Facts.IsStandby);

    /// <summary>Resolves a selector for a verb that affects a node in any state.</summary>
    public NodeSelector ResolveAny(NodeSelector nodes) => Resolve(nodes, _ => true);

    /// <param name="isAffected">
    /// Tests whether the verb affects a node. The selector <c>any</c> picks among such nodes.
    /// </param>
    public NodeSet Choose(NodeSelector selector, Predicate<NodeId> isAffected)
    {
        var chosen = NodeSet.Empty;
        foreach (var choice in selector.Choices) chosen |= Choose(choice, isAffected);
        return chosen;
    }

    /// <summary>Picks up to the given number of nodes at random.</summary>
    public static NodeSet PickRandom(NodeSet from, int count, RandomSource random)
    {
        var chosen = NodeSet.Empty;
        var remaining = from;
        while (chosen.Count < count && !remaining.IsEmpty)
        {
            var node = GetNodeAt(remaining, (int)random.Below(remaining.Count));
            chosen += node;
            remaining -= node;
        }

        return chosen;
    }

    /// <summary>Returns the running coordinator of the first view with quorum, or an empty set.</summary>
    public NodeSet FindCoordinator()
    {
        foreach (var node in _allNodes)
            if (host.Facts.Quorate(node) && host.Facts.ViewOf(node) is { } view
                && host.Facts.IsUp(view.Coordinator))
                return NodeSet.Of(view.Coordinator);
        return NodeSet.Empty;
    }

    /// <summary>
    /// Creates one verb for all nodes if the downtime is fixed or absent. Otherwise creates one verb per node, each
    /// with its own random downtime.
    /// </summary>
    public IReadOnlyList<Verb> CreateVerbsWithDowntime(
        NodeSelector nodes, SpanDistribution? downFor, Func<NodeSelector, SpanDistribution?, Verb> createVerb)
    {
        if (downFor is null or { IsFixed: true }) return [createVerb(nodes, downFor)];
        var verbs = new List<Verb>();
        foreach (var node in nodes.Named)
            verbs.Add(createVerb(NodeSelector.Of(NodeSet.Of(node)), SpanDistribution.Fixed(random.DrawTime(downFor))));
        return verbs;
    }

    private NodeSelector Resolve(NodeSelector nodes, Predicate<NodeId> isAffected) =>
        NodeSelector.Of(Choose(nodes, isAffected));

    private NodeSelector ResolveAndRecordEffect(NodeSelector nodes, Predicate<NodeId> isAffected)
    {
        var selected = Choose(nodes, isAffected);
        AffectsNoNode = FilterNodes(selected, isAffected).IsEmpty;
        return NodeSelector.Of(selected);
    }

    private NodeSet Choose(NodeChoice choice, Predicate<NodeId> isAffected) => choice.Kind switch
    {
        ChoiceKind.Named => choice.Nodes,
        ChoiceKind.All => _allNodes,
        ChoiceKind.Any => PickRandom(FilterNodes(_allNodes, isAffected), count: 1, random),
        ChoiceKind.Random => PickRandom(_allNodes, count: 1, random),
        ChoiceKind.Minority => PickRandom(_allNodes, (_allNodes.Count - 1) / 2, random),
        ChoiceKind.Majority => PickRandom(_allNodes, _allNodes.Count / 2 + 1, random),
        ChoiceKind.Coordinator => FindCoordinator(),
        ChoiceKind.Owner => host.Facts.ActiveOn(choice.Resource),
        ChoiceKind.Primary => host.Facts.PromotedOn(choice.Resource),
        ChoiceKind.AnyOwner => PickRandom(host.Facts.ActiveOn(choice.Resource), count: 1, random),
        ChoiceKind.AnyPrimary => PickRandom(host.Facts.PromotedOn(choice.Resource), count: 1, random),
        ChoiceKind.LoopNode => NodeSet.Of(loopNode),
        _ => throw new InvariantViolation($"the choice {choice.Kind} is not implemented"),
    };

    private static NodeSet FilterNodes(NodeSet nodes, Predicate<NodeId> isAffected)
    {
        var chosen = NodeSet.Empty;
        foreach (var node in nodes)
            if (isAffected(node))
                chosen += node;
        return chosen;
    }

    private static NodeId GetNodeAt(NodeSet nodes, int index)
    {
        foreach (var node in nodes)
        {
            if (index == 0) return node;
            index--;
        }

        throw new InvariantViolation("no such node in the set");
    }
}
