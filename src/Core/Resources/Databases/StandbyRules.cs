using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Decides the steps of a copy that is not being promoted (paper 4.4.4). It follows only the elected primary. During an
/// election it freezes: it stops receiving WAL, so that the position that it reports is final.
/// </summary>
/// <remarks>
/// <c>input.Local</c> is this node's copy, and <c>record</c> is what the cluster has committed about the database.
/// A copy is "foreign" if it holds another database than the cluster's, by PostgreSQL's system identifier. An operator
/// may force a node (<c>Forced</c>), which may then win an election even if writes are lost. The step <c>Detach</c>
/// cancels any job, and disconnects the copy from its upstream: the server that sends it the write-ahead log (WAL).
/// </remarks>
internal static class StandbyRules
{
    /// <summary>Returns the next step that starts, repairs or freezes the standby, or makes it follow.</summary>
    public static CopyStep Decide(CopyInput input, DatabaseState state)
    {
        var local = input.Local;
        var record = state.Record;

        // A foreign copy must not run, unless it is forced. It is rebuilt only if a restore or an upgrade has
        // superseded it.
        if (record.IsForeign(local) && record.Forced != input.Self)
        {
            if (local.Server != ServerState.Down) return new CopyStep.Stop();
            if (IsSuperseded(record, local) && state.ServingPrimary is { } servingPrimary)
                return NextRepairStep(input, record, servingPrimary.Node);
            return new CopyStep.Wait();
        }

        // A cleanly stopped primary stays down, because the manager may promote it again, and it could not resume after
        // a start as a standby. During another copy's election it must start, so that it can send its WAL.
        if (!record.IsElecting && MayResume(record, input)) return new CopyStep.Wait();

        // Freeze if there is no elected primary that this copy could follow: an election is open, none was ever won,
        // this node was the last primary, or this copy is foreign and was forced.
        if (record is not { IsElecting: false, Primary.Node: var primary } || primary == input.Self
            || record.IsForeign(local))
            return NextFreezeStep(local) ?? new CopyStep.Wait();

        // Otherwise follow the primary. First leave any other upstream, and let a running job, such as a rewind, end.
        if (local.Upstream is { } upstream && upstream != primary) return new CopyStep.Detach();
        if (local.Job != CopyJob.None) return new CopyStep.Wait();

        var needsRepair = local.Data != CopyData.Whole || local.CannotFollow(primary);
        if (!needsRepair && local.Server == ServerState.Down) return new CopyStep.Start();

        // Repairing and streaming must wait until the primary serves.
        if (state.ServingPrimary is null) return new CopyStep.Wait();
        if (needsRepair) return NextRepairStep(input, record, primary);
        return UpstreamRules.ChooseFollowStep(input, state, primary) ?? new CopyStep.Wait();
    }

    /// <summary>
    /// Whether a cleanly stopped primary may resume: start as the primary again, and continue its own timeline.
    /// </summary>
    public static bool MayResume(DatabaseRecord record, CopyInput input)
    {
        if (input.Local is not { CanResume: true, Server: ServerState.Down, Position: var localEnd }) return false;

        // A primary never resumes twice at the same position. The second time, its data might be a restored snapshot,
        // and it would then write different WAL at positions that it has already used.
        var isPastLastResumption = localEnd.Lsn > record.ResumedAt;
        var hasNoSuccessor =
            (record.Primary is null || record.Primary == input.Name) && localEnd.Timeline >= record.Timeline;
        return isPastLastResumption && hasNoSuccessor;
    }

    /// <summary>
    /// Whether a copy is frozen: it acknowledges nothing to any primary, and either it has no consistent data, or its
    /// WAL cannot grow any more (<c>IsFinal</c>), so that its reported position is the end of that WAL.
    /// </summary>
    public static bool IsFrozen(LocalCopy local) => local is { Upstream: null, Job: CopyJob.None }
        && (local.Data != CopyData.Whole || local.IsFinal);

    /// <summary>
    /// Returns the next step towards a frozen copy whose server has replayed all its WAL, and so could be promoted.
    /// Returns null once that is reached.
    /// </summary>
    public static CopyStep? NextFreezeStep(LocalCopy local)
    {
        if (local.Upstream is not null || local.Job != CopyJob.None) return new CopyStep.Detach();
        // A copy without consistent data cannot be started, and is frozen already.
        if (local.Data != CopyData.Whole) return null;
        if (local.Server == ServerState.Down) return new CopyStep.Start();
        return local is { IsFinal: true, IsReplaying: false } ? null : new CopyStep.Wait(IsUrgent: true);
    }

    /// <summary>
    /// Whether a foreign copy may be rebuilt, because the operator's restore or upgrade has replaced its database.
    /// </summary>
    private static bool IsSuperseded(DatabaseRecord record, LocalCopy local)
    {
        var wasReplacedByLastRestore = record.Restored?.FormerSystem == local.System;
        if (wasReplacedByLastRestore) return true;

        // In the stage Following, a procedure has committed its new data, and waits for the standbys to copy it.
        return record.Procedure is { Stage: DatabaseStage.Following } procedure && procedure.AppliesTo(local)
            && procedure.Goal.Task is DatabaseTask.Restore or DatabaseTask.Upgrade;
    }

    /// <summary>Returns the step that rewinds or recopies a standby that cannot follow.</summary>
    private static CopyStep NextRepairStep(CopyInput input, DatabaseRecord record, NodeId primary)
    {
        // The holders are the standbys that together have every acknowledged write. A repair discards data, so a holder
        // waits until the primary has committed a record that no longer lists it. The primary may just have died, and
        // the holder may then have the only copy of an acknowledged write.
        if (record.Holders.Contains(input.Name)) return new CopyStep.Wait();
        if (!input.Members.Contains(primary)) return new CopyStep.Wait();

        var canRewind = input.Local is { Data: CopyData.Whole, Obstacle: FollowObstacle.Diverged }
            && !record.IsForeign(input.Local);
        if (!canRewind) return new CopyStep.Copy(primary, MayUseBackup(input, record));

        // A rewind waits for the replay to end, because it undoes only WAL that was replayed.
        return input.Local.IsReplaying ? new CopyStep.Wait() : new CopyStep.Rewind(primary);
    }

    /// <summary>
    /// Whether the copy may be rebuilt from a backup. Not during an upgrade, when all backups are of the previous
    /// version.
    /// </summary>
    private static bool MayUseBackup(CopyInput input, DatabaseRecord record) => input.Settings.HasBackups
        && !input.Details.HasTriedBackup && record.Procedure is not { IsOpen: true, Goal.Task: DatabaseTask.Upgrade };
}
