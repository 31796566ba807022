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
/// never uses it again. The node first asks each fence device whether it has access. The access is <c>Asked</c> until
/// the device answers, and then <c>Open</c> (not fenced) or <c>Cut</c> (fenced). It is <c>Unclear</c> if the check has
/// failed. If the access is cut, the node:
/// <list type="number">
/// <item>waits until nothing here uses the storage;</item>
/// <item>waits for quorum, at most for <c>QuorumWaitTimeout</c>;</item>
/// <item>turns the device on, which restores the access;</item>
/// <item>announces its restart, so that its peers do not fence it for disappearing;</item>
/// <item>restarts as a new incarnation, which may use the storage.</item>
/// </list>
/// The node checks the devices again in each view, because it may have been fenced while it was away, and periodically,
/// because a device may act late. A network, or the path of a single resource, is restored in the same way.
/// <para>
/// This folder handles the return of a fenced node. <c>Unfencing</c> restores its access to storage, and
/// <c>AwaitedRestarts</c> keeps its peers from fencing it for the restart that this takes. <c>Probation</c> delays the
/// return of a node that was fenced for bad links or a slow processor.
/// </para>
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class Unfencing : IComponent, IDescribed, IFindingSource
{
    internal static readonly FindingKind FencedFinding = new(
        "storage-fenced", "is fenced by {device}: {why}", "wait until it is unfenced, or fix the device");

    internal static readonly FindingKind MayBeFencedFinding = new(
        "storage-may-be-fenced", "may be fenced by {device}: {why}",
        "fix the device, and run: ocf fence device test {device}");

    private static readonly FindingKind StillUsedFinding = new(
        "storage-still-used", "stays fenced from its storage, because {resource} cannot be stopped there; {remedy}",
        "fix what keeps its agent from stopping it, or reboot that node");

    /// <summary>
    /// The timeout of the first check. It is short, because nothing is planned for this node until the device answers.
    /// </summary>
    private static readonly TimeSpan FirstCheckTimeout = TimeSpan.FromSeconds(5);

    /// <summary>The interval between calls to a device that is not known to be open.</summary>
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan CheckInterval = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan CheckIntervalAfterJoin = TimeSpan.FromSeconds(3);

    /// <summary>How long after its timeout a fence call is still expected to take effect.</summary>
    private static readonly TimeSpan MaxFenceCallLateness = TimeSpan.FromMinutes(2);

    private static readonly TimeSpan QuorumWaitTimeout = TimeSpan.FromSeconds(30);

    /// <summary>
    /// How long a restart waits for acknowledgements. The peers that have acknowledged wait for 30 s, which must also
    /// cover the restart itself.
    /// </summary>
    private static readonly TimeSpan AcknowledgementTimeout = TimeSpan.FromSeconds(20);

    private static readonly TimeSpan MinRestartDelay = TimeSpan.FromMilliseconds(200);

    private readonly NodeId _self;
    private readonly Probation _probation;

    // The state of each device that can cut this node's storage or network.
    private readonly List<DeviceState> _devices = [];
    private readonly AwaitedRestarts _awaitedRestarts = new();

    // The fence agents that need unfencing, according to the peers.
    private readonly SortedSet<string> _agentsReportedByPeers = new(StringComparer.Ordinal);
    private View? _view;

    // When the last view was installed in which this node may have joined or rejoined others; null before the first.
    private Instant? _lastPossibleJoinAt;

    private ClusterConfiguration _configuration;

    // The event that will end this incarnation; null until a restart is decided.
    private LifeOver? _restartEvent;

    // What the other components were last told: the access, and how many devices are cut.
    private StorageAccess _reportedAccess = StorageAccess.Open;
    private int _reportedCutCount;

    // Whether everything that used the storage here has stopped.
    private bool _isStorageUnused;

    // The resource whose failed stop keeps the storage in use; null if there is none.
    private string? _stuckResource;

    // Whether this incarnation has ever been in a view that may manage resources, which normally means a quorate one.
    private bool _hasJoined;
    private bool _isQuorate;

    // Whether the wait for quorum before the unfencing has timed out.
    private bool _hasQuorumWaitTimedOut;
    private int _protocolLevelAtStart;
    private long _lastCallId;

    // Once the storage is back: the deadline for the restart, and the members that have acknowledged its announcement.
    private Instant? _restartDeadline;
    private NodeSet _acknowledgedBy;

    public Unfencing(NodeId self, ClusterConfiguration configuration)
    {
        _self = self;
        _configuration = configuration;
        _probation = new Probation(self, configuration);
        Invariant.That(configuration.AllNodes.Contains(self));
        // A device that "leaves power" fences by cutting storage or network, so the node must be unfenced there.
        foreach (var device in configuration.Fencing)
            if (device.LeavesPower && device.Targets.Contains(self))
                _devices.Add(new DeviceState(device));
    }

    public static ComponentKind Kind { get; } = new("unfencing", "storage", Family: 18)
    {
        RunsOnRemoteNodes = true,
        Create = node => new Unfencing(node.Self, node.Configuration),
        Messages = [StorageRestart.Wire, AgentUnfences.Wire, RestartAwaited.Wire, RestartRelayed.Wire],
        Records = [ProbationRecord.Wire],
        Hears =
        [
            typeof(ViewInstalled), typeof(QuorumDecided), typeof(StorageUnused), typeof(Reconfigured),
            typeof(ConnectivityChanged), typeof(NodeLeaving), typeof(AdmissionChanged), typeof(StorageStillUsed),
            typeof(TimerWasLate),
        ],
        Raises = [typeof(StorageChanged), typeof(RestartsAwaited), typeof(PeersIgnored)],
        Tells = [typeof(StorageLifeOver), typeof(UnfencingLearned)],
        KeepsForLife = (cluster, path) => cluster.Fencing.Any(device => device.LeavesPower && device.Owns(path)),
    };

    public IEnumerable<string> Warnings => this.GetFindingTexts();

    IEnumerable<Finding> IFindingSource.Findings => _probation.Findings.Concat(
        from deviceState in _devices
        where deviceState.Access == StorageAccess.Cut || deviceState.HasCheckFailed
        let why = ExplainMissingAccess(deviceState)
        select deviceState.Access == StorageAccess.Cut
            ? FencedFinding.About(deviceState.Device.Id, why)
            : MayBeFencedFinding.About(deviceState.Device.Id, why))
        .Concat(_stuckResource is null ? [] : [StillUsedFinding.About(_stuckResource)]);

    private bool MayManageResources => Authority.MayManage(_isQuorate, _configuration);

    /// <summary>Whether the node may unfence itself and restart, which normally needs quorum.</summary>
    /// <remarks>
    /// <para>
    /// Quorum is needed for two reasons. First, the other nodes may still be fencing a node that is outside the quorum.
    /// If that node restored its access meanwhile, their attempt would fail and be repeated
    /// (scenario <c>a-node-does-not-unfence-itself-while-it-is-being-fenced</c>). Second, only a member can announce
    /// its restart.
    /// </para>
    /// <para>
    /// The wait for quorum is bounded, because the node may need the fenced network in order to join, or may be the
    /// last survivor of two nodes. An older protocol level has no announcements, so there the node does not wait.
    /// </para>
    /// </remarks>
    private bool MayRestart => _isQuorate || _hasQuorumWaitTimedOut || ProtocolLevel < FeatureLevel.StorageRestarts;

    private int ProtocolLevel => _view?.Level ?? _protocolLevelAtStart;

    private bool MayUnfence => _isStorageUnused && MayRestart && !_probation.DelaysUnfencing;

    /// <summary>
    /// Whether a member has yet to acknowledge the announced restart. A member that missed it would fence this node
    /// again (scenario <c>a-lossy-link-does-not-lose-the-announcement-of-a-restart</c>). Waiting is safe, because
    /// nothing runs here meanwhile.
    /// </summary>
    private bool IsAcknowledgementMissing =>
        _view is { Level: >= FeatureLevel.Admission } view && !_acknowledgedBy.Contains(view.Nodes - _self);

    /// <summary>
    /// The time between announcing a restart and restarting. The link retransmits a lost announcement after twice the
    /// <c>join</c> interval, and four intervals leave time for that.
    /// </summary>
    private TimeSpan RestartDelay => new(Math.Max(MinRestartDelay.Ticks, 4 * _configuration.Timing.Join.Ticks));

    public void Describe(StateText state)
    {
        foreach (var deviceState in _devices) state.Add(deviceState.Device.Id, deviceState.Access);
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
                OnPeerReportedUnfencingAgent(unfences, effects);
                break;
            case QuorumDecided decided:
                OnQuorumDecided(decided, effects);
                break;
            // A request to fence this member has ended, and may have fenced it without a confirmation. Check again,
            // because a check in progress may hang as that request did
            // (a-member-that-a-hanging-device-has-cut-off-is-reported).
            case AdmissionChanged { IsAdmitted: true } when _hasJoined && _restartEvent is null:
                RecheckDevices(effects);
                break;
            case JoinOverdue:
                OnQuorumWaitTimedOut(effects);
                break;
            case Reconfigured changed:
                OnReconfigured(changed.Next, effects);
                break;
            case PowerReply reply when FindDeviceByCall(reply.Id) is { } deviceState:
                OnReply(input.Now, deviceState, reply, effects);
                break;
            case AccessDue due when FindDeviceByCall(due.Call) is { } deviceState:
                CallDevice(deviceState, MayUnfence && deviceState.Access == StorageAccess.Cut
                    ? PowerAction.On
                    : PowerAction.Check, effects);
                break;
            case StorageUnused:
                OnStorageUnused(effects);
                break;
            case StorageStillUsed used:
                _stuckResource = used.Resource;
                break;
            case StorageRestart restart when _view is not null:
                OnPeerAnnouncedRestart(input.From, restart, _view, effects);
                break;
            case RestartRelayed relayed:
                OnRestartRelayed(relayed, effects);
                break;
            case RestartAwaited awaited when awaited.Incarnation == _view?.IncarnationOf(_self):
                _acknowledgedBy += input.From;
                break;
            case RestartDue when input.Now < _restartDeadline && IsAcknowledgementMissing:
                RepeatAnnouncement(effects);
                break;
            case RestartOverdue overdue:
                _awaitedRestarts.OnRestartTimedOut(overdue, effects);
                break;
            case RestartDue:
                EndIncarnation(effects);
                break;
            case AccessDue or AdmissionChanged:
                // Outdated or irrelevant: the conditions above do not hold.
                break;
            case ConnectivityChanged or NodeLeaving or TimerWasLate or ProbationDue:
                // The probation handles these below.
                break;
            default:
                Invariant.UnknownEvent(input.Event);
                break;
        }

        ReportAccess(effects);
        var wasDelayedByProbation = _probation.DelaysUnfencing;
        _probation.Step(input, _reportedAccess, ProtocolLevel, effects);
        if (wasDelayedByProbation && !_probation.DelaysUnfencing && _isStorageUnused) AwaitQuorum(effects);
    }

    /// <summary>Returns the device's problem, or else what the unfencing is waiting for.</summary>
    private string ExplainMissingAccess(DeviceState deviceState)
    {
        if (deviceState.Problem != "") return deviceState.Problem;
        if (deviceState.Access != StorageAccess.Cut) return "the check has failed";
        if (MayUnfence) return "it is being let in again";
        if (_probation.DelaysUnfencing) return "it is let in again after its probation";
        if (_isStorageUnused) return "it is let in again when it has quorum, or has waited 30 s for that";
        return "it is let in again when all that used the storage here has stopped";
    }

    private void OnPeerReportedUnfencingAgent(AgentUnfences unfences, Effects effects)
    {
        _agentsReportedByPeers.Add(unfences.Agent);
        RestartIfAgentNeedsUnfencing(effects);
    }

    private void OnQuorumWaitTimedOut(Effects effects)
    {
        _hasQuorumWaitTimedOut = true;
        UnfenceIfAllowed(effects);
    }

    private void OnPeerAnnouncedRestart(NodeId from, StorageRestart restart, View view, Effects effects)
    {
        // Life is the incarnation that the peer is about to end. RestartAwaited acknowledges the announcement.
        _awaitedRestarts.OnAnnounced(from, restart.Life, view, effects);
        if (view.Level >= FeatureLevel.Admission) effects.Send(from, new RestartAwaited(restart.Life));
    }

    private void OnRestartRelayed(RestartRelayed relayed, Effects effects)
    {
        var isAboutPeer = (_configuration.AllNodes - _self).Contains(relayed.Node);
        if (isAboutPeer && _view is { } view)
            _awaitedRestarts.OnAnnounced(relayed.Node, relayed.Incarnation, view, effects);
    }

    private void EndIncarnation(Effects effects)
    {
        Invariant.That(_restartEvent is not null);
        effects.Raise(_restartEvent);
    }

    private void OnStarted(Started started, Effects effects)
    {
        _protocolLevelAtStart = started.Level;
        foreach (var deviceState in _devices) CallDevice(deviceState, PowerAction.Check, effects);
    }

    private void OnViewInstalled(Instant now, View view, Effects effects)
    {
        if (MayHaveJoined(view)) _lastPossibleJoinAt = now;
        foreach (var device in _configuration.Fencing)
            // At an older protocol level peers cannot announce their restarts, so those are inferred from the views.
            if (device.LeavesPower && _view is not null)
                _awaitedRestarts.AssumeRestartsAnnounced(device.Targets - _self, _view, view, effects);
        _view = view;
        _awaitedRestarts.OnView(view, effects);
        _awaitedRestarts.Relay(_self, view, effects);
        SendUnfencingAgents(view, effects);
        RestartIfAgentNeedsUnfencing(effects);
    }

    private void OnQuorumDecided(QuorumDecided decided, Effects effects)
    {
        _isQuorate = decided.Quorate;
        RecheckDevices(effects);
        if (_restartEvent is not null && _isQuorate) AnnounceAndRestart(_restartEvent, effects);
        UnfenceIfAllowed(effects);
    }

    private void OnReconfigured(ClusterConfiguration next, Effects effects)
    {
        _configuration = next;
        if (!_hasJoined) RecheckDevices(effects);
        RestartIfAgentNeedsUnfencing(effects);
    }

    /// <summary>Tells the other nodes which fence agents this node knows to need unfencing.</summary>
    private void SendUnfencingAgents(View view, Effects effects)
    {
        if (view.Level < FeatureLevel.UnfencingAgents) return;
        foreach (var agent in AgentScopes.GetUnfencingAgents(_configuration))
            effects.Send((view.Nodes | view.Remotes) - _self, new AgentUnfences(agent));
    }

    /// <summary>
    /// Restarts this node if a peer has reported that one of its fence agents needs unfencing. Also called for each
    /// view and configuration, because the report may arrive before the view in which to announce the restart, or
    /// before the new device.
    /// </summary>
    private void RestartIfAgentNeedsUnfencing(Effects effects)
    {
        if (_restartEvent is not null || _view is null || _agentsReportedByPeers.Count == 0) return;
        // Look for a device that this node assumes to be a power switch, although a peer knows that it needs unfencing.
        // This node has never unfenced itself at such a device.
        var misjudgedDevice = _configuration.Fencing
            .FirstOrDefault(
                device => AgentScopes.IsAssumedPowerSwitch(device) && _agentsReportedByPeers.Contains(device.Agent));
        if (misjudgedDevice is null) return;
        // Announce the restart, but do not wait for acknowledgements, because waiting is unsafe here:
        // 1. The peer that identified the agent will soon report itself as fenced.
        // 2. That peer can still write while the disk has no SCSI reservation, which would admit only registered nodes.
        // 3. If this incarnation lived to see the report, it might start the peer's resources a second time
        //    (scenario `an-unregistered-node-takes-nothing-over`).
        TryAnnounceRestart(effects);
        _restartEvent = new UnfencingLearned(misjudgedDevice.Agent);
        effects.Raise(_restartEvent);
    }

    /// <summary>
    /// Returns the device whose last call has this id. Returns null if there is none, or once a restart is decided.
    /// </summary>
    private DeviceState? FindDeviceByCall(long callId) =>
        _restartEvent is null ? _devices.Find(deviceState => deviceState.LastCallId == callId) : null;

    /// <summary>
    /// Checks the devices again. A fencing aimed at the previous incarnation may hit this incarnation at any time
    /// before it joins. So only a check that begins after the join shows that this node's resources still have their
    /// storage, and may keep their roles.
    /// </summary>
    private void RecheckDevices(Effects effects)
    {
        var isFirstJoin = MayManageResources && !_hasJoined;
        _hasJoined |= isFirstJoin;
        foreach (var deviceState in _devices)
        {
            var isCheckFromBeforeJoinPending = isFirstJoin && deviceState.Access == StorageAccess.Asked;
            if (deviceState.Access == StorageAccess.Open || isCheckFromBeforeJoinPending)
                CallDevice(deviceState, PowerAction.Check, effects);
        }
    }

    private void OnStorageUnused(Effects effects)
    {
        Invariant.That(_reportedAccess == StorageAccess.Cut && !_isStorageUnused);
        _isStorageUnused = true;
        AwaitQuorum(effects);
    }

    /// <summary>Starts the bounded wait for quorum that precedes the unfencing.</summary>
    private void AwaitQuorum(Effects effects)
    {
        _hasQuorumWaitTimedOut = false;
        effects.After(QuorumWaitTimeout, new JoinOverdue());
        UnfenceIfAllowed(effects);
    }

    private void UnfenceIfAllowed(Effects effects)
    {
        if (!MayUnfence || _restartEvent is not null) return;
        foreach (var deviceState in _devices)
            if (deviceState is { Access: StorageAccess.Cut, LastAction: not PowerAction.On })
                CallDevice(deviceState, PowerAction.On, effects);
    }

    private void OnReply(Instant now, DeviceState deviceState, PowerReply reply, Effects effects)
    {
        // Only a device that is cut is ever turned on. So a resource here either is entitled to its storage, or belongs
        // to an incarnation that has lost the storage and will never use it again.
        Invariant.That(deviceState.LastAction == PowerAction.Check || deviceState.Access == StorageAccess.Cut);
        deviceState.Problem = reply.Reason;
        deviceState.HasCheckFailed = reply.Outcome is not (PowerOutcome.On or PowerOutcome.Off);
        var previousAccess = deviceState.Access;
        switch (deviceState.LastAction, reply.Outcome)
        {
            case (PowerAction.On, PowerOutcome.On):
                // The unfencing has succeeded.
                _restartDeadline = now + AcknowledgementTimeout;
                OnUnfenced(effects);
                return;
            case (PowerAction.Check, PowerOutcome.Off) when previousAccess == StorageAccess.Open:
                // This incarnation was fenced after it had access. The next one finds the device cut, and unfences.
                _restartEvent = new StorageLifeOver("has lost its storage");
                AnnounceAndRestart(_restartEvent, effects);
                return;
            case (PowerAction.Check, PowerOutcome.Off):
                deviceState.Access = StorageAccess.Cut;
                break;
            case (PowerAction.Check, PowerOutcome.On) when previousAccess != StorageAccess.Cut:
                deviceState.Access = StorageAccess.Open;
                break;
            default:
                // The call has failed, or a device that was cut now reports access. A cut device stays cut.
                if (previousAccess == StorageAccess.Asked) deviceState.Access = StorageAccess.Unclear;
                break;
        }

        deviceState.IsCheckedSinceJoin = _hasJoined;
        Invariant.That(previousAccess != StorageAccess.Cut || deviceState.Access == StorageAccess.Cut);
        var isKnownOpen = deviceState is { Access: StorageAccess.Open, HasCheckFailed: false };
        var nextCallDelay = isKnownOpen ? GetCheckInterval(deviceState, now) : RetryInterval;
        effects.After(nextCallDelay, new AccessDue(deviceState.LastCallId));
    }

    /// <summary>
    /// Returns the interval between checks, which is short for a while after a join. A fence call that began while this
    /// node was away can take effect even after its timeout, and the node would then report resources as running that
    /// have no storage (scenario <c>a-node-that-is-fenced-after-it-has-rejoined-notices-that</c>).
    /// </summary>
    private TimeSpan GetCheckInterval(DeviceState deviceState, Instant now) =>
        _lastPossibleJoinAt is { } joined && now - joined < deviceState.Device.Timeout + MaxFenceCallLateness
            ? CheckIntervalAfterJoin
            : CheckInterval;

    /// <summary>
    /// Whether this node may have just joined with the next view. False if that view has only lost nodes, because the
    /// devices are then busy fencing the lost nodes. True after a missed view, because a node that was frozen and
    /// rejoins sees the same members as before.
    /// </summary>
    private bool MayHaveJoined(View next) =>
        _view is not { } last || HasMissedView(last, next) || HasNewNodes(last, next);

    private static bool HasMissedView(View last, View next) => next.Id.Epoch != last.Id.Epoch + 1;

    private static bool HasNewNodes(View last, View next) => !last.Nodes.Contains(next.Nodes);

    /// <summary>
    /// Restarts after the unfencing, or first waits for quorum if the node lost it while the device was working.
    /// </summary>
    private void OnUnfenced(Effects effects)
    {
        _restartEvent = new StorageLifeOver("has its storage back");
        if (MayRestart) AnnounceAndRestart(_restartEvent, effects);
        else effects.After(QuorumWaitTimeout, new RestartDue());
    }

    /// <summary>
    /// Ends this incarnation, after announcing that if possible. The delay is safe, because the device could just as
    /// well have answered that much later.
    /// </summary>
    private void AnnounceAndRestart(LifeOver restartEvent, Effects effects)
    {
        if (TryAnnounceRestart(effects)) effects.After(RestartDelay, new RestartDue());
        else effects.Raise(restartEvent);
    }

    /// <summary>
    /// Announces the restart again to the members that have not acknowledged it. A message to a peer that is out of
    /// contact is dropped (scenario <c>a-restart-is-announced-again-to-a-member-that-was-out-of-reach</c>).
    /// </summary>
    private void RepeatAnnouncement(Effects effects)
    {
        Invariant.That(_view is not null);
        effects.Send(_view.Nodes - _self - _acknowledgedBy, new StorageRestart(_view.IncarnationOf(_self)));
        effects.After(RestartDelay, new RestartDue());
    }

    /// <summary>Announces the restart. Returns false if there is no view, or its protocol level is too old.</summary>
    private bool TryAnnounceRestart(Effects effects)
    {
        if (_view is not { Level: >= FeatureLevel.StorageRestarts } view) return false;
        Invariant.That(view.Contains(_self));
        effects.Send(view.Nodes - _self, new StorageRestart(view.IncarnationOf(_self)));
        return true;
    }

    private void CallDevice(DeviceState deviceState, PowerAction action, Effects effects)
    {
        // Unfence only when nothing uses the storage, so that nothing here overwrites what other nodes have changed
        // since.
        Invariant.That(action == PowerAction.Check || (_isStorageUnused && deviceState.Access == StorageAccess.Cut));
        var timeout = deviceState.Device.Timeout;
        if (deviceState.IsAnswerAwaited && timeout > FirstCheckTimeout) timeout = FirstCheckTimeout;
        _lastCallId++;
        deviceState.LastCallId = _lastCallId;
        deviceState.LastAction = action;
        effects.Ask(new PowerCall(deviceState.LastCallId, deviceState.Device, _self, action, timeout));
    }

    /// <summary>Raises <see cref="StorageChanged"/> if the combined access of all devices has changed.</summary>
    private void ReportAccess(Effects effects)
    {
        // The values of StorageAccess are ordered from best to worst, so this finds the worst one.
        var access = StorageAccess.Open;
        foreach (var deviceState in _devices)
            if (deviceState.Access > access)
                access = deviceState.Access;
        // Report Asked while any device has yet to answer, even if another is cut. The silent device may have fenced a
        // resource here, which would otherwise be reported as running beside its replacement on another node.
        if (_devices.Exists(static deviceState => deviceState.Access == StorageAccess.Asked))
            access = StorageAccess.Asked;
        // An open device does not count until it has answered again after the join (see RecheckDevices).
        if (access == StorageAccess.Open && _devices.Exists(static deviceState => deviceState.IsAnswerAwaited))
            access = StorageAccess.Asked;
        FencingDevice[] cutBy = access == StorageAccess.Cut
            ? [.. from deviceState in _devices where deviceState.Access == StorageAccess.Cut select deviceState.Device]
            : [];
        if (access == _reportedAccess && cutBy.Length == _reportedCutCount) return;
        // A device that is cut stays cut for the rest of this incarnation.
        Invariant.That(cutBy.Length >= _reportedCutCount);
        _reportedAccess = access;
        _reportedCutCount = cutBy.Length;
        effects.Raise(new StorageChanged(access, cutBy));
    }

    /// <summary>The state of one fence device, and the last call to it.</summary>
    private sealed class DeviceState(FencingDevice device)
    {
        public FencingDevice Device { get; } = device;

        /// <summary>What the device has reported. <c>Asked</c> means that it has yet to answer.</summary>
        public StorageAccess Access { get; set; } = StorageAccess.Asked;

        /// <summary>Whether the device has answered since this incarnation first joined a quorate view.</summary>
        public bool IsCheckedSinceJoin { get; set; }

        /// <summary>Whether the answer that decides this node's access is still missing.</summary>
        public bool IsAnswerAwaited =>
            Access == StorageAccess.Asked || (Access == StorageAccess.Open && !IsCheckedSinceJoin);

        /// <summary>
        /// Whether the last reply did not show the access. An open access stays open then, so that a broken device
        /// stops no resource, but the node warns (scenario <c>a-failing-storage-check-is-reported</c>).
        /// </summary>
        public bool HasCheckFailed { get; set; }

        public long LastCallId { get; set; }

        public PowerAction LastAction { get; set; }

        /// <summary>The reason in the device's last reply; empty if there was none.</summary>
        public string Problem { get; set; } = "";
    }
}
