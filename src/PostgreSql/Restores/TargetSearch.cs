using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// Finds the last WAL record that a restore should replay, given the records in order. For a target time, the replay
/// stops just after the last commit up to that time. PostgreSQL's own search is not used, because it stops only just
/// before the next commit. By then it has already replayed any DROP DATABASE that belongs to that next commit, and if
/// there is no next commit, it fails.
/// </summary>
/// <remarks>
/// The kinds of <c>goal.Target</c>, and where the replay stops for each:
/// <list type="bullet">
/// <item>Null: the target is the time <c>goal.Time</c>, as described above.</item>
/// <item>An LSN or a transaction: at the record that reaches the LSN, or that ends the transaction.</item>
/// <item>A restore point: at the last one of that name, so the search goes on after a match.</item>
/// <item><c>SetAside</c>, which returns to the data that the last restore replaced: at the end of the WAL.</item>
/// </list>
/// </remarks>
/// <param name="goal">The restore that the operator has asked for.</param>
/// <param name="origin">
/// Where the replay of the backup starts and, if that is known, where the data becomes consistent. A replay cannot stop
/// before that point.
/// </param>
/// <param name="endLsn">
/// The LSN at which the search ends, because a search from a newer backup has covered the rest.
/// </param>
/// <param name="version">The major version of PostgreSQL.</param>
internal sealed class TargetSearch(DatabaseGoal goal, ReplayOrigin origin, ulong endLsn, int version)
{
    /// <summary>The time of the last commit that was read, in microseconds since 1970; zero if there is none.</summary>
    private long _lastCommitTime;

    /// <summary>Whether the target restore point has been seen since the data became consistent.</summary>
    private bool _hasRestorePoint;

    /// <summary>Where the last record that was read begins, so that more WAL can be read later.</summary>
    public ulong? LastRecordLsn { get; private set; }

    /// <summary>The LSN from which to go on reading.</summary>
    public ulong ResumeLsn => LastRecordLsn ?? origin.Start.Lsn;

    /// <summary>The end of the WAL that was read.</summary>
    public WalPosition End { get; private set; } = origin.Start;

    /// <summary>
    /// The end of the record with which the data became consistent; null until the search has read that record.
    /// </summary>
    public ulong? ConsistentAt { get; private set; }

    /// <summary>
    /// The best end of the replay so far, and the time of the last commit before it. Null before the data is
    /// consistent.
    /// </summary>
    public (WalPosition End, long LastCommit)? BestStop { get; private set; }

    /// <summary>Whether later WAL cannot change the result.</summary>
    public bool IsFinished { get; private set; }

    /// <summary>What a replay of the records so far needs, such as tablespaces and disk space.</summary>
    public ReplayDemands Demands { get; } = new();

    /// <summary>Whether the last record that was added is the target, or lies after it.</summary>
    public bool HasReachedTarget { get; private set; }

    /// <summary>Whether <see cref="BestStop"/> is the target, provided that no WAL is missing.</summary>
    public bool HasTarget => BestStop is not null && goal.Target?.Kind switch
    {
        null or RestoreTargetKind.SetAside => true,
        RestoreTargetKind.RestorePoint => _hasRestorePoint,
        _ => HasReachedTarget,
    };

    /// <summary>
    /// Whether the target time is exactly that of the last available commit. By naming that time, the operator accepts
    /// the loss of anything later.
    /// </summary>
    public bool EndsAtNamedCommit => BestStop?.LastCommit == goal.Time;

    /// <summary>Processes the next record of the WAL.</summary>
    public void Add(WalRecord record)
    {
        // A record after the target, or in the part of the WAL that another search has covered, is not replayed.
        var isAfterTarget = IsAfterTarget(record);
        if (isAfterTarget || record.Start >= endLsn)
        {
            HasReachedTarget = isAfterTarget;
            IsFinished = true;
            return;
        }

        LastRecordLsn = record.Start;
        End = record.End;
        Demands.Add(record);
        if (record.IsCommit) _lastCommitTime = record.TransactionTime ?? 0;

        var wasConsistent = ConsistentAt is not null;
        // The data becomes consistent at the LSN that the origin states (the comparison is false if it states none), or
        // with the record that marks the end of this backup. Such a record names the LSN at which its backup began.
        var reachesStatedLsn = record.End.Lsn >= origin.ConsistentAt;
        var reachesConsistency = reachesStatedLsn || record.EndedBackupStart == origin.Start.Lsn;
        if (reachesConsistency) ConsistentAt ??= End.Lsn;
        if (ConsistentAt is not null)
        {
            // The point of consistency is the earliest possible stop.
            if (!wasConsistent || MayStopAt(record)) BestStop = (End, _lastCommitTime);
            if (IsTargetRestorePoint(record)) _hasRestorePoint = true;
        }

        var isTarget = IsTarget(record);
        HasReachedTarget = isTarget;
        IsFinished = isTarget;
    }

    /// <summary>Whether the record begins at or after the target LSN, or has a time after the goal's time.</summary>
    private bool IsAfterTarget(WalRecord record) => goal.Target is { Kind: RestoreTargetKind.Lsn } target
        ? record.Start >= target.Number
        : record.TransactionTime > goal.Time;

    /// <summary>
    /// Whether the record reaches the target LSN or ends the target transaction. A transaction id may have an epoch in
    /// its upper half, which the WAL does not record.
    /// </summary>
    private bool IsTarget(WalRecord record) => goal.Target switch
    {
        { Kind: RestoreTargetKind.Lsn } target => record.End.Lsn >= target.Number,
        { Kind: RestoreTargetKind.Transaction } target =>
            record.GetEndedTransactionId(version) == unchecked((uint)target.Number),
        _ => false,
    };

    private bool IsTargetRestorePoint(WalRecord record) =>
        goal.Target is { Kind: RestoreTargetKind.RestorePoint } target && record.RestorePointName == target.Name;

    /// <summary>
    /// Whether the replay may end after this record. A restore to a time ends only after a record that has a time, such
    /// as a commit, unless it replays all WAL.
    /// </summary>
    private bool MayStopAt(WalRecord record) => goal.Target?.Kind switch
    {
        null => goal.TakesAllWal || record.TransactionTime is not null,
        RestoreTargetKind.RestorePoint => IsTargetRestorePoint(record),
        _ => true,
    };
}
