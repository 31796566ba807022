using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates a database copy's work for a procedure: its checks, and the job that builds new data for a restore or an
/// upgrade. MODEL: one check in twenty fails, and one job in six. A job's output and the data that it set aside survive
/// a loss of power. A restore replays whatever WAL is available. Noticing that this is too little is left to the
/// production code under test.
/// </summary>
/// <remarks>
/// A procedure first checks (<see cref="BeginCheck"/>). Then one node sets its data aside and runs the job
/// (<see cref="BeginJob"/>). Finally it either adopts the new data (<see cref="AdoptNewData"/>), or gets the old data
/// back (<see cref="RestoreSetAsideData"/>).
/// <para>A "procedure" is a restore or an upgrade that an operator has requested. WAL is the write-ahead log.</para>
/// <para>A database's content is modelled by its log, so a <see cref="SimWal"/> stands for a whole database.</para>
/// </remarks>
internal sealed class SimProcedureWorker(SimReplication replication, RandomSource random)
{
    // One check in CheckFailureOdds fails, and one job in JobFailureOdds.
    private const int CheckFailureOdds = 20, JobFailureOdds = 6;

    // The database that the job has set aside, and the report that described it.
    private (SimWal? Wal, LocalCopy Shown) _setAsideDatabase;

    // The database that the job builds, and the database from which it is built; null if the job cannot succeed.
    private (SimWal Wal, SimWal Source)? _plannedResult;

    // The next three fields hold the WAL files that a restore can replay besides the archive.
    // The files that the check fetched from other copies.
    private SimWalRange[] _fetchedWalFiles = [];

    // The files of the database that was set aside.
    private SimWalRange[] _setAsideWalFiles = [];

    // The files of the database that the last adoption replaced.
    private SimWalRange[] _replacedWalFiles = [];

    // The database that the last adoption replaced. A restore that undoes that adoption aims for this state.
    private SimWal? _replacedDatabase;

    // What the last job was asked to do.
    private DatabaseGoal? _goal;

    // When the running check or job ends.
    private long _endsAtMs;

    /// <summary>The running job; <c>None</c> during a check, and when nothing runs.</summary>
    public CopyJob Job { get; private set; }

    /// <summary>The new data, whose id is zero until it is complete. Null unless data has been set aside.</summary>
    public Replacement? Replacement { get; private set; }

    /// <summary>The state of the last check or job; null if there is none.</summary>
    public ProcedureWork? Work { get; private set; }

    /// <summary>The WAL that is on the disk besides that of the copy.</summary>
    public IEnumerable<SimWal?> SetAsideWals => Replacement is null ? [] : [_setAsideDatabase.Wal];

    /// <summary>Begins the check that precedes a procedure.</summary>
    /// <param name="fetched">The WAL of other copies.</param>
    public void BeginCheck(DatabaseProcedure procedure, SimWalRange[] fetched)
    {
        Work = new(procedure.Round, Failure: null);
        _endsAtMs = replication.NowMs + random.Between(50, 1500);
        _fetchedWalFiles = fetched;
    }

    /// <summary>
    /// Sets the present data aside and begins the job: an upgrade if the procedure has a <c>From</c> version, else a
    /// restore.
    /// </summary>
    /// <param name="currentData">The data that is in the data directory.</param>
    /// <param name="localWalFiles">The WAL that is on this node.</param>
    /// <param name="lastPrimaryWal">For an upgrade: the data of the last primary, if this node has it.</param>
    public void BeginJob(
        DatabaseRecord record, DatabaseProcedure procedure, (SimWal?, LocalCopy) currentData,
        SimWalRange[] localWalFiles,
        SimWal? lastPrimaryWal)
    {
        // A repeated job keeps the data that the first attempt set aside.
        if (Replacement is null)
        {
            _setAsideDatabase = currentData;
            _setAsideWalFiles = localWalFiles;
        }

        Replacement = new(procedure.Id);
        Work = new(procedure.Round, Failure: null);
        var isRestore = procedure.From is null;
        Job = isRestore ? CopyJob.Restore : CopyJob.Upgrade;
        _endsAtMs = replication.NowMs + random.Between(500, 6000);
        _goal = procedure.Goal;
        _plannedResult = isRestore ? PlanRestore(record, procedure.Goal) : PlanUpgrade(record, lastPrimaryWal);
    }

    /// <summary>
    /// Ends the check or the job once its time is up. A null <c>Failure</c> means that the work still runs, and an
    /// empty one that it has succeeded.
    /// </summary>
    public void CompleteIfDue()
    {
        if (Work is not { Failure: null } work || replication.NowMs < _endsAtMs) return;
        var isCheck = Job == CopyJob.None;
        var hasFailed = isCheck
            ? random.Below(CheckFailureOdds) == CheckFailureOdds - 1
            : _plannedResult is null || random.Below(JobFailureOdds) == JobFailureOdds - 1;
        if (!hasFailed && !isCheck) CompleteReplacement();
        Work = work with { Failure = hasFailed ? "a program has failed" : "" };
        Job = CopyJob.None;
    }

