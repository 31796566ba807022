using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Lists the nodes that run no resource outside its <c>quorum-scope</c>, according to the given revision of the
/// configuration. A member sends the set that it knows, and the coordinator sends the set that it has computed.
/// </summary>
[Wire(7, 60), Since(FeatureLevel.Confinement)]
internal sealed partial record ConfinedNodes(ViewId View, ulong Revision, NodeSet Nodes) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>
/// Tracks the confined nodes: those known to run no resource of another zone (paper 4.4.5). A zone recovers its own
/// resources without waiting for confined nodes to be fenced, because their fence devices may be lost with their site.
/// </summary>
/// <remarks>
/// The configuration alone does not prove confinement. A resource may have been given its <c>quorum-scope</c> while it
/// ran outside that zone. But once a node has reported all resources of other zones as stopped, it stays confined
/// until a new revision changes the scopes.
/// <para>
/// The head of the view is its oldest member, and is the coordinator if there is quorum. <c>view.Coordinator</c> names
/// the head even without quorum. The set of confined nodes is kept up to date as follows:
/// <list type="number">
/// <item>Each member sends its revision and its copy of the set to the head (<see cref="SendReport"/>).</item>
/// <item>From these messages, the head learns whether its own revision is the newest, and whose copy is out of date
/// (<see cref="Handle"/>).</item>
/// <item>The head computes the set from the members' resource states, and sends it out (<see cref="Update"/>).</item>
/// <item>The members keep their copies, because the head may be lost with its site.</item>
/// </list>
/// </para>
/// </remarks>
internal sealed class ConfinementTracker(ManagerView view)
{
    private NodeSet _confinedNodes;

    // The members that have sent their revision in this view, and the newest of those revisions.
    private NodeSet _membersWithKnownRevision;
    private ulong _newestRevision;

    // The members whose copy of the set may differ from this node's.
    private NodeSet _membersNeedingCopy;

    /// <summary>The confined nodes. The head of the view trusts none until its set is known to be current.</summary>
    public NodeSet Nodes => !view.IsHead || IsSetCurrent ? _confinedNodes : NodeSet.Empty;

    /// <summary>
    /// Whether all members have reported and none has a newer revision. Quorums intersect, so every revision under
    /// which a resource was started is known to some member.
    /// </summary>
    private bool IsSetCurrent => _membersWithKnownRevision.Contains(view.Members) && _newestRevision <= Revision;

    private ulong Revision => view.Configuration.Agreed.Number;

    /// <summary>Whether the protocol level supports confinement, and some group has a <c>quorum-scope</c>.</summary>
    private bool IsInUse =>
        view.Current is { Level: >= FeatureLevel.Confinement }
        && ZoneQuorum.GetOrCreate(view.Configuration).ScopedGroups.Length > 0;

    /// <summary>
    /// Whether every resource with a <c>quorum-scope</c> in the next configuration had a scope of the same nodes in the
    /// previous one.
    /// </summary>
    public static bool PreservesScopes(ClusterConfiguration previous, ClusterConfiguration next) =>
        !ListScopes(next).Except(ListScopes(previous)).Any();

    /// <summary>Resets the state of the previous view.</summary>
    public void BeginView()
    {
        _membersWithKnownRevision = NodeSet.Empty;
        _newestRevision = 0;
        _membersNeedingCopy = NodeSet.Empty;
    }

    public void OnReconfigured(ClusterConfiguration previous, Effects effects)
    {
        // The set stays valid only if the scopes are unchanged. If this node has skipped a revision, it cannot know
        // that, because the skipped revision may have had other scopes.
        var keepsScopes = Revision == previous.Agreed.Number + 1 && PreservesScopes(previous, view.Configuration);
        _confinedNodes = keepsScopes ? _confinedNodes & view.Configuration.AllNodes : NodeSet.Empty;
        _membersNeedingCopy = view.Members;
        SendReport(effects);
    }

    /// <summary>Sends this node's revision and its copy of the set to the coordinator.</summary>
    public void SendReport(Effects effects)
    {
        if (IsInUse) effects.Send(view.Coordinator, new ConfinedNodes(view.Id, Revision, _confinedNodes));
    }

    /// <summary>
    /// Handles the set sent by a member or the coordinator. Returns true if the coordinator needs a new plan.
    /// </summary>
    public bool Handle(NodeId from, ConfinedNodes confined)
    {
        // On an ordinary member: adopt the coordinator's set, if both have the same revision.
        if (!view.IsHead && view.IsFromCoordinator(from, confined.View) && confined.Revision == Revision)
            _confinedNodes = confined.Nodes;
        // The rest runs on the head, for a member's report.
        if (!view.IsReportToThisHead(from, confined.View)) return false;
        _membersWithKnownRevision += from;
        _newestRevision = Math.Max(_newestRevision, confined.Revision);
        if (confined.Nodes != _confinedNodes) _membersNeedingCopy += from;
        return IsSetCurrent;
    }

    /// <summary>
    /// On the head: recomputes the set from the resource states that the members report, and sends it to the members
    /// whose copy is out of date.
    /// </summary>
    public void Update(MemberReports reports, Effects effects)
    {
        if (!IsSetCurrent || !IsInUse || !reports.AreComplete) return;
        var zones = ZoneQuorum.GetOrCreate(view.Configuration);
        var table = reports.Table;
        var notProvenConfined = NodeSet.Empty;
        var runningForeignResources = NodeSet.Empty;
        foreach (var group in zones.ScopedGroups)
        foreach (var resource in group.Members)
        {
            var membersOutsideZone = view.Members - zones.NodesIn(group.QuorumScope);
            var notStopped = membersOutsideZone - table.In(resource.Index, ResourceState.Stopped);
            notProvenConfined |= notStopped;
            runningForeignResources |= notStopped - table.In(resource.Index, ResourceState.Unknown);
        }

        // A member becomes confined once all resources of other zones are stopped on it. It stays confined until such a
        // resource is seen active there. A resource in the state Unknown neither proves nor disproves confinement.
        var confinedNodes = (_confinedNodes - runningForeignResources) | (view.Members - notProvenConfined);
        // A changed set goes to all members, and an unchanged one only to those whose copy may differ.
        var receivers = (confinedNodes == _confinedNodes ? _membersNeedingCopy : view.Members) - view.Self;
        _confinedNodes = confinedNodes;
        _membersNeedingCopy = NodeSet.Empty;
        if (!receivers.IsEmpty) effects.Send(receivers, new ConfinedNodes(view.Id, Revision, confinedNodes));
    }

    private static IEnumerable<(string Resource, NodeSet Nodes)> ListScopes(ClusterConfiguration cluster) =>
        ZoneQuorum.GetOrCreate(cluster).ScopedGroups.SelectMany(group => group.Members.Select(
            resource => (resource.Id, ZoneQuorum.GetOrCreate(cluster).NodesIn(group.QuorumScope))));
}
