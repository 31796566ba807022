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
internal sealed class SimArbiter(World world, string name) : IArbiterPorts, IDisk
{
    private readonly WireWriter _writer = new();
    private readonly Queue<(StoreChange Change, Record? Record)> _unsynced = new();
    private readonly List<Action<Message?, string>> _unanswered = [];
    private readonly List<WitnessExchange> _connections = [];
    private StoredRecords _stored = new();
    private ArbiterHost? _host;
    private long _startedAt;
    private long _syncedAt;

    public Instant Now => new(world.Simulation.Now - _startedAt);

    int IDisk.Level { set => _writer.Level = value; }

    private SimWitnesses Witnesses => world.Witnesses;

    public void Ask(ArbiterCall call, WitnessExchange exchange) => exchange.Travel(name, () =>
    {
        var node = exchange.Node;
        if (!IsCutFrom(node))
        {
            Connect(exchange);
            Receive(CallerOf(node), call.Request, (answer, fault) =>
            {
                if (IsCutFrom(node)) return;
                exchange.Reply(Witnesses.DelayOf(name, node), new ArbiterReply(call.Id, answer, fault));
            });
        }

        exchange.StartTimer();
    });

    /// <param name="reply">Gets the answer, or null and the reason.</param>
    public void Receive(ArbiterCaller caller, Message request, Action<Message?, string> reply)
    {
        if (Witnesses.Has(WitnessFaultKind.Down, name))
        {
            reply(null, "connection refused");
            return;
        }

        _unanswered.Add(reply);
        _host ??= Start();
        _host.OnRequest(caller, OverTheWire(request), reply);
    }

    /// <summary>Puts a record into the arbiter's store before its first start.</summary>
    public void Preload(Record record)
    {
        _writer.Level = ProtocolLevel.Newest;
        _stored.Apply(Encode(record));
    }

    public bool Serves(NodeId node) => !world.Network.Cables.Unplugged.Contains(node)
        && !Enum.GetValues<WitnessFaultKind>().Any(how => Witnesses.Has(how, name, node));

    /// <summary>Returns the ticket's grant or revocation as persisted on the arbiter's disk.</summary>
    public TicketTerm TermOf(string ticket) => _stored.Bytes.Select(bytes => Composition.Codec.DecodeRecord(bytes))
        .OfType<TicketRecord>().FirstOrDefault(each => each.Ticket == ticket)?.Term ?? TicketTerm.None;

    public void Crash(bool losesStore = false)
    {
        _host = null;
        while (_unsynced.Count > 0 && Witnesses.RandomSource.CoinFlip()) SyncOne();
        _unsynced.Clear();
        if (losesStore) _stored = new StoredRecords();
        var lost = _unanswered.ToArray();
        _unanswered.Clear();
        foreach (var reply in lost) reply(null, "connection reset");
    }

    ulong IArbiterPorts.NewIdentity() => Witnesses.NewIdentity();

    void IArbiterPorts.Answer(object call, Message? answer, string fault)
    {
        var reply = (Action<Message?, string>)call;
        var wasUnanswered = _unanswered.Remove(reply);
        Invariant.That(wasUnanswered);
        reply(answer is null ? null : OverTheWire(answer), fault);
    }

    void IDisk.Write(long sequence, Record record) => Persist(sequence, Encode(record), record);

    void IDisk.Delete(long sequence, RecordRange range) => Persist(sequence, StoreChange.Delete(range), record: null);

    private StoreChange Encode(Record record)
    {
        _writer.Clear();
        Codec.Encode(record, _writer);
        return StoreChange.Write(record.Tag, record.Key, _writer.Written.ToArray());
    }

    private ArbiterHost Start()
    {
        _startedAt = world.Simulation.Now;
        var records = _stored.Bytes.Select(bytes =>
            Composition.Codec.DecodeRecord(bytes) ?? throw new InvariantViolation("the arbiter cannot read its store"));
        return new ArbiterHost(this, this, [.. records]);
    }

    private ArbiterCaller CallerOf(NodeId node) => new(world.Configuration.Name, node);

    private bool IsCutFrom(NodeId node) =>
        Witnesses.Has(WitnessFaultKind.Cut, name, node) || world.Network.Cables.Unplugged.Contains(node);

    /// <summary>
    /// Registers a connection, and reports the closed ones to the arbiter. A closed connection matters only to the next
    /// request, so it needs no event of its own.
    /// </summary>
    private void Connect(WitnessExchange exchange)
    {
        for (var i = _connections.Count - 1; i >= 0; i--)
        {
            var last = _connections[i];
            var isClosed = last.IsClosed && !IsCutFrom(last.Node);
            if (isClosed) _host?.OnDisconnected(CallerOf(last.Node));
            if (isClosed || last.Node == exchange.Node) _connections.RemoveAt(i);
        }

        _connections.Add(exchange);
    }

    private Message OverTheWire(Message message)
    {
        _writer.Clear();
        Codec.Encode(message, _writer);
        return Composition.Codec.DecodeMessage(_writer.Written)
            ?? throw new InvariantViolation($"{message.GetType().Name} cannot be decoded");
    }

    private void Persist(long sequence, StoreChange change, Record? record)
    {
        var host = _host;
        var now = world.Simulation.Now;
        _unsynced.Enqueue((change, record));
        _syncedAt = Math.Max(_syncedAt + 1, now + Witnesses.DelayOf(name));
        Witnesses.After(_syncedAt - now, () =>
        {
            // The arbiter has crashed since the write began.
            if (host != _host) return;
            if (Witnesses.Has(WitnessFaultKind.CrashOnWrite, name))
            {
                world.Report(
                    node: null, new Told("witness", $"the witness {name} crashes between a write and its answer"));
                Crash();
                return;
            }

            SyncOne();
            host?.OnDurable(sequence);
        });
    }

    private void SyncOne()
    {
        var (change, record) = _unsynced.Dequeue();
        _stored.Apply(change);
        if (record is ArbiterVotesRecord votes) Witnesses.OnWritten(name, votes.Ledger);
    }
}
