using System.Runtime.InteropServices;

namespace Ocf.Real;

/// <summary>Bindings for the few system calls that .NET does not expose.</summary>
internal static partial class Libc
{
    // Signals.
    public const int Terminate = 15; // SIGTERM
    public const int Kill = 9; // SIGKILL
    public const int Stop = 19; // SIGSTOP
    public const int Continue = 18; // SIGCONT

    // Flags of open.
    public const int ReadOnly = 0; // O_RDONLY
    public const int ReadAndWrite = 2; // O_RDWR
    public const int CloseOnExec = 0x80000; // O_CLOEXEC
    public const int NonBlocking = 0x800; // O_NONBLOCK

    // Error numbers.
    public const int Interrupted = 4; // EINTR
    public const int TryAgain = 11; // EAGAIN
    public const int Exists = 17; // EEXIST
    public const int ProgramBusy = 26; // ETXTBSY: a process still has the program open for writing.

    public const short Readable = 1; // POLLIN
    public const short Writable = 4; // POLLOUT
    public const int WaitNoHang = 1; // WNOHANG
    public const int SetStatusFlags = 4; // F_SETFL

    // struct statx as an array of 32-bit words: its length, and the indexes of its fields.
    private const int StatxWords = 64;
    private const int MaskWord = 0;
    private const int UserWord = 5;
    private const int GroupWord = 6;
    private const int ModeWord = 7;
    private const int BirthSecondsWord = 20;
    private const int BirthNanosecondsWord = 22;

    // The indexes of its 64-bit fields, in an array of 64-bit words.
    private const int InodeField = 4;
    private const int BlocksField = 6;
    private const int DeviceField = 17;

    /// <summary>O_NOFOLLOW, whose value depends on the processor.</summary>
    public static int NoFollow => RuntimeInformation.ProcessArchitecture == Architecture.X64 ? 0x20000 : 0x8000;

