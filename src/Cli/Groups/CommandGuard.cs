using System.Globalization;
using System.IO.Pipes;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using Ocf.Real;

namespace Ocf.Cli;

/// <summary>
/// A supervisor process between <c>ocf</c> and a command that runs under a lock, a lead or the like. It makes sure that
/// the lock passes to the next holder only after the command's whole process tree has ended.
/// </summary>
/// <remarks>
/// 1. <c>ocf</c> starts itself again as the guard, and the guard starts the command. The guard keeps a copy of the
///    connection to the node open, so the lock stays held even if <c>ocf</c> is killed.
/// 2. The guard adopts the command's orphans, so that it can find and end all of them without privileges.
/// 3. If the lock is lost or <c>ocf</c> asks for it, the tree gets SIGTERM, and SIGKILL after a grace period.
/// 4. If the command exits by itself, the guard waits for the background jobs that it has left.
/// </remarks>
internal sealed partial class CommandGuard
{
    /// <summary>The first argument with which <c>ocf</c> starts itself as a guard.</summary>
    public const string StartArgument = "--guard-command";

    private const int KillIntervalMs = 50;

    /// <summary>
    /// The least time to wait for leftover jobs, because a daemon's parent exits shortly before the daemon has its own
    /// session.
    /// </summary>
    private const int MinJobWaitMs = 100;

    private readonly Lock _lock = new();
    private readonly int _commandPid;
    private readonly Timer _leaseExpiryTimer;
    private readonly Timer _killTimer;

    /// <summary>When SIGKILL is due, as a tick count. Null until the tree is asked to end.</summary>
    private long? _killDeadline;

    private volatile bool _hasCommandEnded;

    /// <summary>
    /// The command's session. It is set when the wait for leftover jobs begins, and from then on only the processes of
    /// that session are ended.
    /// </summary>
    private int? _session;

    private CommandGuard(int commandPid, int lostGraceMs)
    {
        _commandPid = commandPid;
        _leaseExpiryTimer = new Timer(_ => EndTree(lostGraceMs));
        _killTimer = new Timer(_ => SignalTree(Libc.Kill));
    }

    /// <summary>
    /// A message from <c>ocf</c> to the guard, sent through a pipe together with a number. Closing the pipe means that
    /// the held lock or lead is lost.
    /// </summary>
    public enum Order
    {
        /// <summary>End the process tree. The number is the grace period in milliseconds.</summary>
        End,

        /// <summary>
        /// The lease expires when <see cref="Environment.TickCount64"/> reaches the number, unless it is renewed.
        /// </summary>
        Expire,

        /// <summary>
        /// The user has pressed Ctrl-C. Acts like <see cref="End"/>, but only if the command has exited. Its background
        /// jobs need this, because a shell makes them ignore Ctrl-C.
        /// </summary>
        Interrupt,
    }

    /// <summary>The entry point of the guard process: starts the command, and supervises it until it ends.</summary>
    /// <param name="args">
    /// In order: <see cref="StartArgument"/>; the descriptor of the pipe; the descriptor of the connection; the grace
    /// period after the lock is lost; the normal grace period; the timeout for leftover jobs, or -1 to let them run;
    /// and the command. Times are in milliseconds.
    /// </param>
    /// <returns>
    /// The exit code of the command. A success becomes <c>Indeterminate</c> if leftover jobs had to be ended after a
    /// nonzero timeout.
    /// </returns>
    public static int Run(IReadOnlyList<string> args, Terminal terminal)
    {
        const int setDescriptorFlags = 2, closeOnExec = 1, setName = 15; // F_SETFD, FD_CLOEXEC and PR_SET_NAME.
        const int numberCount = 5, commandIndex = 1 + numberCount;
        if (args.Count <= commandIndex) return ExitCode.Usage;
        var numberArguments = args.Skip(1).Take(numberCount);
        if (!numberArguments.All(each => int.TryParse(each, out _))) return ExitCode.Usage;
        int[] numbers = [.. numberArguments.Select(each => int.Parse(each, CultureInfo.InvariantCulture))];
        var pipe = numbers[0];
        var lostGraceMs = numbers[2];
        var graceMs = numbers[3];
        var jobTimeoutMs = numbers[4];

        // The command must not inherit the pipe or the connection. It may drop its privileges, and would then still
        // have those of the connection.
        foreach (var descriptor in numbers[..2]) _ = Libc.SetFlags(descriptor, setDescriptorFlags, closeOnExec);
        Libc.AdoptOrphans();
        using var signals = new EndSignals(signal => signal is PosixSignal.SIGTERM or PosixSignal.SIGHUP);
        try
        {
            var session = SessionOf(process: 0); // Zero means this process.
            var commandPid = ChildProcess.Start(Launch.ForCommand([.. args.Skip(commandIndex)]));
            // The command stays in the terminal's session. The guard gets its own session and process name, so that
            // 'kill -9 %1' and 'killall -9 ocf' do not hit it.
            _ = StartSession();
            _ = ControlProcess(setName, "command-guard", third: 0, fourth: 0, fifth: 0);
            var guard = new CommandGuard(commandPid, lostGraceMs);
            using var stopping = signals.Token.Register(() => guard.EndTree(graceMs));
            var exitCode = guard.AwaitCommand(pipe, lostGraceMs);
            var letsJobsRun = jobTimeoutMs < 0;
            if (letsJobsRun) return exitCode;
            // After Ctrl-C, give leftover jobs no time to finish.
            var waitMs = exitCode == ExitCode.Interrupted ? 0 : jobTimeoutMs;
            var haveJobsFinished = guard.AwaitJobs(session, waitMs, graceMs);
            if (haveJobsFinished) return exitCode;
            var advice = signals.Token.IsCancellationRequested
                ? ""
                : $"; have it wait for them or end them, or change --job-timeout (now {jobTimeoutMs / 1000} s)";
            terminal.Error.WriteLine(
                $"ocf: {args[commandIndex]} left jobs that had to be ended, so their output may be incomplete"
                + advice);
            return exitCode == ExitCode.Success && jobTimeoutMs > 0 ? ExitCode.Indeterminate : exitCode;
        }
        catch (IOException fault)
        {
            terminal.Error.WriteLine($"ocf: {fault.Message}");
            return ExitCode.Usage;
        }
    }

