using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Merges the process groups of nodes that come from different views. Each node first announces which of its clients
/// are members of which groups. The announcements are items in the total order, and no other item is ordered until
/// every node has finished announcing. All nodes thus apply the later items to the same table of groups.
/// </summary>
/// <remarks>
/// The progress of the announcements is derived from the total order, so nodes that move to the next view together
/// continue from the same point.
/// </remarks>
internal sealed class MergeAnnouncements(GroupTable table, OutgoingItemQueue outgoing, LongMessageTracker longMessages)
{
    // The nodes that have not finished announcing their members.
    private NodeSet _announcingNodes;

    // Whether a merge has begun whose end has not been reported to the caller.
    private bool _isMerging;

    /// <summary>
    /// Begins a new view, and begins a merge if its nodes come from different views. At this point the table has only
    /// the group members on the nodes in <paramref name="nodesFromSameView"/>.
    /// </summary>
    /// <param name="nodes">The nodes of the new view.</param>
    /// <param name="nodesFromSameView">The nodes that come from the same previous view as this node.</param>
    public void BeginView(NodeSet nodes, NodeSet nodesFromSameView)
    {
        Invariant.That(nodes.Contains(nodesFromSameView) && !nodesFromSameView.IsEmpty);
        if (nodesFromSameView == nodes)
        {
            // No new merge is needed. If an earlier one is unfinished, it continues without the nodes that have left.
            SetAnnouncingNodes(_announcingNodes & nodes);
            return;
        }

        _announcingNodes = nodes;
        _isMerging = true;
        // Hold back this node's ordinary items until the merge ends. The announcements are queued ahead of them.
        outgoing.HoldBack();
        QueueAnnouncements();
    }

    /// <summary>
    /// Whether the item may come next in the order. During a merge, only the announcements of nodes that have not
    /// finished announcing may come. Outside a merge, any item but an announcement may come.
    /// </summary>
    public bool IsExpected(GroupItem item) =>
        item.IsMergeAnnouncement ? _announcingNodes.Contains(item.From.Node) : _announcingNodes.IsEmpty;

    /// <summary>Notes a delivered item, which may complete a node's announcement.</summary>
    public void OnDelivered(GroupItem item)
    {
        Invariant.That(IsExpected(item));
        // Announced is the end mark, the last item of a node's announcements.
        if (item.Kind == GroupItemKind.Announced) SetAnnouncingNodes(_announcingNodes - item.From.Node);
    }

    /// <summary>Returns true once per merge, when all nodes have announced their members.</summary>
    public bool TryFinishMerge()
    {
        Invariant.That(_isMerging || _announcingNodes.IsEmpty);
        if (!_isMerging || !_announcingNodes.IsEmpty) return false;
        _isMerging = false;
        return true;
    }

    private void SetAnnouncingNodes(NodeSet announcingNodes)
    {
        Invariant.That(_announcingNodes.Contains(announcingNodes));
        _announcingNodes = announcingNodes;
        if (announcingNodes.IsEmpty) outgoing.ReleaseHeld();
    }

    /// <summary>Queues this node's announcements: its unfinished long messages, its members, and an end mark.</summary>
    private void QueueAnnouncements()
    {
        Invariant.That(!_announcingNodes.IsEmpty);
        foreach (var (group, id) in longMessages.Unfinished)
            if (outgoing.IsOwn(id))
                outgoing.AddAhead(new GroupItem(GroupItemKind.Unfinished, group, id, Number: 0, Content: default));
        foreach (var group in table.GroupNames)
        {
            foreach (var (id, member) in table.MembersOf(group))
            {
                if (!outgoing.IsOwn(id)) continue;
                outgoing.AddAhead(new GroupItem(
                    GroupItemKind.Present, group, id, Number: 0, member.Text, To: member.Donor, Rules: member.Rules,
                    State: member.State, About: member.StateRequestNumber, Process: member.Process));
            }
        }
        outgoing.AddAhead(
            new GroupItem(GroupItemKind.Announced, Group: "", outgoing.CreateClientId(), Number: 0, Content: default));
    }
}
