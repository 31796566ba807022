using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// The member that leads the log in one view: it puts commands in order, gives them to the other members, and says what
/// is agreed on. No view has two leaders, and a member takes part in one view at a time, so an earlier leader that is
/// cut off can agree on nothing.
/// </summary>
internal sealed class LogLeader
{
    /// <summary>A member that answers within that time has a link and a disk that can take more.</summary>
    private static readonly TimeSpan Quick = TimeSpan.FromMilliseconds(50);

    private readonly NodeId _self;
    private readonly View _view;
    private readonly ReplicatedLog _log;
    private readonly CommitRule _rule;
    private readonly Follower?[] _followers;
    private readonly ProgramCall[] _taken;
    private readonly Queue<Question> _questions = new();
    private readonly ulong _opening;
    private ulong _round;

    // The last position that is agreed on and changes the state. That an empty entry is agreed on is told with the next
    // one: each message counts for a node with a slow processor.
    private ulong _news;
    private Instant _now;

    /// <param name="machine">Knows the last request of each node before the entries that are not yet applied.</param>
    /// <param name="offer">See <see cref="LogEntry.Cluster"/>.</param>
    public LogLeader(
        NodeId self, View view, ReplicatedLog log, CommitRule rule, StateMachine machine, Instant now,
        ClusterIdentity? offer, Effects effects)
    {
        _now = now;
        (_self, _view, _log, _rule, Agreed) = (self, view, log, rule, machine.At.Position);
        Invariant.That(view.Contains(self) && Agreed <= log.Last.Position, view, self, Agreed, log.Last.Position);
        (_followers, _taken) = (new Follower?[view.Nodes.IndexLimit], new ProgramCall[view.Nodes.IndexLimit]);
        foreach (var node in view.Nodes) _taken[node.Index] = machine.LastOf(node);
        for (var position = Agreed + 1; position <= log.Last.Position; position++)
            if (log[position].Caller is { } caller && view.Nodes.Contains(caller.Node))
                _taken[caller.Node.Index] = caller;
        _news = Agreed;
        _followers[self.Index] = new Follower();
        // What earlier leaders left is agreed on together with this entry, and never before: another one could still
        // put something else in its place.
        _opening = log.Last.Position + 1;
        log.Append(new LogEntry(new(view.Id.Packed, _opening), null, StateCommand.Nothing, view.Level, offer), effects);
        Give(_self, effects);
    }

    /// <summary>Up to that position the log is agreed on.</summary>
    public ulong Agreed { get; private set; }

    /// <summary>The time of the event that is being handled.</summary>
    public Instant Now
    {
        set
        {
            Invariant.That(value >= _now, value, _now);
            _now = value;
        }
    }

    /// <summary>Whether everything from before this view is agreed on.</summary>
    public bool IsOpen => Agreed >= _opening;

    /// <summary>Members that have applied an entry which this log lacks. They are given nothing.</summary>
    public NodeSet Diverged { get; private set; }

    /// <summary>A member says how far its log goes.</summary>
    public void OnReport(NodeId from, LogReport report, Effects effects)
    {
        Invariant.That(report.Applied.Position <= report.Last.Position, report.Applied.Position, report.Last.Position);
        Invariant.That(report.View == _view.Id && from != _self, report.View, _view.Id, from, _self);
        var common = _log.Contains(report.Last) ? report.Last : report.Applied;
        // What was agreed on is in the log of every leader, or in its snapshot, unless most disks were lost.
        var isKnown = common.Position >= _log.Oldest;
        if (common.Position > _log.Last.Position || (isKnown && _log.PointAt(common.Position) != common))
            Diverged += from;
        if (Diverged.Contains(from)) return;
        _followers[from.Index] = new Follower { Next = common.Position + 1 };
        Give(from, effects);
    }

    /// <summary>
    /// Puts a command at the end of the log, unless it is there already. If the one before it was lost with the contact
    /// to its node, both come again in the next view. Otherwise the lost one would be taken for done.
    /// </summary>
    public void Take(ProgramCall caller, ulong previous, StateCommand command, Effects effects)
    {
        Invariant.That(_view.Contains(caller.Node), _view, caller.Node);
        ref var last = ref _taken[caller.Node.Index];
        Invariant.That(previous < caller.Number, caller, previous);
        if (caller.Life < last.Life)
        {
            // The end of that later incarnation would cover this one too. The store of the node has gone back, or a
            // faulty leader has put a wrong number into this log.
            effects.Dispute(caller.Node, new CommandGiven(_view.Id, caller.Number, command, previous));
            return;
        }

        var known = caller.Life == last.Life ? last.Number : 0;
        if (caller.Number <= known || previous > known) return;
        last = caller;
        Add(caller, command, effects);
        GiveAll(effects);
    }

