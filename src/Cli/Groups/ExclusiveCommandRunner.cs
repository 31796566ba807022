using System.CommandLine;
using System.Runtime.InteropServices;
using Ocf.Client;
using Ocf.Real;

namespace Ocf.Cli;

/// <summary>
/// Runs a command while this process holds a lock, lead, permit or entry in the cluster, as <c>flock</c> does on one
/// machine. The command is ended if the hold is lost. It finds its fencing token in <c>OCF_TOKEN</c>.
/// </summary>
internal static class ExclusiveCommandRunner
{
    /// <summary>The grace period after a loss. It is short, because the next holder may already be starting.</summary>
    private const int LostGraceMs = 100;

    /// <summary>
    /// The grace period when the node leaves. The node waits for its clients, but its own stop has a timeout.
    /// </summary>
    private const int LeaveGraceMs = 3_000;

    private const int InterruptSignal = 2;

    public static Argument<string[]> Argument(string description) => new("COMMAND")
    {
        Description = description,
        Arity = ArgumentArity.OneOrMore,
    };

    /// <summary>Runs a command while a lock is held.</summary>
    /// <returns>The exit code of the command.</returns>
    public static Task<int> RunAsync(
        IReadOnlyList<string> command, GuardTimeouts times, LockHold hold, CancellationToken stop) =>
        RunAsync(command, times,
            new HeldResource($"the lock '{hold.Name}'", hold.Token, hold.LockConnection, hold.Lost), stop);

    /// <summary>Runs a command while the lead of an election is held.</summary>
    /// <param name="lease">
    /// The length of the lease, if any. It counts as lost when a tenth is left, so the grace period must be shorter
    /// than that.
    /// </param>
    public static Task<int> RunAsync(
        IReadOnlyList<string> command, GuardTimeouts times, Hold hold, TimeSpan? lease, CancellationToken stop)
    {
        var graceMs = Math.Min(LostGraceMs, (int?)lease?.TotalMilliseconds / 20 ?? LostGraceMs);
        return RunAsync(
            command, times, new HeldResource("the lead", hold.Token, hold.LockConnection, hold.Lost, hold, graceMs),
            stop);
    }

    /// <summary>Runs a command while a permit or an entry is held.</summary>
    /// <param name="description">Names the permit or entry if it is lost.</param>
    public static Task<int> RunAsync(
        IReadOnlyList<string> command, GuardTimeouts times, string description, Hold hold, CancellationToken stop) =>
        RunAsync(command, times, new HeldResource(description, hold.Token, hold.LockConnection, hold.Lost), stop);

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
        var times = new GuardTimeouts(JobTimeoutMs: null, KillAfterMs: null);
        using var running = new GuardedCommand(command, token, held, times, times.GraceMs, variables);
        await using var stopRegistration = stop.Register(running.Dispose);
        return await running.Guard.WaitAsync(CancellationToken.None);
    }

    private static async Task<int> RunAsync(
        IReadOnlyList<string> command, GuardTimeouts times, HeldResource held, CancellationToken stop)
    {
        await using var notice = new LeaveNotice(held.Line);
        await notice.StartAsync($"ocf with a command (process {Environment.ProcessId})", held.Lost);
        var exitCode = IsLost() ? 0 : await RunGuardedAsync(command, times, held, notice.Leaving, stop);
        return IsLost()
            ? throw new CommandFailure(
                ExitCode.NotConnected, $"{held.Description} was lost, and the command was stopped")
            : exitCode;

        bool IsLost() => held.Lost.IsCancellationRequested || notice.Leaving.IsCancellationRequested
            || Environment.TickCount64 >= held.Lead?.ValidUntil;
    }

    /// <summary>
    /// Runs the command under a guard, and forwards to the guard each reason to end it: a signal, the node leaving, the
    /// loss of the hold, and the expiry of the lease.
    /// </summary>
    private static async Task<int> RunGuardedAsync(
        IReadOnlyList<string> command, GuardTimeouts times, HeldResource held, CancellationToken leaving,
        CancellationToken stop)
    {
        var wasInterrupted = false;
        GuardedCommand? started = null;
        // The terminal sends Ctrl-C to the command too. Let the command decide, because an editor or a database shell
        // keeps running.
        using var signals = new EndSignals(signal =>
        {
            wasInterrupted |= signal == PosixSignal.SIGINT;
            started?.Send(CommandGuard.Order.Interrupt, times.GraceMs);
            if (signal is PosixSignal.SIGTERM or PosixSignal.SIGHUP) return true;
            return ProcessEntry.Find(Environment.ProcessId) is not { IsInForeground: true };
        });
        Libc.AdoptOrphans();
        using var running = new GuardedCommand(
            command, held.Token, held.Line.Connection, times, times.KillAfterMs ?? held.GraceMs, variables: []);
        started = running;
        using var endSource = CancellationTokenSource.CreateLinkedTokenSource(signals.Token, stop);
        await using var endRegistration =
            endSource.Token.Register(() => running.Send(CommandGuard.Order.End, times.GraceMs));
        await using var leaveRegistration = leaving.Register(
            () => running.Send(CommandGuard.Order.End, times.KillAfterMs ?? LeaveGraceMs));
        await using var lossRegistration = held.Lost.Register(running.Dispose);
        if (held.Lead is { ValidUntil: not null } lead)
        {
            // The guard tracks the expiry too, because this process may be suspended while the command runs on.
            lead.Renewed = () => running.Send(CommandGuard.Order.Expire, lead.ValidUntil.GetValueOrDefault());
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
        Libc.SetHandler(InterruptSignal, handler: 0);
        _ = Libc.Signal(Environment.ProcessId, InterruptSignal);
    }

    /// <summary>The lock, lead, permit or entry under which a command runs.</summary>
    private sealed record HeldResource(
        string Description, ulong Token, LockConnection Line, CancellationToken Lost, Hold? Lead = null,
        int GraceMs = LostGraceMs);
}