    /// <summary>
    /// Waits for the command and returns its exit code. If the command was asked to end, also waits for the rest of the
    /// tree.
    /// </summary>
    private int AwaitCommand(int pipe, int lostGraceMs)
    {
        new Thread(() => ReadMessages(pipe, lostGraceMs)) { IsBackground = true }.Start();
        var exitCode = ExitCode.InternalError;
        while (true)
        {
            // Reap any child, including adopted orphans, until none is left.
            var (child, status) = ChildProcess.Reap(-1);
            if (child <= 0) break;
            if (child != _commandPid) continue;
            exitCode = ChildProcess.ToExitCode(status);
            lock (_lock)
            {
                _hasCommandEnded = true;
                var isEndingTree = _killDeadline is not null;
                if (!isEndingTree) break;
            }
        }

        return exitCode;
    }

    /// <summary>
    /// Waits for the background jobs that the command left. A job such as the gzip of <c>exec &gt; &gt;(gzip
    /// &gt;file)</c> finishes after its script, and would lose data if it were ended at once. A job that never finishes
    /// would write concurrently with the next holder, so it is ended after the timeout. A daemon keeps running, because
    /// it left the session in order to outlive its command, as when a service is restarted under a lock.
    /// </summary>
    /// <returns>Whether all jobs have finished by themselves.</returns>
    private bool AwaitJobs(int session, int timeoutMs, int graceMs)
    {
        // Most commands leave nothing, and then /proc need not be read.
        if (!ReapAndCheckChildren()) return true;
        lock (_lock) _session = session;
        var deadline = Environment.TickCount64 + Math.Max(timeoutMs, MinJobWaitMs);
        // Scan /proc twice, because one scan can miss a job that forks and exits meanwhile.
        while (ReapAndCheckChildren() && (ListDescendants().Count > 0 || ListDescendants().Count > 0))
        {
            if (Environment.TickCount64 >= deadline) EndTree(graceMs);
            Thread.Sleep(KillIntervalMs);
        }

        _ = ReapAndCheckChildren();
        lock (_lock) return _killDeadline is null;
    }

    /// <summary>Reaps the children that have exited, and returns whether any are left.</summary>
    private static bool ReapAndCheckChildren()
    {
        while (true)
        {
            // waitpid returns the id of a reaped child, 0 if the other children still run, and -1 if there are none.
            var result = Libc.Wait(process: -1, out _, Libc.WaitNoHang);
            if (result <= 0) return result == 0;
        }
    }

    private List<int> ListDescendants() => ProcessEntry.GetDescendants(Environment.ProcessId)
        .FindAll(each => _session is not { } session || SessionOf(each) == session);

    /// <summary>Handles the messages from <c>ocf</c>, and ends the tree when the pipe is closed.</summary>
    private void ReadMessages(int pipe, int lostGraceMs)
    {
        using var pipeStream =
            new AnonymousPipeClientStream(PipeDirection.In, new SafePipeHandle(pipe, ownsHandle: true));
        Span<long> message = stackalloc long[2];
        var bytes = MemoryMarshal.AsBytes(message);
        while (pipeStream.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false) == bytes.Length)
        {
            var kind = (Order)message[0];
            var number = message[1];
            if (kind == Order.Expire)
                _leaseExpiryTimer.Change(Math.Max(0, number - Environment.TickCount64), Timeout.Infinite);
            else if (kind == Order.End || _hasCommandEnded) EndTree(number);
        }

        EndTree(lostGraceMs);
    }

    /// <summary>
    /// Sends SIGTERM to the tree once, and SIGKILL after the grace period. A later call may shorten that period.
    /// </summary>
    private void EndTree(long graceMs)
    {
        lock (_lock)
        {
            var isFirst = _killDeadline is null;
            var killDeadline = Environment.TickCount64 + graceMs;
            // Keep an earlier deadline. The comparison is false while there is none.
            if (killDeadline >= _killDeadline) return;
            _killDeadline = killDeadline;
            // Also send SIGCONT, because a stopped process handles SIGTERM only when it continues.
            if (isFirst) SignalTree(Libc.Terminate, Libc.Continue);
            _killTimer.Change(graceMs, KillIntervalMs);
        }
    }

    private void SignalTree(params ReadOnlySpan<int> signals)
    {
        lock (_lock)
        {
            var tree = ListDescendants();
            if (!_hasCommandEnded && !tree.Contains(_commandPid)) tree.Add(_commandPid);
            foreach (var signal in signals) ProcessEntry.Signal(tree, signal);
        }
    }

    [LibraryImport("libc", EntryPoint = "getsid")]
    private static partial int SessionOf(int process);

    [LibraryImport("libc", EntryPoint = "setsid")]
    private static partial int StartSession();

    [LibraryImport("libc", EntryPoint = "prctl", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int ControlProcess(int option, string value, nuint third, nuint fourth, nuint fifth);
}
