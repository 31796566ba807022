using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Reserves the capacity that running resources use on their nodes until they are placed. Otherwise a resource placed
/// earlier would push a running one out, and the two would chase each other
/// (scenario a-resource-does-not-push-out-its-follower).
/// </summary>
internal sealed class CapacityReservations
{
    /// <summary>By instance index: whether its utilization is currently reserved.</summary>
    private readonly bool[] _isReserved;

    /// <summary>By node index: the reserved amount for each priority and utilization attribute.</summary>
    private readonly List<(int Priority, string Name, int Amount)>[] _reservedAmounts;

    public CapacityReservations(ClusterState state)
    {
        _isReserved = new bool[state.InstanceCount];
        _reservedAmounts = state.Nodes.Select(_ => new List<(int, string, int)>()).ToArray();
        foreach (var instance in state.Primitives) Update(instance);
    }

    /// <summary>
    /// Updates the instance's reservation. Call it after the instance is placed, its placement is undone, or its scores
    /// change.
    /// </summary>
    public void Update(Instance instance)
    {
        // Only an instance that runs on exactly one node has a reservation, and only while it may stay there.
        if (instance.RunningOn is not [var currentNode]) return;
        var shouldReserve = instance.Phase != PlacingPhase.Placed && instance.Scores[currentNode.Index] >= 0;
        if (shouldReserve == _isReserved[instance.Index]) return;
        _isReserved[instance.Index] = shouldReserve;
        var reservedAmounts = _reservedAmounts[currentNode.Index];
        var priority = instance.Root.Priority;
        foreach (var (name, amount) in instance.CapacityNeeds)
        {
            var index = reservedAmounts.FindIndex(sum => sum.Priority == priority && sum.Name == name);
            Invariant.That(shouldReserve || index >= 0);
            var change = shouldReserve ? amount : -amount;
            if (index < 0) reservedAmounts.Add((priority, name, amount));
            else reservedAmounts[index] = (priority, name, reservedAmounts[index].Amount + change);
        }
    }

    /// <summary>
    /// Whether placing the instance on the node would push out a resource of the same or a higher priority.
    /// </summary>
    public bool WouldDisplace(Instance instance, Node node)
    {
        Invariant.That(instance.Phase == PlacingPhase.Placing);
        if (instance.RunningOn.Contains(node)) return false;
        var minPriority = instance.Root.Priority;
        foreach (var (need, amount) in instance.CapacityNeeds)
        {
            var freeCapacity = node.Capacity.GetValueOrDefault(need);
            foreach (var (priority, name, reserved) in _reservedAmounts[node.Index])
                if (priority >= minPriority && name == need)
                    freeCapacity -= reserved;
            if (freeCapacity < amount) return true;
        }

        return false;
    }
}
