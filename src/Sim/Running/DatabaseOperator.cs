using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates one <c>ocf database</c> command. Like the command line, it changes the version once an upgrade is checked,
/// and undoes an upgrade that has failed. MODEL: if the operator's node is lost, the command is repeated at another
/// node, for two minutes.
/// </summary>
internal sealed class DatabaseOperator(
    World world, Script script, IClusterEditor editor, int resource, SimReplication copies)
{
    private const int MaxRequests = 240;

    private static readonly long Pause = TimeSpan.TicksPerSecond / 2;

    private readonly string _id = world.Configuration.Resources[resource].Id;
    private int _requests;

    /// <param name="goal">Null to cancel.</param>
    public void Order(DatabaseGoal? goal)
    {
        var date = world.Simulation.Now / TimeSpan.TicksPerMicrosecond;
        if (goal is { Task: DatabaseTask.Restore, Time: 0 })
        {
            copies.Writes.Remember(date);
            goal = goal with { Time = date };
        }

        if (goal?.Task == DatabaseTask.Upgrade) goal = goal with { Place = new(SimReplication.FirstVersion + 1) };
        copies.Writes.MayGoBack |= goal?.Task == DatabaseTask.Undo;
        world.Operators.AnyGiven = true;
        Send(new DatabaseOrder(copies.NextId(), _id, goal, Date: date));
    }

    private void Send(DatabaseOrder order) => Ask(new OrderDatabase(order), answer =>
    {
        if (answer is Previewed { Objection: not "" and var why })
            world.Report(node: null, CommandStory.NoEffect($"database {order.Goal?.Word ?? "cancel"} {_id}", why));
        else if (answer is Previewed { Outcome: OperatorOutcome.Done }
            or StateChanged { Result.Outcome: StateOutcome.Done })
            Follow(order.Goal?.Task, hasMoved: false);
        else script.After(Pause, () => Send(order));
    });

    /// <summary>
    /// Polls the database's record until the procedure needs no more help. Meanwhile it sets the version parameter when
    /// that is due, and orders an undo after a failure. A null task means a cancellation.
    /// </summary>
    private void Follow(DatabaseTask? task, bool hasMoved)
    {
        if (task is DatabaseTask.Restart or DatabaseTask.Restore) return;
        var read = new ReadState(DatabaseKeys.Record(_id), IsPrefix: false, IsNewest: true, IsWatch: false, After: 0);
        Ask(read, answer =>
        {
            if (answer is StateTold response)
            {
                var last = DatabaseKeys.Parse<DatabaseRecord>(
                    response.Entries.Select(each => each.Value).FirstOrDefault());
                if (task is null && last is { Former.Successor: { } upgraded, Procedure: not { IsOpen: true } })
                    editor.Add($"resource update {_id} {upgraded.Parameters[0]}");
                if (last?.Procedure is not { } open || open.Goal.Task != task) return;
                // The editor returns null if it accepts the edit.
                if (!hasMoved && open.Goal.DueIn(open.Stage) is { } place)
                    hasMoved = editor.Add($"resource update {_id} {place.Parameters[0]}") is null;
                if (open.Stage >= DatabaseStage.Following) return;
                if (open.Failure != "")
                {
                    Order(new(DatabaseTask.Undo));
                    return;
                }
            }

            script.After(Pause, () => Follow(task, hasMoved));
        });
    }

    private void Ask(ClientRequest request, Action<ClientAnswer?> then)
    {
        _requests++;
        if (_requests > MaxRequests) return;
        SimNode[] ready =
        [
            .. world.Nodes.Where(node => node is { IsHealthy: true, Stack.Context.IsRemote: false }
                && world.Truth.Beliefs.IsQuorate(node.Id)),
        ];
        world.Truth.DryRuns.OnDisturbed();
        // Defer the callback, because the answer arrives during a step of the node.
        if (ready is []) script.After(delay: 0, () => then(null));
        else new SimCall(
            ready[_requests % ready.Length], answer => script.After(delay: 0, () => then(answer))).Ask(request);
    }
}
