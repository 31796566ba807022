using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>The kind of point at which a restore stops, if that is not a time.</summary>
internal enum RestoreTargetKind
{
    /// <summary>The restore keeps the WAL records that begin before a position.</summary>
    Lsn,

    /// <summary>The restore ends with the commit or the abort of a transaction.</summary>
    Transaction,

    /// <summary>The restore ends at the last restore point with a name.</summary>
    RestorePoint,

    /// <summary>The restore returns to the data that the last restore has set aside.</summary>
    SetAside,
}

/// <summary>A target of a restore other than a time (paper 4.4.5).</summary>
/// <param name="Number">The LSN, or the id of the transaction.</param>
/// <param name="Name">The name of the restore point.</param>
[Wire, Since(FeatureLevel.VerifiedRestores)]
internal sealed partial record RestoreTarget(
    RestoreTargetKind Kind, ulong Number = 0, [Max(RestoreTarget.MaxNameBytes)] string Name = "")
{
    /// <summary>PostgreSQL's limit.</summary>
    public const int MaxNameBytes = 63;

    public static RestoreTarget SetAside { get; } = new(RestoreTargetKind.SetAside);
}

/// <summary>
/// Whether the command that requested a restore may have missed its outcome. This decides whether a repeated command
/// follows that restore or starts another.
/// </summary>
internal enum CommandWatch
{
    /// <summary>A command has reported the outcome, so the same command now orders another restore.</summary>
    None,

    /// <summary>The command had <c>--no-wait</c>.</summary>
    Detached,

    /// <summary>The command waits for the outcome, or was interrupted.</summary>
    Waiting,
}

/// <summary>Where the replay of a restore has ended.</summary>
/// <param name="End">The end of the last record that was replayed.</param>
/// <param name="Timeline">The last timeline of the history that the restore followed.</param>
/// <param name="LastCommit">Microseconds since 1970; zero if nothing was committed after the backup.</param>
/// <param name="EndOfWal">
/// Where the WAL ran out, if the restore stopped for that reason. Absent if it found its target in the WAL.
/// </param>
[Wire, Since(FeatureLevel.VerifiedRestores)]
internal sealed partial record RestoreResult(
    WalPosition End, int Timeline, long LastCommit = 0, WalPosition? EndOfWal = null);

/// <summary>
/// The last restore that has replaced the data. Later procedures leave it in the record, so that a repeated command can
/// follow it, and another command can undo it.
/// </summary>
/// <param name="Procedure">The restore's state at the moment when its data was committed.</param>
/// <param name="FormerSystem">The system identifier of the data that it has replaced.</param>
/// <param name="Aside">The folder on the procedure's node that has the replaced data.</param>
[Wire, Since(FeatureLevel.VerifiedRestores)]
internal sealed partial record FinishedRestore(
    DatabaseProcedure Procedure, [Fixed64] ulong FormerSystem, [Max(FinishedRestore.MaxAside)] string Aside,
    RestoreResult? Result)
{
    /// <summary>The maximum length of the folder's path, in bytes.</summary>
    public const int MaxAside = 4200;
}

/// <summary>The timelines that restores have abandoned, oldest first.</summary>
[Wire, Since(FeatureLevel.DatabaseProcedures)]
internal sealed partial record LeftTimelines([Max(LeftTimelines.Capacity)] IReadOnlyList<LeftTimeline> All)
{
    public const int Capacity = 16;
}

/// <summary>A timeline that was the database's until a restore.</summary>
/// <param name="Until">When the restored data took its place, in microseconds since 1970.</param>
/// <param name="End">The LSN up to which a copy had it; zero if unknown.</param>
[Wire]
internal readonly partial record struct LeftTimeline(
    int Timeline, long Until, [Since(FeatureLevel.VerifiedRestores)] ulong End = 0);
