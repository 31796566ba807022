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
/// This folder connects the replicated state to a node's clients and components; its subfolders have the log and the
/// state machine. <c>RequestsUnderWay</c> sends commands to the leader, <c>StateReaders</c> serves reads and watches,
/// and <c>StateHolds</c> tracks held entries. <c>StateNotifier</c> notifies other components, and <c>CatchUp</c>
/// decides when this copy is current. <c>LocalState</c> keeps the entries that are not replicated.
/// </para>
/// </remarks>
public sealed class ReplicatedState : IComponent, IDescribed, IInspected, IBacklog
{
    /// <summary>The status key for the name of the log's leader. Its value is empty while there is none.</summary>
    internal const string LeaderKey = "leader";

    internal static readonly Gauge RevisionGauge = new("state", "revision");
    internal static readonly Gauge EntriesGauge = new("state", "entries");

    private readonly NodeId _self;
    private readonly ComponentContext _node;
    private readonly ReplicatedLog _log = new();
    private readonly IdentityKeeper _identity = new();
    private readonly StateMachine _machine;
    private readonly Authority _authority;
    private readonly LogMember _member;
    private readonly RequestsUnderWay _requests;
    private readonly Tenure _tenure;
    private readonly StateHolds _holds;
    private readonly StateReaders _readers;
    private readonly ExpiringEntries _expiring;
    private readonly ComponentCommands _components;
    private readonly LocalSessions _sessions;
    private readonly StateEditor _editor;
    private readonly DecisionEntries _decisions;
    private readonly LocalState _local;
    private readonly CatchUp _catchUp;
    private readonly LogScreen _screen;
    private readonly StateNotifier _notifier;

    // The view in which _requests was last pointed at a leader.
    private ViewId _followedIn;

    // The highest protocol level seen. No later view of this node has a lower one.
    private int _level;

    // Set when entries may be held by the clients of lost nodes. The leader then releases those that it can.
    private bool _mayHoldForLost;

    // Quorum is not decided yet, because a witness has still to answer.
    private bool _awaitsWitness;
    private bool _awaitsSnapshot;

