using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Routes the arbiter calls of one ticket. If an arbiter does not answer this node, each call to it is also relayed
/// through a member that can reach it. The ticket client gets exactly one reply for each call. With two replies, a
/// single arbiter could count as a majority.
/// </summary>
internal sealed class ArbiterCallRouter(TicketClient client)
{
    private readonly List<OpenCall> _openCalls = [];

    // By arbiter key (see GetArbiterKey): why the last direct call has failed. An answer removes the entry.
    private readonly SortedDictionary<string, string> _lastErrorByArbiter = new(StringComparer.Ordinal);

    // By node index, in this view: a bit for each arbiter that does not answer that peer.
    private readonly SortedDictionary<int, int> _unreachableMaskByPeer = [];

    // By the id of this node's call: the peer and request for which it is relayed.
    private readonly SortedDictionary<long, (NodeId From, TicketRelayWanted Wanted)> _relayedCalls = [];

    /// <summary>A mask in which bit i is set if the ticket's arbiter number i does not answer this node.</summary>
    public int UnreachableMask =>
        client.Ticket.Arbiters.Select((each, i) => _lastErrorByArbiter.ContainsKey(GetArbiterKey(each)) ? 1 << i : 0)
            .Sum();

    /// <summary>The arbiters that do not answer this node, each with the reason.</summary>
    public IEnumerable<string> Faults =>
        from each in client.Ticket.Arbiters
        where _lastErrorByArbiter.ContainsKey(GetArbiterKey(each))
        select $"{each.Host}: {_lastErrorByArbiter[GetArbiterKey(each)]}";

    /// <summary>The times at which <see cref="Advance"/> has failures to deliver.</summary>
    public IEnumerable<Instant> Deadlines =>
        _openCalls.Where(each => each.Failure is not null).Select(each => each.RelayDeadline);

    public void OnViewChanged() => _unreachableMaskByPeer.Clear();

    /// <summary>Records which arbiters do not answer a peer: that peer's <see cref="UnreachableMask"/>.</summary>
    public void OnPeerReport(NodeId from, SharedTicket report) => _unreachableMaskByPeer[from.Index] = report.Unreached;

    /// <summary>
    /// Calls the arbiter directly. If its last direct call has failed, also asks one of <paramref name="relays"/> that
    /// reaches it to relay the call.
    /// </summary>
    public void SendCall(Instant now, ArbiterCall call, ViewId view, NodeSet relays, Effects effects)
    {
        var openCall = new OpenCall(call);
        _openCalls.Add(openCall);
        effects.Ask(call);
        if (!_lastErrorByArbiter.ContainsKey(GetArbiterKey(call.Arbiter))) return;

        // Choose among the peers that reach the arbiter. A peer that has not reported yet is assumed not to.
        var arbiterBit = 1 << client.Ticket.Arbiters.ToList().IndexOf(call.Arbiter);
        var usableRelays = relays.Select(node => node)
            .Where(node => (_unreachableMaskByPeer.GetValueOrDefault(node.Index, arbiterBit) & arbiterBit) == 0)
            .ToList();
        if (usableRelays.Count == 0) return;

        // Move on to the next relay after each timeout period, because a relay that hangs cannot report that it does.
        var periodNumber = now.Ticks / call.Timeout.Ticks;
        var relay = usableRelays[(int)(periodNumber % usableRelays.Count)];
        openCall.RelayDeadline = now + call.Timeout;
        effects.Send(
            relay, new TicketRelayWanted(view, call.Id, GetArbiterKey(call.Arbiter), (TicketRequest)call.Request));
    }

    /// <summary>
    /// Relays a peer's request. The arbiter is found by its key and not by its number, because two members'
    /// configurations differ during a change.
    /// </summary>
    public void OnRelayRequested(NodeId from, TicketRelayWanted request, long callId, Effects effects)
    {
        if (client.Ticket.Arbiters.FirstOrDefault(each => GetArbiterKey(each) == request.Arbiter) is not { } arbiter)
            return;
        _relayedCalls[callId] = (from, request);
        effects.Ask(new ArbiterCall(callId, arbiter, request.Request, client.Ticket.PollInterval));
    }

    public void OnRelayReply(Instant now, TicketRelayed relayed)
    {
        if (_openCalls.Find(each => each.Call.Id == relayed.Call) is { } openCall)
            Deliver(now, openCall, new ArbiterReply(relayed.Call, relayed.Answer));
    }

    /// <summary>Handles the result of a direct call, which was made for this node or on behalf of a peer.</summary>
    public void OnReply(Instant now, ArbiterReply reply, ViewId view, Effects effects)
    {
        var wasRelayed = _relayedCalls.Remove(reply.Id, out var origin);
        if (wasRelayed && origin.Wanted.View == view && reply.Answer is TicketAnswer answer)
            effects.Send(origin.From, new TicketRelayed(view, origin.Wanted.Call, answer));

        // The rest concerns only calls that this node made for itself. Advance delivers a failure later.
        if (_openCalls.Find(each => each.Call.Id == reply.Id) is not { } openCall) return;
        if (reply.Answer is null)
        {
            openCall.Failure = reply;
            _lastErrorByArbiter[GetArbiterKey(openCall.Call.Arbiter)] = reply.Fault;
            return;
        }

        _lastErrorByArbiter.Remove(GetArbiterKey(openCall.Call.Arbiter));
        _openCalls.Remove(openCall);
        Deliver(now, openCall, reply);
    }

    /// <summary>
    /// Delivers the failures of direct calls. A direct call can fail at once while the relay is still working on the
    /// same call, so the failure is delivered only after the relay's deadline.
    /// </summary>
    public void Advance(Instant now)
    {
        foreach (var openCall in _openCalls)
            if (openCall.Failure is { } failure && now >= openCall.RelayDeadline)
                Deliver(now, openCall, failure);

        // A call stays open until its direct attempt has ended, even if the relay's answer was already delivered.
        _openCalls.RemoveAll(each => each is { IsDelivered: true, Failure: not null });
    }

    /// <summary>Returns the text that identifies an arbiter: its fingerprint, or its host if it has none.</summary>
    private static string GetArbiterKey(ArbiterAddress arbiter) =>
        arbiter.Fingerprint == "" ? arbiter.Host : arbiter.Fingerprint;

    private void Deliver(Instant now, OpenCall openCall, ArbiterReply reply)
    {
        if (openCall.IsDelivered) return;
        openCall.IsDelivered = true;
        client.OnReply(now, reply);
    }

    private sealed class OpenCall(ArbiterCall call)
    {
        public ArbiterCall Call => call;

        /// <summary>The deadline for the relay's answer.</summary>
        public Instant RelayDeadline { get; set; }

        /// <summary>The failure of the direct call; null unless it has failed.</summary>
        public ArbiterReply? Failure { get; set; }

        public bool IsDelivered { get; set; }
    }
}
