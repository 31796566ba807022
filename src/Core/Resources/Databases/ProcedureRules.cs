using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Decides the steps for those stages of a <see cref="DatabaseProcedure"/> in which the database keeps serving (paper
/// 4.4.4). A keeper consults these rules when its copy needs nothing else.
/// </summary>
/// <remarks>
/// <para>
/// A procedure is a maintenance task on the whole database: a restart, an upgrade or a restore, for example. Every
/// procedure begins with the stage <c>Checking</c>, in which each node runs a check. A restart goes on with
/// <c>Standbys</c>, in which the standbys restart one by one, and <c>Switching</c>, in which the primary is demoted and
/// an election is held. In the last stage, <c>Following</c>, the procedure waits until the standbys stream again.
/// </para>
/// <para>
/// A procedure's <c>Round</c> identifies its current stage, and a copy's <c>StartedIn</c> is the round in which its
/// server was started. A "limit" is a setting such as <c>max_connections</c>, which a standby can lower only after its
/// primary has.
/// </para>
/// </remarks>
internal static class ProcedureRules
{
    /// <summary>Returns this copy's next step for the procedure; null if it has nothing to do now.</summary>
    public static CopyStep? Decide(CopyInput input, DatabaseState publishedState)
    {
        if (publishedState.Record.Procedure is not { IsOpen: true } procedure) return null;
        if (procedure.Stage == DatabaseStage.Checking) return DecideCheckStep(input, publishedState.Record, procedure);

        // Replace this copy's published report with the latest observation.
        var state = publishedState.With(new CopyReport(input.Self, publishedState.Record.Election, input.Local));
        var isWaitingForStandbys = procedure.Stage is DatabaseStage.Standbys or DatabaseStage.Following;
        if (!isWaitingForStandbys || state.ServingPrimary is null) return null;

        // A standby restarts by stopping its server.
        if (input.Local.Server != ServerState.Primary)
            return IsNextToRestart(input, state, procedure) ? new CopyStep.Stop() : null;

        // The primary advances the stage once all standbys are ready. If the procedure is for one PostgreSQL version,
        // AppliesTo demands that the primary has that version.
        var isStageComplete =
            GetAwaitedNodes(state, input.Nodes, input.Members).IsEmpty && procedure.AppliesTo(input.Local);
        return isStageComplete
            ? new CopyStep.Commit(AdvanceAfterStandbysAreReady(input, state.Record, procedure))
            : null;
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
            // In these stages one node, which the procedure names, does the work.
            { Stage: DatabaseStage.Switching or DatabaseStage.Stopping or DatabaseStage.Working } procedure =>
                NodeSet.Of(procedure.Node),
            _ => NodeSet.Empty,
        };

    /// <summary>
    /// Returns the standbys that a procedure waits for. In the stage <c>Standbys</c>, they include nodes outside the
    /// view: if a new setting keeps one standby down, the others must not restart with it. The stage <c>Following</c>
    /// waits only for members.
    /// </summary>
    private static NodeSet GetAwaitedStandbys(
        DatabaseState state, DatabaseProcedure procedure, NodeSet configuredNodes, NodeSet members)
    {
        var participants = procedure.Nodes & configuredNodes;
        if (procedure.Stage == DatabaseStage.Following) participants &= members;
        return participants.Where(node => node != state.Record.Primary?.Node);
    }

    /// <summary>
    /// Whether a standby must still restart in this stage. Every standby restarts in the stage <c>Standbys</c>. One
    /// that still runs with a higher limit than configured restarts again in <c>Following</c>, after the primary.
    /// </summary>
    private static bool NeedsRestart(DatabaseState state, DatabaseProcedure procedure, NodeId node)
    {
        if (procedure.Goal.Task != DatabaseTask.Restart || state.ReportOf(node) is not { Copy: var copy }) return false;
        var hasRestartedInThisStage = copy.StartedIn == procedure.Round;
        if (hasRestartedInThisStage) return false;
        return procedure.Stage == DatabaseStage.Standbys || copy.Facts is { LowersLimits: true };
    }

    /// <summary>
    /// Whether it is this standby's turn to restart. Standbys restart one at a time, in node order and only while all
    /// are streaming, so that commits need not wait.
    /// </summary>
    private static bool IsNextToRestart(CopyInput input, DatabaseState state, DatabaseProcedure procedure)
    {
        var standbys = GetAwaitedStandbys(state, procedure, input.Nodes, input.Members);
        var needingRestart = standbys.Where(node => NeedsRestart(state, procedure, node));
        if (needingRestart.IsEmpty || needingRestart.Lowest != input.Self) return false;
        var areAllStreaming = standbys.Where(state.IsStreamingTo) == standbys;

        // The barrier is a WAL position that the primary has reached since it started; null until that is known. The
        // WAL that lowers a limit lies before it, and a standby that lacked that WAL would start with the higher limit.
        var barrier = state.ServingPrimary?.Copy.Barrier;
        var hasReachedBarrier = barrier is not null && input.Local.Position.Lsn >= barrier;
        return areAllStreaming && hasReachedBarrier;
    }

    /// <summary>
    /// Returns the record with the stage that comes after <c>Standbys</c> or <c>Following</c>. It runs on the primary.
    /// </summary>
    private static DatabaseRecord AdvanceAfterStandbysAreReady(
        CopyInput input, DatabaseRecord record, DatabaseProcedure procedure)
    {
        if (procedure.Stage == DatabaseStage.Following) return record.WithStage(DatabaseStage.Done);

        // A primary that lowers a limit names itself as the node to switch to, and so restarts in place. A promoted
        // standby would keep the higher limit.
        if (input.Local.Facts is { LowersLimits: true })
            return record with { Procedure = procedure with { Stage = DatabaseStage.Switching, Node = input.Self } };

        // No switch is needed if the primary has restarted already, as a standby that a failover then promoted.
        var hasRestarted = input.Local.StartedIn == procedure.Round;
        return record.WithStage(hasRestarted ? DatabaseStage.Following : DatabaseStage.Switching);
    }

    /// <summary>Runs this node's check in the checking stage, and commits its result.</summary>
    private static CopyStep? DecideCheckStep(CopyInput input, DatabaseRecord record, DatabaseProcedure procedure)
    {
        if (!procedure.Unchecked.Contains(input.Self)) return null;
        // Start the check, unless the keeper's last work already belongs to this stage.
        if (input.Details.Work is not { } work || work.Round != procedure.Round) return new CopyStep.Examine(procedure);
        // The failure is null while the check runs, and empty if it has passed.
        if (work.Failure is not { } failure) return null;
        var hasFailed = failure != "";
        var nextRecord = hasFailed
            ? record with { Procedure = procedure with { Stage = DatabaseStage.Failed, Failure = failure } }
            : AdvanceIfAllChecked(record, procedure with { Unchecked = procedure.Unchecked - input.Self });
        return new CopyStep.Commit(nextRecord);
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
            // A new upgrade drops the record that was saved for undoing the previous one.
            DatabaseTask.Upgrade => record.WithStage(DatabaseStage.Ready) with { Former = null },
            _ => record.WithStage(DatabaseStage.Ready),
        };
    }
}
