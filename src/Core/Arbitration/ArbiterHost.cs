using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Arbitration;

/// <summary>What an arbiter needs from its environment, besides a disk.</summary>
internal interface IArbiterPorts
{
    /// <summary>A monotonic clock.</summary>
    Instant Now { get; }

    /// <summary>Returns a random number other than zero, to serve as an identity of the arbiter.</summary>
    ulong NewIdentity();

    /// <summary>Sends the answer to a request. Called once for each request, unless the arbiter stops first.</summary>
    /// <param name="call">The handle that the environment passed with the request.</param>
    /// <param name="answer">Null if the request is refused, for the reason in <paramref name="error"/>.</param>
    void Answer(object call, Message? answer, string error);
}

/// <summary>
/// Runs one incarnation of an arbiter on one thread, in production and in the simulator (paper 4.2.4). An answer is
/// held until every earlier write is durable, so a crash cannot make the arbiter forget anything that it has sent to a
/// node.
/// </summary>
/// <remarks>
/// This folder holds the host of an arbiter. <c>ArbiterHost</c> reaches its environment through <c>IArbiterPorts</c>.
/// The services that it runs, <c>VoteService</c> and <c>TicketService</c>, are in the folders of their protocols.
/// </remarks>
internal sealed class ArbiterHost
{
    /// <summary>The maximum number of answers that may wait for the disk. Further requests are refused.</summary>
    public const int MaxHeldAnswers = 4096;

    private readonly IArbiterPorts _ports;
    private readonly IDisk _disk;
    private readonly VoteService _votes;
    private readonly TicketService _tickets = new();
    private readonly IArbiterService[] _services;
    private readonly Effects _effects = new();

    // The answers that wait for the disk, each with the sequence number of the write that must be durable first.
    private readonly Queue<(long After, object Call, Message Answer)> _heldAnswers = new();

    // The sequence numbers of the last write that was issued, and of the last one that is durable.
    private long _writtenSequence;
    private long _durableSequence;

    /// <param name="records">The records that the previous incarnation stored. They must be durable.</param>
    public ArbiterHost(IArbiterPorts ports, IDisk disk, IReadOnlyList<Record> records)
    {
        _ports = ports;
        _disk = disk;
        disk.Level = ProtocolLevel.Newest;
        _votes = new VoteService(ports.NewIdentity);
        _services = [_votes, _tickets];
        foreach (var service in _services) service.Start(ports.Now, records);
    }

    /// <summary>The clusters that have asked for votes, by name.</summary>
    public IReadOnlyList<ServedCluster> Clusters => _votes.GetStatus(_ports.Now);

    /// <summary>Whether all writes are durable.</summary>
    public bool IsDurable => _durableSequence == _writtenSequence;

    /// <summary>Called with each record that is written, so that decisions can be logged.</summary>
    public Action<Record>? OnWrite { get; init; }

    public IEnumerable<TicketRecord> GetTickets(string site) => _tickets.GetRecordsAt(_ports.Now, site);

    /// <summary>
    /// Returns the tickets that the site holds, and that a clone of the site (under the same name) is also requesting.
    /// </summary>
    public IEnumerable<string> GetContestedTickets(string site) => _tickets.GetContestedTicketsAt(_ports.Now, site);

    public void OnRequest(ArbiterCaller caller, Message request, object call)
    {
        if (_heldAnswers.Count == MaxHeldAnswers)
        {
            _ports.Answer(call, answer: null, "the disk of the arbiter does not answer");
            return;
        }

        if (!request.IsPlausible)
        {
            _ports.Answer(call, answer: null, "the request is invalid");
            return;
        }

        // The first service that knows the request answers it.
        Message? answer = null;
        foreach (var service in _services) answer ??= service.HandleRequest(_ports.Now, caller, request, _effects);
        PersistEffects();
        if (answer is null) _ports.Answer(call, answer: null, "the arbiter does not know this request; upgrade it");
        else if (IsDurable) _ports.Answer(call, answer, error: "");
        else _heldAnswers.Enqueue((_writtenSequence, call, answer));
    }

    /// <summary>
    /// Handles the closing of a node's last connection, so that competing partitions do not wait for that node.
    /// </summary>
    public void OnDisconnected(ArbiterCaller caller) => _votes.OnDisconnected(caller);

    public void OnDurable(long sequence)
    {
        Invariant.That(sequence <= _writtenSequence);
        _durableSequence = Math.Max(_durableSequence, sequence);
        while (_heldAnswers.TryPeek(out var held) && held.After <= _durableSequence)
        {
            _heldAnswers.Dequeue();
            _ports.Answer(held.Call, held.Answer, error: "");
        }
    }

    /// <summary>
    /// Deletes all state about a cluster. If the cluster returns, it finds a new arbiter identity and has to enrol it.
    /// </summary>
    public void ForgetCluster(string cluster)
    {
        foreach (var service in _services) service.RemoveCluster(cluster, _effects);
        PersistEffects();
    }

    /// <summary>Issues the writes and deletions that the services have added to <c>_effects</c>.</summary>
    private void PersistEffects()
    {
        for (var i = 0; i < _effects.Count; i++)
        {
            Invariant.That(_effects[i].Kind is EffectKind.Write or EffectKind.Delete);
            _writtenSequence++;
            if (_effects[i].Event is Record record)
            {
                _disk.Write(_writtenSequence, record);
                OnWrite?.Invoke(record);
            }
            else
            {
                _disk.Delete(_writtenSequence, (RecordRange)_effects[i].Event);
            }
        }

        _effects.Clear();
    }
}
