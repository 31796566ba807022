using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Restores this node's access to storage from which it was fenced (paper 4.4.3). By then, other nodes may run the
/// resources that used the storage here. So those must all be stopped here before access returns, or their pending
/// writes would reach the storage.
/// </summary>
/// <remarks>
/// The other nodes consider an incarnation ended once they have fenced it, so an incarnation that has lost the storage
/// never uses it again. Each device starts as Asked, and its answer makes it Open or Cut. If it is Cut, the node waits
/// until nothing uses the storage, waits for quorum, turns the device on, and restarts as a new incarnation. The node
/// checks the devices again in each view, because it may have been fenced while it was away, and periodically, because
/// a device may act late. A network, or the path of a single resource, is restored in the same way.
/// <para>
/// This folder handles the return of a fenced node. <c>Unfencing</c> restores its access to storage, and
/// <c>AwaitedRestarts</c> keeps its peers from fencing it for the restart that this takes. <c>Probation</c> delays the
/// return of a node that was fenced for bad links or a slow processor.
/// </para>
/// </remarks>
public sealed class Unfencing : IComponent, IDescribed, IInspected
{
    internal static readonly FindingKind Fenced = new(
        "storage-fenced", "is fenced by {device}: {why}", "wait until it is unfenced, or fix the device");

    internal static readonly FindingKind MayBeFenced = new(
        "storage-may-be-fenced", "may be fenced by {device}: {why}",
        "fix the device, and run: ocf fence device test {device}");

    /// <summary>
    /// The timeout of the first check. It is short, because nothing is planned for this node until the device answers.
    /// </summary>
    private static readonly TimeSpan FirstTimeout = TimeSpan.FromSeconds(5);

    /// <summary>The interval between calls to a device that is not open.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan IntervalAfterJoin = TimeSpan.FromSeconds(3);

    /// <summary>How long after its timeout a fence call is still expected to take effect.</summary>
    private static readonly TimeSpan MaxLateness = TimeSpan.FromMinutes(2);

    private static readonly TimeSpan JoinTimeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan MinNotice = TimeSpan.FromMilliseconds(200);

    private readonly NodeId _self;
    private readonly Probation _probation;

    // The state of each device that can cut this node's storage or network.
    private readonly List<Gate> _gates = [];
    private readonly AwaitedRestarts _restarts = new();

    // The fence agents that need unfencing, according to the peers.
    private readonly SortedSet<string> _agentsOfPeers = new(StringComparer.Ordinal);
    private View? _view;
    private Instant? _joinedAt;
    private ClusterConfiguration _configuration;

    // The event that will end this incarnation; null until a restart is decided.
    private LifeOver? _end;

    // What the other components were last told: the access, and how many devices are cut.
    private StorageAccess _reportedAccess = StorageAccess.Open;
    private int _reportedCuts;

    // Whether everything that used the storage here has stopped.
    private bool _isUnused;
    private bool _hasJoined;
    private bool _isQuorate;
    private bool _isJoinOverdue;
    private int _startLevel;
    private long _lastCall;

    // Once the storage is back: the deadline for the restart, and the members that have acknowledged its announcement.
    private Instant? _restartBy;
    private NodeSet _aware;

    public Unfencing(NodeId self, ClusterConfiguration configuration)
    {
        _self = self;
        _configuration = configuration;
        _probation = new Probation(self, configuration);
        Invariant.That(configuration.AllNodes.Contains(self));
        foreach (var device in configuration.Fencing)
            if (device.LeavesPower && device.Targets.Contains(self))
                _gates.Add(new Gate(device));
    }

