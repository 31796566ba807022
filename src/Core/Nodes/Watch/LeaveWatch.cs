using Ocf.Hosting;
using Ocf.Kernel;
using Watcher = (Ocf.Kernel.NodeId Node, Ocf.Kernel.ClientCall Call);

namespace Ocf.Nodes;

/// <summary>
/// Consults clients before this node carries out a command to leave (paper 4.2.3). The node first asks the clients
/// whether it may leave, and then asks them to finish their work. A client that dies or does not reply in time counts
/// as agreeing. Without clients there is no delay. A "watcher" is one local client that wants to be consulted, or all
/// such clients of another member together (<see cref="PeerLeaveRelay"/>).
/// </summary>
/// <remarks>
/// The values of <c>LeaveStep</c>, in their order:
/// <list type="number">
/// <item><c>Staying</c>: no command to leave is pending.</item>
/// <item><c>Validate</c>: the watchers are asked whether the node may leave. This step is skipped if the command cannot
/// be vetoed. After a veto the watchers are sent <c>Aborted</c>, and the step is <c>Staying</c> again.</item>
/// <item><c>Start</c>: the node will leave, and the watchers are asked to finish their work. Once they have,
/// <c>LeaveDecided</c> is raised.</item>
/// <item><c>Completed</c>: the node departs.</item>
/// </list>
/// <c>Validate</c> may use a tenth of the command's timeout, and <c>Start</c> a half. The rest remains for moving the
/// resources even if a client hangs. That matters because a node that does not stop in time is fenced.
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class LeaveWatch(ComponentContext node) : IComponent, IDescribed, IFindingSource
{
    private const int MaxWarnings = 10;

    // The timeout of a step is the command's timeout divided by one of these.
    private const int ValidateTimeoutDivisor = 10;
    private const int StartTimeoutDivisor = 2;

    internal static readonly FindingKind AsksClientFinding = new(
        "leave-asks-client", "asks {client} whether it may leave", "wait for the reply, or end that client");

    internal static readonly FindingKind AwaitsClientFinding = new(
        "leave-awaits-client", "waits for {client} before it leaves", "wait for it, or end that client");

    // Caps each step. A service manager may allow half an hour for a stop, but that time is meant for a database.
    private static readonly TimeSpan MaxStepTimeout = TimeSpan.FromMinutes(2);

    public static ComponentKind Kind { get; } = new("leave-watch", "local", Family: 35)
    {
        RunsOnRemoteNodes = true,
        Create = node => new LeaveWatch(node),
        Messages = [WatchLeave.Wire, LeaveStepTold.Wire, FinishLeaveStep.Wire, LeaveWatched.Wire, LeaveProgress.Wire],
        Hears = [typeof(LeaveProposed), typeof(Departing), typeof(CallEnded), typeof(QuorumDecided)],
        Raises = [typeof(LeaveDecided)],
        Tells = [typeof(LeaveHeldUp)],
        Commands = [typeof(CallEnded)],
    };

    // The client name of each watcher. A watcher is a local client's WatchLeave call, or all clients of another member
    // together (see GetPeerWatcher).
    private readonly SortedDictionary<Watcher, string> _watchers = [];

    // The watchers that have not finished the current step.
    private readonly SortedSet<Watcher> _pendingWatchers = [];

    // Messages that peers have sent in a view that this node has not installed yet: the last one of each sender and
    // message type (Tag). Null if there are none.
    private SortedDictionary<(NodeId From, int Tag), (ViewId View, Message Said)>? _earlyMessages;

    // Forwards the leave steps of other members; null until a local client asks for them.
    private PeerLeaveRelay? _peerLeaves;
    private View? _view;

    // The current step. Its number grows with every step, so that late replies and timers can be recognised.
    private LeaveStepTold _currentStep = new(LeaveStep.Staying, Number: 0);

    // The shortest timeout of the pending commands; null while no command waits for clients.
    private TimeSpan? _commandTimeout;
    private bool _lacksQuorum;

    /// <summary>How many clients watch.</summary>
    public int Watchers => _watchers.Count;

    public IEnumerable<string> Warnings => this.GetFindingTexts();

    IEnumerable<Finding> IFindingSource.Findings =>
        from watcher in _pendingWatchers.Take(MaxWarnings)
        let client = ToSingleLine(DescribeWatcher(watcher))
        select _currentStep.Step == LeaveStep.Validate ? AsksClientFinding.Of(client) : AwaitsClientFinding.Of(client);

    /// <summary>Whether a command to leave is waiting for the watchers.</summary>
    private bool IsConsulting => _commandTimeout is not null;

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case WatchLeave watch:
                OnWatch(watch, effects);
                break;
            case LeaveProposed proposed:
                OnProposed(proposed, effects);
                break;
            case FinishLeaveStep finish:
                OnStepFinished(finish, effects);
                break;
            case CallEnded ended:
                OnCallEnded(ended, effects);
                break;
            case LeaveWatched watched:
                ReceivePeerMessage(input.From, watched.View, watched, effects);
                break;
            case LeaveProgress progress:
                ReceivePeerMessage(input.From, progress.View, progress, effects);
                break;
            case LeaveStepOverdue overdue when overdue.Number == _currentStep.Number && _commandTimeout is not null:
                OnStepOverdue(effects);
                break;
            case QuorumDecided decided:
                OnQuorumDecided(decided, effects);
                break;
            case Departing:
                SetAndBroadcastStep(LeaveStep.Completed, effects);
                break;
            case LeaveStepOverdue:
                // Outdated or irrelevant: the conditions above do not hold.
                break;
            default:
                Invariant.UnknownEvent(input.Event);
                break;
        }

        Invariant.That((_commandTimeout is null) == (_pendingWatchers.Count == 0));
    }

    private void OnCallEnded(CallEnded ended, Effects effects)
    {
        _peerLeaves?.RemoveClient(ended.Call, effects);
        RemoveWatcher((node.Self, ended.Call), effects);
    }

    public void Describe(StateText state) => state.Add("programs that watch", Watchers);

    private void OnWatch(WatchLeave watch, Effects effects)
    {
        AddWatcher((node.Self, watch.Call), watch.Program, effects);
        if (!watch.OfAllMembers) return;
        _peerLeaves ??= new PeerLeaveRelay(node, _view);
        _peerLeaves.AddClient(watch, effects);
    }

    private void OnStepFinished(FinishLeaveStep finish, Effects effects)
    {
        // The reply is a call of its own. It names the client's WatchLeave call on the same connection by its number.
        var call = finish.Call with { Number = finish.Watch };
        var stepNumber = finish.Number;

        // An empty node name means that the step is one of this node's own leave.
        if (finish.Node == "") MarkFinished((node.Self, call), stepNumber, finish.Veto, effects);
        else _peerLeaves?.OnFinished(call, finish, effects);
        effects.Answer(finish.Call, _currentStep, isLast: true);
    }

    private void OnStepOverdue(Effects effects)
    {
        foreach (var late in _pendingWatchers.Take(MaxWarnings))
            effects.Raise(new LeaveHeldUp(ToSingleLine($"waits no longer for {DescribeWatcher(late)}")));
        _pendingWatchers.Clear();
        AdvanceIfFinished(effects);
    }

    private void OnQuorumDecided(QuorumDecided decided, Effects effects)
    {
        // The quorum is applied first, because the new view may end the step Validate and so begin the step Start.
        _lacksQuorum = decided.IsLost;
        if (decided.View.Id != _view?.Id) OnView(decided.View, effects);

        // Without quorum this node may be powered off soon, unless it has left by then. So stop waiting for the
        // clients to finish their work.
        var awaitsClientWork = IsConsulting && _currentStep.Step == LeaveStep.Start;
        if (_lacksQuorum && awaitsClientWork) RaiseDecision(veto: "", effects);
    }

    private void OnProposed(LeaveProposed proposed, Effects effects)
    {
        Invariant.That(proposed.Patience > TimeSpan.Zero);
        var isAlreadyLeaving = !IsConsulting && _currentStep.Step != LeaveStep.Staying;
        if (isAlreadyLeaving) return;
        var commandTimeout = proposed.Patience;
        var isShorter = _commandTimeout is null || commandTimeout < _commandTimeout;
        if (isShorter) _commandTimeout = commandTimeout;

        // A further command can only move the consultation forward, from Validate to Start, or shorten its timeout.
        var step = proposed.MayBeVetoed ? LeaveStep.Validate : LeaveStep.Start;
        if (_currentStep.Step < step) BeginStep(step, effects);
        else if (isShorter) StartStepTimer(effects);
    }

    /// <summary>
    /// Drops the watchers of departed members, resends the current step to the remaining ones, and replays the
    /// messages that arrived before this view.
    /// </summary>
    private void OnView(View next, Effects effects)
    {
        Invariant.That(_view is null || next.Id.CompareTo(_view.Id) > 0);
        var previousView = _view;
        var earlyMessages = _earlyMessages;
        _view = next;
        _earlyMessages = null;
        if (_peerLeaves is null && earlyMessages is null && _watchers.Count == 0) return;

        // A member has departed if the next view lacks it, or has it in another incarnation.
        var departed = NodeSet.Empty;
        foreach (var member in previousView?.Members ?? [])
            if (next.IncarnationOf(member.Node) != member.Incarnation)
                departed += member.Node;
        _peerLeaves?.OnView(next, departed, effects);
        foreach (var peer in departed) RemoveWatcher(GetPeerWatcher(peer), effects);
        foreach (var peer in next.Nodes - node.Self)
            if (_watchers.ContainsKey(GetPeerWatcher(peer)))
                SendCurrentStep(GetPeerWatcher(peer), effects);
        foreach (var ((from, _), (view, message)) in earlyMessages ?? [])
            ReceivePeerMessage(from, view, message, effects);
    }

    /// <summary>
    /// Handles a peer's message for the current view. One for a later view is buffered, and one for an earlier view is
    /// dropped.
    /// </summary>
    private void ReceivePeerMessage(NodeId from, ViewId view, Message message, Effects effects)
    {
        Invariant.That(from != node.Self);
        if (view.CompareTo(_view?.Id ?? ViewId.None) > 0)
        {
            _earlyMessages ??= [];
            _earlyMessages[(from, message.Tag)] = (view, message);
        }
        if (view != _view?.Id || !_view.Contains(from)) return;
        switch (message)
        {
            case LeaveProgress progress:
                _peerLeaves?.OnProgress(from, progress, effects);
                break;
            case LeaveWatched { IsWatched: true } watched:
                AddWatcher(GetPeerWatcher(from), watched.Program, effects);
                MarkFinished(GetPeerWatcher(from), stepNumber: watched.Finished, watched.Veto, effects);
                break;
            default:
                // The message is a LeaveWatched which reports that no client of the peer watches any more.
                RemoveWatcher(GetPeerWatcher(from), effects);
                break;
        }
    }

    /// <summary>Returns the watcher that stands for all clients of another member. It has no call.</summary>
    private static Watcher GetPeerWatcher(NodeId peer) => (peer, default);

    private void AddWatcher(Watcher watcher, string client, Effects effects)
    {
        var isKnown = _watchers.ContainsKey(watcher);
        Invariant.That(!isKnown || watcher.Node != node.Self);
        _watchers[watcher] = client;
        if (isKnown) return;
        if (IsConsulting) _pendingWatchers.Add(watcher);
        SendCurrentStep(watcher, effects);
    }

    private void RemoveWatcher(Watcher watcher, Effects effects)
    {
        if (_watchers.Remove(watcher) && _pendingWatchers.Remove(watcher)) AdvanceIfFinished(effects);
        Invariant.That(!_pendingWatchers.Contains(watcher));
    }

    /// <summary>
    /// Records that a watcher has finished the step with the given number. A non-empty veto aborts the leave, but only
    /// in the step <c>Validate</c>.
    /// </summary>
    private void MarkFinished(Watcher watcher, ulong stepNumber, string veto, Effects effects)
    {
        if (stepNumber != _currentStep.Number || !_pendingWatchers.Remove(watcher)) return;
        Invariant.That(_commandTimeout is not null);
        if (veto == "" || _currentStep.Step != LeaveStep.Validate)
        {
            AdvanceIfFinished(effects);
            return;
        }

        SetAndBroadcastStep(LeaveStep.Aborted, effects);

        // Aborted is only a notification. The node is now back in the state before the command.
        _currentStep = _currentStep with { Step = LeaveStep.Staying };
        RaiseDecision(ToSingleLine($"{DescribeWatcher(watcher)} objects: {veto}"), effects);
    }

    private void BeginStep(LeaveStep step, Effects effects)
    {
        Invariant.That(step > _currentStep.Step);
        SetAndBroadcastStep(step, effects);
        _pendingWatchers.Clear();

        // A node without quorum still asks whether it may leave, but does not wait for the clients' work.
        if (step == LeaveStep.Validate || !_lacksQuorum) _pendingWatchers.UnionWith(_watchers.Keys);
        foreach (var warning in Warnings) effects.Raise(new LeaveHeldUp(warning));
        if (_pendingWatchers.Count > 0) StartStepTimer(effects);
        else AdvanceIfFinished(effects);
    }

    private void StartStepTimer(Effects effects)
    {
        Invariant.That(_commandTimeout is not null);
        var divisor = _currentStep.Step == LeaveStep.Validate ? ValidateTimeoutDivisor : StartTimeoutDivisor;
        var ticks = _commandTimeout.GetValueOrDefault().Ticks / divisor;
        effects.After(new TimeSpan(Math.Min(ticks, MaxStepTimeout.Ticks)), new LeaveStepOverdue(_currentStep.Number));
    }

    private void AdvanceIfFinished(Effects effects)
    {
        Invariant.That(_currentStep.Step is LeaveStep.Validate or LeaveStep.Start);
        if (_pendingWatchers.Count > 0) return;
        if (_currentStep.Step == LeaveStep.Validate) BeginStep(LeaveStep.Start, effects);
        else RaiseDecision(veto: "", effects);
    }

    /// <summary>Ends the consultation. An empty veto lets the node leave.</summary>
    private void RaiseDecision(string veto, Effects effects)
    {
        Invariant.That((veto == "") == (_currentStep.Step == LeaveStep.Start));
        _commandTimeout = null;
        _pendingWatchers.Clear();
        effects.Raise(new LeaveDecided(veto));
    }

    /// <summary>Makes the given step the current one, and sends it to all watchers.</summary>
    private void SetAndBroadcastStep(LeaveStep step, Effects effects)
    {
        Invariant.That(_currentStep.Step != LeaveStep.Completed);
        _currentStep = new LeaveStepTold(step, _currentStep.Number + 1);
        foreach (var watcher in _watchers.Keys) SendCurrentStep(watcher, effects);
    }

    /// <summary>
    /// Sends the current step to one watcher. Other members are not sent the initial <c>Staying</c> (number zero). Nor
    /// are they sent <c>Completed</c>, because the view without this node tells them that.
    /// </summary>
    private void SendCurrentStep(Watcher watcher, Effects effects)
    {
        Invariant.That(_watchers.ContainsKey(watcher));
        var concernsPeers = _currentStep is { Number: > 0, Step: not LeaveStep.Completed };
        if (watcher.Node == node.Self) effects.Answer(watcher.Call, _currentStep, isLast: false);
        else if (concernsPeers && _view is not null && _view.Contains(watcher.Node))
            effects.Send(watcher.Node, new LeaveProgress(_view.Id, _currentStep.Step, _currentStep.Number));
    }

    private string DescribeWatcher(Watcher watcher) => $"the client '{_watchers[watcher]}'"
        + (watcher.Node == node.Self ? "" : $" on {node.Configuration.NameOf(watcher.Node)}");

    /// <summary>
    /// Replaces control characters with spaces, because a client's text is shown in an administrator's terminal.
    /// </summary>
    private static string ToSingleLine(string text) =>
        string.Concat(text.Select(static character => char.IsControl(character) ? ' ' : character));
}
