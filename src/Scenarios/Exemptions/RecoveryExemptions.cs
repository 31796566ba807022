using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>
/// Applies the exemptions for a resource group that is not running although it could, in a fixed order. Each exemption
/// names some nodes on which the group is then not required to run. Used by the checkers of the invariants
/// L1 (converges), L7 (site-fails-over) and L11 (served-during-faults).
/// </summary>
/// <remarks>
/// A checker starts from the nodes on which the group must run, and subtracts the nodes of each exemption. If the group
/// need run on no remaining node, the failure is excused. The run counts each exemption that was used for that.
/// <para>
/// Groups are "tied" if a chain of colocations and orders joins them. The "core" is the set of healthy nodes that
/// should form the cluster.
/// </para>
/// </remarks>
internal sealed class RecoveryExemptions(RecoveryContext recovery)
{
    private readonly ITruth _truth = recovery.Truth;

    /// <summary>All exemptions that <see cref="ForRole"/> may return.</summary>
    public static IReadOnlyList<Exemption> Exemptions { get; } =
    [
        FencingUnavailableExemption.Definition, PillNotRegisteredExemption.Definition, DetachedNodeExemption.Definition,
        FencingDisabledExemption.Definition, SurplusCopyExemption.Definition, DivergedHistoriesExemption.Definition,
        StateNotCurrentExemption.Definition, AwaitsCleanupExemption.Definition, FailedStopExemption.Definition,
        UnnoticedDeathExemption.Definition, BrokenAgentExemption.Definition, FrozenByTicketExemption.Definition,
        ShutdownLockExemption.Definition, CommandInDoubtExemption.Definition, WaitsInPlaceExemption.Definition,
        UnevaluatedRuleExemption.Definition,
    ];

    /// <summary>The exemptions that also keep a site from taking a ticket, or from handing it over.</summary>
    public static IReadOnlyList<Exemption> SiteExemptions { get; } =
    [
        FailedStopExemption.Definition, FencingUnavailableExemption.Definition, PillNotRegisteredExemption.Definition,
        DetachedNodeExemption.Definition, StateNotCurrentExemption.Definition, AwaitsCleanupExemption.Definition,
        CommandInDoubtExemption.Definition,
    ];

    /// <summary>
    /// Returns each exemption with the nodes on which it releases the group from having to take the role.
    /// </summary>
    public IEnumerable<(Exemption Why, NodeSet Nodes)> ForRole(ResourceGroup group, NodeSet nodes, Role role)
    {
        foreach (var exemption in FindBlockingExemptions(group)) yield return (exemption, nodes);
        if (role == Role.Promoted)
            yield return (
                StateNotCurrentExemption.Definition, StateNotCurrentExemption.FindExemptNodes(recovery, group, nodes));
        foreach (var exemption in FindGroupExemptions(group)) yield return (exemption, nodes);
        yield return (AwaitsCleanupExemption.Definition, AwaitsCleanupExemption.FindExemptNodes(recovery));
        yield return (FailedStopExemption.Definition, FailedStopExemption.FindExemptNodes(recovery));
        yield return (FailedStopExemption.Definition, FailedStopExemption.FindNodesThatStayFenced(recovery));
        yield return (PillNotRegisteredExemption.Definition, PillNotRegisteredExemption.FindExemptNodes(_truth));
        yield return (
            UnevaluatedRuleExemption.Definition,
            UnevaluatedRuleExemption.FindExemptNodes(recovery, group, nodes, role));
        yield return (WaitsInPlaceExemption.Definition,
            WaitsInPlaceExemption.FindNodesWithUncertainCapacity(recovery, group, nodes));
        yield return (CommandInDoubtExemption.Definition,
            CommandInDoubtExemption.FindExemptNodes(_truth, group, nodes));
    }

    /// <summary>
    /// Returns each exemption with the nodes on which it releases a changed or deleted instance from having to stop.
    /// </summary>
    public IEnumerable<(Exemption Why, NodeSet Nodes)> ForStop(ResourceGroup group, NodeSet nodes)
    {
        foreach (var exemption in FindBlockingExemptions(group)) yield return (exemption, nodes);
        if (BrokenAgentExemption.Covers(recovery, group)) yield return (BrokenAgentExemption.Definition, nodes);
        yield return (CommandInDoubtExemption.Definition, CommandInDoubtExemption.FindExemptNodes(_truth, nodes));
        yield return (
            ReplicatedStateLostExemption.Definition, ReplicatedStateLostExemption.FindExemptNodes(_truth, nodes));
    }

    /// <summary>Like <see cref="ForStop"/>, for the group and all groups that are tied to it.</summary>
    public IEnumerable<(Exemption Why, NodeSet Nodes)> ForTiedStops(ResourceGroup group, NodeSet nodes) =>
        RelatedGroups.Find(group, _truth.Cluster).SelectMany(each => ForStop(each, nodes));

    /// <summary>
    /// Checks a requirement on some nodes, and removes exempt nodes until the requirement is met. Only the exemptions
    /// used for that are counted. <paramref name="findMissing"/> describes what the given nodes lack, or returns null
    /// if they meet the requirement. Returns that description for the remaining nodes, or null.
    /// </summary>
    public string? CheckWithExemptions(
        NodeSet nodes, IEnumerable<(Exemption Why, NodeSet Nodes)> exemptions, Func<NodeSet, string?> findMissing)
    {
        if (nodes.IsEmpty || findMissing(nodes) is null) return null;
        var usedExemptions = new List<Exemption>();
        foreach (var (exemption, exemptNodes) in exemptions)
        {
            // Allows only asks whether the exemption is permitted. Grant also counts it against the run, so Grant is
            // called only once the requirement is met.
            if (!nodes.Overlaps(exemptNodes) || !_truth.Exemptions.WouldGrant(exemption)) continue;
            nodes -= exemptNodes;
            usedExemptions.Add(exemption);
            var isMet = nodes.IsEmpty || findMissing(nodes) is null;
            if (isMet && usedExemptions.TrueForAll(_truth.Exemptions.Grant)) return null;
        }

        return findMissing(nodes);
    }

