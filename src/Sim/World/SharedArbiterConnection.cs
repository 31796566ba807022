using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Connects the cluster of another site to the ticket arbiters. Each site has its own simulated world. The "first
/// world" holds the scenario's own cluster, and also the arbiters, which all sites share.
/// </summary>
/// <remarks>
/// Two sets of faults affect the connection: the witness faults in the other cluster's world, and the witness faults in
/// the first world that are not limited to certain nodes.
/// </remarks>
internal sealed class SharedArbiterConnection(World firstWorld, IOtherCluster otherCluster)
{
    // The last answer that each arbiter has given to this site about each ticket.
    private readonly Dictionary<(string Ticket, string Host), TicketAnswer> _lastAnswers = [];

    /// <summary>Carries a request from a node of the other cluster to an arbiter, and carries the reply back.</summary>
    public void CallArbiter(ArbiterCall call, WitnessExchange exchange)
    {
        var host = call.Arbiter.Host;
        var node = exchange.Node;
        var site = otherCluster.World.Configuration.Name;
        exchange.StartTimer();
        exchange.SendRequest(host, () => firstWorld.Witnesses.Schedule(ExtraDelayOf(host), DeliverRequest));

        void DeliverRequest()
        {
            if (IsCut(host, node)) return;
            if (firstWorld.Witnesses.HasFault(WitnessFaultKind.Hang, host))
                firstWorld.Witnesses.HoldRequest(DeliverRequest);
            else if (otherCluster.World.Witnesses.HasFault(WitnessFaultKind.Down, host))
                SendReply(answer: null, "connection refused");
            else firstWorld.Witnesses.GetArbiter(host).Receive(new ArbiterCaller(site, node), call.Request, SendReply);
        }

        void SendReply(Message? answer, string fault)
        {
            if (IsCut(host, node)) return;
            if (answer is TicketAnswer response && call.Request is TicketRequest request)
                _lastAnswers[(request.Ticket, host)] = response;
            var reply = new ArbiterReply(call.Id, answer, fault);
            otherCluster.RunInWorld(_ =>
                exchange.SendReply(ExtraDelayOf(host) + otherCluster.World.Witnesses.DrawDelay(host, node), reply));
        }
    }

    /// <summary>
    /// Returns the ticket's term (its current grant or revocation) that an arbiter has stored; null while the arbiter
    /// has a fault.
    /// </summary>
    public TicketTerm? TermOf(string host, string ticket) =>
        Enum.GetValues<WitnessFaultKind>().Any(kind => firstWorld.Witnesses.HasFault(kind, host))
            ? null
            : firstWorld.Witnesses.GetArbiter(host).TermOf(ticket);

    /// <summary>
    /// Returns the site that has yet to release a revoked lease, or null if there is none. That is the first holder of
    /// which an arbiter has said that it got its lease in an earlier term (<c>HeldIn</c>) than the current one.
    /// </summary>
    public string? FindAwaitedSite(ArbitratedTicket ticket) => (
        from arbiter in ticket.Arbiters
        let answer = _lastAnswers.GetValueOrDefault((ticket.Id, arbiter.Host))
        where answer is { Holder: not "" } && answer.HeldIn.Precedes(answer.Term)
        select answer.Holder).FirstOrDefault();

    private bool IsCut(string host, NodeId node) => firstWorld.Witnesses.HasFault(WitnessFaultKind.Cut, host)
        || otherCluster.World.Witnesses.HasFault(WitnessFaultKind.Cut, host, node)
        || otherCluster.World.Network.Cables.Unplugged.Contains(node);

    private long ExtraDelayOf(string host) =>
        firstWorld.Witnesses.HasFault(WitnessFaultKind.Slow, host) ? firstWorld.Witnesses.DrawDelay(host) : 0;
}
