using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>What the simulator knows about arbitrated tickets, and about the other sites.</summary>
internal interface ITicketTruth
{
    /// <summary>The competing sites, with one element for each combination of another site and a ticket.</summary>
    IReadOnlyList<IRivalSite> OtherSites { get; }

    /// <summary>The nodes that would start the resources of the ticket now, each by its own clock.</summary>
    NodeSet GetHolders(string ticket);

    /// <summary>
    /// Returns whether a majority of the arbiters has stored an operator's grant of the ticket, and the node can reach
    /// these arbiters without a fault.
    /// </summary>
    bool CanAcquire(ArbitratedTicket ticket, NodeId node);

    /// <summary>
    /// Returns since when the node's daemon has run unimpaired, regardless of its disk. Null if it is impaired or down.
    /// </summary>
    long? ResponsiveSince(NodeId node);

    /// <summary>Whether some node's clock has stopped, or runs slower than tickets allow.</summary>
    bool IsAnyClockSlow { get; }
}

/// <summary>The state of another site that competes for one arbitrated ticket.</summary>
internal interface IRivalSite
{
    string Name { get; }

    string Ticket { get; }

    /// <summary>The true state of the cluster at that site, or null if the site is only a model.</summary>
    IServiceTruth? Cluster => null;

    /// <summary>Whether the site holds the lease, or has yet to stop the resources.</summary>
    bool IsActive { get; }

    /// <summary>
    /// Whether the site is up, a majority of the arbiters has answered it, and the ticket is not revoked.
    /// </summary>
    bool IsCandidate { get; }

    /// <summary>The site that has yet to release a revoked lease, as reported to this site by the arbiters.</summary>
    string? AwaitedSite { get; }
}
