using Ocf.Client;
using Ocf.Nodes;

namespace Ocf.Native;

/// <summary>
/// Converts the events of a process group to the types of Corosync's CPG library, and calls the C callbacks that the
/// client has registered in <paramref name="model"/>. A "ring" is Corosync's word for a view.
/// </summary>
internal sealed unsafe class CpgCallbacks(CorosyncHandle handle, CpgModel model)
{
    public bool WantsRings => model.RingChange != 0;

    public bool WantsInitialRing => WantsRings && model.Flags == CpgModel.InitialRing;

    public void Deliver(CpgName group, GroupMessage message)
    {
        var callback = (delegate* unmanaged<long, CpgName*, int, int, byte*, nint, void>)model.Functions.Deliver;
        if (callback is null) return;
        var node = message.Call.Node.Index + 1; // Corosync's node ids start at 1.
        var process = message.Sender?.Process?.Id ?? 0;
        // Never pass NULL, not even for an empty message.
        fixed (byte* content = message.Content.IsEmpty ? stackalloc byte[1] : message.Content.Span)
            callback(handle.Id, &group, node, process, content, message.Content.Length);
    }

    public void NotifyMembershipChange(CpgName group, GroupMembers change)
    {
        var callback = (delegate* unmanaged<long, CpgName*, void*, nint, void*, nint, void*, nint, void>)
            model.Functions.Change;
        if (callback is null) return;
        var members = CpgAddress.Sorted(change.Members.Select(each => CpgAddress.FromMember(each)));
        var left = CpgAddress.Sorted(
            change.Gone.Select(each => CpgAddress.FromMember(each.Member, ToCpgReason(each.Because))));
        // Met lists the members that were already in the group, on a node that was out of contact. CPG reports them
        // with the reason NodeUp.
        var joined = CpgAddress.Sorted(change.Joined.Select(
            each => CpgAddress.FromMember(each, change.Met.Contains(each) ? CpgReason.NodeUp : CpgReason.Join)));
        using var arena = new Arena();
        callback(
            handle.Id, &group, arena.Copy(members), members.Length, arena.Copy(left), left.Length, arena.Copy(joined),
            joined.Length);
    }

    public void NotifyRingChange(ViewId view, int[] nodes)
    {
        var callback = (delegate* unmanaged<long, RingId, int, int*, void>)model.RingChange;
        var ringId = new RingId(view.Founder.Index + 1u, view.Epoch); // Corosync's node ids start at 1.
        fixed (int* nodeIds = nodes) callback(handle.Id, ringId, nodes.Length, nodeIds);
    }

    private static CpgReason ToCpgReason(GoneBecause because) => because switch
    {
        GoneBecause.NodeLost => CpgReason.NodeDown,
        GoneBecause.Died => CpgReason.ProcessDown,
        _ => CpgReason.Leave,
    };
}
