using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Decides the steps of a restore or an upgrade, which replace the data of a database. One node creates the new data,
/// the "replacement", while no election can be won. A single commit then names the replacement as the last primary, so
/// an interruption leaves either the old database or the new one. A normal election follows.
/// </summary>
/// <remarks>
/// <para>
/// The database's record in the replicated state holds the procedure (the restore or upgrade) and its stage. A restore
/// waits in the stage <c>Stopping</c> until the primary has stopped. An upgrade waits in <c>Ready</c> until the last
/// primary's node runs the new version. The chosen node then goes through these steps:
/// </para>
/// <list type="number">
/// <item>It commits the stage <c>Working</c>, which freezes the standbys: they stop receiving WAL.</item>
/// <item>A background job sets the old data aside and creates the replacement (step <c>Replace</c>).</item>
/// <item>It commits the stage <c>Following</c> with the replacement as the primary, or else commits a failure.</item>
/// <item>
/// After a success it makes the replacement its copy (step <c>Adopt</c>). After a failure it deletes the replacement
/// and returns to the old data (step <c>PutBack</c>).
/// </item>
/// </list>
/// <para>
/// The undo of an upgrade creates no data. It commits the database record that the upgrade has saved in <c>Former</c>.
/// </para>
/// </remarks>
internal static class ReplacementRules
{
    private const string AbsentCopyMessage =
        "a copy that may have newer commits has gone away; repeat it when that is back";

    /// <summary>
    /// Returns the next step for a copy that is not being promoted, or null if it should continue as an ordinary
    /// standby.
    /// </summary>
    public static CopyStep? Decide(CopyInput input, DatabaseState state)
    {
        var local = input.Local;
        var record = state.Record;
        var replacement = input.Details.Replacement;
        // The procedure if it is in its working stage, has not failed, and has chosen this node; otherwise null.
        var ownProcedure = record.Procedure is { Stage: DatabaseStage.Working, Failure: "" } working
            && working.Node == input.Self && working.AppliesTo(local)
                ? working
                : null;
        if (local.Job is CopyJob.Restore or CopyJob.Upgrade)
        {
            // A job is running. Wait for it if it belongs to the current procedure and stage, which Round identifies.
            // Otherwise cancel the job, which the step Detach does.
            var isJobCurrent = ownProcedure is not null && ownProcedure.Round == input.Details.Work?.Round;
            return isJobCurrent ? new CopyStep.Wait() : new CopyStep.Detach();
        }

        // A replacement has an id once its data is complete. Adopt it if the record names it as the primary.
        if (replacement is { Id: not 0 } && record.Primary == new CopyName(input.Self, replacement.Id))
            return new CopyStep.Adopt();

        // Discard a replacement whose procedure has failed or was superseded. That is safe even if its commit is still
        // under way: the commit is a compare-and-set on an earlier revision of the record, so it cannot succeed.
        if (replacement is not null && replacement.Procedure != ownProcedure?.Id) return new CopyStep.PutBack();
        if (ownProcedure is not null) return DecideWorkingStep(input, state, ownProcedure);
        return record.Procedure is { } procedure && procedure.AppliesTo(local)
            ? BeginProcedure(input, state, procedure)
            : null;
    }