    /// <summary>Adds a command of the leader's own.</summary>
    public void Take(StateCommand command, Effects effects)
    {
        Invariant.That(IsOpen, _view.Id);
        Add(null, command, effects);
        GiveAll(effects);
    }

    /// <summary>
    /// A client wants the newest state. A leader may have been replaced without knowing it, so most members have to
    /// confirm first that they still follow.
    /// </summary>
    public void OnNewestWanted(NodeId from, ulong number, Effects effects)
    {
        Invariant.That(_view.Contains(from) && number > 0, _view, from, number);
        _questions.Enqueue(new Question(from, number, ++_round));
        Answer(effects);
        GiveAll(effects);
    }

    /// <summary>A member can confirm only what this leader has.</summary>
    public bool HasAskedFor(EntriesKept kept) => kept.Round <= _round && kept.Position <= _log.Last.Position;

    public void OnKept(NodeId from, EntriesKept kept, Effects effects)
    {
        // A round that is yet to be asked would confirm a later read.
        Invariant.That(kept.Round <= _round, kept.Round, _round);
        Invariant.That(kept.Position <= _log.Last.Position, kept.Position, _log.Last.Position);
        if (_followers[from.Index] is not { } follower) return;
        follower.Kept = Math.Max(follower.Kept, kept.Position);
        follower.Round = Math.Max(follower.Round, kept.Round);
        follower.Answered(_now);
        follower.Next = Math.Max(follower.Next, kept.Position + 1);
        if (Agree(follower.Kept)) GiveAll(effects);
        else Give(from, effects);
        Answer(effects);
    }

    /// <summary>Fewer members may be enough now: the peer of a pair is off, or the electorate has changed.</summary>
    public void OnRuleChanged(Effects effects)
    {
        if (Agree(_log.Last.Position) && _view.Members.Count > 1) GiveAll(effects);
        Answer(effects);
        Invariant.That(Agreed <= _log.Last.Position, Agreed, _log.Last.Position);
    }

    /// <summary>A member asks for a piece of the snapshot, which may have been replaced by a newer one.</summary>
    public void OnPieceWanted(NodeId from, PieceWanted wanted, Effects effects)
    {
        Invariant.That(from != _self && wanted.View == _view.Id, from, _self, wanted.View, _view.Id);
        var snapshot = _log.Snapshot;
        if (wanted.At != snapshot.At) effects.Send(from, new SnapshotOffered(_view.Id, snapshot.Head));
        else if (wanted.Index < snapshot.Pieces.Count)
            effects.Send(from, new PieceGiven(_view.Id, wanted.At, wanted.Index, snapshot.Pieces[wanted.Index]));
    }

    private void Add(ProgramCall? caller, StateCommand command, Effects effects)
    {
        var at = new LogPoint(_view.Id.Packed, _log.Last.Position + 1);
        _log.Append(new LogEntry(at, caller, command, _view.Level), effects);
        Give(_self, effects);
    }

    private bool Agree(ulong position)
    {
        Invariant.That(position <= _log.Last.Position, position, _log.Last.Position);
        for (; position > Agreed && position >= _opening; position--)
        {
            if (!_rule.IsWriteQuorum(Having(position, round: 0), _view)) continue;
            Invariant.That(_log[position].At.Term == _view.Id.Packed, _log[position].At, _view.Id);
            for (var each = Agreed + 1; each <= position; each++)
                if (_log[each].Caller is not null || _log[each].Command.Actions.Count > 0)
                    _news = each;
            Agreed = position;
            return true;
        }

        return false;
    }

    private void Answer(Effects effects)
    {
        Invariant.That(_news <= Agreed, _news, Agreed); // A read waits for that position.
        while (IsOpen && _questions.TryPeek(out var next) && IsConfirmed(next.Round))
        {
            _questions.Dequeue();
            effects.Send(next.From, new NewestIs(_view.Id, next.Number, _news));
        }
    }

    private bool IsConfirmed(ulong round) => _rule.IsWriteQuorum(Having(position: 0, round) + _self, _view);

