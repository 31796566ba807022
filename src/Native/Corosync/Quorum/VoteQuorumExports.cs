using System.Runtime.InteropServices;
using Calls = Ocf.Native.HandleCalls<Ocf.Native.VoteQuorumHandle>;

namespace Ocf.Native;

/// <summary>
/// Exports the functions of <c>corosync/votequorum.h</c> to C programs. They can read and track the quorum. The
/// functions that change votes or act as a quorum device are not supported.
/// </summary>
internal static unsafe class VoteQuorumExports
{
    [UnmanagedCallersOnly(EntryPoint = "votequorum_initialize")]
    public static CsError Initialize(long* handle, VoteCallbacks* callbacks) =>
        Calls.Initialize(
            handle, () => new(callbacks is null ? default : *callbacks), quorumHandle => quorumHandle.Start());

    [UnmanagedCallersOnly(EntryPoint = "votequorum_getinfo")]
    public static CsError GetInfo(long handle, uint node, VoteInfo* info) =>
        Calls.Get(handle, info, quorumHandle => quorumHandle.GetInfo(node));

    [UnmanagedCallersOnly(EntryPoint = "votequorum_trackstart")]
    public static CsError StartTracking(long handle, ulong context, Tracking flags) =>
        Calls.Do(handle, quorumHandle => quorumHandle.StartTracking(flags, context));

    [UnmanagedCallersOnly(EntryPoint = "votequorum_trackstop")]
    public static CsError StopTracking(long handle) =>
        Cs.Call(() => Handles.Get<VoteQuorumHandle>(handle).StopTracking() ? CsError.Ok : CsError.NotExist);

    [UnmanagedCallersOnly(EntryPoint = "votequorum_finalize")]
    public static CsError Close(long handle) => Calls.Close(handle);

    [UnmanagedCallersOnly(EntryPoint = "votequorum_fd_get")]
    public static CsError GetFd(long handle, int* fd) => Calls.GetFd(handle, fd);

    [UnmanagedCallersOnly(EntryPoint = "votequorum_dispatch")]
    public static CsError Dispatch(long handle, DispatchMode mode) => Calls.Dispatch(handle, mode);

    [UnmanagedCallersOnly(EntryPoint = "votequorum_context_get")]
    public static CsError GetContext(long handle, nint* context) => Calls.GetContext(handle, context);

    [UnmanagedCallersOnly(EntryPoint = "votequorum_context_set")]
    public static CsError SetContext(long handle, nint context) => Calls.SetContext(handle, context);

    [UnmanagedCallersOnly(EntryPoint = "votequorum_setexpected")]
    public static CsError SetExpected() => CsError.NotSupported;

    [UnmanagedCallersOnly(EntryPoint = "votequorum_setvotes")]
    public static CsError SetVotes() => CsError.NotSupported;

    [UnmanagedCallersOnly(EntryPoint = "votequorum_qdevice_register")]
    public static CsError QdeviceRegister() => CsError.NotSupported;

    [UnmanagedCallersOnly(EntryPoint = "votequorum_qdevice_unregister")]
    public static CsError QdeviceUnregister() => CsError.NotSupported;

    [UnmanagedCallersOnly(EntryPoint = "votequorum_qdevice_update")]
    public static CsError QdeviceUpdate() => CsError.NotSupported;

    [UnmanagedCallersOnly(EntryPoint = "votequorum_qdevice_poll")]
    public static CsError QdevicePoll() => CsError.NotSupported;

    [UnmanagedCallersOnly(EntryPoint = "votequorum_qdevice_master_wins")]
    public static CsError QdeviceMasterWins() => CsError.NotSupported;
}
