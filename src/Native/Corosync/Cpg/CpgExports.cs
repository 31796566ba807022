using System.Runtime.InteropServices;
using Ocf.Groups;
using Calls = Ocf.Native.HandleCalls<Ocf.Native.CpgHandle>;

namespace Ocf.Native;

/// <summary>
/// The functions of <c>corosync/cpg.h</c>, Corosync's C API for process groups. The <c>Calls</c> helpers look up the
/// handle and pass it to the lambda, and <c>Calls.Get</c> stores the lambda's result through the given pointer. Both
/// they and the <c>Cs</c> helpers turn an exception into a <see cref="CsError"/>.
/// </summary>
internal static unsafe class CpgExports
{
    /// <summary><c>CPG_MEMBERS_MAX</c>.</summary>
    private const int DefaultListCapacity = 128;

    [UnmanagedCallersOnly(EntryPoint = "cpg_initialize")]
    public static CsError Initialize(long* handle, CpgFunctions* callbacks) =>
        Open(
            handle,
            new CpgModel(CpgModel.V1, callbacks is null ? default : *callbacks, RingChange: 0, Flags: 0),
            context: 0);

    [UnmanagedCallersOnly(EntryPoint = "cpg_model_initialize")]
    public static CsError InitializeModel(long* handle, int version, CpgModel* model, nint context)
    {
        if (version != CpgModel.V1) return CsError.InvalidParam;
        // InitialRing is the only flag, and has the value 1.
        var hasUnknownFlags = model is not null && model->Flags > CpgModel.InitialRing;
        if (hasUnknownFlags) return CsError.InvalidParam;
        return Open(handle, model is null ? default : *model, context);
    }

    [UnmanagedCallersOnly(EntryPoint = "cpg_finalize")]
    public static CsError Close(long handle) => Calls.Close(handle);

    [UnmanagedCallersOnly(EntryPoint = "cpg_fd_get")]
    public static CsError GetFd(long handle, int* fd) => Calls.GetFd(handle, fd);

    [UnmanagedCallersOnly(EntryPoint = "cpg_context_get")]
    public static CsError GetContext(long handle, nint* context) => Calls.GetContext(handle, context);

    [UnmanagedCallersOnly(EntryPoint = "cpg_context_set")]
    public static CsError SetContext(long handle, nint context) => Calls.SetContext(handle, context);

    [UnmanagedCallersOnly(EntryPoint = "cpg_dispatch")]
    public static CsError Dispatch(long handle, DispatchMode mode) => Calls.Dispatch(handle, mode);

    [UnmanagedCallersOnly(EntryPoint = "cpg_local_get")]
    public static CsError GetLocal(long handle, int* node) => Calls.Get(handle, node, cpg => cpg.Rings.LocalId);

    [UnmanagedCallersOnly(EntryPoint = "cpg_max_atomic_msgsize_get")]
    public static CsError GetAtomicSize(long handle, int* size) => Calls.Get(handle, size, _ => GroupItem.MaxContent);

    [UnmanagedCallersOnly(EntryPoint = "cpg_flow_control_state_get")]
    public static CsError GetFlowControl(long handle, int* state) =>
        Calls.Get(handle, state, cpg => cpg.IsCongested ? 1 : 0);

    [UnmanagedCallersOnly(EntryPoint = "cpg_join")]
    public static CsError Join(long handle, CpgName* group) => Calls.Do(handle, cpg => cpg.Join(CpgName.Read(group)));

    /// <summary>Leaves the group. The C function's second argument is omitted, because CPG ignores it.</summary>
    [UnmanagedCallersOnly(EntryPoint = "cpg_leave")]
    public static CsError Leave(long handle) => Calls.Do(handle, cpg => cpg.Leave());

    [UnmanagedCallersOnly(EntryPoint = "cpg_mcast_joined")]
    public static CsError Send(long handle, CpgGuarantee guarantee, IoVector* parts, int count) => Cs.Call(() =>
    {
        if (count != 0) Arguments.RequireNotNull(parts);
        return Handles.Get<CpgHandle>(handle).Send(guarantee, new(parts, count));
    });

    [UnmanagedCallersOnly(EntryPoint = "cpg_membership_get")]
    public static CsError GetMembers(long handle, CpgName* group, CpgAddress* list, int* count) =>
        Calls.Get(handle, count, cpg =>
        {
            Arguments.RequireNotNull(list);
            var members = CpgIteration.ReadMembers(cpg, CpgName.Read(group));
            // Corosync ignores the size of the list, so some programs do not set it.
            var capacity = *count > 0 ? *count : DefaultListCapacity;
            if (!members.AsSpan().TryCopyTo(new(list, capacity)))
                throw new CsException(CsError.TooBig, $"the group has {members.Length} members");
            return members.Length;
        });

    // "zcb" stands for zero-copy buffer.
    [UnmanagedCallersOnly(EntryPoint = "cpg_zcb_alloc")]
    public static CsError Allocate(long handle, nuint size, nint* buffer) =>
        Calls.Get(handle, buffer, cpg => cpg.Buffers.Allocate(size));

    [UnmanagedCallersOnly(EntryPoint = "cpg_zcb_free")]
    public static CsError Free(long handle, nint buffer) => Calls.Do(handle, cpg => cpg.Buffers.Free(buffer));

    [UnmanagedCallersOnly(EntryPoint = "cpg_zcb_mcast_joined")]
    public static CsError SendBuffer(long handle, CpgGuarantee guarantee, nint buffer, nuint length) => Cs.Call(() =>
    {
        var cpg = Handles.Get<CpgHandle>(handle);
        return cpg.Send(guarantee, [cpg.Buffers.Slice(buffer, length)]);
    });

    [UnmanagedCallersOnly(EntryPoint = "cpg_iteration_initialize")]
    public static CsError Iterate(long handle, CpgIterationType type, CpgName* group, long* iteration) =>
        Calls.Get(handle, iteration, cpg => CpgIteration.Open(cpg, type, group is null ? null : CpgName.Read(group)));

    [UnmanagedCallersOnly(EntryPoint = "cpg_iteration_next")]
    public static CsError Next(long iteration, CpgEntry* entry) => Cs.Call(() =>
    {
        Arguments.RequireNotNull(entry);
        return Handles.Get<CpgIteration>(iteration).TryGetNext(out *entry) ? CsError.Ok : CsError.NoSections;
    });

    [UnmanagedCallersOnly(EntryPoint = "cpg_iteration_finalize")]
    public static CsError EndIteration(long iteration) =>
        Cs.CallVoid(() => Handles.Remove<CpgIteration>(iteration).Dispose());

    /// <summary>Sends all accepted messages. <c>loader/cpg-exit.c</c> calls it when the process exits.</summary>
    [UnmanagedCallersOnly(EntryPoint = "flush_cpg")]
    public static void Flush() => CpgHandle.FlushAll();

    private static CsError Open(long* handle, CpgModel model, nint context) =>
        Calls.Initialize(handle, () => new CpgHandle(model) { Context = context }, cpg => cpg.Start());
}
