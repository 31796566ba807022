using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// A restore or an upgrade replaces the data of a database (paper 4.4.4). One node makes the new data while no election
/// can be won. That data is no copy until one commit names it as the last primary, so an interruption leaves either
/// the old database or the new one. A usual election follows.
/// </summary>
internal static class ReplacementRules
{
    /// <summary>For a copy that is not to be promoted. Null if it is to go on as any standby.</summary>
    public static CopyStep? Decide(CopyInput input, DatabaseState state)
    {
        var (local, record, made) = (input.Local, state.Record, input.Details.Replacement);
        var own = record.Procedure is { Stage: DatabaseStage.Working, Failure: "" } working
            && working.Node == input.Self && working.Concerns(local)
                ? working
                : null;
        if (local.Job is CopyJob.Restore or CopyJob.Upgrade)
            return own is not null && own.Round == input.Details.Work?.Round
                ? new CopyStep.Wait()
                : new CopyStep.Detach();
        if (made is { Id: not 0 } && record.Primary == new CopyName(input.Self, made.Id)) return new CopyStep.Adopt();
        // Its commit was for an earlier revision of the record, so it can no longer succeed.
        if (made is not null && made.Procedure != own?.Id) return new CopyStep.PutBack();
        if (own is not null) return Work(input, record, own);
        return record.Procedure is { } procedure && procedure.Concerns(local) ? Begin(input, state, procedure) : null;
    }

    private static CopyStep? Begin(CopyInput input, DatabaseState state, DatabaseProcedure procedure)
    {
        var record = state.Record;
        // A primary that saw the commit would fail, where the manager is about to stop it cleanly.
        var isServing = state.Serving is { Node: var serving } && serving != input.Self
            && input.Members.Contains(serving);
        return (procedure.Stage, procedure.Goal.Task) switch
        {
            (DatabaseStage.Stopping, _) when procedure.Node == input.Self && !isServing => Hold(procedure),
            // Only the last primary is sure to have every write, and its server has stopped with its instance.
            (DatabaseStage.Ready, DatabaseTask.Upgrade) when record.Primary?.Node == input.Self =>
                Hold(procedure with { Node = input.Self }),
            (DatabaseStage.Ready, DatabaseTask.Upgrade) => new CopyStep.Wait(),
            (DatabaseStage.Ready, DatabaseTask.Undo) when record.Former is null =>
                new CopyStep.Commit(record.In(DatabaseStage.Following)),
            (DatabaseStage.Ready, DatabaseTask.Undo) =>
                isServing || GoBack(input, state) is not { } former ? new CopyStep.Wait() : new CopyStep.Commit(former),
            _ => null,
        };

        // As an election that nobody can win: it freezes the standbys, and overtakes any candidate.
        CopyStep Hold(DatabaseProcedure next) => new CopyStep.Commit(record with
        {
            Procedure = next with { Stage = DatabaseStage.Working }, Attempt = 0, Term = record.Term + 1,
            IsElecting = true, Forced = null,
        });
    }

    private static CopyStep Work(CopyInput input, DatabaseRecord record, DatabaseProcedure procedure)
    {
        if (input.Details.Replacement is { Id: not 0 } made)
            return new CopyStep.Commit(Replaced(input, record, procedure, made));
        if (input.Details.Work is not { Failure: { Length: > 0 } failure } work || work.Round != procedure.Round)
            return new CopyStep.Replace(procedure);
        var stage = procedure.Goal.Task == DatabaseTask.Upgrade ? DatabaseStage.Working : DatabaseStage.Failed;
        return new CopyStep.Commit(record with { Procedure = procedure with { Stage = stage, Failure = failure } });
    }

    /// <summary>No other copy has the new data, so none is a holder.</summary>
    private static DatabaseRecord Replaced(
        CopyInput input, DatabaseRecord record, DatabaseProcedure procedure, Replacement made)
    {
        var left = (record.Left?.All ?? []).Append(new(input.State?.Timeline ?? 0, procedure.Began));
        return Naming(record, made.System, made.Timeline, new(input.Self, made.Id), []) with
        {
            Former = procedure.From is { } place && record.Primary is { } primary
                ? new FormerDatabase(place, record.System, record.Timeline, primary, record.Holders, record.ResumedAt)
                : record.Former,
            Left = made.System == record.System ? new([.. left.TakeLast(LeftTimelines.Capacity)]) : null,
        };
    }

    /// <summary>
    /// Null until the old copies that run could elect a primary, or no way would lead forward either.
    /// </summary>
    private static DatabaseRecord? GoBack(CopyInput input, DatabaseState state)
    {
        if (state.Record.Former is not { } former) return null;
        var record = Naming(state.Record, former.System, former.Timeline, former.Primary, former.Holders) with
        {
            ResumedAt = former.ResumedAt, Former = null, Left = null,
        };
        return Succession.Missing(state with { Record = record }, input.Nodes, input.Members).IsEmpty ? record : null;
    }

    private static DatabaseRecord Naming(
        DatabaseRecord record, ulong system, int timeline, CopyName primary, IReadOnlyList<CopyName> holders) =>
        record.In(DatabaseStage.Following) with
        {
            System = system, Timeline = timeline, Primary = primary, Rule = SyncRule.Never, Holders = holders,
            Near = [], Attempt = 0, Term = record.Term + 1, IsElecting = false, Forced = null, ResumedAt = 0,
        };
}
