using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>The status of a replicated database under Ocf's own agent.</summary>
/// <param name="Replication">The value of the <c>replication</c> parameter.</param>
/// <param name="Copies">One for each node that runs the resource, or has reported data.</param>
/// <param name="IsBlocked">The primary acknowledges no commit, because no synchronous standby streams.</param>
/// <param name="CannotFlush">The primary acknowledges no commit, because it cannot write WAL to its disk.</param>
/// <param name="IsUnreachable">The primary listens on none of its node's addresses.</param>
/// <param name="IsFull">A disk of the primary is full, so writes fail.</param>
/// <param name="Procedure">The latest restart, restore, upgrade or undo; null if there has been none.</param>
/// <param name="PlaceToReturnTo">
/// Null unless an upgrade or its undo was cancelled, and its parameters were set all the same. It then holds the server
/// version and the paths at which the data is.
/// </param>
[Wire]
internal sealed partial record DatabaseSummary(
    [Max(WireBounds.Id)] string Id,
    [Max(16)] string Replication,
    [Max(NodeSet.Capacity)] IReadOnlyList<CopySummary> Copies,
    bool IsBlocked = false,
    [Since(FeatureLevel.CopyConditions)] bool CannotFlush = false,
    [Since(FeatureLevel.CopyConditions)] bool IsUnreachable = false,
    [Since(FeatureLevel.DatabaseProcedures)] ProcedureSummary? Procedure = null,
    [Since(FeatureLevel.FullDatabaseDisks)] bool IsFull = false,
    [Since(FeatureLevel.VerifiedRestores)] ServerPlace? PlaceToReturnTo = null);

/// <summary>The status of a database's latest procedure: a restart, a restore, an upgrade or its undoing.</summary>
/// <param name="Awaited">The names of the nodes for which the current stage waits.</param>
/// <param name="IsCheckOnly">True for a dry run, which ends after the checking stage.</param>
/// <param name="Failure">Why the procedure has failed; empty if it has not.</param>
/// <param name="Result">The result of a restore that has replaced the data.</param>
[Wire, Since(FeatureLevel.DatabaseProcedures)]
internal sealed partial record ProcedureSummary(
    [Fixed64] ulong Id, DatabaseGoal Goal, DatabaseStage Stage,
    [Max(NodeSet.Capacity, MemberTold.MaxName)] IReadOnlyList<string> Awaited, bool IsCheckOnly,
    [Max(DatabaseProcedure.MaxFailure)] string Failure,
    [Since(FeatureLevel.VerifiedRestores)] RestoreResult? Result = null)
{
    /// <summary>Whether the procedure is in progress. Done and Failed are the last two stages.</summary>
    public bool IsOpen => Stage < DatabaseStage.Done;

    /// <summary>
    /// Whether the status shows the procedure. A failed one stays until it is cancelled or replaced, because its client
    /// may be gone.
    /// </summary>
    public bool IsShown => !IsCheckOnly && Stage != DatabaseStage.Done;

    public string StageWord => Stage.ToString().ToLowerInvariant();

    /// <summary>The procedure's name for status output, such as "upgrade to version 18".</summary>
    public string Name => Goal.Task switch
    {
        DatabaseTask.Restart => "restart",
        DatabaseTask.Restore => $"restore to {Goal.FormatRestoreTarget()}",
        // Goal.Place holds the version and the paths with which the database will run after an upgrade or its undoing.
        DatabaseTask.Upgrade => $"upgrade to version {Goal.Place?.Version}",
        _ => $"return to version {Goal.Place?.Version}",
    };

    /// <summary>What the procedure is doing now, or why it failed, for status output.</summary>
    public string Activity => Failure != "" ? $"failed: {Failure}" : DescribeStage();

    private string DescribeStage() => Stage switch
    {
        DatabaseStage.Checking when Goal.Task == DatabaseTask.Restore =>
            $"checking the backup and its WAL on {AwaitedNodesText}",
        DatabaseStage.Checking => $"checking on {AwaitedNodesText}",
        DatabaseStage.Standbys when Awaited.Count > 0 => $"restarting the standbys, waiting for {AwaitedNodesText}",
        DatabaseStage.Standbys or DatabaseStage.Switching => "restarting the primary",
        DatabaseStage.Ready => $"checked, waiting for the copies to run with version={Goal.Place?.Version}",
        DatabaseStage.Stopping => "stopping the primary",
        DatabaseStage.Working => $"making the new data on {AwaitedNodesText}",
        DatabaseStage.Following => Awaited.Count > 0 ? $"waiting for {AwaitedNodesText} to stream" : "ending",
        _ => StageWord,
    };

    /// <summary>The names of the first three awaited nodes, followed by a count of the others.</summary>
    private string AwaitedNodesText =>
        string.Join(", ", Awaited.Take(3)) + (Awaited.Count > 3 ? $" and {Awaited.Count - 3} more" : "");
}

