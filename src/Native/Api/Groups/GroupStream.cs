using System.Runtime.CompilerServices;
using Ocf.Client;

namespace Ocf.Native;

/// <summary><c>struct ocf_group_options</c>.</summary>
internal readonly record struct GroupJoinOptions(nuint Size, uint Flags, nint OnMessage, nint OnMembers, nint OnLost);

/// <summary>
/// The handle that <c>ocf_group_join</c> returns. It delivers a process group's messages and membership changes as
/// callbacks.
/// </summary>
internal sealed class GroupStream(Session session, string name, GroupJoinOptions options, nint context)
    : CallbackStream(session), IGroupListener
{
    public const uint PrimaryOnly = 1;

    private Func<byte[], GroupSend, CancellationToken, Task> _send =
        (_, _, _) => throw new ErrnoException(Errno.EBADF, "the group is not joined yet");

    public void Send(byte[] content, GroupSend how, TimeSpan timeout)
    {
        Guard(() => Session.Wait(SendAsync, timeout, "the group to accept the message"));

        // Session.Wait needs a task with a result, which is ignored here.
        async Task<bool> SendAsync(CancellationToken limit)
        {
            await _send(content, how, limit);
            return true;
        }
    }

    public void OnConnected(Func<byte[], GroupSend, CancellationToken, Task> send) => _send = send;

    public unsafe void OnMembers(GroupPeer[] members, GroupPeer[] joined, GroupPeer[] left) =>
        Post((members.Length + joined.Length + left.Length) * Unsafe.SizeOf<GroupPeer>(), () =>
        {
            if (options.OnMembers == 0) return;
            using var arena = new Arena();
            var change = arena.Copy([Sorted(members), Sorted(joined), Sorted(left)]);
            var callback = (delegate* unmanaged<int, void*, nint, void>)options.OnMembers;
            callback(Id, change, context);

            CountedArray Sorted(GroupPeer[] peers) =>
                arena.Counted([.. peers.OrderBy(peer => (peer.Node, peer.Pid, peer.Instance))]);
        });

    public unsafe void OnMessage(GroupPeer sender, ReadOnlyMemory<byte> content)
    {
        if (options.OnMessage == 0) return;
        Post(content.Length, () =>
        {
            using var arena = new Arena();
            var callback = (delegate* unmanaged<int, GroupPeer*, byte*, nint, nint, void>)options.OnMessage;
            callback(Id, arena.Copy([sender]), arena.Copy(content.Span), content.Length, context);
        });
    }

    protected override Task RunAsync(CancellationToken cancellation) =>
        Session.Stack.RunMemberAsync(name, (options.Flags & PrimaryOnly) != 0, this, cancellation);

    protected override unsafe void OnEnd(Errno error)
    {
        if (options.OnLost != 0) ((delegate* unmanaged<int, Errno, nint, void>)options.OnLost)(Id, error, context);
    }
}
