using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Routes the arbiter calls of one ticket. A call to an arbiter that does not answer this node is also relayed through
/// a member that it does answer. The ticket client gets exactly one reply for each call, or one arbiter could count as
/// a majority.
/// </summary>
internal sealed class ArbiterRoutes(TicketClient client)
{
    private readonly List<OpenCall> _open = [];

    // By the name of an arbiter: why the last direct call has failed.
    private readonly SortedDictionary<string, string> _faults = new(StringComparer.Ordinal);

    // By node index, in this view: a bit for each arbiter that does not answer that peer.
    private readonly SortedDictionary<int, int> _peers = [];

    // By the id of this node's call: the peer and request for which it is relayed.
    private readonly SortedDictionary<long, (NodeId From, TicketRelayWanted Wanted)> _relayed = [];

    /// <summary>A bit for each arbiter that does not answer this node. See <see cref="SharedTicket"/>.</summary>
    public int Unreached =>
        client.Ticket.Arbiters.Select((each, i) => _faults.ContainsKey(NameOf(each)) ? 1 << i : 0).Sum();

    /// <summary>The arbiters that do not answer this node, each with the reason.</summary>
    public IEnumerable<string> Faults =>
        from each in client.Ticket.Arbiters
        where _faults.ContainsKey(NameOf(each))
        select $"{each.Host}: {_faults[NameOf(each)]}";

    /// <summary>The times at which <see cref="Advance"/> has failures to deliver.</summary>
    public IEnumerable<Instant> Deadlines => _open.Where(each => each.Failure is not null).Select(each => each.Until);

    public void OnViewChanged() => _peers.Clear();

    public void OnShared(NodeId from, SharedTicket shared) => _peers[from.Index] = shared.Unreached;

    /// <summary>
    /// Calls the arbiter directly. If its last direct call has failed, also asks one of <paramref name="relays"/> that
    /// reaches it to relay the call.
    /// </summary>
    public void Ask(Instant now, ArbiterCall call, ViewId view, NodeSet relays, Effects effects)
    {
        var open = new OpenCall(call);
        _open.Add(open);
        effects.Ask(call);
        if (!_faults.ContainsKey(NameOf(call.Arbiter))) return;
        // A peer that has not reported yet is assumed not to reach the arbiter.
        var bit = 1 << client.Ticket.Arbiters.ToList().IndexOf(call.Arbiter);
        var able = relays.Select(node => node)
            .Where(node => (_peers.GetValueOrDefault(node.Index, bit) & bit) == 0)
            .ToList();
        if (able.Count == 0) return;

        // Rotate among the relays, because one that hangs cannot report it.
        var relay = able[(int)(now.Ticks / call.Timeout.Ticks % able.Count)];
        open.Until = now + call.Timeout;
        effects.Send(relay, new TicketRelayWanted(view, call.Id, NameOf(call.Arbiter), (TicketRequest)call.Request));
    }

    /// <summary>
    /// Relays a peer's request. The arbiter is found by name, because two members' configurations differ during a
    /// change.
    /// </summary>
    public void OnWanted(NodeId from, TicketRelayWanted wanted, long id, Effects effects)
    {
        if (client.Ticket.Arbiters.FirstOrDefault(each => NameOf(each) == wanted.Arbiter) is not { } arbiter) return;
        _relayed[id] = (from, wanted);
        effects.Ask(new ArbiterCall(id, arbiter, wanted.Request, client.Ticket.PollInterval));
    }

    public void OnRelayed(Instant now, TicketRelayed relayed)
    {
        if (_open.Find(each => each.Call.Id == relayed.Call) is { } open)
            Deliver(now, open, new ArbiterReply(relayed.Call, relayed.Answer));
    }

    /// <summary>Handles the result of a direct call, which was made for this node or on behalf of a peer.</summary>
    public void OnReply(Instant now, ArbiterReply reply, ViewId view, Effects effects)
    {
        var wasRelayed = _relayed.Remove(reply.Id, out var origin);
        if (wasRelayed && origin.Wanted.View == view && reply.Answer is TicketAnswer answer)
            effects.Send(origin.From, new TicketRelayed(view, origin.Wanted.Call, answer));
        if (_open.Find(each => each.Call.Id == reply.Id) is not { } open) return;
        if (reply.Answer is null)
        {
            open.Failure = reply;
            _faults[NameOf(open.Call.Arbiter)] = reply.Fault;
            return;
        }

        _faults.Remove(NameOf(open.Call.Arbiter));
        _open.Remove(open);
        Deliver(now, open, reply);
    }

    /// <summary>
    /// Delivers the failures of direct calls. Such a call can fail at once, so its failure counts only after the
    /// relay's timeout.
    /// </summary>
    public void Advance(Instant now)
    {
        foreach (var open in _open)
            if (open.Failure is { } failure && now >= open.Until)
                Deliver(now, open, failure);
        _open.RemoveAll(each => each is { IsDelivered: true, Failure: not null });
    }

    private static string NameOf(ArbiterAddress arbiter) =>
        arbiter.Fingerprint == "" ? arbiter.Host : arbiter.Fingerprint;

    private void Deliver(Instant now, OpenCall open, ArbiterReply reply)
    {
        if (open.IsDelivered) return;
        open.IsDelivered = true;
        client.OnReply(now, reply);
    }

    private sealed class OpenCall(ArbiterCall call)
    {
        public ArbiterCall Call => call;

        /// <summary>The deadline for the relay's answer.</summary>
        public Instant Until { get; set; }

        /// <summary>The failure of the direct call; null unless it has failed.</summary>
        public ArbiterReply? Failure { get; set; }

        public bool IsDelivered { get; set; }
    }
}
