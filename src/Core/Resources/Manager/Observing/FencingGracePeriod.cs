using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Decides when a node that dropped out of the view may be fenced. Fencing waits for a grace period, because membership
/// often passes through a short transitional view, and a node whose heartbeats still reach a member will probably
/// rejoin.
/// </summary>
/// <remarks>
/// Each new view sets two <see cref="ViewLasted"/> timers:
/// 1. The short timer lasts two <c>join</c> intervals. It ends the grace period of the silent nodes.
/// 2. The long timer (<c>IsPatienceOver</c>) ends the grace period of the nodes that are still heard. It lasts
/// <c>Timing.Patience</c>, which is a little over two token timeouts, or longer with a slow disk or bad links.
/// <para>
/// A node whose grace period has ended is called "expired" here, and is in <see cref="GraceExpired"/>. Nodes that were
/// never seen have a separate timer, <c>dc-deadtime</c>.
/// </para>
/// </remarks>
internal sealed class FencingGracePeriod(ManagerView view)
{
    // The factors by which a slow disk and bad links lengthen the long grace period.
    private const int SlowDiskGraceFactor = 2;
    private const int BadLinksGraceFactor = 4;

    // Who hears whom, as last reported by liveness; null before the first report.
    private Connectivity? _connectivity;

    // The nodes whose heartbeats reach this node or another member.
    private NodeSet _heardNodes;

    // The nodes that have started, and have neither joined this node's view nor used up a grace period since.
    private NodeSet _justStarted;

    // Nodes whose grace period never expires: those whose restart is awaited, and those that are being removed.
    private NodeSet _restarting;
    private NodeSet _dismissed;

    // Whether the other node of a pair is known off, and its remote nodes are expected to attach to this node.
    private bool _isPeerOff;

    // Whether the short grace period (for silent nodes) and the long one (for heard nodes) have expired in this view.
    private bool _isShortGraceOver;
    private bool _isLongGraceOver;

    // Whether the long grace period has been lengthened because a member has bad links, or may have them.
    private bool _isExtendedForBadLinks;

    // The end of the latest extension of the long grace period.
    private Instant _graceDeadline;

    // Whether the dc-deadtime timer has been set since nodes were last added.
    private bool _isDeadtimeStarted;

    // How often nodes have been added. A dc-deadtime timer with an older count is stale.
    private int _nodeAdditionCount;

    /// <summary>
    /// Whether <c>dc-deadtime</c> has expired, which is the time that nodes never seen have to show up.
    /// </summary>
    public bool IsDeadtimeOver { get; private set; }

    /// <summary>
    /// Whether the nodes are applying a change of the configuration, or have just done so. That ends once a quorate
    /// view has outlasted the long grace period, or <c>dc-deadtime</c> has expired.
    /// </summary>
    public bool IsRegrouping { get; private set; } = view.Configuration.Agreed.IsNew;

    /// <summary>The nodes that have been out of the view for longer than a transitional view would last.</summary>
    public NodeSet GraceExpired { get; private set; }

    /// <summary>The nodes whose heartbeats reach this node or another member.</summary>
    public NodeSet HeardNodes => _heardNodes;

    /// <summary>The nodes outside the view that a member hears, and that still have time to join.</summary>
    public NodeSet Rejoining => (_heardNodes & view.Configuration.AllNodes) - view.Members - GraceExpired;

    /// <summary>The nodes that are in contact with this one, and this one.</summary>
    public NodeSet Reachable => _connectivity?.Reachable ?? NodeSet.Of(view.Self);

    /// <summary>
    /// Members whose links keep going up and down (<see cref="Situation.Flapping"/>). If at least half of the members
    /// flap, the network is at fault, so only members with too small an MTU are returned.
    /// </summary>
    public NodeSet Flapping
    {
        get
        {
            if (_connectivity is null) return NodeSet.Empty;
            var flapping = _connectivity.Flapping & view.Members;
            var withSmallMtu = _connectivity.NarrowAmong(view.Members & view.Configuration.MemberNodes);
            var isMinorityFlapping = 2 * flapping.Count < view.Members.Count;
            return isMinorityFlapping ? flapping | withSmallMtu : withSmallMtu;
        }
    }

