using System.Runtime.InteropServices;

namespace Ocf.Native;

/// <summary>The functions of <c>ocf/membership.h</c>.</summary>
internal static unsafe class MembershipExports
{
    [UnmanagedCallersOnly(EntryPoint = "ocf_membership_get")]
    public static int Get(int session, int timeout, void** membership) => Posix.Run(() =>
    {
        Arguments.RequireNotNull(membership);
        var view = ReadCurrentView(Handles.Get<Session>(session), Arguments.ReadTimeout(timeout));
        *membership = Results.Allocate<Membership>(arena => [Encode(new ViewHistory().Add(view), error: 0, arena)]);
    });

    [UnmanagedCallersOnly(EntryPoint = "ocf_membership_watch")]
    public static int Watch(
        int session, int timeout, delegate* unmanaged<void*, void*, void> callback, void* context) => Posix.Call(() =>
    {
        Arguments.RequireNotNull(callback);
        var stream = new MembershipStream(Handles.Get<Session>(session), (delta, error) =>
        {
            using var arena = new Arena();
            callback(arena.Copy([Encode(delta, error, arena)]), context);
        });
        return stream.Open(Arguments.ReadTimeout(timeout));
    });

    [UnmanagedCallersOnly(EntryPoint = "ocf_membership_unwatch")]
    public static int Unwatch(int watch) => Posix.Run(() => Handles.Remove<MembershipStream>(watch).Close());

    public static NodeView ReadCurrentView(Session session, TimeSpan timeout) =>
        session.Wait(cancellation => session.Stack.WatchAsync(cancellation).FirstAsync(cancellation).AsTask(), timeout);

    private static Membership Encode(ViewDelta delta, Errno error, Arena arena)
    {
        var view = delta.View;
        return new Membership(
            delta.Code, error, view.IsQuorate ? 1 : 0, view.Local, view.Number, view.Founder,
            EncodeNodes(view.Members), EncodeNodes(delta.Joined), EncodeNodes(delta.Left));

        CountedArray EncodeNodes(ViewNode[] nodes) =>
            arena.CopyWithCount(
                [.. nodes.Select(node => new Node(node.Id, node.Incarnation, (nint)arena.CopyText(node.Name)))]);
    }

    /// <summary><c>struct ocf_node</c>.</summary>
    private readonly record struct Node(uint Id, ulong Incarnation, nint Name);

    /// <summary><c>struct ocf_membership</c>.</summary>
    private readonly record struct Membership(
        int Event, Errno Error, int Quorate, uint Local, ulong View, uint Founder,
        CountedArray Members, CountedArray Joined, CountedArray Left);
}
