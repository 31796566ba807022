using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Renews the lease under which this node's clients hold locks and leadership, and grants such leases to the other
/// members (paper 4.4.3 and 4.5). Leases are needed where a lost node may keep running: the members must then wait for
/// that node's lease to expire before they give its locks to other clients.
/// </summary>
/// <remarks>
/// A write quorum is a set of members that suffices to commit, usually a majority. Each node plays two roles:
/// <list type="number">
/// <item>As a holder, it sends <c>ClientLeaseWanted</c> to the members several times per lease. Its lease is renewed
/// when a write quorum has answered with <c>ClientLeaseGranted</c>.</item>
/// <item>As a grantor, it makes a <i>promise</i> with each grant: it will not report that lease as expired before a
/// certain time. Once the holder has dropped out of the view and that time has passed, the grantor lists the holder as
/// expired in its own requests. When a write quorum has done so, <c>PeerLeasesExpired</c> is raised.</item>
/// </list>
/// Any two write quorums share a node. So a write quorum that reports a lease as expired includes a node that made a
/// promise at the last renewal, and has waited for that promise to end.
/// <para>
/// The holder measures the lease from its request. A grantor measures it from its grant, and adds a quarter, which
/// covers clock drift and gives a client time to stop.
/// </para>
/// <para>
/// Where fencing powers a lost node off, a node requests no lease. It still grants leases, because a change of the
/// fencing configuration reaches the nodes at different moments.
/// </para>
/// <para>
/// Other components do not read the lease here. They ask <see cref="Tenure"/> what follows from leases and fencing.
/// </para>
/// </remarks>
internal sealed class ClientLease(NodeId self, ClusterConfiguration configuration) : IComponent
{
    private const int LeaseLengthInTokens = 3;
    private const int RequestsPerLease = 8;

    // By node index, including this node.
    private readonly Peer[] _peers = new Peer[NodeSet.Capacity];

    // Knows the votes, and whether another partition could have quorum at the same time as this node's view.
    // - ExcludesRivals: no other partition could.
    // - IsContested: a two-node cluster has split, and the other half may have quorum too.
    // - IsHeld: this node's view has quorum, and no other view can act.
    private readonly Authority _authority = new(configuration);

    // The current view with its quorum, and the nodes that are in contact. Each is null until it is first reported.
    private QuorumDecided? _quorumDecision;
    private ConnectivityChanged? _contacts;

    // The nodes outside the view whose leases a write quorum has reported as expired.
    private NodeSet _expiredNodes;

    // This node's current lease; null while it has none.
    private ClientLeaseRenewed? _lease;

    // The last view in which a majority has renewed the lease.
    private ViewId _lastConfirmedView;

    // Whether the current configuration needs leases.
    private bool _doesConfigurationNeedLeases = IsNeededIn(configuration);

    // Whether this node requests leases. After a configuration change makes leases unnecessary, this stays true until a
    // write quorum has applied the change too. Only then do the others wait for fencing, instead of for a lease to end.
    private bool _isRequestingLeases;

    // The members whose grants say that they wait for fencing before they reassign anything.
    private NodeSet _membersRelyingOnFencing;

    // Whether a LeaseRenewalDue timer is running.
    private bool _isRenewalTimerSet;

    public static ComponentKind Kind { get; } = new("client-lease", "majority", Family: 37)
    {
        HearsLate = true,
        Create = node => new ClientLease(node.Self, node.Configuration),
        Messages = [ClientLeaseWanted.Wire, ClientLeaseGranted.Wire],
        Hears = [.. Authority.SubscribedEvents, typeof(Reconfigured), typeof(ConnectivityChanged)],
        Raises =
        [
            typeof(ClientLeaseRenewed), typeof(ClientLeaseEnded), typeof(ClientLeaseWaived), typeof(PeerLeasesExpired),
        ],
    };

