using System.Runtime.InteropServices;
using System.Text;

#if CLIENT
namespace Ocf.Client.Programs;
#else
namespace Ocf.Real;
#endif

/// <summary>
/// Starts programs with <c>posix_spawn</c>. .NET's <c>Process</c> class is not used, because it leaves SIGPIPE ignored
/// in the child, gives it no process group to kill, and searches the working directory before PATH.
/// </summary>
/// <remarks>Clients must not depend on the node's assembly, so <c>Ocf.Client</c> compiles this folder too.</remarks>
internal static unsafe partial class Spawn
{
    // Room for the C library's opaque structures, which are below 400 bytes on all of its platforms.
    private const int OpaqueSize = 1024;

    /// <summary><c>POSIX_SPAWN_SETSID</c>.</summary>
    private const short NewSessionFlag = 0x80;

    /// <summary><c>POSIX_SPAWN_SETSIGDEF</c> and <c>POSIX_SPAWN_SETSIGMASK</c>.</summary>
    private const short ResetSignalsFlags = 0x04 | 0x08;

    /// <summary>The number of SIGCHLD.</summary>
    private const int ChildExitSignal = 17;

    /// <summary>SIGHUP, SIGINT and SIGQUIT, which <c>nohup</c> and a shell's background jobs ignore.</summary>
    private const ulong TerminalSignals = 0b111;

    /// <summary>
    /// Starts a program in a new session, in the root directory. The given descriptors become its 0, 1, 2 and so on,
    /// and it gets no others.
    /// </summary>
    /// <returns>The new process's id, or a negative error number.</returns>
    public static int StartDetached(Launch launch, params ReadOnlySpan<int> descriptors)
    {
        var actions = stackalloc byte[OpaqueSize];
        InitActions(actions);
        for (var i = 0; i < descriptors.Length; i++) AddDuplicate(actions, descriptors[i], i);
        // Descriptors that this process inherited are not close-on-exec, and a service would hold them for years.
        AddCloseFrom(actions, descriptors.Length);
        AddChangeDirectory(actions, "/");
        return Start(launch, actions, NewSessionFlag, ulong.MaxValue);
    }

    /// <summary>
    /// Starts a program as a shell does, with this process's terminal, process group, directory and inherited
    /// descriptors. In addition, each descriptor <c>Ours</c> is passed to it under the number <c>Theirs</c>.
    /// </summary>
    /// <returns>The new process's id, or a negative error number.</returns>
    public static int StartAttached(Launch launch, params ReadOnlySpan<(int Ours, int Theirs)> descriptors)
    {
        var actions = stackalloc byte[OpaqueSize];
        InitActions(actions);
        foreach (var (ours, theirs) in descriptors) AddDuplicate(actions, ours, theirs);
        return Start(launch, actions, flags: 0, ~TerminalSignals);
    }

    /// <summary>
    /// Calls <c>posix_spawn</c>, and destroys the file actions afterwards. <paramref name="signalsToReset"/> is a bit
    /// mask of the signals that get their default action in the child.
    /// </summary>
    private static int Start(Launch launch, byte* actions, short flags, ulong signalsToReset)
    {
        PreserveChildExitCodes();
        var attributes = stackalloc byte[OpaqueSize];
        var signals = stackalloc ulong[OpaqueSize / sizeof(ulong)];
        InitAttributes(attributes);
        var arguments = new NativeStrings([launch.Name ?? launch.Path, .. launch.Arguments]);
        var environment = new NativeStrings(launch.Environment);
        try
        {
            SetFlags(attributes, (short)(flags | ResetSignalsFlags));
            // The set is still empty here, so the child starts with no signal blocked.
            SetMask(attributes, signals);
            // Set the bits directly. sigfillset would leave out two signals, which the C library would then ignore in
            // the child.
            signals[0] = signalsToReset;
            SetDefaults(attributes, signals);
            var failure = StartNative(
                out var process, launch.Path, actions, attributes, arguments.Pointer, environment.Pointer);
            return failure == 0 ? process : -failure;
        }
        finally
        {
            arguments.Free();
            environment.Free();
            DestroyActions(actions);
            DestroyAttributes(attributes);
        }
    }