    public static ComponentKind Kind { get; } = new("unfencing", "storage", Family: 18)
    {
        RunsOnRemoteNodes = true,
        Create = node => new Unfencing(node.Self, node.Configuration),
        Messages = [StorageRestart.Wire, AgentUnfences.Wire, RestartAwaited.Wire],
        Records = [ProbationRecord.Wire],
        Hears =
        [
            typeof(ViewInstalled), typeof(QuorumDecided), typeof(StorageUnused), typeof(Reconfigured),
            typeof(ConnectivityChanged), typeof(NodeLeaving), typeof(AdmissionChanged),
        ],
        Raises = [typeof(StorageChanged), typeof(RestartsAwaited), typeof(PeersIgnored)],
        Tells = [typeof(StorageLifeOver), typeof(UnfencingLearned)],
        KeepsForLife = (cluster, path) => cluster.Fencing.Any(device => device.LeavesPower && device.Owns(path)),
    };

    public IEnumerable<string> Warnings => this.Texts();

    IEnumerable<Finding> IInspected.Findings => _probation.Findings.Concat(
        from gate in _gates
        where gate.Access is StorageAccess.Cut or StorageAccess.Unclear
        let why = ExplainMissingAccess(gate)
        select gate.Access == StorageAccess.Cut
            ? Fenced.About(gate.Device.Id, why)
            : MayBeFenced.About(gate.Device.Id, why));

    private bool MayAct => Authority.MayManage(_isQuorate, _configuration);

    /// <summary>
    /// Whether the node may unfence itself and restart, which normally needs quorum. A node outside the quorum may
    /// still be the target of an attempt, which fails and is repeated if it finds a path open again
    /// (a-node-does-not-unfence-itself-while-it-is-being-fenced). Also, only a member can announce its restart. The
    /// wait is bounded, because the node may need the fenced network to join, or be the last of a pair. At a protocol
    /// level without announcements, it is better to restart before joining.
    /// </summary>
    private bool MayRestart =>
        _isQuorate || _isJoinOverdue || (_view?.Level ?? _startLevel) < FeatureLevel.StorageRestarts;

    private bool MayUnfence => _isUnused && MayRestart && !_probation.HoldsStorage;

    /// <summary>
    /// Whether a member has yet to acknowledge the announced restart. A member that missed it would fence this node
    /// again (a-lossy-link-does-not-lose-the-announcement-of-a-restart). Nothing runs here during the wait.
    /// </summary>
    private bool IsAnyMemberUnaware =>
        _view is { Level: >= FeatureLevel.Admission } view && !_aware.Contains(view.Nodes - _self);

    /// <summary>
    /// The time between announcing a restart and restarting. It allows for the link's retransmission after twice
    /// <c>join</c>.
    /// </summary>
    private TimeSpan Notice => new(Math.Max(MinNotice.Ticks, 4 * _configuration.Timing.Join.Ticks));

