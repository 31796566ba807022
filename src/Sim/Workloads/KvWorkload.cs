using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates clients of a <see cref="KvService"/> outside the cluster. MODEL: a client reaches every node. If several
/// nodes serve, it picks one at random; if none does, it is refused at once. A request takes effect one latency after
/// it was sent, and is answered one latency later. A copy that ends meanwhile never answers, whether or not the request
/// took effect. The client then waits for its timeout, and never learns the outcome.
/// </summary>
/// <remarks>
/// A copy is one run of the service on one node, from its start to its stop. Each client repeats a cycle of events: its
/// think time ends, its request arrives at a copy, and the answer arrives back. A request whose node is frozen waits,
/// and continues when the node thaws, even if its client has timed out meanwhile.
/// </remarks>
internal sealed class KvWorkload : IWorldPart, IClientWorkload
{
    // The codes of this workload's events.
    private const int ThinkTimeOver = 0;
    private const int RequestArrives = 1;
    private const int AnswerArrives = 2;
    private const int RequestTimesOut = 3;
    private const int RequestRefused = 4;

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
    private readonly List<KvRequest> _frozenRequests = [];
    private readonly long _endTimeTicks;

    // Counts the requests, so that each has a unique value to write.
    private long _lastValue;

    public KvWorkload(World world, Workload workload, bool keepsLatencies)
    {
        _world = world;
        _workload = workload;
        _service = new KvService(world, workload.Resources, workload.Keys);
        RecordedHistory = new KvHistory(new SimClientStage(world), workload.Id, keepsLatencies);
        _endTimeTicks = workload.Until?.Ticks ?? long.MaxValue;
        for (var i = 0; i < workload.Clients; i++)
        {
            var random = new RandomSource(world.Choices, "workload", $"{workload.Id}/{i}");
            _clients.Add(new KvClient(i, random, workload.Keys));
        }
    }

    public KvHistory RecordedHistory { get; }

    public string Id => _workload.Id;

    /// <summary>
    /// Whether the run no longer needs to wait for this workload. It never waits for one that has no end time.
    /// </summary>
    public bool IsFinished =>
        _workload.Until is not { } until || _world.Simulation.Now >= (until + _workload.Timeout).Ticks;

    public void Begin()
    {
        foreach (var client in _clients) ScheduleNextRequest(client, _workload.From.Ticks);
    }

    /// <summary>Updates the service's copies, and resumes the requests whose node is no longer frozen.</summary>
    public void OnClusterChanged()
    {
        _service.UpdateCopies();
        for (var i = 0; i < _frozenRequests.Count; i++)
        {
            var request = _frozenRequests[i];
            if (IsFrozen(request)) continue;
            // IsDone means that the copy executed the request before the freeze, so only the answer is outstanding.
            Schedule(delay: 0, request.IsDone ? AnswerArrives : RequestArrives, request);
            _frozenRequests.RemoveAt(i);
            i--;
        }
    }

    public void HandleEvent(in ScheduledEvent scheduledEvent)
    {
        if (scheduledEvent.Content is KvClient client)
        {
            SendRequest(client);
            return;
        }

        if (scheduledEvent.Content is not KvRequest request) return;
        switch (scheduledEvent.Code)
        {
            case RequestArrives:
                OnArrive(request);
                break;
            case AnswerArrives:
                OnAnswer(request);
                break;
            case RequestTimesOut:
                CompleteRequest(request, EntryType.Info, "timeout");
                break;
            default:
                CompleteRequest(request, EntryType.Fail, "refused");
                break;
        }
    }

    private void ScheduleNextRequest(KvClient client, long minDelay) => _world.Simulation.Schedule(
        minDelay + client.RandomSource.Draw(_workload.Think), new ScheduledEvent(this, ThinkTimeOver, Content: client));

    private void SendRequest(KvClient client)
    {
        var now = _world.Simulation.Now;
        if (now >= _endTimeTicks || RecordedHistory.History.Operations.Count >= MaxOperations)
        {
            // Only the first client reports the limit, so that it is reported once.
            if (now < _endTimeTicks && client == _clients[0])
                _world.Report(node: null, new Told("workload", $"{Id} has made {MaxOperations} operations and ends"));
            return;
        }

        _lastValue++;
        var request = client.CreateRequest(now, _lastValue);
        RecordedHistory.RecordInvocation(request);
        if (_service.ActiveNodes.IsEmpty)
        {
            Schedule(client.RandomSource.Draw(Latency), RequestRefused, request);
            return;
        }

        // Choose one of the serving nodes at random.
        var nodesToSkip = client.RandomSource.Below(_service.ActiveNodes.Count);
        foreach (var node in _service.ActiveNodes)
        {
            if (nodesToSkip == 0) request.Node = node;
            nodesToSkip--;
        }

        // Instance remembers the copy that serves now. If the node later has another copy or none, this one has ended.
        request.Instance = _service.CopyOn(request.Node);
        Schedule(client.RandomSource.Draw(Latency), RequestArrives, request);
    }

    private void OnArrive(KvRequest request)
    {
        if (HandleUnavailableCopy(request) || request.Instance is not { } copy) return;
        _service.Execute(copy, request);
        Schedule(request.Client.RandomSource.Draw(Latency), AnswerArrives, request);
    }

    private void OnAnswer(KvRequest request)
    {
        if (HandleUnavailableCopy(request)) return;
        // Here "refused" means that a compare-and-set found another value than it expected.
        if (request.IsRefused) CompleteRequest(request, EntryType.Fail, "another value");
        else CompleteRequest(request, EntryType.Ok);
    }

    /// <summary>
    /// Returns true if the request's copy has ended or is frozen. It then schedules the client's timeout, and keeps a
    /// frozen request for later.
    /// </summary>
    private bool HandleUnavailableCopy(KvRequest request)
    {
        var isGone = _service.CopyOn(request.Node) != request.Instance;
        if (!isGone && !IsFrozen(request)) return false;
        if (!isGone) _frozenRequests.Add(request);
        var deadline = request.InvokedAt + _workload.Timeout.Ticks;
        // A request that has already timed out is no longer the pending one, and needs no second timeout.
        if (request.Client.PendingRequest == request)
            Schedule(Math.Max(0, deadline - _world.Simulation.Now), RequestTimesOut, request);
        return true;
    }

    private bool IsFrozen(KvRequest request) =>
        _service.CopyOn(request.Node) == request.Instance && _world.Nodes[request.Node.Index].IsPaused;

    /// <summary>
    /// Records the outcome, and schedules the client's next request. Does nothing if the request has already timed out.
    /// </summary>
    private void CompleteRequest(KvRequest request, EntryType type, string error = "")
    {
        var client = request.Client;
        if (client.PendingRequest != request) return;
        client.PendingRequest = null;
        if (type == EntryType.Ok) client.RememberResult(request);
        RecordedHistory.RecordCompletion(request, type, error);
        // An Info entry means an unknown outcome. That operation stays open in the history for ever, and a process may
        // have only one open operation. So the client continues under a new process number that no other client uses.
        if (type == EntryType.Info) client.Process += _workload.Clients;
        ScheduleNextRequest(client, minDelay: 0);
    }

    private void Schedule(long delay, int code, KvRequest request) =>
        _world.Simulation.Schedule(delay, new ScheduledEvent(this, code, Content: request));
}
