using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Records which incarnations of which nodes have ended. Each <see cref="OffFact"/> names a node and its last ended
/// incarnation (<c>Life</c>). The node counts as off until a view knows of a newer incarnation of that node
/// (<c>View.LastLifeOf</c>).
/// </summary>
/// <remarks>
/// For example, if n2 is fenced in incarnation 3, it is off until some view has seen its incarnation 4. Members persist
/// the newest incarnation of each node, and each quorate view passes these numbers on to the next view. So a node that
/// was powered on again and did work is never mistaken for off, even if every node has crashed in between.
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class FenceLedger(NodeSet configured)
{
    // The newest fact about each node, by node index.
    private OffFact?[] _facts = new OffFact?[configured.IndexLimit];
    private OffFact[]? _cachedFacts;

    /// <summary>The newest fact about each node, even if the node has started another incarnation since.</summary>
    public IReadOnlyList<OffFact> Facts
    {
        get
        {
            // Cached, because the facts are sent in every view and rarely change.
            return _cachedFacts ??= [.. _facts.OfType<OffFact>()];
        }
    }

    /// <summary>
    /// Applies a new set of configured nodes. Facts about a removed node are kept, so that nothing waits for it if it
    /// is added again.
    /// </summary>
    public void Take(NodeSet next)
    {
        Invariant.That(next.Overlaps(configured));
        configured = next;
        next.MakeRoomIn(ref _facts);
    }

    /// <summary>
    /// Restores a persisted fact, even about a removed node
    /// (scenario <c>a-site-gives-up-a-revoked-ticket-after-a-node-was-added-again</c>).
    /// </summary>
    internal void Restore(OffFact fact)
    {
        NodeSet.Of(fact.Node).MakeRoomIn(ref _facts);
        _facts[fact.Node.Index] = fact;
        _cachedFacts = null;
    }

    internal void Forget(NodeId node)
    {
        _facts[node.Index] = null;
        _cachedFacts = null;
    }

    /// <summary>Records a fact if it is newer than the known one, and returns whether it did.</summary>
    public bool Learn(OffFact fact)
    {
        if (!configured.Contains(fact.Node)) return false;
        if (_facts[fact.Node.Index] is { } known && known.Life >= fact.Life) return false;
        _cachedFacts = null;
        _facts[fact.Node.Index] = fact;
        return true;
    }

    /// <summary>The nodes outside the view that are off for certain.</summary>
    public NodeSet KnownOff(View view) => GetOffNodes(view, static _ => true);

    /// <summary>The nodes outside the view that are off because they were fenced.</summary>
    public NodeSet Fenced(View view) => GetOffNodes(view, static reason => reason == OffReason.Fenced);

    /// <summary>
    /// Whether every incarnation of the node that the view knows of has ended. This can also be true of a member whose
    /// loss has not been detected yet.
    /// </summary>
    public bool IsOver(NodeId node, View view) =>
        _facts[node.Index] is { } known && known.Life >= view.LastLifeOf(node);

    private NodeSet GetOffNodes(View view, Predicate<OffReason> matchesReason)
    {
        var offNodes = NodeSet.Empty;
        foreach (var fact in _facts)
        {
            if (fact is not { } known || !matchesReason(known.Reason)) continue;
            var isOff = !view.Contains(known.Node) && IsOver(known.Node, view);
            if (isOff) offNodes += known.Node;
        }

        return offNodes & configured;
    }
}
