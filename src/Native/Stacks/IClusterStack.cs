using Ocf.Client;

namespace Ocf.Native;

/// <summary>
/// A cluster stack that libocf can run on, either Ocf or Corosync. It provides membership and process groups (paper
/// 3.3.2).
/// </summary>
internal interface IClusterStack
{
    /// <summary>
    /// Yields the current view, and then each change of the view or its quorum. Throws when the node is lost.
    /// </summary>
    IAsyncEnumerable<NodeView> WatchAsync(CancellationToken cancellation);

    /// <summary>Like <c>WatchAsync</c>, but yields only the quorum, which avoids looking up names and ids.</summary>
    IAsyncEnumerable<bool> WatchQuorumAsync(CancellationToken cancellation);

    /// <summary>
    /// Joins the group and stays a member until cancelled. Throws if the join fails or the membership is lost.
    /// </summary>
    Task RunMemberAsync(string name, bool isPrimaryOnly, IGroupListener listener, CancellationToken cancellation);
}

/// <summary>
/// Receives the events of a process group, starting with the member's own join. Its methods must not block or throw.
/// </summary>
internal interface IGroupListener
{
    /// <summary>Is called before the first event, with the function that sends to the group.</summary>
    void OnConnected(Func<byte[], GroupSend, CancellationToken, Task> send);

    void OnMembers(GroupPeer[] members, GroupPeer[] joined, GroupPeer[] left);

    void OnMessage(GroupPeer sender, ReadOnlyMemory<byte> content);
}

/// <summary>Mirrors <c>struct ocf_group_member</c>, which describes a group member to a C client.</summary>
internal readonly record struct GroupPeer(uint Node, int Pid, ulong Instance, int IsSelf, int Reason = 0)
{
    /// <summary>Returns a copy that says why the member left. The C values start at 1, because 0 means none.</summary>
    public GroupPeer WithDepartureReason(GoneBecause reason) => this with { Reason = (int)reason + 1 };
}

/// <summary>A member of a view.</summary>
/// <param name="Incarnation">Zero on Corosync.</param>
internal sealed record ViewNode(uint Id, string Name, ulong Incarnation);

/// <summary>A view of the cluster, in the same form for both stacks.</summary>
/// <param name="Founder">Distinguishes the views of partitions that have the same number.</param>
/// <param name="Members">Empty before the node's first view, and after it has left.</param>
internal sealed record NodeView(ulong Number, uint Founder, uint Local, bool IsQuorate, ViewNode[] Members)
{
    public static NodeView None { get; } = new(Number: 0, Founder: 0, Local: 0, IsQuorate: false, Members: []);

    /// <summary>
    /// Members that left and joined again since the previous view. Needed on Corosync, which has no incarnation numbers
    /// to reveal that.
    /// </summary>
    public uint[] Rejoined { get; init; } = [];
}
