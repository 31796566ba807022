using System.Runtime.InteropServices;

namespace Ocf.Native;

/// <summary>The functions of <c>ocf/quorum.h</c>.</summary>
internal static unsafe class SessionQuorumExports
{
    [UnmanagedCallersOnly(EntryPoint = "ocf_quorum_get")]
    public static int Get(int session, int timeout) =>
        Posix.Call(() => WaitForQuorumState(Handles.Get<Session>(session), timeout, _ => true) ? 1 : 0);

    [UnmanagedCallersOnly(EntryPoint = "ocf_quorum_wait")]
    public static int Wait(int session, int timeout) =>
        Posix.Run(() => WaitForQuorumState(Handles.Get<Session>(session), timeout, isQuorate => isQuorate, "quorum"));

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
    private static bool WaitForQuorumState(
        Session session, int timeout, Func<bool, bool> matches, string? awaited = null) =>
        session.Wait(
            cancellation => session.Stack.WatchQuorumAsync(cancellation).FirstAsync(matches, cancellation).AsTask(),
            Arguments.ReadTimeout(timeout), awaited);
}
