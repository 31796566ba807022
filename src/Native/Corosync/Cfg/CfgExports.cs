using System.Runtime.InteropServices;
using Calls = Ocf.Native.HandleCalls<Ocf.Native.CfgHandle>;

namespace Ocf.Native;

/// <summary>
/// The functions of <c>corosync/cfg.h</c>. <c>Calls</c> looks up the handle, passes it to the lambda, and turns an
/// exception into a <see cref="CsError"/>.
/// </summary>
internal static unsafe class CfgExports
{
    [UnmanagedCallersOnly(EntryPoint = "corosync_cfg_initialize")]
    public static CsError Initialize(long* handle, nint* callbacks) =>
        Calls.Initialize(handle, () => new(callbacks is null ? 0 : *callbacks));

    [UnmanagedCallersOnly(EntryPoint = "corosync_cfg_local_get")]
    public static CsError GetLocal(long handle, uint* node) =>
        Calls.Get(handle, node, cfg => NodeList.ToCorosyncId(cfg.ReadNodes().Self.Number));

    [UnmanagedCallersOnly(EntryPoint = "corosync_cfg_get_node_addrs")]
    public static CsError GetAddresses(long handle, uint node, nuint maxAddresses, int* count, CfgAddress* addresses) =>
        Calls.Get(handle, count, cfg =>
        {
            Arguments.RequireNotNull(addresses);
            var found = cfg.GetAddresses(node).Take(int.CreateSaturating(maxAddresses)).ToArray();
            found.CopyTo(new Span<CfgAddress>(addresses, found.Length));
            return found.Length;
        });

    [UnmanagedCallersOnly(EntryPoint = "corosync_cfg_node_status_get")]
    public static CsError GetStatus(long handle, uint node, int version, CfgNodeStatus* status) =>
        Calls.Get(handle, status, cfg => cfg.GetStatus(node, version));

    [UnmanagedCallersOnly(EntryPoint = "corosync_cfg_trackstart")]
    public static CsError StartTracking(long handle) => Calls.Do(handle, cfg => cfg.StartTracking());

    [UnmanagedCallersOnly(EntryPoint = "corosync_cfg_trackstop")]
    public static CsError StopTracking(long handle) => Calls.Do(handle, cfg => cfg.StopTracking());

    [UnmanagedCallersOnly(EntryPoint = "corosync_cfg_replyto_shutdown")]
    public static CsError Reply(long handle, int agrees) => Calls.Do(handle, cfg => cfg.Reply(agrees != 0));

    [UnmanagedCallersOnly(EntryPoint = "corosync_cfg_finalize")]
    public static CsError Close(long handle) => Calls.Close(handle);

    [UnmanagedCallersOnly(EntryPoint = "corosync_cfg_fd_get")]
    public static CsError GetFd(long handle, int* fd) => Calls.GetFd(handle, fd);

    [UnmanagedCallersOnly(EntryPoint = "corosync_cfg_dispatch")]
    public static CsError Dispatch(long handle, DispatchMode mode) => Calls.Dispatch(handle, mode);

    [UnmanagedCallersOnly(EntryPoint = "corosync_cfg_ring_status_get")]
    public static CsError RingStatusGet() => CsError.NotSupported;

    [UnmanagedCallersOnly(EntryPoint = "corosync_cfg_kill_node")]
    public static CsError KillNode(long handle, int node) =>
        Calls.Do(handle, cfg => DlmDaemon.RequestFencing(cfg, node));

    [UnmanagedCallersOnly(EntryPoint = "corosync_cfg_try_shutdown")]
    public static CsError TryShutdown() => CsError.NotSupported;

    [UnmanagedCallersOnly(EntryPoint = "corosync_cfg_reload_config")]
    public static CsError ReloadConfig() => CsError.NotSupported;

    [UnmanagedCallersOnly(EntryPoint = "corosync_cfg_reopen_log_files")]
    public static CsError ReopenLogFiles() => CsError.NotSupported;
}
