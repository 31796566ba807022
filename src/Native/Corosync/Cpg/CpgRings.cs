using Ocf.Groups;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Native;

/// <summary>Maps nodes to their Corosync ids, and presents the cluster's views as Totem rings.</summary>
internal sealed class CpgRings(CorosyncHandle handle, CpgCallbacks callbacks)
{
    private readonly Queue<Action> _due = [];
    private bool _isHeld;
    private int _localId;

    public int LocalId => _localId != 0
        ? _localId
        : _localId = ReadIds([handle.Ask<MembershipTold>(new WatchMembership()).Node]).Single();

    /// <summary>
    /// Subscribes to the views by listening to a dummy group. A listener in any group receives the views in order with
    /// the messages, without being a member.
    /// </summary>
    public void Watch()
    {
        var views = 0;
        handle.Begin(new JoinGroup("libcpg rings", Text: "", IsMember: false, WantsViews: true), response =>
        {
            if (response.IsLast) throw new CsException(CsError.Library, "the node has ended the watch of its views");
            if (response.Answer is GroupViewBegins view && views++ > 0) Post(view.View, view.Nodes);
        });
        handle.Await(() => views > 0);
    }

    public void Post(ulong view, IReadOnlyList<string> nodes)
    {
        _due.Enqueue(() => callbacks.ChangeRing(ViewId.FromPacked(view), ReadIds(nodes)));
        Hold(_isHeld);
    }

    /// <summary>Starts holding back ring callbacks, or stops and posts those that were held.</summary>
    public void Hold(bool isHeld)
    {
        _isHeld = isHeld;
        while (!isHeld && _due.TryDequeue(out var callback)) handle.Post(callback);
    }

    /// <summary>
    /// Returns the sorted Corosync ids of the named nodes. The request need not wait for other nodes, because the
    /// numbers come from the configuration.
    /// </summary>
    private int[] ReadIds(IReadOnlyList<string> names) =>
    [
        .. handle.Ask<StatusTold>(new GetStatus(IsDetailed: false, TimeSpan.FromMilliseconds(1))).Nodes
            .Where(node => names.Contains(node.Name)).Select(node => node.Number + 1).Order(),
    ];
}