    /// <summary>All nodes that are configured as members, whether or not they are in the view.</summary>
    private NodeSet ConfiguredMembers => _authority.VotesConfiguration.MemberNodes;

    private TimeSpan LeaseLength => new(configuration.Timing.Token.Ticks * LeaseLengthInTokens);

    /// <summary>
    /// Whether a lost member may keep running, because fencing is off or a device fences it without powering it off.
    /// </summary>
    public static bool IsNeededIn(ClusterConfiguration cluster) => !cluster.Properties.FencingEnabled
        || cluster.Fencing.Any(device => device.LeavesPower && device.Targets.Overlaps(cluster.MemberNodes));

    public void Step(in Input input, Effects effects)
    {
        var now = input.Now;
        var wasContested = _authority.IsContested;
        _authority.Handle(input.Event);
        var hasLeaseExpired = now >= _lease?.Until; // False without a lease.
        if (hasLeaseExpired) EndLease(effects);
        switch (input.Event)
        {
            case ClientLeaseWanted request when request.View.CompareTo(_quorumDecision?.View.Id ?? ViewId.None) >= 0:
                OnClientLeaseWanted(now, input.From, request, effects);
                break;
            case ClientLeaseGranted granted when granted.View == _quorumDecision?.View.Id && _isRequestingLeases:
                OnLeaseGranted(now, input.From, granted, effects);
                break;
            case LeaseRenewalDue due:
                OnRenewalDue(now, due, effects);
                break;
            case QuorumDecided decided:
                OnQuorumDecided(now, decided, effects);
                break;
            case ConnectivityChanged contacts:
                _contacts = contacts;
                break;
            case NodesKnownOff when wasContested && _authority.IsHeld:
                // In a split two-node cluster both halves have quorum. The other half is now off, so renewal can
                // resume.
                RequestRenewal(now, effects);
                break;
            case VotesChanged:
                // A sole member's endless lease gets a normal length if there are now other members.
                if (_lease is { Until.Ticks: long.MaxValue } endless)
                    Renew(now, endless.View, now + LeaseLength, effects);
                break;
            case Reconfigured changed:
                OnReconfigured(now, changed.Next, effects);
                break;
            case Started when _doesConfigurationNeedLeases:
                StartUsingLeases(now, effects);
                break;
            case NodesKnownOff:
                // Outdated or irrelevant: the conditions above do not hold.
                break;
            case LeaseEndDue:
                // The timer only causes a step, at whose start an expired lease ends.
                break;
            default:
                Invariant.UnknownEvent(input.Event);
                break;
        }
    }

    private void OnClientLeaseWanted(Instant now, NodeId from, ClientLeaseWanted request, Effects effects)
    {
        _peers[from.Index].LastRequest = request;
        GrantRequestedLease(now, from, effects);
    }

    private void OnLeaseGranted(Instant now, NodeId from, ClientLeaseGranted granted, Effects effects)
    {
        // The grantor may have reported this node's lease as expired in a view after the last one that renewed it. The
        // lease is then over, even if this node's clock says otherwise, as it does after the machine was suspended.
        var wasReportedExpired = granted.ExpiredIn.CompareTo(_lastConfirmedView) > 0;
        if (wasReportedExpired) EndLease(effects);
        if (granted.WaitsForFencing) _membersRelyingOnFencing += from;
        RecordGrant(now, from, new Instant(granted.Until), effects);
    }

    private void OnRenewalDue(Instant now, LeaseRenewalDue due, Effects effects)
    {
        _isRenewalTimerSet = _isRequestingLeases;
        if (_isRequestingLeases) effects.After(new TimeSpan(LeaseLength.Ticks / RequestsPerLease), due);
        RequestRenewal(now, effects);
    }

