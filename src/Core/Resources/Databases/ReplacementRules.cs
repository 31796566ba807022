using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Decides the steps of a restore or an upgrade, which replace the data of a database (paper 4.4.4). One node creates
/// the new data while no election can be won. That data does not count as a copy until a single commit names it as the
/// last primary, so an interruption leaves either the old database or the new one. A normal election follows.
/// </summary>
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
        // The procedure, if this node is the one that must create its new data now.
        var ownProcedure = record.Procedure is { Stage: DatabaseStage.Working, Failure: "" } working
            && working.Node == input.Self && working.AppliesTo(local)
                ? working
                : null;
        if (local.Job is CopyJob.Restore or CopyJob.Upgrade)
        {
            // Detaching cancels a job that the procedure no longer needs.
            var isJobCurrent = ownProcedure is not null && ownProcedure.Round == input.Details.Work?.Round;
            return isJobCurrent ? new CopyStep.Wait() : new CopyStep.Detach();
        }

        // A replacement has an id once its data is complete.
        if (replacement is { Id: not 0 } && record.Primary == new CopyName(input.Self, replacement.Id))
            return new CopyStep.Adopt();
        // The new data's commit was for an earlier revision of the record, so it can no longer succeed.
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
        // Wait for the manager to stop the primary cleanly, because a primary that saw the commit would fail.
        var isServing = state.ServingPrimary is { Node: var serving } && serving != input.Self
            && input.Members.Contains(serving);
        return (procedure.Stage, procedure.Goal.Task) switch
        {
            (DatabaseStage.Stopping, _) when procedure.Node == input.Self && !isServing => BeginRestore(),
            // Only the last primary is sure to have every write, and its server has stopped with its instance.
            (DatabaseStage.Ready, DatabaseTask.Upgrade) when record.Primary?.Node == input.Self =>
                EnterWorkingStage(procedure with { Node = input.Self }),
            (DatabaseStage.Ready, DatabaseTask.Upgrade) => new CopyStep.Wait(),
            (DatabaseStage.Ready, DatabaseTask.Undo) when record.Former is null =>
                new CopyStep.Commit(record.WithStage(DatabaseStage.Following)),
            (DatabaseStage.Ready, DatabaseTask.Undo)
                when !isServing && TryBuildUndoRecord(input, state) is { } previous =>
                new CopyStep.Commit(previous),
            (DatabaseStage.Ready, DatabaseTask.Undo) => new CopyStep.Wait(),
            _ => null,
        };

        CopyStep BeginRestore()
        {
            var current = state.With(new CopyReport(input.Self, record.Election, input.Local));
            var publishedEnd = KnownWal.FromFurthestCopy(state, atLeast: default, input.Nodes).End;
            var end = KnownWal.FromFurthestCopy(current, publishedEnd, input.Nodes).End;
            if (procedure.Goal.Time != DatabaseGoal.Latest)
                return EnterWorkingStage(procedure with { FormerEnd = end });

            // A restore to the latest state must reach every commit. Unless this copy was the primary, it therefore
            // waits for the final positions of the other copies.
            var present = (procedure.Nodes & input.Members).Where(state.IsServerRunning) + input.Self;
            if (!KnownWal.FindAbsentCopiesPossiblyAhead(current, input.Nodes, present).IsEmpty)
                return CommitFailure(record, procedure, AbsentCopyMessage);
            var others = record.Primary == input.Name ? NodeSet.Empty : present - input.Self;
            return EnterWorkingStage(procedure with { FormerEnd = end, Unchecked = others });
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
        return input.Details.Work is { Failure: { Length: > 0 } failure } work && work.Round == procedure.Round
            ? CommitFailure(state.Record, procedure, failure)
            : new CopyStep.Replace(procedure);
    }

    /// <summary>
    /// Commits the new data, or fails if a restore ended before it should have. Reports lag, so the cluster knows how
    /// much WAL the other copies have only now that they are frozen.
    /// </summary>
    private static CopyStep CommitOrFailReplacement(
        CopyInput input, DatabaseState state, DatabaseProcedure procedure, Replacement replacement)
    {
        var unanswered = procedure.Unchecked.Where(node => !state.HasAnswered(node));
        if (!unanswered.IsEmpty)
            return input.Members.Where(state.IsServerRunning).Contains(unanswered)
                ? new CopyStep.Wait()
                : CommitFailure(state.Record, procedure, AbsentCopyMessage);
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
    /// Returns the record that names the new data as the primary. No other copy has that data, so there are no holders.
    /// </summary>
    private static DatabaseRecord BuildReplacedRecord(
        CopyInput input, DatabaseState state, DatabaseProcedure procedure, Replacement replacement)
    {
        var record = state.Record;
        var next = WithNewPrimary(
            record, replacement.System, replacement.Timeline, new(input.Self, replacement.Id), holders: []);
        // Only an upgrade has From. It saves the old record for an undo, whereas a restore records the abandoned
        // timeline.
        if (procedure.From is { } place && record.Primary is { } primary)
            return next with
            {
                Former = new(place, record.System, record.Timeline, primary, record.Holders, record.ResumedAt),
                Left = null, Restored = null, NewSystem = replacement.System,
            };

        var end = KnownWal.FromFurthestCopy(state, procedure.FormerEnd, input.Nodes).End;
        // If no copy had data, the history that ends here is the one that the restore has found in the archive.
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

    /// <summary>Returns the record in the stage <c>Following</c>, with the given copy as the last primary.</summary>
    private static DatabaseRecord WithNewPrimary(
        DatabaseRecord record, ulong system, int timeline, CopyName primary, IReadOnlyList<CopyName> holders) =>
        record.WithStage(DatabaseStage.Following) with
        {
            System = system, Timeline = timeline, Primary = primary, Rule = SyncRule.Never, Holders = holders,
            Near = [], Attempt = 0, Term = record.Term + 1, IsElecting = false, Forced = null, ResumedAt = 0,
        };
}
