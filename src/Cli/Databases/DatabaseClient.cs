using System.Diagnostics;
using Ocf.Client;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// Starts a database procedure, such as a restart, restore or upgrade, and shows its progress. The cluster itself
/// performs the steps. An upgrade also needs a change of the resource's parameters, which this client sends once the
/// nodes have checked the upgrade. Until then the database keeps serving.
/// </summary>
internal sealed class DatabaseClient(string? socket, Terminal terminal, CancellationToken stop)
{
    /// <summary>
    /// How often a command is tried. It can conflict with a newer version of the database's record, which the keepers
    /// also write.
    /// </summary>
    private const int Attempts = 20;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(200), ProgressPause = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan ChangeTimeout = TimeSpan.FromMinutes(2);

    /// <summary>A procedure has failed if copies fail, and the database has had no primary for this long.</summary>
    private static readonly TimeSpan OutageTimeout = TimeSpan.FromSeconds(45);

    private readonly Stopwatch _sinceLine = Stopwatch.StartNew();

    /// <summary>Measures how long the database has had no primary.</summary>
    private readonly Stopwatch _outage = new();

    private (string Stage, string Copies) _shown;

    public bool Waits { get; init; } = true;

    /// <summary>Runs the command. A command without a goal cancels the running procedure.</summary>
    public async Task<int> RunAsync(DatabaseOrder order, bool isDryRun)
    {
        var what = $"{order.Goal?.Word ?? "cancel"} {order.Resource}";
        try
        {
            var previews = new Previews(what, socket, terminal, stop);
            var preview = await previews.GetAsync(new OrderDatabase(Fresh(order), IsDryRun: true));
            if (isDryRun) await PrintDryRunAsync(what, order, preview);
            else if (preview.IsSoAlready) terminal.Output.WriteLine($"{what}: nothing to change");
            else if (order.Goal is null) await CancelAsync(what, order, preview);
            else await CarryOutAsync(what, order, preview);
            return ExitCode.Success;
        }
        catch (Exception) when (stop.IsCancellationRequested)
        {
            throw Interruption(what, order.Resource);
        }
    }

    private static DatabaseOrder Fresh(DatabaseOrder order) => order with
    {
        Id = (ulong)Random.Shared.NextInt64(1, long.MaxValue),
        Date = (DateTime.UtcNow - DateTime.UnixEpoch).Ticks / TimeSpan.TicksPerMicrosecond,
    };

    private static CommandFailure Interruption(string what, string resource) => new(
        ExitCode.Interrupted,
        $"{what}: interrupted, and not cancelled; see 'ocf status', and then repeat the command to follow it, or run "
        + $"'ocf database cancel {resource}'");

    private static CommandFailure Refusal(string what, string why) =>
        new(ExitCode.Unsatisfied, $"{what}: refused, nothing was changed: {why}");

    /// <summary>
    /// Prints the dry run. Where possible it runs a check-only procedure, because only the nodes know whether a backup
    /// exists, or what <c>pg_upgrade</c> reports.
    /// </summary>
    private async Task PrintDryRunAsync(string what, DatabaseOrder order, Previewed preview)
    {
        var isFree = preview is { Objection: "", IsSoAlready: false }
            && (await ReadAsync(order.Resource))?.Procedure is not { IsOpen: true, IsCheckOnly: false };
        if (isFree && order.Goal is { Task: not DatabaseTask.Restart })
        {
            var checkId = await BeginAsync(what, order with { IsCheckOnly = true });
            if (checkId is { } id)
            {
                var finished = await FollowAsync(what, order.Resource, id, each => !each.IsOpen);
                preview = preview with { Objection = finished.Procedure.Failure };
            }
        }

        Previews.Print(what, preview, terminal);
    }

