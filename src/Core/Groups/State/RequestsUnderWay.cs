using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// What this node has to tell the leader of the log: commands, and reads that need the newest state. A new leader is
/// told all of it again. The log knows by their numbers which commands it has already.
/// </summary>
internal sealed class RequestsUnderWay(NodeId self, StateMachine machine)
{
    /// <summary>The most commands that may be under way. Those that end a hold are taken beyond it.</summary>
    private const int MaxCommands = 1000;

    /// <summary>The leader is told only the first so many. A link that overflows ends the view.</summary>
    private const int Window = Link.MaxQueued / 4;

    private readonly SortedDictionary<ulong, Command> _commands = [];
    private readonly SortedDictionary<ulong, Reading> _reads = [];
    private ulong _last;
    private ulong _lastGiven;

    // One question for the newest state is under way at a time. Its answer is good for all reads before it.
    private bool _isAsking;

    /// <summary>Which incarnation of this node it is.</summary>
    public ulong Incarnation { get; set; }

    /// <summary>Where commands go; null while the log has no leader.</summary>
    public (ViewId View, NodeId Node, LogLeader? Here)? Leader { get; private set; }

    public int Count => _commands.Count + _reads.Count;

    public bool IsCongested => _commands.Count > 4 * MaxCommands;

    /// <summary>The log has another leader, or none.</summary>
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
        if (call is not null && ClusterEntry.IsMeant(command.Once)) outcome = StateOutcome.Invalid;
        if (outcome is { } refused)
        {
            if (call is not null) effects.Answer(call.Value, new StateChanged(new StateResult(refused, 0)));
            return;
        }

        var number = Give(command, call, effects);
        Invariant.That(timeout >= TimeSpan.Zero && _commands.Count <= MaxCommands, timeout, _commands.Count);
        if (call is not null) effects.After(timeout, new PatienceOver(number));
    }

    /// <summary>
    /// The client waits until this node has what was agreed on before the question, or what the client knows already
    /// from another one.
    /// </summary>
    public void Read(ReadState read, Effects effects)
    {
        Invariant.That(read.IsNewest || read.After > 0, read.After);
        _reads.Add(++_last, new Reading(read) { From = read.IsNewest ? null : read.After });
        AskNewest(effects);
    }

    /// <summary>The leader has said from which position on the state is new enough.</summary>
    public void OnNewestIs(NewestIs newest, Effects effects)
    {
        Invariant.That(newest.Number <= _last, newest.Number, _last);
        foreach (var (number, waiting) in _reads)
            if (number <= newest.Number)
                waiting.From ??= newest.Position;
        _isAsking = false;
        AskNewest(effects);
    }

    /// <summary>Takes the reads that can be answered, now that the state is at that position.</summary>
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

    /// <summary>A client wants no more answers, or has ended.</summary>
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
        // Commands are given in the order of their numbers.
        Invariant.That(command.IsGiven == number <= _lastGiven, command.IsGiven, number, _lastGiven);
        var outcome = command.IsGiven ? StateOutcome.Unknown : StateOutcome.Unavailable;
        effects.Answer(call, new StateChanged(new StateResult(outcome, 0)));
        // What no leader was told is not done later either.
        if (command.IsGiven) command.Call = null;
        else _commands.Remove(number);
    }

    /// <summary>A command of this node has been applied.</summary>
    public void OnApplied(ulong number, StateResult result, Effects effects)
    {
        Invariant.That(number <= _last, number, _last);
        if (!_commands.Remove(number, out var command)) return;
        // Else a client may have been told that it will never be done.
        Invariant.That(command.IsGiven, number, _lastGiven);
        if (command.Call is { } call) effects.Answer(call, new StateChanged(result));
        if (_commands.Count < Window) return;
        var next = _commands.ElementAt(Window - 1);
        Give(next.Key, next.Value, effects);
    }

    /// <summary>
    /// The state has been replaced by that of another member, which has applied commands of this node up to a number.
    /// </summary>
    public void OnReplaced(ulong last, Effects effects)
    {
        Invariant.That(last <= _last, last, _last);
        foreach (var (number, command) in _commands.ToArray())
            if (number <= last)
                OnApplied(number, machine.ResultOf(command.Content), effects);
    }

    public bool HasNumbered(ulong number) => number <= _last;

    /// <summary>Some leader was told the command with that number, or a later one.</summary>
    public bool HasGiven(ulong number) => number <= _lastGiven;

    /// <summary>A command has yet to be applied.</summary>
    public bool IsUnderWay(ulong number) => _commands.ContainsKey(number);

    /// <summary>What is wrong with a command, or keeps this node from taking it; null if nothing does.</summary>
    public StateOutcome? Objection(StateCommand command)
    {
        if (command.Actions.Count == 0 || command.CountBytes() > StateLimits.Command) return StateOutcome.Invalid;
        foreach (var action in command.Actions)
            if (action.Key == "" || action.IsCall != machine.OwnerOf(action.Key) is not null
                || ClusterEntry.IsDecision(action.Key) || LocalState.IsMeant(action.Key))
                return StateOutcome.Invalid;
        return _commands.Count >= MaxCommands ? StateOutcome.Busy : null;
    }

    /// <summary>Has a command carried out.</summary>
    /// <param name="call">The client that waits for its result; null if none does.</param>
    /// <param name="onlyIn">See <see cref="ComponentCommand.OnlyIn"/>.</param>
    /// <returns>Its number.</returns>
    public ulong Give(StateCommand command, ClientCall? call, Effects effects, ViewId onlyIn = default)
    {
        Invariant.That(Incarnation > 0, Incarnation);
        var number = ++_last;
        var given = new Command(command) { Call = call, OnlyIn = onlyIn };
        _commands.Add(number, given);
        if (_commands.Count <= Window) Give(number, given, effects);
        return number;
    }

    private void Give(ulong number, Command command, Effects effects)
    {
        if (Leader is not var (view, node, here)) return;
        Invariant.That(number <= _last, number, _last);
        if (!command.IsGiven) (command.IsGiven, command.Previous, _lastGiven) = (true, _lastGiven, number);
        Invariant.That(command.Previous < number, command.Previous, number);
        // The next command names the number of this one, so the number is given also without its content.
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

        /// <summary>Some leader has been told.</summary>
        public bool IsGiven { get; set; }

        /// <summary>The number of the command that a leader was told before; zero for the first.</summary>
        public ulong Previous { get; set; }
    }

    /// <summary>A client that waits until the state is new enough.</summary>
    private sealed class Reading(ReadState read)
    {
        public ReadState Read => read;

        /// <summary>The position from which on it is; null until the leader has said so.</summary>
        public ulong? From { get; set; }
    }
}