    private void OnReconfigured(Instant now, ClusterConfiguration next, Effects effects)
    {
        configuration = next;
        var wasNeeded = _doesConfigurationNeedLeases;
        _doesConfigurationNeedLeases = IsNeededIn(next);
        _membersRelyingOnFencing = NodeSet.Empty;
        if (_doesConfigurationNeedLeases && !wasNeeded) StartUsingLeases(now, effects);
    }

    private void StartUsingLeases(Instant now, Effects effects)
    {
        // Assume that all nodes hold leases: the previous incarnation may have granted some just before it ended, and
        // after a configuration change each node starts with one.
        foreach (var node in ConfiguredMembers) RecordPromise(now, node, LeaseLength);
        if (_isRequestingLeases) return;

        // With quorum, the first lease is taken without asking, so that the clients keep what they hold. Without
        // quorum, announce that this node has no lease.
        if (_quorumDecision is { Quorate: true, View.Id: var view })
        {
            _lastConfirmedView = view;
            Renew(now, view, now + LeaseLength, effects);
        }
        else
        {
            effects.Raise(new ClientLeaseEnded());
        }
        if (!_isRenewalTimerSet) effects.After(TimeSpan.Zero, new LeaseRenewalDue());
        _isRequestingLeases = true;
        _isRenewalTimerSet = true;
    }

    private void OnQuorumDecided(Instant now, QuorumDecided decided, Effects effects)
    {
        var view = decided.View;
        var previousView = _quorumDecision?.View;
        _quorumDecision = decided;
        if (view.Id != previousView?.Id)
        {
            if (view.Electorates is not null) AssumeLeasesOfAbsentNodes(now, view, previousView);
            _expiredNodes = NodeSet.Empty;
            _membersRelyingOnFencing = NodeSet.Empty;
            foreach (var node in view.Nodes) _peers[node.Index].GrantedUntil = null;

            // A node that has just been lost may have renewed its lease without this node's grant: if the previous view
            // exchanged no grants, or if another partition can have quorum too. Assume that it has a full lease.
            if (previousView is not null && (IsBelowLeaseLevel(previousView) || !_authority.ExcludesRivals))
                foreach (var node in previousView.Nodes - view.Nodes)
                    RecordPromise(now, node, LeaseLength);
        }

        if (IsBelowLeaseLevel(view) && !decided.Quorate) EndLease(effects);
        RequestRenewal(now, effects);
        // Answer the requests that arrived before this view was installed.
        foreach (var node in view.Nodes - self) GrantRequestedLease(now, node, effects);
    }

    /// <summary>Assumes that an absent node has a full new lease, unless this node knows of its last lease.</summary>
    /// <remarks>
    /// A view with electorates can change its voters. Its quorum is then only certain to share a member with the quorum
    /// of the directly preceding view. So an absent node may have renewed its lease in a view that no present member
    /// was in. This node knows of the lease only if it was in the directly preceding view, and the lease was requested
    /// there or had expired there (scenario <c>a-long-absence-does-not-shorten-the-wait-for-a-lock</c>).
    /// </remarks>
    private void AssumeLeasesOfAbsentNodes(Instant now, View view, View? previousView)
    {
        foreach (var node in ConfiguredMembers - view.Nodes)
        {
            var wasInPrecedingView = previousView is not null && view.After == previousView.Id.Packed;
            var isLeaseKnown = wasInPrecedingView
                && (_expiredNodes.Contains(node) || _peers[node.Index].LastRequest?.View == previousView?.Id);
            if (!isLeaseKnown) RecordPromise(now, node, LeaseLength);
        }
    }

