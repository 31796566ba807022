using Ocf.Groups;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Native;

/// <summary>The nodes by their Corosync ids, and the views of the cluster as Totem rings.</summary>
internal sealed class CpgRings(CorosyncHandle handle, CpgCallbacks callbacks)
{
    private readonly Queue<Action> _due = [];
    private bool _isHeld;
    private int _localId;

    public int LocalId => _localId != 0
        ? _localId
        : _localId = ReadIds([handle.Ask<MembershipTold>(new WatchMembership()).Node]).Single();

    /// <summary>A listener in any group gets the views in their order with the messages, also without a join.</summary>
    public void Watch()
    {
        var views = 0;
        handle.Begin(new JoinGroup("libcpg rings", "", IsMember: false, WantsViews: true), told =>
        {
            if (told.IsLast) throw new CsException(CsError.Library, "the node has ended the watch of its views");
            if (told.Answer is GroupViewBegins view && views++ > 0) Post(view.View, view.Nodes);
        });
        handle.Await(() => views > 0);
    }

    public void Post(ulong view, IReadOnlyList<string> nodes)
    {
        _due.Enqueue(() => callbacks.ChangeRing(ViewId.FromPacked(view), ReadIds(nodes)));
        Hold(_isHeld);
    }

    /// <summary>Keeps the callbacks back, or posts those that were kept.</summary>
    public void Hold(bool isHeld)
    {
        _isHeld = isHeld;
        while (!isHeld && _due.TryDequeue(out var callback)) handle.Post(callback);
    }

    /// <summary>The status need not wait for other nodes, since the numbers are those of the configuration.</summary>
    private int[] ReadIds(IReadOnlyList<string> names) =>
    [
        .. handle.Ask<StatusTold>(new GetStatus(IsDetailed: false, TimeSpan.FromMilliseconds(1))).Nodes
            .Where(node => names.Contains(node.Name)).Select(node => node.Number + 1).Order(),
    ];
}
