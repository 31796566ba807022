using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>Tells what happens to components that slices add: in either world, by their status.</summary>
internal sealed class ComponentStory(
    IFacts facts, IReadOnlyList<Telling> tellings, Action<NodeId?, Happening> report)
{
    private readonly long[][] _last = [.. tellings.Select(_ => new long[NodeSet.Capacity])];

    /// <summary>Something has changed.</summary>
    public void Check()
    {
        for (var i = 0; i < tellings.Count; i++)
            foreach (var node in facts.Nodes)
                Check(tellings[i], node, ref _last[i][node.Index]);
    }

    /// <summary>A node that is down says nothing, and a new incarnation begins with zero.</summary>
    private void Check(Telling telling, NodeId node, ref long last)
    {
        var value = facts.StatusOf(node, telling.Component)?.NumberOf(telling.Value);
        if (value is { } number && number != last) report(node, new Told(telling.Kind, telling.Say(number)));
        last = value ?? 0;
    }
}
