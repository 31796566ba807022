using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Connects the cluster of another site to the ticket arbiters, which belong to the first world. The connection is
/// subject to that cluster's witness faults, and to those of the first world that name no nodes.
/// </summary>
internal sealed class SharedArbiters(World home, IOtherCluster rival)
{
    private readonly Dictionary<(string Ticket, string Host), TicketAnswer> _answers = [];

    public void Ask(ArbiterCall call, WitnessExchange exchange)
    {
        var host = call.Arbiter.Host;
        var node = exchange.Node;
        var site = rival.World.Configuration.Name;
        exchange.StartTimer();
        exchange.Travel(host, () => home.Witnesses.After(SlownessOf(host), Arrive));

        void Arrive()
        {
            if (IsCut(host, node)) return;
            if (home.Witnesses.Has(WitnessFaultKind.Hang, host)) home.Witnesses.Hang(Arrive);
            else if (rival.World.Witnesses.Has(WitnessFaultKind.Down, host)) Return(answer: null, "connection refused");
            else home.Witnesses.Arbiter(host).Receive(new ArbiterCaller(site, node), call.Request, Return);
        }

        void Return(Message? answer, string fault)
        {
            if (IsCut(host, node)) return;
            if (answer is TicketAnswer response && call.Request is TicketRequest asked)
                _answers[(asked.Ticket, host)] = response;
            var reply = new ArbiterReply(call.Id, answer, fault);
            rival.Enter(_ => exchange.Reply(SlownessOf(host) + rival.World.Witnesses.DelayOf(host, node), reply));
        }
    }

    /// <summary>The term that an arbiter has stored; null while it has a fault.</summary>
    public TicketTerm? TermOf(string host, string ticket) =>
        Enum.GetValues<WitnessFaultKind>().Any(how => home.Witnesses.Has(how, host))
            ? null
            : home.Witnesses.Arbiter(host).TermOf(ticket);

    /// <inheritdoc cref="IRivalSite.Awaited"/>
    public string? AwaitedFor(ArbitratedTicket ticket) => (
        from arbiter in ticket.Arbiters
        let answer = _answers.GetValueOrDefault((ticket.Id, arbiter.Host))
        where answer is { Holder: not "" } && answer.HeldIn.Precedes(answer.Term)
        select answer.Holder).FirstOrDefault();

    private bool IsCut(string host, NodeId node) => home.Witnesses.Has(WitnessFaultKind.Cut, host)
        || rival.World.Witnesses.Has(WitnessFaultKind.Cut, host, node)
        || rival.World.Network.Cables.Unplugged.Contains(node);

    private long SlownessOf(string host) =>
        home.Witnesses.Has(WitnessFaultKind.Slow, host) ? home.Witnesses.DelayOf(host) : 0;
}
