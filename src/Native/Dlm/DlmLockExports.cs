using System.Runtime.InteropServices;
using Ocf.Locks;

namespace Ocf.Native;

/// <summary>
/// The lock functions of <c>libdlm.h</c>. The header declares two arguments as unused: the parent, which is named
/// <c>_</c> here, and the range, which comes last and is omitted.
/// </summary>
/// <remarks>
/// A <c>dlm_ls_</c> function uses the lockspace of its handle, and the others use the default lockspace. <c>ast</c> is
/// the caller's callback for a completed request, and <c>bast</c> its callback for a lock that blocks another request.
/// Both receive <c>argument</c>. <c>Posix.Run</c> returns 0, or sets errno and returns -1 if the call throws.
/// </remarks>
internal static unsafe class DlmLockExports
{
    [UnmanagedCallersOnly(EntryPoint = "dlm_lock")]
    public static int LockDefault(
        LockMode mode, StatusBlock* block, DlmFlags flags, void* name, uint length, uint _, nint ast, nint argument,
        nint bast) => Posix.Run(() => Lockspaces.Default.Lock(
        new(mode, block, flags) { Ast = ast, Argument = argument, Bast = bast }, name, length));

    [UnmanagedCallersOnly(EntryPoint = "dlm_lock_wait")]
    public static int LockDefaultWait(
        LockMode mode, StatusBlock* block, DlmFlags flags, void* name, uint length, uint _, nint argument, nint bast) =>
        Posix.Run(() => Lockspaces.Default.Lock(
            new(mode, block, flags | DlmFlags.Wait) { Argument = argument, Bast = bast }, name, length));

    [UnmanagedCallersOnly(EntryPoint = "dlm_ls_lock")]
    public static int Lock(
        nint handle, LockMode mode, StatusBlock* block, DlmFlags flags, void* name, uint length, uint _, nint ast,
        nint argument, nint bast) => Posix.Run(() => Lockspaces.GetByHandle(handle).Lock(
        new(mode, block, flags) { Ast = ast, Argument = argument, Bast = bast }, name, length));

    [UnmanagedCallersOnly(EntryPoint = "dlm_ls_lock_wait")]
    public static int LockWait(
        nint handle, LockMode mode, StatusBlock* block, DlmFlags flags, void* name, uint length, uint _, nint argument,
        nint bast) => Posix.Run(() => Lockspaces.GetByHandle(handle).Lock(
        new(mode, block, flags | DlmFlags.Wait) { Argument = argument, Bast = bast }, name, length));

    [UnmanagedCallersOnly(EntryPoint = "dlm_ls_lockx")]
    public static int LockExtended(
        nint handle, LockMode mode, StatusBlock* block, DlmFlags flags, void* name, uint length, uint _, nint ast,
        nint argument, nint bast, ulong* xid, ulong* timeout) => Posix.Run(() =>
    {
        var request = new DlmRequest(mode, block, flags)
        {
            Ast = ast,
            Argument = argument,
            Bast = bast,
            Owner = xid is null || *xid == 0 ? "" : $"xid {*xid}",
            TimeoutCentiseconds = timeout is null ? null : *timeout,
        };
        Lockspaces.GetByHandle(handle).Lock(request, name, length);
    });

    [UnmanagedCallersOnly(EntryPoint = "dlm_unlock")]
    public static int UnlockDefault(uint id, DlmFlags flags, StatusBlock* block, nint argument) =>
        Posix.Run(() => Lockspaces.Default.Unlock(id, new(LockMode.Null, block, flags) { Argument = argument }));

    [UnmanagedCallersOnly(EntryPoint = "dlm_unlock_wait")]
    public static int UnlockDefaultWait(uint id, DlmFlags flags, StatusBlock* block) =>
        Posix.Run(() => Lockspaces.Default.Unlock(id, new(LockMode.Null, block, flags | DlmFlags.Wait)));

    [UnmanagedCallersOnly(EntryPoint = "dlm_ls_unlock")]
    public static int Unlock(nint handle, uint id, DlmFlags flags, StatusBlock* block, nint argument) =>
        Posix.Run(
            () => Lockspaces.GetByHandle(handle).Unlock(id, new(LockMode.Null, block, flags) { Argument = argument }));

    [UnmanagedCallersOnly(EntryPoint = "dlm_ls_unlock_wait")]
    public static int UnlockWait(nint handle, uint id, DlmFlags flags, StatusBlock* block) =>
        Posix.Run(() => Lockspaces.GetByHandle(handle).Unlock(id, new(LockMode.Null, block, flags | DlmFlags.Wait)));

    [UnmanagedCallersOnly(EntryPoint = "dlm_ls_deadlock_cancel")]
    public static int CancelDeadlock(nint handle, uint id, DlmFlags flags) => Posix.Run(() =>
    {
        if ((flags & ~DlmFlags.Cancel) != 0) throw new ArgumentException("the only flag of this call is CANCEL");
        Lockspaces.GetByHandle(handle).CancelDeadlock(id);
    });

    /// <summary>
    /// The simplified call: waits for a lock on a null-terminated name, and stores the lock's id in
    /// <paramref name="id"/>.
    /// </summary>
    [UnmanagedCallersOnly(EntryPoint = "lock_resource")]
    public static int LockResource(byte* name, LockMode mode, DlmFlags flags, uint* id) => Posix.Run(() =>
    {
        Arguments.RequireNotNull(id);
        var block = new StatusBlock { LockId = *id };
        var length = (uint)MemoryMarshal.CreateReadOnlySpanFromNullTerminated(name).Length;
        Lockspaces.Default.Lock(new(mode, &block, flags | DlmFlags.Wait), name, length);
        *id = block.LockId;
    });

    [UnmanagedCallersOnly(EntryPoint = "unlock_resource")]
    public static int UnlockResource(uint id) => Posix.Run(() =>
    {
        var block = default(StatusBlock);
        Lockspaces.Default.Unlock(id, new(LockMode.Null, &block, DlmFlags.Wait));
    });
}
