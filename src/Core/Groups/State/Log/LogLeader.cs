using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// The member that leads the log in one view: it puts commands in order, replicates them to the other members, and
/// advances the commit index. No view has two leaders, and a member takes part in one view at a time, so an earlier
/// leader that is isolated can commit nothing.
/// </summary>
/// <remarks>
/// Client changes come in large numbers, and a message costs far more than an entry. So they are sent as one batch once
/// the node has handled all waiting inputs. The cluster's own commands are few and urgent, and are sent at once.
/// </remarks>
internal sealed class LogLeader
{
    /// <summary>Commits for one node that follow each other within this time count as a stream.</summary>
    private static readonly TimeSpan StreamGap = TimeSpan.FromMilliseconds(5);

    /// <summary>
    /// How long the commit notice of a stream is delayed, in case the next entries can carry it to the other nodes.
    /// </summary>
    private static readonly TimeSpan NoticeDelay = TimeSpan.FromMilliseconds(2);

    private readonly NodeId _self;
    private readonly View _view;
    private readonly ReplicatedLog _log;
    private readonly CommitRule _rule;

    // By node index: the progress of each member; null until the member has reported its log.
    private readonly FollowerProgress?[] _followers;

    // By node index: the node's last request in the log, by which duplicates and gaps are recognised.
    private readonly ProgramCall[] _lastOf;
    private readonly Queue<ReadIndexRequest> _reads = new();
    private readonly ulong _firstOfView;

    // Grows with each linearizable read. A read is answered once a write quorum has echoed its round.
    private ulong _round;

    // The last committed position that changes the state. The commit of an empty entry is only sent with the next
    // entry, because every message is a burden on a node with a slow processor.
    private ulong _lastChange;

    // The last committed request, and whether it has closely followed another of the same node.
    private (NodeId Node, Instant At, bool IsStream) _lastCommitted;
    private bool _isBatchDue;
    private bool _isNoticeDue;
    private Instant _now;

    /// <param name="machine">Knows the last request of each node before the entries that are not yet applied.</param>
    /// <param name="offer">The cluster identity to propose in the first entry; null if none is needed.</param>
    public LogLeader(
        NodeId self, View view, ReplicatedLog log, CommitRule rule, StateMachine machine, Instant now,
        ClusterIdentity? offer, Effects effects)
    {
        _now = now;
        _self = self;
        _view = view;
        _log = log;
        _rule = rule;
        CommitIndex = machine.At.Position;
        Invariant.That(view.Contains(self) && CommitIndex <= LastIndex, view, self, CommitIndex, LastIndex);
        _followers = new FollowerProgress?[view.Nodes.IndexLimit];
        _lastOf = new ProgramCall[view.Nodes.IndexLimit];
        foreach (var node in view.Nodes) _lastOf[node.Index] = machine.LastOf(node);
        for (var position = CommitIndex + 1; position <= log.Last.Position; position++)
            if (log[position].Caller is { } caller && view.Nodes.Contains(caller.Node))
                _lastOf[caller.Node.Index] = caller;
        _lastChange = CommitIndex;
        _followers[self.Index] = new FollowerProgress();
        // Entries left by earlier leaders are committed together with this entry, and never before it, because another
        // leader could still overwrite them.
        _firstOfView = log.Last.Position + 1;
        var first = new LogPoint(view.Id.Packed, _firstOfView);
        log.Append(new LogEntry(first, Caller: null, StateCommand.Nothing, view.Level, offer), effects);
        Send(_self, effects);
    }

    /// <summary>The position up to which the log is committed.</summary>
    public ulong CommitIndex { get; private set; }

    /// <summary>The time of the event that is being handled.</summary>
    public Instant Now
    {
        set
        {
            Invariant.That(value >= _now, value, _now);
            _now = value;
        }
    }

    /// <summary>Whether everything from before this view is committed.</summary>
    public bool IsOpen => CommitIndex >= _firstOfView;

    /// <summary>Members that have applied an entry which this log lacks. They are sent nothing.</summary>
    public NodeSet Diverged { get; private set; }

    private ulong LastIndex => _log.Last.Position;