/// <summary>
/// The status of a database's copy on one node. For a copy that does not run, it has the last reported position.
/// </summary>
/// <param name="Timeline">Zero if the position is unknown.</param>
/// <param name="Position">The end of its WAL, in bytes.</param>
/// <param name="Lag">The bytes of the primary's WAL that it has yet to replay; absent unless it streams.</param>
/// <param name="Percent">The progress of a rewind or a new copy.</param>
/// <param name="Fault">What its agent has failed to do; may be empty.</param>
/// <param name="IsIncomplete">
/// A part of its data is inaccessible. This is a flag and not a <c>CopyPhase</c>, because earlier clients would not
/// know a new phase.
/// </param>
/// <param name="Job">
/// The long task that the copy's agent is running. A fetch, a restore and an upgrade show only here, because earlier
/// clients would not know a new <c>CopyPhase</c> for them.
/// </param>
/// <param name="Facts">
/// Details of a running server. In this summary, <c>Facts.Slots</c> lists the primary's logical slots that this copy
/// lacks. <c>Facts.Pending</c> lists the changed settings that wait for a restart.
/// </param>
[Wire]
internal sealed partial record CopySummary(
    [Max(MemberTold.MaxName)] string Node,
    CopyRole Role,
    CopyPhase Phase,
    long Timeline = 0,
    ulong Position = 0,
    ulong? Lag = null,
    int? Percent = null,
    [Max(LocalCopy.MaxFault)] string Fault = "",
    [Since(FeatureLevel.CopyConditions)] bool IsIncomplete = false,
    [Since(FeatureLevel.DatabaseProcedures)] CopyJob Job = CopyJob.None,
    [Since(FeatureLevel.DatabaseProcedures)] ServerFacts? Facts = null)
{
    /// <summary>The state word for status output. It also covers the states that have no <c>CopyPhase</c>.</summary>
    public string State => IsIncomplete ? "incomplete" : Job switch
    {
        CopyJob.Fetch => "fetching",
        CopyJob.Restore => "restoring",
        CopyJob.Upgrade => "upgrading",
        _ => Phase.ToString().ToLowerInvariant(),
    };

    /// <summary>Whether newly installed programs or changed settings are waiting for a restart of the server.</summary>
    public bool NeedsRestart => Facts is { HasNewPrograms: true } or { Pending.Count: > 0 };

    /// <summary>Warnings for the operator about a copy that otherwise works.</summary>
    public IEnumerable<string> Notes
    {
        get
        {
            if (Facts is not { } facts) yield break;
            if (NeedsRestart)
                yield return "restart pending for "
                    + string.Join(", ", facts.HasNewPrograms ? facts.Pending.Append("new programs") : facts.Pending);
            if (facts.Differing.Count > 0)
                yield return $"differs from the primary in {string.Join(", ", facts.Differing)}";
            if (facts.Slots.Count > 0)
                yield return $"a failover to it would lose {DatabaseCopyFormatter.FormatSlots(facts.Slots)}";
        }
    }

    /// <summary>The state with its progress, if that is known, such as "rewinding, 40 %".</summary>
    public string Activity => Percent is { } percent ? $"{State}, {percent} %" : State;
}

