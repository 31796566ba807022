using Ocf.Client;

namespace Ocf.Native;

/// <summary>What libocf offers on both Ocf and Corosync (paper 3.3.2).</summary>
internal interface IStack
{
    /// <summary>The present view, and each change of it or its quorum. Throws when the node is lost.</summary>
    IAsyncEnumerable<NodeView> WatchAsync(CancellationToken cancellation);

    /// <summary>The same for quorum alone, which spares the lookup of names and ids.</summary>
    IAsyncEnumerable<bool> WatchQuorumAsync(CancellationToken cancellation);

    /// <summary>Is a member of the group until cancelled, or throws why not.</summary>
    Task RunMemberAsync(string name, bool isPrimaryOnly, IGroupListener listener, CancellationToken cancellation);
}

/// <summary>Receives the events of a group, from the member's own join on. It neither blocks nor throws.</summary>
internal interface IGroupListener
{
    /// <summary>Precedes the first event.</summary>
    void OnConnected(Func<byte[], GroupSend, CancellationToken, Task> send);

    void OnMembers(GroupPeer[] members, GroupPeer[] joined, GroupPeer[] left);

    void OnMessage(GroupPeer sender, ReadOnlyMemory<byte> content);
}

/// <summary><c>struct ocf_group_member</c>.</summary>
internal readonly record struct GroupPeer(uint Node, int Pid, ulong Instance, int IsSelf, int Reason = 0)
{
    public GroupPeer Gone(GoneBecause reason) => this with { Reason = (int)reason + 1 };
}

/// <param name="Incarnation">Zero on Corosync.</param>
internal sealed record ViewNode(uint Id, string Name, ulong Incarnation);

/// <param name="Founder">Tells apart the views of partitions that have the same number.</param>
/// <param name="Members">None before the node's first view, and after it has left.</param>
internal sealed record NodeView(ulong Number, uint Founder, uint Local, bool IsQuorate, ViewNode[] Members)
{
    public static NodeView None { get; } = new(0, 0, 0, false, []);

    /// <summary>Members that have left and joined since the previous view, where no incarnation shows it.</summary>
    public uint[] Rejoined { get; init; } = [];
}
