using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>Collects the acceptances of a proposal on the proposing node, and builds the view from them.</summary>
/// <remarks>
/// <list type="number">
/// <item>One node, the "founder" of the new view, proposes a set of members.</item>
/// <item>Each member answers with an <c>Accept</c>, in which it promises to join no older view.</item>
/// <item>When all have answered, the founder calls <see cref="BuildView"/>.</item>
/// </list>
/// A view orders its members by age, oldest first, and the oldest one coordinates. A member is "new", and has no vote,
/// if its store was empty or was rolled back to an older state. A view id is "packed" into one number for comparison.
/// </remarks>
internal sealed class Proposal(Propose propose)
{
    // By node index: the acceptance of each member; null until it has answered.
    private readonly Accept?[] _accepts = new Accept?[propose.Members.IndexLimit];

    public Propose Propose => propose;

    public ulong Epoch => propose.Epoch;

    /// <summary>The members that have not answered yet.</summary>
    public NodeSet AwaitedMembers { get; private set; } = propose.Members;

    /// <summary>
    /// When the proposal left this node; the maximum instant until then. The timeouts for the answers count from this
    /// time.
    /// </summary>
    public Instant SentAt { get; set; } = new(long.MaxValue);

    public void AddAcceptance(NodeId from, Accept accept)
    {
        Invariant.That(
            AwaitedMembers.Contains(from) && accept.Epoch == Epoch && accept.Level == propose.Level,
            AwaitedMembers, from, (accept.Epoch, accept.Level), (Epoch, propose.Level));
        _accepts[from.Index] = accept;
        AwaitedMembers -= from;
    }

    /// <summary>Builds the view that all members have accepted.</summary>
    /// <param name="demoted">Members that would be poor coordinators now, and so count as the youngest.</param>
    /// <param name="configuration">The configuration with the promised votes.</param>
    /// <param name="quorateView">The founder's view, if it has quorum under its electorates; otherwise null.</param>
    public View BuildView(NodeId founder, NodeSet demoted, ClusterConfiguration configuration, View? quorateView)
    {
        Invariant.That(
            AwaitedMembers.IsEmpty && propose.Members.Contains(founder), AwaitedMembers, propose.Members, founder);

        var continuedView = FindContinuedView(founder);

        // Stays true if no member has promised another proposer a view after the continued one.
        var followsDirectly = true;

        // While the option 'two-node' is being turned on or off: the nodes without which the view has no quorum.
        var requiredNodes = NodeSet.Empty;
        var rolledBack = FindRolledBackNodes();

        // By node index: the newest incarnation with which any member has agreed to be in a view. Every member needs an
        // entry, or a confirmation that an older incarnation of the node is off would count again.
        var lastSeen = new ulong[_accepts[founder.Index]?.LastSeen.Count ?? 0];
        Invariant.That(lastSeen.Length >= propose.Members.IndexLimit, lastSeen.Length, propose.Members.IndexLimit);
        var membersByAge = new List<Member>(propose.Members.Count);
        foreach (var node in propose.Members)
        {
            var accept = _accepts[node.Index];
            Invariant.That(accept is not null, propose.Members, AwaitedMembers);
            IncarnationList.Merge(lastSeen, accept.LastSeen);
            var lastViewPromisedElsewhere = accept.Before;
            followsDirectly &= lastViewPromisedElsewhere <= continuedView;
            if (!IsTwoNodeChangeComplete(accept)) requiredNodes |= accept.Required;

            // Born is the epoch in which the node joined its current view, or zero if it has no view.
            var keepsAge = accept.View == continuedView && accept.Born > 0 && !demoted.Contains(node);
            var isNew = accept.IsNew || rolledBack.Contains(node);
            membersByAge.Add(new Member(node, accept.Incarnation, keepsAge ? accept.Born : Epoch, isNew));
        }

        membersByAge.Sort(static (a, b) => a.Born != b.Born ? a.Born.CompareTo(b.Born) : a.Node.CompareTo(b.Node));
        var id = new ViewId(Epoch, founder);
        var areAllNew = membersByAge.TrueForAll(member => member.IsNew);
        var electorates = BuildElectorates(configuration, quorateView, rolledBack);

        // A view that founds a cluster, or has required nodes, applies the zone rules at once if it wins under them.
        if (propose.Level >= FeatureLevel.FoundingZones && (areAllNew || !requiredNodes.IsEmpty))
            electorates = electorates?.WithInitialZones(id.Packed, propose.Members, configuration);

        // If all members are new, they would normally found a cluster. They must not if there is evidence that the
        // cluster exists already, and an absent node may have its data. Such a view can only wait to join the cluster.
        var isNodeAbsent = !propose.Members.Contains(configuration.MemberNodes);
        var mustNotFoundCluster = areAllNew && isNodeAbsent && HasEvidenceOfCluster(rolledBack);

        // 'two-node' applies only under an electorate that has no rule but the majority. If none is in force, no node
        // of a pair can be a quorum alone, and so no nodes need to be required.
        if (electorates is { History.HasMajorityOnlyElectorate: false }) requiredNodes = NodeSet.Empty;
        var directPredecessor = followsDirectly ? continuedView : 0;
        return new View(
            id, membersByAge, lastSeen, propose.Level, directPredecessor, FindRemoteNodes(lastSeen), propose.Votes,
            requiredNodes,
            electorates, rolledBack, mustNotFoundCluster);
    }

