using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// Decides which nodes must be fenced (paper 4.4.3): those that <see cref="StandingRules"/> finds lost, members that
/// could not stop a resource, and members with a resource whose policy demands fencing after a failure or the loss of
/// its ticket.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class FencingNeed
{
    /// <summary>Adds to the plan the nodes to fence, and classifies the absent nodes.</summary>
    public static void Find(in Situation situation, Plan plan)
    {
        foreach (var node in situation.Configuration.AllNodes - situation.Members)
        {
            // The standing says what is known about an absent node. A detached node is spared, which means that its
            // resources are left alone. A node that was never seen is given time to show up. Only a lost one is fenced.
            var standing = StandingRules.Classify(node, situation);
            if (standing is not (NodeStanding.Off or NodeStanding.AssumedOff)) plan.NotKnownOff += node;
            if (standing == NodeStanding.Detached) plan.SparedNodes += node;
            if (standing == NodeStanding.AwaitedAtStartup) plan.AwaitedUnseen += node;
            if (standing == NodeStanding.Lost) plan.Fence += node;
        }

        if (situation.Configuration.Properties is { FencingEnabled: true, MaintenanceMode: false })
            plan.Fence |= FindMembersToFence(situation);
        Invariant.That(!plan.NotKnownOff.Overlaps(situation.Members));
        Invariant.That(plan.NotKnownOff.Contains(plan.AwaitedUnseen));
        // At least one member must remain to do the fencing.
        Invariant.That(situation.Members.IsEmpty || !plan.Fence.Contains(situation.Members));
    }

    /// <summary>Returns the node sets that <see cref="Find"/> computes, for callers that have no plan.</summary>
    internal static LostNodes FindLosses(in Situation situation)
    {
        var plan = new Plan(0);
        Find(situation, plan);
        return plan.Losses;
    }

    /// <summary>
    /// Returns how long to wait before fencing the nodes. After a split, the lost nodes may be fencing this partition
    /// at the same time, and the side that runs the more important resources should win that race. So the delay is
    /// <c>priority-fencing-delay</c> if the lost nodes could fence back and have the higher priority, and otherwise
    /// zero. A group that should run, but runs on no member, is assumed to run on the lost nodes.
    /// </summary>
    public static TimeSpan DelayOf(in Situation situation, NodeSet nodes)
    {
        var configuration = situation.Configuration;
        Invariant.That(configuration.AllNodes.Contains(nodes));
        // Ignore tie-breaking by a witness, because a half that has lost a tie fences no node.
        var quorumWithoutWitness = situation.Quorum with { MembersReachingWitness = NodeSet.Empty };
        var mayFenceBack = Authority.WouldManage(nodes, quorumWithoutWitness, configuration);
        if (nodes.Overlaps(situation.Members) || !mayFenceBack) return TimeSpan.Zero;
        // The priorities of the groups that run on members, minus those of the groups that do not.
        var priorityBalance = 0L;
        foreach (var group in configuration.Groups)
        {
            // Skip disabled groups, and clones that cannot be promoted. HomesOf returns the members on which a group
            // runs or, for a promotable clone, on which it is promoted.
            if (!situation.IsWanted[group.Index] || group.CloneOptions is { IsPromotable: false }) continue;
            priorityBalance += situation.HomesOf(group).IsEmpty ? -group.Priority : group.Priority;
        }

        return priorityBalance < 0 ? configuration.Properties.PriorityFencingDelay : TimeSpan.Zero;
    }

    /// <summary>Returns a human-readable list of the nodes, each with the reason why it is fenced.</summary>
    public static string Describe(in Situation situation, NodeSet nodes)
    {
        var text = "";
        foreach (var node in nodes)
        {
            if (text != "") text += "; ";
            text += situation.Configuration.NameOf(node);
            if (situation.AbsentDetached.Contains(node))
                text += " has detached, and its resources are managed again";
            else if (!situation.Members.Contains(node))
                text += situation.Seen.Contains(node) ? " was lost and may still run resources" : " never showed up";
            else
                text += DescribeMemberFailure(situation, node);
        }

        return text;
    }

    /// <summary>
    /// Returns the members that must be fenced because of a resource on them. Returns none if fencing them would cost
    /// the quorum: a fault that so many members share, such as a broken agent, is not fixed by fencing, and no quorum
    /// would be left to recover with.
    /// </summary>
    private static NodeSet FindMembersToFence(in Situation situation)
    {
        Invariant.That(situation.Members.Contains(situation.Condemned));
        // Condemned holds the members that the last plan wanted fenced. Each stays on the list until it has reported in
        // this view. After that, its report decides.
        var membersToFence = situation.Condemned - situation.Reported;
        for (var group = 0; group < situation.Configuration.Groups.Count; group++)
        {
            if (!situation.IsManaged[group]) continue;
            var resources = situation.Configuration.Groups[group].Members;
            for (var i = 0; i < resources.Count; i++)
                // BeyondRepair holds the nodes where the stop has failed, or where a failure demands fencing.
                membersToFence |= situation.Table.BeyondRepair(resources[i].Index) - situation.Maintenance;
        }


        // An orphan is a resource that was deleted from the configuration, but has not been stopped yet.
        foreach (var orphan in OrphanStopPlanner.FindOrphansRequiringFencing(situation)) membersToFence += orphan.Node;

        var nodesWithoutTicket = NodeSet.Empty;
        foreach (var ticket in situation.Configuration.Tickets)
            nodesWithoutTicket |= FindMembersRunningWithoutTicket(ticket, situation);
        membersToFence = (membersToFence | nodesWithoutTicket) & situation.Members;
        var survivors = situation.Members - membersToFence;

        // A member that has yet to report may share the fault, so do not count it among the survivors (scenario
        // a-hung-file-server-causes-no-fence-loop). There are two exceptions:
        // - After the loss of a ticket, do not wait for reports, because the other site does not wait either.
        // - If the last plan already wanted all these nodes fenced, that decision stands.
        var hasNewlyFailedNodes = !situation.Condemned.Contains(membersToFence);
        if (nodesWithoutTicket.IsEmpty && hasNewlyFailedNodes) survivors &= situation.Reported;
        if (membersToFence.IsEmpty) return membersToFence;
        // Fence only if the survivors could still manage resources, which normally means that they keep the quorum.
        return Authority.WouldManage(survivors, situation.Quorum, situation.Configuration)
            ? membersToFence
            : NodeSet.Empty;
    }

    /// <summary>
    /// Returns the members that still run a resource that needs the ticket, if this cluster lost the ticket and has
    /// <c>loss-policy: fence</c>. Another site may start the resource as soon as that policy allows.
    /// </summary>
    private static NodeSet FindMembersRunningWithoutTicket(TicketConstraint ticket, in Situation situation)
    {
        if (ticket.LossPolicy != TicketConstraint.Fences || !situation.IsStateCurrent) return NodeSet.Empty;
        if (situation.Tickets.Any(held => held.Id == ticket.Ticket)) return NodeSet.Empty;
        var configuration = situation.Configuration;
        var table = situation.Table;
        var nodes = NodeSet.Empty;
        foreach (var resource in configuration.Groups[configuration.FindGroupWith(ticket.Resource)].Members)
            nodes |= ticket.Role == Role.Promoted
                ? table.In(resource.Index, ResourceState.Promoted)
                : table.RunningOn(resource.Index);
        return nodes - situation.Maintenance;
    }

    /// <summary>Returns why a member is fenced, as a clause that follows its name.</summary>
    private static string DescribeMemberFailure(in Situation situation, NodeId node)
    {
        foreach (var resource in situation.Configuration.Resources)
        {
            var status = situation.Table[node, resource.Index];
            if (status.State == ResourceState.StopFailed) return $" could not stop {resource.Id} ({status.Reason})";
            if (status.Demands == OnFail.Fence) return $" failed to run {resource.Id} ({status.Reason})";
        }

        foreach (var ticket in situation.Configuration.Tickets)
            if (FindMembersRunningWithoutTicket(ticket, situation).Contains(node))
                return $" runs {ticket.Resource} without the ticket {ticket.Ticket}";
        foreach (var orphan in OrphanStopPlanner.FindOrphansRequiringFencing(situation))
            if (orphan.Node == node)
                return $" could not stop the deleted {orphan.Id} ({orphan.Status.Reason})";
        Invariant.That(situation.Condemned.Contains(node)); // The node has yet to report in this view.
        return " could not stop a resource";
    }
}
