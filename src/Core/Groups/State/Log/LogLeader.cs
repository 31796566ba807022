using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// The member that leads the log in one view: it puts commands in order, replicates them to the other members, and
/// advances the commit index. No view has two leaders, and a member takes part in one view at a time, so an earlier
/// leader that is isolated can commit nothing.
/// </summary>
/// <remarks>
/// The protocol is Raft's log replication, with the packed view id as the term. Position and index mean the same.
/// <list type="number">
/// <item>The leader appends an empty first entry for its view.</item>
/// <item>Each member reports how far its log goes (<see cref="OnReport"/>), and is sent the entries that it lacks
/// (<c>EntriesGiven</c>), or is offered a snapshot.</item>
/// <item>Members acknowledge entries once they are on disk (<c>EntriesKept</c>). The leader acknowledges its own writes
/// in the same way, with a message to itself.</item>
/// <item>An entry is committed once a write quorum has it. Members learn of that with the next entries, or by a commit
/// notice (<c>CommitAdvanced</c>).</item>
/// </list>
/// Client changes come in large numbers, and a message costs far more than an entry. So the leader defers sending them
/// until the node has handled all waiting inputs. The cluster's own commands are few and urgent, and are sent at once.
/// <para>
/// A "stream" is a rapid series of commits for the same node, as from a client that writes in a loop. A "read round" is
/// a counter that grows with each linearizable read. Members echo it, which shows that this node still leads.
/// </para>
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
    private readonly CommitRule _commitRule;

    // By node index: the progress of each member; null until the member has reported its log.
    private readonly FollowerProgress?[] _followers;

    // By node index: the node's last request in the log, by which duplicates and gaps are recognised.
    private readonly ProgramCall[] _lastRequests;
    private readonly Queue<ReadIndexRequest> _pendingReads = new();

    // The position of the empty entry with which this leader began.
    private readonly ulong _firstIndexOfView;

    // Grows with each linearizable read. A read is answered once a write quorum has echoed its round.
    private ulong _readRound;

    // The last committed position that holds a request or changes the state. Only such a commit is worth a message of
    // its own, because every message is a burden on a node with a slow processor.
    private ulong _lastChangeIndex;

    // The node and time of the last committed request, and whether it has closely followed another of the same node.
    private (NodeId Node, Instant At, bool IsStream) _lastCommitted;

    // Whether the timers for the next batch and for delayed commit notices are pending.
    private bool _isBatchScheduled;
    private bool _isNoticeScheduled;
    private Instant _now;

    /// <param name="machine">Knows the last request of each node before the entries that are not yet applied.</param>
    /// <param name="proposedIdentity">
    /// The cluster identity to propose in the first entry; null if none is needed.
    /// </param>
    public LogLeader(
        NodeId self, View view, ReplicatedLog log, CommitRule rule, StateMachine machine, Instant now,
        ClusterIdentity? proposedIdentity, Effects effects)
    {
        _now = now;
        _self = self;
        _view = view;
        _log = log;
        _commitRule = rule;
        CommitIndex = machine.LastApplied.Position;
        Invariant.That(view.Contains(self) && CommitIndex <= LastIndex, view, self, CommitIndex, LastIndex);
        _followers = new FollowerProgress?[view.Nodes.IndexLimit];
        _lastRequests = new ProgramCall[view.Nodes.IndexLimit];
        foreach (var node in view.Nodes) _lastRequests[node.Index] = machine.GetLastRequest(node);
        for (var position = CommitIndex + 1; position <= log.Last.Position; position++)
            if (log[position].Caller is { } caller && view.Nodes.Contains(caller.Node))
                _lastRequests[caller.Node.Index] = caller;
        _lastChangeIndex = CommitIndex;
        _followers[self.Index] = new FollowerProgress();
        // Entries left by earlier leaders are committed only together with this first entry of the view. Until then
        // another leader could still overwrite them, even if a quorum has them.
        _firstIndexOfView = log.Last.Position + 1;
        var first = new LogPoint(view.Id.Packed, _firstIndexOfView);
        log.Append(new LogEntry(first, Caller: null, StateCommand.Nothing, view.Level, proposedIdentity), effects);
        ReplicateTo(_self, effects);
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
    public bool HasCommittedInView => CommitIndex >= _firstIndexOfView;

    /// <summary>Members that have applied an entry which this log lacks. They are sent nothing.</summary>
    public NodeSet DivergedNodes { get; private set; }

    private ulong LastIndex => _log.Last.Position;

    /// <summary>
    /// Whether sending is deferred, so that more entries can join the batch. That is so while the last entry of the log
    /// is a client's change, which is a command with a session.
    /// </summary>
    private bool ShouldDeferSending => LastIndex > _log.OldestPosition && _log[LastIndex].Command.Session is not null;

    /// <summary>Handles a member's report of how far its log goes, and starts replicating to it.</summary>
    public void OnReport(NodeId from, LogReport report, Effects effects)
    {
        Invariant.That(report.Applied.Position <= report.Last.Position, report.Applied.Position, report.Last.Position);
        Invariant.That(report.View == _view.Id && from != _self, report.View, _view.Id, from, _self);

        // If the member's log ends in an entry that this log lacks, fall back to the point that the member has applied.
        var matchPoint = _log.Contains(report.Last) ? report.Last : report.Applied;
        // The match point may be older than the entries that this log still has, and then cannot be compared.
        var isInLog = matchPoint.Position >= _log.OldestPosition;
        // An applied entry is committed, and so is in the log or snapshot of every leader. If this log ends before it,
        // or has another entry there, a majority of the disks was lost and the two histories have diverged.
        var hasDiverged =
            matchPoint.Position > LastIndex || (isInLog && _log.PointAt(matchPoint.Position) != matchPoint);
        if (hasDiverged) DivergedNodes += from;
        if (DivergedNodes.Contains(from)) return;
        _followers[from.Index] = new FollowerProgress { NextIndex = matchPoint.Position + 1 };
        ReplicateTo(from, effects);
    }

    /// <summary>
    /// Appends a node's command to the log, unless it is a duplicate or follows a gap. There is a gap if the node's
    /// previous command (<paramref name="previousNumber"/>) was lost with the connection. Accepting the later command
    /// would make the lost one look like a duplicate, and so count as done. The node sends both again in the next view.
    /// </summary>
    public void Propose(ProgramCall caller, ulong previousNumber, StateCommand command, Effects effects)
    {
        Invariant.That(_view.Contains(caller.Node), _view, caller.Node);
        ref var lastRequest = ref _lastRequests[caller.Node.Index];
        Invariant.That(previousNumber < caller.Number, caller, previousNumber);
        if (caller.Life < lastRequest.Life)
        {
            // Life is the incarnation. The log already has a request from a later incarnation of this node, which
            // cannot happen normally. Either the node's store was rolled back, or a faulty leader has put a wrong
            // incarnation into this log.
            effects.ReportInconsistent(caller.Node, new CommandGiven(_view.Id, caller.Number, command, previousNumber));
            return;
        }

        var lastAcceptedNumber = caller.Life == lastRequest.Life ? lastRequest.Number : 0;
        var isDuplicate = caller.Number <= lastAcceptedNumber;
        var followsGap = previousNumber > lastAcceptedNumber;
        if (isDuplicate || followsGap) return;
        lastRequest = caller;
        Append(caller, command, effects);
    }

    /// <summary>Appends a command that the leader itself has created.</summary>
    public void Propose(StateCommand command, Effects effects)
    {
        Invariant.That(HasCommittedInView, _view.Id);
        Append(caller: null, command, effects);
    }

    /// <summary>
    /// Starts a linearizable read (Raft's read index). A leader may have been replaced without knowing it, so a
    /// majority must first confirm that it still follows.
    /// </summary>
    public void OnReadIndexRequested(NodeId from, ulong number, Effects effects)
    {
        Invariant.That(_view.Contains(from) && number > 0, _view, from, number);
        _readRound++;
        _pendingReads.Enqueue(new ReadIndexRequest(from, number, _readRound));
        AnswerReads(effects);
        ReplicateToAll(effects);
    }

    /// <summary>
    /// Whether an acknowledgement is plausible: a member can confirm only rounds and entries that this leader has.
    /// </summary>
    public bool IsPlausibleAcknowledgement(EntriesKept acknowledgement) =>
        acknowledgement.Round <= _readRound && acknowledgement.Position <= LastIndex;

    /// <summary>Handles a member's acknowledgement that it has persisted entries, which may commit them.</summary>
    public void OnEntriesAcknowledged(NodeId from, EntriesKept acknowledgement, Effects effects)
    {
        // Confirming a round that has not been requested yet would confirm a later read.
        Invariant.That(acknowledgement.Round <= _readRound, acknowledgement.Round, _readRound);
        Invariant.That(acknowledgement.Position <= LastIndex, acknowledgement.Position, LastIndex);
        if (_followers[from.Index] is not { } follower) return;
        follower.MatchIndex = Math.Max(follower.MatchIndex, acknowledgement.Position);
        follower.ConfirmedRound = Math.Max(follower.ConfirmedRound, acknowledgement.Round);
        follower.OnAnswered(_now);
        follower.NextIndex = Math.Max(follower.NextIndex, acknowledgement.Position + 1);
        var hasCommitted = TryCommit(follower.MatchIndex);
        if (ShouldDeferSending) ScheduleBatch(effects);
        else if (hasCommitted) ReplicateToAll(effects);
        else ReplicateTo(from, effects);
        AnswerReads(effects);
    }

    public void OnTimer(ReplicationDue due, Effects effects)
    {
        Invariant.That(due.View == _view.Id, due.View, _view.Id);
        if (due.IsNotice)
        {
            _isNoticeScheduled = false;
            // End the stream, so that SendCommit sends the delayed notices now instead of delaying them again.
            _lastCommitted.IsStream = false;
        }
        else _isBatchScheduled = false;
        ReplicateToAll(effects);
    }

    /// <summary>
    /// Tries to commit again, because fewer members may now be a write quorum: the other node of a two-node cluster is
    /// known to be off, or the electorate has changed.
    /// </summary>
    public void OnRuleChanged(Effects effects)
    {
        var hasCommitted = TryCommit(LastIndex);
        if (hasCommitted && _view.Members.Count > 1) ReplicateToAll(effects);
        AnswerReads(effects);
        Invariant.That(CommitIndex <= LastIndex, CommitIndex, LastIndex);
    }

    /// <summary>Sends the requested chunk of the snapshot, or offers the newer snapshot that has replaced it.</summary>
    public void OnChunkRequested(NodeId from, PieceWanted request, Effects effects)
    {
        Invariant.That(from != _self && request.View == _view.Id, from, _self, request.View, _view.Id);
        var snapshot = _log.Snapshot;
        if (request.At != snapshot.At) effects.Send(from, new SnapshotOffered(_view.Id, snapshot.Head));
        else if (request.Index < snapshot.Chunks.Count)
            effects.Send(from, new PieceGiven(_view.Id, request.At, request.Index, snapshot.Chunks[request.Index]));
    }

    private void Append(ProgramCall? caller, StateCommand command, Effects effects)
    {
        var at = new LogPoint(_view.Id.Packed, LastIndex + 1);
        _log.Append(new LogEntry(at, caller, command, _view.Level), effects);
        if (ShouldDeferSending)
        {
            ScheduleBatch(effects);
            return;
        }

        ReplicateTo(_self, effects);
        ReplicateToAll(effects);
    }

    /// <summary>
    /// Schedules a batch with a zero-delay timer, which fires once the inputs that are waiting now are handled.
    /// </summary>
    private void ScheduleBatch(Effects effects)
    {
        if (!_isBatchScheduled) effects.After(TimeSpan.Zero, new ReplicationDue(_view.Id, IsNotice: false));
        _isBatchScheduled = true;
    }

    /// <summary>
    /// Advances the commit index to the last entry of this view, up to the position, that a write quorum holds. Returns
    /// whether the index has advanced.
    /// </summary>
    private bool TryCommit(ulong position)
    {
        Invariant.That(position <= LastIndex, position, LastIndex);
        for (; position > CommitIndex && position >= _firstIndexOfView; position--)
        {
            if (!_commitRule.IsWriteQuorum(GetAcknowledgingNodes(position, round: 0), _view)) continue;
            Invariant.That(_log[position].At.Term == _view.Id.Packed, _log[position].At, _view.Id);
            for (var committed = CommitIndex + 1; committed <= position; committed++) RecordCommit(_log[committed]);
            CommitIndex = position;
            return true;
        }

        return false;
    }

    /// <summary>Notes a newly committed entry, to decide later which members need a commit notice, and when.</summary>
    private void RecordCommit(LogEntry entry)
    {
        if (entry.Caller is not null || entry.Command.Actions.Count > 0) _lastChangeIndex = entry.At.Position;
        if (entry.Caller is not { Node: var node }) return;
        var isStream = node == _lastCommitted.Node && _now - _lastCommitted.At < StreamGap;
        _lastCommitted = (node, _now, isStream);
        if (_view.Nodes.Contains(node) && _followers[node.Index] is { } follower)
            follower.LastOwnRequestIndex = entry.At.Position;
    }

    /// <summary>Answers each read whose round is confirmed, with the position that its node must apply.</summary>
    private void AnswerReads(Effects effects)
    {
        // A read waits until its node has applied _lastChangeIndex, so that position must be committed.
        Invariant.That(_lastChangeIndex <= CommitIndex, _lastChangeIndex, CommitIndex);
        while (HasCommittedInView && _pendingReads.TryPeek(out var next) && IsRoundConfirmed(next.Round))
        {
            _pendingReads.Dequeue();
            effects.Send(next.From, new NewestIs(_view.Id, next.Number, _lastChangeIndex));
        }
    }

    private bool IsRoundConfirmed(ulong round) =>
        _commitRule.IsWriteQuorum(GetAcknowledgingNodes(position: 0, round) + _self, _view);

    /// <summary>
    /// Returns the members that hold the log up to that position, and have confirmed that read round. Zero for either
    /// argument means no condition.
    /// </summary>
    private NodeSet GetAcknowledgingNodes(ulong position, ulong round)
    {
        var nodes = NodeSet.Empty;
        foreach (var node in _view.Nodes)
            if (_followers[node.Index] is { } follower && follower.MatchIndex >= position
                && follower.ConfirmedRound >= round)
                nodes += node;
        return nodes;
    }

    private void ReplicateToAll(Effects effects)
    {
        Invariant.That(_followers[_self.Index] is not null, _view, _self);
        foreach (var node in _view.Nodes) ReplicateTo(node, effects);
    }

    /// <summary>
    /// Sends a member what it lacks. Only one batch is in flight to each member. Entries that are appended meanwhile go
    /// into the next batch, so that a slow member gets a few large messages.
    /// </summary>
    private void ReplicateTo(NodeId node, Effects effects)
    {
        if (_followers[node.Index] is not { IsInFlight: false } follower) return;
        if (node == _self)
        {
            // This message to itself arrives once everything written so far is durable.
            follower.IsInFlight = follower.MatchIndex < LastIndex;
            if (follower.IsInFlight) effects.Send(_self, new EntriesKept(_view.Id, LastIndex, _readRound));
            return;
        }

        Invariant.That(follower.NextIndex <= LastIndex + 1, follower.NextIndex, LastIndex);

        // A member that only lags gets entries for as long as they are cached, because after a snapshot its clients
        // would not know what they have missed. A member that has just joined, and has acknowledged nothing yet, gets
        // the snapshot if it lacks any entry that the snapshot covers.
        // BornOf returns the epoch of the view in which the node joined.
        var wasInEarlierView = _view.BornOf(node) < _view.Id.Epoch;
        var isEstablishedMember = wasInEarlierView || follower.MatchIndex > 0;
        var snapshotThreshold = isEstablishedMember ? _log.OldestPosition : _log.Snapshot.At.Position;
        if (follower.NextIndex <= snapshotThreshold)
        {
            follower.IsInFlight = true;
            follower.SentCommitIndex = 0;
            effects.Send(node, new SnapshotOffered(_view.Id, _log.Snapshot.Head));
            return;
        }

        var lacksEntries = follower.NextIndex <= LastIndex;
        var mustConfirmRead = follower.SentRound < _readRound;
        if (lacksEntries || mustConfirmRead) SendEntries(node, follower, effects);
        else if (follower.SentCommitIndex < _lastChangeIndex) SendCommit(node, follower, effects);
    }

    /// <summary>
    /// Sends the commit index to a follower that has all entries. Normally it goes in an empty batch, which the
    /// follower must answer before it gets more. That would slow down a client that writes repeatedly, so client
    /// changes use a notice, which needs no answer. During a stream only the client's own node gets the notice at once.
    /// </summary>
    private void SendCommit(NodeId node, FollowerProgress follower, Effects effects)
    {
        // ShouldDeferSending is true if the last entry is a client's change.
        var canUseNotices = ShouldDeferSending && _view.Level >= FeatureLevel.CommitNotices;
        // A member that is catching up needs a batch, even an empty one, because only a batch shows it that it is done.
        var isCatchingUp = follower.SentCommitIndex < _firstIndexOfView || follower.MatchIndex < CommitIndex;
        // Whether a request of the follower's own node is committed, and the follower has not been told so yet.
        var hasWaitingClient = follower.LastOwnRequestIndex > follower.SentCommitIndex;
        if (!canUseNotices || isCatchingUp)
        {
            SendEntries(node, follower, effects);
        }
        else if (_lastCommitted.IsStream && !hasWaitingClient)
        {
            if (!_isNoticeScheduled) effects.After(NoticeDelay, new ReplicationDue(_view.Id, IsNotice: true));
            _isNoticeScheduled = true;
        }
        else
        {
            follower.SentCommitIndex = CommitIndex;
            effects.Send(node, new CommitAdvanced(_view.Id, _log.PointAt(CommitIndex)));
        }
    }

    private void SendEntries(NodeId node, FollowerProgress follower, Effects effects)
    {
        var entries = new List<LogEntry>();
        var bytes = 0;
        for (var next = follower.NextIndex; next <= LastIndex; next++)
        {
            if (bytes >= follower.BatchSize || entries.Count == EntriesGiven.MaxEntries) break;
            entries.Add(_log[next]);
            bytes += _log[next].Command.CountBytes();
        }

        // Otherwise the follower would never catch up.
        Invariant.That(entries.Count > 0 || follower.NextIndex > LastIndex, follower.NextIndex, LastIndex);
        follower.IsInFlight = true;
        follower.SentAt = _now;
        follower.SentCommitIndex = CommitIndex;
        follower.SentRound = _readRound;
        follower.WasBatchFull = bytes >= follower.BatchSize;
        var previous = _log.PointAt(follower.NextIndex - 1);
        effects.Send(node, new EntriesGiven(_view.Id, previous, entries, CommitIndex, _readRound));
    }

    /// <summary>A node's request for the read index, which waits until a quorum has confirmed its round.</summary>
    private readonly record struct ReadIndexRequest(NodeId From, ulong Number, ulong Round);
}