    /// <summary>The members that hold the log up to that position, and have confirmed that round.</summary>
    private NodeSet Having(ulong position, ulong round)
    {
        var nodes = NodeSet.Empty;
        foreach (var node in _view.Nodes)
            if (_followers[node.Index] is { } follower && follower.Kept >= position && follower.Round >= round)
                nodes += node;
        return nodes;
    }

    private void GiveAll(Effects effects)
    {
        Invariant.That(_followers[_self.Index] is not null, _view, _self);
        foreach (var node in _view.Nodes) Give(node, effects);
    }

    /// <summary>
    /// Gives a member what it lacks. One message is under way to each at a time: what comes meanwhile is in the next
    /// one, so that a slow member gets few large messages.
    /// </summary>
    private void Give(NodeId node, Effects effects)
    {
        if (_followers[node.Index] is not { IsBusy: false } follower) return;
        if (node == _self)
        {
            // This comes back once everything up to here is on the disk.
            follower.IsBusy = follower.Kept < _log.Last.Position;
            if (follower.IsBusy) effects.Send(_self, new EntriesKept(_view.Id, _log.Last.Position, _round));
            return;
        }

        Invariant.That(follower.Next <= _log.Last.Position + 1, follower.Next, _log.Last.Position);
        // A member that only lags gets the entries: after a snapshot its clients would not know what they have missed.
        var hasStayed = _view.BornOf(node) < _view.Id.Epoch || follower.Kept > 0;
        if (follower.Next <= (hasStayed ? _log.Oldest : _log.Snapshot.At.Position))
        {
            follower.IsBusy = true;
            effects.Send(node, new SnapshotOffered(_view.Id, _log.Snapshot.Head));
            return;
        }

        var hasNews = follower.Next <= _log.Last.Position || follower.Told < _news || follower.Asked < _round;
        if (!hasNews) return;
        var entries = new List<LogEntry>();
        var bytes = 0;
        for (var next = follower.Next; next <= _log.Last.Position; next++)
        {
            if (bytes >= follower.Budget || entries.Count == EntriesGiven.MaxEntries) break;
            entries.Add(_log[next]);
            bytes += _log[next].Command.CountBytes();
        }

        // Else it would never catch up.
        Invariant.That(
            entries.Count > 0 || follower.Next > _log.Last.Position, entries.Count, follower.Next, _log.Last.Position);
        (follower.IsBusy, follower.Told, follower.Asked, follower.GivenAt) = (true, Agreed, _round, _now);
        follower.HasUsedBudget = bytes >= follower.Budget;
        var previous = _log.PointAt(follower.Next - 1);
        effects.Send(node, new EntriesGiven(_view.Id, previous, entries, Agreed, _round));
    }

    /// <summary>What the leader knows of a member that follows it.</summary>
    private sealed class Follower
    {
        // How long it took to answer the last message of the least size.
        private TimeSpan _latency;

        /// <summary>The first position that it lacks.</summary>
        public ulong Next { get; set; }

        /// <summary>The last position that it holds on its disk.</summary>
        public ulong Kept { get; set; }

        /// <summary>The last round that it has confirmed.</summary>
        public ulong Round { get; set; }

        /// <summary>It has yet to answer.</summary>
        public bool IsBusy { get; set; }

        /// <summary>When it was given something last.</summary>
        public Instant GivenAt { get; set; }

        /// <summary>About how many bytes it is given at once.</summary>
        public int Budget { get; private set; } = EntriesGiven.LeastLength;

        public bool HasUsedBudget { get; set; }

        /// <summary>The position that it was told to be agreed on.</summary>
        public ulong Told { get; set; }

        /// <summary>The last round that it was asked to confirm.</summary>
        public ulong Asked { get; set; }

        /// <summary>
        /// Messages grow while their size adds little delay. On a narrow link a large one would hold up the heartbeats
        /// behind it. A slow disk or a long link delays all sizes alike, and small messages would never catch up.
        /// </summary>
        public void Answered(Instant now)
        {
            IsBusy = false;
            if (Budget == EntriesGiven.LeastLength) _latency = now - GivenAt;
            Budget = now - GivenAt > (HasUsedBudget ? _latency + Quick : Quick)
                ? EntriesGiven.LeastLength
                : Math.Min(2 * Budget, EntriesGiven.Length);
            Invariant.That(Budget >= EntriesGiven.LeastLength, Budget);
        }
    }

    /// <summary>A client on a node waits for the newest state.</summary>
    private readonly record struct Question(NodeId From, ulong Number, ulong Round);
}
