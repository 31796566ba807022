using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// What a world knows that plays the clients of workloads. Of all events, the lab sees only what clients ask and are
/// told.
/// </summary>
public interface IProgramTruth : ITruth
{
    /// <summary>
    /// The events that slices observe (<see cref="TestbedSlice.Observes"/>), raised since the checkers last looked.
    /// </summary>
    IReadOnlyList<RaisedEvent> NewlyRaised { get; }

    /// <summary>The clients that hold each exclusive entry of the replicated state, by its key.</summary>
    IReadOnlyDictionary<string, List<EntryHolder>> Holders { get; }

    /// <summary>Whether nothing excuses the node for leaving its clients waiting.</summary>
    bool OwesAnswers(NodeId node);

    /// <summary>See <see cref="HolderExemptions.IsFrozenNode"/>.</summary>
    bool MayRevokeLate(NodeId node) => false;
}

/// <summary>An event, and the node that raised it.</summary>
public readonly record struct RaisedEvent(NodeId Node, Event Raised);

/// <summary>A client that holds an exclusive entry.</summary>
/// <param name="Token">What tells it from holders before and after it.</param>
public readonly record struct EntryHolder(NodeId Node, ulong Token);
