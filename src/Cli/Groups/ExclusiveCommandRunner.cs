using System.CommandLine;
using System.Runtime.InteropServices;
using Ocf.Client;
using Ocf.Real;

namespace Ocf.Cli;

/// <summary>
/// Runs a command while this process holds a lock, lead, permit or entry in the cluster, as <c>flock</c> does on one
/// machine. The command is ended if the hold is lost. It finds its fencing token in <c>OCF_TOKEN</c>.
/// </summary>
/// <remarks>
/// A permit is one slot of a semaphore, and an entry is a key of the replicated state that exists while it is held. The
/// command runs under a guard: a separate process that starts it, and ends it and its background jobs on request, or
/// when the pipe from this process closes. A grace period is the time between the guard's SIGTERM and its SIGKILL.
/// </remarks>
internal static class ExclusiveCommandRunner
{
    /// <summary>The grace period after a loss. It is short, because the next holder may already be starting.</summary>
    private const int LostGraceMs = 100;

    /// <summary>
    /// The grace period when the node leaves. The node waits for its clients, but its own stop has a timeout.
    /// </summary>
    private const int LeaveGraceMs = 3_000;

    /// <summary>The number of SIGINT.</summary>
    private const int InterruptSignal = 2;

    /// <summary>Creates the command-line argument that holds the command to run and its own arguments.</summary>
    public static Argument<string[]> CreateCommandArgument(string description) => new("COMMAND")
    {
        Description = description,
        Arity = ArgumentArity.OneOrMore,
    };

    /// <summary>Runs a command while a lock is held.</summary>
    /// <returns>The exit code of the command.</returns>
    public static Task<int> RunAsync(
        IReadOnlyList<string> command, GuardTimeouts timeouts, LockHold hold, CancellationToken stop) =>
        RunAsync(command, timeouts,
            new HeldResource($"the lock '{hold.Name}'", hold.Token, hold.LockConnection, hold.Lost), stop);

    /// <summary>Runs a command while the lead of an election is held.</summary>
    /// <param name="lease">
    /// The length of the lead's lease, or null if it has none. The lead counts as lost when a tenth of the lease is
    /// left. The grace period is limited to a twentieth, so that the command is dead before the lease expires.
    /// </param>
    public static Task<int> RunAsync(
        IReadOnlyList<string> command, GuardTimeouts timeouts, Hold hold, TimeSpan? lease, CancellationToken stop)
    {
        var graceMs = LostGraceMs;
        if (lease is { } leaseLength) graceMs = Math.Min(LostGraceMs, (int)leaseLength.TotalMilliseconds / 20);
        return RunAsync(
            command, timeouts, new HeldResource("the lead", hold.Token, hold.LockConnection, hold.Lost, hold, graceMs),
            stop);
    }

    /// <summary>Runs a command while a permit or an entry is held.</summary>
    /// <param name="description">Names the permit or entry if it is lost.</param>
    public static Task<int> RunAsync(
        IReadOnlyList<string> command, GuardTimeouts timeouts, string description, Hold hold, CancellationToken stop) =>
        RunAsync(command, timeouts, new HeldResource(description, hold.Token, hold.LockConnection, hold.Lost), stop);

    /// <summary>
    /// Runs a command that needs no mutual exclusion. If it exits by itself, its background jobs keep running.
    /// </summary>
    /// <param name="held">
    /// A connection that is closed only when the command has ended, even if this process is killed.
    /// </param>
    /// <param name="variables">What else the command finds in its environment.</param>
    public static async Task<int> RunAsync(
        IReadOnlyList<string> command, ulong token, Connection? held, CancellationToken stop,
        params (string, string)[] variables)
    {
        var timeouts = new GuardTimeouts(JobTimeoutMs: null, KillAfterMs: null);
        using var running = new GuardedCommand(command, token, held, timeouts, timeouts.GraceMs, variables);
        // Disposing the guarded command closes the pipe to the guard, which then ends the command.
        await using var stopRegistration = stop.Register(running.Dispose);
        return await running.Guard.WaitAsync(CancellationToken.None);
    }

    private static async Task<int> RunAsync(
        IReadOnlyList<string> command, GuardTimeouts timeouts, HeldResource held, CancellationToken stop)
    {
        // The notice reports when the local node begins to leave the cluster, and delays that until it is disposed.
        await using var notice = new LeaveNotice(held.LockConnection);
        await notice.StartAsync($"ocf with a command (process {Environment.ProcessId})", held.Lost);
        var exitCode = 0;
        // If the hold is already lost, do not start the command.
        if (!IsLost()) exitCode = await RunGuardedAsync(command, timeouts, held, notice.Leaving, stop);
        if (IsLost())
            throw new CommandFailure(
                ExitCode.NotConnected, $"{held.Description} was lost, and the command was stopped");
        return exitCode;

        bool IsLost() =>
            held.Lost.IsCancellationRequested || notice.Leaving.IsCancellationRequested || HasLeaseExpired();

        // False if the hold has no lease.
        bool HasLeaseExpired() => Environment.TickCount64 >= held.Lead?.ValidUntil;
    }