    /// <summary>For L1 (converges): excuses a plan for the group that does not finish.</summary>
    public bool ExcusesPlan(ResourceGroup group) => FindBlockingExemptions(group).Any(_truth.Exemptions.Grant);

    /// <summary>
    /// For L11 (served-during-faults): excuses an outage if the exemptions release all these nodes from taking the
    /// role.
    /// </summary>
    public bool ExcusesOutage(ResourceGroup group, NodeSet nodes, Role role)
    {
        var usedExemptions = new List<Exemption>();
        foreach (var (exemption, exemptNodes) in ForRole(group, nodes, role))
        {
            // L11 demands service even with a faulty agent, so that exemption normally does not count. It counts only
            // if start failures are not fatal, because the start is then retried on the same node forever.
            var isExemptionIgnored =
                exemption == BrokenAgentExemption.Definition && _truth.Cluster.Properties.StartFailureIsFatal;
            if (isExemptionIgnored || !nodes.Overlaps(exemptNodes) || !_truth.Exemptions.WouldGrant(exemption))
                continue;
            nodes -= exemptNodes;
            usedExemptions.Add(exemption);
        }

        return nodes.IsEmpty && usedExemptions.TrueForAll(_truth.Exemptions.Grant);
    }

    /// <summary>
    /// For L7 (site-fails-over): excuses a site that may be unable to start these groups or to release their ticket.
    /// </summary>
    /// <param name="home">The site whose run is judged, and which counts the exemption.</param>
    public bool ExcusesSite(ITruth home, IEnumerable<ResourceGroup> groups)
    {
        var applicable =
            from resourceGroup in groups
            let runnableNodes = recovery.Runnable.FindForGroup(resourceGroup)
            from each in ForRole(resourceGroup, recovery.Core, Role.Started)
            where SiteExemptions.Contains(each.Why) && CoversGroup(each.Why, each.Nodes, runnableNodes)
            select each.Why;
        // Exempts counts the first applicable exemption against the run.
        return home.Exempts(applicable.FirstOrDefault());
    }

    /// <summary>
    /// Returns whether an exemption covers every node that could run a group. If there is no such node, it must cover
    /// the whole core, and the exemption for a command in doubt does not count.
    /// </summary>
    private bool CoversGroup(Exemption exemption, NodeSet exemptNodes, NodeSet runnableNodes) =>
        runnableNodes.IsEmpty
            ? exemptNodes == recovery.Core && exemption != CommandInDoubtExemption.Definition
            : exemptNodes.Contains(runnableNodes);

    /// <summary>
    /// Returns the exemptions under which the cluster may be unable to act on the group, or on a group tied to it.
    /// </summary>
    private IEnumerable<Exemption> FindBlockingExemptions(ResourceGroup group)
    {
        var tiedGroups = RelatedGroups.Find(group, _truth.Cluster);
        var resources = tiedGroups.SelectMany(each => each.Members).ToList();
        if (FencingUnavailableExemption.BlocksRecovery(recovery)) yield return FencingUnavailableExemption.Definition;
        if (PillNotRegisteredExemption.BlocksRecovery(recovery)) yield return PillNotRegisteredExemption.Definition;
        if (DetachedNodeExemption.BlocksRecovery(recovery)) yield return DetachedNodeExemption.Definition;
        if (FencingDisabledExemption.BlocksRecovery(recovery, resources))
            yield return FencingDisabledExemption.Definition;
        if (SurplusCopyExemption.BlocksRecovery(recovery, resources)) yield return SurplusCopyExemption.Definition;
        if (StateNotCurrentExemption.BlocksRecovery(recovery, tiedGroups))
            yield return StateNotCurrentExemption.Definition;
        if (FailedStopExemption.BlocksRecovery(recovery, resources)) yield return FailedStopExemption.Definition;
        if (AwaitsCleanupExemption.BlocksRecovery(recovery, resources)) yield return AwaitsCleanupExemption.Definition;
        if (UnnoticedDeathExemption.Covers(_truth, tiedGroups)) yield return UnnoticedDeathExemption.Definition;
        if (FrozenByTicketExemption.BlocksRecovery(recovery, tiedGroups))
            yield return FrozenByTicketExemption.Definition;
        if (DivergedHistoriesExemption.BlocksRecovery(_truth)) yield return DivergedHistoriesExemption.Definition;
    }

    /// <summary>Returns the exemptions under which the group itself may not start on any node.</summary>
    private IEnumerable<Exemption> FindGroupExemptions(ResourceGroup group)
    {
        if (AwaitsCleanupExemption.Covers(recovery, group)) yield return AwaitsCleanupExemption.Definition;
        // A dead instance that is believed to be running keeps its place on the node, and its role.
        if (UnnoticedDeathExemption.Covers(_truth, group.SiblingsIn(_truth.Cluster.Groups)))
            yield return UnnoticedDeathExemption.Definition;
        if (BrokenAgentExemption.Covers(recovery, group)) yield return BrokenAgentExemption.Definition;
        if (ShutdownLockExemption.Covers(recovery, group)) yield return ShutdownLockExemption.Definition;
        if (CommandInDoubtExemption.Covers(_truth, group)) yield return CommandInDoubtExemption.Definition;
        if (WaitsInPlaceExemption.Covers(recovery, group)) yield return WaitsInPlaceExemption.Definition;
    }
}