    /// <summary>Whether sends are batched, which is so while the last entry of the log is a client's change.</summary>
    private bool IsBatching => LastIndex > _log.Oldest && _log[LastIndex].Command.Session is not null;

    /// <summary>Handles a member's report of how far its log goes, and starts replicating to it.</summary>
    public void OnReport(NodeId from, LogReport report, Effects effects)
    {
        Invariant.That(report.Applied.Position <= report.Last.Position, report.Applied.Position, report.Last.Position);
        Invariant.That(report.View == _view.Id && from != _self, report.View, _view.Id, from, _self);

        // If the member's log ends in an entry that this log lacks, fall back to the point that the member has applied.
        var common = _log.Contains(report.Last) ? report.Last : report.Applied;
        // A committed entry is in the log or snapshot of every leader, unless a majority of the disks was lost.
        var isKnown = common.Position >= _log.Oldest;
        if (common.Position > LastIndex || (isKnown && _log.PointAt(common.Position) != common))
            Diverged += from;
        if (Diverged.Contains(from)) return;
        _followers[from.Index] = new FollowerProgress { NextIndex = common.Position + 1 };
        Send(from, effects);
    }

    /// <summary>
    /// Appends a command to the log, unless it is a duplicate. It is also ignored if the node's previous command was
    /// lost with the connection, because the lost one would otherwise count as done. Both are sent again in the next
    /// view.
    /// </summary>
    public void Propose(ProgramCall caller, ulong previous, StateCommand command, Effects effects)
    {
        Invariant.That(_view.Contains(caller.Node), _view, caller.Node);
        ref var last = ref _lastOf[caller.Node.Index];
        Invariant.That(previous < caller.Number, caller, previous);
        if (caller.Life < last.Life)
        {
            // The log has a later incarnation of the node, whose end would cover this one too. Either the node's store
            // was rolled back, or a faulty leader has put a wrong number into this log.
            effects.Dispute(caller.Node, new CommandGiven(_view.Id, caller.Number, command, previous));
            return;
        }

        var known = caller.Life == last.Life ? last.Number : 0;
        if (caller.Number <= known || previous > known) return;
        last = caller;
        Append(caller, command, effects);
    }

    /// <summary>Appends a command that the leader itself has created.</summary>
    public void Propose(StateCommand command, Effects effects)
    {
        Invariant.That(IsOpen, _view.Id);
        Append(caller: null, command, effects);
    }

    /// <summary>
    /// Starts a linearizable read (Raft's read index). A leader may have been replaced without knowing it, so a
    /// majority must first confirm that it still follows.
    /// </summary>
    public void OnNewestWanted(NodeId from, ulong number, Effects effects)
    {
        Invariant.That(_view.Contains(from) && number > 0, _view, from, number);
        _round++;
        _reads.Enqueue(new ReadIndexRequest(from, number, _round));
        AnswerReads(effects);
        SendAll(effects);
    }

    /// <summary>
    /// Whether an acknowledgement is plausible: a member can confirm only rounds and entries that this leader has.
    /// </summary>
    public bool HasAskedFor(EntriesKept kept) => kept.Round <= _round && kept.Position <= LastIndex;

    /// <summary>Handles a member's acknowledgement that it has persisted entries, which may commit them.</summary>
    public void OnKept(NodeId from, EntriesKept kept, Effects effects)
    {
        // Confirming a round that has not been requested yet would confirm a later read.
        Invariant.That(kept.Round <= _round, kept.Round, _round);
        Invariant.That(kept.Position <= LastIndex, kept.Position, LastIndex);
        if (_followers[from.Index] is not { } follower) return;
        follower.MatchIndex = Math.Max(follower.MatchIndex, kept.Position);
        follower.ConfirmedRound = Math.Max(follower.ConfirmedRound, kept.Round);
        follower.OnAnswered(_now);
        follower.NextIndex = Math.Max(follower.NextIndex, kept.Position + 1);
        var hasCommitted = TryCommit(follower.MatchIndex);
        if (IsBatching) SendAfterTurn(effects);
        else if (hasCommitted) SendAll(effects);
        else Send(from, effects);
        AnswerReads(effects);
    }

