using System.Runtime.InteropServices;

namespace Ocf.Native;

/// <summary>The functions of <c>libdlm.h</c> for lockspaces, dispatch and versions.</summary>
internal static unsafe class DlmLockspaceExports
{
    // The DLM_LSFL_ flags of dlm_new_lockspace.
    private const uint TimeWarnings = 2, FileSystem = 4, Exclusive = 8;

    // The read and write permission bits for the group and for others. A mode without any restricts the lockspace to
    // administrators.
    private const uint GroupAndOthersPermissions = 0b000_110_110;

    [UnmanagedCallersOnly(EntryPoint = "dlm_create_lockspace")]
    public static nint Create(byte* name, uint mode) => OpenHandle(name, node => CreateAsync(node, mode, flags: 0));

    [UnmanagedCallersOnly(EntryPoint = "dlm_new_lockspace")]
    public static nint New(byte* name, uint mode, uint flags) =>
        OpenHandle(name, node => CreateAsync(node, mode, flags));

    [UnmanagedCallersOnly(EntryPoint = "dlm_open_lockspace")]
    public static nint Open(byte* name) => OpenHandle(name, node => node.OpenAsync());

    [UnmanagedCallersOnly(EntryPoint = "dlm_close_lockspace")]
    public static int Close(nint handle) => Posix.Run(() => Lockspaces.Close(handle));

    [UnmanagedCallersOnly(EntryPoint = "dlm_release_lockspace")]
    public static int Release(byte* name, nint handle, int force) => Posix.Run(() =>
    {
        var space = Lockspaces.GetByHandle(handle);
        if (ReadLockspaceName(name) != space.Client.Name)
            throw new ArgumentException("the handle is of another lockspace");
        if (force == 0) space.ThrowIfInUse();
        Handles.Remove<DlmLockspace>(handle).Release();
    });

    [UnmanagedCallersOnly(EntryPoint = "dlm_ls_purge")]
    public static int Purge(nint handle, int nodeId, int processId) =>
        Posix.Run(() => Lockspaces.GetByHandle(handle).Purge(nodeId, processId));

    [UnmanagedCallersOnly(EntryPoint = "dlm_get_fd")]
    public static int GetDefaultFd() => Posix.Call(() => Lockspaces.Default.Asts.Fd);

    [UnmanagedCallersOnly(EntryPoint = "dlm_ls_get_fd")]
    public static int GetFd(nint handle) => Posix.Call(() => Lockspaces.GetByHandle(handle).Asts.Fd);

    [UnmanagedCallersOnly(EntryPoint = "dlm_dispatch")]
    public static int Dispatch(int fd) => Posix.Run(() => AstQueue.GetByFd(fd).Dispatch());

    [UnmanagedCallersOnly(EntryPoint = "dlm_pthread_init")]
    public static int StartDefaultThread() => Posix.Run(() => Lockspaces.Default.Asts.StartThread());

    [UnmanagedCallersOnly(EntryPoint = "dlm_ls_pthread_init")]
    public static int StartThread(nint handle) => Posix.Run(() => Lockspaces.GetByHandle(handle).Asts.StartThread());

    [UnmanagedCallersOnly(EntryPoint = "dlm_pthread_cleanup")]
    public static int CloseDefault() => Posix.Run(Lockspaces.CloseDefault);

    [UnmanagedCallersOnly(EntryPoint = "dlm_library_version")]
    public static void LibraryVersion(uint* major, uint* minor, uint* patch) =>
        Posix.Run(() => WriteVersion(major, minor, patch));

    /// <summary>
    /// Fails if the node cannot be reached, because clients call this to learn whether a lock manager is running.
    /// </summary>
    [UnmanagedCallersOnly(EntryPoint = "dlm_kernel_version")]
    public static int KernelVersion(uint* major, uint* minor, uint* patch) => Posix.Run(() =>
    {
        Client.Connection.OpenAsync(Client.NodeSocket.Find(), cancellation: default).GetAwaiter().GetResult().Dispose();
        WriteVersion(major, minor, patch);
    });

    /// <summary>Writes the version of the interface in <c>linux/dlm_device.h</c>.</summary>
    private static void WriteVersion(uint* major, uint* minor, uint* patch)
    {
        Arguments.RequireNotNull(major);
        Arguments.RequireNotNull(minor);
        Arguments.RequireNotNull(patch);
        *major = 6;
        *minor = 0;
        *patch = 2;
    }

    /// <summary>Opens a lockspace and returns its new handle. On failure, sets errno and returns NULL.</summary>
    private static nint OpenHandle(byte* name, Func<NodeLockspace, Task> open) =>
        // Posix.Call returns -1 on failure, which Math.Max turns into NULL.
        Math.Max(0, Posix.Call(() => Handles.Add(new DlmLockspace(ReadLockspaceName(name), open))));

    private static Task CreateAsync(NodeLockspace node, uint mode, uint flags) => (flags & ~Exclusive) switch
    {
        0 => node.CreateAsync(isRestricted: (mode & GroupAndOthersPermissions) == 0, isExclusive: flags != 0),
        TimeWarnings or FileSystem or (TimeWarnings | FileSystem) =>
            throw new ErrnoException(Errno.ENOTSUP, "DLM_LSFL_TIMEWARN and DLM_LSFL_FS need the kernel's DLM"),
        _ => throw new ErrnoException(Errno.EINVAL, $"unknown flags: {flags}"),
    };

    /// <summary>Reads the name of a lockspace. Returns an empty string for the default lockspace.</summary>
    private static string ReadLockspaceName(byte* name) => Arguments.ReadText(name) switch
    {
        "" => throw new ErrnoException(Errno.EINVAL, "the name of a lockspace must not be empty"),
        "default" => "",
        var other => other,
    };
}
