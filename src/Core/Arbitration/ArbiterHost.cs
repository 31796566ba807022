using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Arbitration;

/// <summary>What an arbiter needs of its world, besides a disk.</summary>
internal interface IArbiterPorts
{
    /// <summary>A monotonic clock.</summary>
    Instant Now { get; }

    /// <summary>A random number other than zero.</summary>
    ulong NewIdentity();

    /// <summary>Called once for each request, unless the arbiter ends first.</summary>
    /// <param name="call">What the world has passed with the request.</param>
    /// <param name="answer">Null if the request is refused, for the reason in <paramref name="fault"/>.</param>
    void Answer(object call, Message? answer, string fault);
}

/// <summary>
/// Drives one incarnation of an arbiter in both worlds (paper 4.2.4), on one thread. An answer waits until every
/// earlier write is durable, so a crash makes the arbiter forget nothing that a node has learnt.
/// </summary>
internal sealed class ArbiterHost
{
    /// <summary>The answers that may wait for the disk. Further requests are refused.</summary>
    public const int MaxHeld = 4096;

    private readonly IArbiterPorts _ports;
    private readonly IDisk _disk;
    private readonly VoteService _votes;
    private readonly TicketService _tickets = new();
    private readonly IArbiterService[] _services;
    private readonly Effects _effects = new();
    private readonly Queue<(long After, object Call, Message Answer)> _held = new();
    private long _written;
    private long _durable;

    /// <param name="records">What the last incarnation left. It must be durable.</param>
    public ArbiterHost(IArbiterPorts ports, IDisk disk, IReadOnlyList<Record> records)
    {
        (_ports, _disk) = (ports, disk);
        disk.Level = ProtocolLevel.Newest;
        _votes = new VoteService(ports.NewIdentity);
        _services = [_votes, _tickets];
        foreach (var service in _services) service.Start(ports.Now, records);
    }

    /// <summary>The clusters that have asked for votes, by name.</summary>
    public IReadOnlyList<ServedCluster> Clusters => _votes.StatusAt(_ports.Now);

    /// <summary>Whether all writes are durable.</summary>
    public bool IsDurable => _durable == _written;

    /// <summary>Sees each decision, for the log.</summary>
    public Action<Record>? OnWrite { get; init; }

    public IEnumerable<TicketRecord> TicketsOf(string site) => _tickets.StatusAt(_ports.Now, site);

    /// <summary>The tickets that this site holds, and for which a copy of it asks.</summary>
    public IEnumerable<string> ContestedTicketsOf(string site) => _tickets.ContestedAt(_ports.Now, site);

    public void OnRequest(ArbiterCaller caller, Message request, object call)
    {
        if (_held.Count == MaxHeld)
        {
            _ports.Answer(call, null, "the disk of the arbiter does not answer");
            return;
        }

        if (!request.IsPlausible)
        {
            _ports.Answer(call, null, "the request is invalid");
            return;
        }

        Message? answer = null;
        foreach (var service in _services) answer ??= service.Answer(_ports.Now, caller, request, _effects);
        Persist();
        if (answer is null) _ports.Answer(call, null, "the arbiter does not know this request; upgrade it");
        else if (IsDurable) _ports.Answer(call, answer, "");
        else _held.Enqueue((_written, call, answer));
    }

    /// <summary>The last connection of that node has closed, so no rival waits for it.</summary>
    public void OnDisconnected(ArbiterCaller caller) => _votes.OnDisconnected(caller);

    public void OnDurable(long sequence)
    {
        Invariant.That(sequence <= _written);
        _durable = Math.Max(_durable, sequence);
        while (_held.TryPeek(out var held) && held.After <= _durable)
            _ports.Answer(_held.Dequeue().Call, held.Answer, "");
    }

    /// <summary>If that cluster returns it finds a new identity, which it has to enrol.</summary>
    public void Forget(string cluster)
    {
        foreach (var service in _services) service.Forget(cluster, _effects);
        Persist();
    }

    private void Persist()
    {
        for (var i = 0; i < _effects.Count; i++)
        {
            Invariant.That(_effects[i].Kind is EffectKind.Write or EffectKind.Delete);
            if (_effects[i].Event is not Record record)
            {
                _disk.Delete(++_written, (RecordRange)_effects[i].Event);
                continue;
            }

            _disk.Write(++_written, record);
            OnWrite?.Invoke(record);
        }

        _effects.Clear();
    }
}