    public void OnDue(ReplicationDue due, Effects effects)
    {
        Invariant.That(due.View == _view.Id, due.View, _view.Id);
        if (due.IsNotice)
        {
            _isNoticeDue = false;
            _lastCommitted.IsStream = false;
        }
        else _isBatchDue = false;
        SendAll(effects);
    }

    /// <summary>
    /// Tries to commit again, because fewer members may now be enough: the peer of a pair is off, or the electorate has
    /// changed.
    /// </summary>
    public void OnRuleChanged(Effects effects)
    {
        var hasCommitted = TryCommit(LastIndex);
        if (hasCommitted && _view.Members.Count > 1) SendAll(effects);
        AnswerReads(effects);
        Invariant.That(CommitIndex <= LastIndex, CommitIndex, LastIndex);
    }

    /// <summary>Sends the requested chunk of the snapshot, or offers the newer snapshot that has replaced it.</summary>
    public void OnChunkWanted(NodeId from, PieceWanted wanted, Effects effects)
    {
        Invariant.That(from != _self && wanted.View == _view.Id, from, _self, wanted.View, _view.Id);
        var snapshot = _log.Snapshot;
        if (wanted.At != snapshot.At) effects.Send(from, new SnapshotOffered(_view.Id, snapshot.Head));
        else if (wanted.Index < snapshot.Chunks.Count)
            effects.Send(from, new PieceGiven(_view.Id, wanted.At, wanted.Index, snapshot.Chunks[wanted.Index]));
    }

    private void Append(ProgramCall? caller, StateCommand command, Effects effects)
    {
        var at = new LogPoint(_view.Id.Packed, LastIndex + 1);
        _log.Append(new LogEntry(at, caller, command, _view.Level), effects);
        if (IsBatching)
        {
            SendAfterTurn(effects);
            return;
        }

        Send(_self, effects);
        SendAll(effects);
    }

    /// <summary>
    /// Schedules a batch with a zero-delay timer, which fires once the inputs that are waiting now are handled.
    /// </summary>
    private void SendAfterTurn(Effects effects)
    {
        if (!_isBatchDue) effects.After(TimeSpan.Zero, new ReplicationDue(_view.Id, IsNotice: false));
        _isBatchDue = true;
    }

    /// <summary>
    /// Advances the commit index to the last entry of this view, up to the position, that a write quorum holds. Returns
    /// whether the index has advanced.
    /// </summary>
    private bool TryCommit(ulong position)
    {
        Invariant.That(position <= LastIndex, position, LastIndex);
        for (; position > CommitIndex && position >= _firstOfView; position--)
        {
            if (!_rule.IsWriteQuorum(Having(position, round: 0), _view)) continue;
            Invariant.That(_log[position].At.Term == _view.Id.Packed, _log[position].At, _view.Id);
            for (var each = CommitIndex + 1; each <= position; each++) NoteCommitted(_log[each]);
            CommitIndex = position;
            return true;
        }

        return false;
    }

    private void NoteCommitted(LogEntry entry)
    {
        if (entry.Caller is not null || entry.Command.Actions.Count > 0) _lastChange = entry.At.Position;
        if (entry.Caller is not { Node: var node }) return;
        var isStream = node == _lastCommitted.Node && _now - _lastCommitted.At < StreamGap;
        _lastCommitted = (node, _now, isStream);
        if (_view.Nodes.Contains(node) && _followers[node.Index] is { } follower) follower.LastOwn = entry.At.Position;
    }

    private void AnswerReads(Effects effects)
    {
        Invariant.That(_lastChange <= CommitIndex, _lastChange, CommitIndex); // A read waits for that position.
        while (IsOpen && _reads.TryPeek(out var next) && IsConfirmed(next.Round))
        {
            _reads.Dequeue();
            effects.Send(next.From, new NewestIs(_view.Id, next.Number, _lastChange));
        }
    }

    private bool IsConfirmed(ulong round) => _rule.IsWriteQuorum(Having(position: 0, round) + _self, _view);

    /// <summary>The members that hold the log up to that position, and have confirmed that round.</summary>
    private NodeSet Having(ulong position, ulong round)
    {
        var nodes = NodeSet.Empty;
        foreach (var node in _view.Nodes)
            if (_followers[node.Index] is { } follower && follower.MatchIndex >= position
                && follower.ConfirmedRound >= round)
                nodes += node;
        return nodes;
    }

