using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Self-fencing by lease (paper 4.4.3), for nodes without a power switch. In each period the node asks its view for a
/// lease. It feeds its watchdog only when a "write quorum" has granted the lease: a set of members that overlaps every
/// later quorum. A node grants a lease only to a member of its own view. So once all members of a newer view have
/// installed that view, a node outside gets no more leases, and is reset after a known time. If the nodes share a disk,
/// a node without a lease keeps running as long as it can read the disk and finds no poison pill there.
/// </summary>
/// <remarks>
/// The watchdog is fed only in response to replies, never by a timer, and it is running before the first request is
/// sent. So if a reply is too late, the node has already been reset, regardless of its own clock.
/// <para>
/// Each period has these steps:
/// <list type="number">
/// <item><c>StartLeaseRequest</c> sends a numbered <c>LeaseAsked</c> to the view.</item>
/// <item>The members answer with <c>LeaseGranted</c>.</item>
/// <item>Once a write quorum has answered, the node feeds the watchdog once.</item>
/// <item>When the device confirms that feed, the node holds the lease, which lets resources start.</item>
/// </list>
/// A watchdog is "inherited" if an earlier incarnation armed it in this boot. A "spare lease" is one more grant, kept
/// in reserve for feeding the watchdog while a new view waits for the vote of a witness.
/// </para>
/// <para>
/// This folder lets a node fence itself with a watchdog. <c>SelfFencing</c> obtains the leases, <c>OwnWatchdog</c>
/// controls the device, <c>ArmingDelay</c> keeps a slow node from arming it, and <c>SharedPoisonPill</c> reads the
/// node's slot on a shared disk. On the other nodes, <c>AbsenceTracker</c> measures how long a lost node has had no
/// lease. <c>WatchdogTimes</c> has the timing for both sides.
/// </para>
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class SelfFencing : IComponent, IDescribed, IFindingSource
{
    /// <summary>How often in one period a lease request is repeated, until enough nodes have granted it.</summary>
    private const int RequestsPerPeriod = 16;

    /// <summary>The command <c>ocf fence disarm</c> waits until every member reports this finding.</summary>
    internal static readonly FindingKind DisarmedFinding = new(
        "fencing-disarmed", "has fencing disarmed, so no resource is monitored or recovered; {remedy}",
        "after the work run: ocf fence arm");

    private static readonly FindingKind StillArmedFinding = new(
        "watchdog-still-armed", "has not finished disarming fencing, so its watchdog may still reset it: {why}",
        "do not work on the network until this warning has gone");

    private static readonly FindingKind WatchdogUnusableFinding = new(
        "watchdog-unusable", "starts no resources, because its watchdog cannot be used: {why}",
        "fix the watchdog, or load its driver");

    private static readonly FindingKind PillUnreadableFinding = new(
        "poison-pill-unreadable", "cannot read {device}, and is reset if it loses the others: {why}",
        "fix the disk, or the path of that node to it");

    private static readonly FindingKind NotRegisteredFinding = new(
        "poison-pill-not-registered", "gets no resources until it can read {device}, because no node could fence it",
        "fix the disk, or the path of that node to it");

    private static readonly FindingKind ResetPendingFinding = new(
        "reset-pending", "is being fenced, so its watchdog is about to reset it", "wait until it has rebooted");

    private readonly NodeId _self;

    // The configured watchdog (null if this node has none), and the object that drives the device.
    private readonly FencingDevice? _watchdogConfiguration;
    private readonly OwnWatchdog _ownWatchdog;
    private readonly SpareLease _spareLease;
    private readonly ArmingDelay _armingDelay = new();

    // Reads this node's slot on the shared disk; null if the watchdog has no poison pill.
    private readonly SharedPoisonPill? _pillReader;
    private ClusterConfiguration _configuration;
    private QuorumDecided? _quorumDecision;

    // The configured votes and their hash. The grants are counted by these votes if _viewQuorum is null.
    private (ulong Hash, Votes Tally) _votes;

    // The quorum rules of the current view; null if only the plain majority or 'two-node' applies.
    private ViewQuorum? _viewQuorum;
    private SelfFencingChanged? _lastReadiness;
    private ulong _incarnation;

    // The current lease request: its number, the nodes that have granted it, whether it has led to a feed, and whether
    // the device was open when it was sent.
    private ulong _requestNumber;
    private NodeSet _grantors;
    private bool _isFedForRequest;
    private bool _wasOpenAtRequest;

    // Whether this node has begun to request leases: since its first quorum, or since startup if a watchdog with a
    // poison pill still runs.
    private bool _isRequestingLeases;
    private bool _holdsLease;
    private bool _hasLeftCluster;

    // The id of the last call to the poison-pill disk.
    private long _lastPillCallId;

    public SelfFencing(NodeId self, ClusterConfiguration configuration)
    {
        _self = self;
        _configuration = configuration;
        _votes = GetVotesWithHash(configuration);
        _watchdogConfiguration = configuration.FindWatchdog(self);
        _ownWatchdog = new OwnWatchdog(self, _watchdogConfiguration);
        _spareLease = new SpareLease(self);
        if (_watchdogConfiguration is { IsPoisonPill: true })
            _pillReader = new SharedPoisonPill(self, _watchdogConfiguration);
    }

    public static ComponentKind Kind { get; } = new("self-fencing", "watchdog", Family: 15)
    {
        RunsOnRemoteNodes = true,
        Create = node => new SelfFencing(node.Self, node.Configuration),
        Messages = [LeaseAsked.Wire, LeaseGranted.Wire, ResetYourself.Wire],
        Records = [WatchedBoot.Wire, ArmedBoot.Wire, SlowBoot.Wire],
        Hears =
        [
            typeof(QuorumDecided), typeof(Departing), typeof(DeclaredOff), typeof(Reconfigured),
            typeof(ConnectivityChanged),
        ],
        Raises = [typeof(LeaseChanged), typeof(WatchdogOpened), typeof(SelfFencingChanged)],
        Tells = [typeof(IncarnationRefused)],

        // KeepsForLife returns whether a change of the setting at this path needs a restart of the node. With a
        // watchdog, those are its own settings, the fencing topology (which determines a node's watchdog), disarming,
        // and the votes. The votes need a restart only while a node of an earlier release is present.
        KeepsForLife = (cluster, path) => cluster.Fencing.Any(device => device.IsWatchdog
            && (device.Owns(path) || path.Split('.')
                is ["fencing-topology", ..] or ["nodes", .., "votes"] or ["properties", "fencing-disarmed"])),
    };

    public IEnumerable<string> Warnings => this.GetFindingTexts();

    IEnumerable<Finding> IFindingSource.Findings
    {
        get
        {
            if (_ownWatchdog.IsResetting) yield return ResetPendingFinding.Of();
            if (_configuration.Properties.IsFencingDisarmed)
                yield return _ownWatchdog.WhyNotStopped is { } why ? StillArmedFinding.Of(why) : DisarmedFinding.Of();
            else if (IsArmingDelayed) yield return ArmingDelay.DelayedFinding.Of();
            else if (_ownWatchdog.Problem != "") yield return WatchdogUnusableFinding.Of(_ownWatchdog.Problem);
            if (_pillReader is null || _watchdogConfiguration is null) yield break;
            var problem = _pillReader.Problem;
            if (problem == "") yield break;
            var device = _watchdogConfiguration.Id;
            yield return PillUnreadableFinding.About(device, problem);
            if (LacksPillRegistration) yield return NotRegisteredFinding.About(device);
        }
    }

    /// <summary>A request to reset this node opens the watchdog despite the delay.</summary>
    private bool IsArmingDelayed => _armingDelay.IsInForce && !_ownWatchdog.HasTriedToOpen;

    /// <summary>Whether only a poison pill can fence this node, and the node has not registered on that disk.</summary>
    private bool LacksPillRegistration => _pillReader is { IsRegistered: false }
        && _configuration.LevelsOf(_self).All(level => level.Devices.Any(each => each.IsWatchdog || each.IsKdump));

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case LeaseAsked asked when IsFromCurrentView(input.From, asked.View):
                effects.Send(input.From, new LeaseGranted(asked.View, asked.Number));
                break;
            case QuorumDecided decided:
                OnQuorumDecided(decided.WithRemotes(), effects);
                break;
            case Reconfigured changed:
                _configuration = changed.Next;
                break;
            case Started started:
                OnStarted(started, effects);
                break;
            case ConnectivityChanged { Connectivity: var connectivity }:
                _armingDelay.IsProcessorSlow = connectivity.Said[_self.Index].HasSlowProcessor;
                break;
            case ArmingDue:
                _armingDelay.OnWindowPassed();
                break;
            case Departing departing when !_hasLeftCluster:
                OnDeparting(departing, effects);
                break;
            case DisarmDue when !_hasLeftCluster:
                _ownWatchdog.KeepStopped(effects);
                break;
            case PowerReply reply when _ownWatchdog.IsKeptStopped:
                _ownWatchdog.OnStopped(reply);
                break;
            // All remaining events concern only a node that has a watchdog.
            case Event when _watchdogConfiguration is null:
                break;
            case Event when _hasLeftCluster:
                // Do not feed the watchdog again: that would rearm it, and reset a machine that has left.
                break;
            case LeaseGranted granted when !IsFromCurrentView(input.From, granted.View):
                break;
            case LeaseGranted granted when granted.Number == _requestNumber:
                OnGranted(input.From, effects);
                break;
            case LeaseGranted granted when _spareLease.MatchesRequest(granted):
                if (_viewQuorum is not null) _spareLease.OnGranted(input.From, _viewQuorum);
                break;
            case SpareLeaseDue due when _spareLease.IsGrantedForTimer(due) && _quorumDecision is { IsPending: true }:
                UseSpareLease(effects);
                break;
            case LeaseDue when !_isRequestingLeases:
                RegisterOnPillDisk(effects);
                break;
            case LeaseDue due
                when due.Number == _requestNumber && (_quorumDecision?.Quorate == true || _pillReader is not null):
                RenewLease(effects);
                break;
            case LeaseRepeatDue due when due.Number == _requestNumber && !_isFedForRequest:
                SendRequest(effects);
                break;
            case PowerReply reply when _ownWatchdog.IsAwaitedReply(reply):
                OnWatchdogReply(input.Now, reply, effects);
                break;
            case PowerReply reply when !_isRequestingLeases && _pillReader?.IsForLaterIncarnation(reply) == true:
                effects.Raise(new IncarnationRefused("finds a spent poison pill above its incarnation", reply.Life));
                break;
            case PowerReply reply:
                OnPillReply(reply, effects);
                break;
            case ResetYourself reset when reset.View == _quorumDecision?.View.Id && reset.Life == _incarnation:
            case DeclaredOff or ResetOverdue:
                _ownWatchdog.Reset(effects);
                break;
            case Departing or DisarmDue or LeaseDue or LeaseRepeatDue or SpareLeaseDue:
                // Outdated or irrelevant: the conditions above do not hold.
                break;
            default:
                Invariant.UnknownEvent(input.Event);
                break;
        }

        if (_watchdogConfiguration is not null) ReportReadiness(effects);

        // A lease lets resources start, so it must never be held without an armed watchdog.
        Invariant.That(!_holdsLease || _isRequestingLeases);
    }

    /// <summary>
    /// Whether a member of the current view has sent a message in that view. The id alone does not prove that, because
    /// a node that starts on an empty disk may reuse the id of a view that the sender is still in
    /// (scenario <c>a-late-lease-for-a-replaced-disk-blames-no-peer</c>).
    /// </summary>
    private bool IsFromCurrentView(NodeId sender, ViewId viewId) =>
        _quorumDecision?.View is { } view && view.Id == viewId && view.Contains(sender);

    private void RenewLease(Effects effects)
    {
        // If the last request got no lease, the lease is at risk, and no new action should start.
        if (!_isFedForRequest) SetLeaseHeld(isHeld: false, effects);
        StartLeaseRequest(effects);
    }

    public void Describe(StateText state)
    {
        if (_watchdogConfiguration is null) return;
        state.Add("holds a lease", _holdsLease);
        state.Add("granted by", _grantors);
    }

    private void OnDeparting(Departing departing, Effects effects)
    {
        _hasLeftCluster = true;
        // A node without a configured watchdog may detach even if no majority knows of the detach. The other nodes may
        // then still rely on a watchdog that an earlier incarnation armed, so that watchdog must keep running.
        var mustWatchdogKeepRunning = departing.KeepsWatchdog || (departing.Detaches && _watchdogConfiguration is null);
        if (!mustWatchdogKeepRunning) _ownWatchdog.Stop(effects);
    }

    private void OnWatchdogReply(Instant now, PowerReply reply, Effects effects)
    {
        // OnReply returns whether the device has confirmed a feed.
        var isFed = _ownWatchdog.OnReply(now, reply, _quorumDecision?.View.Level ?? 0, effects);
        // The lease is held only if the feed succeeded, was earned by the current request, and that request was sent
        // while the watchdog was already running.
        SetLeaseHeld(isFed && _isFedForRequest && _wasOpenAtRequest, effects);
        RequestSpareLease(effects);
    }

    /// <summary>
    /// Handles a read of the poison-pill slot: feeds the watchdog if no pill applies, and resets the node if one does.
    /// </summary>
    private void OnPillReply(PowerReply reply, Effects effects)
    {
        if (_pillReader is null) return;

        // The verdict is null if the read decides nothing. Before the first lease request, a read only registers this
        // incarnation, and must neither feed nor reset.
        var verdict = _pillReader.OnReply(reply);
        if (verdict is not { } mayKeepRunning || !_isRequestingLeases) return;
        if (mayKeepRunning) FeedOncePerRequest(effects);
        else _ownWatchdog.ResetOrLetExpire(effects);
        // This read has shown that the disk is the one which an earlier incarnation used. Read again at once, because
        // the next read registers this incarnation there.
        if (_pillReader.HasJustRecognisedDisk) ReadPillSlot(_pillReader, effects);
    }

    private void ReadPillSlot(SharedPoisonPill pill, Effects effects)
    {
        _lastPillCallId++;
        pill.ReadSlot(_lastPillCallId, effects);
    }

    private void ReportReadiness(Effects effects)
    {
        var isReady = _ownWatchdog.IsArmed && !LacksPillRegistration;
        var obstacle = "";
        if (IsArmingDelayed) obstacle = "its processor is too slow for its watchdog";
        else if (!_ownWatchdog.IsArmed && _ownWatchdog.Problem != "") obstacle = "its watchdog cannot be used";
        else if (LacksPillRegistration && _pillReader is { Problem: not "" }) obstacle = "no poison pill can reach it";
        if (_lastReadiness?.IsReady == isReady && _lastReadiness.Obstacle == obstacle) return;
        _lastReadiness = new SelfFencingChanged(isReady, obstacle);
        effects.Raise(_lastReadiness);
    }

    private void OnStarted(Started started, Effects effects)
    {
        Invariant.That(_quorumDecision is null);
        _incarnation = started.Incarnation;
        _ownWatchdog.OnStarted(started);
        if (_watchdogConfiguration is null) return;
        effects.Raise(new LeaseChanged(IsHeld: false));
        _armingDelay.OnStarted(started, _configuration.Properties.FenceLoopWindow, effects);
        _pillReader?.OnStarted(started, _ownWatchdog.HaveSettingsChanged);
        // If the daemon has restarted without a reboot, the watchdog of a poison pill is still running. It must be fed
        // soon, so begin to request leases at once, without waiting for a quorum.
        _isRequestingLeases = _pillReader is { IsSameBoot: true };
        _ownWatchdog.IsInherited |= _isRequestingLeases;
        if (_isRequestingLeases) StartLeaseRequest(effects);
        else RegisterOnPillDisk(effects);
    }

    /// <summary>
    /// Registers this incarnation on the poison-pill disk. This begins at startup, because the others can fence only an
    /// incarnation that they find on the disk.
    /// </summary>
    private void RegisterOnPillDisk(Effects effects)
    {
        Invariant.That(_watchdogConfiguration is not null && !_isRequestingLeases);
        if (_pillReader is not { IsRegistered: false }) return;
        ReadPillSlot(_pillReader, effects);
        effects.After(WatchdogTimes.Of(_watchdogConfiguration).Period, new LeaseDue(_requestNumber));
    }

    private void OnQuorumDecided(QuorumDecided decided, Effects effects)
    {
        var hasViewOrQuorumChanged =
            decided.View.Id != _quorumDecision?.View.Id || decided.Quorate != _quorumDecision.Quorate;
        Invariant.That(decided.View.Contains(_self));
        _quorumDecision = decided;
        _viewQuorum = ViewQuorum.ForView(decided.View, _configuration);
        if (!hasViewOrQuorumChanged || _hasLeftCluster) return;
        if (_watchdogConfiguration is null)
        {
            // This node has no watchdog now. If an earlier incarnation left one running, stop it once no node can rely
            // on it. While fencing is disarmed, that stop is repeated in each period.
            if (!_ownWatchdog.IsInherited || !IsKnownToLaterQuorums(decided)) return;
            if (!_configuration.Properties.IsFencingDisarmed) _ownWatchdog.StopPreviousWatchdog(effects);
            else if (!_ownWatchdog.IsKeptStopped) _ownWatchdog.KeepStopped(effects);
            return;
        }

        if (!decided.Quorate)
        {
            SetLeaseHeld(isHeld: false, effects);
            return;
        }

        _pillReader?.OnView(decided.View, IsKnownToLaterQuorums(decided), effects);
        // Opening the device feeds it. So leave an inherited watchdog alone while another node may still be waiting
        // for it to reset the earlier incarnation.
        if (!_ownWatchdog.IsInherited || IsKnownToLaterQuorums(decided))
        {
            _pillReader?.TrustDisk();
            if (!_ownWatchdog.HasTriedToOpen) FeedUnlessDelayed(effects);
        }

        _isRequestingLeases = true;
        StartLeaseRequest(effects);
    }

    /// <summary>
    /// Whether every later quorum will know this incarnation. If so, no node will assume that this node was reset by a
    /// watchdog that an earlier incarnation armed. That holds if the view's members form a write quorum. It also holds
    /// for one node of a two-node cluster with wait-for-all, which has quorum only when it has met its peer, or knows
    /// that the peer is off.
    /// </summary>
    private bool IsKnownToLaterQuorums(QuorumDecided decided)
    {
        if (decided is not { Quorate: true, View: var view }) return false;
        if (IsWriteQuorum(view.Nodes - view.Remotes, view)) return true;
        var waitsForAll = _configuration.Quorum.Waits;
        return waitsForAll && !view.Remotes.Contains(_self);
    }

    /// <summary>Begins a new lease request, and reads the poison-pill slot if this node has one.</summary>
    private void StartLeaseRequest(Effects effects)
    {
        Invariant.That(_watchdogConfiguration is not null && _isRequestingLeases);
        _requestNumber++;
        _grantors = NodeSet.Empty;
        _isFedForRequest = false;
        // A grant for a request that was sent before the device was open could predate the watchdog's start.
        _wasOpenAtRequest = _ownWatchdog.HasTriedToOpen;
        effects.After(WatchdogTimes.Of(_watchdogConfiguration).Period, new LeaseDue(_requestNumber));
        if (_pillReader is not null) ReadPillSlot(_pillReader, effects);
        SendRequest(effects);
    }

    /// <summary>Sends the current lease request to the members that have not granted it yet.</summary>
    private void SendRequest(Effects effects)
    {
        Invariant.That(_watchdogConfiguration is not null);
        if (_quorumDecision is not { Quorate: true, View: var view }) return;
        var notYetGranted = view.Nodes - _grantors - _self;
        if (view.Level >= FeatureLevel.WatchdogLeases)
            effects.Send(notYetGranted, new LeaseAsked(view.Id, _requestNumber));

        // This node grants its own request.
        OnGranted(_self, effects);

        // Repeat the request. If every grant is needed, packet loss would otherwise reset both ends of the lossy link
        // (scenario `a-lossy-link-does-not-reset-a-bare-majority`).
        if (_isFedForRequest) return;
        var repeatInterval = WatchdogTimes.Of(_watchdogConfiguration).Period / RequestsPerPeriod;
        effects.After(repeatInterval, new LeaseRepeatDue(_requestNumber));
    }

    private void OnGranted(NodeId grantor, Effects effects)
    {
        Invariant.That(_quorumDecision?.View.Contains(grantor) == true);
        _grantors += grantor;
        if (IsWriteQuorum(_grantors, _quorumDecision.View)) FeedOncePerRequest(effects);
    }

    /// <summary>
    /// Whether the grantors are enough for a lease. They are counted by the votes of the view, because every later
    /// quorum overlaps a majority by those votes.
    /// </summary>
    private bool IsWriteQuorum(NodeSet grantors, View view)
    {
        if (_viewQuorum is not null) return _viewQuorum.IsWriteQuorum(grantors);
        if (view.Votes != _votes.Hash) _votes = GetVotesWithHash(_configuration);

        // A view carries only the hash of its votes, or zero if it has none.
        var areVotesKnown = view.Votes == 0 || view.Votes == _votes.Hash;
        if (areVotesKnown) return _votes.Tally.IsMajority(grantors);

        // A remote node may not know the view's votes, and then requires grants from all members. The members of a
        // quorate view are a majority, unless the view is a single node of a two-node cluster.
        var members = view.Nodes - view.Remotes;
        return members.Count > 1 && grantors.Contains(members);
    }

    private static (ulong, Votes) GetVotesWithHash(ClusterConfiguration cluster) =>
        (VoteChange.HashOf(cluster), new Votes(cluster.Nodes));

    /// <summary>
    /// Feeds the watchdog at most once per request, so that a later reply cannot extend the lease beyond what the
    /// others wait for.
    /// </summary>
    private void FeedOncePerRequest(Effects effects)
    {
        if (_isFedForRequest) return;
        Invariant.That(_isRequestingLeases);
        _spareLease.Discard();
        _isFedForRequest = true;
        FeedUnlessDelayed(effects);
    }

    private void FeedUnlessDelayed(Effects effects)
    {
        var mayBeRunning = _ownWatchdog.HasTriedToOpen || _ownWatchdog.IsInherited;
        if (mayBeRunning || _armingDelay.MayArm(_quorumDecision?.View.Level ?? 0, effects)) _ownWatchdog.Feed(effects);
        else _ownWatchdog.ReportUnarmed(effects);
    }

    /// <summary>
    /// Requests a spare lease if the cluster has a witness, for whose vote a later view may have to wait. A node with a
    /// poison pill needs no spare lease, because reading its disk feeds its watchdog.
    /// </summary>
    private void RequestSpareLease(Effects effects)
    {
        if (!_holdsLease || _watchdogConfiguration is not { IsPoisonPill: false }
            || _configuration.Quorum.Witness is null) return;
        if (_quorumDecision is not { Quorate: true, View: var view } || _viewQuorum is null) return;
        if (!view.Remotes.Contains(_self)) _spareLease.Request(view, WatchdogTimes.Of(_watchdogConfiguration), effects);
    }

    /// <summary>
    /// Feeds the watchdog on the spare lease. That keeps the node alive, but allows no new action to start.
    /// </summary>
    private void UseSpareLease(Effects effects)
    {
        _spareLease.Discard();
        _isFedForRequest = false;
        _ownWatchdog.Feed(effects);
    }

    private void SetLeaseHeld(bool isHeld, Effects effects)
    {
        Invariant.That(_watchdogConfiguration is not null);
        if (_holdsLease == isHeld) return;
        _holdsLease = isHeld;
        effects.Raise(new LeaseChanged(isHeld));
    }
}