    private async Task CarryOutAsync(string what, DatabaseOrder order, Previewed preview)
    {
        if (preview.Objection != "") throw Refusal(what, preview.Objection);
        Previews.Confirm(what, preview.Consequences, terminal);
        if (order.Goal?.Task == DatabaseTask.Restore && preview.Consequences is [{ IsHarmful: false } repetition])
            terminal.Error.WriteLine($"{what}: the cluster will {repetition.Text}");
        if (await BeginAsync(what, order) is not { } id)
        {
            terminal.Output.WriteLine($"{what}: nothing to change");
            return;
        }

        var (database, procedure) = await AwaitAsync(what, order.Resource, id);
        if (procedure.Failure == "")
        {
            terminal.Output.WriteLine($"{what}: {(procedure.IsOpen ? "accepted" : Summary(database, procedure))}");
            terminal.Output.Flush();
            if (procedure is { IsOpen: false, Result: not null })
                await NoteReportedAsync(what, order with { Reported = id });
            return;
        }

        // Undo the failed upgrade. No client has written to the new version, so nothing is lost.
        if (procedure.IsOpen && await BeginAsync(what, order with { Goal = new(DatabaseTask.Undo) }) is { } back)
            await AwaitAsync(what, order.Resource, back);
        throw new CommandFailure(
            ExitCode.Unsatisfied, $"{what}: failed, and the database keeps its data: {procedure.Failure}");
    }

    /// <summary>
    /// Records in the cluster that the result of a restore was reported. Until then, repeating the command follows the
    /// finished restore instead of starting another.
    /// </summary>
    private async Task NoteReportedAsync(string what, DatabaseOrder note)
    {
        try
        {
            await BeginAsync(what, note);
        }
        catch (CommandFailure)
        {
            terminal.Error.WriteLine($"warning: {what}: the same command would once more follow this restore");
        }
    }

    /// <summary>
    /// Cancels the running procedure, then checks its outcome, because it may have passed its point of no return since
    /// the preview.
    /// </summary>
    private async Task CancelAsync(string what, DatabaseOrder order, Previewed preview)
    {
        if (preview.Objection != "") throw Refusal(what, preview.Objection);
        var open = (await ReadAsync(order.Resource))?.Procedure is { IsOpen: true } shown ? shown : null;
        await BeginAsync(what, order);
        var database = await ReadUntilAsync(
            order.Resource, each => each.Procedure is not { IsOpen: true } now || now.Id != open?.Id, ProgressPause);
        if (open is not null) CheckIsCancelled(what, order.Resource, open, database?.Procedure);
        if (open is null && database?.UndoneInPart is null)
        {
            terminal.Output.WriteLine($"{what}: nothing was under way; the notice of the last failure is removed");
            return;
        }

        // A partly undone upgrade is cancelled by pointing the resource at the newer version again.
        if (database?.UndoneInPart is { } upgraded) await MoveAsync(order.Resource, upgraded);
        var serves = HasPrimary(await ReadUntilAsync(order.Resource, HasPrimary, OutageTimeout));
        terminal.Output.WriteLine(
            $"{what}: done{(serves ? "" : ", but the database has no primary; see 'ocf status'")}");
    }

    /// <summary>
    /// Throws unless the procedure has ended with a failure, which is how the status shows a cancellation.
    /// </summary>
    /// <param name="now">The procedure that the status shows after the cancel command.</param>
    internal static void CheckIsCancelled(string what, string resource, ProcedureSummary open, ProcedureSummary? now)
    {
        if (now?.Id == open.Id && now.Failure != "") return;
        if (now?.Id != open.Id || now.IsOpen)
            throw new CommandFailure(
                ExitCode.Indeterminate, $"{what}: not known to have stopped the {open.Name}; see 'ocf status'");
        var back = WayBack(open, resource) is { } way ? $"; {way}" : "";
        throw new CommandFailure(
            ExitCode.Unsatisfied,
            $"{what}: too late: the {open.Name} has taken effect, and only the wait for the standbys has ended{back}");
    }

    private static bool HasPrimary(DatabaseSummary? database) =>
        database?.Copies.Any(each => each.Role == CopyRole.Primary) == true;

    /// <summary>Returns advice on how to undo a procedure that has replaced the data, or null for a restart.</summary>
    private static string? WayBack(ProcedureSummary procedure, string resource) => procedure.Goal switch
    {
        { Task: DatabaseTask.Restart } => null,
        { Task: DatabaseTask.Restore, UndoesRestore: false } =>
            $"'ocf database undo-restore {resource}' returns to the data from before it",
        { Task: DatabaseTask.Restore } => "a restore to a time before it returns to the data that it has replaced",
        { Task: DatabaseTask.Upgrade } => $"'ocf database undo-upgrade {resource}' returns to the former version",
        _ => "the data directories of the newer version still have the commits since the upgrade",
    };

