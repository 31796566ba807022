using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// Finds the last WAL record that a restore should replay, given the records in order. PostgreSQL's own search for a
/// target time stops just before the first later commit. By then it has already replayed a DROP DATABASE that belongs
/// to that commit, and if there is no later commit it fails. This search instead stops just after the last commit
/// before the target.
/// </summary>
/// <param name="endLsn">
/// The LSN at which the search ends, because a search from a newer backup has covered the rest.
/// </param>
/// <param name="version">The major version of PostgreSQL.</param>
internal sealed class TargetSearch(DatabaseGoal goal, ReplayOrigin origin, ulong endLsn, int version)
{
    private long _lastCommit;
    private bool _hasRestorePoint;

    /// <summary>Where the last record that was read begins, so that more WAL can be read later.</summary>
    public ulong? LastRecordLsn { get; private set; }

    public ulong ResumeLsn => LastRecordLsn ?? origin.Start.Lsn;

    /// <summary>The end of the WAL that was read.</summary>
    public WalPosition End { get; private set; } = origin.Start;

    /// <summary>The LSN at which the data becomes consistent; null until the search has reached it.</summary>
    public ulong? ConsistentAt { get; private set; }

    /// <summary>
    /// The best end of the replay so far, with the last commit before it. Null before the data is consistent.
    /// </summary>
    public (WalPosition End, long LastCommit)? BestStop { get; private set; }

    /// <summary>Whether later WAL cannot change the result.</summary>
    public bool IsFinished { get; private set; }

    public ReplayDemands Demands { get; } = new();

    public bool HasPassedTarget { get; private set; }

    /// <summary>Whether <see cref="BestStop"/> is the target, provided that no WAL is missing.</summary>
    public bool HasTarget => BestStop is not null && goal.Target?.Kind switch
    {
        null or RestoreTargetKind.SetAside => true,
        RestoreTargetKind.RestorePoint => _hasRestorePoint,
        _ => HasPassedTarget,
    };

    /// <summary>
    /// Whether the target time is exactly that of the last available commit. By naming that time, the operator accepts
    /// the loss of anything later.
    /// </summary>
    public bool EndsAtNamedCommit => BestStop?.LastCommit == goal.Time;

    /// <summary>Processes the next record of the WAL.</summary>
    public void Add(WalRecord record)
    {
        HasPassedTarget = IsAfterTarget(record);
        IsFinished = HasPassedTarget || record.Start >= endLsn;
        if (IsFinished) return;
        LastRecordLsn = record.Start;
        End = record.End;
        Demands.Add(record);
        if (record.IsCommit) _lastCommit = record.TransactionTime ?? 0;

        var wasConsistent = ConsistentAt is not null;
        var reachesConsistency = record.End.Lsn >= origin.ConsistentAt || record.EndedBackupStart == origin.Start.Lsn;
        if (reachesConsistency) ConsistentAt ??= End.Lsn;
        if (ConsistentAt is not null)
        {
            // The point of consistency is the earliest possible stop.
            if (!wasConsistent || MayStopAt(record)) BestStop = (End, _lastCommit);
            if (IsTargetRestorePoint(record)) _hasRestorePoint = true;
        }

        IsFinished = IsTarget(record);
        HasPassedTarget = IsFinished;
    }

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

    /// <summary>Whether the replay may end after this record. A null target means that the goal is a time.</summary>
    private bool MayStopAt(WalRecord record) => goal.Target?.Kind switch
    {
        null => goal.TakesAllWal || record.TransactionTime is not null,
        RestoreTargetKind.RestorePoint => IsTargetRestorePoint(record),
        _ => true,
    };
}
