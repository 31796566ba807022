using System.Runtime.InteropServices;

namespace Ocf.Native;

/// <summary>Corosync's own client libraries, which are loaded only when a session asks for that stack.</summary>
internal static unsafe partial class CorosyncImports
{
    // The cs_error_t values that callers test for.
    public const int Ok = 1, TryAgain = 6, NotExist = 12;

    // Further cs_error_t values, which are only translated into errno values.
    private const int LibraryError = 2, BadHandle = 9, AccessDenied = 11, AlreadyExists = 14;
    private const int NotSupported = 19, TooBig = 26;

    private const string Cmap = "libcmap.so.4", Cpg = "libcpg.so.4", Quorum = "libquorum.so.5";

    public static void Load()
    {
        foreach (var name in new[] { Cmap, Cpg, Quorum })
        {
            if (!NativeLibrary.TryLoad(name, out var library))
                throw new ErrnoException(Errno.ELIBACC, $"cannot load {name}; install the libraries of Corosync 3.1");
            // Ocf's replacement library would open another session, recursing without end.
            if (NativeLibrary.TryGetExport(library, "ocf_open", out _))
                throw new ErrnoException(
                    Errno.ELIBACC, $"{name} is Ocf's replacement; take it out of the library path to reach Corosync");
        }
    }

    /// <summary>Throws for a <c>cs_error_t</c> other than <c>CS_OK</c>.</summary>
    public static void ThrowOnError(int result)
    {
        if (result == Ok) return;
        var (errno, reason) = result switch
        {
            LibraryError or BadHandle => (Errno.ENOTCONN, "the daemon does not run, or has ended"),
            TryAgain => (Errno.EAGAIN, "the daemon is busy; try again"),
            AccessDenied => (Errno.EACCES, "this user may not connect; see 'uidgid' in corosync.conf"),
            AlreadyExists => (Errno.EEXIST, "this process is a member of the group already"),
            NotSupported => (Errno.ENOTSUP, "the daemon does not support the call"),
            TooBig => (Errno.EMSGSIZE, "the message is too long"),
            _ => (Errno.EIO, $"the call failed with cs_error_t {result}"),
        };
        throw new ErrnoException(errno, $"corosync: {reason}");
    }

    [LibraryImport(Cmap, EntryPoint = "cmap_initialize")]
    public static partial int CmapInitialize(out ulong handle);

    [LibraryImport(Cmap, EntryPoint = "cmap_fd_get")]
    public static partial int CmapFdGet(ulong handle, out int fd);

    [LibraryImport(Cmap, EntryPoint = "cmap_dispatch")]
    public static partial int CmapDispatch(ulong handle, int how);

    [LibraryImport(Cmap, EntryPoint = "cmap_finalize")]
    public static partial int CmapFinalize(ulong handle);

    [LibraryImport(Cmap, EntryPoint = "cmap_get_uint32", StringMarshalling = StringMarshalling.Utf8)]
    public static partial int CmapGetUint32(ulong handle, string key, out uint value);

    [LibraryImport(Cmap, EntryPoint = "cmap_get_string", StringMarshalling = StringMarshalling.Utf8)]
    public static partial int CmapGetString(ulong handle, string key, out string? value);

    [LibraryImport(Quorum, EntryPoint = "quorum_model_initialize")]
    public static partial int QuorumModelInitialize(
        out ulong handle, int model, void** data, out uint type, nint context);

    [LibraryImport(Quorum, EntryPoint = "quorum_fd_get")]
    public static partial int QuorumFdGet(ulong handle, out int fd);

    [LibraryImport(Quorum, EntryPoint = "quorum_dispatch")]
    public static partial int QuorumDispatch(ulong handle, int how);

    [LibraryImport(Quorum, EntryPoint = "quorum_finalize")]
    public static partial int QuorumFinalize(ulong handle);

    [LibraryImport(Quorum, EntryPoint = "quorum_trackstart")]
    public static partial int QuorumTrackstart(ulong handle, uint flags);

    [LibraryImport(Cpg, EntryPoint = "cpg_initialize")]
    public static partial int CpgInitialize(out ulong handle, void** callbacks);

    [LibraryImport(Cpg, EntryPoint = "cpg_fd_get")]
    public static partial int CpgFdGet(ulong handle, out int fd);

    [LibraryImport(Cpg, EntryPoint = "cpg_dispatch")]
    public static partial int CpgDispatch(ulong handle, int how);

    [LibraryImport(Cpg, EntryPoint = "cpg_finalize")]
    public static partial int CpgFinalize(ulong handle);

    [LibraryImport(Cpg, EntryPoint = "cpg_local_get")]
    public static partial int CpgLocalGet(ulong handle, out uint node);

    [LibraryImport(Cpg, EntryPoint = "cpg_join")]
    public static partial int CpgJoin(ulong handle, ReadOnlySpan<byte> name);

    [LibraryImport(Cpg, EntryPoint = "cpg_leave")]
    public static partial int CpgLeave(ulong handle, ReadOnlySpan<byte> name);

    [LibraryImport(Cpg, EntryPoint = "cpg_mcast_joined")]
    public static partial int CpgMcastJoined(ulong handle, int guarantee, ReadOnlySpan<nint> vectors, uint count);
}