    /// <summary>
    /// Runs the command under a guard, and forwards to the guard each reason to end it: a signal, the node leaving, the
    /// loss of the hold, and the expiry of the lease.
    /// </summary>
    private static async Task<int> RunGuardedAsync(
        IReadOnlyList<string> command, GuardTimeouts timeouts, HeldResource held, CancellationToken leaving,
        CancellationToken stop)
    {
        var wasInterrupted = false;
        // The signal handler is installed before the command starts, so it finds the command through this variable.
        GuardedCommand? started = null;
        // The handler returns whether the signal ends the command, by cancelling signals.Token.
        using var signals = new EndSignals(signal =>
        {
            wasInterrupted |= signal == PosixSignal.SIGINT;
            // Interrupt has an effect only if the command has exited and left background jobs, which it then ends.
            started?.Send(CommandGuard.Order.Interrupt, timeouts.GraceMs);
            if (signal is PosixSignal.SIGTERM or PosixSignal.SIGHUP) return true;
            // In the foreground, the terminal sends Ctrl-C (SIGINT) and Ctrl-\ (SIGQUIT) to the command too. Let the
            // command decide then, because an editor or a database shell keeps running.
            var isInForeground = ProcessEntry.Find(Environment.ProcessId) is { IsInForeground: true };
            return !isInForeground;
        });

        // If the guard is killed, its descendants become children of this process, where KillOrphansAsync finds them.
        Libc.AdoptOrphans();
        using var running = new GuardedCommand(
            command, held.Token, held.LockConnection.Connection, timeouts, timeouts.KillAfterMs ?? held.GraceMs,
            variables: []);
        started = running;

        // Tell the guard to end the command on a signal or a stop, when the node leaves, and when the hold is lost.
        using var endSource = CancellationTokenSource.CreateLinkedTokenSource(signals.Token, stop);
        await using var endRegistration =
            endSource.Token.Register(() => running.Send(CommandGuard.Order.End, timeouts.GraceMs));
        await using var leaveRegistration = leaving.Register(
            () => running.Send(CommandGuard.Order.End, timeouts.KillAfterMs ?? LeaveGraceMs));
        // Disposing closes the pipe to the guard, which treats that as the loss of the hold.
        await using var lossRegistration = held.Lost.Register(running.Dispose);
        if (held.Lead is { ValidUntil: not null } lead)
        {
            // The guard tracks the expiry too, because this process may be suspended while the command runs on.
            lead.Renewed = () => running.Send(CommandGuard.Order.Expire, lead.ValidUntil.GetValueOrDefault());
            // Renewed is a callback. Call it once now, so that the guard learns the first expiry.
            lead.Renewed();
        }

        var exitCode = await running.Guard.WaitAsync(CancellationToken.None);
        if (running.Guard.WasKilled) await KillOrphansAsync(running.Guard.StartedAt);
        // A command that died of a signal has the exit code 128 plus that signal's number.
        if (wasInterrupted && exitCode == 128 + InterruptSignal) AppDomain.CurrentDomain.ProcessExit += RaiseInterrupt;
        return exitCode;
    }

    /// <summary>Kills the processes that this process has adopted from a guard that was killed.</summary>
    /// <param name="guardStartedAt">
    /// The guard's start time. Earlier children belong to a shell that this process replaced, and are spared.
    /// </param>
    private static async Task KillOrphansAsync(ulong guardStartedAt)
    {
        while (ProcessEntry.GetDescendants(Environment.ProcessId, guardStartedAt) is [_, ..] orphans)
        {
            ProcessEntry.Signal(orphans, ProcessEntry.Kill);
            await Task.Delay(10, CancellationToken.None);
        }
    }

    /// <summary>
    /// Ends this process with SIGINT, because a shell aborts its loop or script after Ctrl-C only if the command died
    /// of that signal.
    /// </summary>
    private static void RaiseInterrupt(object? sender, EventArgs exit)
    {
        // The handler 0 is SIG_DFL, the default action, which ends the process.
        Libc.SetHandler(InterruptSignal, handler: 0);
        _ = Libc.Signal(Environment.ProcessId, InterruptSignal);
    }

    /// <summary>The lock, lead, permit or entry under which a command runs.</summary>
    /// <param name="Description">Names what is held, in the message about its loss.</param>
    /// <param name="Token">The fencing token.</param>
    /// <param name="LockConnection">The connection to the node on which it is held.</param>
    /// <param name="Lost">Cancelled when it is lost.</param>
    /// <param name="Lead">The lead of an election, which may have a lease. Null for the other kinds.</param>
    /// <param name="GraceMs">The grace period after a loss, unless the user has set one.</param>
    private sealed record HeldResource(
        string Description, ulong Token, LockConnection LockConnection, CancellationToken Lost, Hold? Lead = null,
        int GraceMs = LostGraceMs);
}
