using Ocf.Configuration;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>A resource that needs an arbitrated ticket (paper 4.2.4).</summary>
/// <param name="IsPromotedOnly">It may run unpromoted without the ticket.</param>
internal sealed record TicketBinding(string Ticket, Resource Resource, bool IsPromotedOnly)
{
    /// <summary>
    /// Whether the resource must be stopped because the daemon is ending. Unmanaged resources are normally left
    /// running, but not those with a lease: nothing would stop them when it expires, and another site would start them
    /// too.
    /// </summary>
    public static bool MustStopWithDaemon(bool isLeaving, bool isManaged) => isLeaving && !isManaged;

    /// <summary>
    /// Returns the bindings of all arbitrated tickets. A constraint on a group's member also binds the members after
    /// it.
    /// </summary>
    public static IEnumerable<TicketBinding> ListAll(ClusterConfiguration cluster) =>
        from constraint in cluster.Tickets
        where cluster.FindArbitratedTicket(constraint.Ticket) is not null
        let owningGroup = cluster.Groups[cluster.FindGroupWith(constraint.Resource)]
        from member in owningGroup.Members
            .SkipWhile(candidate => owningGroup.Id != constraint.Resource && candidate.Id != constraint.Resource)
        select new TicketBinding(
            constraint.Ticket, member, constraint.Role == Role.Promoted && constraint.LossPolicy != "stop");

    /// <summary>Returns the resource, followed by all that stop before it by groups and order constraints.</summary>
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