    /// <summary>Returns the step that starts a restore, an upgrade or an undo; null if this copy has none.</summary>
    private static CopyStep? BeginProcedure(CopyInput input, DatabaseState state, DatabaseProcedure procedure)
    {
        var record = state.Record;
        // Wait until the manager has stopped a primary on another member. A primary that was still serving would
        // mistake the commit below for a new election, and resign, which counts as a failure.
        var isOtherPrimaryServing = state.ServingPrimary is { Node: var serving } && serving != input.Self
            && input.Members.Contains(serving);
        return (procedure.Stage, procedure.Goal.Task) switch
        {
            (DatabaseStage.Stopping, _) when procedure.Node == input.Self && !isOtherPrimaryServing => BeginRestore(),
            // Only the last primary is sure to have every write, and its server has stopped with its instance.
            (DatabaseStage.Ready, DatabaseTask.Upgrade) when record.Primary?.Node == input.Self =>
                EnterWorkingStage(procedure with { Node = input.Self }),
            (DatabaseStage.Ready, DatabaseTask.Upgrade) => new CopyStep.Wait(),
            // No saved record is left to go back to.
            (DatabaseStage.Ready, DatabaseTask.Undo) when record.Former is null =>
                new CopyStep.Commit(record.WithStage(DatabaseStage.Following)),
            (DatabaseStage.Ready, DatabaseTask.Undo)
                when !isOtherPrimaryServing && TryBuildUndoRecord(input, state) is { } undoRecord =>
                new CopyStep.Commit(undoRecord),
            (DatabaseStage.Ready, DatabaseTask.Undo) => new CopyStep.Wait(),
            _ => null,
        };

        CopyStep BeginRestore()
        {
            // FormerEnd records how far the old WAL reaches. That is the furthest of the positions that the copies have
            // published, and of this copy's current position.
            var stateWithOwnReport = state.With(new CopyReport(input.Self, record.Election, input.Local));
            var publishedEnd = KnownWal.FromFurthestCopy(state, minPosition: default, input.Nodes).End;
            var oldWalEnd = KnownWal.FromFurthestCopy(stateWithOwnReport, publishedEnd, input.Nodes).End;
            var restoresLatestState = procedure.Goal.Time == DatabaseGoal.Latest;
            if (!restoresLatestState) return EnterWorkingStage(procedure with { FormerEnd = oldWalEnd });

            // A restore to the latest state must reach every commit. Unless this copy was the primary, it therefore
            // waits for the final positions of the other copies, whose nodes it stores in Unchecked.
            var runningCopyNodes = (procedure.Nodes & input.Members).Where(state.IsServerRunning) + input.Self;
            if (!KnownWal.FindAbsentCopiesPossiblyAhead(stateWithOwnReport, input.Nodes, runningCopyNodes).IsEmpty)
                return CommitFailure(record, procedure, AbsentCopyMessage);
            var nodesToAwait = record.Primary == input.Name ? NodeSet.Empty : runningCopyNodes - input.Self;
            return EnterWorkingStage(procedure with { FormerEnd = oldWalEnd, Unchecked = nodesToAwait });
        }

        // Opens an election that nobody can win, which freezes the standbys and supersedes any candidate.
        CopyStep EnterWorkingStage(DatabaseProcedure next) => new CopyStep.Commit(record with
        {
            Procedure = next with { Stage = DatabaseStage.Working }, Attempt = 0, Term = record.Term + 1,
            IsElecting = true, Forced = null,
        });
    }

    /// <summary>Creates the new data, and ends the working stage once that has succeeded or failed.</summary>
    private static CopyStep DecideWorkingStep(CopyInput input, DatabaseState state, DatabaseProcedure procedure)
    {
        if (input.Details.Replacement is { Id: not 0 } replacement)
            return CommitOrFailReplacement(input, state, procedure, replacement);

        // Failure is null while the job runs, and empty if it has succeeded.
        if (input.Details.Work is { Failure: { Length: > 0 } failure } work && work.Round == procedure.Round)
            return CommitFailure(state.Record, procedure, failure);
        var primaryEnd = state.Record.Primary is { } primary ? state.GetReportedPosition(primary) : default;
        return new CopyStep.Replace(procedure) { PrimaryEnd = primaryEnd };
    }

    /// <summary>
    /// Commits the new data, or fails if a restore ran out of WAL too early. That can be checked only now, because the
    /// other copies' reports lag behind their WAL until those copies are frozen.
    /// </summary>
    private static CopyStep CommitOrFailReplacement(
        CopyInput input, DatabaseState state, DatabaseProcedure procedure, Replacement replacement)
    {
        // In this stage, Unchecked holds the nodes whose final positions the restore must reach. Wait for those that
        // have yet to report one, as long as all of them are still running.
        var unanswered = procedure.Unchecked.Where(node => !state.HasAnswered(node));
        if (!unanswered.IsEmpty)
        {
            var canAllAnswer = input.Members.Where(state.IsServerRunning).Contains(unanswered);
            return canAllAnswer ? new CopyStep.Wait() : CommitFailure(state.Record, procedure, AbsentCopyMessage);
        }

        var knownWal = KnownWal.ForRestore(state, procedure, input.Nodes);
        return knownWal.IsCutShortBy(replacement.System, replacement.Result)
            ? CommitFailure(state.Record, procedure, "the WAL ends before the position that a copy has reached")
            : new CopyStep.Commit(BuildReplacedRecord(input, state, procedure, replacement));
    }