    /// <summary>
    /// Starts the grace period for the nodes outside a new view. An expired node that is still heard gets a new grace
    /// period, because the node that kept it out of the previous view may not be in the new one.
    /// </summary>
    public void BeginView(View newView, Effects effects)
    {
        _heardNodes = _connectivity?.HeardBy(newView.Nodes) ?? NodeSet.Empty;
        GraceExpired -= newView.Nodes | _heardNodes;
        _isShortGraceOver = false;
        _isLongGraceOver = false;
        var timing = view.Configuration.Timing;
        effects.After(timing.Join + timing.Join, new ViewLasted(newView.Id, IsPatienceOver: false));

        // A node with a slow disk is left out of the view at first. To rejoin, it must write its agreement to the next
        // view to that disk, so it gets more time.
        var hasAbsentSlowDisk = _connectivity?.SlowDisks.Overlaps(_heardNodes - newView.Nodes) == true;

        // Losses are measured anew for each incarnation. So a member with bad links may keep a node out that has just
        // started, before any node has noticed them (scenario a-booted-node-is-not-fenced-before-losses-are-measured).
        _justStarted -= newView.Nodes;
        _isExtendedForBadLinks = HasMemberWithBadLinks() || _justStarted.Overlaps(_heardNodes);
        var factorWithGoodLinks = hasAbsentSlowDisk ? SlowDiskGraceFactor : 1;
        var factor = _isExtendedForBadLinks ? BadLinksGraceFactor : factorWithGoodLinks;
        var timeout = factor * timing.Patience;
        effects.After(timeout, new ViewLasted(newView.Id, IsPatienceOver: true));
        Invariant.That(!GraceExpired.Overlaps(newView.Nodes));
    }

    /// <summary>Starts <c>dc-deadtime</c> for the nodes that were never seen, now that the view may act.</summary>
    public void OnQuorate(Effects effects)
    {
        Invariant.That(view.MayAct);
        if (_isLongGraceOver) IsRegrouping = false;
        if (_isDeadtimeStarted) return;
        _isDeadtimeStarted = true;
        effects.After(view.Configuration.Properties.DcDeadtime, new DeadtimeOver(_nodeAdditionCount));
    }

    /// <summary>
    /// Restarts <c>dc-deadtime</c> if nodes were added. It runs from the next quorate view on, as it does at the first
    /// start (scenario <c>an-added-node-that-never-shows-up-is-fenced</c>).
    /// </summary>
    public void OnReconfigured(NodeSet previousNodes)
    {
        IsRegrouping = IsRegrouping || view.IsOutdated;
        GraceExpired &= view.Configuration.AllNodes;
        Invariant.That(previousNodes.Contains(GraceExpired));
        var hasAddedNodes = !previousNodes.Contains(view.Configuration.AllNodes);
        if (!hasAddedNodes) return;
        IsDeadtimeOver = false;
        _isDeadtimeStarted = false;
        _nodeAdditionCount++;
    }

    /// <summary>
    /// Once the other node of a two-node cluster is off, gives its remote nodes time to attach to the survivor.
    /// <paramref name="standings"/> is what fencing knows about the absent nodes.
    /// </summary>
    public void OnFencingStateChanged(Instant now, Standings standings, Effects effects)
    {
        var cluster = view.Configuration;
        var wasPeerOff = _isPeerOff;
        _isPeerOff = PairRules.RemoteNodesFollowWinner(cluster) && standings.Off.Overlaps(cluster.MemberNodes);
        if (_isPeerOff && !wasPeerOff) AwaitRemoteNodes(now, effects);
    }

    /// <summary>
    /// Restarts the grace period of absent remote nodes that are heard. A remote node attaches only to a partition that
    /// may act, so its time to join must not begin before the partition may act
    /// (scenario <c>a-late-quorum-awaits-a-remote-node-that-has-rebooted</c>).
    /// </summary>
    public void AwaitRemoteNodes(Instant now, Effects effects) =>
        ExtendGrace(now, (_heardNodes & view.Configuration.RemoteNodes) - view.Members, effects);

