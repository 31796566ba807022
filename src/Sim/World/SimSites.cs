using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates the other sites that compete for the arbitrated tickets. MODEL: when a run begins, the arbiters already
/// know each ticket, and their clocks are exact. They are also past their quarantine, which is the time for which an
/// arbiter that may have forgotten a lease grants none.
/// </summary>
internal sealed class SimSites : ITicketTruth
{
    private readonly World _world;
    private readonly List<IControllableRivalSite> _rivals = [];

    public SimSites(World world)
    {
        _world = world;

        // This world may be that of a second simulated cluster. It then shares the arbiters and the rival sites of the
        // first world, which has set them up already.
        if (world.Options.SharedArbiters is not null) return;
        OtherCluster = world.Options.CreateOtherCluster?.Invoke(world);
        foreach (var (ticketIndex, ticket) in world.Configuration.ArbitratedTickets.Index())
        {
            // Preload each arbiter with a record of the ticket, as neither granted nor held.
            var record = new TicketRecord(
                (ulong)ticketIndex, ticket.Id, [.. ticket.Sites.Order(StringComparer.Ordinal)], ticket.Arbiters.Count,
                TicketTerm.None, Holder: "", TicketTerm.None, TimeSpan.Zero, IsQuarantined: false);
            foreach (var arbiter in ticket.Arbiters) world.Witnesses.GetArbiter(arbiter.Host).Preload(record);
            // Every other site of the ticket is a rival: either the second cluster, or a simplified model.
            foreach (var site in ticket.Sites.Where(each => each != world.Configuration.Name))
                _rivals.Add(
                    site == OtherCluster?.Name ? OtherCluster.RivalFor(ticket) : new SimRivalSite(world, site, ticket));
        }

        // Start the rivals. Advance makes a simplified site poll the arbiters and set its first timer.
        foreach (var rivalSite in _rivals.OfType<SimRivalSite>()) rivalSite.Advance();
        OtherCluster?.Start();
    }

    /// <summary>The site that is simulated as a whole cluster; null if all other sites are simplified models.</summary>
    public IOtherCluster? OtherCluster { get; }

    public IReadOnlyList<IRivalSite> OtherSites => _rivals;

    /// <summary>
    /// Whether a running node's clock is frozen, or slower than the drift that ticket leases allow for.
    /// </summary>
    public bool IsAnyClockSlow => _world.Nodes.Any(node => node.IsRunning && IsClockSlow(node));

    /// <summary>Returns the nodes of this site that run a daemon which currently holds the ticket's lease.</summary>
    public NodeSet GetHolders(string ticket) => _world.Configuration.AllNodes.Where(
        id => _world.Nodes[id.Index] is { Stack: { } stack } node && stack.Of<TicketKeeper>().Holds(ticket, node.Now));

    /// <summary>
    /// Whether the node can reach a majority of the ticket's arbiters, and the newest decision that they have stored
    /// (its "term") is a grant and not a revocation.
    /// </summary>
    public bool CanAcquire(ArbitratedTicket ticket, NodeId node)
    {
        // Collect the terms of the arbiters that the node reaches. A shared arbiter that has a fault gives null, which
        // OfType drops.
        var terms = (
            from host in ticket.Arbiters.Select(each => each.Host)
            where _world.Witnesses.GetArbiter(host).IsAvailableTo(node)
            select _world.Options.SharedArbiters is { } shared
                ? shared.TermOf(host, ticket.Id)
                : _world.Witnesses.GetArbiter(host).TermOf(ticket.Id)).OfType<TicketTerm>().ToList();
        if (terms.Count < ticket.Majority) return false;
        var newestTerm = terms.Aggregate((first, second) => first.MaxWith(second));
        return newestTerm.IsGrant;
    }

    /// <summary>The time since which the node's daemon has been healthy; null if it is not healthy now.</summary>
    public long? ResponsiveSince(NodeId node) =>
        _world.Truth.Machines[node.Index] is { IsDaemonHealthy: true } machine ? machine.DaemonHealthChangedAt : null;

    /// <summary>
    /// Returns a node's attributes plus one for each ticket that its site holds, as if the ticket were granted
    /// manually.
    /// </summary>
    public IReadOnlyList<AttributeValue> WithLeases(IReadOnlyList<AttributeValue> attributes) =>
    [
        .. attributes,
        .. from ticket in _world.Configuration.ArbitratedTickets
           where !GetHolders(ticket.Id).IsEmpty
           select new AttributeValue(AttributeName.Ticket(ticket.Id), AttributeName.Granted),
    ];

    /// <summary>Makes the rival sites perform an act. Returns an action that ends it.</summary>
    public Action Perform(OtherSiteAction act)
    {
        // A fault affects all rival sites, but each ticket is acquired by only one of them.
        var rivals =
            act == OtherSiteAction.AcquireTicket ? [.. _rivals.DistinctBy(each => each.Ticket)] : _rivals.ToList();
        var endActions = rivals.ConvertAll(rival => rival.Perform(act));
        return () => endActions.ForEach(end => end());
    }

    /// <summary>
    /// Starts a duplicate of this site, which requests each ticket. Returns an action that switches it off.
    /// </summary>
    public Action StartCopy()
    {
        var cluster = _world.Configuration;
        var copies = cluster.ArbitratedTickets.Select(each => new SimRivalSite(_world, cluster.Name, each)).ToList();
        _rivals.AddRange(copies);
        foreach (var copy in copies) copy.Advance();
        return () =>
        {
            foreach (var copy in copies) copy.Perform(OtherSiteAction.Crash);
            _rivals.RemoveAll(each => each is SimRivalSite rivalSite && copies.Contains(rivalSite));
        };
    }

    private static bool IsClockSlow(SimNode node)
    {
        if (node.Clock.IsFrozen) return true;

        // The clock is too slow if it stays behind real time even when it is sped up by the allowed drift. Both sides
        // are multiplied by 100, to avoid a division.
        const int realRatePpm = 1_000_000;
        var ratePpm = realRatePpm + node.Clock.DriftPpm;
        return ratePpm * (100 + ArbitratedTicket.MaxDriftPercent) < realRatePpm * 100;
    }
}
