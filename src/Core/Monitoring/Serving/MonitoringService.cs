using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Monitoring;

/// <summary>
/// Serves this node's history of changes, and its inventory, to monitoring clients (paper 4.6). It never waits for a
/// client: if a client does not read, its call is dropped, and the client later resumes from the history.
/// </summary>
/// <remarks>
/// <c>InventoryReader</c> collects the inventory from the other components. A watcher is a client with an open
/// <c>WatchChanges</c> call. It gets each new change, and an empty batch as a heartbeat while nothing changes.
/// </remarks>
internal sealed class MonitoringService(Func<ComponentKind, bool> isBuiltIn) : IMonitoring, IDescribed
{
    private const int MaxWatchers = 64;

    private readonly List<Watcher> _watchers = [];

    // Both are null until Attach is called. Until then, clients get empty answers.
    private ChangeRecorder? _recorder;
    private InventoryReader? _inventoryReader;
    private bool _isHeartbeatTimerSet;

    // Whether a ChangesRecorded event is already queued, so that a burst of changes posts only one.
    private bool _isWakeUpPosted;

    public int WatcherCount => _watchers.Count;

    public static ComponentKind CreateKind(Func<ComponentKind, bool> isBuiltIn) =>
        new("monitoring", "local", Family: 44)
        {
            Interface = typeof(IMonitoring),
            RunsOnRemoteNodes = true,
            Create = _ => new MonitoringService(isBuiltIn),
            Messages =
            [
                WatchChanges.Wire, ChangeBatch.Wire, GetInventory.Wire, InventoryPart.Wire, GetAddresses.Wire,
                AddressesTold.Wire,
            ],
            Hears = [typeof(ChangesRecorded), typeof(CallEnded)],
            Commands = [typeof(ChangesRecorded), typeof(CallEnded)],
        };

    /// <summary>
    /// Connects the service to the node's history. <paramref name="post"/> queues an event for this component, so that
    /// a new change is sent to the watchers in a later step.
    /// </summary>
    public void Attach(ChangeRecorder recorder, Func<LatencySummary> syncLatency, Action<Event> post)
    {
        _recorder = recorder;
        _inventoryReader = new InventoryReader(recorder, syncLatency, isBuiltIn);
        recorder.History.Added += () =>
        {
            if (_watchers.Count == 0 || _isWakeUpPosted) return;
            _isWakeUpPosted = true;
            post(new ChangesRecorded());
        };
    }

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case GetInventory request:
                OnGetInventory(request, input.Now, effects);
                break;
            case GetAddresses request:
                effects.Answer(request.Call, new AddressesTold(request.Host.Machine.AddressesOf(request.Number)));
                break;
            case WatchChanges request:
                OnWatch(request, effects);
                break;
            case CallEnded ended when _watchers.Count > 0:
                OnCallEnded(ended.Call);
                break;
            case ChangesRecorded:
                OnChangesRecorded(effects);
                break;
            case WatchHeartbeatDue:
                OnHeartbeatDue(input.Now, effects);
                break;
            case CallEnded:
                // Outdated or irrelevant: the conditions above do not hold.
                break;
            default:
                Invariant.UnknownEvent(input.Event);
                break;
        }

        // Keep the heartbeat timer running for as long as any client watches.
        if (_isHeartbeatTimerSet || _watchers.Count == 0) return;
        _isHeartbeatTimerSet = true;
        effects.After(WatchChanges.HeartbeatInterval, new WatchHeartbeatDue());
    }

    public void Describe(StateText state) => state.Add("clients that watch", WatcherCount);

    private void OnGetInventory(GetInventory request, Instant now, Effects effects)
    {
        var parts = _inventoryReader?.Read(request.Host.Stack, now, request.Known)
            ?? [new InventoryPart(Inventory: null, Actions: [], Preferences: [])];
        foreach (var (i, part) in parts.Index()) effects.Answer(request.Call, part, isLast: i == parts.Count - 1);
    }

    private void OnChangesRecorded(Effects effects)
    {
        _isWakeUpPosted = false;
        foreach (var watcher in _watchers) SendNewChanges(watcher, endsCall: false, effects);
    }

    private void OnHeartbeatDue(Instant now, Effects effects)
    {
        _isHeartbeatTimerSet = false;
        _recorder?.RecordOverdueConditions(now);
        foreach (var watcher in _watchers) SendNewChanges(watcher, endsCall: false, effects);
    }

    private void OnCallEnded(ClientCall call) => _watchers.RemoveAll(watcher => watcher.Request.Call == call);

    private void OnWatch(WatchChanges request, Effects effects)
    {
        if (_recorder?.History is not { } history)
        {
            effects.Answer(request.Call, new ChangeBatch(
                Node: "", NodeNumber: 0, Incarnation: 0, PreviousIncarnation: 0, Missed: 0, Last: 0, Changes: []));
            return;
        }

        // Resume after the last change that the client has. If its position belongs to another incarnation of this
        // node, start from the beginning of the history.
        var isSameIncarnation = request.Incarnation == history.Incarnation;
        var resumeAfter = isSameIncarnation ? Math.Clamp(request.After, 0, history.LastSequence) : 0;
        var watcher = new Watcher(request) { LastSentSequence = resumeAfter };

        // A client beyond the limit gets the history once, and then its call ends.
        var isFull = _watchers.Count == MaxWatchers;
        if (!isFull) _watchers.Add(watcher);
        SendNewChanges(watcher, endsCall: isFull, effects);
    }

    /// <summary>Sends a client all changes that it lacks, or an empty batch as a heartbeat if there are none.</summary>
    private void SendNewChanges(Watcher watcher, bool endsCall, Effects effects)
    {
        Invariant.That(_recorder is not null);
        var history = _recorder.History;
        do
        {
            var batch = history.Read(watcher.LastSentSequence, withAttributes: !watcher.Request.IsRestricted);
            watcher.LastSentSequence = batch.Last;
            effects.Answer(watcher.Request.Call, batch, isLast: endsCall && batch.Last == history.LastSequence);
        }
        while (watcher.LastSentSequence < history.LastSequence);
    }

    private sealed record WatchHeartbeatDue : Alarm;

    private sealed record Watcher(WatchChanges Request)
    {
        /// <summary>The sequence number up to which changes have been sent to this client.</summary>

        public long LastSentSequence { get; set; }
    }
}
