using Ocf.Client;

namespace Ocf.Native;

/// <summary>
/// Compares each view with the previous one, and classifies the change as a membership event of the OCF drafts. Unlike
/// <see cref="MembershipChanges"/> it skips no view, because <c>oc_membership.h</c> guarantees that the members of any
/// partition have the same last event.
/// </summary>
internal sealed class ViewHistory
{
    private NodeView _previous = NodeView.None;

    // The members of the last view that had quorum, which the drafts call the primary partition.
    private ViewNode[] _lastQuorateMembers = [];

    /// <summary>Records the next view, and returns how it differs from the previous one.</summary>
    public ViewDelta Add(NodeView view)
    {
        var stayed = view.Members.IntersectBy(_previous.Members.Select(GetIdentity), GetIdentity)
            .Where(node => !view.Rejoined.Contains(node.Id)).ToArray();
        var left = _previous.Members.ExceptBy(stayed.Select(GetIdentity), GetIdentity);
        var delta = new ViewDelta(ClassifyChange(view), view, [.. view.Members.Except(stayed)], [.. left]);
        _previous = view;
        if (view.IsQuorate) _lastQuorateMembers = view.Members;
        return delta;
    }

    /// <summary>Returns the final change for a node that has left the cluster: all members are gone.</summary>
    public ViewDelta Evict() =>
        Add(_previous with { IsQuorate = false, Members = [] }) with { Event = MembershipEvent.Evicted };

    private static (uint, ulong) GetIdentity(ViewNode node) => (node.Id, node.Incarnation);

    private MembershipEvent ClassifyChange(NodeView view)
    {
        if (!view.IsQuorate) return MembershipEvent.NotPrimary;
        var isRestored = !_previous.IsQuorate && view.Members.ToHashSet().SetEquals(_lastQuorateMembers);
        return isRestored ? MembershipEvent.PrimaryRestored : MembershipEvent.NewMembership;
    }
}

/// <summary>A view, compared with the previous one.</summary>
internal sealed record ViewDelta(MembershipEvent Event, NodeView View, ViewNode[] Joined, ViewNode[] Left)
{
    private const int MembershipClass = 2 << 22;

    /// <summary>The event as an <c>oc_memb_event_t</c>, whose values start after that of their event class.</summary>
    public int Code => MembershipClass + 1 + (int)Event;
}
