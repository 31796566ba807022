using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Connects the cluster of another site to the ticket arbiters. That cluster lives in a simulated world of its own,
/// whereas the arbiters belong to the first world, which holds the scenario's own cluster. The connection suffers from
/// the other cluster's witness faults, and from those faults of the first world that are not limited to certain nodes.
/// </summary>
internal sealed class SharedArbiterConnection(World firstWorld, IOtherCluster otherCluster)
{
    // The last answer that each arbiter has given to this site about each ticket.
    private readonly Dictionary<(string Ticket, string Host), TicketAnswer> _lastAnswers = [];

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

    /// <summary>The ticket's term that an arbiter has stored; null while the arbiter has a fault.</summary>
    public TicketTerm? TermOf(string host, string ticket) =>
        Enum.GetValues<WitnessFaultKind>().Any(kind => firstWorld.Witnesses.HasFault(kind, host))
            ? null
            : firstWorld.Witnesses.GetArbiter(host).TermOf(ticket);

    /// <inheritdoc cref="IRivalSite.AwaitedSite"/>
    /// <remarks>That is the first holder that an arbiter has named from a term before its current term.</remarks>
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
