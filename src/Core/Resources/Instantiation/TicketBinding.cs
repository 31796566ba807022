using Ocf.Configuration;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// Says that a resource needs an arbitrated ticket: a ticket that a site holds by a lease (paper 4.2.4).
/// </summary>
/// <param name="IsPromotedOnly">Only the promoted role needs the ticket. The resource may run unpromoted.</param>
internal sealed record TicketBinding(string Ticket, Resource Resource, bool IsPromotedOnly)
{
    /// <summary>
    /// Whether a resource that needs a ticket must be stopped because the daemon is ending. An unmanaged resource is
    /// normally left running. But without the daemon, nothing would stop it when the ticket's lease expires, and
    /// another site would start it too.
    /// </summary>
    public static bool MustStopWithDaemon(bool isLeaving, bool isManaged) => isLeaving && !isManaged;

    /// <summary>
    /// Returns the bindings of all arbitrated tickets. A constraint that names a group binds all of its members. A
    /// constraint that names one member binds that member and the members after it.
    /// </summary>
    public static IEnumerable<TicketBinding> ListAll(ClusterConfiguration cluster) =>
        from constraint in cluster.Tickets
        where cluster.FindArbitratedTicket(constraint.Ticket) is not null
        let owningGroup = cluster.Groups[cluster.FindGroupWith(constraint.Resource)]
        from member in owningGroup.Members
            .SkipWhile(candidate => owningGroup.Id != constraint.Resource && candidate.Id != constraint.Resource)
        // With the loss policy "stop", even a constraint on the promoted role stops the whole instance.
        let isPromotedOnly = constraint.Role == Role.Promoted && constraint.LossPolicy != "stop"
        select new TicketBinding(constraint.Ticket, member, isPromotedOnly);

    /// <summary>Returns the resource, followed by all resources that must stop before it, however indirectly.</summary>
    public static List<Resource> ListWithDependents(Resource resource, ClusterConfiguration cluster)
    {
        var found = new List<Resource> { resource };
        var seen = new SortedSet<int> { resource.Index };
        for (var i = 0; i < found.Count; i++)
            foreach (var id in Dependencies.ForResource(found[i], cluster).Dependents)
            {
                var index = cluster.FindResource(id);
                if (seen.Add(index)) found.Add(cluster.Resources[index]);
            }
        return found;
    }
}
