using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Decides the steps for those stages of a <see cref="DatabaseProcedure"/> in which the database keeps serving (paper
/// 4.4.4). A keeper consults these rules when its copy needs nothing else.
/// </summary>
internal static class ProcedureRules
{
    /// <summary>Returns this copy's next step for the procedure; null if it has nothing to do now.</summary>
    public static CopyStep? Decide(CopyInput input, DatabaseState published)
    {
        if (published.Record.Procedure is not { IsOpen: true } procedure) return null;
        if (procedure.Stage == DatabaseStage.Checking) return DecideCheckStep(input, published.Record, procedure);
        var state = published.With(new CopyReport(input.Self, published.Record.Election, input.Local));
        if (procedure.Stage is not (DatabaseStage.Standbys or DatabaseStage.Following) || state.ServingPrimary is null)
            return null;

        // A standby restarts by stopping its server. The primary advances the stage once all standbys are ready.
        if (input.Local.Server != ServerState.Primary)
            return IsNextToRestart(input, state, procedure) ? new CopyStep.Stop() : null;
        var isStageComplete =
            GetAwaitedNodes(state, input.Nodes, input.Members).IsEmpty && procedure.AppliesTo(input.Local);
        return isStageComplete ? new CopyStep.Commit(AdvanceAfterStandbys(input, state.Record, procedure)) : null;
    }

    /// <summary>The nodes for which the present stage waits.</summary>
    public static NodeSet GetAwaitedNodes(DatabaseState state, NodeSet nodes, NodeSet members) =>
        state.Record.Procedure switch
        {
            { Stage: DatabaseStage.Checking } procedure => procedure.Unchecked,
            { Stage: DatabaseStage.Standbys or DatabaseStage.Following } procedure =>
                GetAwaitedStandbys(state, procedure, nodes, members)
                    .Where(node => !state.IsStreamingTo(node) || NeedsRestart(state, procedure, node)),
            { Stage: DatabaseStage.Ready, Goal.Task: DatabaseTask.Upgrade } when state.Record.Primary is { } primary =>
                NodeSet.Of(primary.Node),
            { Stage: DatabaseStage.Switching or DatabaseStage.Stopping or DatabaseStage.Working } procedure =>
                NodeSet.Of(procedure.Node),
            _ => NodeSet.Empty,
        };

    /// <summary>
    /// Returns the standbys that a procedure waits for. One that does not come back from its restart blocks the others,
    /// because a setting that keeps it down would keep them down too. The last stage waits only for members.
    /// </summary>
    private static NodeSet GetAwaitedStandbys(
        DatabaseState state, DatabaseProcedure procedure, NodeSet nodes, NodeSet members) =>
        (procedure.Nodes & nodes & (procedure.Stage == DatabaseStage.Following ? members : nodes))
        .Where(node => node != state.Record.Primary?.Node);

    /// <summary>
    /// Whether a standby must still restart in this stage. It restarts a second time to follow a primary that has
    /// lowered a limit.
    /// </summary>
    private static bool NeedsRestart(DatabaseState state, DatabaseProcedure procedure, NodeId node) =>
        procedure.Goal.Task == DatabaseTask.Restart && state.ReportOf(node) is { Copy: var copy }
        && copy.StartedIn != procedure.Round
        && (procedure.Stage == DatabaseStage.Standbys || copy.Facts is { LowersLimits: true });

    /// <summary>
    /// Whether it is this standby's turn to restart. Standbys restart one at a time, so that commits need not wait.
    /// Each first reaches the primary's barrier, because a lowered limit is in the WAL before it, and a standby that
    /// has not replayed that would start with the higher limit again.
    /// </summary>
    private static bool IsNextToRestart(CopyInput input, DatabaseState state, DatabaseProcedure procedure)
    {
        var standbys = GetAwaitedStandbys(state, procedure, input.Nodes, input.Members);
        var needingRestart = standbys.Where(node => NeedsRestart(state, procedure, node));
        if (needingRestart.IsEmpty || needingRestart.Lowest != input.Self) return false;
        var areAllStreaming = standbys.Where(state.IsStreamingTo) == standbys;
        return areAllStreaming && input.Local.Position.Lsn >= state.ServingPrimary?.Copy.Barrier;
    }

    /// <summary>
    /// Returns the record once all standbys are ready. A primary that lowers a limit restarts in place, because a
    /// promoted standby would keep the higher limit.
    /// </summary>
    private static DatabaseRecord AdvanceAfterStandbys(
        CopyInput input, DatabaseRecord record, DatabaseProcedure procedure)
    {
        if (procedure.Stage == DatabaseStage.Following) return record.WithStage(DatabaseStage.Done);
        if (input.Local.Facts is { LowersLimits: true })
            return record with { Procedure = procedure with { Stage = DatabaseStage.Switching, Node = input.Self } };
        // A failover may have promoted a standby that had restarted.
        return record.WithStage(
            input.Local.StartedIn == procedure.Round ? DatabaseStage.Following : DatabaseStage.Switching);
    }

    /// <summary>Runs this node's check in the checking stage, and commits its result.</summary>
    private static CopyStep? DecideCheckStep(CopyInput input, DatabaseRecord record, DatabaseProcedure procedure)
    {
        if (!procedure.Unchecked.Contains(input.Self)) return null;
        if (input.Details.Work is not { } work || work.Round != procedure.Round) return new CopyStep.Examine(procedure);
        // The failure is null while the check runs, and empty if it has passed.
        if (work.Failure is not { } failure) return null;
        return new CopyStep.Commit(failure != ""
            ? record with { Procedure = procedure with { Stage = DatabaseStage.Failed, Failure = failure } }
            : AdvanceIfAllChecked(record, procedure with { Unchecked = procedure.Unchecked - input.Self }));
    }

    /// <summary>
    /// Returns the record with the given procedure, advanced to its next stage if all nodes have checked it.
    /// </summary>
    public static DatabaseRecord AdvanceIfAllChecked(DatabaseRecord record, DatabaseProcedure procedure)
    {
        record = record with { Procedure = procedure };
        if (!procedure.Unchecked.IsEmpty) return record;
        if (procedure.IsCheckOnly) return record.WithStage(DatabaseStage.Done);
        return procedure.Goal.Task switch
        {
            DatabaseTask.Restart => record.WithStage(DatabaseStage.Standbys),
            DatabaseTask.Restore => record.WithStage(DatabaseStage.Stopping),
            DatabaseTask.Upgrade => record.WithStage(DatabaseStage.Ready) with { Former = null },
            _ => record.WithStage(DatabaseStage.Ready),
        };
    }
}
