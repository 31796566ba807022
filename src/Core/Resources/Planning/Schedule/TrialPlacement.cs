using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>One instance of a role is added to a node, or removed from it.</summary>
internal readonly record struct PlacementChange(ResourceRole Role, NodeId Node, bool IsAdded);

/// <summary>The nodes of each role and the load of each node during a <see cref="PlacementSearch"/>.</summary>
internal sealed class TrialPlacement
{
    private readonly ClusterConfiguration _cluster;
    private readonly bool _countsCapacity;
    // Indexed by role. Each resource has two roles: started and promoted.
    private readonly NodeSet[] _nodesByRole;

    // By node: the capacity that is left, and the resources that use some.
    private readonly SortedDictionary<string, long>[] _freeCapacity;
    private readonly SortedSet<int>[] _consumers;

    public TrialPlacement(ClusterSchedule schedule)
    {
        _cluster = schedule.Input.Model.Cluster;
        _countsCapacity = schedule.State.Options.CountsCapacity;
        _nodesByRole = new NodeSet[2 * _cluster.Resources.Count];
        _freeCapacity = [.. _cluster.Nodes.Select(_ => new SortedDictionary<string, long>(StringComparer.Ordinal))];
        _consumers = [.. _cluster.Nodes.Select(_ => new SortedSet<int>())];
        foreach (var node in _cluster.AllNodes)
            foreach (var (name, amount) in _cluster.Nodes[node.Index].Utilization)
                _freeCapacity[node.Index][name] = amount;
        for (var index = 0; index < _nodesByRole.Length; index++)
            foreach (var node in schedule.GetFinalNodes(ResourceRole.FromIndex(index)))
                Apply(new PlacementChange(ResourceRole.FromIndex(index), node, IsAdded: true));
    }

    public NodeSet this[ResourceRole role] => _nodesByRole[role.Index];

    public void Apply(PlacementChange change)
    {
        var (role, node, isAdded) = change;
        _nodesByRole[role.Index] = isAdded ? this[role] + node : this[role] - node;
        var utilization = GetUtilization(role);
        if (utilization is not [_, ..]) return;
        if (isAdded) _consumers[node.Index].Add(role.Resource);
        else _consumers[node.Index].Remove(role.Resource);
        var free = _freeCapacity[node.Index];
        foreach (var (name, amount) in utilization)
            free[name] = free.GetValueOrDefault(name) + (isAdded ? -amount : amount);
    }

    public void Undo(PlacementChange change) => Apply(change with { IsAdded = !change.IsAdded });

    /// <summary>
    /// Returns the name of a capacity that the role uses and that is overcommitted on the node, or null if it fits.
    /// </summary>
    public string? FindShortage(ResourceRole role, NodeId node)
    {
        foreach (var (name, amount) in GetUtilization(role))
            if (amount > 0 && _freeCapacity[node.Index].GetValueOrDefault(name) < 0)
                return name;
        return null;
    }

    /// <summary>
    /// Returns the lowest resource index, starting at <paramref name="startIndex"/>, that uses capacity on the node;
    /// null if there is none.
    /// </summary>
    public int? FindNextConsumer(NodeId node, int startIndex)
    {
        foreach (var resource in _consumers[node.Index].GetViewBetween(startIndex, int.MaxValue)) return resource;
        return null;
    }

    public bool UsesCapacity(int resource, string capacityName) =>
        _cluster.Resources[resource].Utilization.Any(need => need.Key == capacityName && need.Value > 0);

    /// <summary>
    /// Returns the capacities that the role uses, or none if placement ignores capacity. The promoted role uses none,
    /// because its instance is already counted under the started role.
    /// </summary>
    private IReadOnlyList<KeyValuePair<string, int>> GetUtilization(ResourceRole role) =>
        _countsCapacity && !role.IsPromoted ? _cluster.Resources[role.Resource].Utilization : [];
}
