using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates clients of a <see cref="KvService"/> outside the cluster. MODEL: a client reaches every node. If several
/// nodes serve, it picks one at random; if none does, it is refused at once. A request takes effect one latency after
/// it was sent, and is answered one latency later. A copy that ends meanwhile never answers, whether or not the request
/// took effect. The client then waits for its timeout, and never learns the outcome.
/// </summary>
internal sealed class KvWorkload : IWorldPart, IClientWorkload
{
    // The codes of this workload's events.
    private const int Think = 0;
    private const int Arrive = 1;
    private const int Answer = 2;
    private const int GiveUp = 3;
    private const int Refuse = 4;

    /// <summary>
    /// The maximum length of a history. At this limit the clients stop, and a key event reports that.
    /// </summary>
    private const int MaxOperations = 100_000;

    /// <summary>The latency of the network and a disk.</summary>
    private static readonly SpanDistribution Latency =
        SpanDistribution.Uniform(TimeSpan.FromMicroseconds(300), TimeSpan.FromMilliseconds(3));

    private readonly World _world;
    private readonly Workload _workload;
    private readonly KvService _service;
    private readonly List<KvClient> _clients = [];
    private readonly List<KvRequest> _frozen = [];
    private readonly long _end;
    private long _lastValue;

    public KvWorkload(World world, Workload workload, bool keepsLatencies)
    {
        _world = world;
        _workload = workload;
        _service = new KvService(world, workload.Resources, workload.Keys);
        Seen = new KvHistory(new SimClientStage(world), workload.Id, keepsLatencies);
        _end = workload.Until?.Ticks ?? long.MaxValue;
        for (var i = 0; i < workload.Clients; i++)
        {
            var random = new RandomSource(world.Choices, "workload", $"{workload.Id}/{i}");
            _clients.Add(new KvClient(i, random, workload.Keys));
        }
    }

    public KvHistory Seen { get; }

    public string Id => _workload.Id;

    /// <summary>Whether the run no longer needs to wait for this workload.</summary>
    public bool IsOver =>
        _workload.Until is not { } until || _world.Simulation.Now >= (until + _workload.Timeout).Ticks;

    public void Begin()
    {
        foreach (var client in _clients) Rest(client, _workload.From.Ticks);
    }

    /// <summary>Updates the service's copies, and resumes the requests whose node is no longer frozen.</summary>
    public void Check()
    {
        _service.Check();
        for (var i = 0; i < _frozen.Count; i++)
        {
            if (IsFrozen(_frozen[i])) continue;
            Schedule(delay: 0, _frozen[i].IsDone ? Answer : Arrive, _frozen[i]);
            _frozen.RemoveAt(i--);
        }
    }

    public void Happen(in Occurrence occurrence)
    {
        if (occurrence.Content is KvClient client)
        {
            Ask(client);
            return;
        }

        if (occurrence.Content is not KvRequest request) return;
        switch (occurrence.Code)
        {
            case Arrive:
                OnArrive(request);
                break;
            case Answer:
                OnAnswer(request);
                break;
            case GiveUp:
                End(request, EntryType.Info, "timeout");
                break;
            default:
                End(request, EntryType.Fail, "refused");
                break;
        }
    }

    private void Rest(KvClient client, long atLeast) => _world.Simulation.Schedule(
        atLeast + client.RandomSource.Draw(_workload.Think), new Occurrence(this, Think, Content: client));

    private void Ask(KvClient client)
    {
        var now = _world.Simulation.Now;
        if (now >= _end || Seen.History.Operations.Count >= MaxOperations)
        {
            if (now < _end && client == _clients[0])
                _world.Report(node: null, new Told("workload", $"{Id} has made {MaxOperations} operations and ends"));
            return;
        }

        var request = client.Ask(now, ++_lastValue);
        Seen.Invoked(request);
        if (_service.Active.IsEmpty)
        {
            Schedule(client.RandomSource.Draw(Latency), Refuse, request);
            return;
        }

        var chosen = client.RandomSource.Below(_service.Active.Count);
        foreach (var node in _service.Active)
            if (chosen-- == 0)
                request.Node = node;
        request.Copy = _service.CopyOn(request.Node);
        Schedule(client.RandomSource.Draw(Latency), Arrive, request);
    }

    private void OnArrive(KvRequest request)
    {
        if (IsCutShort(request) || request.Copy is not { } copy) return;
        _service.Execute(copy, request);
        Schedule(request.Client.RandomSource.Draw(Latency), Answer, request);
    }

    private void OnAnswer(KvRequest request)
    {
        if (IsCutShort(request)) return;
        if (request.IsRefused) End(request, EntryType.Fail, "another value");
        else End(request, EntryType.Ok);
    }

    /// <summary>
    /// Returns true if the request's copy has ended or is frozen. It then schedules the client's timeout, and keeps a
    /// frozen request for later.
    /// </summary>
    private bool IsCutShort(KvRequest request)
    {
        var isGone = _service.CopyOn(request.Node) != request.Copy;
        if (!isGone && !IsFrozen(request)) return false;
        if (!isGone) _frozen.Add(request);
        var due = request.InvokedAt + _workload.Timeout.Ticks;
        if (request.Client.Open == request) Schedule(Math.Max(0, due - _world.Simulation.Now), GiveUp, request);
        return true;
    }

    private bool IsFrozen(KvRequest request) =>
        _service.CopyOn(request.Node) == request.Copy && _world.Nodes[request.Node.Index].IsPaused;

    private void End(KvRequest request, EntryType type, string error = "")
    {
        var client = request.Client;
        if (client.Open != request) return;
        client.Open = null;
        if (type == EntryType.Ok) client.Learn(request);
        Seen.Ended(request, type, error);
        // An Info entry means an unknown outcome. That operation stays open in the history, so the client goes on under
        // a new process number.
        if (type == EntryType.Info) client.Process += _workload.Clients;
        Rest(client, atLeast: 0);
    }

    private void Schedule(long delay, int code, KvRequest request) =>
        _world.Simulation.Schedule(delay, new Occurrence(this, code, Content: request));
}
