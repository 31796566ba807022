using System.Runtime.InteropServices;
using Ocf.Client;
using Ocf.Kernel;
using Ocf.Locks;

namespace Ocf.Native;

/// <summary>The functions of <c>ocf/lock.h</c>.</summary>
/// <remarks>
/// C callers refer to sessions, lockspaces and locks by integer handles. <c>Posix.Call</c> and <c>Posix.Run</c> turn an
/// exception into a C error result.
/// </remarks>
internal static unsafe class LockExports
{
    [UnmanagedCallersOnly(EntryPoint = "ocf_lock_open")]
    public static int Open(int session, byte* lockspace, int timeout) => Posix.Call(() =>
    {
        var openSession = Handles.Get<Session>(session);
        var spaceName = lockspace is null ? "" : ReadName(lockspace, LockLimits.Space);
        return new LockspaceHandle(openSession, spaceName, Arguments.ReadTimeout(timeout)).Id;
    });

    [UnmanagedCallersOnly(EntryPoint = "ocf_lock_close")]
    public static int Close(int lockspace) =>
        Posix.Run(() => Handles.Get<LockspaceHandle>(lockspace).CloseAsync().GetAwaiter().GetResult());

    [UnmanagedCallersOnly(EntryPoint = "ocf_lock_acquire")]
    public static int Acquire(
        int lockspace, byte* name, int mode, uint flags, int timeout, LockCallbacks* callbacks, nint context) =>
        Posix.Call(() =>
        {
            var space = Handles.Get<LockspaceHandle>(lockspace);
            var callbacksCopy = callbacks is null ? default : ServiceArguments.ReadSizedStruct(callbacks);
            return new LockHandle(space, ReadName(name, LockLimits.Name), callbacksCopy, context)
                .Acquire(ParseMode(mode), Arguments.ReadTimeout(timeout), IsAsync(flags));
        });

    [UnmanagedCallersOnly(EntryPoint = "ocf_lock_convert")]
    public static int Convert(int handle, int mode, uint flags, int timeout, void* value, nuint length) =>
        Posix.Run(() => Handles.Get<LockHandle>(handle)
            .Convert(ParseMode(mode), Arguments.ReadTimeout(timeout), IsAsync(flags), ReadValue(value, length)));

    [UnmanagedCallersOnly(EntryPoint = "ocf_lock_cancel")]
    public static int Cancel(int handle) => Posix.Run(() => Handles.Get<LockHandle>(handle).Cancel());

    [UnmanagedCallersOnly(EntryPoint = "ocf_lock_get")]
    public static int Get(int handle, LockInfo* info) => Posix.Run(() =>
    {
        var grant = Handles.Get<LockHandle>(handle).GetGrant();
        var value = grant.Value.Content.Bytes.Span;
        *info = new()
        {
            // The caller has set Size to the size of its struct. Check that size, and keep it.
            Size = ServiceArguments.ReadSizedStruct(info).Size,
            Token = grant.Token,
            Mode = grant.Mode,
            IsStale = grant.Value.IsStale ? 1 : 0,
            Length = (nuint)value.Length,
        };
        value.CopyTo(new(info->Value, LockLimits.Value));
    });

    [UnmanagedCallersOnly(EntryPoint = "ocf_lock_release")]
    public static int Release(int handle, int timeout, void* value, nuint length) =>
        Posix.Run(
            () => Handles.Get<LockHandle>(handle).Release(Arguments.ReadTimeout(timeout), ReadValue(value, length)));

    private static string ReadName(byte* name, int limit)
    {
        var text = Arguments.ReadText(name);
        TextLimit.Check(text, limit, "the name");
        return text != "" ? text : throw new ErrnoException(Errno.EINVAL, "the name must not be empty");
    }

    private static LockMode ParseMode(int mode) => Enum.IsDefined((LockMode)mode)
        ? (LockMode)mode
        : throw new ErrnoException(Errno.EINVAL, $"a mode is one of OCF_LOCK_NL to OCF_LOCK_EX, not {mode}");

    private static bool IsAsync(uint flags)
    {
        const uint asyncFlag = 1;
        if (flags > asyncFlag) throw new ErrnoException(Errno.EINVAL, $"flags are 0 or OCF_LOCK_ASYNC, not {flags}");
        return flags == asyncFlag;
    }

    /// <summary>Copies a new value for the lock. Returns null if the caller passes none.</summary>
    private static Payload? ReadValue(void* value, nuint length) =>
        value is null && length == 0 ? null : new Payload(ServiceArguments.CopyData(value, length, LockLimits.Value));

    /// <summary>The layout of the struct that <c>ocf_lock_get</c> fills in.</summary>
    internal struct LockInfo
    {
        public nuint Size;
        public ulong Token;
        public LockMode Mode;
        public int IsStale;
        public nuint Length;
        public fixed byte Value[LockLimits.Value];
    }
}
