using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// One node of a pair has started alone, and learns that its peer is off. That counts only from a view on whose epoch
/// is beyond those that the peer may have used, so fencing tokens grow and the log of this node wins when both meet.
/// </summary>
internal sealed class PairTakeover
{
    private bool _mayLackHistory;
    private (OffFact Fact, ulong Epoch)? _held;

    /// <summary>The peer, while it does not count as off yet.</summary>
    public NodeSet Held => _held is var (fact, _) ? NodeSet.Of(fact.Node) : NodeSet.Empty;

    /// <summary>An empty store must not win over that of the peer.</summary>
    public void OnStarted(Started started) => _mayLackHistory = started.History is { IsNew: false };

    public bool TryHold(OffFact fact, View view, ClusterConfiguration cluster, Effects effects)
    {
        if (!_mayLackHistory || !PairRules.IsMember(cluster, fact.Node)) return false;

        if (view.Contains(fact.Node) || view.Id.Epoch > EpochGaps.MaxEpoch) return false;
        _held = (fact, view.Id.Epoch + EpochGaps.Takeover);
        effects.Raise(new TakeoverBegun(_held.Value.Epoch));
        return true;
    }

    /// <returns>The fact that counts from this view on.</returns>
    public OffFact? OnView(View view, Effects effects)
    {
        _mayLackHistory &= (view.Nodes - view.Remotes).Count == 1;
        if (_held is not var (fact, epoch)) return null;
        if (_mayLackHistory && view.Id.Epoch <= epoch)
        {
            effects.Raise(new TakeoverBegun(epoch));
            return null;
        }

        (_held, _mayLackHistory) = (null, false);
        return fact;
    }
}
