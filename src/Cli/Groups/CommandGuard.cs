using System.Globalization;
using System.IO.Pipes;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using Ocf.Real;

namespace Ocf.Cli;

/// <summary>
/// The process between <c>ocf</c> and a command that it runs. It adopts the command's orphans, so it knows the whole
/// tree without privileges, and it outlives an <c>ocf</c> that is killed. It keeps a copy of the connection to the
/// node, so what is held passes on only when the tree has ended.
/// </summary>
internal sealed partial class CommandGuard
{
    /// <summary>The first argument with which <c>ocf</c> starts itself as a guard.</summary>
    public const string Word = "--guard-command";

    /// <summary>Between SIGTERM and SIGKILL, while nothing else is in a hurry.</summary>
    public const int GraceMs = 10_000;

    private const int KillAgainMs = 50;

    /// <summary>The parent of a daemon exits a moment before the daemon has a session of its own.</summary>
    private const int DetachMs = 100;

    private readonly Lock _lock = new();
    private readonly int _command;
    private readonly Timer _expiry;
    private readonly Timer _kill;
    private long? _killAt;
    private bool _hasCommandEnded;

    // Once it is set, only the processes of that session are ended.
    private int? _session;

    private CommandGuard(int command, int lostGraceMs)
    {
        _command = command;
        _expiry = new Timer(_ => End(lostGraceMs));
        _kill = new Timer(_ => Signal(Libc.Kill));
    }

    /// <summary>What <c>ocf</c> writes to the guard's pipe, as this and a number. To close it means "lost".</summary>
    public enum Order
    {
        /// <summary>With a grace of so many milliseconds.</summary>
        End,

        /// <summary>What is held is lost at that <see cref="Environment.TickCount64"/>, unless it is renewed.</summary>
        Expire,
    }

    /// <param name="args">
    /// <see cref="Word"/>, the descriptors of the pipe and of the connection, the grace after a loss in milliseconds,
    /// 1 if only daemons may outlive the command, and the command.
    /// </param>
    /// <returns>The exit code of the command.</returns>
    public static int Run(IReadOnlyList<string> args, Terminal terminal)
    {
        const int setDescriptorFlags = 2, closeOnExec = 1, setName = 15;
        if (args.Count < 6 || !args.Skip(1).Take(4).All(each => int.TryParse(each, out _))) return ExitCode.Usage;
        int[] numbers = [.. args.Skip(1).Take(4).Select(each => int.Parse(each, CultureInfo.InvariantCulture))];
        // The command may drop its privileges, and must not keep those of the connection.
        foreach (var descriptor in numbers[..2]) _ = Libc.SetFlags(descriptor, setDescriptorFlags, closeOnExec);
        Libc.AdoptOrphans();
        using var signals = new EndSignals(signal => signal is PosixSignal.SIGTERM or PosixSignal.SIGHUP);
        try
        {
            var session = SessionOf(0);
            var command = ChildProcess.Start(Launch.Of([.. args.Skip(5)]));
            // The command stays with the terminal. The guard is out of reach of 'kill -9 %1' and 'killall -9 ocf'.
            _ = StartSession();
            _ = ControlProcess(setName, "command-guard", 0, 0, 0);
            var guard = new CommandGuard(command, numbers[2]);
            using var stopping = signals.Token.Register(() => guard.End(GraceMs));
            var exitCode = guard.Watch(numbers[0], numbers[2]);
            if (numbers[3] == 1) guard.EndJobs(session);
            return exitCode;
        }
        catch (IOException fault)
        {
            terminal.Error.WriteLine($"ocf: {fault.Message}");
            return ExitCode.Usage;
        }
    }

    /// <summary>Waits for the command. If that was told to end, also for the rest of the tree.</summary>
    private int Watch(int pipe, int lostGraceMs)
    {
        new Thread(() => Obey(pipe, lostGraceMs)) { IsBackground = true }.Start();
        var exitCode = ExitCode.InternalError;
        while (ChildProcess.Collect(-1) is ( > 0 and var child, var status))
        {
            if (child != _command) continue;
            exitCode = ChildProcess.ExitCodeOf(status);
            lock (_lock)
            {
                _hasCommandEnded = true;
                if (_killAt is null) break;
            }
        }

        return exitCode;
    }

    /// <summary>
    /// A background job that a script has forgotten would write beside the next holder. A daemon has left the session
    /// to outlive its command, as when a service is restarted under a lock, and runs on.
    /// </summary>
    private void EndJobs(int session)
    {
        // Most commands leave nothing, and then /proc need not be read.
        if (Libc.Wait(-1, out _, Libc.WaitNoHang) < 0) return;
        lock (_lock) _session = session;
        for (var waited = 0; Tree().Count > 0; waited += KillAgainMs)
        {
            if (waited == DetachMs) End(GraceMs);
            Thread.Sleep(KillAgainMs);
        }

        while (Libc.Wait(-1, out _, Libc.WaitNoHang) > 0) continue;
    }

    private List<int> Tree() => ProcessEntry.Below(Environment.ProcessId)
        .FindAll(each => _session is not { } session || SessionOf(each) == session);

    private void Obey(int pipe, int lostGraceMs)
    {
        using var orders = new AnonymousPipeClientStream(PipeDirection.In, new SafePipeHandle(pipe, ownsHandle: true));
        Span<long> order = stackalloc long[2];
        var bytes = MemoryMarshal.AsBytes(order);
        while (orders.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false) == bytes.Length)
            if ((Order)order[0] == Order.End) End(order[1]);
            else _expiry.Change(Math.Max(0, order[1] - Environment.TickCount64), Timeout.Infinite);
        End(lostGraceMs);
    }

    /// <summary>Sends SIGTERM once. A later call may shorten the grace.</summary>
    private void End(long graceMs)
    {
        lock (_lock)
        {
            var (isFirst, killAt) = (_killAt is null, Environment.TickCount64 + graceMs);
            if (killAt >= _killAt) return;
            _killAt = killAt;
            // A stopped process takes SIGTERM only when it goes on.
            if (isFirst) Signal(Libc.Terminate, Libc.Continue);
            _kill.Change(graceMs, KillAgainMs);
        }
    }

    private void Signal(params ReadOnlySpan<int> signals)
    {
        lock (_lock)
        {
            var tree = Tree();
            if (!_hasCommandEnded && !tree.Contains(_command)) tree.Add(_command);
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