    public ReplicatedState(NodeId self, ClusterConfiguration configuration, IReadOnlyList<StateProcedure> procedures)
    {
        _self = self;
        _node = new ComponentContext(self, configuration);
        _machine = new StateMachine(procedures);
        _editor = new StateEditor(_machine, _node);
        _authority = new Authority(configuration);
        _member = new LogMember(self, configuration, _log, _machine, _identity, _authority);
        _requests = new RequestsUnderWay(self, _machine);
        _sessions = new LocalSessions(self, _requests);
        _tenure = new Tenure(_node);
        _holds = new StateHolds(self, _machine, _requests, _tenure, _authority);
        _readers = new StateReaders(_node, _machine);
        _expiring = new ExpiringEntries(_machine, _requests);
        _components = new ComponentCommands(_machine, _requests);
        _decisions = new DecisionEntries(_log, _machine);
        _local = new LocalState(_node);
        _screen = new LogScreen(self, _member, _log, _machine, _requests);
        _notifier = new StateNotifier(_machine);
        _catchUp = new CatchUp(self, _log, _machine, _requests);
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
            typeof(ViewInstalled), .. Tenure.Events, typeof(LeaveBegun), typeof(CallEnded),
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
    public int Programs => _readers.Watches + _holds.Count + _sessions.Count + _local.Watches;

    public IEnumerable<StatusValue> Status =>
    [
        new(LeaderKey, Text: _member.Leader is { } leader ? _node.Configuration.NameOf(leader) : ""),
        RevisionGauge.Of((long)_machine.At.Position),
        EntriesGauge.Of(_machine.Count),
        .. new StateUsage(_machine, _level).Status,
        .. _machine.Procedures.SelectMany(each => each.StatusOf(_editor)),
        new("cluster", Text: _identity.Cluster is { } cluster ? ClusterIdentity.TextOf(cluster.Id) : ""),
    ];

    public IEnumerable<string> Warnings => this.Texts();

    IEnumerable<Finding> IInspected.Findings => _member.Findings.Concat(new StateUsage(_machine, _level).Findings)
        .Concat(_machine.Procedures.SelectMany(each => each.FindingsOf(_editor)));

    public bool IsCongested => _requests.IsCongested;

    /// <summary>The keys that clients on those nodes hold, such as those of elections.</summary>
    internal IEnumerable<string> HeldOn(NodeSet nodes) =>
        from each in _machine.Select(key: "", isPrefix: true)
        where each.Holder is { } holder && nodes.Contains(holder.Node)
        select each.Key;

    /// <summary>The log of this node, for a backup.</summary>
    internal (StateSnapshot Snapshot, IReadOnlyList<LogEntry> Entries) Log => (_log.Snapshot, _log.Entries);

    /// <summary>The most client sessions that the state keeps; zero if the protocol level has none.</summary>
    private int MaxSessions => _level < FeatureLevel.ClientSessions ? 0 : _node.Configuration.Properties.ClientSessions;

    public bool IsStale(Alarm alarm) => alarm switch
    {
        PatienceOver(var number) => !_requests.IsUnderWay(number),
        SessionDue due => _sessions.IsStale(due),
        ExpiryDue due => _expiring.IsStale(due),
        _ => false,
    };

    private bool AcceptsSessions => _member.View is not null || _awaitsWitness;

    public void Step(in Input input, Effects effects)
    {
        if (_local.TryHandle(input.Event, effects)) return;
        var from = input.From;
        if (input.Event is Message received && !_screen.Admits(from, received, effects)) return;
        _member.Now = input.Now;
        if (_member.Leading is { } leader) leader.Now = input.Now;
        _holds.OnTenure(_tenure.Handle(input), effects);
        switch (input.Event)
        {
            case EntriesGiven given:
                _member.OnEntriesGiven(from, given, effects);
                break;
            case EntriesKept kept when kept.View == _member.View?.Id:
                _member.Leading?.OnKept(from, kept, effects);
                break;
            case CommitAdvanced advanced:
                _member.OnCommitAdvanced(advanced);
                break;
            case ReplicationDue due when due.View == _member.View?.Id:
                _member.Leading?.OnDue(due, effects);
                break;
            case CommandGiven forwarded when forwarded.View == _member.View?.Id:
                OnForwardedCommand(from, forwarded, _member.View, effects);
                break;
            case NewestWanted wanted when wanted.View == _member.View?.Id:
                _member.Leading?.OnNewestWanted(from, wanted.Number, effects);
                break;
            case NewestIs newest when newest.View == _member.View?.Id:
                _requests.OnNewestIs(newest, effects);
                break;
            case PieceWanted wanted when wanted.View == _member.View?.Id:
                _member.Leading?.OnChunkWanted(from, wanted, effects);
                break;
            case SnapshotOffered or PieceGiven:
                OnSnapshotMessage(from, (Message)input.Event, effects);
                break;
            case LogReport report:
                _member.OnReport(from, report, effects);
                break;
            case LogLed led:
                _member.OnLed(led, effects);
                break;
            case ExpiryDue due:
                _expiring.OnDue(due);
                break;
            case ReportDue due:
                _member.OnReportDue(due, effects);
                break;
            case ClientRequest or CallEnded or PatienceOver or ProgramCommand or StateQueried:
            case SessionRequest or SessionWithdrawal or SessionDue or SessionUndo:
                OnClient(input.Event, effects);
                break;
            default:
                OnNode(input.Event, effects);
                break;
        }

        Advance(effects);
    }

    public void Describe(StateText state)
    {
        state.Add("leader", _member.Leader);
        state.Add("log", $"up to {_log.Last}, snapshot at {_log.Snapshot.At}");
        state.Add("applied", _machine.At.ToString());
        state.Add("entries", _machine.Count);
        state.Add("may lack something", _member.IsBehind);
        state.Add("requests under way", _requests.Count);
        state.Add("programs that watch or hold", Programs);
    }

    private void OnForwardedCommand(NodeId from, CommandGiven forwarded, View view, Effects effects)
    {
        var caller = new ProgramCall(from, view.IncarnationOf(from), forwarded.Number);
        _member.Leading?.Propose(caller, forwarded.Previous, forwarded.Command, effects);
    }

    private void OnSnapshotMessage(NodeId from, Message message, Effects effects)
    {
        var isStateReplaced = _member.OnSnapshot(from, message, effects);
        if (isStateReplaced) OnReplaced(effects);
    }

    private void OnNode(Event @event, Effects effects)
    {
        _authority.Handle(@event);
        switch (@event)
        {
            case Started started:
                _requests.Incarnation = started.Incarnation;
                _level = started.Level;
                _identity.Restore(_member.Now, started);
                _member.Restore(started, effects);
                _readers.Restore(_log.Snapshot.Head);
                _expiring.OnReplaced(_member.Now);
                StateNotifier.ReportAll(_machine, isCurrent: false, effects);
                break;
            case ViewInstalled installed:
                _member.OnViewInstalled(installed.View, effects);
                break;
            case QuorumDecided decided:
                _catchUp.OnQuorumDecided(decided);
                _level = Math.Max(_level, decided.View.Level);
                _member.OnQuorumDecided(decided, effects);
                _awaitsWitness = decided.IsPending;
                if (!AcceptsSessions) _sessions.Lose("this node has lost quorum", _level, effects);
                _mayHoldForLost = true;
                break;
            case NodesKnownOff off:
                _member.OnKnownOff(effects);
                _sessions.OnKnownOff(off.Nodes, effects);
                _mayHoldForLost = true;
                break;
            case ElectorateEstablished established:
                _member.OnEstablished(established, effects);
                break;
            case TakeoverBegun:
                _member.AcceptLoss(effects);
                break;
            case PeerLeasesExpired:
                _mayHoldForLost = true;
                break;
            case LeaveBegun:
                _authority.IsLeaving = true;
                _holds.Leave(effects);
                _sessions.Lose("this node leaves the cluster", _level, effects);
                break;
            case ComponentCommand asked:
                _components.Submit(asked, effects);
                break;
            case Reconfigured or VotesChanged:
                if (@event is Reconfigured changed) _node.Configuration = changed.Next;
                _member.OnChanged(@event);
                _mayHoldForLost |= @event is Reconfigured;
                break;
            case WatchesDue:
                _readers.ResyncWatches(effects);
                break;
            case SnapshotDue:
                _awaitsSnapshot = false;
                if (_log.IsLong) TakeSnapshot(effects);
                break;
            case DecisionsWanted wanted:
                _decisions.OnWanted(wanted);
                break;
        }
    }

    private void OnClient(Event @event, Effects effects)
    {
        Invariant.That(_requests.Incarnation > 0, _requests.Incarnation);
        switch (@event)
        {
            case OpenClientSession open:
                effects.Answer(open.Call, new ClientSessionOpened(MaxSessions > 0 ? _machine.At.Position : null));
                break;
            case ChangeState change:
                _requests.Change(new(change.ToCommand(), change.Call, change.Patience), MaxSessions, effects);
                break;
            case ChangeStateFor { Objection: { } why } change:
                effects.Answer(change.Call, new ProgramRefused(RefusalReason.Invalid, why));
                break;
            case ChangeStateFor change:
                var expiring = new ProgramCommand(change.ToCommand(), change.Call, change.Patience);
                Change(expiring with { Level = FeatureLevel.TimesToLive }, effects);
                break;
            case ProgramCommand command:
                Change(command, effects);
                break;
            case StateQueried(var call, var query):
                // A query runs as a linearizable read, whose answer the query produces.
                var queryRead = new ReadState(Key: "", IsPrefix: false, IsNewest: true, IsWatch: false, After: 0)
                {
                    Call = call, Query = query,
                };
                _requests.Read(queryRead, effects);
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
            case ReadState read when !read.IsNewest && read.After <= _machine.At.Position:
                _readers.Answer(read, effects);
                break;
            case ReadState read:
                _requests.Read(read, effects);
                break;
            case PatienceOver over:
                _requests.OnTimeout(over.Number, effects);
                break;
            case CallEnded ended:
                _requests.End(ended.Call);
                _holds.End(ended.Call, effects);
                _readers.End(ended.Call);
                _sessions.End(ended, _level, effects);
                break;
        }
    }

    /// <summary>Submits a command, or refuses it if the cluster's protocol level is too low for it.</summary>
    private void Change(ProgramCommand command, Effects effects)
    {
        if (_level >= command.Level)
        {
            _requests.Change(command, MaxSessions, effects);
            return;
        }

        if (command.Call is not { } call) return;

        // A node without quorum may not know the level of the cluster yet.
        if (_member.View is null)
        {
            effects.Answer(call, new StateChanged(new StateResult(StateOutcome.Unavailable, Revision: 0)));
            return;
        }

        var reason = $"that needs protocol level {command.Level}, and the cluster runs at {_level}; upgrade all nodes";
        effects.Answer(call, new ProgramRefused(RefusalReason.Invalid, reason));
    }

    /// <summary>
    /// Runs after each event. Follows a change of leader, applies newly committed entries, answers waiting reads,
    /// releases the holds of lost nodes, and takes or schedules a snapshot.
    /// </summary>
    private void Advance(Effects effects)
    {
        var isStateReplaced = _member.TrySkipRevisions(_editor, effects);
        if (isStateReplaced) OnReplaced(effects);
        var view = _member.View?.Id ?? ViewId.None;
        var hasLeader = _member.ActiveLeader is not null;
        var hadLeader = _requests.Leader is not null;
        if (hasLeader != hadLeader || view != _followedIn)
        {
            _followedIn = view;
            _requests.Follow(view, _member.ActiveLeader, _member.Leading, effects);
        }

        while (_machine.At.Position < _member.CommitIndex) Apply(_log[_machine.At.Position + 1], effects);
        _notifier.EndBatch(effects);
        Invariant.That(_machine.At.Position <= _log.Last.Position, _machine.At.Position, _log.Last.Position);
        _identity.Keep(_machine.Cluster, effects);
        if (!_member.HasBacklog) _catchUp.Report(view, effects);

        // Report lost nodes to the sessions only once an entry of the current view has been applied.
        if (_member.View is { } current && _machine.At.Term == current.Id.Packed)
            _sessions.CheckForLost(current, effects);

        foreach (var read in _requests.TakeReads(_machine.At.Position)) _readers.Answer(read, effects);
        if (_mayHoldForLost && _member is { Leading: { IsOpen: true } leading, View: { } led })
        {
            _mayHoldForLost = false;
            _holds.EndLost(leading, led, effects);
        }

        _decisions.Report(view, effects);
        _expiring.Advance(_member.Now, effects);
        if (_log.IsOutgrown) TakeSnapshot(effects);
        if (_awaitsSnapshot || !_log.IsLong || _machine.At == _log.Snapshot.At) return;
        _awaitsSnapshot = true;
        effects.After(ReplicatedLog.SnapshotDelay, new SnapshotDue());
    }

    private void TakeSnapshot(Effects effects)
    {
        if (_machine.At.Position <= _log.Snapshot.At.Position) return;
        var removals = _readers.BeforeSnapshot(keepsRemovals: _level >= FeatureLevel.RemovalMarks, effects);
        var (head, chunks) = _machine.Snapshot();
        _log.Fold(new StateSnapshot(head with { Removals = removals }, chunks), effects);
    }

    /// <summary>Applies one committed entry to the state machine, and lets every part react to the result.</summary>
    private void Apply(LogEntry entry, Effects effects)
    {
        // A faulty leader has accepted a request twice. The duplicate is committed, so every member applies it twice.
        if (entry.Caller is { } again && again == _machine.LastOf(again.Node))
            effects.Dispute(
                _member.Leader ?? _self, new CommandGiven(_followedIn, again.Number, entry.Command, Previous: 0));
        var result = _machine.Apply(entry, _editor);
        _notifier.ReportChanges(effects);
        if (entry.Caller is { } caller && caller.Node == _self && caller.Life == _requests.Incarnation)
        {
            _requests.OnApplied(caller.Number, result, effects);
            _components.OnApplied(caller.Number, result, effects);
        }

        _holds.OnApplied(entry, result, effects);
        _sessions.Send(_editor.Notices, effects);
        _readers.OnApplied(effects);
        _expiring.OnApplied(entry.Command, _member.Now);
        _catchUp.OnApplied(entry);
        effects.Raise(new StateApplied(entry.At, _machine.Digest, IsFetched: false));
    }

    /// <summary>Updates every part after a snapshot has replaced the state.</summary>
    private void OnReplaced(Effects effects)
    {
        Invariant.That(_machine.At == _log.Snapshot.At, _machine.At, _log.Snapshot.At);
        var last = _machine.LastOf(_self);
        if (last.Life == _requests.Incarnation)
        {
            _requests.OnReplaced(last.Number, effects);
            _components.OnReplaced(last.Number, effects);
        }

        _holds.OnReplaced(effects);
        _sessions.Lose("this node has fallen too far behind the others", _level, effects);
        _readers.OnReplaced(_log.Snapshot.Head, effects);
        _expiring.OnReplaced(_member.Now);
        StateNotifier.ReportAll(_machine, _catchUp.WasCurrent, effects, isReplaced: true);
        _catchUp.OnReplaced();
        effects.Raise(new StateApplied(_machine.At, _machine.Digest, IsFetched: true));
    }
}
