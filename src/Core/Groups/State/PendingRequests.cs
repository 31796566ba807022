using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// This node's pending requests to the leader of the log: commands, and reads that need the newest state. They are all
/// sent again to each new leader, which detects duplicate commands by their numbers.
/// </summary>
/// <remarks>
/// A command gets a number, is sent once it is among the <see cref="SendWindow"/> oldest, and stays pending until this
/// node has applied it. A read uses Raft's read index: this node asks the leader for its committed position
/// (<c>NewestWanted</c>), gets it (<c>NewestIs</c>), and answers the read once it has applied the log up to there.
/// </remarks>
internal sealed class PendingRequests(NodeId self, StateMachine machine)
{
    /// <summary>
    /// The most commands that may be pending. Commands that release a hold are accepted beyond this limit.
    /// </summary>
    private const int MaxCommands = 1000;

    /// <summary>
    /// Only this many of the oldest pending commands are sent to the leader. More could overflow the link's send queue,
    /// and an overflow ends the view.
    /// </summary>
    private const int SendWindow = Link.MaxQueued / 4;

    // The pending commands and reads, by their numbers, which come from one counter.
    private readonly SortedDictionary<ulong, Command> _commands = [];
    private readonly SortedDictionary<ulong, PendingRead> _reads = [];

    // The last number given to a command or read.
    private ulong _lastNumber;

    // The highest number of a command that has been sent to any leader.
    private ulong _lastSentNumber;

    // Only one request for the read index is outstanding at a time. Its answer covers all earlier reads.
    private bool _isAwaitingReadIndex;

    /// <summary>The current incarnation of this node.</summary>
    public ulong Incarnation { get; set; }

    /// <summary>
    /// The leader to which commands are sent; null while the log has no leader. <c>Here</c> is the leader object if
    /// this node is the leader, and otherwise null.
    /// </summary>
    public (ViewId View, NodeId Node, LogLeader? Here)? Leader { get; private set; }

    public int Count => _commands.Count + _reads.Count;

    /// <summary>
    /// Whether clients must pause, because the commands that bypass <see cref="MaxCommands"/> have piled up.
    /// </summary>
    public bool IsCongested => _commands.Count > 4 * MaxCommands;

    /// <summary>Switches to a new leader, or to none, and sends the pending requests again.</summary>
    /// <param name="localLeader">The leader itself, if it is this node.</param>
    public void SetLeader(ViewId view, NodeId? leader, LogLeader? localLeader, Effects effects)
    {
        Invariant.That(leader is null || view != ViewId.None, leader, view);
        Leader = leader is { } node ? (view, node, localLeader) : null;
        Invariant.That(localLeader is null || leader == self, leader, self);
        if (Leader is null) return;
        foreach (var (number, command) in _commands.Take(SendWindow)) Submit(number, command, effects);
        _isAwaitingReadIndex = false;
        RequestReadIndex(effects);
    }

    /// <summary>Submits a client's change and starts its timeout, or refuses the change.</summary>
    /// <param name="maxSessions">Zero while the protocol level has no client sessions.</param>
    public void SubmitChange(ProgramCommand request, int maxSessions, Effects effects)
    {
        var (command, call, timeout) = request;
        var refusal = FindRefusal(command);
        if (command.Session is not null)
        {
            refusal ??= ClientSessions.FindRefusal(command.Once, areSessionsSupported: maxSessions > 0);
            command = command with { MaxSessions = maxSessions };
        }

        if (timeout < TimeSpan.Zero || timeout > ChangeState.MaxPatience) refusal = StateOutcome.Invalid;

        // A client may not use an idempotency key (Once) with the cluster's prefix, which is reserved for components.
        // A request from a component has no call.
        var usesReservedKey = call is not null && ClusterEntry.IsMeant(command.Once);
        if (usesReservedKey) refusal = StateOutcome.Invalid;
        if (refusal is { } refused)
        {
            if (call is not null) effects.Answer(call.Value, new StateChanged(new StateResult(refused, Revision: 0)));
            return;
        }

        var number = Submit(command, call, effects);
        Invariant.That(timeout >= TimeSpan.Zero && _commands.Count <= MaxCommands, timeout, _commands.Count);
        if (call is not null) effects.After(timeout, new PatienceOver(number));
    }

