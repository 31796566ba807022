using System.Diagnostics;
using System.Globalization;
using Ocf.Cli;
using Ocf.Kernel;

namespace Ocf.TestbedCli;

/// <summary>
/// <c>ocf transaction crash-test --real</c> (paper 4.3.6). Kills each process that takes part in a transaction before
/// and after each store's prepare and commit. Then checks that the transaction committed in all stores or in none.
/// </summary>
/// <remarks>
/// The "victim" is the process that is killed: the client program, a database server (a store), or one of three nodes.
/// A "moment" is a crash point, such as just before one store's commit. A transaction is "in doubt" while a store has
/// prepared it, and has neither committed nor rolled it back.
/// </remarks>
internal sealed class CrashMatrix(CrashSite site, CrashProgram program, TextWriter output)
{
    /// <summary>The hidden option that starts this program as the client process that is to be killed.</summary>
    public const string VictimOption = "--victim";

    /// <summary>The victim's name when the client itself is killed.</summary>
    private const string ClientVictim = "program";

    /// <summary>The exit code of a process that SIGKILL has ended.</summary>
    private const int KilledExitCode = 137;

    /// <summary>
    /// How often a crash point is tried. On a busy machine a node may leave the view, which ends the transaction before
    /// the crash point.
    /// </summary>
    private const int MaxAttempts = 5;

    private static readonly string[] Victims =
    [
        ClientVictim, CrashSite.PostgreSql, CrashSite.MariaDb, CrashSite.Coordinator, CrashSite.Participant,
        CrashSite.Member,
    ];

    /// <summary>How long a transaction may stay in doubt once its stores run.</summary>
    private static readonly TimeSpan InDoubtTimeout = TimeSpan.FromSeconds(30);

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    private int _transactionNumber;
    private int _committedCount;
    private TimeSpan _longestInDoubt;

    /// <summary>Creates the stores and nodes, runs all crashes, and returns the exit code.</summary>
    /// <param name="stride">
    /// Kill each victim at every Nth crash point. Each victim starts one point later than the previous victim.
    /// </param>
    public static async Task<int> RunAsync(int stride, TextWriter output, CancellationToken stop)
    {
        using var site = new CrashSite();
        await site.CreateAsync(stop);
        await site.StartNodesAsync(stop);
        var matrix = new CrashMatrix(site, await CrashProgram.OpenAsync(site.Folder, stop), output);
        await matrix.RunAsync(stride, stop);
        return ExitCode.Success;
    }

    private async Task RunAsync(int stride, CancellationToken stop)
    {
        var crashes = 0;
        foreach (var (victimIndex, victim) in Victims.Index())
        {
            for (var moment = victimIndex % stride; moment < program.CrashPoints.Count; moment += stride)
            {
                await CrashWithRetriesAsync(victim, moment, stop);
                crashes++;
            }
        }

        output.WriteLine(
            $"{crashes} crashes: {_committedCount} committed in all stores, {crashes - _committedCount} in none; "
            + $"in doubt for {HumanFormat.Duration(_longestInDoubt)} at most; nothing is left prepared");
    }

    private async Task CrashWithRetriesAsync(string victim, int moment, CancellationToken stop)
    {
        for (var attempt = 1; attempt <= MaxAttempts; attempt++)
            if (await TryCrashAsync(victim, moment, stop))
                return;
        throw new CommandFailure(
            ExitCode.Undecided, $"no transaction gets to the moment {program.CrashPoints[moment]}");
    }

    /// <summary>Runs one transaction, kills the victim at the crash point, recovers, and checks the outcome.</summary>
    /// <returns>False if the transaction ended before the crash point. Its outcome is checked either way.</returns>
    private async Task<bool> TryCrashAsync(string victim, int moment, CancellationToken stop)
    {
        await site.StartNodesAsync(stop);
        _transactionNumber++;
        var number = _transactionNumber.ToString(CultureInfo.InvariantCulture);
        var isNode = victim.Length == 1; // Only the nodes have one-letter names.
        var description = $"{(isNode ? "node " : "")}{victim} is killed {program.CrashPoints[moment]}";
        var (isKilled, reportedCommit) = await RunTransactionAsync(number, victim, moment, stop);
        // Once a store was asked to commit, the transaction must commit, even if the client died without learning the
        // outcome.
        if (isKilled && program.CrashPoints[moment].Operation == WatchedStore.Commit) reportedCommit ??= true;
        await site.StartStoresAsync(stop);
        // Recover through a node that has not been killed.
        var recoveryNode = victim == CrashSite.Member ? CrashSite.Participant : CrashSite.Member;
        var timeInDoubt = await RecoverAsync(recoveryNode, description, stop);
        var committedStores = await program.FindStoresWithNumberAsync(number, stop);
        var isCommitted = committedStores.Count > 0;
        if (isCommitted && committedStores.Count < program.Stores.Count)
            throw new CommandFailure(
                ExitCode.ClaimFailed, $"{description}: committed only in {string.Join(" and ", committedStores)}");
        var outcome = isCommitted ? "committed" : "rolled back";
        var contradictsClient = reportedCommit is not null && reportedCommit != isCommitted;
        if (contradictsClient)
            throw new CommandFailure(
                ExitCode.ClaimFailed, $"{description}: {outcome}, and the program was told otherwise");
        if (!isKilled) return false;
        output.WriteLine($"{description}: {outcome} within {HumanFormat.Duration(timeInDoubt)}");
        if (isCommitted) _committedCount++;
        if (timeInDoubt > _longestInDoubt) _longestInDoubt = timeInDoubt;
        return true;
    }

    /// <summary>Runs one transaction, and kills the victim when the transaction reaches the crash point.</summary>
    /// <returns>
    /// Whether the victim was killed, and whether the client saw a commit. The latter is null if it is unknown.
    /// </returns>
    private async Task<(bool IsKilled, bool? Told)> RunTransactionAsync(
        string number, string victim, int moment, CancellationToken stop)
    {
        if (victim == ClientVictim)
        {
            using var process = new ServerProcess(
                $"{site.Folder}/program.log",
                [
                    Lab.InstalledPrograms.Testbed, "transaction", "crash-test", VictimOption, site.Folder, number,
                    $"{moment}",
                ]);
            var code = await process.RunAsync(stop);
            if (code is not (KilledExitCode or ExitCode.Success))
                throw new CommandFailure(ExitCode.Undecided, $"the program has failed: {process.LogTail}");
            return (code == KilledExitCode, null);
        }

        var isKilled = false;
        var reportedCommit = await program.WriteAsync(number, program.CrashPoints[moment], Kill, stop);
        return (isKilled, reportedCommit);

        void Kill()
        {
            site.Kill(victim);
            isKilled = true;
        }
    }

    /// <summary>Runs recovery on the node until no transaction is in doubt. Fails the test after a timeout.</summary>
    /// <returns>The time until no transaction was left in doubt.</returns>
    private async Task<TimeSpan> RecoverAsync(string node, string description, CancellationToken stop)
    {
        var clock = Stopwatch.StartNew();
        using var timeout = ClientCommand.CreateTimeoutSource(InDoubtTimeout, stop);
        var unresolved = $"node {node} does not answer";
        try
        {
            while (true)
            {
                unresolved = await program.RecoverAsync(node, timeout.Token);
                if (unresolved is null) return clock.Elapsed;
                await Task.Delay(PollInterval, timeout.Token);
            }
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            throw new CommandFailure(ExitCode.ClaimFailed,
                $"{description}: in doubt after {HumanFormat.Duration(InDoubtTimeout)}: {unresolved}");
        }
    }
}
