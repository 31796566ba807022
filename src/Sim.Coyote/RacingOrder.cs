namespace Ocf.Sim.Coyote;

/// <summary>
/// Has Coyote order the inputs that race: those of one node, in one slot, from several lanes. Inputs of different
/// nodes commute (<see cref="Reordering"/>), so they are not offered. Nor are timers and heartbeats among themselves:
/// an idle cluster has thousands, and a scheduler would spend its few changes of priority on them.
/// </summary>
/// <param name="window">Outside it inputs come in the usual order.</param>
internal sealed class RacingOrder(Operations operations, RaceWindow window) : IDeliveryOrder
{
    private Queue<long> _scheduled = new();

    public int Next(IReadOnlyList<DueInput> due, long now, bool shared)
    {
        if (_scheduled.Count == 0 && window.HasBegun(now) && !window.IsOver(now) && IsRace(due))
        {
            window.OnRace(now);
            _scheduled = operations.Race([.. due.TakeWhile(input => input.Node == due[0].Node)]);
        }

        // A fault between two inputs may have taken the second away.
        while (_scheduled.TryDequeue(out var id))
            for (var i = 0; i < due.Count; i++)
                if (due[i].Id == id)
                    return i;
        return 0;
    }

    private static bool IsRace(IReadOnlyList<DueInput> due)
    {
        var (hasRival, isRoutine) = (false, true);
        for (var i = 0; i < due.Count && due[i].Node == due[0].Node; i++)
            (hasRival, isRoutine) = (hasRival || due[i].Lane != due[0].Lane, isRoutine && due[i].IsRoutine);
        return hasRival && !isRoutine;
    }
}