    /// <summary>
    /// Asks the members to renew this node's lease, and reports to them which absent nodes' promises have run out.
    /// Stops using leases once they are not needed and a write quorum waits for fencing instead.
    /// </summary>
    private void RequestRenewal(Instant now, Effects effects)
    {
        if (!_isRequestingLeases || _quorumDecision is not { Quorate: true, View: var view }) return;

        // Both halves of a split two-node cluster have quorum ("contested"). Renew nothing until one has fenced the
        // other, unless fencing is off: then nothing would ever decide between them.
        if (_authority.IsContested && configuration.Properties.FencingEnabled) return;

        // At a protocol level without leases, heartbeats must confirm the view, because no member sends a grant.
        if (IsBelowLeaseLevel(view) && !IsViewConfirmedByHeartbeats(view)) return;

        // Give up leases once a write quorum relies on fencing instead.
        if (!_doesConfigurationNeedLeases && IsWriteQuorum(_membersRelyingOnFencing + self, view))
        {
            _isRequestingLeases = false;
            _lease = null;
            effects.Raise(new ClientLeaseWaived());
            return;
        }

        var expired = NodeSet.Empty;
        foreach (var node in ConfiguredMembers - view.Nodes)
        {
            // Nothing is reported once this node waits for fencing instead, or while its promise to that node lasts.
            var isPromiseRunning = now < _peers[node.Index].PromisedUntil;
            if (!_doesConfigurationNeedLeases || isPromiseRunning) continue;
            expired += node;
            _peers[node.Index].ExpiredIn = view.Id;
        }

        var request = new ClientLeaseWanted(view.Id, (now + LeaseLength).Ticks, LeaseLength, expired);
        _peers[self.Index].LastRequest = request;
        if (!IsBelowLeaseLevel(view)) effects.Send(view.Nodes - self, request);
        RecordGrant(now, self, now + LeaseLength, effects);
        AnnounceExpiredLeases(view, effects);
    }

    /// <summary>
    /// Whether all members of the view, or a majority, are still in it, judged by their heartbeats. This stands in for
    /// grants at protocol levels without leases. A node with a stalled disk cannot install a new view, and so keeps an
    /// outdated one. A member therefore counts only if it is in contact and its heartbeats name no later view
    /// (scenario an-excluded-node-in-contact-loses-its-locks-during-an-upgrade).
    /// </summary>
    private bool IsViewConfirmedByHeartbeats(View view)
    {
        var confirmingMembers = view.Nodes & ((_contacts?.Reachable ?? NodeSet.Empty) + self);
        // A heartbeat's Beacon is the id of the view that its sender has installed.
        if (_contacts is { Connectivity.Said: var heartbeats })
        {
            foreach (var node in confirmingMembers - self)
            {
                var announcedView = ViewId.FromPacked(heartbeats[node.Index].Beacon);
                if (announcedView.CompareTo(view.Id) > 0) confirmingMembers -= node;
            }
        }

        return confirmingMembers == view.Nodes || _authority.IsMajority(confirmingMembers);
    }

    /// <summary>Grants a member's last request for a lease, if it was made in the current view.</summary>
    private void GrantRequestedLease(Instant now, NodeId to, Effects effects)
    {
        if (_peers[to.Index].LastRequest is not { } request || request.View != _quorumDecision?.View.Id) return;
        // Equal view ids do not prove that the requester is a member: after starting on an empty disk, this node may
        // reuse the id of an old view that the requester is still in.
        if (!_quorumDecision.View.Contains(to)) return;
        RecordPromise(now, to, request.Length);
        effects.Send(to, new ClientLeaseGranted(
            request.View, request.Until, _peers[to.Index].ExpiredIn, WaitsForFencing: !_doesConfigurationNeedLeases));
        AnnounceExpiredLeases(_quorumDecision.View, effects);
    }

    /// <summary>
    /// Records that a node may rely on a lease for the given length from now, plus a quarter as a margin. A promise is
    /// never shortened.
    /// </summary>
    private void RecordPromise(Instant now, NodeId to, TimeSpan length)
    {
        var margin = length.Ticks / 4;
        var until = now + new TimeSpan(length.Ticks + margin);

        var hasLongerPromise = _peers[to.Index].PromisedUntil > until; // False without an earlier promise.
        if (!hasLongerPromise) _peers[to.Index].PromisedUntil = until;
    }

