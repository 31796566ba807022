using Ocf.Groups;

namespace Ocf.Client;

/// <summary>
/// How a client uses a barrier. The clients that meet at a barrier are its parties, and all must pass the same
/// <see cref="Parties"/>, <see cref="Nodes"/> and <see cref="OnLoss"/>. If neither a number of parties nor nodes are
/// given, the barrier waits for all clients that have joined.
/// </summary>
public sealed record BarrierOptions
{
    /// <summary>How many clients pass together, from 1 to 256.</summary>
    public int? Parties { get; init; }

    /// <summary>The names of the nodes on each of which one client must enter.</summary>
    public IReadOnlyList<string> Nodes { get; init; } = [];

    /// <summary>What happens when a party dies or loses its node. By default the barrier breaks.</summary>
    public PartyLoss OnLoss { get; init; }

    /// <summary>How long this party waits each time it enters, at most a day, or null for no limit.</summary>
    public TimeSpan? Timeout { get; init; }

    /// <summary>
    /// What happens when the timeout expires. By default this party withdraws. Only administrators may choose fencing.
    /// </summary>
    public BarrierTimeout OnTimeout { get; init; }
}
