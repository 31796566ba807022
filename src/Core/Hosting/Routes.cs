using Ocf.Kernel;

namespace Ocf.Hosting;

/// <summary>
/// The routing table of a node: which components subscribe to which events, and which own which messages (paper 4.1).
/// It is derived from the component kinds (the static descriptions of the components) alone, so all nodes and
/// incarnations that run the same kinds share it.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class Routes
{
    // Components are identified by their index in Kinds. Each owns one family, which is a range of message and record
    // tags. This array has the owning component of each family, or -1.
    private readonly int[] _ownerByFamily;

    // By component: the event types that it raises, with their subscribers.
    private readonly Route[][] _routesByComponent;

    // The subscribers of the events that local clients cause, other than requests.
    private readonly Route[] _commandRoutes;

    /// <param name="kinds">The kinds of the components, lowest layer first, with one for each role.</param>
    /// <exception cref="CompositionFault">The kinds do not fit together.</exception>
    public Routes(IReadOnlyList<ComponentKind> kinds)
    {
        Kinds = [.. kinds];
        _ownerByFamily = new int[kinds.Max(kind => kind.Family) + 1];
        Array.Fill(_ownerByFamily, -1);
        for (var i = 0; i < kinds.Count; i++)
        {
            if (kinds[i].Family <= 0 || _ownerByFamily[kinds[i].Family] >= 0)
                throw new CompositionFault($"{kinds[i]}: the family {kinds[i].Family} is taken, or not above 0");
            _ownerByFamily[kinds[i].Family] = i;
        }

        _routesByComponent = [.. kinds.Select(BuildRoutes)];
        _commandRoutes =
        [
            .. from type in kinds.SelectMany(kind => kind.Commands).Distinct()
               where !type.IsSubclassOf(typeof(ClientRequest))
               select new Route(type, FindSubscribers(type)),
        ];

        // The link is the only component that subscribes to outgoing messages.
        Link = HearersOf(typeof(Outgoing)) is [var link] ? link : -1;
    }

    /// <summary>The kinds of the components, lowest layer first.</summary>
    public ComponentKind[] Kinds { get; }

    /// <summary>The component that carries all but <see cref="Channel.Datagram"/> messages, or -1.</summary>
    public int Link { get; }

    /// <summary>Returns the subscribers of an event that the component has raised.</summary>
    public ReadOnlySpan<int> HearersOf(int component, Event raised)
    {
        // A component raises a handful of types, so comparing them is quicker than a table.
        var type = raised.GetType();
        foreach (var route in _routesByComponent[component])
            if (ReferenceEquals(route.Type, type))
                return route.Subscribers;

        // Any component may report a misbehaving peer without declaring it.
        if (raised is PeerMisbehaved) return FindSubscribers(type);
        throw new InvariantViolation($"{Kinds[component]} raises {type.Name}, which it does not declare");
    }

    /// <summary>Returns the subscribers of an event type, whichever component raises it.</summary>
    public ReadOnlySpan<int> HearersOf(Type type)
    {
        foreach (var route in _commandRoutes)
            if (route.Type == type)
                return route.Subscribers;
        return FindSubscribers(type);
    }

    /// <summary>The component that a message or record belongs to, or -1.</summary>
    public int OwnerOf(int tag)
    {
        var family = tag / WireForm.FamilySize;
        return family < _ownerByFamily.Length ? _ownerByFamily[family] : -1;
    }

    /// <summary>
    /// Groups a store's records by owning component, keeping their order. The item is null for a component without
    /// records.
    /// </summary>
    public List<Record>?[] ByOwner(IReadOnlyList<Record> records)
    {
        var recordsByOwner = new List<Record>?[Kinds.Length];
        foreach (var record in records)
        {
            var owner = OwnerOf(record.Tag);
            if (owner < 0) continue;
            var ownRecords = recordsByOwner[owner] ?? [];
            ownRecords.Add(record);
            recordsByOwner[owner] = ownRecords;
        }
        return recordsByOwner;
    }

    private int[] FindSubscribers(Type type) =>
        [.. Enumerable.Range(0, Kinds.Length).Where(i => SubscribesTo(Kinds[i], type))];

    private static bool SubscribesTo(ComponentKind kind, Type type) =>
        kind.Hears.Any(subscribedType => subscribedType.IsAssignableFrom(type));

    /// <summary>Builds and validates the routes of the events that a kind declares.</summary>
    private Route[] BuildRoutes(ComponentKind kind)
    {
        var routes = new List<Route>();
        foreach (var raised in kind.Raises)
        {
            var subscribers = FindSubscribers(raised);

            // Arrived needs no subscriber, because the host delivers its message to the owner.
            if (subscribers.Length == 0 && raised != typeof(Arrived) && !IsHiddenFromPlugIn(raised))
                throw new CompositionFault($"{kind} raises {raised.Name}, and no component hears it");
            routes.Add(new Route(raised, subscribers));
        }

        // Tells lists the events that are meant only for observers, so no component may subscribe to them.
        foreach (var observedType in kind.Tells)
        {
            if (FindSubscribers(observedType).Length > 0)
                throw new CompositionFault(
                    $"{kind} tells {observedType.Name} to observers only, and a component hears it");
            routes.Add(new Route(observedType, Subscribers: []));
        }

        return [.. routes];
    }

    /// <summary>
    /// Whether the event may lack a subscriber because a plug-in is loaded. The plug-in may have replaced the event's
    /// only subscriber, and cannot subscribe to an event that is internal to this assembly.
    /// </summary>
    private bool IsHiddenFromPlugIn(Type raised)
    {
        var isInternalEvent = !raised.IsVisible && raised.Assembly == typeof(Routes).Assembly;

        // A kind is taken to be a plug-in if its factory comes from another assembly.
        return isInternalEvent && Kinds.Any(kind => kind.Create.Target?.GetType().Assembly != raised.Assembly);
    }

    /// <summary>An event type, and the indexes of the components that subscribe to it.</summary>
    private readonly record struct Route(Type Type, int[] Subscribers);
}
