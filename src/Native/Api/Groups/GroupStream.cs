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
    public const uint PrimaryOnlyFlag = 1;

    private Func<byte[], GroupSend, CancellationToken, Task> _send =
        (_, _, _) => throw new ErrnoException(Errno.EBADF, "the group is not joined yet");

    public void Send(byte[] content, GroupSend delivery, TimeSpan timeout)
    {
        RunGuarded(() => Session.Wait(SendAsync, timeout, "the group to accept the message"));

        // Session.Wait needs a task with a result, which is ignored here.
        async Task<bool> SendAsync(CancellationToken cancellation)
        {
            await _send(content, delivery, cancellation);
            return true;
        }
    }

    public void OnConnected(Func<byte[], GroupSend, CancellationToken, Task> send) => _send = send;

    public unsafe void OnMembers(GroupPeer[] members, GroupPeer[] joined, GroupPeer[] left) =>
        Post(bytes: (members.Length + joined.Length + left.Length) * Unsafe.SizeOf<GroupPeer>(), () =>
        {
            if (options.OnMembers == 0) return; // The client has set no such callback.
            using var arena = new Arena();
            var change = arena.Copy([ToSortedArray(members), ToSortedArray(joined), ToSortedArray(left)]);
            var callback = (delegate* unmanaged<int, void*, nint, void>)options.OnMembers;
            callback(Id, change, context);

            CountedArray ToSortedArray(GroupPeer[] peers) =>
                arena.CopyWithCount([.. peers.OrderBy(peer => (peer.Node, peer.Pid, peer.Instance))]);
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
        Session.Stack.RunMemberAsync(name, (options.Flags & PrimaryOnlyFlag) != 0, this, cancellation);

    protected override unsafe void OnEnd(Errno error)
    {
        if (options.OnLost != 0) ((delegate* unmanaged<int, Errno, nint, void>)options.OnLost)(Id, error, context);
    }
}
