using System.Diagnostics;
using Ocf.Client;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// Orders a procedure of a database, and shows its progress. The cluster takes its steps. An upgrade also needs a
/// change of the parameters, which this sends once the nodes have checked it; until then the database serves.
/// </summary>
internal sealed class DatabaseClient(string? socket, Terminal terminal, CancellationToken stop)
{
    /// <summary>The keepers write the record too, so an order may meet a newer one.</summary>
    private const int Attempts = 20;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(200), ProgressPause = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan ChangeTimeout = TimeSpan.FromMinutes(2);

    private readonly Stopwatch _sinceLine = Stopwatch.StartNew();
    private (string Stage, string Copies) _shown;

    public bool Waits { get; init; } = true;

    public async Task<int> RunAsync(DatabaseOrder order, bool isDryRun)
    {
        var what = $"{order.Goal?.Word ?? "cancel"} {order.Resource}";
        try
        {
            var preview =
                await new Previews(what, socket, terminal, stop).GetAsync(new OrderDatabase(Fresh(order), true));
            if (isDryRun) await ForetellAsync(what, order, preview);
            else if (preview.IsSoAlready) terminal.Output.WriteLine($"{what}: nothing to change");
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

    /// <summary>Only the nodes know whether there is a backup, or what <c>pg_upgrade</c> says.</summary>
    private async Task ForetellAsync(string what, DatabaseOrder order, Previewed preview)
    {
        var isFree = preview is { Objection: "", IsSoAlready: false }
            && (await ReadAsync(order.Resource))?.Procedure is not { IsOpen: true, IsCheckOnly: false };
        if (isFree && order.Goal is { Task: not DatabaseTask.Restart }
            && await BeginAsync(what, order with { IsCheckOnly = true }) is { } id)
            preview = preview with
            {
                Objection = (await FollowAsync(what, order.Resource, id, each => !each.IsOpen)).Procedure.Failure,
            };
        Previews.Print(what, preview, terminal);
    }

    private async Task CarryOutAsync(string what, DatabaseOrder order, Previewed preview)
    {
        if (preview.Objection != "") throw Refusal(what, preview.Objection);
        Previews.Confirm(what, preview.Consequences, terminal);
        var id = await BeginAsync(what, order);
        if (order.Goal is null || id is null)
        {
            terminal.Output.WriteLine($"{what}: done");
            return;
        }

        var (database, procedure) = await AwaitAsync(what, order.Resource, id.Value);
        if (procedure.Failure == "")
        {
            terminal.Output.WriteLine($"{what}: {(procedure.IsOpen ? "accepted" : Summary(database, procedure))}");
            return;
        }

        // No client has written to the new version, so the way back loses nothing.
        if (procedure.IsOpen && await BeginAsync(what, order with { Goal = new(DatabaseTask.Undo) }) is { } back)
            await AwaitAsync(what, order.Resource, back);
        throw new CommandFailure(
            ExitCode.Unsatisfied, $"{what}: failed, and the database keeps its data: {procedure.Failure}");
    }

    private async Task<(DatabaseSummary, ProcedureSummary)> AwaitAsync(string what, string resource, ulong id)
    {
        var now = await FollowAsync(
            what, resource, id, each => each.Goal.Place is null || each.Stage != DatabaseStage.Checking);
        if (now.Procedure.Goal.DueIn(now.Procedure.Stage) is { } place) await MoveAsync(resource, place);
        return Waits ? await FollowAsync(what, resource, id, each => !each.IsOpen || each.Failure != "") : now;
    }

    private async Task MoveAsync(string resource, ServerPlace place)
    {
        var cluster = new RunningCluster(socket, ChangeTimeout, stop);
        var (output, mayAsk) = (terminal.Output, terminal.MayAsk);
        (terminal.Output, terminal.MayAsk) = (terminal.Error, false);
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
            (terminal.Output, terminal.MayAsk) = (output, mayAsk);
        }
    }

    /// <returns>The id of the procedure that has the order's goal; null if there is none.</returns>
    private async Task<ulong?> BeginAsync(string what, DatabaseOrder order)
    {
        for (var attempt = 0; attempt < Attempts; attempt++, await Task.Delay(Pause, stop))
        {
            var request = new OrderDatabase(Fresh(order));
            var (answers, _) = await new Cluster(LocalNode.PathOf(socket)).CallAsync<ClientAnswer>(request, stop);
            switch (answers[0])
            {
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

    private async Task<(DatabaseSummary Database, ProcedureSummary Procedure)> FollowAsync(
        string what, string resource, ulong id, Func<ProcedureSummary, bool> isReached)
    {
        using var signals = new EndSignals();
        // The node that has answered for the commit tells its manager a moment later.
        for (var sinceSeen = Stopwatch.StartNew(); sinceSeen.Elapsed < ProgressPause; await Task.Delay(Pause, stop))
        {
            if (signals.Token.IsCancellationRequested) throw Interruption(what, resource);
            if (await ReadAsync(resource) is not { Procedure: { } procedure } database || procedure.Id != id) continue;
            if (procedure.IsOpen) Show(database, procedure);
            if (isReached(procedure)) return (database, procedure);
            sinceSeen.Restart();
        }

        throw new CommandFailure(ExitCode.Indeterminate, $"{what}: another command has replaced it; see 'ocf status'");
    }

    private async Task<DatabaseSummary?> ReadAsync(string resource) =>
        (await LocalNode.StatusWithFactsAsync(socket, "", stop)).Facts.Databases
            .FirstOrDefault(it => it.Id == resource);

    /// <summary>Each stage has a line, and so has the progress within it every few seconds.</summary>
    private void Show(DatabaseSummary database, ProcedureSummary procedure)
    {
        var copies = string.Concat(
            from copy in database.Copies
            where procedure.Awaited.Contains(copy.Node) && copy.Phase is not (CopyPhase.Running or CopyPhase.Streaming)
            select $"; {copy.Node} is {copy.Activity}" + (copy.Fault != "" ? $" ({copy.Fault})"
                : copy.Phase == CopyPhase.Stopped ? " (if it stays so, see 'ocf status', and fix that or cancel)"
                : ""));
        if (procedure.Activity == _shown.Stage && (copies == _shown.Copies || _sinceLine.Elapsed < ProgressPause))
            return;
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
        return $"done{(primary is null ? "" : $", {primary.Node} is the primary")}"
            + (left is [] ? "" : $", but {string.Join("; ", left)}")
            + (procedure.Goal.Task == DatabaseTask.Upgrade
                ? "\nnext: update the cluster file that you keep and your backup tool, take a backup, and run ANALYZE"
                : "");
    }
}
