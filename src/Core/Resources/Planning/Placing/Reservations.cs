using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Reserves the capacity that running resources use on their nodes until they are placed. Otherwise a resource placed
/// earlier would push a running one out, and the two would chase each other
/// (scenario a-resource-does-not-push-out-its-follower).
/// </summary>
internal sealed class Reservations
{
    /// <summary>By instance index: whether its utilization is currently reserved.</summary>
    private readonly bool[] _isCounted;

    /// <summary>By node index: the reserved amount for each priority and utilization attribute.</summary>
    private readonly List<(int Priority, string Name, int Amount)>[] _sums;

    public Reservations(ClusterState state)
    {
        _isCounted = new bool[state.InstanceCount];
        _sums = state.Nodes.Select(_ => new List<(int, string, int)>()).ToArray();
        foreach (var instance in state.Primitives) Update(instance);
    }

    /// <summary>
    /// Updates the instance's reservation. Call it after the instance is placed or reopened, or its scores change.
    /// </summary>
    public void Update(Instance instance)
    {
        if (instance.RunningOn is not [var home]) return;
        var counts = instance.Phase != PlacingPhase.Placed && instance.Scores[home.Index] >= 0;
        if (counts == _isCounted[instance.Index]) return;
        _isCounted[instance.Index] = counts;
        var sums = _sums[home.Index];
        var priority = instance.Top.Priority;
        foreach (var (name, amount) in instance.Needs)
        {
            var at = sums.FindIndex(sum => sum.Priority == priority && sum.Name == name);
            Invariant.That(counts || at >= 0);
            if (at < 0) sums.Add((priority, name, amount));
            else sums[at] = (priority, name, sums[at].Amount + (counts ? amount : -amount));
        }
    }

    /// <summary>
    /// Whether placing the instance on the node would push out a resource of the same or a higher priority.
    /// </summary>
    public bool Forbid(Instance instance, Node node)
    {
        Invariant.That(instance.Phase == PlacingPhase.Placing);
        if (instance.RunningOn.Contains(node)) return false;
        var least = instance.Top.Priority;
        foreach (var (need, amount) in instance.Needs)
        {
            var left = node.Capacity.GetValueOrDefault(need);
            foreach (var (priority, name, reserved) in _sums[node.Index])
                if (priority >= least && name == need)
                    left -= reserved;
            if (left < amount) return true;
        }

        return false;
    }
}
