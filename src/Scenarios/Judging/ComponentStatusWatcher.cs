using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Adds an event to a run's timeline whenever a watched number in a component's status changes, in the simulator or the
/// lab. Each <c>Telling</c> names a component and one of its numbers, and its <c>Say</c> formats a new value.
/// </summary>
internal sealed class ComponentStatusWatcher(
    IFacts facts, IReadOnlyList<Telling> watchedValues, Action<NodeId?, Happening> report)
{
    // By watched value and node: the number that was last seen.
    private readonly long[][] _lastValues = [.. watchedValues.Select(_ => new long[NodeSet.Capacity])];

    /// <summary>Reports each watched value that has changed. Called after a change in the cluster.</summary>
    public void Check()
    {
        for (var i = 0; i < watchedValues.Count; i++)
            foreach (var node in facts.Nodes)
                Check(watchedValues[i], node, ref _lastValues[i][node.Index]);
    }

    /// <summary>
    /// Reports one value of one node if it has changed. Nothing is reported for a node that is down, and a new
    /// incarnation starts from zero.
    /// </summary>
    private void Check(Telling watchedValue, NodeId node, ref long last)
    {
        var value = facts.StatusOf(node, watchedValue.Component)?.NumberOf(watchedValue.Value);
        if (value is { } number && number != last) report(node, new Told(watchedValue.Kind, watchedValue.Say(number)));
        last = value ?? 0;
    }
}
