using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Tracks the clean shutdown of this node. A leaving node starts nothing more in this incarnation, so once it runs
/// nothing the others may count it as off. If it runs only resources that the cluster must not stop, it detaches
/// instead (<see cref="Detachments"/>).
/// </summary>
/// <remarks>
/// A leave has these steps:
/// <list type="number">
/// <item><see cref="BeginLeaving"/> reports the leave to the coordinator, which moves this node's resources away. If
/// there is no coordinator to do that, the node leaves alone: it stops its resources itself.</item>
/// <item>If some resources may be unmanaged or in maintenance, the node probes for them. If only such resources remain
/// running, it announces a detach, and waits until the members have stored that announcement.</item>
/// <item>The coordinator grants the leave or the detach. A node that leaves alone needs no grant.</item>
/// <item><see cref="TryFinish"/> raises <see cref="LeftCluster"/>, after which the process may end.</item>
/// </list>
/// <para>
/// This folder handles nodes that leave the cluster. <c>Departure</c> runs on the leaving node, and
/// <c>DepartureGrants</c> decides on the coordinator when it may go, after <c>VoteHandover</c> has secured the quorum.
/// <c>LockedNodeEvictor</c> asks locked members to leave, and <c>QuorumLossHandler</c> cuts the power of a node without
/// quorum if the policy says so.
/// </para>
/// </remarks>
/// <param name="sendReport">Sends this node's <see cref="MemberReport"/> to the coordinator.</param>
internal sealed class Departure(ManagerView view, OperatorDecisions decisions, Action<Effects> sendReport)
{
    private static readonly FindingKind LeavingFinding = new(
        "leaving", "is leaving the cluster", "wait until it has stopped its resources");

    private static readonly FindingKind KeepsWatchdogFinding = new(
        "detach-keeps-watchdog",
        "cannot detach, because it may stop its watchdog only while a majority of the nodes is online; {remedy}",
        "start other nodes");

    private static readonly FindingKind NeedsMajorityFinding = new(
        "detach-needs-majority",
        "cannot detach without a majority of the nodes, because the others would assume that it is off without "
        + "fencing it; {remedy}",
        "start other nodes");

    // The confirmation that members have stored this node's detach; null until one arrives.
    private DetachRecorded? _detachConfirmation;

    // The values in the last report to the coordinator. A change of either needs a new report.
    private (bool IsDetaching, bool IsDetached) _lastReported;

    // Whether probes have yet to show if this node runs resources that the cluster must not stop.
    private bool _awaitsProbes;

    // Whether the node has only resources that the cluster must not stop, and so detaches.
    private bool _leavesResourcesRunning;

    // Whether this node has had quorum at any time in this incarnation.
    private bool _hadQuorum;

    // Whether the process may end without detaching: the coordinator has granted the leave, or the node leaves alone
    // and has stopped everything.
    private bool _mayExitWithoutDetaching;

    // Whether the coordinator has allowed the node to end with resources running.
    private bool _isDetachGranted;

    // Whether this node is fenced from its storage, and whether all resources that use the storage have stopped since.
    private bool _isStorageCut;
    private bool _haveStorageUsersStopped;

    // Whether the node was told not to wait for a coordinator, even if the view has one.
    private bool _mustLeaveAlone;

    /// <summary>The view whose members were all asked to leave, by a stop of the cluster; null if none.</summary>
    public ViewId? ClusterStopView { get; set; }

    /// <summary>Whether this node was asked to leave.</summary>
    public bool IsLeaving { get; private set; }

    /// <summary>Whether the leave is complete: the others know how this node ends, or need not know it.</summary>
    public bool HasLeft { get; private set; }

    /// <summary>
    /// Whether a new incarnation follows the leave. That is so if the node leaves for lack of disk space, or because
    /// other members leave and its watchdog would reset it without their votes (<see cref="QuorumEnding"/>).
    /// </summary>
    public bool Restarts { get; set; }

    /// <summary>Whether the node leaves for lack of disk space, and restarts once there is space.</summary>
    public bool AwaitsSpace { get; set; }

    /// <summary>
    /// Whether the node is probing to find out if it must detach, or waits for the members to store its detach.
    /// </summary>
    public bool IsDetaching => _awaitsProbes || (_leavesResourcesRunning && !IsReadyToDetach);

    /// <summary>
    /// Whether the node is ready to exit with its resources running. The danger is that a later quorum does not know of
    /// the detach, counts this node as off, and starts those resources a second time. There are two safe cases: a
    /// majority has stored the detach, or the later quorum would first have a fence device power this node off.
    /// </summary>
    public bool IsReadyToDetach
    {
        get
        {
            if (!_leavesResourcesRunning) return false;
            if (IsKnownToMajority) return true;
            if (MayBeAssumedOff) return false;
            // A later quorum would fence this node. So it is enough that the current members have stored the detach,
            // or that the view has no quorum.
            return IsDetachStoredInView || view.LastQuorumDecision is { Quorate: false };
        }
    }

    public IEnumerable<Finding> Findings
    {
        get
        {
            if (IsLeaving) yield return LeavingFinding.Of();
            // The members have stored the detach, but they are no majority, which this node needs in order to exit.
            var isDetachBlocked = _leavesResourcesRunning && !IsReadyToDetach && IsDetachStoredInView;
            if (isDetachBlocked)
                yield return MayHaveStartedWatchdog ? KeepsWatchdogFinding.Of() : NeedsMajorityFinding.Of();
        }
    }

