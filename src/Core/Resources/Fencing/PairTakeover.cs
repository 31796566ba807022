using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Delays the takeover by a node of a pair (a two-node cluster) that has started alone and then learns that its peer is
/// off. The peer may have run alone meanwhile, and used epochs that this node has not seen. So this class holds back
/// the <see cref="OffFact"/> about the peer, and raises <see cref="TakeoverBegun"/> to ask for a view with a much
/// higher epoch. The peer counts as off only once that view is installed. The higher epoch keeps fencing tokens
/// growing, and makes this node's log win when the two nodes meet.
/// </summary>
internal sealed class PairTakeover
{
    // Whether this node has been alone since it started from an existing store, and so may have missed its peer's work.
    private bool _mayLackHistory;

    // The fact that is held back, and the epoch that a view must exceed before it counts.
    private (OffFact Fact, ulong Epoch)? _heldFact;

    /// <summary>The peer, while it does not count as off yet.</summary>
    public NodeSet HeldPeer => _heldFact is var (fact, _) ? NodeSet.Of(fact.Node) : NodeSet.Empty;

    /// <summary>
    /// Enables the jump in epoch only if this node's store is not new. An empty store must not win over the peer's.
    /// </summary>
    public void OnStarted(Started started) => _mayLackHistory = started.History is { IsNew: false };

    /// <summary>
    /// Holds back the fact that the peer is off, and asks for a higher epoch. Returns false if the fact counts at once.
    /// </summary>
    public bool TryHold(OffFact fact, View view, ClusterConfiguration cluster, Effects effects)
    {
        if (!_mayLackHistory || !PairRules.IsPairMember(cluster, fact.Node)) return false;

        // There is no takeover from a peer that is still a member, and no jump once the epochs are nearly used up.
        if (view.Contains(fact.Node) || view.Id.Epoch > EpochGaps.MaxEpoch) return false;
        _heldFact = (fact, view.Id.Epoch + EpochGaps.Takeover);
        effects.Raise(new TakeoverBegun(_heldFact.Value.Epoch));
        return true;
    }

    /// <summary>
    /// Releases the held fact once the view's epoch is high enough, or this node is no longer alone. Until then it asks
    /// for the higher epoch again.
    /// </summary>
    /// <returns>The fact that counts from this view on; null if none is released.</returns>
    public OffFact? OnView(View view, Effects effects)
    {
        var isAlone = (view.Nodes - view.Remotes).Count == 1;
        if (!isAlone) _mayLackHistory = false;
        if (_heldFact is not var (fact, epoch)) return null;
        if (_mayLackHistory && view.Id.Epoch <= epoch)
        {
            effects.Raise(new TakeoverBegun(epoch));
            return null;
        }

        _heldFact = null;
        _mayLackHistory = false;
        return fact;
    }
}