    [LibraryImport("libc", EntryPoint = "open", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    public static partial int Open(string path, int flags);

    [LibraryImport("libc", EntryPoint = "mount", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    public static partial int Mount(string source, string folder, string type, nuint flags, string options);

    [LibraryImport("libc", EntryPoint = "umount2", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    public static partial int Unmount(string folder, int flags);

    [LibraryImport("libc", EntryPoint = "close", SetLastError = true)]
    public static partial int Close(int descriptor);

    [LibraryImport("libc", EntryPoint = "ioctl", SetLastError = true)]
    public static partial int Control(int descriptor, nuint request, ref int value);

    [LibraryImport("libc", EntryPoint = "fsync", SetLastError = true)]
    public static partial int Sync(int descriptor);

    [LibraryImport("libc", EntryPoint = "rename", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    public static partial int Rename(string from, string to);

    /// <summary>Calls lseek, which is needed because .NET does not report the length of a block device.</summary>
    [LibraryImport("libc", EntryPoint = "lseek")]
    public static partial long Seek(SafeHandle file, long offset, SeekOrigin origin);

    [LibraryImport("libc", EntryPoint = "fchown")]
    public static partial int SetOwner(int descriptor, uint user, uint group);

    [LibraryImport("libc", EntryPoint = "statx", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Statx(int folder, string path, int flags, uint wanted, Span<uint> status);

    /// <summary>Reads a file's status with statx, whose structure has the same layout on all processors.</summary>
    private static bool TryReadStatus(string path, Span<uint> status)
    {
        const int workingFolder = -100; // AT_FDCWD
        const uint basicsAndBirth = 0xfff; // STATX_BASIC_STATS and STATX_BTIME
        return Statx(workingFolder, path, flags: 0, basicsAndBirth, status) == 0;
    }

    /// <summary>Returns a file's owner and group, or null if they cannot be read.</summary>
    public static (uint User, uint Group)? GetOwner(string path)
    {
        Span<uint> status = stackalloc uint[StatxWords];
        return TryReadStatus(path, status) ? (status[UserWord], status[GroupWord]) : null;
    }

    /// <summary>
    /// Returns the device and inode, which distinguish a file from one that replaced it. Null if the file does not
    /// exist.
    /// </summary>
    public static (ulong Device, ulong Inode)? GetIdentity(string path)
    {
        Span<uint> status = stackalloc uint[StatxWords];
        var wide = MemoryMarshal.Cast<uint, ulong>(status);
        return TryReadStatus(path, status) ? (wide[DeviceField], wide[InodeField]) : null;
    }

    /// <summary>
    /// Returns a file's creation time, which a copy does not preserve, or zero if the file system does not report it.
    /// The upper 32 bits hold the seconds, and the lower 32 bits the nanoseconds.
    /// </summary>
    public static ulong GetBirthTime(string path)
    {
        const uint hasBirthTime = 0x800; // STATX_BTIME
        Span<uint> status = stackalloc uint[StatxWords];
        if (!TryReadStatus(path, status) || (status[MaskWord] & hasBirthTime) == 0) return 0;
        return ((ulong)status[BirthSecondsWord] << 32) | status[BirthNanosecondsWord];
    }

    public static bool IsBlockDevice(string path)
    {
        const uint typeMask = 0xf000; // S_IFMT
        const uint blockDevice = 0x6000; // S_IFBLK
        Span<uint> status = stackalloc uint[StatxWords];
        return TryReadStatus(path, status) && (status[ModeWord] & typeMask) == blockDevice;
    }

    /// <summary>
    /// Returns the bytes allocated to a file, including those beyond its end, or zero if the file does not exist.
    /// </summary>
    public static long GetAllocatedBytes(string path)
    {
        const int blockBytes = 512;
        Span<uint> status = stackalloc uint[StatxWords];
        return TryReadStatus(path, status) ? MemoryMarshal.Cast<uint, long>(status)[BlocksField] * blockBytes : 0;
    }

    /// <summary>ENOSPC or EDQUOT.</summary>
    public static bool IsNoSpace(int error) => error is 28 or 122;

    /// <summary>
    /// Tries to lock one byte with F_OFD_SETLK. The lock lasts until the last descriptor of this open file is closed.
    /// </summary>
    public static bool TryLockByte(int descriptor, long offset)
    {
        const int setLock = 37; // F_OFD_SETLK
        const long writeLock = 1; // F_WRLCK, with SEEK_SET (0) in the same word.
        // The words of struct flock: type, start, length and process id.
        return LockRange(descriptor, setLock, [writeLock, offset, 1, 0]) == 0;
    }

    [LibraryImport("libc", EntryPoint = "fcntl")]
    private static partial int LockRange(int descriptor, int command, ReadOnlySpan<long> range);

    /// <summary>
    /// Names the calling thread (PR_SET_NAME). <c>ps</c> shows the main thread's name as the name of the process.
    /// </summary>
    public static void NameThread(string name) => _ = SetName(option: 15, name);

    [LibraryImport("libc", EntryPoint = "prctl", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int SetName(int option, string name);

    [LibraryImport("libc", EntryPoint = "pipe2", SetLastError = true)]
    public static partial int Pipe(Span<int> ends, int flags);

    [LibraryImport("libc", EntryPoint = "socketpair", SetLastError = true)]
    public static partial int SocketPair(int family, int type, int protocol, Span<int> ends);

    [LibraryImport("libc", EntryPoint = "fcntl", SetLastError = true)]
    public static partial int SetFlags(int descriptor, int command, int flags);

    [LibraryImport("libc", EntryPoint = "read", SetLastError = true)]
    public static partial nint Read(int descriptor, Span<byte> buffer, nuint count);

    [LibraryImport("libc", EntryPoint = "write", SetLastError = true)]
    public static partial nint Write(int descriptor, ReadOnlySpan<byte> buffer, nuint count);

    [LibraryImport("libc", EntryPoint = "poll", SetLastError = true)]
    public static partial int Poll(Span<PollEntry> entries, nuint count, int milliseconds);

    [LibraryImport("libc", EntryPoint = "kill", SetLastError = true)]
    public static partial int Signal(int process, int signal);

    /// <param name="handler">Zero for the default.</param>
    [LibraryImport("libc", EntryPoint = "signal")]
    public static partial nint SetHandler(int signal, nint handler);

    [LibraryImport("libc", EntryPoint = "waitpid", SetLastError = true)]
    public static partial int Wait(int process, out int status, int options);

    /// <summary>pidfd_open(2), for which glibc has a wrapper only since 2.36.</summary>
    public static int OpenProcess(int process, uint flags)
    {
        const int pidfdOpen = 434; // The same on every architecture that .NET supports.
        return (int)SystemCall(pidfdOpen, process, flags);
    }

    [LibraryImport("libc", EntryPoint = "syscall", SetLastError = true)]
    private static partial nint SystemCall(nint number, nint first, nuint second);

    [LibraryImport("libc", EntryPoint = "waitid", SetLastError = true)]
    private static partial int WaitId(int kind, int id, Span<byte> info, int options);

    [LibraryImport("libc", EntryPoint = "prctl", SetLastError = true)]
    private static partial int ControlProcess(int option, nuint value, nuint third, nuint fourth, nuint fifth);

    /// <summary>PR_SET_CHILD_SUBREAPER: orphans among the descendants become children of this process.</summary>
    public static bool AdoptOrphans() => ControlProcess(option: 36, 1, third: 0, fourth: 0, fifth: 0) == 0;

    [LibraryImport("libc", EntryPoint = "geteuid")]
    public static partial uint EffectiveUser();

    /// <summary>
    /// Returns a pointer to the user's passwd entry, valid until the next call, or zero if there is no such user.
    /// </summary>
    [LibraryImport("libc", EntryPoint = "getpwnam", StringMarshalling = StringMarshalling.Utf8)]
    public static partial nint FindUser(string name);

    /// <summary>The id of a dead child that has not been collected yet, without collecting it; zero for none.</summary>
    public static int PeekDeadChild()
    {
        const int all = 0; // P_ALL
        const int exited = 4; // WEXITED
        const int keep = 0x1000000; // WNOWAIT
        const int processAt = 16; // The offset of si_pid in siginfo_t.
        Span<byte> info = stackalloc byte[128];
        info.Clear();
        return WaitId(all, id: 0, info, exited | keep | WaitNoHang) == 0 ? BitConverter.ToInt32(info[processAt..]) : 0;
    }

    /// <summary><c>struct pollfd</c>.</summary>
    [StructLayout(LayoutKind.Sequential)]
    public struct PollEntry
    {
        public int Descriptor;
        public short RequestedEvents;
        public short ReturnedEvents;
    }
}