    private void SendAll(Effects effects)
    {
        Invariant.That(_followers[_self.Index] is not null, _view, _self);
        foreach (var node in _view.Nodes) Send(node, effects);
    }

    /// <summary>
    /// Sends a member what it lacks. One batch is in flight to each at a time: what comes meanwhile is in the next
    /// one, so that a slow member gets few large messages.
    /// </summary>
    private void Send(NodeId node, Effects effects)
    {
        if (_followers[node.Index] is not { IsInFlight: false } follower) return;
        if (node == _self)
        {
            // This message to itself arrives once everything written so far is durable.
            follower.IsInFlight = follower.MatchIndex < LastIndex;
            if (follower.IsInFlight) effects.Send(_self, new EntriesKept(_view.Id, LastIndex, _round));
            return;
        }

        Invariant.That(follower.NextIndex <= LastIndex + 1, follower.NextIndex, LastIndex);

        // A member that only lags gets entries for as long as they are cached, because after a snapshot its clients
        // would not know what they have missed.
        var hasStayed = _view.BornOf(node) < _view.Id.Epoch || follower.MatchIndex > 0;
        var snapshotThreshold = hasStayed ? _log.Oldest : _log.Snapshot.At.Position;
        if (follower.NextIndex <= snapshotThreshold)
        {
            follower.IsInFlight = true;
            follower.SentCommit = 0;
            effects.Send(node, new SnapshotOffered(_view.Id, _log.Snapshot.Head));
            return;
        }

        if (follower.NextIndex <= LastIndex || follower.SentRound < _round) SendEntries(node, follower, effects);
        else if (follower.SentCommit < _lastChange) SendCommit(node, follower, effects);
    }

    /// <summary>
    /// Sends the commit index to a follower that has all entries. For client changes it uses a notice that needs no
    /// answer, because a client that writes repeatedly would otherwise wait for the answer to each empty batch. During
    /// a stream only the client's node gets the notice at once.
    /// </summary>
    private void SendCommit(NodeId node, FollowerProgress follower, Effects effects)
    {
        // Only a batch shows a member that it has caught up, even after a snapshot that has left nothing to send.
        var needsBatch = !IsBatching || _view.Level < FeatureLevel.CommitNotices
            || follower.SentCommit < _firstOfView || follower.MatchIndex < CommitIndex;
        if (needsBatch)
        {
            SendEntries(node, follower, effects);
        }
        else if (_lastCommitted.IsStream && follower.LastOwn <= follower.SentCommit)
        {
            if (!_isNoticeDue) effects.After(NoticeDelay, new ReplicationDue(_view.Id, IsNotice: true));
            _isNoticeDue = true;
        }
        else
        {
            follower.SentCommit = CommitIndex;
            effects.Send(node, new CommitAdvanced(_view.Id, _log.PointAt(CommitIndex)));
        }
    }

    private void SendEntries(NodeId node, FollowerProgress follower, Effects effects)
    {
        var entries = new List<LogEntry>();
        var bytes = 0;
        for (var next = follower.NextIndex; next <= LastIndex; next++)
        {
            if (bytes >= follower.Budget || entries.Count == EntriesGiven.MaxEntries) break;
            entries.Add(_log[next]);
            bytes += _log[next].Command.CountBytes();
        }

        // Otherwise the follower would never catch up.
        Invariant.That(entries.Count > 0 || follower.NextIndex > LastIndex, follower.NextIndex, LastIndex);
        follower.IsInFlight = true;
        follower.SentAt = _now;
        follower.SentCommit = CommitIndex;
        follower.SentRound = _round;
        follower.HasUsedBudget = bytes >= follower.Budget;
        var previous = _log.PointAt(follower.NextIndex - 1);
        effects.Send(node, new EntriesGiven(_view.Id, previous, entries, CommitIndex, _round));
    }

    /// <summary>A node's request for the read index, which waits until a quorum has confirmed its round.</summary>
    private readonly record struct ReadIndexRequest(NodeId From, ulong Number, ulong Round);
}