    /// <summary>
    /// Polls the database until the condition holds or the timeout expires, and returns its last state. Returns null if
    /// the status does not list the database.
    /// </summary>
    private async Task<DatabaseSummary?> ReadUntilAsync(
        string resource, Func<DatabaseSummary, bool> isReached, TimeSpan timeout)
    {
        var waited = Stopwatch.StartNew();
        while (true)
        {
            var database = await ReadAsync(resource);
            if (database is null || isReached(database) || waited.Elapsed > timeout) return database;
            await Task.Delay(Pause, stop);
        }
    }

    /// <summary>
    /// Follows a procedure until it ends or fails, unless the command does not wait. If the procedure needs new
    /// resource parameters, this first waits for the nodes' check, and then sends them.
    /// </summary>
    private async Task<(DatabaseSummary, ProcedureSummary)> AwaitAsync(string what, string resource, ulong id)
    {
        var now = await FollowAsync(
            what, resource, id, each => each.Goal.Place is null || each.Stage != DatabaseStage.Checking);
        if (now.Procedure.Goal.DueIn(now.Procedure.Stage) is { } place) await MoveAsync(resource, place);
        return Waits ? await FollowAsync(what, resource, id, each => !each.IsOpen || each.Failure != "") : now;
    }

    /// <summary>
    /// Changes the resource's parameters to the given server version and paths. The change asks for no confirmation,
    /// and prints to standard error.
    /// </summary>
    private async Task MoveAsync(string resource, ServerPlace place)
    {
        var cluster = new RunningCluster(socket, ChangeTimeout, stop);
        var output = terminal.Output;
        var mayAsk = terminal.MayAsk;
        terminal.Output = terminal.Error;
        terminal.MayAsk = false;
        try
        {
            await new ConfigurationApplier(cluster, terminal, new ChangeOptions())
                .EditAsync(file => EditCommand.Change(new UpdateResource(resource, place.Parameters), file));
        }
        catch (CommandFailure refused)
        {
            throw new CommandFailure(
                refused.ExitCode,
                $"{refused.Message}; the procedure waits: repeat the command, or run 'ocf database cancel {resource}'");
        }
        finally
        {
            terminal.Output = output;
            terminal.MayAsk = mayAsk;
        }
    }

    /// <summary>Sends the command to the cluster, and retries if it conflicts with another write.</summary>
    /// <returns>The id of the procedure that pursues the command's goal, or null if there is none.</returns>
    private async Task<ulong?> BeginAsync(string what, DatabaseOrder order)
    {
        for (var attempt = 0; attempt < Attempts; attempt++, await Task.Delay(Pause, stop))
        {
            var request = new OrderDatabase(Fresh(order));
            var (answers, _) = await new Cluster(LocalNode.PathOf(socket)).CallAsync<ClientAnswer>(request, stop);
            switch (answers[0])
            {
                // A preview as the answer means that the node has not stored the command.
                case Previewed { Outcome: OperatorOutcome.Done, Objection: "" } answer:
                    return answer.IsSoAlready || order.IsCheckOnly
                        ? null
                        : (await ReadAsync(order.Resource))?.Procedure?.Id;
                case Previewed answer:
                    throw Refusal(what, answer.Why + answer.Objection);
                case StateChanged { Result.Outcome: StateOutcome.Done }:
                    return request.Order.Id;
                case StateChanged { Result.Outcome: not StateOutcome.Conflict }:
                    throw new CommandFailure(
                        ExitCode.Indeterminate, $"{what}: not known to have begun; see 'ocf status'");
            }
        }

        throw Refusal(what, "its copies keep changing; see 'ocf status'");
    }

    /// <summary>
    /// Polls the procedure and prints its progress until the condition holds. Fails if the status stops showing it.
    /// </summary>
    private async Task<(DatabaseSummary Database, ProcedureSummary Procedure)> FollowAsync(
        string what, string resource, ulong id, Func<ProcedureSummary, bool> isReached)
    {
        using var signals = new EndSignals();
        // Allow a delay: the node that confirmed the commit informs its resource manager a moment later.
        for (var sinceSeen = Stopwatch.StartNew(); sinceSeen.Elapsed < ProgressPause; await Task.Delay(Pause, stop))
        {
            if (signals.Token.IsCancellationRequested) throw Interruption(what, resource);
            var status = await LocalNode.StatusWithFactsAsync(socket, explain: "", stop);
            if (DatabaseIn(status, resource) is not { Procedure: { } procedure } database || procedure.Id != id)
                continue;
            if (procedure.IsOpen) Show(database, procedure);
            if (isReached(procedure)) return (database, procedure);
            CheckOutage(what, status, database, procedure);
            sinceSeen.Restart();
        }

        throw new CommandFailure(ExitCode.Indeterminate, $"{what}: another command has replaced it; see 'ocf status'");
    }

