using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// The component that replicates the cluster's state (paper 4.3 and 4.7): one ordered log of commands, which every
/// member applies to its own copy. A change that was acknowledged to a client is on the disks of a majority, and
/// survives the loss of fewer than half of these disks. This class dispatches events to the log, the state machine, and
/// the parts that serve local clients.
/// </summary>
/// <remarks>
/// The log follows Raft, with the view in place of the elected term. View numbers are unique and increasing, and a node
/// is in one view at a time, so no election is needed: the coordinator collects the end of each member's log and names
/// the leader. A view without quorum commits nothing.
/// <para>
/// A change passes through these steps:
/// <list type="number">
/// <item>A local client submits a command, which <c>PendingRequests</c> sends to the leader.</item>
/// <item>The leader appends the command to its log, replicates it to the other members, and commits it.</item>
/// <item>On each member, <c>Advance</c> applies the committed command to the state machine.</item>
/// <item>The client gets its answer, and watching clients and other components learn of the change.</item>
/// </list>
/// A <i>watch</i> is a read that goes on reporting changes. A <i>hold</i> is a client's exclusive possession of a key.
/// </para>
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class ReplicatedState : IComponent, IDescribed, IFindingSource, IBacklog
{
    /// <summary>The status key for the name of the log's leader. Its value is empty while there is none.</summary>
    internal const string LeaderKey = "leader";

    internal static readonly Gauge RevisionGauge = new("state", "revision");
    internal static readonly Gauge EntriesGauge = new("state", "entries");

    private readonly NodeId _self;
    private readonly ComponentContext _node;
    private readonly ReplicatedLog _log = new();
    private readonly ClusterIdentityAssigner _identity = new();
    private readonly StateMachine _machine;

    // Decides whether this partition may commit. Half of a two-node cluster may do so only once its peer is known off.
    private readonly Authority _authority;

    // This node's role in the log protocol. Its View is null without quorum, and its LocalLeader is null unless this
    // node leads.
    private readonly LogMember _logMember;
    private readonly PendingRequests _requests;

    // Decides from leases and fencing whether the clients of this node, or of a lost one, may hold something
    // exclusively.
    private readonly Tenure _tenure;
    private readonly StateHolds _holds;
    private readonly StateReaders _readers;
    private readonly ExpiringEntries _expiringEntries;
    private readonly PendingComponentCommands _componentCommands;
    private readonly LocalSessions _sessions;
    private readonly StateEditor _editor;
    private readonly OperatorCommandReporter _operatorCommands;

    // The entries that belong to this node alone, and are not replicated.
    private readonly LocalState _localState;

    // Decides when this node's copy of the state is current.
    private readonly CatchUpTracker _catchUp;
    private readonly LogMessageValidator _validator;
    private readonly StateNotifier _notifier;

    // The view in which _requests was last pointed at a leader.
    private ViewId _leaderViewId;

    // The highest protocol level seen. No later view of this node has a lower one.
    private int _protocolLevel;

    // Set when clients on lost nodes may still hold keys. The leader then releases the keys that are safe to release.
    private bool _mustCheckLostHolders;

    // Quorum is not decided yet, because a witness has still to answer.
    private bool _awaitsWitness;

    // Whether a SnapshotDue timer is running.
    private bool _isSnapshotScheduled;

    public ReplicatedState(NodeId self, ClusterConfiguration configuration, IReadOnlyList<StateProcedure> procedures)
    {
        _self = self;
        _node = new ComponentContext(self, configuration);
        _machine = new StateMachine(procedures);
        _editor = new StateEditor(_machine, _node);
        _authority = new Authority(configuration);
        _logMember = new LogMember(self, configuration, _log, _machine, _identity, _authority);
        _requests = new PendingRequests(self, _machine);
        _sessions = new LocalSessions(self, _requests);
        _tenure = new Tenure(_node);
        _holds = new StateHolds(self, _machine, _requests, _tenure, _authority);
        _readers = new StateReaders(_node, _machine);
        _expiringEntries = new ExpiringEntries(_machine, _requests);
        _componentCommands = new PendingComponentCommands(_machine, _requests);
        _operatorCommands = new OperatorCommandReporter(_log, _machine);
        _localState = new LocalState(_node);
        _validator = new LogMessageValidator(self, _logMember, _log, _machine, _requests);
        _notifier = new StateNotifier(_machine);
        _catchUp = new CatchUpTracker(self, _log, _machine, _requests);
    }

    /// <summary>Returns the definition of this component, with the given procedures installed.</summary>
    /// <param name="procedures">The rules of upper components, which run where the log is applied.</param>
    public static ComponentKind With(params StateProcedure[] procedures) => new("state", "replicated", Family: 10)
    {
        Create = node => new ReplicatedState(node.Self, node.Configuration, procedures),
        Messages =
        [
            LogReport.Wire, LogLed.Wire, EntriesGiven.Wire, EntriesKept.Wire, SnapshotOffered.Wire, PieceWanted.Wire,
            PieceGiven.Wire, CommandGiven.Wire, NewestWanted.Wire, NewestIs.Wire, ChangeState.Wire, StateChanged.Wire,
            ReadState.Wire, StateTold.Wire, HoldEntry.Wire, HoldTold.Wire, ProgramRefused.Wire, LocalStateKept.Wire,
            OpenClientSession.Wire, ClientSessionOpened.Wire, ChangeStateFor.Wire, HoldPermit.Wire, CommitAdvanced.Wire,
        ],
        Records =
        [
            LogRecord.Wire, SnapshotRecord.Wire, SnapshotPieceRecord.Wire, BehindRecord.Wire, LocalRecord.Wire,
            IdentityRecord.Wire,
        ],
        Hears =
        [
            typeof(ViewInstalled), .. Tenure.SubscribedEvents, typeof(LeaveBegun), typeof(CallEnded),
            typeof(ComponentCommand), typeof(ProgramCommand), typeof(SessionRequest), typeof(DecisionsWanted),
            typeof(Reconfigured), typeof(VotesChanged), typeof(SessionWithdrawal), typeof(TakeoverBegun),
            typeof(ElectorateEstablished), typeof(StateQueried), typeof(SessionUndo),
        ],
        Raises =
        [
            typeof(ClusterEntriesChanged), typeof(ComponentCommandDone), typeof(MirroredEntriesChanged),
            typeof(DecisionsLogged), typeof(StateCurrent), typeof(LogCaughtUp), typeof(ClusterIdentified),
            typeof(StateBehind),
        ],
        Tells = [typeof(StateApplied)],
        Commands =
        [
            typeof(ChangeState), typeof(ReadState), typeof(HoldEntry), typeof(CallEnded), typeof(OpenClientSession),
            typeof(ChangeStateFor), typeof(HoldPermit),
        ],
    };

    /// <summary>The number of watches, holds and sessions of clients on this node.</summary>
    public int Programs => _readers.WatchCount + _holds.Count + _sessions.Count + _localState.WatchCount;

    public IEnumerable<StatusValue> Status =>
    [
        new(LeaderKey, Text: _logMember.Leader is { } leader ? _node.Configuration.NameOf(leader) : ""),
        RevisionGauge.CreateValue((long)_machine.LastApplied.Position),
        EntriesGauge.CreateValue(_machine.Count),
        .. new StateUsage(_machine, _protocolLevel).Status,
        .. _machine.Procedures.SelectMany(procedure => procedure.GetStatus(_editor)),
        new("cluster", Text: _identity.Identity is { } cluster ? ClusterIdentity.FormatId(cluster.Id) : ""),
    ];

    public IEnumerable<string> Warnings => this.GetFindingTexts();

    IEnumerable<Finding> IFindingSource.Findings =>
        _logMember.Findings.Concat(new StateUsage(_machine, _protocolLevel).Findings)
            .Concat(_machine.Procedures.SelectMany(each => each.GetFindings(_editor)));

    public bool IsCongested => _requests.IsCongested;

    /// <summary>The keys that clients on those nodes hold, such as those of elections.</summary>
    internal IEnumerable<string> GetKeysHeldOn(NodeSet nodes) =>
        from entry in _machine.FindEntries(key: "", isPrefix: true)
        where entry.Holder is { } holder && nodes.Contains(holder.Node)
        select entry.Key;

    /// <summary>The log of this node, for a backup.</summary>
    internal (StateSnapshot Snapshot, IReadOnlyList<LogEntry> Entries) Log => (_log.Snapshot, _log.Entries);

    /// <summary>The maximum number of client sessions; zero if the protocol level does not support them.</summary>
    private int MaxSessions =>
        _protocolLevel < FeatureLevel.ClientSessions ? 0 : _node.Configuration.Properties.ClientSessions;

    /// <summary>Whether a timer is obsolete, because what it waits for has ended.</summary>
    public bool IsStale(Alarm alarm) => alarm switch
    {
        PatienceOver(var number) => !_requests.IsPending(number),
        SessionDue due => _sessions.IsStale(due),
        ExpiryDue due => _expiringEntries.IsStale(due),
        _ => false,
    };

    /// <summary>Whether clients may have sessions here: this node has quorum, or a witness may yet grant it.</summary>
    private bool AcceptsSessions => _logMember.View is not null || _awaitsWitness;

    public void Step(in Input input, Effects effects)
    {
        if (_localState.TryHandle(input.Event, effects)) return;
        var from = input.From;
        if (input.Event is Message received && !_validator.Validate(from, received, effects)) return;
        _logMember.Now = input.Now;
        if (_logMember.LocalLeader is { } leader) leader.Now = input.Now;
        _holds.OnClientLeaseChanged(_tenure.Handle(input), effects);
        switch (input.Event)
        {
            case EntriesGiven given:
                _logMember.OnEntriesReceived(from, given, effects);
                break;
            case EntriesKept kept when kept.View == _logMember.View?.Id:
                _logMember.LocalLeader?.OnEntriesAcknowledged(from, kept, effects);
                break;
            case CommitAdvanced advanced:
                _logMember.OnCommitAdvanced(advanced);
                break;
            case ReplicationDue due when due.View == _logMember.View?.Id:
                _logMember.LocalLeader?.OnTimer(due, effects);
                break;
            case CommandGiven forwarded when forwarded.View == _logMember.View?.Id:
                OnForwardedCommand(from, forwarded, _logMember.View, effects);
                break;
            case NewestWanted wanted when wanted.View == _logMember.View?.Id:
                _logMember.LocalLeader?.OnReadIndexRequested(from, wanted.Number, effects);
                break;
            case NewestIs newest when newest.View == _logMember.View?.Id:
                _requests.OnReadIndexReceived(newest, effects);
                break;
            case PieceWanted wanted when wanted.View == _logMember.View?.Id:
                _logMember.LocalLeader?.OnChunkRequested(from, wanted, effects);
                break;
            case SnapshotOffered or PieceGiven:
                OnSnapshotMessage(from, (Message)input.Event, effects);
                break;
            case LogReport report:
                _logMember.OnReport(from, report, effects);
                break;
            case LogLed led:
                _logMember.OnLeaderNamed(led, effects);
                break;
            case ExpiryDue due:
                _expiringEntries.OnTimer(due);
                break;
            case ReportDue due:
                _logMember.OnReportTimer(due, effects);
                break;
            case ClientRequest or CallEnded or PatienceOver or ProgramCommand or StateQueried:
            case SessionRequest or SessionWithdrawal or SessionDue or SessionUndo:
                HandleClientEvent(input.Event, effects);
                break;
            default:
                HandleNodeEvent(input.Event, effects);
                break;
        }

        Advance(effects);
    }

    public void Describe(StateText state)
    {
        state.Add("leader", _logMember.Leader);
        state.Add("log", $"up to {_log.Last}, snapshot at {_log.Snapshot.At}");
        state.Add("applied", _machine.LastApplied.ToString());
        state.Add("entries", _machine.Count);
        state.Add("may lack something", _logMember.IsBehind);
        state.Add("requests under way", _requests.Count);
        state.Add("programs that watch or hold", Programs);
    }

    /// <summary>Appends another member's command to the log, if this node leads.</summary>
    private void OnForwardedCommand(NodeId from, CommandGiven forwarded, View view, Effects effects)
    {
        var caller = new ProgramCall(from, view.IncarnationOf(from), forwarded.Number);
        _logMember.LocalLeader?.Propose(caller, forwarded.Previous, forwarded.Command, effects);
    }

    private void OnSnapshotMessage(NodeId from, Message message, Effects effects)
    {
        var isStateReplaced = _logMember.OnSnapshot(from, message, effects);
        if (isStateReplaced) OnStateReplaced(effects);
    }

    /// <summary>Handles the events of this node's other components, and the timers for watches and snapshots.</summary>
    private void HandleNodeEvent(Event @event, Effects effects)
    {
        _authority.Handle(@event);
        switch (@event)
        {
            case Started started:
                _requests.Incarnation = started.Incarnation;
                _protocolLevel = started.Level;
                _identity.Restore(_logMember.Now, started);
                _logMember.Restore(started, effects);
                _readers.Restore(_log.Snapshot.Head);
                _expiringEntries.OnStateReplaced(_logMember.Now);
                StateNotifier.ReportAll(_machine, isCurrent: false, effects);
                break;
            case ViewInstalled installed:
                _logMember.OnViewInstalled(installed.View, effects);
                break;
            case QuorumDecided decided:
                _catchUp.OnQuorumDecided(decided);
                _protocolLevel = Math.Max(_protocolLevel, decided.View.Level);
                _logMember.OnQuorumDecided(decided, effects);
                _awaitsWitness = decided.IsPending;
                if (!AcceptsSessions) _sessions.EndAllAsLost("this node has lost quorum", _protocolLevel, effects);
                _mustCheckLostHolders = true;
                break;
            case NodesKnownOff off:
                _logMember.OnKnownOff(effects);
                _sessions.OnKnownOff(off.Nodes, effects);
                _mustCheckLostHolders = true;
                break;
            case ElectorateEstablished established:
                _logMember.OnElectorateEstablished(established, effects);
                break;
            case TakeoverBegun:
                _logMember.AcceptLoss(effects);
                break;
            case PeerLeasesExpired:
                _mustCheckLostHolders = true;
                break;
            case LeaveBegun:
                _authority.IsLeaving = true;
                _holds.EndAll(effects);
                _sessions.EndAllAsLost("this node leaves the cluster", _protocolLevel, effects);
                break;
            case ComponentCommand command:
                _componentCommands.Submit(command, effects);
                break;
            case Reconfigured or VotesChanged:
                if (@event is Reconfigured changed) _node.Configuration = changed.Next;
                _logMember.OnConfigurationChanged(@event);
                _mustCheckLostHolders |= @event is Reconfigured;
                break;
            case WatchesDue:
                _readers.ResyncWatches(effects);
                break;
            case SnapshotDue:
                _isSnapshotScheduled = false;
                if (_log.IsSlowToReplay) WriteSnapshot(effects);
                break;
            case DecisionsWanted wanted:
                _operatorCommands.OnReportRequested(wanted);
                break;
        }
    }

    /// <summary>Handles the requests of local clients, their timeouts, and the end of their calls.</summary>
    private void HandleClientEvent(Event @event, Effects effects)
    {
        Invariant.That(_requests.Incarnation > 0, _requests.Incarnation);
        switch (@event)
        {
            case OpenClientSession open:
                // A session begins at the current revision. Null means that the protocol level has no sessions.
                effects.Answer(
                    open.Call, new ClientSessionOpened(MaxSessions > 0 ? _machine.LastApplied.Position : null));
                break;
            case ChangeState change:
                _requests.SubmitChange(new(change.ToCommand(), change.Call, change.Patience), MaxSessions, effects);
                break;
            // ChangeStateFor is a change with a time to live. Its Objection is the reason why it is invalid, or null.
            case ChangeStateFor { Objection: { } reason } change:
                effects.Answer(change.Call, new ProgramRefused(RefusalReason.Invalid, reason));
                break;
            case ChangeStateFor change:
                var expiring = new ProgramCommand(change.ToCommand(), change.Call, change.Patience);
                SubmitChange(expiring with { Level = FeatureLevel.TimesToLive }, effects);
                break;
            case ProgramCommand command:
                SubmitChange(command, effects);
                break;
            case StateQueried(var call, var query):
                // A query runs as a linearizable read, whose answer the query produces.
                var queryRead = new ReadState(Key: "", IsPrefix: false, IsNewest: true, IsWatch: false, After: 0)
                {
                    Call = call, Query = query,
                };
                _requests.SubmitRead(queryRead, effects);
                break;
            case HoldPermit permit:
                _holds.Begin(permit, effects);
                break;
            case SessionRequest or SessionWithdrawal or SessionDue:
                _sessions.Handle(@event, AcceptsSessions && !_authority.IsLeaving, effects);
                break;
            case SessionUndo undo:
                _sessions.Undo(undo.Call, effects);
                break;
            case HoldEntry hold:
                _holds.Begin(hold, effects);
                break;
            // A read that allows stale data is answered at once, unless the client already knows a later revision.
            case ReadState read when !read.IsNewest && read.After <= _machine.LastApplied.Position:
                _readers.HandleRead(read, effects);
                break;
            case ReadState read:
                _requests.SubmitRead(read, effects);
                break;
            case PatienceOver timeout:
                _requests.OnTimeout(timeout.Number, effects);
                break;
            case CallEnded ended:
                _requests.OnCallEnded(ended.Call);
                _holds.End(ended.Call, effects);
                _readers.EndWatch(ended.Call);
                _sessions.OnCallEnded(ended, _protocolLevel, effects);
                break;
        }
    }

    /// <summary>Submits a command, or refuses it if the cluster's protocol level is too low for it.</summary>
    private void SubmitChange(ProgramCommand command, Effects effects)
    {
        if (_protocolLevel >= command.Level)
        {
            _requests.SubmitChange(command, MaxSessions, effects);
            return;
        }

        if (command.Call is not { } call) return;

        // A node without quorum may not know the level of the cluster yet.
        if (_logMember.View is null)
        {
            effects.Answer(call, new StateChanged(new StateResult(StateOutcome.Unavailable, Revision: 0)));
            return;
        }

        var reason =
            $"that needs protocol level {command.Level}, and the cluster runs at {_protocolLevel}; upgrade all nodes";
        effects.Answer(call, new ProgramRefused(RefusalReason.Invalid, reason));
    }

    /// <summary>
    /// Runs after each event. Follows a change of leader, applies newly committed entries, answers waiting reads,
    /// releases the holds of lost nodes, and takes or schedules a snapshot.
    /// </summary>
    private void Advance(Effects effects)
    {
        // After a takeover (a surviving node continues without part of the history) or in a new generation, the new
        // leader skips a range of revisions, so that fencing tokens keep growing. It does so by replacing the state
        // with a snapshot.
        var isStateReplaced = _logMember.TryStartLeadingAfterGap(_editor, effects);
        if (isStateReplaced) OnStateReplaced(effects);
        var view = _logMember.View?.Id ?? ViewId.None;
        RedirectRequestsToLeader(view, effects);

        while (_machine.LastApplied.Position < _logMember.CommitIndex)
            ApplyCommittedEntry(_log[_machine.LastApplied.Position + 1], effects);
        _notifier.EndBatch(effects);
        Invariant.That(
            _machine.LastApplied.Position <= _log.Last.Position, _machine.LastApplied.Position, _log.Last.Position);
        _identity.AdoptCommitted(_machine.Cluster, effects);
        if (!_logMember.HasBacklog) _catchUp.ReportIfCurrent(view, effects);

        // Report lost nodes to the sessions only once an entry of the current view has been applied, because only then
        // does the state include everything that earlier views committed. An entry's term is the packed id of its view.
        if (_logMember.View is { } currentView && _machine.LastApplied.Term == currentView.Id.Packed)
            _sessions.ReportLostNodes(currentView, effects);

        foreach (var read in _requests.DequeueReadyReads(_machine.LastApplied.Position))
            _readers.HandleRead(read, effects);
        ReleaseLostHoldersIfLeading(effects);
        _operatorCommands.Report(view, effects);
        _expiringEntries.Advance(_logMember.Now, effects);
        SnapshotIfDue(effects);
    }

    /// <summary>Updates the target of pending requests if the view has changed, or a leader has come or gone.</summary>
    private void RedirectRequestsToLeader(ViewId view, Effects effects)
    {
        var hasLeader = _logMember.ActiveLeader is not null;
        var hadLeader = _requests.Leader is not null;
        if (hasLeader == hadLeader && view == _leaderViewId) return;
        _leaderViewId = view;
        _requests.SetLeader(view, _logMember.ActiveLeader, _logMember.LocalLeader, effects);
    }

    /// <summary>
    /// Releases the entries that the clients of lost nodes hold, once this node has committed an entry as the leader.
    /// </summary>
    private void ReleaseLostHoldersIfLeading(Effects effects)
    {
        if (!_mustCheckLostHolders) return;
        if (_logMember is not { LocalLeader: { HasCommittedInView: true } localLeader, View: { } view }) return;
        _mustCheckLostHolders = false;
        _holds.ReleaseLostHolders(localLeader, view, effects);
    }

    /// <summary>Writes a snapshot now if the log is too large, and schedules one if it is slow to replay.</summary>
    private void SnapshotIfDue(Effects effects)
    {
        if (_log.NeedsSnapshotNow) WriteSnapshot(effects);
        var isSnapshotCurrent = _machine.LastApplied == _log.Snapshot.At;
        if (_isSnapshotScheduled || !_log.IsSlowToReplay || isSnapshotCurrent) return;
        _isSnapshotScheduled = true;
        effects.After(ReplicatedLog.SnapshotDelay, new SnapshotDue());
    }

    private void WriteSnapshot(Effects effects)
    {
        if (_machine.LastApplied.Position <= _log.Snapshot.At.Position) return;

        // The snapshot records where entries were removed, so that watches can resume from it.
        var removals =
            _readers.PrepareForSnapshot(storesRemovalMarks: _protocolLevel >= FeatureLevel.RemovalMarks, effects);
        var (head, chunks) = _machine.CreateSnapshot();
        _log.Compact(new StateSnapshot(head with { Removals = removals }, chunks), effects);
    }

    /// <summary>Applies one committed entry to the state machine, and lets every part react to the result.</summary>
    private void ApplyCommittedEntry(LogEntry entry, Effects effects)
    {
        // If the entry has the same request id as the last one applied for its node, a faulty leader has accepted the
        // request twice. Report the leader, but apply the duplicate: it is committed, so all other members apply it.
        if (entry.Caller is { } entryCaller && entryCaller == _machine.GetLastRequest(entryCaller.Node))
            effects.ReportInconsistent(
                _logMember.Leader ?? _self,
                new CommandGiven(_leaderViewId, entryCaller.Number, entry.Command, Previous: 0));
        var result = _machine.Apply(entry, _editor);
        _notifier.ReportChanges(effects);

        // Complete the request if this incarnation (Life) of this node has submitted it.
        if (entry.Caller is { } caller && caller.Node == _self && caller.Life == _requests.Incarnation)
        {
            _requests.OnApplied(caller.Number, result, effects);
            _componentCommands.OnApplied(caller.Number, result, effects);
        }

        _holds.OnApplied(entry, result, effects);
        _sessions.DeliverNotices(_editor.Notices, effects);
        _readers.OnApplied(effects);
        _expiringEntries.OnApplied(entry.Command, _logMember.Now);
        _catchUp.OnApplied(entry);
        effects.Raise(new StateApplied(entry.At, _machine.Digest, IsFetched: false));
    }

    /// <summary>Updates every part after a snapshot has replaced the state.</summary>
    private void OnStateReplaced(Effects effects)
    {
        Invariant.That(_machine.LastApplied == _log.Snapshot.At, _machine.LastApplied, _log.Snapshot.At);

        // The snapshot may include commands of this incarnation that are still pending here.
        var lastRequest = _machine.GetLastRequest(_self);
        if (lastRequest.Life == _requests.Incarnation)
        {
            _requests.OnStateReplaced(lastRequest.Number, effects);
            _componentCommands.OnStateReplaced(lastRequest.Number, effects);
        }

        _holds.OnStateReplaced(effects);
        _sessions.EndAllAsLost("this node has fallen too far behind the others", _protocolLevel, effects);
        _readers.OnStateReplaced(_log.Snapshot.Head, effects);
        _expiringEntries.OnStateReplaced(_logMember.Now);
        StateNotifier.ReportAll(_machine, _catchUp.WasCurrent, effects, isReplaced: true);
        _catchUp.OnStateReplaced();
        effects.Raise(new StateApplied(_machine.LastApplied, _machine.Digest, IsFetched: true));
    }
}