    /// <summary>
    /// Queues a read until this node has applied everything committed before the request, or has reached the revision
    /// that the client already knows from another node.
    /// </summary>
    public void SubmitRead(ReadState read, Effects effects)
    {
        Invariant.That(read.IsNewest || read.After > 0, read.After);
        _lastNumber++;

        // A read of the newest state waits for the leader to name a position. Any other read names the revision that
        // it needs in After. A revision is a position in the log.
        _reads.Add(_lastNumber, new PendingRead(read) { RequiredPosition = read.IsNewest ? null : read.After });
        RequestReadIndex(effects);
    }

    /// <summary>Handles the leader's answer, which gives the position that the waiting reads must reach.</summary>
    public void OnReadIndexReceived(NewestIs response, Effects effects)
    {
        Invariant.That(response.Number <= _lastNumber, response.Number, _lastNumber);
        foreach (var (number, pendingRead) in _reads)
            if (number <= response.Number)
                pendingRead.RequiredPosition ??= response.Position;
        _isAwaitingReadIndex = false;
        RequestReadIndex(effects);
    }

    /// <summary>
    /// Removes and returns the reads that can be answered now that the state has reached the position.
    /// </summary>
    public IReadOnlyList<ReadState> DequeueReadyReads(ulong position)
    {
        if (_reads.Count == 0) return [];
        var ready = new List<(ulong Number, ReadState Read)>();
        foreach (var (number, pendingRead) in _reads)
            if (pendingRead.RequiredPosition is { } requiredPosition && requiredPosition <= position)
                ready.Add((number, pendingRead.Request));
        foreach (var (number, _) in ready) _reads.Remove(number);
        return [.. ready.Select(each => each.Read)];
    }

    /// <summary>Stops answering a call, because its client has cancelled it or has exited.</summary>
    public void OnCallEnded(ClientCall call)
    {
        foreach (var command in _commands.Values)
            if (command.Call == call)
                command.Call = null;
        foreach (var (number, read) in _reads.ToArray())
            if (read.Request.Call == call)
                _reads.Remove(number);
    }

    /// <summary>
    /// Answers a client whose command has timed out. The outcome is unknown if a leader may still commit the command.
    /// </summary>
    public void OnTimeout(ulong number, Effects effects)
    {
        Invariant.That(number <= _lastNumber, number, _lastNumber);
        if (!_commands.TryGetValue(number, out var command) || command.Call is not { } call) return;
        // Commands are sent in the order of their numbers.
        Invariant.That(command.IsSent == (number <= _lastSentNumber), command.IsSent, number, _lastSentNumber);
        var outcome = command.IsSent ? StateOutcome.Unknown : StateOutcome.Unavailable;
        effects.Answer(call, new StateChanged(new StateResult(outcome, Revision: 0)));
        // Drop a command that was never sent to a leader, so that it cannot take effect later.
        if (command.IsSent) command.Call = null;
        else _commands.Remove(number);
    }

    /// <summary>
    /// Answers the client of an applied command of this node, and sends the next command that fits the window.
    /// </summary>
    public void OnApplied(ulong number, StateResult result, Effects effects)
    {
        Invariant.That(number <= _lastNumber, number, _lastNumber);
        if (!_commands.Remove(number, out var command)) return;
        // An applied command must have been sent, because OnTimeout reports an unsent one as having no effect.
        Invariant.That(command.IsSent, number, _lastSentNumber);
        if (command.Call is { } call) effects.Answer(call, new StateChanged(result));

        // If the window is still full, removing this command has moved an unsent command into its last slot.
        if (_commands.Count < SendWindow) return;
        var next = _commands.ElementAt(SendWindow - 1);
        Submit(next.Key, next.Value, effects);
    }

    /// <summary>
    /// Completes this node's commands up to the given number, because a snapshot that includes them has replaced the
    /// state.
    /// </summary>
    public void OnStateReplaced(ulong lastAppliedNumber, Effects effects)
    {
        Invariant.That(lastAppliedNumber <= _lastNumber, lastAppliedNumber, _lastNumber);
        foreach (var (number, command) in _commands.ToArray())
            if (number <= lastAppliedNumber)
                OnApplied(number, machine.GetResult(command.Content), effects);
    }

    public bool HasIssuedNumber(ulong number) => number <= _lastNumber;

    /// <summary>Whether the command with that number, or a later one, has been sent to a leader.</summary>
    public bool HasSent(ulong number) => number <= _lastSentNumber;

