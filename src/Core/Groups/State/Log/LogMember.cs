using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// This node's role in the replicated log during one view, similar to a Raft server. In each quorate view, every member
/// reports the end of its log to the coordinator. Once enough members have reported, the coordinator names the one with
/// the most up-to-date log as the leader. This node then leads, through <c>LogLeader</c>, or follows by storing the
/// leader's entries and snapshots. The view serves as the Raft term.
/// </summary>
/// <remarks>
/// The steps in each view are:
/// <list type="number">
/// <item>Each member sends a <c>LogReport</c> to the coordinator, and repeats it until it learns the leader.</item>
/// <item>The coordinator chooses the leader, and announces another member's leadership with <c>LogLed</c>.</item>
/// <item>The members report to the leader, which sends them entries (<c>EntriesGiven</c>) or a snapshot.</item>
/// <item>A follower acknowledges with <c>EntriesKept</c>. It has caught up once it has an entry of this view.</item>
/// </list>
/// <para>
/// A member is "behind" if it may lack committed entries, so that its report does not prove what was committed. A
/// "pair" is a two-node cluster in which the survivor may commit alone. In a "takeover", one node of a pair continues
/// with its own state without having met its peer, although the peer may have worked alone meanwhile.
/// </para>
/// <para>
/// The term of a log entry is the id of the view in which it was written, packed into one number (<c>Id.Packed</c>).
/// </para>
/// </remarks>
internal sealed class LogMember(
    NodeId self, ClusterConfiguration configuration, ReplicatedLog log, StateMachine stateMachine,
    ClusterIdentityAssigner identityAssigner,
    Authority authority)
{
    /// <summary>
    /// The largest exponent of the backoff for repeating an unanswered report. While this node's disk is stalled, every
    /// report is held until the disk answers, so repeats at a fixed rate would pile up.
    /// </summary>
    private const int MaxBackoffExponent = 6;

    private static readonly FindingKind BehindPeerWarning = new(
        "state-behind-peer", "may lack changes that only the other node has, so it starts no resources; {remedy}",
        "start that node, or continue without it with 'ocf cluster recover'");

    private static readonly FindingKind BehindAbsentNodesWarning = new(
        "state-behind-absent-nodes",
        "may lack changes that only the absent nodes have, because a member with a new data directory has not caught "
        + "up. Attributes, tickets and promotions are on hold; {remedy}",
        "start the absent nodes");

    private static readonly FindingKind ForkedHistoryWarning = new(
        "state-forked",
        "finds that {peer} has another history of the replicated state, as after the loss of most disks: {remedy}",
        "read there what you need, then stop that node, move its data directory away and start it again");

    private readonly CommitRule _commitRule = new(authority);
    private readonly SnapshotReceiver _snapshotReceiver = new();

    // By node index: the log reports received in this view.
    private LogReport?[] _reports = new LogReport?[configuration.Nodes.Count];

    // Whether this node is behind, as last written to disk.
    private BehindRecord _behindRecord = new(IsBehind: false);

    // The commit index as a follower. While this node leads, LocalLeader has the current value.
    private ulong _commitIndex;

    // The number of the cluster's generation. It is on the same scale as log terms, so an entry whose term is lower
    // than this number belongs to an earlier generation.
    private ulong _generation;

    // Whether this incarnation has caught up with a leader in any view.
    private bool _hasCaughtUp;

    // The last view for which LogCaughtUp was raised.
    private ViewId _catchUpReportedInView;

    // Whether the leader has sent this node entries or offered it a snapshot in this view.
    private bool _hasLeaderContact;

    // The position up to which this node must catch up: the leader's commit index at the time when this node could
    // first apply an entry of this view. Null until this node's log has an entry of this view from the leader.
    private ulong? _backlogEnd;

    /// <summary>The view in which the log is being replicated; null while there is no quorum.</summary>
    public View? View { get; private set; }

    /// <summary>The member that leads the log; null while none does.</summary>
    public NodeId? Leader { get; private set; }

    /// <summary>
    /// The leader, once it is known to have started leading; null before. This node may learn who will lead before that
    /// member does, and the member would drop any request sent to it that early.
    /// </summary>
    public NodeId? ActiveLeader => LocalLeader is not null || _hasLeaderContact ? Leader : null;

    /// <summary>The leader's state and logic; null unless this node leads.</summary>
    public LogLeader? LocalLeader { get; private set; }

    /// <summary>Whether this node may lack committed entries.</summary>
    public bool IsBehind => _behindRecord.IsBehind;

    /// <summary>
    /// Whether this node still lacks entries that were already committed when it began to follow in this view. False
    /// until the node has an entry of this view, because the end of the backlog is unknown before.
    /// </summary>
    public bool HasBacklog => _backlogEnd is { } backlogEnd && log.Last.Position < backlogEnd;

    /// <summary>The warnings about the log that this node shows in its status.</summary>
    public IEnumerable<Finding> Findings
    {
        get
        {
            // In a two-node cluster, the peer was lost after this node returned but before this node had caught up.
            if (IsBehind && _commitRule.CanSurvivorCommitAlone && View?.Members.Count == 1)
                yield return BehindPeerWarning.Of();

            // All members have reported, but too many of them are behind for a leader to be chosen.
            var isLeaderlessAfterAllReports = View is { Members.Count: > 1 } view && Leader is null
                && view.Members.All(each => _reports[each.Node.Index] is not null);
            if (isLeaderlessAfterAllReports) yield return BehindAbsentNodesWarning.Of();
            foreach (var node in LocalLeader?.DivergedNodes ?? NodeSet.Empty)
                yield return ForkedHistoryWarning.About(configuration.NameOf(node));
        }
    }

    /// <summary>The time of the event that is being handled.</summary>
    public Instant Now { get; set; }

    /// <summary>The position up to which this node knows the log to be committed.</summary>
    public ulong CommitIndex => LocalLeader?.CommitIndex ?? _commitIndex;

    /// <summary>Whether the log ends with an entry of the current generation, and not of an earlier one.</summary>
    private bool IsLogOfCurrentGeneration => log.Last.Term >= _generation;

    /// <summary>
    /// Applies a configuration change. New timeouts take effect at once, and new votes with the view that carries them.
    /// </summary>
    public void OnConfigurationChanged(Event changed)
    {
        Invariant.That(changed is Reconfigured or VotesChanged, changed.GetType());
        if (changed is Reconfigured { Next: var next }) configuration = next;
        if (changed is not VotesChanged { Configuration: var newConfiguration }) return;
        // No node of a pair may have more than one vote. Otherwise that node could commit alone as a majority, while
        // the other could still continue without it as the survivor.
        Invariant.That(
            !PairRules.SurvivorCommitsAlone(newConfiguration) || newConfiguration.Nodes.All(node => node.Votes <= 1),
            newConfiguration.Nodes.Count);

        // The new configuration may have more nodes, so grow the array of reports.
        newConfiguration.MemberNodes.MakeRoomIn(ref _reports);
    }

    /// <summary>Loads the log, the state and the behind flag from the records of the previous incarnation.</summary>
    public void Restore(Started started, Effects effects)
    {
        Invariant.That(View is null, View);
        var records = started.Records;
        _generation = started.Generation?.Number ?? 0;
        log.Restore(records, effects);
        stateMachine.Restore(log.Snapshot);
        _commitIndex = stateMachine.LastApplied.Position;
        _behindRecord = records.OfType<BehindRecord>().SingleOrDefault() ?? _behindRecord;
        if (IsBehind) effects.Raise(new StateBehind(IsBehind: true));
        if (started.GetPendingRecovery() is not null) AcceptLoss(effects);
        Invariant.That(stateMachine.LastApplied == log.Snapshot.At, stateMachine.LastApplied, log.Snapshot.At);
    }

    /// <summary>
    /// Records, before quorum is decided, that this node may lack committed entries. Either it started on an empty disk
    /// and has lost what it held, or it is one of two nodes and its peer may have continued alone while it was down.
    /// </summary>
    public void OnViewInstalled(View view, Effects effects)
    {
        Invariant.That(view.Contains(self), view, self);
        if (view.Level < FeatureLevel.ReplicatedState) return;

        // Newcomers are the members with an empty or rolled-back disk. If all are new, none is behind another.
        var areAllMembersNew = view.Newcomers == view.Nodes;
        if (_hasCaughtUp || areAllMembersNew) return;
        var hasEmptyDisk = view.Newcomers.Contains(self);
        if (!hasEmptyDisk && !IsPairWithPeer(view)) return;

        // Record the term in which this node came back with an empty disk; see TryChooseLeader for its use. A pair
        // records zero, and so does a protocol level that lacks the field.
        var recordsTerm = !_commitRule.CanSurvivorCommitAlone && view.Level >= FeatureLevel.ForgottenTerms;
        var diskLossTerm = recordsTerm ? view.Id.Packed : 0;
        StoreBehindRecord(new BehindRecord(IsBehind: true, diskLossTerm), effects);
    }

    /// <summary>Forgets the previous view's leader and, in a new view with quorum, starts to choose the next.</summary>
    public void OnQuorumDecided(QuorumDecided decided, Effects effects)
    {
        var view = decided is { Quorate: true, View.Level: >= FeatureLevel.ReplicatedState } ? decided.View : null;
        if (view is not null && view.Id == View?.Id) return;
        _commitIndex = CommitIndex;
        Invariant.That(view is null || view.Contains(self), view, self);
        View = view;
        Leader = null;
        LocalLeader = null;
        _hasLeaderContact = false;
        _backlogEnd = null;
        _commitRule.Quorum = view is null ? null : ViewQuorum.ForView(view, configuration);
        _snapshotReceiver.Reset();
        Array.Clear(_reports);
        if (view is not null) SendLogReport(attempt: 0, effects);
    }

    /// <summary>
    /// Handles nodes becoming known off, which may allow the survivor of a pair to commit alone.
    /// </summary>
    public void OnKnownOff(Effects effects)
    {
        if (View is null) return;
        if (LocalLeader is not null) LocalLeader.OnRuleChanged(effects);
        else if (Leader is null && View.Coordinator == self) TryChooseLeader(View, effects);
    }

    /// <summary>Adopts an electorate that was established during this view, which may change the quorums.</summary>
    public void OnElectorateEstablished(ElectorateEstablished established, Effects effects)
    {
        if (established.View != View?.Id) return;
        _commitRule.Quorum = _commitRule.Quorum?.WithEstablished(established.Electorate);
        LocalLeader?.OnRuleChanged(effects);
    }

    /// <summary>
    /// Clears the behind flag, because the operator or the configuration has accepted the loss of changes that only
    /// absent nodes may have.
    /// </summary>
    public void AcceptLoss(Effects effects) => StoreBehindRecord(new BehindRecord(IsBehind: false), effects);

    /// <summary>
    /// Starts leading after a takeover or in a new generation, if this node is the named leader and has not started
    /// yet.
    /// </summary>
    /// <remarks>
    /// In both cases part of the history may be lost, and clients may hold fencing tokens from that part. A token is an
    /// epoch or a revision, which is a position in the log. New tokens must exceed the lost ones, so both numbers jump:
    /// <list type="number">
    /// <item>The view has already jumped to a much higher epoch.</item>
    /// <item>The leader applies its whole log, and stores a snapshot at a much higher position.</item>
    /// <item>Each other member gets that snapshot, which replaces whatever it applied of the lost history.</item>
    /// </list>
    /// </remarks>
    /// <returns>True if the state has been replaced.</returns>
    public bool TryStartLeadingAfterGap(StateEditor editor, Effects effects)
    {
        if (LocalLeader is not null || Leader != self || View is not { } view) return false;
        while (stateMachine.LastApplied.Position < log.Last.Position)
            stateMachine.Apply(log[stateMachine.LastApplied.Position + 1], editor);

        // If the generation is unchanged, this is a takeover.
        if (IsLogOfCurrentGeneration) DropDatabaseRecords();
        var skippedRevisions = CountEpochsSinceLastEntry(view) * EpochGaps.RevisionsPerEpoch;
        var skippedTo = new LogPoint(view.Id.Packed, log.Last.Position + skippedRevisions);
        var (head, chunks) = stateMachine.CreateSnapshot();
        log.Compact(new StateSnapshot(head with { At = skippedTo }, chunks), effects);
        stateMachine.Restore(log.Snapshot);
        StartLeading(view, effects);
        return true;
    }

    public void OnReportTimer(ReportDue due, Effects effects)
    {
        Invariant.That(due.Attempt is > 0 and <= MaxBackoffExponent, due.Attempt);
        Invariant.That(due.View != View?.Id || View.Coordinator != self, due.View, View, self);
        if (due.View == View?.Id && Leader is null) SendLogReport(due.Attempt, effects);
    }

    /// <summary>Handles a member's log report, which the coordinator needs first and the leader afterwards.</summary>
    public void OnReport(NodeId from, LogReport report, Effects effects)
    {
        if (report.View != View?.Id) return;
        Invariant.That(View.Contains(from), View, from);
        _reports[from.Index] = report;
        if (View.Coordinator == self && Leader is null)
        {
            TryChooseLeader(View, effects);
            return;
        }

        // The leader uses the report to start replicating. A coordinator that does not lead names the leader in reply.
        if (LocalLeader is not null) LocalLeader.OnReport(from, report, effects);
        else if (View.Coordinator == self && Leader is { } leader) effects.Send(from, new LogLed(View.Id, leader));
    }

    /// <summary>Handles the coordinator's announcement of the leader.</summary>
    public void OnLeaderNamed(LogLed notice, Effects effects)
    {
        if (notice.View != View?.Id || Leader is not null) return;
        Invariant.That(View.Contains(notice.Leader), View, notice.Leader);
        Invariant.That(View.Coordinator != self, View.Coordinator, self);
        AcceptLeader(View, notice.Leader, effects);
    }

    /// <summary>Appends a batch from the leader and acknowledges it, like Raft's handler of AppendEntries.</summary>
    public void OnEntriesReceived(NodeId from, EntriesGiven batch, Effects effects)
    {
        if (batch.View != View?.Id) return;
        Leader ??= from;
        _hasLeaderContact = true;
        Invariant.That(from == Leader && from != self, from, Leader, self);
        var previous = batch.Previous;
        var entries = batch.Entries;
        Invariant.That(
            previous.Position < log.Snapshot.At.Position || log.Contains(previous),
            previous, log.Snapshot.At, log.Last);
        log.Append(entries, _commitIndex, effects);
        var lastPosition = previous.Position + (ulong)entries.Count;
        var leaderCommitIndex = batch.Agreed;
        _commitIndex = Math.Max(_commitIndex, Math.Min(leaderCommitIndex, lastPosition));
        Invariant.That(_commitIndex <= log.Last.Position, _commitIndex, log.Last.Position);

        // A log with an entry of this view has everything that was committed in earlier views.
        if (log.Last.Term == View.Id.Packed)
        {
            // Until this node has applied an entry of this view, each batch moves the catch-up target forward.
            var hasAppliedEntryOfView = stateMachine.LastApplied.Term == View.Id.Packed;
            if (_backlogEnd is null || !hasAppliedEntryOfView) _backlogEnd = leaderCommitIndex;
            MarkCaughtUp(effects);
        }

        effects.Send(from, new EntriesKept(View.Id, lastPosition, batch.Round));
    }

    public void OnCommitAdvanced(CommitAdvanced advanced)
    {
        if (advanced.View != View?.Id) return;
        Invariant.That(LocalLeader is null && advanced.At.Position <= log.Last.Position, advanced.At, log.Last);
        _commitIndex = Math.Max(_commitIndex, advanced.At.Position);
    }

    /// <summary>Handles the offer or a chunk of a snapshot, and installs the snapshot once it is complete.</summary>
    /// <returns>True if the state has been replaced.</returns>
    public bool OnSnapshot(NodeId from, Message message, Effects effects)
    {
        if (View is null) return false;

        // The receiver returns the snapshot once all its chunks have arrived, and null before.
        var snapshot = message switch
        {
            SnapshotOffered offered when offered.View == View.Id => _snapshotReceiver.OnOffered(from, offered, effects),
            PieceGiven chunk when chunk.View == View.Id => _snapshotReceiver.OnChunk(from, chunk, effects),
            _ => null,
        };
        if (message is SnapshotOffered { View: var view } && view == View.Id)
        {
            Leader ??= from;
            _hasLeaderContact = true;
        }

        if (snapshot is null) return false;
        if (!snapshot.IsValid())
        {
            effects.ReportInvalid(from, message);
            return false;
        }

        Invariant.That(from == Leader && LocalLeader is null, from, Leader, self);
        var isNew = snapshot.At.Position > stateMachine.LastApplied.Position;
        if (isNew)
        {
            log.Compact(snapshot, effects);
            stateMachine.Restore(snapshot);
            _commitIndex = Math.Max(_commitIndex, stateMachine.LastApplied.Position);
        }

        Invariant.That(snapshot.At.Position <= log.Last.Position, snapshot.At.Position, log.Last.Position);
        effects.Send(from, new EntriesKept(View.Id, snapshot.At.Position, Round: 0));
        return isNew;
    }

    /// <summary>Reports the end of this node's log to the coordinator, and schedules a repeat with backoff.</summary>
    private void SendLogReport(int attempt, Effects effects)
    {
        Invariant.That(View is not null && Leader is null, View, Leader);
        var report = CreateLogReport(View);
        if (View.Coordinator == self)
        {
            OnReport(self, report, effects);
            return;
        }

        // Repeat the report, because the coordinator may not be in this view yet.
        effects.Send(View.Coordinator, report);
        effects.After(
            configuration.Timing.Heartbeat * (1 << attempt),
            new ReportDue(View.Id, Math.Min(attempt + 1, MaxBackoffExponent)));
    }

    private LogReport CreateLogReport(View view) =>
        new(view.Id, log.Last, stateMachine.LastApplied, IsBehind, _behindRecord.ForgotBefore);

    /// <summary>
    /// Names the member with the most up-to-date log as the leader, once enough members have reported.
    /// </summary>
    private void TryChooseLeader(View view, Effects effects)
    {
        Invariant.That(view.Coordinator == self && Leader is null, view, self, Leader);
        // Another member leads only if its log is more up to date than this node's.
        Invariant.That(_reports[self.Index] is not null, view, self);
        var reportedNodes = NodeSet.Empty;
        var behindNodes = NodeSet.Empty;
        var leader = self;
        foreach (var node in view.Nodes)
        {
            if (_reports[node.Index] is not { } report) continue;
            reportedNodes += node;
            if (report.IsBehind) behindNodes += node;
            var bestLogEnd = _reports[leader.Index]?.Last ?? default;
            if (report.Last.CompareTo(bestLogEnd) > 0) leader = node;
        }

        // A member that came back with an empty disk lost only entries from before the term of its return. If the
        // leader's log reaches that term, it has all of these, so the member counts as an ordinary lagging follower.
        // This rule does not apply to a pair.
        var behindCandidates = _commitRule.CanSurvivorCommitAlone ? NodeSet.Empty : behindNodes;
        foreach (var node in behindCandidates)
        {
            if (_reports[node.Index] is not { ForgotBefore: > 0 and var diskLossTerm }) continue;
            var isLossCoveredByLeader = diskLossTerm <= _reports[leader.Index]?.Last.Term;
            if (isLossCoveredByLeader) behindNodes -= node;
        }

        if (!_commitRule.IsReadQuorum(reportedNodes, behindNodes, view)) return;
        // If this node leads, the members learn that from the entries that it sends.
        if (leader != self) effects.Send(reportedNodes - self, new LogLed(view.Id, leader));
        AcceptLeader(view, leader, effects);
    }

    /// <summary>Records the named leader. This node then reports its log to that member, or starts to lead.</summary>
    private void AcceptLeader(View view, NodeId leader, Effects effects)
    {
        Invariant.That(LocalLeader is null && view.Contains(leader), view, leader, Leader);
        Leader = leader;
        if (leader != self)
        {
            // The coordinator has this node's report already.
            if (leader != view.Coordinator) effects.Send(leader, CreateLogReport(view));
            return;
        }

        // A takeover makes the epoch jump, so a gap of that size since the last entry identifies one.
        var hasTakenOver = _commitRule.CanSurvivorCommitAlone && view.Members.Count == 1
            && CountEpochsSinceLastEntry(view) > EpochGaps.Takeover;

        // After a new generation or a takeover, TryStartLeadingAfterGap starts the leader instead.
        if (IsLogOfCurrentGeneration && !hasTakenOver) StartLeading(view, effects);
    }

    /// <summary>
    /// Removes the entries of the state that record which database copies are current. Before the takeover, the peer
    /// may have acknowledged writes alone, and an older record would vouch for a copy that lacks them (scenario
    /// <c>a-confirmed-fencing-promotes-no-outdated-copy</c>). A new generation invalidates these records by itself.
    /// </summary>
    private void DropDatabaseRecords()
    {
        foreach (var entry in stateMachine.FindEntries(ClusterEntry.DatabasePrefix, isPrefix: true).ToArray())
        {
            var lastKeySegment = entry.Key.Split(StateLimits.Below)[^1];
            if (lastKeySegment == ClusterEntry.DatabaseRecordName)
                stateMachine.RemoveOrHandOver(entry, StateChangeReason.Removed);
        }
    }

    private ulong CountEpochsSinceLastEntry(View view) =>
        view.Id.Epoch - Math.Min(view.Id.Epoch, ViewId.FromPacked(log.Last.Term).Epoch);

    private void StartLeading(View view, Effects effects)
    {
        // The leader proposes an identity for the cluster. The first identity in the log is the one that counts.
        var isLogEmpty = log.Last.Position == 0;
        var proposedIdentity = identityAssigner.CreateProposal(Now, view, isLogEmpty);
        LocalLeader = new LogLeader(self, view, log, _commitRule, stateMachine, Now, proposedIdentity, effects);
        MarkCaughtUp(effects);
        foreach (var node in view.Nodes - self)
            if (_reports[node.Index] is { } report)
                LocalLeader.OnReport(node, report, effects);
    }

    /// <summary>Clears the behind flag, and raises <c>LogCaughtUp</c> once in a view that needs it.</summary>
    private void MarkCaughtUp(Effects effects)
    {
        Invariant.That(Leader is not null, View);
        _hasCaughtUp = true;
        if (IsBehind) StoreBehindRecord(new BehindRecord(IsBehind: false), effects);
        if (View is not { } view || view.Id == _catchUpReportedInView) return;
        if (!MustReportCatchUp(view)) return;
        _catchUpReportedInView = view.Id;
        effects.Raise(new LogCaughtUp(view.Id));
    }

    /// <summary>Whether catching up in this view must be announced to other components as <c>LogCaughtUp</c>.</summary>
    private bool MustReportCatchUp(View view)
    {
        // A view has required nodes while the option 'two-node' is being turned on or off. It has electorates under a
        // quorum rule other than the majority or 'two-node'.
        if (!view.Required.IsEmpty || view.Electorates is not null) return true;
        var mayHaveBeenBehind = view.Newcomers.Contains(self) || IsPairWithPeer(view);
        return view.Level >= FeatureLevel.NewDisks && mayHaveBeenBehind;
    }

    /// <summary>Whether this is one of two nodes that may each commit alone, and the peer is in the view.</summary>
    private bool IsPairWithPeer(View view) => _commitRule.CanSurvivorCommitAlone && view.Members.Count > 1;

    private void StoreBehindRecord(BehindRecord behindRecord, Effects effects)
    {
        if (behindRecord == _behindRecord) return;
        _behindRecord = behindRecord;
        effects.Write(behindRecord);
        effects.Raise(new StateBehind(IsBehind));
    }
}