    /// <summary>
    /// Fails the command if the database has had no primary for too long and a copy has failed, because the cluster
    /// would restart failed copies forever. A node that is only absent is waited for, since it may be rebooting.
    /// </summary>
    private void CheckOutage(string what, ClusterStatus status, DatabaseSummary database, ProcedureSummary procedure)
    {
        var shouldHavePrimary = procedure.Stage is DatabaseStage.Ready or DatabaseStage.Following;
        if (!HasPrimary(database) && shouldHavePrimary) _outage.Start();
        else _outage.Reset();
        var failures = status.Resources.Where(each => each.Id == database.Id).SelectMany(each => each.Instances)
            .Where(each => each is { FailCount: > 0, State: ResourceState.Failed or ResourceState.Stopped }).ToList();
        if (_outage.Elapsed < OutageTimeout || failures is not [var failed, ..]) return;
        var back = procedure is { Goal.Task: DatabaseTask.Undo, Stage: DatabaseStage.Ready }
            ? $"'ocf database cancel {database.Id}' returns to the newer version"
            : WayBack(procedure, database.Id);
        throw new CommandFailure(
            ExitCode.Unsatisfied,
            $"{what}: failed: the database has no primary, and its copy on {failed.Node} fails: {failed.Reason}; fix "
            + $"that and repeat the command{(back is null ? "" : $", or go back: {back}")}");
    }

    private static DatabaseSummary? DatabaseIn(ClusterStatus status, string resource) =>
        status.Facts.Databases.FirstOrDefault(each => each.Id == resource);

    private async Task<DatabaseSummary?> ReadAsync(string resource) =>
        DatabaseIn(await LocalNode.StatusWithFactsAsync(socket, explain: "", stop), resource);

    /// <summary>Prints a line for each new stage, and for progress within a stage every few seconds.</summary>
    private void Show(DatabaseSummary database, ProcedureSummary procedure)
    {
        var copies = string.Concat(
            from copy in database.Copies
            where procedure.Awaited.Contains(copy.Node) && copy.Phase is not (CopyPhase.Running or CopyPhase.Streaming)
            let stoppedHint = copy.Phase == CopyPhase.Stopped
                ? " (if it stays so, see 'ocf status', and fix that or cancel)"
                : ""
            select $"; {copy.Node} is {copy.Activity}" + (copy.Fault != "" ? $" ({copy.Fault})" : stoppedHint));
        var isSameStage = procedure.Activity == _shown.Stage;
        if (isSameStage && (copies == _shown.Copies || _sinceLine.Elapsed < ProgressPause)) return;
        _shown = (procedure.Activity, copies);
        _sinceLine.Restart();
        terminal.Error.WriteLine($"{procedure.Name}: {procedure.Activity}{copies}");
        terminal.Error.Flush();
    }

    private static string Summary(DatabaseSummary database, ProcedureSummary procedure)
    {
        var primary = database.Copies.FirstOrDefault(each => each.Role == CopyRole.Primary);
        string[] left =
        [
            .. from copy in database.Copies
               where copy.Phase is not (CopyPhase.Running or CopyPhase.Streaming)
               select $"{copy.Node} is {copy.Activity}",
            .. from copy in database.Copies
               where procedure.Goal.Task == DatabaseTask.Restart && copy.NeedsRestart
               select $"{copy.Node} has a {copy.Notes.First()}",
        ];
        var text = $"done{(primary is null ? "" : $", {primary.Node} is the primary")}";
        if (left is not []) text += $", but {string.Join("; ", left)}";
        if (procedure.Result is { End: var end, LastCommit: var time })
        {
            text += $"\nrestored up to {CopyWords.Lsn(end.Lsn)} on timeline {end.Timeline}";
            if (time != 0) text += $", with the last commit at {CopyWords.Timestamp(time)}";
        }

        const string upgradeAdvice =
            "\nnext: update the cluster file that you keep and your backup tool, take a backup, and run ANALYZE";
        return procedure.Goal.Task == DatabaseTask.Upgrade ? text + upgradeAdvice : text;
    }
}
