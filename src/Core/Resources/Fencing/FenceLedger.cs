using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Which incarnations of which nodes are over. A node counts as off while no member has agreed to a view with a newer
/// incarnation. Membership remembers the newest through crashes, and each quorate view passes it on to the next, so a
/// node that was powered on again and did work can never be taken for off, even when every node has crashed in between.
/// </summary>
public sealed class FenceLedger(NodeSet configured)
{
    private OffFact?[] _facts = new OffFact?[configured.IndexLimit];
    private OffFact[]? _known;

    /// <summary>All facts, also those out of date.</summary>
    public IReadOnlyList<OffFact> Facts
    {
        get
        {
            // Sent to every view, and hardly ever changed.
            return _known ??= [.. _facts.OfType<OffFact>()];
        }
    }

    /// <summary>What is known of a removed node is kept, so that nothing waits for it if it is added again.</summary>
    public void Take(NodeSet next)
    {
        Invariant.That(next.Overlaps(configured));
        configured = next;
        next.MakeRoomIn(ref _facts);
    }

    /// <summary>Also of a removed node (a-site-gives-up-a-revoked-ticket-after-a-node-was-added-again).</summary>
    internal void Restore(OffFact fact)
    {
        NodeSet.Of(fact.Node).MakeRoomIn(ref _facts);
        (_facts[fact.Node.Index], _known) = (fact, null);
    }

    internal void Forget(NodeId node) => (_facts[node.Index], _known) = (null, null);

    /// <summary>Takes a fact if it is newer than what is known; true if so.</summary>
    public bool Learn(OffFact fact)
    {
        if (!configured.Contains(fact.Node)) return false;
        if (_facts[fact.Node.Index] is { } known && known.Life >= fact.Life) return false;
        _known = null;
        _facts[fact.Node.Index] = fact;
        return true;
    }

    /// <summary>The nodes outside the view that are off for certain.</summary>
    public NodeSet KnownOff(View view) => Off(view, static _ => true);

    /// <summary>Those of them that a device has fenced.</summary>
    public NodeSet Fenced(View view) => Off(view, static reason => reason == OffReason.Fenced);

    /// <summary>
    /// Whether every incarnation that the view knows of is over: also that of a member, whose silence has yet to be
    /// noticed.
    /// </summary>
    public bool IsOver(NodeId node, View view) =>
        _facts[node.Index] is { } known && known.Life >= view.LastLifeOf(node);

    private NodeSet Off(View view, Predicate<OffReason> isMeant)
    {
        var off = NodeSet.Empty;
        foreach (var fact in _facts)
            if (fact is { } known && isMeant(known.Reason) && !view.Contains(known.Node) && IsOver(known.Node, view))
                off += known.Node;
        return off & configured;
    }
}
