using Ocf.Kernel;
using Ocf.Real;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// Does this node's part of a procedure (a restore or an upgrade): runs its checks in the background, plans the
/// replacement of the data, and keeps the outcome of the latest work.
/// </summary>
/// <remarks>
/// A procedure passes through the stages of <see cref="DatabaseStage"/> in order. A "round" is a number that identifies
/// one stage of one procedure, so that the outcome of some work is never mistaken for that of another stage.
/// <para>
/// A "place" is an installation of one major version of PostgreSQL, with its data directory. An upgrade, or the undoing
/// of one, moves the database from one place (<c>From</c>) to another (<c>Goal.Place</c>). A restore has neither.
/// </para>
/// </remarks>
internal sealed class ProcedureWorker(ServerPaths paths, ManagedServer server, NodeId self, Action wake) : IDisposable
{
    /// <summary>
    /// The timeout of an upgrade's check. The check of a restore takes time in proportion to the database's size, so
    /// only its individual steps have timeouts.
    /// </summary>
    private static readonly TimeSpan CheckTimeout = TimeSpan.FromMinutes(30);

    /// <summary>The latest check or job, and the round of the procedure for which it was started.</summary>
    private (ulong Round, Task Work)? _latestWork;

    /// <summary>Cancels the check; null unless a check has been started and not yet ended.</summary>
    private CancellationTokenSource? _checkCancellation;

    /// <summary>The text last written by <see cref="UpdatePermitFile"/>; null before the first write.</summary>
    private string? _permittedVersion;

    /// <summary>The latest background deletion of a restore's files. The next restore waits for it.</summary>
    private Task _cleanUp = Task.CompletedTask;

    /// <summary>
    /// The restore whose files may be on the disk, by its procedure id; null if there is none. An earlier keeper may
    /// have left files too, so the field starts with the unused id zero, which gets those files deleted.
    /// </summary>
    private (ulong Procedure, RestorePreparation? Files)? _restoreOnDisk = (0, null);

    /// <summary>
    /// The state of the latest check or job; null if there is none. Its <c>Failure</c> is null while the work runs,
    /// empty after a success, and otherwise the error.
    /// </summary>
    public ProcedureWork? Work
    {
        get
        {
            if (_latestWork is not { } last) return null;
            var failure = last.Work.IsCompleted ? DescribeFailure(last.Work.Exception?.InnerException) : null;
            return new ProcedureWork(last.Round, failure);
        }
    }

    /// <summary>Starts the background check of whether the procedure can succeed on this node.</summary>
    public void StartCheck(ProcedureFacts facts, bool isPrimary)
    {
        EndCheck();
        var procedure = facts.Procedure;
        var isRestore = procedure.Goal.Place is null;
        _checkCancellation = new CancellationTokenSource(isRestore ? Timeout.InfiniteTimeSpan : CheckTimeout);
        var jobSteps = new DataJobSteps(paths, server, _checkCancellation.Token);
        // The check of an upgrade runs pg_upgrade against the primary, which must let it log in to every database.
        server.AllowsUpgradeLogins = isPrimary && procedure.Goal.Task == DatabaseTask.Upgrade;
        if (server.AllowsUpgradeLogins) server.EnsureHbaRules();
        var restore = isRestore ? CreateRestoreJob(facts, jobSteps) : null;
        _latestWork = (procedure.Round, Background.Run(Check, wake));

        void Check()
        {
            var upgrade = new UpgradeJob(paths, server, jobSteps, facts.Record, procedure);
            // Only a restore has no target place.
            if (procedure.Goal.Place is not { } targetPlace) restore?.Check(isPrimary);
            else if (procedure.Goal.Task == DatabaseTask.Upgrade) upgrade.Check(targetPlace, isPrimary);
            else upgrade.CheckUndo(targetPlace, self);
        }
    }

    /// <summary>Returns the upgrade or restore job to run in the stage <see cref="DatabaseStage.Working"/>.</summary>
    public Action PlanReplacement(ProcedureFacts facts, DataJobSteps jobSteps)
    {
        // An upgrade or its undoing has a source place, and a restore has none.
        if (facts.Procedure.From is { } sourcePlace)
            return () => new UpgradeJob(paths, server, jobSteps, facts.Record, facts.Procedure)
                .Run(sourcePlace, facts.PrimaryEnd);
        return CreateRestoreJob(facts, jobSteps).Run;
    }