    private static CopyStep.Commit CommitFailure(DatabaseRecord record, DatabaseProcedure procedure, string reason)
    {
        // A failed upgrade stays in its stage, because it cannot roll back by itself.
        var stage = procedure.Goal.Task == DatabaseTask.Upgrade ? DatabaseStage.Working : DatabaseStage.Failed;
        return new CopyStep.Commit(record with { Procedure = procedure with { Stage = stage, Failure = reason } });
    }

    /// <summary>
    /// Returns the record that names the new data as the primary. No other copy has that data, so the record lists no
    /// holders, which are the standbys that together have every write.
    /// </summary>
    private static DatabaseRecord BuildReplacedRecord(
        CopyInput input, DatabaseState state, DatabaseProcedure procedure, Replacement replacement)
    {
        var record = state.Record;
        var next = WithNewPrimary(
            record, replacement.System, replacement.Timeline, new(input.Self, replacement.Id), holders: []);

        // Only an upgrade has From, which is the previous version and its paths. An upgrade saves the old record in
        // Former for an undo, and clears the traces of earlier restores (Left and Restored). Setting NewSystem suspends
        // archiving until the archive has been checked.
        if (procedure.From is { } previousInstallation && record.Primary is { } primary)
            return next with
            {
                Former = new(
                    previousInstallation, record.System, record.Timeline, primary, record.Holders, record.ResumedAt),
                Left = null, Restored = null, NewSystem = replacement.System,
            };

        // This is a restore. It appends the timeline that it abandons to Left, the list of abandoned timelines, and
        // describes itself in Restored. Left is cleared if the restored data has another system identifier, and so
        // comes from another database.
        var end = KnownWal.FromFurthestCopy(state, procedure.FormerEnd, input.Nodes).End;
        // The timeline is zero if no copy had data. The abandoned timeline is then the one found in the archive.
        var timeline = end.Timeline != 0 ? end.Timeline : replacement.Result?.Timeline ?? record.Timeline;
        var abandonedTimelines =
            (record.Left?.All ?? []).Append(new LeftTimeline(timeline, input.WallClockMicroseconds, end.Lsn));
        return next with
        {
            Left = replacement.System == record.System
                ? new([.. abandonedTimelines.TakeLast(LeftTimelines.Capacity)])
                : null,
            Restored =
                new(procedure with { FormerEnd = end }, record.System, replacement.OldDataFolder, replacement.Result),
        };
    }

    /// <summary>
    /// Returns the record from before the upgrade. Returns null until the running old copies could elect a primary,
    /// because otherwise the database could go neither back nor forward.
    /// </summary>
    private static DatabaseRecord? TryBuildUndoRecord(CopyInput input, DatabaseState state)
    {
        if (state.Record.Former is not { } previous) return null;
        var record =
            WithNewPrimary(state.Record, previous.System, previous.Timeline, previous.Primary, previous.Holders) with
            {
                ResumedAt = previous.ResumedAt, Former = null, Left = null, Restored = null,
                NewSystem = previous.System,
            };
        return Succession.FindMissingNodes(state with { Record = record }, input.Nodes, input.Members).IsEmpty
            ? record
            : null;
    }

    /// <summary>
    /// Returns the record in the stage <c>Following</c>, with the given copy as the last primary. It also ends the
    /// election, and resets the settings that belonged to the previous primary.
    /// </summary>
    private static DatabaseRecord WithNewPrimary(
        DatabaseRecord record, ulong system, int timeline, CopyName primary, IReadOnlyList<CopyName> holders) =>
        record.WithStage(DatabaseStage.Following) with
        {
            System = system, Timeline = timeline, Primary = primary, Rule = SyncRule.Never, Holders = holders,
            Near = [], Attempt = 0, Term = record.Term + 1, IsElecting = false, Forced = null, ResumedAt = 0,
        };
}
