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
/// <remarks>
/// A command goes through these steps:
/// <list type="number">
/// <item>Get a preview, and have the operator confirm its consequences.</item>
/// <item>Send the command, which begins a procedure, or finds the one that already pursues this goal.</item>
/// <item>If the procedure needs other parameters, wait until the nodes have checked it, and then change them.</item>
/// <item>Poll the status until the procedure is no longer "open", that is, in progress, or until it has failed.</item>
/// </list>
/// A "copy" is one node's instance of the database, and a "keeper" is the process that supervises it. A "place" is a
/// major version of PostgreSQL with the paths of its programs and data.
/// </remarks>
internal sealed class DatabaseClient(string? socket, Terminal terminal, CancellationToken stop)
{
    /// <summary>
    /// How often a command is tried. It can conflict with a newer version of the database's record, which the keepers
    /// also write.
    /// </summary>
    private const int MaxAttempts = 20;

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(200),
        ProgressInterval = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan ChangeTimeout = TimeSpan.FromMinutes(2);

    /// <summary>A procedure has failed if copies fail, and the database has had no primary for this long.</summary>
    private static readonly TimeSpan OutageTimeout = TimeSpan.FromSeconds(45);

    private readonly Stopwatch _sinceLastProgressLine = Stopwatch.StartNew();

    /// <summary>Measures how long the database has had no primary.</summary>
    private readonly Stopwatch _outage = new();

    /// <summary>The two parts of the last progress line: the stage, and the text about the awaited copies.</summary>
    private (string Stage, string Copies) _lastProgress;

    public bool WaitsForCompletion { get; init; } = true;

    /// <summary>Runs the command. A command without a goal cancels the running procedure.</summary>
    public async Task<int> RunAsync(DatabaseOrder command, bool isDryRun)
    {
        var label = $"{command.Goal?.Word ?? "cancel"} {command.Resource}";
        try
        {
            var previews = new DryRunRunner(label, socket, terminal, stop);
            var preview = await previews.GetAsync(new OrderDatabase(WithNewIdAndDate(command), IsDryRun: true));
            if (isDryRun) await PrintDryRunAsync(label, command, preview);
            else if (preview.IsSoAlready) terminal.Output.WriteLine($"{label}: nothing to change");
            else if (command.Goal is null) await CancelAsync(label, command, preview);
            else await CarryOutAsync(label, command, preview);
            return ExitCode.Success;
        }
        catch (Exception) when (stop.IsCancellationRequested)
        {
            throw CreateInterruptedFailure(label, command.Resource);
        }
    }

    private static DatabaseOrder WithNewIdAndDate(DatabaseOrder command) => command with
    {
        Id = (ulong)Random.Shared.NextInt64(1, long.MaxValue),
        Date = (DateTime.UtcNow - DateTime.UnixEpoch).Ticks / TimeSpan.TicksPerMicrosecond,
    };

    private static CommandFailure CreateInterruptedFailure(string label, string resource) => new(
        ExitCode.Interrupted,
        $"{label}: interrupted, and not cancelled; see 'ocf status', and then repeat the command to follow it, or run "
        + $"'ocf database cancel {resource}'");

    private static CommandFailure CreateRefusedFailure(string label, string why) =>
        new(ExitCode.Unsatisfied, $"{label}: refused, nothing was changed: {why}");

    /// <summary>
    /// Prints the dry run. Where possible it runs a check-only procedure, because only the nodes know whether a backup
    /// exists, or what <c>pg_upgrade</c> reports.
    /// </summary>
    private async Task PrintDryRunAsync(string label, DatabaseOrder command, Previewed preview)
    {
        // The check is pointless if the command would be refused or change nothing, and cannot run beside a real
        // procedure that is in progress.
        var canRunCheck = preview is { Objection: "", IsSoAlready: false }
            && (await ReadDatabaseAsync(command.Resource))?.Procedure is not { IsOpen: true, IsCheckOnly: false };
        if (canRunCheck && command.Goal is { Task: not DatabaseTask.Restart })
        {
            var checkId = await SendCommandAsync(label, command with { IsCheckOnly = true });
            if (checkId is { } id)
            {
                var finished = await FollowAsync(label, command.Resource, id, each => !each.IsOpen);
                preview = preview with { Objection = finished.Procedure.Failure };
            }
        }

        DryRunRunner.Print(label, preview, terminal);
    }