    /// <summary>
    /// Resets SIGCHLD to its default action in the two cases in which a child's exit code would be lost. If SIGCHLD is
    /// ignored, the kernel discards exit codes. If this is process 1 of a container and has a terminal, the .NET
    /// runtime handles SIGCHLD and reaps every child.
    /// </summary>
    private static void PreserveChildExitCodes()
    {
        const nint ignored = 1; // SIG_IGN. A handler of 0 is SIG_DFL.
        // A struct sigaction, whose first field is the handler.
        var action = stackalloc nint[OpaqueSize / sizeof(nint)];
        var wouldLoseExitCodes = Environment.ProcessId == 1
            || (ReadAction(ChildExitSignal, next: 0, action) == 0 && action[0] == ignored);
        if (wouldLoseExitCodes) SetHandler(ChildExitSignal, handler: 0);
    }

    [LibraryImport("libc", EntryPoint = "posix_spawn", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int StartNative(
        out int process, string path, byte* actions, byte* attributes, byte** arguments, byte** environment);

    [LibraryImport("libc", EntryPoint = "posix_spawn_file_actions_init")]
    private static partial int InitActions(byte* actions);

    [LibraryImport("libc", EntryPoint = "posix_spawn_file_actions_destroy")]
    private static partial int DestroyActions(byte* actions);

    [LibraryImport("libc", EntryPoint = "posix_spawn_file_actions_adddup2")]
    private static partial int AddDuplicate(byte* actions, int from, int to);

    [LibraryImport("libc", EntryPoint = "posix_spawn_file_actions_addclosefrom_np")]
    private static partial int AddCloseFrom(byte* actions, int first);

    [LibraryImport(
        "libc", EntryPoint = "posix_spawn_file_actions_addchdir_np", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int AddChangeDirectory(byte* actions, string path);

    [LibraryImport("libc", EntryPoint = "posix_spawnattr_init")]
    private static partial int InitAttributes(byte* attributes);

    [LibraryImport("libc", EntryPoint = "posix_spawnattr_destroy")]
    private static partial int DestroyAttributes(byte* attributes);

    [LibraryImport("libc", EntryPoint = "posix_spawnattr_setflags")]
    private static partial int SetFlags(byte* attributes, short flags);

    [LibraryImport("libc", EntryPoint = "posix_spawnattr_setsigdefault")]
    private static partial int SetDefaults(byte* attributes, ulong* signals);

    [LibraryImport("libc", EntryPoint = "posix_spawnattr_setsigmask")]
    private static partial int SetMask(byte* attributes, ulong* signals);

    [LibraryImport("libc", EntryPoint = "sigaction")]
    private static partial int ReadAction(int signal, nint next, nint* present);

    [LibraryImport("libc", EntryPoint = "signal")]
    private static partial nint SetHandler(int signal, nint handler);

    /// <summary>A null-terminated array of C strings.</summary>
    private readonly struct NativeStrings
    {
        private readonly int _count;

        public NativeStrings(IReadOnlyList<string> values)
        {
            _count = values.Count;
            Pointer = (byte**)NativeMemory.AllocZeroed((nuint)(_count + 1), (nuint)sizeof(byte*));
            for (var i = 0; i < _count; i++)
            {
                var length = Encoding.UTF8.GetByteCount(values[i]);
                Pointer[i] = (byte*)NativeMemory.AllocZeroed((nuint)length + 1);
                Encoding.UTF8.GetBytes(values[i], new Span<byte>(Pointer[i], length));
            }
        }

        public byte** Pointer { get; }

        public void Free()
        {
            for (var i = 0; i < _count; i++) NativeMemory.Free(Pointer[i]);
            NativeMemory.Free(Pointer);
        }
    }
}