    /// <summary>
    /// Returns the packed id of the view whose members keep their age; zero for none. All other nodes count as joining
    /// now, so a node that was partitioned cannot return as the oldest and take over from those that kept working.
    /// </summary>
    private ulong FindContinuedView(NodeId founder)
    {
        var founderView = _accepts[founder.Index]?.View ?? 0;
        if (founderView != 0) return founderView;

        // Only in a cluster with an earlier release can the founder have no view. Use the newest view of any member.
        return _accepts.Max(accept => accept?.View ?? 0);
    }

    /// <summary>Whether a rolled-back member once had a vote, or a member reports that the cluster exists.</summary>
    private bool HasEvidenceOfCluster(NodeSet rolledBack) =>
        rolledBack.Overlaps(FindVoters()) || _accepts.Any(accept => accept?.OnlyJoins == true);

    /// <summary>
    /// Whether it is proved that <c>two-node</c> has been turned off safely, so that this member's required nodes no
    /// longer apply. The member names the last view of the pair in which its log was complete. Some acceptance must
    /// confirm that the pair ended directly after that view. See <see cref="PairTransition"/>.
    /// </summary>
    private bool IsTwoNodeChangeComplete(Accept accept) =>
        accept.LastPairView != 0 && _accepts.Any(other => other?.PairEndedAfter == accept.LastPairView);

    /// <summary>The nodes that have accepted, and have a vote.</summary>
    public NodeSet FindVoters() => propose.Members.Where(node => _accepts[node.Index] is { IsNew: false });

    /// <summary>Returns the members whose stores lack a promise that another member remembers.</summary>
    private NodeSet FindRolledBackNodes()
    {
        var rolledBack = NodeSet.Empty;
        foreach (var node in propose.Members)
        {
            // Members of an earlier protocol level send no memory of promises.
            if (_accepts[node.Index] is not { Memory: { } ownMemory }) continue;

            foreach (var peer in propose.Members - node)
            {
                // By node index: the last promise of each node that the peer remembers. Incarnation zero means none.
                if (_accepts[peer.Index]?.Memory?.Peers is not { } marks || node.Index >= marks.Count) continue;
                var peerRemembersPromise = marks[node.Index].Incarnation > 0;
                if (peerRemembersPromise && ownMemory.LacksPromise(marks[node.Index])) rolledBack += node;
            }
        }

        return rolledBack;
    }

    /// <summary>Combines the members' electorate reports. Returns null if no member has sent one.</summary>
    private ViewElectorates? BuildElectorates(ClusterConfiguration configuration, View? quorateView, NodeSet rolledBack)
    {
        if (_accepts.All(accept => accept?.Electorates is null)) return null;

        // The view inherits the quorum of the previous one if it has all its members, and none of them has promised
        // another view in between.
        var inheritsQuorum = quorateView is not null && propose.Members.Contains(quorateView.Nodes)
            && quorateView.Members.All(member => ComesDirectlyFrom(member.Node, quorateView));
        return ViewElectorates.Combine(propose.Members, configuration, GetReport, inheritsQuorum);

        ElectorateReport? GetReport(NodeId node)
        {
            if (_accepts[node.Index] is not { Electorates: { } report } accept) return null;

            // Known is the newest view in which the member's log has caught up. The member may have lost that log if
            // its store was rolled back, or if it has no vote in a cluster that exists already (OnlyJoins). It then
            // counts as never having caught up (zero).
            var mayHaveLostLog = rolledBack.Contains(node) || accept.OnlyJoins;
            return report with { Known = mayHaveLostLog ? 0 : report.Known };
        }
    }

    /// <summary>Whether the node has accepted while in the given view, and has promised no later one.</summary>
    private bool ComesDirectlyFrom(NodeId node, View view) =>
        _accepts[node.Index] is { } accept && accept.View == view.Id.Packed && accept.Before <= accept.View;

    /// <summary>
    /// Returns the remote nodes of the view. A remote node is included only if its proposed incarnation is the newest
    /// that any member has seen. It may work only in that incarnation, which every member has persisted.
    /// </summary>
    private NodeSet FindRemoteNodes(ulong[] lastSeen)
    {
        Invariant.That(lastSeen.Length >= propose.Lives.Count, lastSeen.Length, propose.Lives.Count);
        var currentNodes = NodeSet.Empty;

        if (propose.Level < FeatureLevel.RemoteNodes) return currentNodes;

        // Lives holds the proposed incarnation of each member and remote node by node index, and zero for other nodes.
        for (var i = 0; i < propose.Lives.Count; i++)
            if (propose.Lives[i] > 0 && propose.Lives[i] == lastSeen[i])
                currentNodes += new NodeId((byte)i);
        return currentNodes - propose.Members;
    }
}
