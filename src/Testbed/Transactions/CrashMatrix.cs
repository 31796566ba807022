using System.Diagnostics;
using System.Globalization;
using Ocf.Kernel;

namespace Ocf.Cli;

/// <summary>
/// <c>ocf transaction crash-test --real</c> (paper 4.3.6). Kills each process that takes part in a transaction before
/// and after each store's prepare and commit. Then checks that the transaction committed in all stores or in none.
/// </summary>
internal sealed class CrashMatrix(CrashSite site, CrashProgram program, TextWriter output)
{
    /// <summary>The hidden option that starts this program as the client process that is to be killed.</summary>
    public const string VictimOption = "--victim";

    /// <summary>The victim's name when the client itself is killed.</summary>
    private const string OwnProgram = "program";

    /// <summary>The exit code of a process that SIGKILL has ended.</summary>
    private const int Killed = 137;

    /// <summary>
    /// How often a crash point is tried. On a busy machine a node may leave the view, which ends the transaction before
    /// the crash point.
    /// </summary>
    private const int Attempts = 5;

    private static readonly string[] Victims =
    [
        OwnProgram, CrashSite.PostgreSql, CrashSite.MariaDb, CrashSite.Coordinator, CrashSite.Participant,
        CrashSite.Member,
    ];

    /// <summary>How long a transaction may stay in doubt once its stores run.</summary>
    private static readonly TimeSpan Bound = TimeSpan.FromSeconds(30);

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    private int _last;
    private int _committed;
    private TimeSpan _longest;

    /// <param name="every">
    /// Kill each victim at every Nth crash point. Each victim starts one point later than the previous victim.
    /// </param>
    public static async Task<int> RunAsync(int every, TextWriter output, CancellationToken stop)
    {
        using var site = new CrashSite();
        await site.CreateAsync(stop);
        await site.StartNodesAsync(stop);
        var matrix = new CrashMatrix(site, await CrashProgram.OpenAsync(site.Folder, stop), output);
        await matrix.RunAsync(every, stop);
        return ExitCode.Success;
    }

    private async Task RunAsync(int every, CancellationToken stop)
    {
        var crashes = 0;
        foreach (var (first, victim) in Victims.Index())
        {
            for (var moment = first % every; moment < program.Moments.Count; moment += every)
            {
                await CrashWithRetriesAsync(victim, moment, stop);
                crashes++;
            }
        }

        output.WriteLine(
            $"{crashes} crashes: {_committed} committed in all stores, {crashes - _committed} in none; "
            + $"in doubt for {Words.Span(_longest)} at most; nothing is left prepared");
    }

    private async Task CrashWithRetriesAsync(string victim, int moment, CancellationToken stop)
    {
        for (var attempt = 1; attempt <= Attempts; attempt++)
            if (await TryAsync(victim, moment, stop))
                return;
        throw new CommandFailure(ExitCode.Undecided, $"no transaction gets to the moment {program.Moments[moment]}");
    }

    /// <summary>Runs one transaction, kills the victim at the crash point, recovers, and checks the outcome.</summary>
    /// <returns>False if the transaction ended before the crash point. Its outcome is checked either way.</returns>
    private async Task<bool> TryAsync(string victim, int moment, CancellationToken stop)
    {
        await site.StartNodesAsync(stop);
        _last++;
        var number = _last.ToString(CultureInfo.InvariantCulture);
        var isNode = victim.Length == 1; // Only the nodes have one-letter names.
        var point = $"{(isNode ? "node " : "")}{victim} is killed {program.Moments[moment]}";
        var (isKilled, reported) = await WriteAsync(number, victim, moment, stop);
        // Once a store was asked to commit, the transaction must commit, even if the client died without learning the
        // outcome.
        if (isKilled && program.Moments[moment].Order == WatchedStore.Commit) reported ??= true;
        await site.StartStoresAsync(stop);
        var helper = victim == CrashSite.Member ? CrashSite.Participant : CrashSite.Member;
        var doubt = await RecoverAsync(helper, point, stop);
        var found = await program.FindAsync(number, stop);
        var isCommitted = found.Count > 0;
        if (isCommitted && found.Count < program.Stores.Count)
            throw new CommandFailure(ExitCode.ClaimFailed, $"{point}: committed only in {string.Join(" and ", found)}");
        var outcome = isCommitted ? "committed" : "rolled back";
        if (reported == !isCommitted)
            throw new CommandFailure(ExitCode.ClaimFailed, $"{point}: {outcome}, and the program was told otherwise");
        if (!isKilled) return false;
        output.WriteLine($"{point}: {outcome} within {Words.Span(doubt)}");
        if (isCommitted) _committed++;
        if (doubt > _longest) _longest = doubt;
        return true;
    }

    /// <returns>
    /// Whether the victim was killed, and whether the client saw a commit. The latter is null if it is unknown.
    /// </returns>
    private async Task<(bool IsKilled, bool? Told)> WriteAsync(
        string number, string victim, int moment, CancellationToken stop)
    {
        if (victim == OwnProgram)
        {
            using var process = new ServerProcess(
                $"{site.Folder}/program.log",
                [
                    Lab.InstalledPrograms.Testbed, "transaction", "crash-test", VictimOption, site.Folder, number,
                    $"{moment}",
                ]);
            var code = await process.RunAsync(stop);
            if (code is not (Killed or ExitCode.Success))
                throw new CommandFailure(ExitCode.Undecided, $"the program has failed: {process.LogTail}");
            return (code == Killed, null);
        }

        var isKilled = false;
        var reported = await program.WriteAsync(number, program.Moments[moment], Kill, stop);
        return (isKilled, reported);

        void Kill()
        {
            site.Kill(victim);
            isKilled = true;
        }
    }

    /// <returns>The time until no transaction was left in doubt.</returns>
    private async Task<TimeSpan> RecoverAsync(string node, string point, CancellationToken stop)
    {
        var clock = Stopwatch.StartNew();
        using var bound = ClientCommand.Limited(Bound, stop);
        var left = $"node {node} does not answer";
        try
        {
            while (true)
            {
                left = await program.RecoverAsync(node, bound.Token);
                if (left is null) return clock.Elapsed;
                await Task.Delay(Pause, bound.Token);
            }
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            throw new CommandFailure(ExitCode.ClaimFailed, $"{point}: in doubt after {Words.Span(Bound)}: {left}");
        }
    }
}
