using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Tracks the clean shutdown of this node. A leaving node starts nothing more in this incarnation, so once it runs
/// nothing the others may count it as off. If it runs only resources that the cluster must not stop, it detaches
/// instead (<see cref="Detachments"/>).
/// </summary>
/// <remarks>
/// This folder handles nodes that leave the cluster. <c>Departure</c> runs on the leaving node, and
/// <c>DepartureGrants</c> decides on the coordinator when it may go, after <c>VoteHandover</c> has secured the quorum.
/// <c>LockedNodeEvictor</c> asks locked members to leave, and <c>QuorumLossHandler</c> cuts the power of a node without
/// quorum if the policy says so.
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
    private (bool IsDetaching, bool IsDetached) _lastReported;

    // Whether probes have yet to show if this node runs resources that the cluster must not stop.
    private bool _awaitsProbes;
    private bool _leavesResourcesRunning;
    private bool _hadQuorum;

    // Whether the node may end with everything stopped.
    private bool _mayLeave;

    // Whether the coordinator has allowed the node to end with resources running.
    private bool _mayDetach;

    // Whether this node is fenced from its storage, and whether all resources that use the storage have stopped since.
    private bool _isStorageCut;
    private bool _isStorageUnused;

    private bool _mustLeaveAlone;

    /// <summary>The view whose members were all asked to leave, by a stop of the cluster.</summary>
    public ViewId? ClusterStopView { get; set; }

    /// <summary>Whether this node was asked to leave.</summary>
    public bool IsLeaving { get; private set; }

    /// <summary>Whether the leave is complete: the others know how this node ends, or need not know it.</summary>
    public bool HasLeft { get; private set; }

    /// <summary>
    /// Whether a new incarnation follows, because the node leaves only for <see cref="QuorumEnding"/> or a lack of disk
    /// space.
    /// </summary>
    public bool Restarts { get; set; }

    /// <inheritdoc cref="Nodes.Departing.AwaitsSpace"/>
    public bool AwaitsSpace { get; set; }

    /// <summary>
    /// Whether the node is probing to find out if it must detach, or waits for the members to store its detach.
    /// </summary>
    public bool IsDetaching => _awaitsProbes || (_leavesResourcesRunning && !IsDetached);

    /// <summary>
    /// Whether the node is ready to exit with its resources running. Unless a majority knows of the detach, that is
    /// safe only if the next quorum would have a device fence the node.
    /// </summary>
    public bool IsDetached
    {
        get
        {
            if (!_leavesResourcesRunning) return false;
            if (IsKnownToMajority) return true;
            if (MayBeAssumedOff) return false;
            return _detachConfirmation?.View == view.Id || view.LastQuorumDecision is { Quorate: false };
        }
    }

    public IEnumerable<Finding> Findings
    {
        get
        {
            if (IsLeaving) yield return LeavingFinding.Of();
            if (_leavesResourcesRunning && !IsDetached && _detachConfirmation?.View == view.Id)
                yield return MayHaveStartedWatchdog ? KeepsWatchdogFinding.Of() : NeedsMajorityFinding.Of();
        }
    }

    /// <summary>Whether there is no coordinator to move this node's resources or grant its leave.</summary>
    private bool IsLeavingAlone => !view.IsQuorate || _mustLeaveAlone;

    private bool IsKnownToMajority => _detachConfirmation is { IsByMajority: true };

    /// <summary>Whether the others might count this node as off without having a device fence it.</summary>
    private bool MayBeAssumedOff => MayHaveStartedWatchdog
        || view.Configuration.Properties is not { FencingEnabled: true, StartupFencing: true };

    private bool MayHaveStartedWatchdog =>
        view.Configuration.FindWatchdog(view.Self) is { } watchdog && (_hadQuorum || watchdog.IsPoisonPill);

    public void BeginLeaving(Effects effects)
    {
        Invariant.That(!IsLeaving && !HasLeft);
        IsLeaving = true;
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
        if (IsLeaving && !view.IsQuorate) effects.Raise(new NodeLeaving(StopNow: true));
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

    public void Handle(in Input input)
    {
        switch (input.Event)
        {
            case EverythingStopped:
                Invariant.That(IsLeaving);
                _mayLeave |= IsLeavingAlone;
                break;
            case DepartGranted granted:
                _mayLeave |= IsLeaving && view.IsFromCoordinator(input.From, granted.View);
                break;
            case DetachGranted granted:
                _mayDetach |= IsLeaving && view.IsFromCoordinator(input.From, granted.View);
                break;
            case ResourcesLeftRunning left:
                _awaitsProbes = false;
                _leavesResourcesRunning = left.Instances is not null;
                break;
            case StorageChanged changed:
                _isStorageCut = changed.Access == StorageAccess.Cut;
                break;
            case StorageUnused:
                _isStorageUnused = true;
                break;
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
        if (_lastReported != (IsDetaching, IsDetached)) SendReport(effects);
        var mayEnd = _mayLeave || (IsDetached && (_mayDetach || IsLeavingAlone));
        if (mustStay || !mayEnd) return false;
        HasLeft = true;
        var detaches = !_mayLeave;
        effects.Raise(new LeftCluster
        {
            Detaches = detaches,
            KeepsWatchdog = detaches && !IsKnownToMajority,
            Restarts = Restarts,
            EndsBoot = _mayLeave && (!_isStorageCut || _isStorageUnused),
            AwaitsSpace = AwaitsSpace,
        });
        return true;
    }

    private void SendReport(Effects effects)
    {
        _lastReported = (IsDetaching, IsDetached);
        sendReport(effects);
    }
}
