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
internal sealed class Complaints(MembershipState state)
{
    private const int MaxDoublings = 5;

    private static readonly FindingKind InvalidMessage = new(
        "invalid-message", "has dropped an invalid {message} message of {peer}: {remedy}",
        "if this recurs, run 'ocf report', then restart the node that the warnings have in common; if it goes on, "
        + "stop that node, move its data directory away and start it again");

    /// <summary>How long after the last dropped message a complaint is forgotten.</summary>
    private static readonly TimeSpan Memory = TimeSpan.FromMinutes(10);

    /// <summary>How long an incarnation is refused. Fencing usually ends it sooner.</summary>
    private static readonly TimeSpan Exclusion = TimeSpan.FromMinutes(1);

    private readonly List<Complaint> _open = [];

    // A renewal is a request for a new view. These fields hold the earliest time of the next one, the number so far,
    // and whether one is pending.
    private Instant _renewFrom;
    private int _renewals;
    private bool _isRenewalWanted;

    public IEnumerable<Finding> Findings =>
        _open.Select(each => each.Last).OfType<PeerMisbehaved>().Select(last => FindingOf(last, state.Configuration));

    /// <summary>
    /// This node, if it should hand over coordination; otherwise empty. Some messages go only to the coordinator, so if
    /// a new view has not helped, the next member takes over and can become the second accuser.
    /// </summary>
    public NodeSet Yielding
    {
        get
        {
            var canHandOver = state.View is { Level: >= FeatureLevel.Complaints, Members.Count: > 2 };
            if (_renewals <= 1 || !canHandOver) return NodeSet.Empty;
            var isOnlyAccuser = _open.Exists(each => each.Witnesses == NodeSet.Of(state.Self));
            return isOnlyAccuser ? NodeSet.Of(state.Self) : NodeSet.Empty;
        }
    }

    /// <summary>
    /// The nodes excluded for invalid messages. Empty while the others need their votes, because a faulty member does
    /// less harm than the loss of quorum.
    /// </summary>
    public NodeSet Excluded
    {
        get
        {
            if (_open.Count == 0 || state is not { View: { } view, Connectivity: { } connectivity })
                return NodeSet.Empty;
            var nodes = NodeSet.Empty;
            foreach (var each in _open)
                if (each.ExcludedUntil is not null && each.Incarnation == state.IncarnationOf(each.Node))
                    nodes += each.Node;
            return state.Contacts.WinsOutright((view.Nodes & connectivity.Reachable) - nodes) ? nodes : NodeSet.Empty;
        }
    }

    public static Finding FindingOf(PeerMisbehaved wrong, ClusterConfiguration configuration)
    {
        var peer = configuration.NameOf(wrong.Node);
        return InvalidMessage.Of(wrong.Message.GetType().Name, peer) with { Subject = peer };
    }

    /// <summary>
    /// Records an invalid message that this node has dropped. If its sender is provably at fault, accuses the sender
    /// before the other members, at most once per heartbeat.
    /// </summary>
    public void Handle(Instant now, PeerMisbehaved wrong, Effects effects)
    {
        var complaint = Open(now, wrong.Node, effects);
        complaint.Last = wrong;
        _isRenewalWanted = true;
        if (!wrong.IsSenderAtFault || now < complaint.AccuseFrom) return;
        complaint.AccuseFrom = now + state.Timing.Heartbeat;
        if (state.View is { Level: >= FeatureLevel.Complaints } view)
            effects.Send(view.Nodes - state.Self - wrong.Node, new PeerAccused(wrong.Node, complaint.Incarnation));
        AddWitness(now, complaint, state.Self, effects);
    }

    /// <summary>Counts another member's accusation, if it concerns the current incarnation of a third node.</summary>
    public void Handle(Instant now, NodeId from, PeerAccused accused, Effects effects)
    {
        if (state.View?.Contains(from) != true || accused.Node == from || accused.Node == state.Self) return;
        if (accused.Incarnation > 0 && accused.Incarnation == state.IncarnationOf(accused.Node))
            AddWitness(now, Open(now, accused.Node, effects), from, effects);
    }

    /// <summary>
    /// Expires old complaints, and requests a new view if one is needed. Requests back off exponentially, so that a
    /// peer that keeps misbehaving cannot stop the others from working.
    /// </summary>
    public void Review(Instant now, Effects effects)
    {
        if (_open.Count == 0) return;
        if (_isRenewalWanted && now >= _renewFrom && state.Phase == MembershipPhase.Stable)
        {
            var pause = new TimeSpan(state.Timing.Consensus.Ticks << Math.Min(_renewals, MaxDoublings));
            _renewals++;
            _isRenewalWanted = false;
            _renewFrom = now + pause;
            state.Outdate();
            effects.After(pause, LookDue.Instance);
        }

        for (var i = _open.Count - 1; i >= 0; i--)
        {
            var each = _open[i];
            if (now >= each.ExcludedUntil) each.ExcludedUntil = null;
            var hasRestarted = each.Incarnation != state.IncarnationOf(each.Node);
            if (now >= each.Until || (hasRestarted && !_isRenewalWanted)) _open.RemoveAt(i);
            else if (now >= each.TimerAt) Arm(now, each, effects);
        }

        if (_open.Count == 0) _renewals = 0;
    }

    /// <summary>Finds or creates the complaint about a node's current incarnation, and postpones its expiry.</summary>
    private Complaint Open(Instant now, NodeId node, Effects effects)
    {
        _open.RemoveAll(each => each.Node == node && each.Incarnation != state.IncarnationOf(node));
        var complaint = _open.Find(each => each.Node == node);
        if (complaint is null)
        {
            complaint = new Complaint(node, state.IncarnationOf(node));
            _open.Add(complaint);
        }
        complaint.Until = now + Memory;
        if (now >= complaint.TimerAt) Arm(now, complaint, effects);
        return complaint;
    }

    private static void Arm(Instant now, Complaint complaint, Effects effects)
    {
        complaint.TimerAt = complaint.Until;
        effects.After(complaint.Until - now, LookDue.Instance);
    }

    private static void AddWitness(Instant now, Complaint complaint, NodeId witness, Effects effects)
    {
        complaint.Witnesses += witness;
        if (complaint.Witnesses.Count < 2 || complaint.ExcludedUntil is not null) return;
        complaint.ExcludedUntil = now + Exclusion;
        effects.After(Exclusion, LookDue.Instance);
    }

    private sealed class Complaint(NodeId node, ulong incarnation)
    {
        public NodeId Node => node;

        public ulong Incarnation => incarnation;

        /// <summary>
        /// The last invalid message that this node dropped, or null if only other nodes have complained.
        /// </summary>
        public PeerMisbehaved? Last { get; set; }

        /// <summary>The nodes that have found the accused node at fault.</summary>
        public NodeSet Witnesses { get; set; }

        /// <summary>Null while the node is not excluded.</summary>
        public Instant? ExcludedUntil { get; set; }

        public Instant AccuseFrom { get; set; }

        public Instant Until { get; set; }

        public Instant TimerAt { get; set; }
    }
}
