using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>A fault that a node can notice in itself, and that may be the reason why it has lost a peer.</summary>
internal enum Impairment
{
    None,
    NoCarrier,
    SlowProcessor,
    BadLinks,
}

/// <summary>This node has become impaired, has a different impairment than before, or is healthy again.</summary>
internal sealed record ImpairmentChanged(Impairment Impairment) : Event;

/// <summary>
/// Determines whether this node is impaired, and reports changes. An impaired node lets a healthy one win every race.
/// </summary>
internal sealed class ImpairmentWatch
{
    private Impairment _reported;

    /// <summary>Raises an event if the impairment has changed.</summary>
    /// <param name="connectivity">The current connectivity of this node.</param>
    public void Judge(Connectivity connectivity, bool hasCarrier, Effects effects)
    {
        var impairment = !hasCarrier ? Impairment.NoCarrier
            : connectivity.Said[connectivity.Self.Index].HasSlowProcessor ? Impairment.SlowProcessor
            : HasBadLinksToMostPeers(connectivity) ? Impairment.BadLinks
            : Impairment.None;
        if (impairment == _reported) return;
        _reported = impairment;
        effects.Raise(new ImpairmentChanged(impairment));
    }

    /// <summary>
    /// Returns whether the links to a majority of the peers, and at least two, are lossy. A single bad link does not
    /// show which end is at fault. A lossy link also counts while it is silent.
    /// </summary>
    private static bool HasBadLinksToMostPeers(Connectivity connectivity)
    {
        var peers = connectivity.Hears | (connectivity.Said[connectivity.Self.Index].Doubts - connectivity.Self);
        var badLinks = connectivity.BadLinksOf(connectivity.Self, peers, connectivity.Hears).Count;
        return badLinks > 1 && 2 * badLinks > peers.Count;
    }
}
