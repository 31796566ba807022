using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>The state of one node in the scheduler's working model, while it computes one plan.</summary>
internal sealed class Node(int index, NodeDefinition definition)
{
    // Whether the node was marked for fencing only for lack of a connection, so that the mark may be cleared again.
    private bool _isFencedUnlessReached;

    public int Index { get; } = index;

    public string Id => Definition.Id;

    public string Name => Definition.Name;

    public NodeDefinition Definition { get; } = definition;

    public NodeKind Kind { get; set; } = definition.Kind;

    /// <summary>Whether this is a remote node or a guest, which is a remote node inside a container resource.</summary>
    public bool IsRemote => Kind != NodeKind.Member;

    /// <summary>The resource that connects the cluster with a remote node.</summary>
    public Instance? Connection { get; set; }

    /// <summary>Whether the node is a bundle's container, which runs the bundle's resource and nothing else.</summary>
    public bool IsBundleContainer { get; set; }

    public bool IsOnline { get; set; }

    public bool IsUnclean { get; private set; }

    /// <summary>Why the node must be fenced; null if it need not.</summary>
    public string? FenceReason { get; private set; }

    /// <summary>Whether the node is still joining the cluster.</summary>
    public bool IsPending { get; set; }

    public bool IsShuttingDown { get; set; }

    public bool IsStandby { get; set; }

    public bool IsUnderMaintenance { get; set; }

    /// <summary>
    /// The node may be lost soon, so it is the last choice at equal scores. Never set for a Pacemaker configuration.
    /// </summary>
    public bool IsDegraded { get; set; }

    /// <summary>Whether this Ocf node is leaving. It then stops even resources that a lost ticket has frozen.</summary>
    public bool IsLeaving { get; set; }

    public Values Attributes { get; set; }

    /// <summary>What the node's health adds to the score of every resource on it.</summary>
    public (int Score, Reason Reason) Health { get; set; }

    /// <summary>The attributes that count failures; most nodes have none.</summary>
    public IReadOnlyList<KeyValuePair<string, string>> FailureAttributes { get; set; } = [];

    /// <summary>What the cluster has recorded of the node, such as its join state; null if there is nothing.</summary>
    public NodeRecord? Record { get; set; }

    /// <summary>How many resources this plan has placed here.</summary>
    public int Load { get; private set; }

    /// <summary>The remaining capacity by utilization attribute, after the resources placed here so far.</summary>
    public SortedDictionary<string, int> Capacity =>
        field ??= new SortedDictionary<string, int>(StringComparer.Ordinal);

    /// <summary>Whether a resource may be started here.</summary>
    public bool IsAvailable => !IsStandby && !IsShuttingDown && !IsPending && !IsUnderMaintenance && WillBeUp;

    /// <summary>Whether the node will be running once the plan has been carried out.</summary>
    private bool WillBeUp
    {
        get
        {
            if (!IsRemote) return IsOnline && !IsUnclean;
            // An unclean guest counts as up, because it is recovered by a restart of its container.
            return IsReachable && (Kind == NodeKind.Guest || !IsUnclean);
        }
    }

    /// <summary>
    /// Whether the cluster will have a connection to this remote node: the plan places the connection resource on some
    /// node, and also its container if it has one.
    /// </summary>
    private bool IsReachable => Connection is { Target: not null, Container: null or { Target: not null } };

    public void MarkForFencing(string reason)
    {
        IsUnclean = true;
        FenceReason ??= reason;
    }

    /// <summary>
    /// Marks a remote node without a connection for fencing. The mark is cleared if the plan establishes a connection.
    /// </summary>
    public void MarkForFencingUnlessReachable(string reason)
    {
        // A node that is already marked for another reason must stay marked.
        if (!IsUnclean) _isFencedUnlessReached = true;
        MarkForFencing(reason);
        Invariant.That(Kind == NodeKind.Remote);
    }

    /// <summary>
    /// Clears a conditional fencing mark if the node is reachable, now that its connection has been placed.
    /// </summary>
    public void CancelFencingIfReachable()
    {
        Invariant.That(IsRemote);
        if (!IsReachable || !_isFencedUnlessReached || Connection is { IsFailed: true }) return;
        IsUnclean = false;
        FenceReason = null;
    }

    /// <summary>
    /// Subtracts a resource's needs from the node's capacity if the sign is 1, or adds them back if it is -1.
    /// </summary>
    public void AdjustUsage(KeyValuePair<string, int>[] needs, int sign)
    {
        Invariant.That(sign is 1 or -1);
        Load += sign;
        Invariant.That(Load >= 0);
        foreach (var (name, amount) in needs)
            if (Capacity.TryGetValue(name, out var remaining))
                Capacity[name] = remaining - sign * amount;
    }

    public override string ToString() => Name;
}
