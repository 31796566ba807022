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
        if (node.FailureAttributes.Count == 0) return;
        Count = AddFailCounts(node, count: 0);
        if (instance is { IsContainer: true, Definition.IsImplied: false })
        {
            // What fails in a container counts as its failure.
            foreach (var contained in state.Primitives)
                if (contained.Container == instance)
                    Count = new FailCount(contained).AddFailCounts(node, Count);
        }

        var timeout = instance.FailureTimeoutMs;
        if (Count == 0 || timeout <= 0) return;
        long lastFailureMs = 0;
        foreach (var value in FindAttributeValues("last-failure-", node))
            lastFailureMs = Math.Max(lastFailureMs, Written.Milliseconds(value));
        HasExpired = lastFailureMs > 0 && lastFailureMs + timeout <= state.Input.Now * 1000;
    }

    /// <summary>Creates an instance that only reads the attributes of a resource inside a container.</summary>
    private FailCount(Instance contained) => _instance = contained;

    public int Count { get; }

    /// <summary>Whether the resource's <c>failure-timeout</c> has passed since its last failure.</summary>
    public bool HasExpired { get; }

    private int AddFailCounts(Node node, int count)
    {
        Invariant.That(count >= 0);
        foreach (var value in FindAttributeValues("fail-count-", node)) count = Score.Add(count, Written.Score(value));
        return count;
    }

    /// <summary>
    /// Returns the values of this resource's attributes with the given prefix. The attributes are sorted, so a binary
    /// search finds them.
    /// </summary>
    private IEnumerable<string> FindAttributeValues(string prefix, Node node)
    {
        var namePrefix = prefix + (_isAnonymous ? _instance.Definition.Id : _instance.Id);
        var attributes = node.FailureAttributes;
        var low = 0;
        var high = attributes.Count;
        while (low < high)
        {
            var middle = (low + high) / 2;
            if (string.CompareOrdinal(attributes[middle].Key, namePrefix) < 0) low = middle + 1;
            else high = middle;
        }

        for (; low < attributes.Count && attributes[low].Key.StartsWith(namePrefix, StringComparison.Ordinal); low++)
            if (IsOwnAttribute(attributes[low].Key.AsSpan(namePrefix.Length)))
                yield return attributes[low].Value;
    }

    /// <summary>
    /// Whether an attribute belongs to this resource, given the rest of its name after the id. That rest may hold an
    /// instance number, and then an operation.
    /// </summary>
    private bool IsOwnAttribute(ReadOnlySpan<char> suffix)
    {
        var end = suffix.IndexOf('#');
        if (end >= 0) suffix = suffix[..end];
        return suffix.IsEmpty || (_isAnonymous && suffix[0] == ':' && suffix.LastIndexOf(':') == 0);
    }
}
