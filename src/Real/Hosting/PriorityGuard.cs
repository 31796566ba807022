using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Ocf.Real;

/// <summary>
/// Starts and implements the helper process <c>ocf-priority</c>, called the guard. The node's thread keeps writing a
/// deadline to shared memory. While that deadline is overdue, the guard gives all threads of the node realtime
/// priority.
/// </summary>
/// <remarks>
/// A garbage collection waits until each thread that was preempted in managed code has run again, and the runtime's
/// locks inherit no priority. So on an overloaded machine the realtime thread waits seconds for an ordinary one, and
/// the node is fenced. No thread of the node can end this priority inversion, because a collection stops them all.
/// </remarks>
internal sealed partial class PriorityGuard : IDisposable
{
    public const string Argument = "--guard-priority";

    private const string Name = "ocf-priority";

    /// <summary>How late the node's thread may be, in milliseconds. It is far below any token timeout.</summary>
    private const int Tolerance = 20;

    /// <summary>
    /// How long the threads are boosted, and then how long they are not, in milliseconds. Without the pauses, a busy
    /// thread would keep the node's thread waiting for a whole realtime slice, which is 100 ms.
    /// </summary>
    private const int Pulse = 5;

    /// <summary>
    /// In milliseconds: the longest sleep of the guard. A starting node has no deadline yet, and setting its first one
    /// does not wake the guard.
    /// </summary>
    private const int LongestSleep = 1000;

    private const long Never = long.MaxValue;

    // The guard's standard descriptors. Its input is a pipe, and it exits when the node closes that pipe. Its output is
    // the memory file with the deadline, which both processes map.
    private const int Input = 0;
    private const int Output = 1;

    private readonly SafePipeHandle _input;

    /// <summary>The address of the shared deadline, a value of <see cref="Environment.TickCount64"/>.</summary>
    private readonly nint _deadline;

    private PriorityGuard(SafePipeHandle input, nint deadline)
    {
        _input = input;
        _deadline = deadline;
    }

    /// <summary>Starts the guard of this process.</summary>
    /// <param name="program">The path of the <c>ocf</c> executable.</param>
    /// <param name="failed">Called with the exit code if the guard crashes or is killed.</param>
    /// <exception cref="IOException">The guard cannot be started.</exception>
    public static PriorityGuard Start(string program, Action<int> failed)
    {
        // 1 MB (in hex) between two garbage collections keeps the process small.
        var launch = Launch.Of([program, Argument, $"{Environment.ProcessId}"], ("DOTNET_GCgen0size", "100000"));
        using var nothing = File.OpenHandle("/dev/null", access: FileAccess.Write, share: FileShare.ReadWrite);
        using var shared = new SafeFileHandle(CreateMemoryFile(Name, flags: 1), ownsHandle: true); // MFD_CLOEXEC
        if (shared.IsInvalid) throw new IOException(Marshal.GetLastPInvokeErrorMessage());
        RandomAccess.Write(shared, BitConverter.GetBytes(Never), 0);
        var deadline = Map(ChildProcess.NumberOf(shared));
        var (read, written) = ChildProcess.OpenPipe();
        int[] descriptors = [.. new SafeHandle[] { read, shared, nothing }.Select(ChildProcess.NumberOf)];
        var id = Spawn.Detached(launch with { Name = Name }, descriptors);
        read.Dispose();
        if (id < 0)
        {
            written.Dispose();
            throw new IOException(Marshal.GetPInvokeErrorMessage(-id));
        }

        new Thread(Collect) { Name = "priority child", IsBackground = true }.Start();
        return new PriorityGuard(written, deadline);

        void Collect()
        {
            var (collectedId, status) = ChildProcess.Collect(id);
            if (collectedId > 0 && status != 0) failed(ChildProcess.ExitCodeOf(status));
        }
    }

    /// <summary>
    /// The entry point of the guard process. It exits at once if the system does not let it boost other threads.
    /// </summary>
    /// <param name="node">The process id of the node.</param>
    public static int Run(int node)
    {
        Libc.NameThread(Name);
        if (!Scheduling.TryRaiseAboveNodes()) return 0;
        _ = MemoryLock.Lock();
        var deadline = Map(Output);
        var sleep = 0;
        while (Sleep(sleep))
        {
            sleep = (int)Math.Clamp(Marshal.ReadInt64(deadline) - Environment.TickCount64, 0, LongestSleep);
            if (sleep > 0) continue;
            var threads = ThreadsOf(node);
            threads.ForEach(Scheduling.Boost);
            _ = Sleep(Pulse);
            threads.ForEach(Scheduling.EndBoost);
            sleep = Pulse;
        }

        return 0;
    }

    /// <summary>Sets the deadline by which the node's thread will call this again. It costs no system call.</summary>
    /// <param name="milliseconds">The time until the next call; -1 if there may be none.</param>
    public void Expect(int milliseconds) => Marshal.WriteInt64(
        _deadline, milliseconds < 0 ? Never : Environment.TickCount64 + milliseconds + Tolerance);

    public void Dispose() => _input.Dispose();

    /// <summary>Sleeps by polling the input pipe, which becomes ready only when the node closes it.</summary>
    /// <returns>False if the node has ended.</returns>
    private static bool Sleep(int milliseconds) =>
        Libc.Poll([new Libc.PollEntry { Descriptor = Input, Wanted = Libc.Readable }], count: 1, milliseconds) <= 0;

    private static List<int> ThreadsOf(int process)
    {
        try
        {
            // If /proc belongs to another PID namespace, it lists other ids. Signal 0 verifies that each thread belongs
            // to the node, so that no thread of another process is boosted.
            return [.. from folder in Directory.GetDirectories($"/proc/{process}/task")
                       let thread = int.Parse(Path.GetFileName(folder))
                       where SignalThread(process, thread, signal: 0) == 0
                       select thread];
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            return [];
        }
    }

    private static nint Map(int file)
    {
        const int readAndWrite = 3, shared = 1;
        var address = Map(address: 0, sizeof(long), readAndWrite, shared, file, offset: 0);
        return address != -1 ? address : throw new IOException(Marshal.GetLastPInvokeErrorMessage());
    }

    [LibraryImport("libc", EntryPoint = "memfd_create", SetLastError = true,
        StringMarshalling = StringMarshalling.Utf8)]
    private static partial int CreateMemoryFile(string name, uint flags);

    [LibraryImport("libc", EntryPoint = "mmap", SetLastError = true)]
    private static partial nint Map(nint address, nuint length, int protection, int flags, int file, long offset);

    [LibraryImport("libc", EntryPoint = "tgkill")]
    private static partial int SignalThread(int process, int thread, int signal);
}
