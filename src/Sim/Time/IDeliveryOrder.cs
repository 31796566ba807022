using System.Runtime.CompilerServices;

// Ocf.Sim.Coyote needs to distinguish routine inputs from others.
[assembly: InternalsVisibleTo("Ocf.Sim.Coyote")]

namespace Ocf.Sim;

/// <summary>
/// Chooses which input (such as a message or a timer) the simulator delivers next, when several are due at the same
/// virtual time. A search over delivery orders implements it; see <see cref="Reordering"/>. Each run has one instance.
/// </summary>
public interface IDeliveryOrder
{
    /// <summary>Chooses the next input. Called before every input, even if only one is due.</summary>
    /// <param name="due">
    /// The inputs that are due, sorted by their source (<see cref="DueInput.Lane"/>), and within a source by arrival.
    /// The list is valid only during the call.
    /// </param>
    /// <param name="now">Virtual time in ticks.</param>
    /// <param name="shared">
    /// Whether anything since the last call has touched state that is not private to a single node.
    /// </param>
    /// <returns>An index in <paramref name="due"/>.</returns>
    int Next(IReadOnlyList<DueInput> due, long now, bool shared);
}

/// <summary>An input for a node that is due now, and so may be delivered next.</summary>
/// <param name="Id">The input's number in the run, which does not change while it waits.</param>
/// <param name="Lane">The input's source: one number for each link, and for each kind of a node's local inputs.</param>
public readonly record struct DueInput(long Id, int Node, int Lane)
{
    /// <summary>Whether the input is a timer or a heartbeat. These occur constantly, even in an idle cluster.</summary>
    internal bool IsRoutine { get; init; }
}
