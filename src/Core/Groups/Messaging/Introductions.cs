using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Nodes that come from different views first name their members, so that all later items mean the same on all nodes.
/// Nothing else is put in order before each node has done that.
/// </summary>
/// <remarks>
/// How far the introductions are follows from the common order, so nodes that go to the next view together go on there.
/// </remarks>
internal sealed class Introductions(GroupTable table, OwnItems own, LongMessages messages)
{
    private NodeSet _unannounced;
    private bool _haveBegun;

    /// <summary>A new view begins. The table has only members on nodes that come to it together.</summary>
    public void Begin(NodeSet nodes, NodeSet together)
    {
        Invariant.That(nodes.Contains(together) && !together.IsEmpty);
        if (together == nodes)
        {
            GoOn(_unannounced & nodes);
            return;
        }

        (_unannounced, _haveBegun) = (nodes, true);
        own.HoldBack();
        Announce();
    }

    public bool Expects(GroupItem item) =>
        item.IsIntroduction ? _unannounced.Contains(item.From.Node) : _unannounced.IsEmpty;

    /// <summary>An item is in the common order.</summary>
    public void Take(GroupItem item)
    {
        Invariant.That(Expects(item));
        if (item.Kind == GroupItemKind.Announced) GoOn(_unannounced - item.From.Node);
    }

    /// <summary>True once for each meeting, when all nodes have named their members.</summary>
    public bool HaveEnded()
    {
        Invariant.That(_haveBegun || _unannounced.IsEmpty);
        if (!_haveBegun || !_unannounced.IsEmpty) return false;
        _haveBegun = false;
        return true;
    }

    private void GoOn(NodeSet unannounced)
    {
        Invariant.That(_unannounced.Contains(unannounced));
        _unannounced = unannounced;
        if (unannounced.IsEmpty) own.Release();
    }

    private void Announce()
    {
        Invariant.That(!_unannounced.IsEmpty);
        foreach (var (group, id) in messages.Unfinished)
            if (own.IsOwn(id))
                own.AddAhead(new GroupItem(GroupItemKind.Unfinished, group, id, 0, default));
        foreach (var group in table.Names)
        foreach (var (id, member) in table.MembersOf(group))
            if (own.IsOwn(id))
                own.AddAhead(new GroupItem(
                    GroupItemKind.Present, group, id, 0, member.Text, To: member.Donor, Rules: member.Rules,
                    State: member.State, About: member.Request, Process: member.Process));
        own.AddAhead(new GroupItem(GroupItemKind.Announced, "", own.NextCall(), 0, default));
    }
}
