using Ocf.Groups;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Native;

/// <summary>
/// Presents the cluster's views to a client of libcpg, Corosync's process group library. Corosync calls a view a
/// "ring", and names nodes by numeric ids, so each new view becomes a ring callback with the ids of its nodes.
/// </summary>
internal sealed class CpgRings(CorosyncHandle handle, CpgCallbacks callbacks)
{
    private readonly Queue<Action> _pendingCallbacks = [];
    private bool _isHeld;
    private int _localId;

    /// <summary>The Corosync id of the local node, which is requested on first use.</summary>
    public int LocalId
    {
        get
        {
            if (_localId != 0) return _localId;
            var localName = handle.Ask<MembershipTold>(new WatchMembership()).Node;
            _localId = ReadIds([localName]).Single();
            return _localId;
        }
    }

    /// <summary>
    /// Subscribes to the views by listening to a dummy group. A listener in any group receives the views in order with
    /// the messages, without being a member.
    /// </summary>
    public void Watch()
    {
        var viewCount = 0;
        handle.BeginCall(new JoinGroup("libcpg rings", Text: "", IsMember: false, WantsViews: true), response =>
        {
            if (response.IsLast) throw new CsException(CsError.Library, "the node has ended the watch of its views");
            if (response.Answer is not GroupViewBegins view) return;
            // The first view is the current one, and so is no change.
            var isChange = viewCount > 0;
            viewCount++;
            if (isChange) Post(view.View, view.Nodes);
        });
        handle.WaitUntil(() => viewCount > 0);
    }

    /// <summary>Queues the ring callback for a view, and posts it unless callbacks are being held back.</summary>
    public void Post(ulong view, IReadOnlyList<string> nodes)
    {
        _pendingCallbacks.Enqueue(() => callbacks.NotifyRingChange(ViewId.FromPacked(view), ReadIds(nodes)));
        // Leaves the flag as it is, and posts the queue if callbacks are not being held back.
        SetHeld(_isHeld);
    }

    /// <summary>
    /// Starts holding back ring callbacks, or stops and posts those that were held. The caller holds them back until
    /// the client has been notified of the group members that were lost with the previous view.
    /// </summary>
    public void SetHeld(bool isHeld)
    {
        _isHeld = isHeld;
        while (!isHeld && _pendingCallbacks.TryDequeue(out var callback)) handle.Post(callback);
    }

    /// <summary>
    /// Returns the sorted Corosync ids of the named nodes. An id is the node's number plus one. The status request has
    /// a minimal timeout: the numbers come from the configuration, so it need not wait for other nodes.
    /// </summary>
    private int[] ReadIds(IReadOnlyList<string> names)
    {
        var status = handle.Ask<StatusTold>(new GetStatus(IsDetailed: false, TimeSpan.FromMilliseconds(1)));
        return [.. status.Nodes.Where(node => names.Contains(node.Name)).Select(node => node.Number + 1).Order()];
    }
}
