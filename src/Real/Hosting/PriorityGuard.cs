using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Ocf.Real;

/// <summary>
/// Starts and implements the helper process <c>ocf-priority</c>, called the guard. The node's thread keeps writing a
/// deadline to shared memory. While that deadline is overdue, the guard gives all threads of the node realtime
/// priority.
/// </summary>
/// <remarks>
/// The node's main thread is realtime, but can still wait for an ordinary thread: a garbage collection waits until each
/// thread that was preempted in managed code has run again, and the runtime's locks inherit no priority. On an
/// overloaded machine that takes seconds, and the node is fenced. The guard is a separate process, because a collection
/// stops every thread of the node.
/// </remarks>
internal sealed partial class PriorityGuard : IDisposable
{
    public const string Argument = "--guard-priority";

    private const string Name = "ocf-priority";

    /// <summary>How late the node's thread may be, in milliseconds. It is far below any token timeout.</summary>
    private const int ToleranceMs = 20;

    /// <summary>
    /// How long the threads are boosted, and then how long they are not, in milliseconds. Without the pauses, a busy
    /// thread would keep the node's thread waiting for a whole realtime slice, which is 100 ms.
    /// </summary>
    private const int BoostMs = 5;

    /// <summary>
    /// In milliseconds: the longest sleep of the guard. A starting node has no deadline yet, and setting its first one
    /// does not wake the guard.
    /// </summary>
    private const int MaxSleepMs = 1000;

    private const long NoDeadline = long.MaxValue;

    // The guard's standard descriptors. Its input is a pipe, and it exits when the node closes that pipe. Its output is
    // the memory file with the deadline, which both processes map.
    private const int Input = 0;
    private const int Output = 1;

    private readonly SafePipeHandle _input;

    /// <summary>The address of the shared deadline, a value of <see cref="Environment.TickCount64"/>.</summary>
    private readonly nint _deadlineAddress;

    private PriorityGuard(SafePipeHandle input, nint deadlineAddress)
    {
        _input = input;
        _deadlineAddress = deadlineAddress;
    }

    /// <summary>Starts the guard of this process.</summary>
    /// <param name="program">The path of the <c>ocf</c> executable.</param>
    /// <param name="onFailure">Called with the exit code if the guard crashes or is killed.</param>
    /// <exception cref="IOException">The guard cannot be started.</exception>
    public static PriorityGuard Start(string program, Action<int> onFailure)
    {
        // Limit the guard's youngest GC generation to 1 MB (the value is hexadecimal), which keeps the process small.
        var launch =
            Launch.ForCommand([program, Argument, $"{Environment.ProcessId}"], ("DOTNET_GCgen0size", "100000"));
        using var devNull = File.OpenHandle("/dev/null", access: FileAccess.Write, share: FileShare.ReadWrite);
        using var memoryFile = new SafeFileHandle(CreateMemoryFile(Name, flags: 1), ownsHandle: true); // MFD_CLOEXEC
        if (memoryFile.IsInvalid) throw new IOException(Marshal.GetLastPInvokeErrorMessage());
        RandomAccess.Write(memoryFile, BitConverter.GetBytes(NoDeadline), 0);
        var deadlineAddress = Map(ChildProcess.GetDescriptorNumber(memoryFile));
        var (readEnd, writeEnd) = ChildProcess.OpenPipe();
        // These become the guard's standard input, output and error.
        int[] descriptors =
            [.. new SafeHandle[] { readEnd, memoryFile, devNull }.Select(ChildProcess.GetDescriptorNumber)];
        var processId = Spawn.StartDetached(launch with { Name = Name }, descriptors);
        readEnd.Dispose();
        // A negative id is the negated error number.
        if (processId < 0)
        {
            writeEnd.Dispose();
            throw new IOException(Marshal.GetPInvokeErrorMessage(-processId));
        }

        new Thread(AwaitExit) { Name = "priority child", IsBackground = true }.Start();
        return new PriorityGuard(writeEnd, deadlineAddress);

        void AwaitExit()
        {
            var (collectedId, status) = ChildProcess.Reap(processId);
            if (collectedId > 0 && status != 0) onFailure(ChildProcess.ToExitCode(status));
        }
    }

    /// <summary>
    /// The entry point of the guard process. It exits at once if the system does not let it boost other threads.
    /// </summary>
    /// <param name="nodeProcessId">The process id of the node.</param>
    public static int Run(int nodeProcessId)
    {
        Libc.NameThread(Name);
        if (!Scheduling.TryRaiseAboveNodes()) return 0;
        _ = MemoryLock.Lock();
        var deadlineAddress = Map(Output);
        var sleepMs = 0;
        while (SleepWhileNodeRuns(sleepMs))
        {
            sleepMs = (int)Math.Clamp(Marshal.ReadInt64(deadlineAddress) - Environment.TickCount64, 0, MaxSleepMs);
            if (sleepMs > 0) continue;

            // The deadline has passed. Boost the node's threads briefly, and then pause for as long.
            var threads = ThreadsOf(nodeProcessId);
            threads.ForEach(Scheduling.Boost);
            _ = SleepWhileNodeRuns(BoostMs);
            threads.ForEach(Scheduling.EndBoost);
            sleepMs = BoostMs;
        }

        return 0;
    }

    /// <summary>Sets the deadline by which the node's thread will call this again. It costs no system call.</summary>
    /// <param name="milliseconds">The time until the next call; -1 if there may be none.</param>
    public void SetDeadline(int milliseconds) => Marshal.WriteInt64(
        _deadlineAddress, milliseconds < 0 ? NoDeadline : Environment.TickCount64 + milliseconds + ToleranceMs);

    public void Dispose() => _input.Dispose();

    /// <summary>Sleeps by polling the input pipe, which becomes ready only when the node closes it.</summary>
    /// <returns>False if the node has ended.</returns>
    private static bool SleepWhileNodeRuns(int milliseconds) =>
        Libc.Poll(
            [new Libc.PollEntry { Descriptor = Input, RequestedEvents = Libc.Readable }], count: 1, milliseconds) <= 0;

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
