namespace Ocf.Sim.Coyote;

/// <summary>A delivery order that lets Coyote choose the next input whenever several are due.</summary>
/// <param name="choose">Given n, returns a number from 0 to n - 1. See <see cref="CoyoteEngine"/>.</param>
public sealed class CoyoteOrder(Func<int, int> choose) : IDeliveryOrder
{
    public int Next(IReadOnlyList<DueInput> due, long now, bool shared) => due.Count == 1 ? 0 : choose(due.Count);
}
