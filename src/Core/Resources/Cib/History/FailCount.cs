using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>Reads from a node's attributes how often a resource has failed there.</summary>
/// <remarks>
/// An attribute has a name such as <c>fail-count-db:1#monitor_10000</c>: a prefix, the resource's id, and optionally an
/// instance number and an operation. The instances of an anonymous (not unique) clone share their fail counts.
/// </remarks>
internal sealed class FailCount
{
    private readonly Instance _instance;
    private readonly bool _isInAnonymousClone;

    public FailCount(ClusterState state, Instance instance, Node node)
    {
        Invariant.That(instance.IsPrimitive);
        _instance = instance;
        _isInAnonymousClone = instance.EnclosingClone is { CloneSettings.IsUnique: false };
        if (node.FailureAttributes.Count == 0) return;
        Count = AddFailCounts(node, count: 0);
        if (instance is { IsContainer: true, Definition.IsImplied: false })
        {
            // The failures of resources that run in a container count as failures of the container.
            foreach (var contained in state.Primitives)
                if (contained.Container == instance)
                    Count = new FailCount(contained).AddFailCounts(node, Count);
        }

        var timeoutMs = instance.FailureTimeoutMs;
        if (Count == 0 || timeoutMs <= 0) return;
        long lastFailureMs = 0;
        foreach (var value in FindAttributeValues("last-failure-", node))
            lastFailureMs = Math.Max(lastFailureMs, Written.Milliseconds(value));

        // Input.Now is in seconds. If no time of a failure is recorded, the failures do not expire.
        HasExpired = lastFailureMs > 0 && lastFailureMs + timeoutMs <= state.Input.Now * 1000;
    }

    /// <summary>
    /// Creates a helper on which only <see cref="AddFailCounts"/> is called, for a resource inside a container.
    /// </summary>
    private FailCount(Instance contained) => _instance = contained;

    public int Count { get; }

    /// <summary>Whether the resource's <c>failure-timeout</c> has passed since its last failure.</summary>
    public bool HasExpired { get; }

    /// <summary>Returns <paramref name="count"/> plus this resource's fail counts on the node.</summary>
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
        var namePrefix = prefix + (_isInAnonymousClone ? _instance.Definition.Id : _instance.Id);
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
    /// Whether an attribute belongs to this resource, and not to one with a longer id. <paramref name="suffix"/> is the
    /// part of the attribute's name after the id, such as <c>:1#monitor_10000</c>.
    /// </summary>
    private bool IsOwnAttribute(ReadOnlySpan<char> suffix)
    {
        var operationStart = suffix.IndexOf('#');
        if (operationStart >= 0) suffix = suffix[..operationStart];
        if (suffix.IsEmpty) return true;
        var isInstanceNumber = suffix[0] == ':' && suffix.LastIndexOf(':') == 0;
        return _isInAnonymousClone && isInstanceNumber;
    }
}
