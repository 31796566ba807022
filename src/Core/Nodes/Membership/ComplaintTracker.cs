using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>Reports that the sender has dropped an invalid message from the given incarnation of a node.</summary>
[Wire(3, 20), Since(FeatureLevel.Complaints)]
internal sealed partial record PeerAccused(NodeId Node, ulong Incarnation) : Message;

/// <summary>
/// Handles invalid messages that were dropped (<see cref="PeerMisbehaved"/>). The layers above may be waiting for such
/// a message, so a new view is requested in which they start over. The peer is excluded only if two nodes have found it
/// at fault: healthy peers look faulty to a faulty node, and its accusation alone must not get them fenced.
/// </summary>
/// <remarks>
/// Each faulty incarnation has one complaint, and the response escalates in three steps. First, this node requests a
/// renewal, which is a new view of the same members. Second, if renewals do not help and this node is the only accuser,
/// it gives up coordination (<see cref="DemotedNodes"/>). Third, once two nodes accuse the peer, it is excluded for a
/// while (<see cref="ExcludedNodes"/>). The timer <c>LookDue</c> makes membership call <see cref="CheckTimeouts"/>.
/// </remarks>
internal sealed class ComplaintTracker(MembershipState state)
{
    /// <summary>How often the delay between renewals may double. It starts at the consensus timeout.</summary>
    private const int MaxDoublings = 5;

    /// <summary>How many nodes must accuse a peer before it is excluded.</summary>
    private const int AccusersToExclude = 2;

    private static readonly FindingKind InvalidMessage = new(
        "invalid-message", "has dropped an invalid {message} message of {peer}: {remedy}",
        "if this recurs, run 'ocf report', then restart the node that the warnings have in common; if it goes on, "
        + "stop that node, move its data directory away and start it again");

    /// <summary>How long after the last dropped message a complaint is forgotten.</summary>
    private static readonly TimeSpan RetentionTime = TimeSpan.FromMinutes(10);

    /// <summary>How long an incarnation is refused. Fencing usually ends it sooner.</summary>
    private static readonly TimeSpan ExclusionTime = TimeSpan.FromMinutes(1);

    private readonly List<Complaint> _complaints = [];

    // The earliest time at which the next renewal may be requested.
    private Instant _nextRenewalAt;

    // How many renewals have been requested since there was last no complaint.
    private int _renewalCount;

    // Whether a message was dropped after the last renewal was requested.
    private bool _isRenewalPending;

    public IEnumerable<Finding> Findings =>
        _complaints.Select(each => each.LastInvalidMessage).OfType<PeerMisbehaved>()
            .Select(last => CreateFinding(last, state.Configuration));

    /// <summary>
    /// This node, if it should hand over coordination; otherwise empty. Some messages go only to the coordinator, so no
    /// other node sees that they are invalid. If a renewal has not helped, the next member therefore takes over, gets
    /// those messages, and can become the second accuser.
    /// </summary>
    public NodeSet DemotedNodes
    {
        get
        {
            var canHandOver = state.View is { Level: >= FeatureLevel.Complaints, Members.Count: > 2 };
            var hasRenewalFailed = _renewalCount > 1; // A second one was needed, so the first did not help.
            if (!hasRenewalFailed || !canHandOver) return NodeSet.Empty;
            var isOnlyAccuser = _complaints.Exists(each => each.Accusers == NodeSet.Of(state.Self));
            return isOnlyAccuser ? NodeSet.Of(state.Self) : NodeSet.Empty;
        }
    }

    /// <summary>
    /// The nodes excluded for invalid messages. Empty while the others need their votes, because a faulty member does
    /// less harm than the loss of quorum.
    /// </summary>
    public NodeSet ExcludedNodes
    {
        get
        {
            if (_complaints.Count == 0 || state is not { View: { } view, Connectivity: { } connectivity })
                return NodeSet.Empty;
            var nodes = NodeSet.Empty;
            foreach (var complaint in _complaints)
            {
                var isExcluded = complaint.ExcludedUntil is not null;
                if (isExcluded && complaint.Incarnation == state.IncarnationOf(complaint.Node)) nodes += complaint.Node;
            }

            var remainingMembers = (view.Nodes & connectivity.Reachable) - nodes;
            return state.Contacts.HasOutrightQuorum(remainingMembers) ? nodes : NodeSet.Empty;
        }
    }

    public static Finding CreateFinding(PeerMisbehaved misbehavior, ClusterConfiguration configuration)
    {
        var peer = configuration.NameOf(misbehavior.Node);
        return InvalidMessage.Of(misbehavior.Message.GetType().Name, peer) with { Subject = peer };
    }

