using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Watches numbers in the status of the components that testbed slices add, and reports a timeline event whenever one
/// changes. Works in both the simulator and the lab.
/// </summary>
internal sealed class ComponentStory(
    IFacts facts, IReadOnlyList<Telling> tellings, Action<NodeId?, Happening> report)
{
    // By watched value and node: the number that was last seen.
    private readonly long[][] _last = [.. tellings.Select(_ => new long[NodeSet.Capacity])];

    /// <summary>Reports each watched value that has changed. Called after a change in the cluster.</summary>
    public void Check()
    {
        for (var i = 0; i < tellings.Count; i++)
            foreach (var node in facts.Nodes)
                Check(tellings[i], node, ref _last[i][node.Index]);
    }

    /// <summary>
    /// Reports one value of one node if it has changed. Nothing is reported for a node that is down, and a new
    /// incarnation starts from zero.
    /// </summary>
    private void Check(Telling telling, NodeId node, ref long last)
    {
        var value = facts.StatusOf(node, telling.Component)?.NumberOf(telling.Value);
        if (value is { } number && number != last) report(node, new Told(telling.Kind, telling.Say(number)));
        last = value ?? 0;
    }
}
