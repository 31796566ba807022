using System.Runtime.InteropServices;

namespace Ocf.Native;

/// <summary>The functions of <c>ocf/session.h</c>.</summary>
internal static unsafe class SessionExports
{
    [UnmanagedCallersOnly(EntryPoint = "ocf_open")]
    public static int Open(byte* socket) =>
        Posix.Call(() => Handles.Add(new Session(socket is null ? null : Arguments.ReadText(socket))));

    [UnmanagedCallersOnly(EntryPoint = "ocf_close")]
    public static int Close(int session) => Posix.Run(() => Handles.Remove<Session>(session).Dispose());

    [UnmanagedCallersOnly(EntryPoint = "ocf_fd")]
    public static int Fd(int session) => Posix.Call(() => Handles.Get<Session>(session).Mailbox.Fd);

    [UnmanagedCallersOnly(EntryPoint = "ocf_dispatch")]
    public static int Dispatch(int session, int timeout) => Posix.Call(() =>
        Handles.Get<Session>(session).Mailbox.Dispatch((int)Arguments.ReadTimeout(timeout).TotalMilliseconds));

    [UnmanagedCallersOnly(EntryPoint = "ocf_last_error")]
    public static byte* LastError() => Posix.LastError;
}