    private async Task CarryOutAsync(string label, DatabaseOrder command, Previewed preview)
    {
        if (preview.Objection != "") throw CreateRefusedFailure(label, preview.Objection);
        DryRunRunner.Confirm(label, preview.Consequences, terminal);
        // A real restore is harmful. A single harmless consequence means that this command repeats an earlier one, and
        // only follows that restore. Say so, because the operator may expect a new restore.
        if (command.Goal?.Task == DatabaseTask.Restore && preview.Consequences is [{ IsHarmful: false } repetition])
            terminal.Error.WriteLine($"{label}: the cluster will {repetition.Text}");
        if (await SendCommandAsync(label, command) is not { } id)
        {
            terminal.Output.WriteLine($"{label}: nothing to change");
            return;
        }

        var (database, procedure) = await AwaitProcedureAsync(label, command.Resource, id);
        if (procedure.Failure == "")
        {
            terminal.Output
                .WriteLine($"{label}: {(procedure.IsOpen ? "accepted" : DescribeResult(database, procedure))}");
            terminal.Output.Flush();
            // Only a restore has a Result.
            if (procedure is { IsOpen: false, Result: not null })
                await MarkReportedAsync(label, command with { Reported = id });
            return;
        }

        await RevertParametersAsync(database);

        // A failed upgrade stays open, because it cannot roll back by itself, so undo it. No client has written to the
        // new version, so nothing is lost.
        if (procedure.IsOpen
            && await SendCommandAsync(label, command with { Goal = new(DatabaseTask.Undo) }) is { } undoId)
            await AwaitProcedureAsync(label, command.Resource, undoId);
        throw new CommandFailure(
            ExitCode.Unsatisfied, $"{label}: failed, and the database keeps its data: {procedure.Failure}");
    }

    /// <summary>
    /// Records in the cluster that the result of a restore was reported. Until then, repeating the command follows the
    /// finished restore instead of starting another.
    /// </summary>
    private async Task MarkReportedAsync(string label, DatabaseOrder reportedCommand)
    {
        try
        {
            await SendCommandAsync(label, reportedCommand);
        }
        catch (CommandFailure)
        {
            terminal.Error.WriteLine($"warning: {label}: the same command would once more follow this restore");
        }
    }

    /// <summary>
    /// Cancels the running procedure, then checks its outcome, because it may have passed its point of no return since
    /// the preview.
    /// </summary>
    private async Task CancelAsync(string label, DatabaseOrder command, Previewed preview)
    {
        if (preview.Objection != "") throw CreateRefusedFailure(label, preview.Objection);
        var procedureBefore = (await ReadDatabaseAsync(command.Resource))?.Procedure;
        var running = procedureBefore is { IsOpen: true } ? procedureBefore : null;
        await SendCommandAsync(label, command);
        // Wait briefly until the status no longer shows that procedure as open.
        var database = await ReadUntilAsync(
            command.Resource, each => each.Procedure is not { IsOpen: true } current || current.Id != running?.Id,
            ProgressInterval);
        if (running is not null) CheckIsCancelled(label, command.Resource, running, database?.Procedure);
        if (running is null && database?.PlaceToReturnTo is null)
        {
            terminal.Output.WriteLine($"{label}: nothing was under way; the notice of the last failure is removed");
            return;
        }

        await RevertParametersAsync(database);
        var hasPrimary = HasPrimary(await ReadUntilAsync(command.Resource, HasPrimary, OutageTimeout));
        terminal.Output.WriteLine(
            $"{label}: done{(hasPrimary ? "" : ", but the database has no primary; see 'ocf status'")}");
    }

    /// <summary>
    /// Throws unless the procedure has ended with a failure, which is how the status shows a cancellation.
    /// </summary>
    /// <param name="current">The procedure that the status shows after the cancel command.</param>
    internal static void CheckIsCancelled(
        string label, string resource, ProcedureSummary cancelled, ProcedureSummary? current)
    {
        if (current?.Id == cancelled.Id && current.Failure != "") return;
        if (current?.Id != cancelled.Id || current.IsOpen)
            throw new CommandFailure(
                ExitCode.Indeterminate, $"{label}: not known to have stopped the {cancelled.Name}; see 'ocf status'");
        var undoAdvice = UndoAdviceFor(cancelled, resource) is { } advice ? $"; {advice}" : "";
        throw new CommandFailure(
            ExitCode.Unsatisfied,
            $"{label}: too late: the {cancelled.Name} has taken effect, and only the wait for the standbys has "
            + $"ended{undoAdvice}");
    }

    private static bool HasPrimary(DatabaseSummary? database) =>
        database?.Copies.Any(each => each.Role == CopyRole.Primary) == true;