    /// <summary>Records the task whose outcome is reported for that round.</summary>
    /// <param name="task">
    /// Null if the task was cancelled, which is neither a success nor a failure of the procedure.
    /// </param>
    public void TrackWork(ulong round, Task? task) => _latestWork = task is null ? null : (round, task);

    /// <summary>
    /// Catches up with the procedure in the database's replicated record: cancels a check of an earlier round, deletes
    /// files that a restore no longer needs, and updates the permit file.
    /// </summary>
    public void SyncWithRecord(DatabaseRecord record)
    {
        var procedure = record.Procedure;
        var isCheckOutdated = _checkCancellation is not null && procedure?.Round != _latestWork?.Round;
        if (isCheckOutdated) EndCheck();

        // A restore needs its files until the stage Following, in which it only waits for the standbys to stream.
        var isRestoring =
            procedure is { Stage: < DatabaseStage.Following } && procedure.Id == _restoreOnDisk?.Procedure;
        var isWorkRunning = Work is { Failure: null };
        if (_restoreOnDisk is not null && !isRestoring && !isWorkRunning) DiscardRestore();
        UpdatePermitFile(record);
    }

    /// <summary>
    /// Writes the permit file, or deletes it if there is nothing to permit. The file names the one other major version
    /// to which the agent lets an operator change the resource's parameters.
    /// </summary>
    private void UpdatePermitFile(DatabaseRecord record)
    {
        var procedure = record.Procedure;
        // While an upgrade or its undoing is being prepared, permit the version that it leads to. Otherwise permit
        // Former.Successor, which is set once an operator has begun to undo the last upgrade, and is the version that
        // the upgrade had led to. If there is no such version, the text is empty.
        var permittedVersion = procedure is { Stage: DatabaseStage.Checking or DatabaseStage.Ready, IsCheckOnly: false }
            ? $"{procedure.Goal.Place?.Version}"
            : $"{record.Former?.Successor?.Version}";
        if (permittedVersion == _permittedVersion) return;
        if (permittedVersion == "") File.Delete(paths.PermitFile);
        else ServerFiles.WriteIfChanged(paths.PermitFile, permittedVersion);
        _permittedVersion = permittedVersion;
    }

    public void Dispose() => EndCheck();

    /// <summary>Cancels the check, if there is one, waits briefly for its end, and forgets its outcome.</summary>
    public void EndCheck()
    {
        if (_checkCancellation is null) return;
        _checkCancellation.Cancel();
        if (_latestWork is var (_, task)) Task.WaitAny([task], Postmaster.KillTimeout);
        _checkCancellation.Dispose();
        _checkCancellation = null;
        _latestWork = null;
        server.AllowsUpgradeLogins = false;
    }

    private RestoreJob CreateRestoreJob(ProcedureFacts facts, DataJobSteps jobSteps)
    {
        if (_restoreOnDisk?.Procedure != facts.Procedure.Id) DiscardRestore();
        var files = _restoreOnDisk?.Files ?? new RestorePreparation(paths, _cleanUp);
        _restoreOnDisk = (facts.Procedure.Id, files);
        return new RestoreJob(paths, server, jobSteps, facts, files);
    }

    /// <summary>
    /// Deletes the files of a restore in the background, because deleting a large backup takes longer than the keeper
    /// may block.
    /// </summary>
    private void DiscardRestore()
    {
        var previousCleanUp = _cleanUp;
        _restoreOnDisk = null;
        _cleanUp = Background.Run(() =>
        {
            Task.WaitAny(previousCleanUp);
            RestorePreparation.Discard(paths);
        });
    }

    /// <summary>Returns the failure as a message for the cluster; empty for success.</summary>
    private string DescribeFailure(Exception? fault)
    {
        if (fault is null) return "";
        var reason = fault is OperationCanceledException ? "the check does not end" : fault.Message;
        return MessageText.Fit($"on {server.Context.Self?.Name}, " + reason, DatabaseProcedure.MaxFailure);
    }
}
