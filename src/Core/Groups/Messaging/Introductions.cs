using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Nodes that come from different views meet in two rounds, and nothing new is put in order before both are over.
/// </summary>
/// <remarks>
/// First each node flushes what an earlier view may have put in order without it. Only its own side takes these items,
/// because the other side may have heard them already (<c>members-of-groups-survive-random-faults</c>). Then each node
/// names its members, so that all later items mean the same on all nodes. The rounds follow from the common order, so
/// nodes that go to the next view together go on in the same round.
/// </remarks>
internal sealed class Introductions(GroupTable table, OwnItems own, LongMessages messages)
{
    private NodeSet _side;
    private NodeSet _unflushed;
    private NodeSet _unannounced;
    private bool _haveBegun;

    /// <summary>A new view begins. The table has only members on nodes that come to it together.</summary>
    public void Begin(NodeSet nodes, NodeSet together, Effects effects)
    {
        Invariant.That(nodes.Contains(together) && !together.IsEmpty);
        own.TakeBack(effects);
        if (together == nodes)
        {
            GoOn(_unflushed & nodes, _unannounced & nodes);
            return;
        }

        // A flush that is interrupted stays with the side that has begun it.
        _side = _unflushed.IsEmpty ? together : _side & together;
        (_unflushed, _unannounced, _haveBegun) = (nodes, nodes, true);
        own.HoldBack();
        own.AddAhead(Mark(GroupItemKind.Flushed));
    }

    /// <returns>False if the item changes nothing in the groups on this node.</returns>
    public bool Take(GroupItem item)
    {
        var from = item.From.Node;
        switch (item.Kind)
        {
            case GroupItemKind.Flushed:
                Invariant.That(_unflushed.Contains(from));
                GoOn(_unflushed - from, _unannounced);
                return false;
            case GroupItemKind.Announced:
                Invariant.That(_unflushed.IsEmpty && _unannounced.Contains(from));
                GoOn(_unflushed, _unannounced - from);
                return false;
            default:
                var isIntroduction = item.Kind is GroupItemKind.Present or GroupItemKind.Unfinished;
                Invariant.That(isIntroduction == (_unflushed.IsEmpty && !_unannounced.IsEmpty));
                return _unflushed.IsEmpty || _side.Contains(from);
        }
    }

    /// <summary>True once for each meeting, when its last round is over.</summary>
    public bool HaveEnded()
    {
        Invariant.That(_haveBegun || _unannounced.IsEmpty);
        if (!_haveBegun || !_unannounced.IsEmpty) return false;
        _haveBegun = false;
        return true;
    }

    private void GoOn(NodeSet unflushed, NodeSet unannounced)
    {
        Invariant.That(unannounced.Contains(unflushed));
        if (unflushed.IsEmpty && !_unflushed.IsEmpty) Announce();
        if (unannounced.IsEmpty) own.Release();
        (_unflushed, _unannounced) = (unflushed, unannounced);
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
        own.AddAhead(Mark(GroupItemKind.Announced));
    }

    private GroupItem Mark(GroupItemKind kind) => new(kind, "", own.NextCall(), 0, default);
}
