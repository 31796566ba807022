using System.Runtime.InteropServices;
using Calls = Ocf.Native.HandleCalls<Ocf.Native.QuorumHandle>;

namespace Ocf.Native;

/// <summary>
/// Exports the functions of Corosync's libquorum (<c>corosync/quorum.h</c>), so that C programs written for Corosync
/// can read and track Ocf's quorum.
/// </summary>
internal static unsafe class LibquorumExports
{
    [UnmanagedCallersOnly(EntryPoint = "quorum_initialize")]
    public static CsError Initialize(long* handle, nint* callbacks, uint* type) =>
        Open(handle, model: 0, callbacks, type, context: 0);

    [UnmanagedCallersOnly(EntryPoint = "quorum_model_initialize")]
    public static CsError InitializeModel(long* handle, int model, nint* data, uint* type, nint context)
    {
        // The model is the version of the C struct with the callbacks. Model 0 has a quorum callback, and model 1 adds
        // a members callback.
        if (model is not (0 or 1)) return CsError.InvalidParam;
        // The callbacks follow the model number, which fills the first word of the struct.
        nint* callbacks = data is null ? null : data + 1;
        return Open(handle, model, callbacks, type, context);
    }

    [UnmanagedCallersOnly(EntryPoint = "quorum_getquorate")]
    public static CsError GetQuorate(long handle, int* quorate) =>
        Calls.Get(handle, quorate, quorum => quorum.ReadNodes().IsQuorate ? 1 : 0);

    [UnmanagedCallersOnly(EntryPoint = "quorum_trackstart")]
    public static CsError StartTracking(long handle, Tracking flags) =>
        Calls.Do(handle, quorum => quorum.StartTracking(flags));

    [UnmanagedCallersOnly(EntryPoint = "quorum_trackstop")]
    public static CsError StopTracking(long handle) => Calls.Do(handle, quorum => quorum.StopTracking());

    [UnmanagedCallersOnly(EntryPoint = "quorum_finalize")]
    public static CsError Close(long handle) => Calls.Close(handle);

    [UnmanagedCallersOnly(EntryPoint = "quorum_fd_get")]
    public static CsError GetFd(long handle, int* fd) => Calls.GetFd(handle, fd);

    [UnmanagedCallersOnly(EntryPoint = "quorum_dispatch")]
    public static CsError Dispatch(long handle, DispatchMode mode) => Calls.Dispatch(handle, mode);

    [UnmanagedCallersOnly(EntryPoint = "quorum_context_get")]
    public static CsError GetContext(long handle, nint* context) => Calls.GetContext(handle, context);

    [UnmanagedCallersOnly(EntryPoint = "quorum_context_set")]
    public static CsError SetContext(long handle, nint context) => Calls.SetContext(handle, context);

    private static CsError Open(long* handle, int model, nint* callbacks, uint* type, nint context)
    {
        const uint quorumSet = 1; // QUORUM_SET: a quorum provider is configured.
        if (type is not null) *type = quorumSet;
        nint onQuorum = 0, onMembers = 0;
        if (callbacks is not null)
        {
            onQuorum = callbacks[0];
            if (model == 1) onMembers = callbacks[1]; // Only model 1 has a members callback.
        }

        return Calls.Initialize(handle, () => new QuorumHandle(model, onQuorum, onMembers) { Context = context });
    }
}
