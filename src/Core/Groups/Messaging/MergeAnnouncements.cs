using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Merges the group membership of nodes that come from different views. Each node first announces its members, so that
/// all later items mean the same on all nodes. Nothing else is ordered until every node has done so.
/// </summary>
/// <remarks>
/// The progress of the announcements is derived from the total order, so nodes that move to the next view together
/// continue from the same point.
/// </remarks>
internal sealed class MergeAnnouncements(GroupTable table, OutgoingItemQueue outgoing, LongMessageTracker longMessages)
{
    // The nodes that have not finished announcing their members.
    private NodeSet _unannounced;

    // Whether a merge has begun whose end has not been reported to the caller.
    private bool _isMerging;

    /// <summary>
    /// Begins a new view. At this point the table has only members on the nodes that come from the same previous view.
    /// </summary>
    public void BeginView(NodeSet nodes, NodeSet together)
    {
        Invariant.That(nodes.Contains(together) && !together.IsEmpty);
        if (together == nodes)
        {
            SetUnannounced(_unannounced & nodes);
            return;
        }

        _unannounced = nodes;
        _isMerging = true;
        outgoing.HoldBack();
        QueueAnnouncements();
    }

    /// <summary>
    /// Whether the item may come next in the order. During a merge only announcements may, and afterwards none.
    /// </summary>
    public bool IsExpected(GroupItem item) =>
        item.IsMergeAnnouncement ? _unannounced.Contains(item.From.Node) : _unannounced.IsEmpty;

    /// <summary>Notes a delivered item, which may complete a node's announcement.</summary>
    public void OnDelivered(GroupItem item)
    {
        Invariant.That(IsExpected(item));
        if (item.Kind == GroupItemKind.Announced) SetUnannounced(_unannounced - item.From.Node);
    }

    /// <summary>Returns true once per merge, when all nodes have announced their members.</summary>
    public bool TryFinishMerge()
    {
        Invariant.That(_isMerging || _unannounced.IsEmpty);
        if (!_isMerging || !_unannounced.IsEmpty) return false;
        _isMerging = false;
        return true;
    }

    private void SetUnannounced(NodeSet unannounced)
    {
        Invariant.That(_unannounced.Contains(unannounced));
        _unannounced = unannounced;
        if (unannounced.IsEmpty) outgoing.ReleaseHeld();
    }

    /// <summary>Queues this node's announcements: its unfinished long messages, its members, and an end mark.</summary>
    private void QueueAnnouncements()
    {
        Invariant.That(!_unannounced.IsEmpty);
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
