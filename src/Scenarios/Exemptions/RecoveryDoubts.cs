using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>
/// Applies the exemptions for a resource group that is not running although it could, in a fixed order. Each exemption
/// names some nodes on which the group is then not required to run. Used by the checkers of L1, L7 and L11.
/// </summary>
internal sealed class RecoveryDoubts(RecoveryCase recovery)
{
    private readonly ITruth _truth = recovery.Truth;

    /// <summary>All exemptions that <see cref="About"/> may return.</summary>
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
    public static IReadOnlyList<Exemption> OfSites { get; } =
    [
        FailedStopExemption.Definition, FencingUnavailableExemption.Definition, PillNotRegisteredExemption.Definition,
        DetachedNodeExemption.Definition, StateNotCurrentExemption.Definition, AwaitsCleanupExemption.Definition,
        CommandInDoubtExemption.Definition,
    ];

    /// <summary>
    /// Returns each exemption with the nodes on which it releases the group from having to take the role.
    /// </summary>
    public IEnumerable<(Exemption Why, NodeSet Nodes)> About(ResourceGroup group, NodeSet nodes, Role role)
    {
        foreach (var why in HoldingUp(group)) yield return (why, nodes);
        if (role == Role.Promoted)
            yield return (
                StateNotCurrentExemption.Definition, StateNotCurrentExemption.NodesInDoubt(recovery, group, nodes));
        foreach (var why in Covering(group)) yield return (why, nodes);
        yield return (AwaitsCleanupExemption.Definition, AwaitsCleanupExemption.NodesInDoubt(recovery));
        yield return (FailedStopExemption.Definition, FailedStopExemption.NodesInDoubt(recovery));
        yield return (PillNotRegisteredExemption.Definition, PillNotRegisteredExemption.NodesInDoubt(_truth));
        yield return (
            UnevaluatedRuleExemption.Definition, UnevaluatedRuleExemption.NodesInDoubt(recovery, group, nodes, role));
        yield return (WaitsInPlaceExemption.Definition, WaitsInPlaceExemption.NodesInDoubt(recovery, group, nodes));
        yield return (CommandInDoubtExemption.Definition, CommandInDoubtExemption.NodesInDoubt(_truth, group, nodes));
    }

    /// <summary>The exemptions, with their nodes, for the stop of a changed or deleted instance.</summary>
    public IEnumerable<(Exemption Why, NodeSet Nodes)> AboutStops(ResourceGroup group, NodeSet nodes)
    {
        foreach (var why in HoldingUp(group)) yield return (why, nodes);
        if (BrokenAgentExemption.Covers(recovery, group)) yield return (BrokenAgentExemption.Definition, nodes);
        yield return (CommandInDoubtExemption.Definition, CommandInDoubtExemption.NodesInDoubt(_truth, nodes));
        yield return (
            ReplicatedStateLostExemption.Definition, ReplicatedStateLostExemption.NodesInDoubt(_truth, nodes));
    }

    /// <summary>The exemptions, with their nodes, for a stop that depends on the state of other groups.</summary>
    public IEnumerable<(Exemption Why, NodeSet Nodes)> AboutTies(ResourceGroup group, NodeSet nodes) =>
        TiedGroups.Of(group, _truth.Cluster).SelectMany(each => AboutStops(each, nodes));

    /// <summary>
    /// Removes exempt nodes from a requirement until it is met, and counts only the exemptions used for that. Returns
    /// what is still missing, or null.
    /// </summary>
    public string? Demand(
        NodeSet nodes, IEnumerable<(Exemption Why, NodeSet Nodes)> doubts, Func<NodeSet, string?> findMissing)
    {
        if (nodes.IsEmpty || findMissing(nodes) is null) return null;
        var needed = new List<Exemption>();
        foreach (var (why, doubtful) in doubts)
        {
            if (!nodes.Overlaps(doubtful) || !_truth.Exemptions.Allows(why)) continue;
            nodes -= doubtful;
            needed.Add(why);
            var isMet = nodes.IsEmpty || findMissing(nodes) is null;
            if (isMet && needed.TrueForAll(_truth.Exemptions.Grant)) return null;
        }

        return findMissing(nodes);
    }

