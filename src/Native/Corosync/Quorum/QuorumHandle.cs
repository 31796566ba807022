namespace Ocf.Native;

/// <summary>
/// Implements a <c>quorum_handle_t</c>. The callbacks are C function pointers, or zero if absent. The quorum callback
/// of model 0 receives only the epoch, and that of model 1 the whole ring id.
/// </summary>
internal sealed unsafe class QuorumHandle(int model, nint onQuorum, nint onMembers) : TrackingHandle
{
    protected override bool HasMembersCallback => onMembers != 0;

    protected override void NotifyMembers(QuorumView view, QuorumView before, ulong context)
    {
        using var arena = new Arena();
        var members = view.Ids;
        var joined = view.GetIdsNotIn(before);
        var left = before.GetIdsNotIn(view);
        var callback = (delegate* unmanaged<long, RingId, int, uint*, int, uint*, int, uint*, void>)onMembers;
        callback(
            Id, view.Ring,
            members.Length, arena.Copy(members),
            joined.Length, arena.Copy(joined),
            left.Length, arena.Copy(left));
    }

    protected override void NotifyQuorum(QuorumView view, NodeList nodes, ulong context)
    {
        if (onQuorum == 0) return;
        var quorate = view.IsQuorate ? 1 : 0;
        var count = view.Members.Length;
        fixed (uint* ids = view.Ids)
        {
            if (model == 0)
            {
                var callback = (delegate* unmanaged<long, int, ulong, int, uint*, void>)onQuorum;
                callback(Id, quorate, view.Id.Epoch, count, ids);
            }
            else
            {
                var callback = (delegate* unmanaged<long, int, RingId, int, uint*, void>)onQuorum;
                callback(Id, quorate, view.Ring, count, ids);
            }
        }
    }
}