/// <summary>The role of a copy for the clients of its database.</summary>
internal enum CopyRole
{
    None,
    Primary,

    /// <summary>A commit waits for one of the standbys with this role.</summary>
    SyncStandby,
    Standby,
}

/// <summary>What a database copy is currently doing, as shown in the status.</summary>
internal enum CopyPhase
{
    /// <summary>The copy's node is not a member of the view.</summary>
    Offline,
    Stopped,
    Starting,

    /// <summary>It runs as the primary.</summary>
    Running,
    Streaming,

    /// <summary>It runs as a standby, but does not stream from the primary.</summary>
    Waiting,
    Rewinding,
    Copying,

    /// <summary>It has no usable data.</summary>
    Empty,

    /// <summary>It needs a rewind or a new copy before it can stream.</summary>
    Diverged,

    /// <summary>Its data has another system identifier, and so belongs to a different database.</summary>
    Foreign,
}

/// <summary>Formats the details of a database copy in the same way for all outputs.</summary>
internal static class DatabaseCopyFormatter
{
    public static string ToDisplayName(this CopyRole role) =>
        role == CopyRole.SyncStandby ? "sync-standby" : role.ToString().ToLowerInvariant();

    /// <summary>Formats the target of a restore in the syntax that the command accepts.</summary>
    public static string FormatRestoreTarget(this DatabaseGoal goal) => goal.Target switch
    {
        // A goal without a Target restores to a point in time.
        null => goal.Time == DatabaseGoal.Latest ? "latest" : FormatTimestamp(goal.Time),
        { Kind: RestoreTargetKind.Lsn } target => $"lsn:{FormatLsn(target.Number)}",
        { Kind: RestoreTargetKind.Transaction } target => $"xid:{target.Number}",
        { Kind: RestoreTargetKind.RestorePoint } target =>
            $"name:{string.Concat(target.Name.Where(each => !char.IsControl(each)))}",
        _ => "the data from before the last restore",
    };

    /// <summary>Formats a timestamp as PostgreSQL does.</summary>
    public static string FormatTimestamp(long microseconds)
    {
        var (seconds, fraction) = Math.DivRem(microseconds, 1_000_000);
        var date = new Scheduling.CivilTime(seconds);
        var time = $"{seconds / 3600 % 24:D2}:{seconds / 60 % 60:D2}:{seconds % 60:D2}";
        // PostgreSQL omits trailing zeros, and the decimal point too if the fraction is zero.
        var decimals = $".{fraction:D6}".TrimEnd('0').TrimEnd('.');
        return $"{date.Year:D4}-{date.Month:D2}-{date.MonthDay:D2} {time}{decimals}+00";
    }

    /// <summary>Formats a phrase that names up to eight logical replication slots.</summary>
    public static string FormatSlots(IReadOnlyList<string> names) =>
        $"the logical slot{(names.Count == 1 ? "" : "s")} {string.Join(", ", names.Take(8))}"
        + (names.Count > 8 ? " and more" : "");

    /// <summary>Formats a position as PostgreSQL writes a <c>pg_lsn</c>.</summary>
    public static string FormatLsn(ulong position) => $"{position >> 32:X}/{position & uint.MaxValue:X}";

    /// <summary>
    /// Formats a size in the units of <c>pg_size_pretty</c>, rounded down. A unit is used once the size reaches ten of
    /// that unit.
    /// </summary>
    public static string FormatSize(ulong bytes)
    {
        const ulong Kilobyte = 1024;
        const ulong Megabyte = 1024 * Kilobyte;
        const ulong Gigabyte = 1024 * Megabyte;
        return bytes switch
        {
            < 10 * Kilobyte => $"{bytes} bytes",
            < 10 * Megabyte => $"{bytes / Kilobyte} kB",
            < 10 * Gigabyte => $"{bytes / Megabyte} MB",
            _ => $"{bytes / Gigabyte} GB",
        };
    }
}
