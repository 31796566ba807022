using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Chooses the order in which the simulator delivers inputs, by probabilistic concurrency testing (Burckhardt and
/// others, ASPLOS 2010).
/// </summary>
/// <remarks>
/// A "lane" is a source of inputs: one link, or one kind of a node's local inputs. Each lane gets a random priority,
/// and the input whose lane has the highest priority is delivered first. At <c>depth - 1</c> randomly chosen moments,
/// the "change points", the priority of the lane that would go next drops below all others. Suppose that a bug needs
/// <c>depth</c> inputs in a particular order, in a run of k choices over n lanes. The run then finds the bug with a
/// probability of at least 1 / (n k^(depth - 1)).
/// </remarks>
internal sealed class PriorityOrder : IDeliveryOrder
{
    private readonly RandomSource _random;
    private readonly Dictionary<int, long> _priorities = []; // Looked up, never enumerated.
    private readonly List<long> _changePoints = [];
    private long _choiceCount;
    // The priority of the lane that was lowered last. It counts down from zero, and drawn priorities are not negative.
    private long _lowestPriority;

    /// <param name="length">The estimated number of choices in a run.</param>
    public PriorityOrder(IChoices choices, int depth, long length)
    {
        _random = new RandomSource(choices, "priority", owner: "");
        for (var i = 1; i < depth; i++) _changePoints.Add(_random.Below(Math.Max(1, length)));
    }

    /// <summary>Returns the index of the input to deliver next.</summary>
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

    private int IndexOfHighestPriority(IReadOnlyList<DueInput> dueInputs)
    {
        var best = 0;
        for (var i = 1; i < dueInputs.Count; i++)
            if (GetOrDrawPriority(dueInputs[i].Lane) > GetOrDrawPriority(dueInputs[best].Lane))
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
