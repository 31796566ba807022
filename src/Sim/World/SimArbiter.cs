using Ocf.Arbitration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Plugins;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates an arbiter process and its disk. MODEL: unless a fault keeps it down, it starts with the first request. A
/// crash keeps a random prefix of the writes that were not yet durable. Requests may overtake each other.
/// </summary>
/// <param name="name">The arbiter's host name, by which nodes and faults refer to it.</param>
internal sealed class SimArbiter(World world, string name) : IArbiterPorts, IDisk
{
    private readonly WireWriter _writer = new();

    // The writes that are not durable yet. Record is null for a deletion.
    private readonly Queue<(StoreChange Change, Record? Record)> _unsynced = new();

    // The reply callbacks of the requests that the arbiter has not answered yet.
    private readonly List<Action<Message?, string>> _pendingReplies = [];

    // The last connection of each node.
    private readonly List<WitnessExchange> _connections = [];
    private StoredRecords _stored = new();

    // The real arbiter logic; null while the process is down.
    private ArbiterHost? _runningArbiter;
    private long _startedAt;
    private long _lastSyncEndsAt;

    /// <summary>The arbiter's monotonic clock, which starts at zero with each start of the process.</summary>
    public Instant Now => new(world.Simulation.Now - _startedAt);

    int IDisk.Level { set => _writer.Level = value; }

    private SimWitnesses Witnesses => world.Witnesses;

    /// <summary>
    /// Carries a node's call to the arbiter, and the reply back. While the node is cut off, either is lost silently,
    /// and the exchange's timer ends the call.
    /// </summary>
    public void HandleCall(ArbiterCall call, WitnessExchange exchange) => exchange.SendRequest(name, () =>
    {
        var node = exchange.Node;
        if (!IsCutFrom(node))
        {
            RegisterConnection(exchange);
            Receive(CallerOf(node), call.Request, (answer, fault) =>
            {
                if (IsCutFrom(node)) return;
                exchange.SendReply(Witnesses.DrawDelay(name, node), new ArbiterReply(call.Id, answer, fault));
            });
        }

        exchange.StartTimer();
    });

    /// <summary>
    /// Passes a request to the arbiter. <paramref name="reply"/> gets the answer, or null and the reason for a failure.
    /// </summary>
    public void Receive(ArbiterCaller caller, Message request, Action<Message?, string> reply)
    {
        if (Witnesses.HasFault(WitnessFaultKind.Down, name))
        {
            reply(null, "connection refused");
            return;
        }

        _pendingReplies.Add(reply);
        _runningArbiter ??= StartHost();
        _runningArbiter.OnRequest(caller, RoundTripThroughCodec(request), reply);
    }

    /// <summary>Puts a record into the arbiter's store before its first start.</summary>
    public void Preload(Record record)
    {
        _writer.Level = ProtocolLevel.Newest;
        _stored.Apply(Encode(record));
    }

    public bool IsAvailableTo(NodeId node) => !world.Network.Cables.Unplugged.Contains(node)
        && !Enum.GetValues<WitnessFaultKind>().Any(kind => Witnesses.HasFault(kind, name, node));

    /// <summary>Returns the ticket's term, which is its last grant or revocation, as stored on the disk.</summary>
    public TicketTerm TermOf(string ticket) => _stored.Bytes.Select(bytes => Composition.Codec.DecodeRecord(bytes))
        .OfType<TicketRecord>().FirstOrDefault(each => each.Ticket == ticket)?.Term ?? TicketTerm.None;

    public void Crash(bool losesStore = false)
    {
        _runningArbiter = null;
        while (_unsynced.Count > 0 && Witnesses.RandomSource.CoinFlip()) SyncNextWrite();
        _unsynced.Clear();
        if (losesStore) _stored = new StoredRecords();
        var lostReplies = _pendingReplies.ToArray();
        _pendingReplies.Clear();
        foreach (var reply in lostReplies) reply(null, "connection reset");
    }

    ulong IArbiterPorts.NewIdentity() => Witnesses.NewIdentity();

    void IArbiterPorts.Answer(object call, Message? answer, string error)
    {
        // The host hands back the object that Receive gave it with the request, which is the reply callback.
        var reply = (Action<Message?, string>)call;
        var wasUnanswered = _pendingReplies.Remove(reply);
        Invariant.That(wasUnanswered);
        reply(answer is null ? null : RoundTripThroughCodec(answer), error);
    }

    void IDisk.Write(long sequence, Record record) => QueueWrite(sequence, Encode(record), record);

    void IDisk.Delete(long sequence, RecordRange range) =>
        QueueWrite(sequence, StoreChange.Delete(range), record: null);

    private StoreChange Encode(Record record)
    {
        _writer.Clear();
        Codec.Encode(record, _writer);
        return StoreChange.Write(record.Tag, record.Key, _writer.Written.ToArray());
    }

    private ArbiterHost StartHost()
    {
        _startedAt = world.Simulation.Now;
        var records = _stored.Bytes.Select(bytes =>
            Composition.Codec.DecodeRecord(bytes) ?? throw new InvariantViolation("the arbiter cannot read its store"));
        return new ArbiterHost(this, this, [.. records]);
    }

    private ArbiterCaller CallerOf(NodeId node) => new(world.Configuration.Name, node);

    private bool IsCutFrom(NodeId node) =>
        Witnesses.HasFault(WitnessFaultKind.Cut, name, node) || world.Network.Cables.Unplugged.Contains(node);

    /// <summary>
    /// Registers a connection, and reports the closed ones to the arbiter. A closed connection matters only to the next
    /// request, so it needs no event of its own.
    /// </summary>
    private void RegisterConnection(WitnessExchange exchange)
    {
        for (var i = _connections.Count - 1; i >= 0; i--)
        {
            var connection = _connections[i];
            // The arbiter cannot notice that a connection has closed while it is cut off from that node.
            var isClosed = connection.IsClosed && !IsCutFrom(connection.Node);
            if (isClosed) _runningArbiter?.OnDisconnected(CallerOf(connection.Node));
            if (isClosed || connection.Node == exchange.Node) _connections.RemoveAt(i);
        }

        _connections.Add(exchange);
    }

    private Message RoundTripThroughCodec(Message message)
    {
        _writer.Clear();
        Codec.Encode(message, _writer);
        return Composition.Codec.DecodeMessage(_writer.Written)
            ?? throw new InvariantViolation($"{message.GetType().Name} cannot be decoded");
    }

    /// <summary>Queues a write, and makes it durable after a random delay. Writes become durable in order.</summary>
    private void QueueWrite(long sequence, StoreChange change, Record? record)
    {
        var arbiterAtWrite = _runningArbiter;
        var now = world.Simulation.Now;
        _unsynced.Enqueue((change, record));
        _lastSyncEndsAt = Math.Max(_lastSyncEndsAt + 1, now + Witnesses.DrawDelay(name));
        Witnesses.Schedule(_lastSyncEndsAt - now, () =>
        {
            // Drop the write if the arbiter has crashed since it began.
            if (arbiterAtWrite != _runningArbiter) return;
            if (Witnesses.HasFault(WitnessFaultKind.CrashOnWrite, name))
            {
                world.Report(
                    node: null, new Told("witness", $"the witness {name} crashes between a write and its answer"));
                Crash();
                return;
            }

            SyncNextWrite();
            arbiterAtWrite?.OnDurable(sequence);
        });
    }

    private void SyncNextWrite()
    {
        var (change, record) = _unsynced.Dequeue();
        _stored.Apply(change);
        if (record is ArbiterVotesRecord votes) Witnesses.OnLedgerStored(name, votes.Ledger);
    }
}