    /// <summary>
    /// Records one member's grant, and renews the lease once a write quorum has granted it until that time.
    /// </summary>
    private void RecordGrant(Instant now, NodeId grantor, Instant until, Effects effects)
    {
        Invariant.That(_quorumDecision is not null);
        var view = _quorumDecision.View;
        var isSuperseded = until <= _peers[grantor.Index].GrantedUntil; // False for the first grant in this view.
        if (until <= now || isSuperseded) return;
        _peers[grantor.Index].GrantedUntil = until;
        var isAlreadyRenewed = _lease?.View == view.Id && until <= _lease.Until;
        if (isAlreadyRenewed) return;
        var grantors = NodeSet.Empty;
        foreach (var node in view.Nodes)
            if (_peers[node.Index].GrantedUntil >= until)
                grantors += node;
        if (!IsWriteQuorum(grantors, view)) return;

        // The renewal confirms that no other partition has given away this node's locks, unless another partition can
        // have quorum at the same time.
        if (_authority.ExcludesRivals) _lastConfirmedView = view.Id;
        Renew(now, view.Id, until, effects);
    }

    private void Renew(Instant now, ViewId view, Instant until, Effects effects)
    {
        // A sole member's lease never expires, because no other node can take its locks however long it is frozen.
        if (ConfiguredMembers.Count == 1) until = new Instant(long.MaxValue);
        else effects.After(until - now, new LeaseEndDue());
        _lease = new ClientLeaseRenewed(view, until);
        effects.Raise(_lease);
    }

    /// <summary>Announces the absent nodes whose leases a write quorum has newly reported as expired.</summary>
    private void AnnounceExpiredLeases(View view, Effects effects)
    {
        var previouslyExpired = _expiredNodes;
        foreach (var lost in ConfiguredMembers - view.Nodes - previouslyExpired)
        {
            var reporters = view.Nodes.Where(node =>
                _peers[node.Index].LastRequest is { } lastRequest && lastRequest.View == view.Id
                    && lastRequest.Expired.Contains(lost));
            if (IsWriteQuorum(reporters, view)) _expiredNodes += lost;
        }

        if (_expiredNodes != previouslyExpired) effects.Raise(new PeerLeasesExpired(view.Id, _expiredNodes));
    }

    private void EndLease(Effects effects)
    {
        if (_lease is not null) effects.Raise(new ClientLeaseEnded());
        _lease = null;
    }

    /// <summary>Whether the grants or reports of these nodes suffice.</summary>
    private bool IsWriteQuorum(NodeSet nodes, View view)
    {
        // A view with an electorate brings its own rule.
        if (_authority.QuorumRules is { } quorum) return quorum.IsWriteQuorum(nodes);

        // Below the protocol level of leases, no grants are exchanged, so this node's own grant or report suffices.
        if (IsBelowLeaseLevel(view)) return nodes.Contains(self);

        // The whole view suffices too, for one half of a two-node cluster, which has quorum without a majority.
        return nodes == view.Nodes || _authority.IsMajority(nodes);
    }

    /// <summary>
    /// Whether the view runs at a protocol level without leases. A node then relies on its contacts instead of grants.
    /// </summary>
    private static bool IsBelowLeaseLevel(View view) => view.Level < FeatureLevel.ClientLeases;

    /// <summary>The lease state of one node.</summary>
    /// <param name="LastRequest">That node's last request for a lease; null if it has made none.</param>
    /// <param name="GrantedUntil">The end of the lease that it has granted to this node in this view, or null.</param>
    /// <param name="PromisedUntil">The time until which it may rely on a grant from this node, or null.</param>
    /// <param name="ExpiredIn">The last view in which this node has reported that node's lease as expired.</param>
    private record struct Peer(
        ClientLeaseWanted? LastRequest, Instant? GrantedUntil, Instant? PromisedUntil, ViewId ExpiredIn);
}