    /// <summary>Excuses, for L1, a plan for the group that does not finish.</summary>
    public bool ExcusesPlan(ResourceGroup group) => HoldingUp(group).Any(_truth.Exemptions.Grant);

    /// <summary>Excuses, for L11, an outage if the exemptions release all these nodes from taking the role.</summary>
    public bool ExcusesOutage(ResourceGroup group, NodeSet nodes, Role role)
    {
        var needed = new List<Exemption>();
        foreach (var (why, doubtful) in About(group, nodes, role))
        {
            // L11 claims to survive a faulty agent, unless its start is retried on the same node forever.
            var isClaimed = why == BrokenAgentExemption.Definition && _truth.Cluster.Properties.StartFailureIsFatal;
            if (isClaimed || !nodes.Overlaps(doubtful) || !_truth.Exemptions.Allows(why)) continue;
            nodes -= doubtful;
            needed.Add(why);
        }

        return nodes.IsEmpty && needed.TrueForAll(_truth.Exemptions.Grant);
    }

    /// <summary>Excuses, for L7, a site that may be unable to start these groups or to release their ticket.</summary>
    /// <param name="home">The site whose run is judged, and which counts the exemption.</param>
    public bool ExcusesSite(ITruth home, IEnumerable<ResourceGroup> groups)
    {
        // An exemption must cover every node that could run the group, or the whole core if there is no such node.
        var applicable =
            from owner in groups
            let nodes = recovery.Runnable.For(owner)
            from each in About(owner, recovery.Core, Role.Started)
            where OfSites.Contains(each.Why)
            where nodes.IsEmpty
                ? each.Nodes == recovery.Core && each.Why != CommandInDoubtExemption.Definition
                : each.Nodes.Contains(nodes)
            select each.Why;
        return home.Exempts(applicable.FirstOrDefault());
    }

    /// <summary>
    /// Returns the exemptions under which the cluster may be unable to act on the group, or on a group tied to it.
    /// </summary>
    private IEnumerable<Exemption> HoldingUp(ResourceGroup group)
    {
        var tied = TiedGroups.Of(group, _truth.Cluster);
        var resources = tied.SelectMany(each => each.Members).ToList();
        if (FencingUnavailableExemption.HoldsUp(recovery)) yield return FencingUnavailableExemption.Definition;
        if (PillNotRegisteredExemption.HoldsUp(recovery)) yield return PillNotRegisteredExemption.Definition;
        if (DetachedNodeExemption.HoldsUp(recovery)) yield return DetachedNodeExemption.Definition;
        if (FencingDisabledExemption.HoldsUp(recovery, resources)) yield return FencingDisabledExemption.Definition;
        if (SurplusCopyExemption.HoldsUp(recovery, resources)) yield return SurplusCopyExemption.Definition;
        if (StateNotCurrentExemption.HoldsUp(recovery, tied)) yield return StateNotCurrentExemption.Definition;
        if (FailedStopExemption.HoldsUp(recovery, resources)) yield return FailedStopExemption.Definition;
        if (AwaitsCleanupExemption.HoldsUp(recovery, resources)) yield return AwaitsCleanupExemption.Definition;
        if (UnnoticedDeathExemption.Covers(_truth, tied)) yield return UnnoticedDeathExemption.Definition;
        if (FrozenByTicketExemption.HoldsUp(recovery, tied)) yield return FrozenByTicketExemption.Definition;
        if (DivergedHistoriesExemption.HoldsUp(_truth)) yield return DivergedHistoriesExemption.Definition;
    }

    /// <summary>Returns the exemptions under which the group itself may not start on any node.</summary>
    private IEnumerable<Exemption> Covering(ResourceGroup group)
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