    public void Describe(StateText state)
    {
        foreach (var gate in _gates) state.Add(gate.Device.Id, gate.Access);
    }

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case Started started:
                OnStarted(started, effects);
                break;
            case ViewInstalled installed:
                OnViewInstalled(input.Now, installed.View, effects);
                break;
            case AgentUnfences unfences:
                OnAgentUnfences(unfences, effects);
                break;
            case QuorumDecided decided:
                OnQuorumDecided(decided, effects);
                break;
            // A request to fence this member has ended, and may have fenced it without a confirmation. Check again,
            // because a check in progress may hang as that request did
            // (a-member-that-a-hanging-device-has-cut-off-is-reported).
            case AdmissionChanged { IsAdmitted: true } when _hasJoined && _end is null:
                CheckAgain(effects);
                break;
            case JoinOverdue:
                OnJoinOverdue(effects);
                break;
            case Reconfigured changed:
                OnReconfigured(changed.Next, effects);
                break;
            case PowerReply reply when GateOf(reply.Id) is { } gate:
                OnReply(input.Now, gate, reply, effects);
                break;
            case AccessDue due when GateOf(due.Call) is { } gate:
                Ask(gate, MayUnfence && gate.Access == StorageAccess.Cut ? PowerAction.On : PowerAction.Check, effects);
                break;
            case StorageUnused:
                OnStorageUnused(effects);
                break;
            case StorageRestart restart when _view is not null:
                OnStorageRestart(input.From, restart, _view, effects);
                break;
            case RestartAwaited awaited when awaited.Incarnation == _view?.IncarnationOf(_self):
                _aware += input.From;
                break;
            case RestartDue when input.Now < _restartBy && IsAnyMemberUnaware:
                effects.After(Notice, new RestartDue());
                break;
            case RestartOverdue overdue:
                _restarts.OnOverdue(overdue, effects);
                break;
            case RestartDue:
                EndIncarnation(effects);
                break;
            case AccessDue or AdmissionChanged:
                // Outdated or irrelevant: the conditions above do not hold.
                break;
            case ConnectivityChanged or NodeLeaving or ProbationDue:
                // The probation handles these below.
                break;
            default:
                Invariant.UnknownEvent(input.Event);
                break;
        }

        Report(effects);
        var wasHeld = _probation.HoldsStorage;
        _probation.Step(input, _reportedAccess, effects);
        if (wasHeld && !_probation.HoldsStorage && _isUnused) AwaitQuorum(effects);
    }

    /// <summary>Returns the device's problem, or else what the unfencing is waiting for.</summary>
    private string ExplainMissingAccess(Gate gate)
    {
        if (gate.Problem != "") return gate.Problem;
        if (MayUnfence) return "it is being let in again";
        if (_probation.HoldsStorage) return "it is let in again after its probation";
        if (_isUnused) return "it is let in again when it has quorum, or has waited 30 s for that";
        return "it is let in again when all that used the storage here has stopped";
    }

    private void OnAgentUnfences(AgentUnfences unfences, Effects effects)
    {
        _agentsOfPeers.Add(unfences.Agent);
        Learn(effects);
    }

    private void OnJoinOverdue(Effects effects)
    {
        _isJoinOverdue = true;
        Unfence(effects);
    }

    private void OnStorageRestart(NodeId from, StorageRestart restart, View view, Effects effects)
    {
        _restarts.OnAnnounced(from, restart.Life, view, effects);
        if (view.Level >= FeatureLevel.Admission) effects.Send(from, new RestartAwaited(restart.Life));
    }

    private void EndIncarnation(Effects effects)
    {
        Invariant.That(_end is not null);
        effects.Raise(_end);
    }

    private void OnStarted(Started started, Effects effects)
    {
        _startLevel = started.Level;
        foreach (var gate in _gates) Ask(gate, PowerAction.Check, effects);
    }

    private void OnViewInstalled(Instant now, View view, Effects effects)
    {
        if (MayHaveJoined(view)) _joinedAt = now;
        foreach (var device in _configuration.Fencing)
            if (device.LeavesPower && _view is not null)
                _restarts.Presume(device.Targets - _self, _view, view, effects);
        _view = view;
        _restarts.OnView(view, effects);
        NotifyAgents(view, effects);
        Learn(effects);
    }

    private void OnQuorumDecided(QuorumDecided decided, Effects effects)
    {
        _isQuorate = decided.Quorate;
        CheckAgain(effects);
        if (_end is not null && _isQuorate) End(_end, effects);
        Unfence(effects);
    }

    private void OnReconfigured(ClusterConfiguration next, Effects effects)
    {
        _configuration = next;
        if (!_hasJoined) CheckAgain(effects);
        Learn(effects);
    }

    /// <summary>Tells the other nodes which fence agents this node knows to need unfencing.</summary>
    private void NotifyAgents(View view, Effects effects)
    {
        if (view.Level < FeatureLevel.UnfencingAgents) return;
        foreach (var agent in AgentScopes.ToRemember(_configuration))
            effects.Send((view.Nodes | view.Remotes) - _self, new AgentUnfences(agent));
    }

    /// <summary>
    /// Restarts this node if a peer has reported that one of its fence agents needs unfencing. Also called for each
    /// view and configuration, because the report may arrive before the view in which to announce the restart, or
    /// before the new device.
    /// </summary>
    private void Learn(Effects effects)
    {
        if (_end is not null || _view is null || _agentsOfPeers.Count == 0) return;
        var misjudged = _configuration.Fencing
            .FirstOrDefault(device => AgentScopes.IsAssumed(device) && _agentsOfPeers.Contains(device.Agent));
        if (misjudged is null) return;
        // Restart without delay: the peer will next report that it is fenced, although without a reservation it can
        // still write. This node must neither request nor begin a start based on that report
        // (an-unregistered-node-takes-nothing-over).
        TryAnnounceEnd(effects);
        _end = new UnfencingLearned(misjudged.Agent);
        effects.Raise(_end);
    }

    /// <summary>
    /// Returns the device whose last call has this id. Returns null if there is none, or once a restart is decided.
    /// </summary>
    private Gate? GateOf(long call) => _end is null ? _gates.Find(gate => gate.Call == call) : null;

    /// <summary>
    /// Checks the devices again. A fencing aimed at the previous incarnation may hit this one at any time before it
    /// joins. So only a check that begins after the join shows that its resources still have their storage, and their
    /// roles.
    /// </summary>
    private void CheckAgain(Effects effects)
    {
        var joins = MayAct && !_hasJoined;
        _hasJoined |= joins;
        foreach (var gate in _gates)
            if (gate.Access == StorageAccess.Open || (joins && gate.Access == StorageAccess.Asked))
                Ask(gate, PowerAction.Check, effects);
    }

    private void OnStorageUnused(Effects effects)
    {
        Invariant.That(_reportedAccess == StorageAccess.Cut && !_isUnused);
        _isUnused = true;
        AwaitQuorum(effects);
    }

    private void AwaitQuorum(Effects effects)
    {
        _isJoinOverdue = false;
        effects.After(JoinTimeout, new JoinOverdue());
        Unfence(effects);
    }

    private void Unfence(Effects effects)
    {
        if (!MayUnfence || _end is not null) return;
        foreach (var gate in _gates)
            if (gate is { Access: StorageAccess.Cut, Action: not PowerAction.On })
                Ask(gate, PowerAction.On, effects);
    }

    private void OnReply(Instant now, Gate gate, PowerReply reply, Effects effects)
    {
        // Only a device that is cut is ever turned on. Whatever uses the storage here is either entitled to it, or
        // belongs to an incarnation that has lost it.
        Invariant.That(gate.Action == PowerAction.Check || gate.Access == StorageAccess.Cut);
        gate.Problem = reply.Reason;
        var before = gate.Access;
        switch (gate.Action, reply.Outcome)
        {
            case (PowerAction.On, PowerOutcome.On):
                _restartBy = now + JoinTimeout;
                OnUnfenced(effects);
                return;
            case (PowerAction.Check, PowerOutcome.Off) when before == StorageAccess.Open:
                _end = new StorageLifeOver("has lost its storage");
                End(_end, effects);
                return;
            case (PowerAction.Check, PowerOutcome.Off):
                gate.Access = StorageAccess.Cut;
                break;
            case (PowerAction.Check, PowerOutcome.On) when before != StorageAccess.Cut:
                gate.Access = StorageAccess.Open;
                break;
            default:
                if (before == StorageAccess.Asked) gate.Access = StorageAccess.Unclear;
                break;
        }

        gate.IsCheckedSinceJoin = _hasJoined;
        Invariant.That(before != StorageAccess.Cut || gate.Access == StorageAccess.Cut);
        effects.After(gate.Access == StorageAccess.Open ? IntervalOf(gate, now) : Pause, new AccessDue(gate.Call));
    }

    /// <summary>
    /// Returns the interval between checks, which is short for a while after a join. A fence call that began while this
    /// node was away can take effect even after its timeout, and the node would then report resources as running that
    /// have no storage (a-node-that-is-fenced-after-it-has-rejoined-notices-that).
    /// </summary>
    private TimeSpan IntervalOf(Gate gate, Instant now) =>
        _joinedAt is { } joined && now - joined < gate.Device.Timeout + MaxLateness ? IntervalAfterJoin : Interval;

    /// <summary>
    /// Whether this node may have just joined with the next view. False if that view has only lost nodes: the devices
    /// are then busy fencing those. True after a missed view, because a node that was frozen sees the same members
    /// again.
    /// </summary>
    private bool MayHaveJoined(View next) =>
        _view is not { } last || next.Id.Epoch != last.Id.Epoch + 1 || !last.Nodes.Contains(next.Nodes);

    /// <summary>
    /// Restarts after the unfencing, or first waits for quorum if the node lost it while the device was working.
    /// </summary>
    private void OnUnfenced(Effects effects)
    {
        _end = new StorageLifeOver("has its storage back");
        if (MayRestart) End(_end, effects);
        else effects.After(JoinTimeout, new RestartDue());
    }

    /// <summary>
    /// Ends this incarnation, after announcing that if possible. The delay is safe, because the device could just as
    /// well have answered that much later.
    /// </summary>
    private void End(LifeOver end, Effects effects)
    {
        if (TryAnnounceEnd(effects)) effects.After(Notice, new RestartDue());
        else effects.Raise(end);
    }

    private bool TryAnnounceEnd(Effects effects)
    {
        if (_view is not { Level: >= FeatureLevel.StorageRestarts } view) return false;
        Invariant.That(view.Contains(_self));
        effects.Send(view.Nodes - _self, new StorageRestart(view.IncarnationOf(_self)));
        return true;
    }

    private void Ask(Gate gate, PowerAction action, Effects effects)
    {
        // Unfence only when nothing uses the storage, so that nothing here overwrites what other nodes have changed
        // since.
        Invariant.That(action == PowerAction.Check || (_isUnused && gate.Access == StorageAccess.Cut));
        var timeout = gate.Device.Timeout;
        if (gate.IsAwaited && timeout > FirstTimeout) timeout = FirstTimeout;
        _lastCall++;
        gate.Call = _lastCall;
        gate.Action = action;
        effects.Ask(new PowerCall(gate.Call, gate.Device, _self, action, timeout));
    }

    /// <summary>Raises <see cref="StorageChanged"/> if the combined access of all devices has changed.</summary>
    private void Report(Effects effects)
    {
        // The values of StorageAccess are ordered from best to worst, so this finds the worst one.
        var access = StorageAccess.Open;
        foreach (var gate in _gates)
            if (gate.Access > access)
                access = gate.Access;
        // Report Asked while any device has yet to answer. Otherwise a resource behind it would be reported as running,
        // beside its successor.
        if (_gates.Exists(static gate => gate.Access == StorageAccess.Asked)) access = StorageAccess.Asked;
        if (access == StorageAccess.Open && _gates.Exists(static gate => gate.IsAwaited)) access = StorageAccess.Asked;
        FencingDevice[] cutBy = access == StorageAccess.Cut
            ? [.. from gate in _gates where gate.Access == StorageAccess.Cut select gate.Device]
            : [];
        if (access == _reportedAccess && cutBy.Length == _reportedCuts) return;
        Invariant.That(cutBy.Length >= _reportedCuts);
        _reportedAccess = access;
        _reportedCuts = cutBy.Length;
        effects.Raise(new StorageChanged(access, cutBy));
    }

    /// <summary>The state of one fence device, and the last call to it.</summary>
    private sealed class Gate(FencingDevice device)
    {
        public FencingDevice Device { get; } = device;

        /// <summary>What the device has reported. <c>Asked</c> means that it has yet to answer.</summary>
        public StorageAccess Access { get; set; } = StorageAccess.Asked;

        /// <summary>Whether the device has answered since this incarnation first joined a quorate view.</summary>
        public bool IsCheckedSinceJoin { get; set; }

        /// <summary>Whether the answer that decides this node's access is still missing.</summary>
        public bool IsAwaited => Access == StorageAccess.Asked || (Access == StorageAccess.Open && !IsCheckedSinceJoin);

        public long Call { get; set; }

        public PowerAction Action { get; set; }

        public string Problem { get; set; } = "";
    }
}
