using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// Tracks which tickets this cluster holds. A site may run some resources only while it has the ticket for them, which
/// operators grant and revoke. A ticket that an arbiter leases counts by its lease alone, and not by its attribute.
/// </summary>
internal sealed class TicketStates(ClusterConfiguration configuration)
{
    // By ticket: the value of its attribute. Any value other than "granted" means granted, but on standby.
    private readonly SortedDictionary<string, string> _states = new(StringComparer.Ordinal);
    private IReadOnlyList<(string Ticket, LeaseState State)> _leases = [];

    /// <summary>
    /// Whether all tickets are known. A node that has just started may lack some, and must not stop resources merely
    /// because their ticket is missing.
    /// </summary>
    public bool AreKnown { get; private set; }

    /// <summary>The known tickets. Each change creates a new list.</summary>
    public IReadOnlyList<TicketState> All { get; private set; } = [];

    /// <summary>
    /// The tickets whose lease is pending. Their resources stay as they are. <see cref="All"/> is rebuilt with this
    /// list.
    /// </summary>
    public IReadOnlyList<string> Pending { get; private set; } = [];

    /// <summary>
    /// Creates the instance for a new configuration. It copies the leases, because after a change of the configuration
    /// the attributes are announced again, but the leases are not.
    /// </summary>
    public TicketStates CreateFor(ClusterConfiguration next)
    {
        var states = new TicketStates(next) { _leases = _leases };
        states.RebuildLists();
        return states;
    }

    /// <summary>Applies the leases. Returns false if no lease has changed its state, as in a mere renewal.</summary>
    public bool Apply(TicketLeasesChanged changed)
    {
        var leases = changed.Leases.Select(each => (each.Ticket, each.State)).ToList();
        if (leases.SequenceEqual(_leases)) return false;
        _leases = leases;
        RebuildLists();
        return true;
    }

    /// <summary>Applies changed ticket attributes. Returns true if the tickets may have changed.</summary>
    public bool Apply(AttributesChanged changed)
    {
        // IsWhole means that the event lists all attributes, and IsCurrent that this node's attributes are up to date.
        var dropsOldStates = changed.IsWhole && _states.Count > 0;
        var becomesKnown = changed.IsCurrent && !AreKnown;
        var hasChanged = dropsOldStates || becomesKnown;
        AreKnown |= changed.IsCurrent;
        if (changed.IsWhole) _states.Clear();
        foreach (var (name, value) in changed.Changes)
        {
            // For a ticket's attribute, the owner in the attribute's name is the name of the ticket.
            var isTicketAttribute = name == AttributeName.Ticket(name.Owner);
            if (!isTicketAttribute) continue;
            var isLeasedByArbiter = configuration.FindArbitratedTicket(name.Owner) is not null;
            if (isLeasedByArbiter) continue;
            var isConfigured = configuration.Tickets.Any(each => each.Ticket == name.Owner);
            if (!isConfigured) continue;
            hasChanged = true;
            if (value is null) _states.Remove(name.Owner);
            else _states[name.Owner] = value;
        }

        if (hasChanged) RebuildLists();
        return hasChanged;
    }

    private void RebuildLists()
    {
        All =
        [
            .. _states.Select(
                each => new TicketState(each.Key, Granted: true, Standby: each.Value != AttributeName.Granted)),
            .. _leases.Where(each => each.State == LeaseState.Held)
                .Select(each => new TicketState(each.Ticket, Granted: true, Standby: false)),
        ];
        Pending = [.. _leases.Where(each => each.State == LeaseState.Pending).Select(each => each.Ticket)];
    }
}
