using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>Cached facts that the simulator needs about one type of event.</summary>
/// <param name="Hash">The hash of the type's name, for the trace.</param>
/// <param name="Tag">The number of a message; -1 for other events.</param>
/// <param name="Probes">
/// The indexes of the coverage points (<c>Testbed.Probes</c>) that watch this type of event; null if no part of the
/// testbed observes the type.
/// </param>
internal sealed record EventType(Type Type, ulong Hash, int Tag, int[]? Probes);

/// <summary>Finds the <see cref="EventType"/> of an event, which every step of every node needs.</summary>
internal sealed class EventTypeCache(Testbed testbed)
{
    private const int FastCacheIndexBits = 9;

    // Looked up, never enumerated: the order of a Dictionary decides nothing.
    private readonly Dictionary<Type, EventType> _byType = [];

    // A cache indexed by a hash of the type's address. The address affects only the speed of the lookup, not its
    // result.
    private readonly EventType?[] _fastCache = new EventType?[1 << FastCacheIndexBits];

    public EventType Get(Event @event)
    {
        var type = @event.GetType();
        // Fibonacci hashing: multiply by 2^64 divided by the golden ratio, and keep the top bits.
        ref var slot =
            ref _fastCache[unchecked((ulong)type.TypeHandle.Value * 0x9e3779b97f4a7c15) >> 64 - FastCacheIndexBits];
        if (ReferenceEquals(slot?.Type, type)) return slot;
        slot = GetOrCreate(type, @event);
        return slot;
    }

    private EventType GetOrCreate(Type type, Event @event)
    {
        if (_byType.TryGetValue(type, out var known)) return known;
        var tag = @event is Message message ? message.Tag : -1;
        var probes = testbed.Observed.GetValueOrDefault(type);
        var created = new EventType(type, StableHash.Of(type.Name), tag, probes);
        _byType[type] = created;
        return created;
    }
}