    /// <summary>Whether there is no coordinator to move this node's resources or grant its leave.</summary>
    private bool IsLeavingAlone => !view.MayAct || _mustLeaveAlone;

    /// <summary>Whether the members of the current view have stored the detach. They need not be a majority.</summary>
    private bool IsDetachStoredInView => _detachConfirmation?.View == view.Id;

    private bool IsKnownToMajority => _detachConfirmation is { IsByMajority: true };

    /// <summary>
    /// Whether the others might count this node as off without having a device fence it: because they rely on its
    /// watchdog, or because fencing or <c>startup-fencing</c> is disabled.
    /// </summary>
    private bool MayBeAssumedOff => MayHaveStartedWatchdog
        || view.Configuration.Properties is not { FencingEnabled: true, StartupFencing: true };

    /// <summary>
    /// Whether this node's watchdog may be running. A plain watchdog starts when the node first has quorum. The
    /// watchdog of a poison-pill device starts without waiting for quorum.
    /// </summary>
    private bool MayHaveStartedWatchdog =>
        view.Configuration.FindWatchdog(view.Self) is { } watchdog && (_hadQuorum || watchdog.IsPoisonPill);

    public void BeginLeaving(Effects effects)
    {
        Invariant.That(!IsLeaving && !HasLeft);
        IsLeaving = true;
        // Probe first if any resource may be one that the cluster must not stop: the cluster or a node is in
        // maintenance, or a group is unmanaged.
        _awaitsProbes = decisions.IsUnderMaintenance || !decisions.State.Maintenance.IsEmpty
            || decisions.IsManaged.Contains(false);
        effects.Raise(new NodeLeaving(StopNow: IsLeavingAlone) { ProbesFirst = _awaitsProbes });
        SendReport(effects);
    }

    /// <summary>
    /// Without quorum, makes a leaving node stop its resources itself, because no coordinator can move them away.
    /// </summary>
    public void OnQuorumDecided(Effects effects)
    {
        _hadQuorum |= view.LastQuorumDecision is { Quorate: true };
        if (IsLeaving && !view.MayAct) effects.Raise(new NodeLeaving(StopNow: true));
    }

    /// <summary>
    /// Makes the node stop its resources itself instead of waiting for a coordinator
    /// (<see cref="LeaveAloneRequired"/>).
    /// </summary>
    public void LeaveWithoutCoordinator(Effects effects)
    {
        _mustLeaveAlone = true;
        if (IsLeaving && !HasLeft) effects.Raise(new NodeLeaving(StopNow: true));
    }

    /// <summary>Records the events on which the leave depends. <see cref="TryFinish"/> acts on them.</summary>
    public void Handle(in Input input)
    {
        switch (input.Event)
        {
            case EverythingStopped:
                Invariant.That(IsLeaving);
                _mayExitWithoutDetaching |= IsLeavingAlone;
                break;
            case DepartGranted granted:
                _mayExitWithoutDetaching |= IsLeaving && view.IsFromCoordinator(input.From, granted.View);
                break;
            case DetachGranted granted:
                _isDetachGranted |= IsLeaving && view.IsFromCoordinator(input.From, granted.View);
                break;
            case ResourcesLeftRunning leftRunning:
                _awaitsProbes = false;
                // The instances are null if the node does not detach: nothing runs, or something must still stop.
                _leavesResourcesRunning = leftRunning.Instances is not null;
                break;
            case StorageChanged changed:
                _isStorageCut = changed.Access == StorageAccess.Cut;
                break;
            case StorageUnused:
                _haveStorageUsersStopped = true;
                break;
            // A confirmation by a majority is final, so a later one must not replace it.
            case DetachRecorded recorded when !IsKnownToMajority:
                _detachConfirmation = recorded;
                break;
        }
    }

    /// <summary>
    /// Completes the leave if possible. Called after each step while the node leaves, and returns true if it has left
    /// in this step.
    /// </summary>
    /// <param name="mustStay">
    /// True while the node must wait for the other nodes to go first, because its client is stopping the cluster.
    /// </param>
    public bool TryFinish(bool mustStay, Effects effects)
    {
        Invariant.That(IsLeaving);
        if (HasLeft) return false;
        if (_lastReported != (IsDetaching, IsReadyToDetach)) SendReport(effects);
        var mayExit = _mayExitWithoutDetaching || (IsReadyToDetach && (_isDetachGranted || IsLeavingAlone));
        if (mustStay || !mayExit) return false;
        HasLeft = true;
        var detaches = !_mayExitWithoutDetaching;
        effects.Raise(new LeftCluster
        {
            Detaches = detaches,
            KeepsWatchdog = detaches && !IsKnownToMajority,
            Restarts = Restarts,
            // EndsBoot says that nothing runs here any more. A node that is fenced from its storage may leave while
            // resources that use the storage have yet to stop.
            EndsBoot = _mayExitWithoutDetaching && (!_isStorageCut || _haveStorageUsersStopped),
            AwaitsSpace = AwaitsSpace,
        });
        return true;
    }

    private void SendReport(Effects effects)
    {
        _lastReported = (IsDetaching, IsReadyToDetach);
        sendReport(effects);
    }
}