    /// <summary>
    /// Records an invalid message that this node has dropped. If its sender is provably at fault, sends an accusation
    /// to the other members, at most once per heartbeat.
    /// </summary>
    public void Handle(Instant now, PeerMisbehaved misbehavior, Effects effects)
    {
        var complaint = GetOrAddComplaint(now, misbehavior.Node, effects);
        complaint.LastInvalidMessage = misbehavior;
        _isRenewalPending = true;
        if (!misbehavior.IsSenderAtFault || now < complaint.NextAccusationAt) return;
        complaint.NextAccusationAt = now + state.Timing.Heartbeat;
        if (state.View is { Level: >= FeatureLevel.Complaints } view)
            effects.Send(
                view.Nodes - state.Self - misbehavior.Node, new PeerAccused(misbehavior.Node, complaint.Incarnation));
        AddAccuser(now, complaint, state.Self, effects);
    }

    /// <summary>Counts another member's accusation, if it concerns the current incarnation of a third node.</summary>
    public void Handle(Instant now, NodeId from, PeerAccused accusation, Effects effects)
    {
        var isFromMember = state.View?.Contains(from) == true;
        var accusesThirdNode = accusation.Node != from && accusation.Node != state.Self;
        if (!isFromMember || !accusesThirdNode) return;

        // Incarnation zero stands for a node that was never heard.
        if (accusation.Incarnation > 0 && accusation.Incarnation == state.IncarnationOf(accusation.Node))
            AddAccuser(now, GetOrAddComplaint(now, accusation.Node, effects), from, effects);
    }

    /// <summary>
    /// Expires old complaints, and requests a new view if one is needed. Requests back off exponentially, so that a
    /// peer that keeps misbehaving cannot stop the others from working.
    /// </summary>
    public void CheckTimeouts(Instant now, Effects effects)
    {
        if (_complaints.Count == 0) return;
        if (_isRenewalPending && now >= _nextRenewalAt && state.Phase == MembershipPhase.Stable)
        {
            var backoff = new TimeSpan(state.Timing.Consensus.Ticks << Math.Min(_renewalCount, MaxDoublings));
            _renewalCount++;
            _isRenewalPending = false;
            _nextRenewalAt = now + backoff;
            state.MarkViewOutdated();
            effects.After(backoff, LookDue.Instance);
        }

        for (var i = _complaints.Count - 1; i >= 0; i--)
        {
            var complaint = _complaints[i];
            if (now >= complaint.ExcludedUntil) complaint.ExcludedUntil = null;

            // A restart of the accused ends the complaint, but only after the pending renewal has been requested.
            var hasRestarted = complaint.Incarnation != state.IncarnationOf(complaint.Node);
            if (now >= complaint.ExpiresAt || (hasRestarted && !_isRenewalPending)) _complaints.RemoveAt(i);
            else if (now >= complaint.ExpiryTimerAt) ScheduleExpiry(now, complaint, effects);
        }

        if (_complaints.Count == 0) _renewalCount = 0;
    }

    /// <summary>Finds or creates the complaint about a node's current incarnation, and postpones its expiry.</summary>
    private Complaint GetOrAddComplaint(Instant now, NodeId node, Effects effects)
    {
        _complaints.RemoveAll(each => each.Node == node && each.Incarnation != state.IncarnationOf(node));
        var complaint = _complaints.Find(each => each.Node == node);
        if (complaint is null)
        {
            complaint = new Complaint(node, state.IncarnationOf(node));
            _complaints.Add(complaint);
        }
        complaint.ExpiresAt = now + RetentionTime;
        if (now >= complaint.ExpiryTimerAt) ScheduleExpiry(now, complaint, effects);
        return complaint;
    }

    private static void ScheduleExpiry(Instant now, Complaint complaint, Effects effects)
    {
        complaint.ExpiryTimerAt = complaint.ExpiresAt;
        effects.After(complaint.ExpiresAt - now, LookDue.Instance);
    }

    private static void AddAccuser(Instant now, Complaint complaint, NodeId accuser, Effects effects)
    {
        complaint.Accusers += accuser;
        var isAlreadyExcluded = complaint.ExcludedUntil is not null;
        if (complaint.Accusers.Count < AccusersToExclude || isAlreadyExcluded) return;
        complaint.ExcludedUntil = now + ExclusionTime;
        effects.After(ExclusionTime, LookDue.Instance);
    }

    /// <summary>What this node knows about the invalid messages of one incarnation of a peer.</summary>
    private sealed class Complaint(NodeId node, ulong incarnation)
    {
        public NodeId Node => node;

        public ulong Incarnation => incarnation;

        /// <summary>
        /// The last invalid message that this node dropped, or null if only other nodes have complained.
        /// </summary>
        public PeerMisbehaved? LastInvalidMessage { get; set; }

        /// <summary>The nodes that have found the accused node at fault.</summary>
        public NodeSet Accusers { get; set; }

        /// <summary>Null while the node is not excluded.</summary>
        public Instant? ExcludedUntil { get; set; }

        /// <summary>The earliest time at which this node may send another accusation.</summary>
        public Instant NextAccusationAt { get; set; }

        /// <summary>When the complaint is forgotten. Each new invalid message or accusation postpones this.</summary>
        public Instant ExpiresAt { get; set; }

        /// <summary>
        /// When the last expiry timer fires. If <see cref="ExpiresAt"/> has moved on by then, another timer is set.
        /// </summary>
        public Instant ExpiryTimerAt { get; set; }
    }
}