    /// <summary>
    /// Handles an event. Returns true if a new plan is needed even if <see cref="UpdateGraceExpired"/> finds no change.
    /// </summary>
    public bool Step(in Input input, Effects effects)
    {
        Invariant.That(!GraceExpired.Overlaps(view.Members));
        switch (input.Event)
        {
            case ConnectivityChanged changed:
                return OnConnectivityChanged(input.Now, changed.Connectivity, effects);
            case AgreementHeldUp:
                return OnViewDelayedByOwnDisk(input.Now, effects);
            case ViewLasted lasted:
                return OnGraceTimer(input.Now, lasted, effects);
            case RestartsAwaited awaited:
                return OnRestartsAwaited(awaited);
            case NodesDismissed dismissed:
                return OnDismissed(dismissed);
            case DeadtimeOver over when over.Turn != _nodeAdditionCount:
                return false;
            default:
                return OnDeadtimeOver(input.Event);
        }
    }

    private bool OnRestartsAwaited(RestartsAwaited awaited)
    {
        _restarting = awaited.Nodes;
        return false;
    }

    private bool OnDeadtimeOver(Event timer)
    {
        Invariant.That(timer is DeadtimeOver && _isDeadtimeStarted && !IsDeadtimeOver);
        IsDeadtimeOver = true;
        IsRegrouping = false;
        return true;
    }

    /// <summary>
    /// Exempts from fencing the dismissed nodes: nodes that are being removed, and that no view may admit any more.
    /// They were known off, and have been in no quorate view since. But if such a node tries to join and the proposed
    /// view is withdrawn, fencing forgets that it was off. Without this exemption, it would then be powered off
    /// (scenario <c>a-node-that-joins-again-holds-up-its-removal</c>).
    /// </summary>
    private bool OnDismissed(NodesDismissed dismissed)
    {
        _dismissed = dismissed.Nodes;
        GraceExpired -= dismissed.Nodes;
        return true;
    }

    /// <summary>
    /// Whether some member has bad links to most of the nodes that this node hears. A node that is heard but absent may
    /// be staying out because of that member. The absent node therefore gets more time, either to join or to form a
    /// view without that member (scenario <c>nodes-that-still-doubt-a-healed-member-are-not-fenced</c>).
    /// </summary>
    private bool HasMemberWithBadLinks()
    {
        if (_connectivity is not { Hears: var heard }) return false;
        Invariant.That(!heard.Contains(view.Self));
        var heardAndSelf = heard + view.Self;
        foreach (var member in view.Members & heardAndSelf)
        {
            var badLinks = _connectivity.BadLinksOf(member, peers: heardAndSelf, witnesses: heardAndSelf);
            if (badLinks.IsEmpty) continue;

            // A link may lose so much that it counts as silent rather than lossy, so also count the nodes that do not
            // hear this member. Ignore those that hear no member at all (scenario
            // a-lossy-link-does-not-delay-the-failover-from-a-deaf-node).
            var deafToMember = _connectivity.DeafTo(NodeSet.Of(member), heard - member);
            var deafToAllMembers = _connectivity.DeafTo(view.Members, heard);
            badLinks |= deafToMember - deafToAllMembers;
            var hasMostlyBadLinks = badLinks.Count > 1 && 2 * badLinks.Count > heard.Count;
            if (hasMostlyBadLinks) return true;
        }

        return false;
    }

    /// <summary>Handles the end of a grace period. Returns true if that ends <see cref="IsRegrouping"/>.</summary>
    private bool OnGraceTimer(Instant now, ViewLasted lasted, Effects effects)
    {
        Invariant.That(lasted.View.CompareTo(view.Id) <= 0);
        if (lasted.View != view.Current?.Id) return false;
        _isShortGraceOver = true;
        if (lasted.IsPatienceOver && !_isExtendedForBadLinks && HasMemberWithBadLinks())
        {
            // The bad links were detected after the view began, so extend the timeout now by the remaining periods.
            _isExtendedForBadLinks = true;
            effects.After((BadLinksGraceFactor - 1) * view.Configuration.Timing.Patience, lasted);
            return false;
        }

        // A long timer that fires before the deadline has been superseded by an extension.
        _isLongGraceOver |= lasted.IsPatienceOver && now >= _graceDeadline;
        if (!IsRegrouping || !_isLongGraceOver || !view.MayAct) return false;
        IsRegrouping = false;
        return true;
    }

