using System.IO.Pipes;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

#if CLIENT
namespace Ocf.Client.Programs;
#else
namespace Ocf.Real;
#endif

/// <summary>
/// A child process that a command has started, with a thread that waits for it. A node does not use this class, because
/// it serves all of its children from one thread.
/// </summary>
internal sealed partial class ChildProcess
{
    private const int ExecFormatError = 8; // ENOEXEC
    private const int Interrupted = 4; // EINTR
    private const int CloseOnExec = 0x80000; // O_CLOEXEC

    /// <summary>The bits of a wait status that hold the terminating signal. The exit code is its second byte.</summary>
    private const int SignalBits = 0x7f;

    private readonly int _id;
    private readonly Task<int> _waitStatus;

    private ChildProcess(int id)
    {
        _id = id;
        StartedAt = ProcessEntry.Find(id)?.Start ?? ulong.MaxValue;
        _waitStatus = Task.Factory.StartNew(
            () => Reap(id).Status, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
    }

    /// <summary>
    /// The start time, as in <see cref="ProcessEntry"/>, or the maximum value if the process died at once.
    /// </summary>
    public ulong StartedAt { get; }

    public bool HasExited => _waitStatus.IsCompleted;

    /// <summary>Whether a signal ended the process.</summary>
    public bool WasKilled => HasExited && (_waitStatus.Result & SignalBits) != 0;

    /// <summary>Runs a command to its end, as a shell would, and returns its exit code.</summary>
    /// <exception cref="IOException">It cannot be started.</exception>
    public static int Run(params string[] command)
    {
        var id = Start(Launch.ForCommand(command));
        return ToExitCode(Reap(id).Status);
    }

    /// <summary>Starts a child that shares this process's terminal. See <see cref="Spawn.StartAttached"/>.</summary>
    /// <exception cref="IOException">It cannot be started.</exception>
    public static ChildProcess StartAttached(Launch launch, params (int Ours, int Theirs)[] descriptors) =>
        new(Start(launch, descriptors));

    /// <summary>Starts an attached child with a pipe for its standard input.</summary>
    /// <exception cref="IOException">It cannot be started.</exception>
    public static ChildProcess StartWithInput(Launch launch, out Stream input)
    {
        var (readEnd, writeEnd) = OpenPipe();
        input = new AnonymousPipeClientStream(PipeDirection.Out, writeEnd);
        using (readEnd) return StartAttached(launch, (GetDescriptorNumber(readEnd), 0));
    }

    /// <summary>Starts a child in a new session, with empty input. See <see cref="Spawn.StartDetached"/>.</summary>
    /// <exception cref="IOException">It cannot be started.</exception>
    public static ChildProcess StartDetached(Launch launch, out Stream output, out Stream error)
    {
        using var emptyInput = File.OpenHandle("/dev/null", share: FileShare.ReadWrite);
        var outputPipe = OpenPipe();
        var errorPipe = OpenPipe();
        output = new AnonymousPipeClientStream(PipeDirection.In, outputPipe.Read);
        error = new AnonymousPipeClientStream(PipeDirection.In, errorPipe.Read);
        int[] childDescriptors = [GetDescriptorNumber(emptyInput), GetDescriptorNumber(outputPipe.Written),
            GetDescriptorNumber(errorPipe.Written)];
        using (outputPipe.Written)
        using (errorPipe.Written)
            return new ChildProcess(Start(launch, each => Spawn.StartDetached(each, childDescriptors)));
    }

    /// <summary>Starts an attached child and returns its id, for a caller that reaps its children itself.</summary>
    /// <exception cref="IOException">It cannot be started.</exception>
    public static int Start(Launch launch, params (int Ours, int Theirs)[] descriptors) =>
        Start(launch, each => Spawn.StartAttached(each, descriptors));

    /// <summary>
    /// Waits for the given child, or for any child if the argument is -1, and returns its id and wait status. If there
    /// is no such child, the id is negative and the status is that of a killed process.
    /// </summary>
    public static (int Id, int Status) Reap(int child)
    {
        while (true)
        {
            var id = Wait(child, out var status, options: 0);
            if (id > 0) return (id, status);
            // A lost exit code must not read as success.
            if (Marshal.GetLastPInvokeError() != Interrupted) return (id, ProcessEntry.Kill);
        }
    }

    /// <summary>
    /// Converts a wait status to an exit code as a shell does: 128 plus the signal number if a signal ended the
    /// process.
    /// </summary>
    public static int ToExitCode(int status)
    {
        var signal = status & SignalBits;
        return signal != 0 ? 128 + signal : (status >> 8) & 0xff;
    }

    /// <summary>
    /// Opens a pipe whose ends are close-on-exec, so that a program inherits one only if it is passed explicitly.
    /// </summary>
    public static (SafePipeHandle Read, SafePipeHandle Written) OpenPipe()
    {
        Span<int> ends = stackalloc int[2];
        if (Pipe(ends, CloseOnExec) != 0) throw new IOException(Marshal.GetLastPInvokeErrorMessage());
        return (new SafePipeHandle(ends[0], ownsHandle: true), new SafePipeHandle(ends[1], ownsHandle: true));
    }

    public static int GetDescriptorNumber(SafeHandle descriptor) => (int)descriptor.DangerousGetHandle();

    /// <summary>Waits for the process to exit, and returns its exit code.</summary>
    public async Task<int> WaitAsync(CancellationToken cancellation) =>
        ToExitCode(await _waitStatus.WaitAsync(cancellation).ConfigureAwait(false));

    /// <summary>
    /// Kills the process, its descendants and its process group. The descendants include children that left the group,
    /// and the group includes those whose parent has exited.
    /// </summary>
    public void Kill()
    {
        // A negative id addresses the whole process group.
        if (!HasExited) ProcessEntry.Signal([_id, .. ProcessEntry.GetDescendants(_id), -_id], ProcessEntry.Kill);
    }

    /// <summary>Starts a child with <paramref name="spawn"/>, which returns a process id or a negated errno.</summary>
    private static int Start(Launch launch, Func<Launch, int> spawn)
    {
        var id = spawn(launch);
        // Like a shell, run a file without "#!" as a shell script.
        if (id == -ExecFormatError) id = spawn(new("/bin/sh", [launch.Path, .. launch.Arguments], launch.Environment));
        if (id < 0) throw new IOException($"{launch.Path} cannot be run: {Marshal.GetPInvokeErrorMessage(-id)}");
        return id;
    }

    [LibraryImport("libc", EntryPoint = "waitpid", SetLastError = true)]
    private static partial int Wait(int process, out int status, int options);

    [LibraryImport("libc", EntryPoint = "pipe2", SetLastError = true)]
    private static partial int Pipe(Span<int> ends, int flags);
}