    /// <summary>Whether the command has yet to be applied.</summary>
    public bool IsPending(ulong number) => _commands.ContainsKey(number);

    /// <summary>
    /// Returns the reason to reject a command, such as invalid content or overload; null to accept it.
    /// </summary>
    public StateOutcome? FindRefusal(StateCommand command)
    {
        if (command.Actions.Count == 0 || command.CountBytes() > StateLimits.Command) return StateOutcome.Invalid;
        foreach (var action in command.Actions)
        {
            if (action.Key == "") return StateOutcome.Invalid;

            // A procedure is logic that runs inside the replicated state, and owns some keys. Such a key accepts only
            // actions that call the procedure, and no other key accepts such actions.
            var hasOwner = machine.FindOwner(action.Key) is not null;
            if (action.IsCall != hasOwner) return StateOutcome.Invalid;
            if (ClusterEntry.IsOperatorCommandKey(action.Key) || LocalState.IsLocalKey(action.Key))
                return StateOutcome.Invalid;
        }
        return _commands.Count >= MaxCommands ? StateOutcome.Busy : null;
    }

    /// <summary>Queues a command, and sends it to the leader if the window has room.</summary>
    /// <param name="call">The client that waits for its result; null if none does.</param>
    /// <param name="onlyIn">The only view in which the command may take effect; by default any view.</param>
    /// <returns>The number assigned to the command.</returns>
    public ulong Submit(StateCommand command, ClientCall? call, Effects effects, ViewId onlyIn = default)
    {
        Invariant.That(Incarnation > 0, Incarnation);
        var number = ++_lastNumber;
        var pending = new Command(command) { Call = call, OnlyIn = onlyIn };
        _commands.Add(number, pending);
        if (_commands.Count <= SendWindow) Submit(number, pending, effects);
        return number;
    }

    /// <summary>Sends a queued command to the leader, if there is one.</summary>
    private void Submit(ulong number, Command command, Effects effects)
    {
        if (Leader is not var (view, node, localLeader)) return;
        Invariant.That(number <= _lastNumber, number, _lastNumber);
        if (!command.IsSent)
        {
            command.IsSent = true;
            command.PreviousNumber = _lastSentNumber;
            _lastSentNumber = number;
        }
        Invariant.That(command.PreviousNumber < number, command.PreviousNumber, number);

        // A command that is bound to another view must have no effect. It cannot be skipped, because the next command
        // names it as its predecessor, so an empty command is sent under its number.
        var isValidInView = command.OnlyIn == ViewId.None || command.OnlyIn == view;
        var content = isValidInView ? command.Content : StateCommand.Nothing;
        if (localLeader is null) effects.Send(node, new CommandGiven(view, number, content, command.PreviousNumber));
        else localLeader.Propose(new ProgramCall(self, Incarnation, number), command.PreviousNumber, content, effects);
    }

    /// <summary>Asks the leader for the read index, if a read needs one and no such request is outstanding.</summary>
    private void RequestReadIndex(Effects effects)
    {
        if (_isAwaitingReadIndex || _reads.Count == 0) return;
        if (Leader is not var (view, node, localLeader)) return;
        var needsReadIndex = _reads.Values.Any(read => read.RequiredPosition is null);
        if (!needsReadIndex) return;
        _isAwaitingReadIndex = true;
        if (localLeader is not null) localLeader.OnReadIndexRequested(self, _lastNumber, effects);
        else effects.Send(node, new NewestWanted(view, _lastNumber));
    }

    /// <summary>A command of this node that has not been applied yet.</summary>
    private sealed class Command(StateCommand content)
    {
        public StateCommand Content => content;

        /// <summary>The only view in which the command may take effect; <c>ViewId.None</c> for any view.</summary>
        public ViewId OnlyIn { get; init; }

        /// <summary>The client that waits for the result; null if none does.</summary>
        public ClientCall? Call { get; set; }

        /// <summary>Whether the command has been sent to a leader.</summary>
        public bool IsSent { get; set; }

        /// <summary>The number of the command that was sent before this one; zero for the first.</summary>
        public ulong PreviousNumber { get; set; }
    }

    /// <summary>A client's read that waits until this node's state is new enough.</summary>
    private sealed class PendingRead(ReadState read)
    {
        public ReadState Request => read;

        /// <summary>The position that the state must reach; null until the leader has reported it.</summary>
        public ulong? RequiredPosition { get; set; }
    }
}
