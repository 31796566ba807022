using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Tracks how much of each node's capacity is in use (paper 4.4.5). Placement only ensures that the final state fits. A
/// start must also wait for the stop that makes room for it, or two virtual machines would share the memory of one.
/// </summary>
internal sealed class CapacityTracker
{
    // By node index: the free amount of each kind of capacity, such as memory. A node's entry is computed on first use,
    // and Reserve lowers it for each start that is sent, until Clear is called.
    private readonly SortedDictionary<byte, SortedDictionary<string, long>> _freeByNode = [];

    public void Clear() => _freeByNode.Clear();

    /// <summary>Whether the step's node has enough free capacity for the resource now.</summary>
    public bool HasCapacityFor(in PlannedAction step, in Situation situation)
    {
        var cluster = situation.Configuration;
        var node = step.Node;
        var needs = cluster.Resources[step.Resource].Utilization;
        // The default placement strategy ignores capacity.
        if (needs.Count == 0 || cluster.Properties.PlacementStrategy == PlacementStrategy.Default) return true;
        // A resource that is not stopped already occupies its capacity.
        if (situation.Table[node, step.Resource].State != ResourceState.Stopped) return true;
        if (!_freeByNode.TryGetValue(node.Index, out var free))
        {
            free = new(StringComparer.Ordinal);
            _freeByNode[node.Index] = free;
            foreach (var (name, amount) in cluster.Nodes[node.Index].Utilization) free[name] = amount;
            // Subtract the resources that are active on the node, or have an action under way there.
            foreach (var each in cluster.Resources)
                if (situation.Table[node, each.Index].State != ResourceState.Stopped
                    || situation.IsPending(each.Index, node))
                    Reserve(each, node);
        }

        return needs.All(need => need.Value <= 0 || need.Value <= free.GetValueOrDefault(need.Key));
    }

    /// <summary>Subtracts the resource's needs from the node's free capacity, if that has been computed.</summary>
    public void Reserve(Resource resource, NodeId node)
    {
        if (!_freeByNode.TryGetValue(node.Index, out var free)) return;
        foreach (var (name, amount) in resource.Utilization) free[name] = free.GetValueOrDefault(name) - amount;
    }
}
