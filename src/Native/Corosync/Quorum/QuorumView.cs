using Ocf.Nodes;

namespace Ocf.Native;

/// <summary>A view in Corosync's terms.</summary>
/// <param name="Members">In the order of their ids.</param>
internal sealed record QuorumView(ViewId Id, bool IsQuorate, (uint Id, ulong Incarnation)[] Members)
{
    public RingId Ring => new(NodeList.ToCorosyncId(Id.Founder.Index), Id.Epoch);

    public uint[] Ids => [.. Members.Select(member => member.Id)];

    /// <summary>
    /// Builds the view from a status. A node without a view is listed alone, because under Corosync a node is always in
    /// its own view.
    /// </summary>
    public static QuorumView Create(NodeList nodes)
    {
        if (nodes.Details.View is not { } view)
            return new(ViewId.None, IsQuorate: false, [(NodeList.ToCorosyncId(nodes.Self.Number), 0)]);
        var members = view.Members.Select(each => (NodeList.ToCorosyncId(each.Node.Index), each.Incarnation));
        return new(view.Id, nodes.IsQuorate, [.. members.Order()]);
    }

    /// <summary>
    /// Builds the view from a membership update. Returns null if the update is not enough, so that the caller must
    /// fetch a fresh status.
    /// </summary>
    public static QuorumView? Create(MembershipTold response, NodeList nodes)
    {
        (uint, ulong)[] members =
        [
            .. from node in nodes.All
               join member in response.Members on node.Name equals member.Name
               select (NodeList.ToCorosyncId(node.Number), member.Incarnation),
        ];
        var hasUnknownMember = members.Length < response.Members.Count;
        // Under Corosync's rules, the lone survivor of a two-node cluster has quorum even before it has fenced its
        // peer. A membership update reports no quorum then, and only a status shows it.
        var mayBeSurvivor = response is { IsQuorate: false, Members.Count: < 2 };
        if (hasUnknownMember || mayBeSurvivor) return null;
        return new(ViewId.FromPacked(response.View), response.IsQuorate, members);
    }

    /// <summary>
    /// Returns the ids of the members that are not in the other view. A node that restarted in between counts as having
    /// both left and joined.
    /// </summary>
    public uint[] GetIdsNotIn(QuorumView other) => [.. Members.Except(other.Members).Select(member => member.Id)];
}
