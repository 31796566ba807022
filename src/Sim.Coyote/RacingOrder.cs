namespace Ocf.Sim.Coyote;

/// <summary>
/// Lets Coyote, a tool that explores the schedules of concurrent code, choose the order in which the simulator delivers
/// racing inputs.
/// </summary>
/// <remarks>
/// A lane is one source of a node's inputs, such as a network link. Inputs race if they are due for the same node in
/// the same time slot, and come from different lanes. Coyote does not order two kinds of inputs:
/// <list type="bullet">
/// <item>Inputs for different nodes, because their order makes no difference (see <see cref="Reordering"/>).</item>
/// <item>
/// Races of only routine inputs, which are timers and heartbeats. An idle cluster has thousands of these. Coyote's
/// scheduler changes priorities only a few times in a run, and would waste those changes on them.
/// </item>
/// </list>
/// </remarks>
/// <param name="window">The period in which inputs race. Outside it they are delivered in the usual order.</param>
internal sealed class RacingOrder(Operations operations, RaceWindow window) : IDeliveryOrder
{
    // The ids of the current race's remaining inputs, in the order that Coyote has chosen.
    private Queue<long> _scheduled = new();

    /// <summary>Returns the index in <paramref name="due"/> of the input to deliver next.</summary>
    public int Next(IReadOnlyList<DueInput> due, long now, bool shared)
    {
        var mayStartRace = _scheduled.Count == 0 && window.HasBegun(now) && !window.IsOver(now);
        if (mayStartRace && IsRace(due))
        {
            window.OnRace(now);
            _scheduled = operations.ScheduleInputs([.. due.TakeWhile(input => input.Node == due[0].Node)]);
        }

        // Deliver the next input of the race. Skip one that is no longer due, because a fault may have removed it.
        while (_scheduled.TryDequeue(out var id))
            for (var i = 0; i < due.Count; i++)
                if (due[i].Id == id)
                    return i;

        // No race is in progress, so keep the default order.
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
