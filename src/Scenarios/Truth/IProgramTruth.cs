using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// The facts known to a test environment that runs the clients of workloads. Of all events, the lab sees only the
/// clients' requests and responses.
/// </summary>
public interface IProgramTruth : ITruth
{
    /// <summary>
    /// The observed events (<see cref="TestbedSlice.Observes"/>) that were raised since the checkers last ran.
    /// </summary>
    IReadOnlyList<RaisedEvent> NewlyRaised { get; }

    /// <summary>The clients that hold each exclusive entry of the replicated state, by its key.</summary>
    IReadOnlyDictionary<string, List<EntryHolder>> Holders { get; }

    /// <summary>Returns whether the node must answer its clients, because nothing exempts it.</summary>
    bool OwesAnswers(NodeId node);

    /// <summary>
    /// Returns whether the node is frozen, so that it may tell its clients too late that they have lost what they hold.
    /// See <see cref="HolderExemptions.IsFrozenNode"/>.
    /// </summary>
    bool MayRevokeLate(NodeId node) => false;
}

/// <summary>An event, and the node that raised it.</summary>
public readonly record struct RaisedEvent(NodeId Node, Event Raised);

/// <summary>A client that holds an exclusive entry.</summary>
/// <param name="Token">The fencing token, which distinguishes this holder from earlier and later ones.</param>
public readonly record struct EntryHolder(NodeId Node, ulong Token);
