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

    /// <summary>Undoes the last restore, by returning to the old data that it moved to another folder.</summary>
    SetAside,
}

/// <summary>A target of a restore other than a time (paper 4.4.5).</summary>
/// <param name="Number">The LSN, or the id of the transaction.</param>
/// <param name="Name">The name of the restore point.</param>
[Wire, Since(FeatureLevel.VerifiedRestores)]
internal sealed partial record RestoreTarget(
    RestoreTargetKind Kind, ulong Number = 0, [Max(RestoreTarget.MaxNameBytes)] string Name = "")
{
    /// <summary>PostgreSQL's limit for the name of a restore point.</summary>
    public const int MaxNameBytes = 63;

    public static RestoreTarget SetAside { get; } = new(RestoreTargetKind.SetAside);
}

/// <summary>
/// Whether the operator has learnt the outcome of a restore. If not, repeating the restore command waits for that
/// restore and reports on it, instead of starting another.
/// </summary>
internal enum CommandWatch
{
    /// <summary>A command has reported the outcome, so the same command now orders another restore.</summary>
    None,

    /// <summary>The command had <c>--no-wait</c>, so it returned before the outcome was known.</summary>
    Detached,

    /// <summary>The command still waits for the outcome, or was interrupted while it waited.</summary>
    Waiting,
}

/// <summary>Where the replay of a restore has ended.</summary>
/// <param name="End">The end of the last WAL record that was replayed.</param>
/// <param name="Timeline">The last timeline of the history that the restore followed.</param>
/// <param name="LastCommit">
/// The time of the last replayed commit, in microseconds since 1970; zero if nothing was committed after the backup.
/// </param>
/// <param name="EndOfWal">
/// Where the WAL ran out, if the restore stopped for that reason. Absent if it found its target in the WAL.
/// </param>
[Wire, Since(FeatureLevel.VerifiedRestores)]
internal sealed partial record RestoreResult(
    WalPosition End, int Timeline, long LastCommit = 0, WalPosition? EndOfWal = null);

/// <summary>
/// The last restore that has replaced the data. It stays in the database's record during later restores and upgrades,
/// so that a repeated command can report on it, and another command can undo it.
/// </summary>
/// <param name="Procedure">The restore's state at the moment when its data was committed.</param>
/// <param name="FormerSystem">The system identifier of the data that it has replaced.</param>
/// <param name="Aside">The folder to which the replaced data was moved, on the node that ran the restore.</param>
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

/// <summary>A timeline that the database used until a restore abandoned it.</summary>
/// <param name="Until">When the restore replaced the data, in microseconds since 1970.</param>
/// <param name="End">The furthest LSN that any copy had reached on this timeline; zero if unknown.</param>
[Wire]
internal readonly partial record struct LeftTimeline(
    int Timeline, long Until, [Since(FeatureLevel.VerifiedRestores)] ulong End = 0);
