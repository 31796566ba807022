namespace Ocf.Sim;

/// <summary>
/// The option that lets a simulated run choose the order in which nodes receive their inputs, in order to find races.
/// </summary>
/// <remarks>
/// Time is divided into slots. A packet, timer, durable write or reply reaches its node at the end of the slot in which
/// it was due. With slots of 5 ms, packets that are due at 1 ms and 4 ms both arrive at 5 ms, in either order. Only
/// packets overtake each other: a node's timers, writes and replies stay in order. So a real system could produce each
/// such order, if its packets and timers were up to one slot late. Events that belong to no node, such as faults,
/// happen at their exact time.
/// <para>
/// All inputs of a slot happen at the same instant, so swapping two inputs of different nodes changes nothing, not even
/// a clock reading. A search therefore needs to try only one of those two orders (partial-order reduction).
/// </para>
/// </remarks>
/// <param name="Slot">The length of a slot.</param>
/// <param name="Order">Creates the delivery order for the run; null to use the run's own choices.</param>
public sealed record Reordering(TimeSpan Slot, Func<IDeliveryOrder>? Order = null)
{
    public static TimeSpan DefaultSlot { get; } = TimeSpan.FromMilliseconds(5);

    /// <summary>Null unless a search bounds its races by time.</summary>
    internal RaceWindow? Window { get; init; }
}
