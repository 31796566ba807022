using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>How often a resource has failed on a node, as the node's attributes say.</summary>
internal sealed class FailCount
{
    private readonly Instance _instance;
    private readonly bool _isAnonymous;

    public FailCount(ClusterState state, Instance instance, Node node)
    {
        Invariant.That(instance.IsPrimitive);
        _instance = instance;
        _isAnonymous = instance.EnclosingClone is { Clone.IsUnique: false };
        if (node.Failures.Count == 0) return;
        Count = Sum(node, count: 0);
        if (instance is { IsContainer: true, Definition.IsImplied: false })
        {
            // What fails in a container counts as its failure.
            foreach (var inside in state.Primitives)
                if (inside.Container == instance)
                    Count = new FailCount(inside).Sum(node, Count);
        }

        var timeout = instance.FailureTimeoutMs;
        if (Count == 0 || timeout <= 0) return;
        long last = 0;
        foreach (var value in ValuesOf("last-failure-", node)) last = Math.Max(last, Written.Milliseconds(value));
        HasExpired = last > 0 && last + timeout <= state.Input.Now * 1000;
    }

    /// <summary>Creates an instance that only reads the attributes of a resource inside a container.</summary>
    private FailCount(Instance inside) => _instance = inside;

    public int Count { get; }

    /// <summary>Whether the resource's <c>failure-timeout</c> has passed since its last failure.</summary>
    public bool HasExpired { get; }

    private int Sum(Node node, int count)
    {
        Invariant.That(count >= 0);
        foreach (var value in ValuesOf("fail-count-", node)) count = Score.Add(count, Written.Score(value));
        return count;
    }

    /// <summary>
    /// Returns the values of this resource's attributes with the given prefix. The attributes are sorted, so a binary
    /// search finds them.
    /// </summary>
    private IEnumerable<string> ValuesOf(string prefix, Node node)
    {
        var start = prefix + (_isAnonymous ? _instance.Definition.Id : _instance.Id);
        var all = node.Failures;
        var low = 0;
        var high = all.Count;
        while (low < high)
        {
            var middle = (low + high) / 2;
            if (string.CompareOrdinal(all[middle].Key, start) < 0) low = middle + 1;
            else high = middle;
        }

        for (; low < all.Count && all[low].Key.StartsWith(start, StringComparison.Ordinal); low++)
            if (IsMeant(all[low].Key.AsSpan(start.Length)))
                yield return all[low].Value;
    }

    /// <summary>
    /// Whether an attribute belongs to this resource, given the rest of its name after the id. That rest may hold an
    /// instance number, and then an operation.
    /// </summary>
    private bool IsMeant(ReadOnlySpan<char> rest)
    {
        var end = rest.IndexOf('#');
        if (end >= 0) rest = rest[..end];
        return rest.IsEmpty || (_isAnonymous && rest[0] == ':' && rest.LastIndexOf(':') == 0);
    }
}