    /// <summary>
    /// Gives an expired node that is heard again a new grace period, however long it was away. Returns true if there is
    /// such a node.
    /// </summary>
    private bool OnConnectivityChanged(Instant now, Connectivity connectivity, Effects effects)
    {
        // Trust only members: a degraded non-member may keep reporting that it hears a dead node.
        Invariant.That(connectivity.Self == view.Self);
        var heard = connectivity.HeardBy(view.Members);
        var heardAgain = heard - _heardNodes;
        _heardNodes = heard;
        foreach (var node in connectivity.Hears)
            if (connectivity.LifeOf(node) > (_connectivity?.LifeOf(node) ?? 0))
                _justStarted += node;
        _connectivity = connectivity;
        return ExtendGrace(now, GraceExpired & heardAgain, effects);
    }

    /// <summary>
    /// Gives the expired nodes that are heard a new grace period, because this node's own disk has delayed a view.
    /// Returns true if there are any.
    /// </summary>
    private bool OnViewDelayedByOwnDisk(Instant now, Effects effects) =>
        ExtendGrace(now, GraceExpired & _heardNodes, effects);

    /// <summary>Recomputes <see cref="GraceExpired"/>. Returns true if it has changed.</summary>
    public bool UpdateGraceExpired()
    {
        // Decide nothing without quorum. An isolated node has lost all others, and when it is back it could not tell
        // which of them are really gone.
        if (!_isShortGraceOver || !view.MayAct || view.Current is null) return false;
        var lost = view.Configuration.AllNodes - view.Members - _restarting - _dismissed;
        var haveAllExpired = GraceExpired.Contains(lost);
        if (haveAllExpired) return false;

        // A node in Returning is heard again, though not yet for long enough to count among the heard nodes.
        var silent = lost - _heardNodes - (_connectivity?.Returning ?? NodeSet.Empty);

        // After the short grace period only the silent nodes expire. After the long one, all lost nodes do.
        var isWaitOver = _isLongGraceOver && !IsAnyMemberInNewerView();
        var expired = GraceExpired | (isWaitOver ? lost : silent);
        Invariant.That(!expired.Overlaps(view.Members));
        if (expired == GraceExpired) return false;
        GraceExpired = expired;
        _justStarted -= expired;
        return true;
    }

    /// <summary>
    /// Whether a member's heartbeat shows that it has moved on to a newer view. A node that seems lost here, but is
    /// still heard, may be in that view and give it quorum, so it must not be fenced
    /// (scenario <c>a-node-that-reaches-both-partitions-is-not-fenced</c>).
    /// </summary>
    private bool IsAnyMemberInNewerView()
    {
        Invariant.That(view.Current is not null);
        if (_connectivity is null) return false;
        foreach (var member in view.Members & _connectivity.Hears)
        {
            // The beacon in a member's last heartbeat is the id of the view that it has installed.
            var memberView = ViewId.FromPacked(_connectivity.Said[member.Index].Beacon);
            if (memberView.CompareTo(view.Id) > 0) return true;
        }

        return false;
    }

    /// <summary>Restarts the long grace period for the given nodes. Returns true if a new period has begun.</summary>
    private bool ExtendGrace(Instant now, NodeSet nodes, Effects effects)
    {
        GraceExpired -= nodes;
        Invariant.That(!nodes.Overlaps(view.Members));
        Invariant.That(_heardNodes.Contains(nodes)); // A silent node is not waited for.
        if (nodes.IsEmpty || view.Current is null) return false;
        _isLongGraceOver = false;
        _graceDeadline = now + view.Configuration.Timing.Patience;
        effects.After(view.Configuration.Timing.Patience, new ViewLasted(view.Current.Id, IsPatienceOver: true));
        return true;
    }
}
