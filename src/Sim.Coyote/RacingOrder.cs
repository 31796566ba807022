namespace Ocf.Sim.Coyote;

/// <summary>
/// Lets Coyote order the inputs that race, which are inputs for one node, in one time slot, from several lanes. Inputs
/// for different nodes commute (see <see cref="Reordering"/>), so Coyote does not order them. Nor does it order races
/// of only timers and heartbeats: an idle cluster has thousands, and a scheduler would waste its few priority changes
/// on them.
/// </summary>
/// <param name="window">The period in which inputs race. Outside it they are delivered in the usual order.</param>
internal sealed class RacingOrder(Operations operations, RaceWindow window) : IDeliveryOrder
{
    private Queue<long> _scheduled = new();

    public int Next(IReadOnlyList<DueInput> due, long now, bool shared)
    {
        var mayStartRace = _scheduled.Count == 0 && window.HasBegun(now) && !window.IsOver(now);
        if (mayStartRace && IsRace(due))
        {
            window.OnRace(now);
            _scheduled = operations.ScheduleInputs([.. due.TakeWhile(input => input.Node == due[0].Node)]);
        }

        // Skip inputs that are no longer due, because a fault between two inputs may have removed the second.
        while (_scheduled.TryDequeue(out var id))
            for (var i = 0; i < due.Count; i++)
                if (due[i].Id == id)
                    return i;
        return 0;
    }

    /// <summary>Whether the first node's inputs come from several lanes, and at least one is not routine.</summary>
    private static bool IsRace(IReadOnlyList<DueInput> due)
    {
        var hasSeveralLanes = false;
        var areAllRoutine = true;
        for (var i = 0; i < due.Count && due[i].Node == due[0].Node; i++)
        {
            hasSeveralLanes = hasSeveralLanes || due[i].Lane != due[0].Lane;
            areAllRoutine = areAllRoutine && due[i].IsRoutine;
        }
        return hasSeveralLanes && !areAllRoutine;
    }
}
