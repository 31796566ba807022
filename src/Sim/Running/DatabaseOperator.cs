using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates one <c>ocf database</c> command, which runs a procedure such as a restart, restore or major upgrade.
/// </summary>
/// <remarks>
/// Like the real command line, it does the following for an upgrade:
/// <list type="number">
/// <item>It sends the order until the cluster accepts or refuses it.</item>
/// <item>It polls the database's record in the replicated state, which shows the procedure's stage.</item>
/// <item>Once the upgrade has passed its check, it sets the resource's version parameter in the cluster file.</item>
/// <item>If the upgrade fails, it orders an undo, and supervises that in the same way.</item>
/// <item>If the upgrade is cancelled after the command has set the version, it sets the old version again.</item>
/// </list>
/// MODEL: if the operator's node is lost, the command is repeated at another node, for two minutes.
/// </remarks>
internal sealed class DatabaseOperator(
    World world, ActionScheduler scheduler, IClusterEditor editor, int resource, SimReplication replication)
{
    /// <summary>At one request per <see cref="PollInterval"/>, the operator gives up after two minutes.</summary>
    private const int MaxRequests = 240;

    private static readonly long PollInterval = TimeSpan.TicksPerSecond / 2;

    private readonly string _resourceId = world.Configuration.Resources[resource].Id;
    private int _requestCount;

    /// <summary>Orders a procedure with this goal, or cancels the running procedure if the goal is null.</summary>
    public void GiveCommand(DatabaseGoal? goal)
    {
        var nowMicroseconds = world.Simulation.Now / TimeSpan.TicksPerMicrosecond;
        // A restore without a target time (0) restores to now. The simulator notes which writes it must keep.
        if (goal is { Task: DatabaseTask.Restore, Time: 0 })
        {
            replication.Writes.RecordRestoreTarget(nowMicroseconds);
            goal = goal with { Time = nowMicroseconds };
        }

        // The goal's Place holds the version and paths with which the database will run. Upgrade by one version.
        if (goal?.Task == DatabaseTask.Upgrade) goal = goal with { Place = new(SimReplication.FirstVersion + 1) };
        replication.Writes.IsUpgradeUndoRequested |= goal?.Task == DatabaseTask.Undo;
        world.Operators.HasSentAny = true;
        SendOrder(new DatabaseOrder(replication.NextId(), _resourceId, goal, Date: nowMicroseconds));
    }

    /// <summary>Sends the order, and repeats it until the cluster either objects or accepts it.</summary>
    private void SendOrder(DatabaseOrder order) => SendRequest(new OrderDatabase(order), answer =>
    {
        // Previewed is the answer of the check that precedes the order. StateChanged says that the order was stored.
        var isAccepted = answer is Previewed { Outcome: OperatorOutcome.Done }
            or StateChanged { Result.Outcome: StateOutcome.Done };
        if (answer is Previewed { Objection: not "" and var objection })
            world.Report(node: null,
                CommandTimelineEntries.NoEffect($"database {order.Goal?.Word ?? "cancel"} {_resourceId}", objection));
        else if (isAccepted) SuperviseProcedure(order.Goal?.Task, isVersionSet: false);
        else scheduler.After(PollInterval, () => SendOrder(order));
    });

    /// <summary>
    /// Polls the database's record until the procedure needs nothing more from the operator. Meanwhile sets the version
    /// parameter when the procedure requires that, and orders an undo after a failure. A null <paramref name="task"/>
    /// means that the operator has cancelled the procedure. A restart or a restore needs no supervision.
    /// </summary>
    private void SuperviseProcedure(DatabaseTask? task, bool isVersionSet)
    {
        if (task is DatabaseTask.Restart or DatabaseTask.Restore) return;
        var read = new ReadState(
            DatabaseKeys.GetRecordKey(_resourceId), IsPrefix: false, IsNewest: true, IsWatch: false, After: 0);
        SendRequest(read, answer =>
        {
            if (answer is StateTold response)
            {
                var databaseRecord = DatabaseKeys.Parse<DatabaseRecord>(
                    response.Entries.Select(each => each.Value).FirstOrDefault());
                var isCancellation = task is null;
                if (isCancellation && FindPlaceAfterCancellation(databaseRecord) is { } place) SetVersion(place);

                // Stop polling if the record holds no procedure, or a different one than the operator ordered.
                if (databaseRecord?.Procedure is not { } procedure || procedure.Goal.Task != task) return;
                if (!isVersionSet && procedure.Goal.GetRequiredParameters(procedure.Stage) is { } requiredPlace)
                    isVersionSet = SetVersion(requiredPlace);

                // Another operator has cancelled the upgrade. Edits apply in order, so this one follows the first.
                if (isVersionSet && procedure is { Stage: DatabaseStage.Failed, From: { } original })
                    SetVersion(original);

                // From the stage Following on, the procedure cannot fail any more.
                if (procedure.Stage >= DatabaseStage.Following) return;
                if (procedure.Failure != "")
                {
                    GiveCommand(new(DatabaseTask.Undo));
                    return;
                }
            }

            scheduler.After(PollInterval, () => SuperviseProcedure(task, isVersionSet));
        });
    }

    /// <summary>Returns the place whose version a cancellation must set again, or null if there is none.</summary>
    private ServerPlace? FindPlaceAfterCancellation(DatabaseRecord? record)
    {
        // After a cancelled undo the database stays on the upgraded version, which the record keeps in Successor.
        if (record is { Former.Successor: { } upgraded, Procedure: not { IsOpen: true } }) return upgraded;

        // For a cancelled upgrade, the status says whether its version was set.
        var places =
            from node in world.Nodes
            where node.HasManager
            let situation = (node.Stack?.Of<IManager>() as IPlanningManager)?.Overview.CurrentSituation
            where situation is not null
            from @group in situation.Value.Configuration.Groups
            where @group.Has(_resourceId)
            select DatabaseCopies.Create(@group, situation.Value)?.PlaceToReturnTo;
        return places.FirstOrDefault(place => place is not null);
    }

    /// <summary>Edits the resource's version parameter, and returns whether the edit is valid.</summary>
    private bool SetVersion(ServerPlace place) =>
        editor.AddEdit($"resource update {_resourceId} {ServerPlace.VersionKey}={place.Version}") is null;

    /// <summary>
    /// Sends a request to the next healthy member with quorum. The callback gets null if there is none, and is never
    /// called once the operator has given up.
    /// </summary>
    private void SendRequest(ClientRequest request, Action<ClientAnswer?> onAnswer)
    {
        _requestCount++;
        if (_requestCount > MaxRequests) return;
        SimNode[] eligibleNodes =
        [
            .. world.Nodes.Where(node => node is { IsHealthy: true, Stack.Context.IsRemote: false }
                && world.Truth.Beliefs.IsQuorate(node.Id)),
        ];
        // The request may change the cluster, so cancel any pending comparison of a dry run with the real outcome.
        world.Truth.DryRuns.OnDisturbed();
        if (eligibleNodes is [])
        {
            scheduler.After(delay: 0, () => onAnswer(null));
            return;
        }

        var receiver = eligibleNodes[_requestCount % eligibleNodes.Length];
        // Defer the callback, because the answer arrives during a step of the node.
        var call = new SimCall(receiver, answer => scheduler.After(delay: 0, () => onAnswer(answer)));
        call.Send(request);
    }
}
