using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Probabilistic concurrency testing (Burckhardt and others, ASPLOS 2010), applied to packets. Every link, and every
/// kind of a node's local inputs, gets a random priority, and the input with the highest priority is always delivered
/// first. At depth - 1 random points, the priority of the lane that would go next drops below all others. A bug that
/// needs <c>depth</c> inputs in a particular order, in a run of k choices over n links, is found with a probability of
/// at least 1 / (n k^(depth - 1)).
/// </summary>
internal sealed class PriorityOrder : IDeliveryOrder
{
    private readonly RandomSource _random;
    private readonly Dictionary<int, long> _priorities = []; // Looked up, never enumerated.
    private readonly List<long> _changePoints = [];
    private long _choiceCount;
    private long _lowestPriority;

    /// <param name="length">The estimated number of choices in a run.</param>
    public PriorityOrder(IChoices choices, int depth, long length)
    {
        _random = new RandomSource(choices, "priority", owner: "");
        for (var i = 1; i < depth; i++) _changePoints.Add(_random.Below(Math.Max(1, length)));
    }

    public int Next(IReadOnlyList<DueInput> due, long now, bool shared)
    {
        if (due.Count == 1) return 0;
        var isChangePoint = _changePoints.Contains(_choiceCount);
        _choiceCount++;
        if (isChangePoint)
        {
            _lowestPriority--;
            _priorities[due[IndexOfHighestPriority(due)].Lane] = _lowestPriority;
        }
        return IndexOfHighestPriority(due);
    }

    private int IndexOfHighestPriority(IReadOnlyList<DueInput> due)
    {
        var best = 0;
        for (var i = 1; i < due.Count; i++)
            if (GetOrDrawPriority(due[i].Lane) > GetOrDrawPriority(due[best].Lane))
                best = i;
        return best;
    }

    private long GetOrDrawPriority(int lane)
    {
        if (_priorities.TryGetValue(lane, out var priority)) return priority;
        priority = _random.Below(uint.MaxValue);
        _priorities.Add(lane, priority);
        return priority;
    }
}
