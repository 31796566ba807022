using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// This node's pending requests to the leader of the log: commands, and reads that need the newest state. They are all
/// sent again to each new leader, which detects duplicate commands by their numbers.
/// </summary>
internal sealed class RequestsUnderWay(NodeId self, StateMachine machine)
{
    /// <summary>
    /// The most commands that may be pending. Commands that release a hold are accepted beyond this limit.
    /// </summary>
    private const int MaxCommands = 1000;

    /// <summary>
    /// Only this many of the oldest pending commands are sent to the leader, because a link that overflows ends the
    /// view.
    /// </summary>
    private const int Window = Link.MaxQueued / 4;

    // The pending commands and reads, by their numbers, which come from one counter.
    private readonly SortedDictionary<ulong, Command> _commands = [];
    private readonly SortedDictionary<ulong, Reading> _reads = [];
    private ulong _last;
    private ulong _lastGiven;

    // Only one request for the read position is outstanding at a time. Its answer covers all earlier reads.
    private bool _isAsking;

    /// <summary>The current incarnation of this node.</summary>
    public ulong Incarnation { get; set; }

    /// <summary>
    /// Where commands go; null while the log has no leader. <c>Here</c> is null unless this node leads.
    /// </summary>
    public (ViewId View, NodeId Node, LogLeader? Here)? Leader { get; private set; }

    public int Count => _commands.Count + _reads.Count;

    /// <summary>
    /// Whether the commands that cannot be refused have piled up so far that clients must pause before they add more.
    /// </summary>
    public bool IsCongested => _commands.Count > 4 * MaxCommands;

    /// <summary>Switches to a new leader, or to none, and sends the pending requests again.</summary>
    /// <param name="here">The leader itself, if it is this node.</param>
    public void Follow(ViewId view, NodeId? leader, LogLeader? here, Effects effects)
    {
        Invariant.That(leader is null || view != ViewId.None, leader, view);
        Leader = leader is { } node ? (view, node, here) : null;
        Invariant.That(here is null || leader == self, leader, self);
        if (Leader is null) return;
        foreach (var (number, command) in _commands.Take(Window)) Give(number, command, effects);
        _isAsking = false;
        AskNewest(effects);
    }

    /// <summary>Submits a client's change and starts its timeout, or refuses the change.</summary>
    /// <param name="maxSessions">Zero while the protocol level has no client sessions.</param>
    public void Change(ProgramCommand asked, int maxSessions, Effects effects)
    {
        var (command, call, timeout) = asked;
        var outcome = Objection(command);
        if (command.Session is not null)
        {
            outcome ??= ClientSessions.Objection(command.Once, areKept: maxSessions > 0);
            command = command with { MaxSessions = maxSessions };
        }

        if (timeout < TimeSpan.Zero || timeout > ChangeState.MaxPatience) outcome = StateOutcome.Invalid;

        // Idempotency keys with the cluster's prefix are reserved for components.
        if (call is not null && ClusterEntry.IsMeant(command.Once)) outcome = StateOutcome.Invalid;
        if (outcome is { } refused)
        {
            if (call is not null) effects.Answer(call.Value, new StateChanged(new StateResult(refused, Revision: 0)));
            return;
        }

        var number = Give(command, call, effects);
        Invariant.That(timeout >= TimeSpan.Zero && _commands.Count <= MaxCommands, timeout, _commands.Count);
        if (call is not null) effects.After(timeout, new PatienceOver(number));
    }

    /// <summary>
    /// Queues a read until this node has applied everything committed before the request, or has reached the revision
    /// that the client already knows from another node.
    /// </summary>
    public void Read(ReadState read, Effects effects)
    {
        Invariant.That(read.IsNewest || read.After > 0, read.After);
        _last++;
        _reads.Add(_last, new Reading(read) { From = read.IsNewest ? null : read.After });
        AskNewest(effects);
    }

    /// <summary>Handles the leader's answer, which gives the position that the waiting reads must reach.</summary>
    public void OnNewestIs(NewestIs newest, Effects effects)
    {
        Invariant.That(newest.Number <= _last, newest.Number, _last);
        foreach (var (number, waiting) in _reads)
            if (number <= newest.Number)
                waiting.From ??= newest.Position;
        _isAsking = false;
        AskNewest(effects);
    }

    /// <summary>
    /// Removes and returns the reads that can be answered now that the state has reached the position.
    /// </summary>
    public IReadOnlyList<ReadState> TakeReads(ulong position)
    {
        if (_reads.Count == 0) return [];
        var ready = new List<(ulong Number, ReadState Read)>();
        foreach (var (number, waiting) in _reads)
            if (waiting.From <= position)
                ready.Add((number, waiting.Read));
        foreach (var (number, _) in ready) _reads.Remove(number);
        return [.. ready.Select(each => each.Read)];
    }

    /// <summary>Stops answering a call, because its client has cancelled it or has exited.</summary>
    public void End(ClientCall call)
    {
        foreach (var command in _commands.Values)
            if (command.Call == call)
                command.Call = null;
        foreach (var (number, read) in _reads.ToArray())
            if (read.Read.Call == call)
                _reads.Remove(number);
    }