    /// <summary>Ends the job, if one runs.</summary>
    public void Cancel()
    {
        if (Job != CopyJob.None)
        {
            Job = CopyJob.None;
            Work = null;
        }
    }

    /// <summary>Discards the in-memory state when the keeper ends.</summary>
    public void ClearMemory()
    {
        Job = CopyJob.None;
        Work = null;
        _fetchedWalFiles = [];
    }

    /// <summary>Forgets the new and the set-aside data, because the copy's data is being erased.</summary>
    public void Erase() => Replacement = null;

    /// <summary>Makes the job's completed data the copy's data. Returns its WAL and its id.</summary>
    public (SimWal Wal, ulong Id) AdoptNewData(NodeId node)
    {
        if (Replacement is not { Id: not 0 and var id } || _plannedResult is not var (wal, source))
            throw new InvariantViolation("a copy takes new data that is not complete");
        Replacement = null;
        _replacedDatabase = _setAsideDatabase.Wal;
        _replacedWalFiles = _setAsideWalFiles;
        replication.Writes.OnReplaced(node, wal, source, isRestoreToLatest: _goal?.Time == DatabaseGoal.Latest);
        return (wal, id);
    }

    /// <summary>Abandons the new data, and returns the database that the job had set aside.</summary>
    public (SimWal? Wal, LocalCopy Shown) RestoreSetAsideData()
    {
        Replacement = null;
        return _setAsideDatabase;
    }

    /// <summary>Gives the new data its identity. For a restore, it also records how far the WAL was replayed.</summary>
    private void CompleteReplacement()
    {
        if (Replacement is not { } replacement || _plannedResult is not var (wal, source)) return;
        Replacement = replacement with
        {
            Id = replication.NextId(), System = wal.Timeline.System, Timeline = wal.Timeline.Number,
            Result = Job == CopyJob.Upgrade
                ? null
                : new(source.Position, source.Timeline.Number,
                    EndOfWal: _goal?.TakesAllWal == true ? source.Position : null),
        };
    }

    /// <summary>Returns the WAL of the restored data and of its source; null if the restore cannot succeed.</summary>
    private (SimWal Wal, SimWal Source)? PlanRestore(DatabaseRecord record, DatabaseGoal goal)
    {
        if (FindTarget(record, goal) is not { } target) return null;
        // Like PostgreSQL, the restored database continues on a new timeline that branches off at the target.
        var timeline = new SimTimeline(target.Timeline.System, record.Timeline + 1, target);
        return (new SimWal(timeline, target.End + 1), target);
    }

    /// <summary>Returns the WAL of the upgraded data and of its source; null if the upgrade cannot succeed.</summary>
    private (SimWal Wal, SimWal Source)? PlanUpgrade(DatabaseRecord record, SimWal? lastPrimaryWal)
    {
        // An upgrade needs the last primary's data on the current timeline. It creates a new database on timeline 1.
        if (lastPrimaryWal is not { } source || source.Timeline.Number != record.Timeline) return null;
        var timeline = new SimTimeline(replication.NextId(), number: 1, parent: null);
        return (new SimWal(timeline, source.End), source);
    }

    /// <summary>
    /// Returns the WAL that the restore ends up with. A restore of all WAL takes whatever it can reach. Any other
    /// restore must reach its target exactly, and otherwise gets null.
    /// </summary>
    private SimWal? FindTarget(DatabaseRecord record, DatabaseGoal goal)
    {
        SimWal? requestedWal;
        // An undo aims for the database that the last restore replaced, a restore of all WAL for the newest state of
        // the present database, and any other restore for a point in time.
        if (goal.UndoesRestore && record.Restored is { } lastRestore)
            requestedWal = replication.Archive
                .FindLatest(lastRestore.FormerSystem, lastRestore.Procedure.FormerEnd.Timeline, _replacedDatabase);
        else if (goal.TakesAllWal)
            requestedWal = replication.Archive.FindLatest(record.System, record.Timeline, _setAsideDatabase.Wal);
        else requestedWal = replication.Writes.FindRestoreTarget(goal.Time);
        if (requestedWal is not { } target) return null;
        var reached =
            replication.Archive.Replay(target, [.. _setAsideWalFiles, .. _replacedWalFiles, .. _fetchedWalFiles]);
        return goal.TakesAllWal || reached == target ? reached : null;
    }
}
