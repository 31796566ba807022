using Ocf.Client;
using Ocf.Nodes;

namespace Ocf.Native;

/// <summary>Converts the events of a process group to CPG's types, and calls the client's functions.</summary>
internal sealed unsafe class CpgCallbacks(CorosyncHandle handle, CpgModel model)
{
    public bool WantsRings => model.RingChange != 0;

    public bool WantsInitialRing => WantsRings && model.Flags == CpgModel.InitialRing;

    public void Deliver(CpgName group, GroupMessage message)
    {
        var call = (delegate* unmanaged<long, CpgName*, int, int, byte*, nint, void>)model.Functions.Deliver;
        if (call is null) return;
        var node = message.Call.Node.Index + 1; // Corosync's node ids start at 1.
        var process = message.Sender?.Process?.Id ?? 0;
        // Never pass NULL, not even for an empty message.
        fixed (byte* content = message.Content.IsEmpty ? stackalloc byte[1] : message.Content.Span)
            call(handle.Id, &group, node, process, content, message.Content.Length);
    }

    public void Change(CpgName group, GroupMembers change)
    {
        var call = (delegate* unmanaged<long, CpgName*, void*, nint, void*, nint, void*, nint, void>)
            model.Functions.Change;
        if (call is null) return;
        var members = CpgAddress.Sorted(change.Members.Select(each => CpgAddress.Of(each)));
        var left = CpgAddress.Sorted(change.Gone.Select(each => CpgAddress.Of(each.Member, ReasonOf(each.Because))));
        // A member that was already in the group, on a node that was out of contact, is reported as NodeUp.
        var joined = CpgAddress.Sorted(change.Joined.Select(
            each => CpgAddress.Of(each, change.Met.Contains(each) ? CpgReason.NodeUp : CpgReason.Join)));
        using var arena = new Arena();
        call(
            handle.Id, &group, arena.Copy(members), members.Length, arena.Copy(left), left.Length, arena.Copy(joined),
            joined.Length);
    }

    public void ChangeRing(ViewId view, int[] nodes)
    {
        var call = (delegate* unmanaged<long, RingId, int, int*, void>)model.RingChange;
        fixed (int* first = nodes) call(handle.Id, new(view.Founder.Index + 1u, view.Epoch), nodes.Length, first);
    }

    private static CpgReason ReasonOf(GoneBecause because) => because switch
    {
        GoneBecause.NodeLost => CpgReason.NodeDown,
        GoneBecause.Died => CpgReason.ProcessDown,
        _ => CpgReason.Leave,
    };
}