    /// <summary>Returns advice on how to undo a procedure that has replaced the data, or null for a restart.</summary>
    private static string? UndoAdviceFor(ProcedureSummary procedure, string resource) => procedure.Goal switch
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
            var database = await ReadDatabaseAsync(resource);
            if (database is null || isReached(database) || waited.Elapsed > timeout) return database;
            await Task.Delay(PollInterval, stop);
        }
    }

    /// <summary>
    /// Follows a procedure until it ends or fails, unless the command does not wait. If the procedure needs new
    /// resource parameters, this first waits for the nodes' check, and then sends them.
    /// </summary>
    private async Task<(DatabaseSummary, ProcedureSummary)> AwaitProcedureAsync(string label, string resource, ulong id)
    {
        // Only a goal with a place changes the resource's parameters, and so only such a goal must wait for the check.
        var current = await FollowAsync(
            label, resource, id, each => each.Goal.Place is null || each.Stage != DatabaseStage.Checking);
        if (current.Procedure.Goal.GetRequiredParameters(current.Procedure.Stage) is { } place)
        {
            await UpdateServerPlaceAsync(resource, place);
            // Another operator may have cancelled the procedure while that change was under way.
            current = await FollowAsync(label, resource, id, _ => true);
        }

        return WaitsForCompletion
            ? await FollowAsync(label, resource, id, each => !each.IsOpen || each.Failure != "")
            : current;
    }

    /// <summary>Points the resource at its data again, if the parameters of a cancelled procedure were set.</summary>
    private async Task RevertParametersAsync(DatabaseSummary? database)
    {
        if (database?.PlaceToReturnTo is { } place) await UpdateServerPlaceAsync(database.Id, place);
    }

    /// <summary>
    /// Changes the resource's parameters to the given server version and paths. The change asks for no confirmation,
    /// and prints to standard error.
    /// </summary>
    private async Task UpdateServerPlaceAsync(string resource, ServerPlace place)
    {
        var cluster = new RunningCluster(socket, ChangeTimeout, stop);
        var output = terminal.Output;
        var mayAsk = terminal.MayPrompt;
        terminal.Output = terminal.Error;
        terminal.MayPrompt = false;
        try
        {
            await new ConfigurationApplier(cluster, terminal, new ChangeOptions())
                .EditAsync(file => EditCommand.ApplyEdit(new UpdateResource(resource, place.Parameters), file));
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
            terminal.MayPrompt = mayAsk;
        }
    }

    /// <summary>Sends the command to the cluster, and retries if it conflicts with another write.</summary>
    /// <returns>The id of the procedure that pursues the command's goal, or null if there is none.</returns>
    private async Task<ulong?> SendCommandAsync(string label, DatabaseOrder command)
    {
        for (var attempt = 0; attempt < MaxAttempts; attempt++, await Task.Delay(PollInterval, stop))
        {
            var request = new OrderDatabase(WithNewIdAndDate(command));
            var (answers, _) =
                await new Cluster(LocalNode.ResolveSocketPath(socket)).CallAsync<ClientAnswer>(request, stop);
            switch (answers[0])
            {
                // A preview as the answer means that the node has not stored the command. Without an objection, there
                // is either nothing to do, or a procedure pursues this goal already.
                case Previewed { Outcome: OperatorOutcome.Done, Objection: "" } answer:
                    return answer.IsSoAlready || command.IsCheckOnly
                        ? null
                        : (await ReadDatabaseAsync(command.Resource))?.Procedure?.Id;
                case Previewed answer:
                    throw CreateRefusedFailure(label, answer.Why + answer.Objection);
                case StateChanged { Result.Outcome: StateOutcome.Done }:
                    return request.Order.Id;
                // A conflict matches no case, and so leads to the next attempt.
                case StateChanged { Result.Outcome: not StateOutcome.Conflict }:
                    throw new CommandFailure(
                        ExitCode.Indeterminate, $"{label}: not known to have begun; see 'ocf status'");
            }
        }

        throw CreateRefusedFailure(label, "its copies keep changing; see 'ocf status'");
    }

    /// <summary>
    /// Polls the procedure and prints its progress until the condition holds. Fails if the status stops showing it.
    /// </summary>
    private async Task<(DatabaseSummary Database, ProcedureSummary Procedure)> FollowAsync(
        string label, string resource, ulong id, Func<ProcedureSummary, bool> isReached)
    {
        using var signals = new EndSignals();
        // The status may not show the procedure at once, because the node that confirmed the commit informs its
        // resource manager a moment later. So give up only after it has been missing for a whole interval.
        var sinceSeen = Stopwatch.StartNew();
        for (; sinceSeen.Elapsed < ProgressInterval; await Task.Delay(PollInterval, stop))
        {
            if (signals.Token.IsCancellationRequested) throw CreateInterruptedFailure(label, resource);
            var status = await LocalNode.StatusWithFactsAsync(socket, explain: "", stop);
            if (FindDatabase(status, resource) is not { Procedure: { } procedure } database || procedure.Id != id)
                continue;
            if (procedure.IsOpen) PrintProgress(database, procedure);
            if (isReached(procedure)) return (database, procedure);
            CheckOutage(label, status, database, procedure);
            sinceSeen.Restart();
        }

        throw new CommandFailure(ExitCode.Indeterminate, $"{label}: another command has replaced it; see 'ocf status'");
    }

    /// <summary>
    /// Fails the command if the database has had no primary for too long and a copy has failed, because the cluster
    /// would restart failed copies forever. A node that is only absent is waited for, since it may be rebooting.
    /// </summary>
    private void CheckOutage(string label, ClusterStatus status, DatabaseSummary database, ProcedureSummary procedure)
    {
        // In the stages between these two, the procedure itself may have stopped the primary.
        var shouldHavePrimary = procedure.Stage is DatabaseStage.Ready or DatabaseStage.Following;
        if (!HasPrimary(database) && shouldHavePrimary) _outage.Start();
        else _outage.Reset();
        var failures = status.Resources.Where(each => each.Id == database.Id).SelectMany(each => each.Instances)
            .Where(each => each is { FailCount: > 0, State: ResourceState.Failed or ResourceState.Stopped }).ToList();
        if (_outage.Elapsed < OutageTimeout || failures is not [var failed, ..]) return;
        var undoAdvice = procedure is { Goal.Task: DatabaseTask.Undo, Stage: DatabaseStage.Ready }
            ? $"'ocf database cancel {database.Id}' returns to the newer version"
            : UndoAdviceFor(procedure, database.Id);
        throw new CommandFailure(
            ExitCode.Unsatisfied,
            $"{label}: failed: the database has no primary, and its copy on {failed.Node} fails: {failed.Reason}; fix "
            + $"that and repeat the command{(undoAdvice is null ? "" : $", or go back: {undoAdvice}")}");
    }

    private static DatabaseSummary? FindDatabase(ClusterStatus status, string resource) =>
        status.Facts.Databases.FirstOrDefault(each => each.Id == resource);

    private async Task<DatabaseSummary?> ReadDatabaseAsync(string resource) =>
        FindDatabase(await LocalNode.StatusWithFactsAsync(socket, explain: "", stop), resource);

    /// <summary>Prints a line for each new stage, and for progress within a stage every few seconds.</summary>
    private void PrintProgress(DatabaseSummary database, ProcedureSummary procedure)
    {
        var copies = string.Concat(
            from copy in database.Copies
            where procedure.Awaited.Contains(copy.Node) && copy.Phase is not (CopyPhase.Running or CopyPhase.Streaming)
            let stoppedHint = copy.Phase == CopyPhase.Stopped
                ? " (if it stays so, see 'ocf status', and fix that or cancel)"
                : ""
            select $"; {copy.Node} is {copy.Activity}" + (copy.Fault != "" ? $" ({copy.Fault})" : stoppedHint));
        var isSameStage = procedure.Activity == _lastProgress.Stage;
        if (isSameStage && (copies == _lastProgress.Copies || _sinceLastProgressLine.Elapsed < ProgressInterval))
            return;
        _lastProgress = (procedure.Activity, copies);
        _sinceLastProgressLine.Restart();
        terminal.Error.WriteLine($"{procedure.Name}: {procedure.Activity}{copies}");
        terminal.Error.Flush();
    }

    private static string DescribeResult(DatabaseSummary database, ProcedureSummary procedure)
    {
        var primary = database.Copies.FirstOrDefault(each => each.Role == CopyRole.Primary);
        string[] copyWarnings =
        [
            .. from copy in database.Copies
               where copy.Phase is not (CopyPhase.Running or CopyPhase.Streaming)
               select $"{copy.Node} is {copy.Activity}",
            .. from copy in database.Copies
               where procedure.Goal.Task == DatabaseTask.Restart && copy.NeedsRestart
               select $"{copy.Node} has a {copy.Notes.First()}",
        ];
        var text = $"done{(primary is null ? "" : $", {primary.Node} is the primary")}";
        if (copyWarnings is not []) text += $", but {string.Join("; ", copyWarnings)}";
        if (procedure.Result is { End: var end, LastCommit: var time })
        {
            text += $"\nrestored up to {DatabaseCopyFormatter.FormatLsn(end.Lsn)} on timeline {end.Timeline}";
            if (time != 0) text += $", with the last commit at {DatabaseCopyFormatter.FormatTimestamp(time)}";
        }

        const string upgradeAdvice =
            "\nnext: update the cluster file that you keep and your backup tool, take a backup, and run ANALYZE";
        return procedure.Goal.Task == DatabaseTask.Upgrade ? text + upgradeAdvice : text;
    }
}