    public void OnTimeout(ulong number, Effects effects)
    {
        Invariant.That(number <= _last, number, _last);
        if (!_commands.TryGetValue(number, out var command) || command.Call is not { } call) return;
        // Commands are sent in the order of their numbers.
        Invariant.That(command.IsSent == (number <= _lastGiven), command.IsSent, number, _lastGiven);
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
        Invariant.That(number <= _last, number, _last);
        if (!_commands.Remove(number, out var command)) return;
        // Otherwise a client may have been told that the command will never take effect.
        Invariant.That(command.IsSent, number, _lastGiven);
        if (command.Call is { } call) effects.Answer(call, new StateChanged(result));
        if (_commands.Count < Window) return;
        var next = _commands.ElementAt(Window - 1);
        Give(next.Key, next.Value, effects);
    }

    /// <summary>
    /// Completes this node's commands up to the given number, because a snapshot that includes them has replaced the
    /// state.
    /// </summary>
    public void OnReplaced(ulong last, Effects effects)
    {
        Invariant.That(last <= _last, last, _last);
        foreach (var (number, command) in _commands.ToArray())
            if (number <= last)
                OnApplied(number, machine.ResultOf(command.Content), effects);
    }

    public bool HasNumbered(ulong number) => number <= _last;

    /// <summary>Whether the command with that number, or a later one, has been sent to a leader.</summary>
    public bool HasSent(ulong number) => number <= _lastGiven;

    /// <summary>Whether the command has yet to be applied.</summary>
    public bool IsUnderWay(ulong number) => _commands.ContainsKey(number);

    /// <summary>
    /// Returns the reason to reject a command, such as invalid content or overload; null to accept it.
    /// </summary>
    public StateOutcome? Objection(StateCommand command)
    {
        if (command.Actions.Count == 0 || command.CountBytes() > StateLimits.Command) return StateOutcome.Invalid;
        foreach (var action in command.Actions)
        {
            if (action.Key == "") return StateOutcome.Invalid;

            // A key that a procedure owns accepts only calls, and no other key accepts them.
            var hasOwner = machine.OwnerOf(action.Key) is not null;
            if (action.IsCall != hasOwner) return StateOutcome.Invalid;
            if (ClusterEntry.IsDecision(action.Key) || LocalState.IsMeant(action.Key)) return StateOutcome.Invalid;
        }
        return _commands.Count >= MaxCommands ? StateOutcome.Busy : null;
    }

    /// <summary>Queues a command, and sends it to the leader if the window has room.</summary>
    /// <param name="call">The client that waits for its result; null if none does.</param>
    /// <param name="onlyIn">See <see cref="ComponentCommand.OnlyIn"/>.</param>
    /// <returns>The number assigned to the command.</returns>
    public ulong Give(StateCommand command, ClientCall? call, Effects effects, ViewId onlyIn = default)
    {
        Invariant.That(Incarnation > 0, Incarnation);
        var number = ++_last;
        var given = new Command(command) { Call = call, OnlyIn = onlyIn };
        _commands.Add(number, given);
        if (_commands.Count <= Window) Give(number, given, effects);
        return number;
    }

    /// <summary>Sends a queued command to the leader, if there is one.</summary>
    private void Give(ulong number, Command command, Effects effects)
    {
        if (Leader is not var (view, node, here)) return;
        Invariant.That(number <= _last, number, _last);
        if (!command.IsSent)
        {
            command.IsSent = true;
            command.Previous = _lastGiven;
            _lastGiven = number;
        }
        Invariant.That(command.Previous < number, command.Previous, number);
        // The next command refers to this number, so a command bound to another view is still sent, but empty.
        var content = command.OnlyIn == ViewId.None || command.OnlyIn == view ? command.Content : StateCommand.Nothing;
        if (here is null) effects.Send(node, new CommandGiven(view, number, content, command.Previous));
        else here.Propose(new ProgramCall(self, Incarnation, number), command.Previous, content, effects);
    }

    private void AskNewest(Effects effects)
    {
        if (_isAsking || _reads.Count == 0 || Leader is not var (view, node, here)) return;
        _isAsking = _reads.Values.Any(read => read.From is null);
        if (!_isAsking) return;
        if (here is not null) here.OnNewestWanted(self, _last, effects);
        else effects.Send(node, new NewestWanted(view, _last));
    }

    private sealed class Command(StateCommand content)
    {
        public StateCommand Content => content;

        public ViewId OnlyIn { get; init; }

        /// <summary>The client that waits for the result; null if none does.</summary>
        public ClientCall? Call { get; set; }

        /// <summary>Whether the command has been sent to a leader.</summary>
        public bool IsSent { get; set; }

        /// <summary>The number of the command that was sent before this one; zero for the first.</summary>
        public ulong Previous { get; set; }
    }

    /// <summary>A client's read that waits until this node's state is new enough.</summary>
    private sealed class Reading(ReadState read)
    {
        public ReadState Read => read;

        /// <summary>The position that the state must reach; null until the leader has reported it.</summary>
        public ulong? From { get; set; }
    }
}
