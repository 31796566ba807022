using System.Runtime.InteropServices;

namespace Ocf.Native;

/// <summary>
/// Implements the C functions of <c>ocf/quorum.h</c>. <c>Posix.Call</c> and <c>Posix.Run</c> turn an exception into
/// errno and a result of -1.
/// </summary>
internal static unsafe class SessionQuorumExports
{
    /// <summary>Returns 1 if the node has quorum now, and 0 if it has not.</summary>
    [UnmanagedCallersOnly(EntryPoint = "ocf_quorum_get")]
    public static int Get(int session, int timeout) =>
        Posix.Call(() => WaitForQuorumState(Handles.Get<Session>(session), timeout, _ => true) ? 1 : 0);

    /// <summary>Returns 0 as soon as the node has quorum.</summary>
    [UnmanagedCallersOnly(EntryPoint = "ocf_quorum_wait")]
    public static int Wait(int session, int timeout) =>
        Posix.Run(() => WaitForQuorumState(Handles.Get<Session>(session), timeout, isQuorate => isQuorate, "quorum"));

    /// <summary>Reports the present quorum state and each change to the callback. Returns the watch's handle.</summary>
    [UnmanagedCallersOnly(EntryPoint = "ocf_quorum_watch")]
    public static int Watch(
        int session, int timeout, delegate* unmanaged<int, Errno, void*, void> callback, void* context) =>
        Posix.Call(() =>
        {
            Arguments.RequireNotNull(callback);
            var stream = new QuorumStream(
                Handles.Get<Session>(session), (isQuorate, error) => callback(isQuorate ? 1 : 0, error, context));
            return stream.Open(Arguments.ReadTimeout(timeout));
        });

    [UnmanagedCallersOnly(EntryPoint = "ocf_quorum_unwatch")]
    public static int Unwatch(int watch) => Posix.Run(() => Handles.Remove<QuorumStream>(watch).Close());

    /// <summary>Waits for the first quorum state that satisfies <paramref name="matches"/>, and returns it.</summary>
    /// <remarks><paramref name="awaited"/> names the awaited condition in the message of a timeout.</remarks>
    private static bool WaitForQuorumState(
        Session session, int timeout, Func<bool, bool> matches, string? awaited = null) =>
        session.Wait(
            cancellation => session.Stack.WatchQuorumAsync(cancellation).FirstAsync(matches, cancellation).AsTask(),
            Arguments.ReadTimeout(timeout), awaited);
}
