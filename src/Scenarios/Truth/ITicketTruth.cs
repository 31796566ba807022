using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>What the simulator knows about arbitrated tickets, and about the other sites.</summary>
internal interface ITicketTruth
{
    /// <summary>One for each ticket at each other site.</summary>
    IReadOnlyList<IRivalSite> Rivals { get; }

    /// <summary>The nodes that would start the resources of the ticket now, each by its own clock.</summary>
    NodeSet HoldersOf(string ticket);

    /// <summary>No fault lies between the node and a majority of the arbiters, which have stored a grant.</summary>
    bool CanAcquire(ArbitratedTicket ticket, NodeId node);

    /// <summary>Since when its daemon runs unhampered, whatever its disk does; null if it does not.</summary>
    long? ResponsiveSince(NodeId node);

    /// <summary>Some node's clock stands still, or is slower than tickets allow.</summary>
    bool IsAnyClockSlow { get; }
}

internal interface IRivalSite
{
    string Name { get; }

    string Ticket { get; }

    /// <summary>The truth of a whole cluster at that site; null for a model.</summary>
    IServiceTruth? Cluster => null;

    /// <summary>It has the lease, or has yet to stop the resources.</summary>
    bool IsActive { get; }

    /// <summary>It is up, a majority of the arbiters has answered it, and the ticket is not revoked.</summary>
    bool IsCandidate { get; }

    /// <summary>The site that has yet to release a revoked lease, as the arbiters have told this one.</summary>
    string? Awaited { get; }
}
