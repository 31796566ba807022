using Ocf.Configuration;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// Predicts how well this site could run the resources of one arbitrated ticket, whether or not it holds the ticket.
/// An arbitrated ticket is one that an arbiter leases to one site at a time.
/// </summary>
/// <remarks>
/// The result, a <see cref="TicketUse"/>, lets the sites decide whether the ticket should move to a better one. Terms:
/// <list type="bullet">
/// <item>A <see cref="TicketBinding"/> ties one resource to the ticket.</item>
/// <item>A resource is <i>missing</i> if it does not run. The <i>shortfall</i> is the number of missing ones.</item>
/// <item>The site <i>serves</i> the ticket if no enabled resource of the ticket is missing now.</item>
/// <item>The ticket is <i>pinned</i> if it must stay at this site, even if the site does not serve it.</item>
/// </list>
/// </remarks>
/// <param name="plan">The plan that was made from <c>situation</c>.</param>
internal sealed class TicketForecast(string ticket, Situation situation, Plan plan)
{
    private readonly TicketBinding[] _bindings =
        [.. TicketBinding.ListAll(situation.Configuration).Where(each => each.Ticket == ticket)];

    /// <summary>The sum of the fail counts of the ticket's resources on all members.</summary>
    public long FailCountSum => _bindings.Sum(
        each => situation.Members.Select(node => (long)situation.Table[node, each.Resource.Index].FailCount).Sum());

    /// <summary>Whether a loss of quorum leaves none of the ticket's resources active.</summary>
    public bool StopsWithoutQuorum => !IsAnyResourceRunning || (!IsPinned && DoesQuorumPolicyStopResources);

    private bool IsAnyResourceRunning => Array.Exists(_bindings, each => IsRunning(each, situation.Table));

    private bool DoesQuorumPolicyStopResources =>
        Cluster.Properties.NoQuorumPolicy is not (NoQuorumPolicy.Freeze or NoQuorumPolicy.Ignore);

    private ClusterConfiguration Cluster => situation.Configuration;

    /// <summary>
    /// Whether the ticket must stay at this site. That is so while an operator is working on the site, or a resource
    /// waits for an operator. It is also so if the site could not release the ticket, because a node is unfenced or a
    /// stop has failed. A handover would then only stop the resources that still run.
    /// </summary>
    private bool IsPinned =>
        IsOperatorAtWork || HasUnfencedNodes || _bindings.Select(GroupOf).Any(NeedsOperator);

    private bool IsOperatorAtWork => Cluster.Properties.MaintenanceMode || Cluster.Properties.StopAllResources
        || situation.Maintenance.Overlaps(situation.Members);

    /// <summary>Whether a node that is still to be fenced, or is not known off, may run resources.</summary>
    private bool HasUnfencedNodes => !(plan.Fence | plan.NotKnownOff).IsEmpty;

    private bool NeedsOperator(ResourceGroup group) => !situation.IsManaged[group.Index]
        || plan.Obstacles[group.Index].Kind is ObstacleKind.StopFailed or ObstacleKind.Blocked or ObstacleKind.KeptDown
            or ObstacleKind.RunsTwice or ObstacleKind.RanTwice or ObstacleKind.ShutdownLock;

    /// <summary>Returns how well this site serves the ticket, or would.</summary>
    /// <param name="keepsFailing">
    /// Whether the ticket's resources fail repeatedly here, so that their next start is not assumed to succeed.
    /// </param>
    public TicketUse Evaluate(bool keepsFailing)
    {
        var missingNow = FindMissing(situation.Table);
        var isServing = !missingNow.Exists(IsEnabled);
        var predictedMissing = isServing ? missingNow : PredictMissingWithTicket();

        // While probes are pending, the prediction is uncertain. So name no resource, and do not let the ticket move.
        var awaitsProbes = Array.Exists(plan.Obstacles, each => each.Kind == ObstacleKind.WaitsForProbe);
        if (predictedMissing.Count > 0 && awaitsProbes)
            return new TicketUse(ticket, GetShortfall(predictedMissing), IsServing: isServing);

        // The ticket may move away only if this site holds it, does not serve it, and has not pinned it.
        var mayMove = !isServing && !IsPinned && situation.Tickets.Any(each => each.Id == ticket);

        // The prediction assumes that each start succeeds, so it may find every enabled resource running although one
        // keeps failing in reality. Add that resource to the shortfall.
        if (!predictedMissing.Exists(IsEnabled) && keepsFailing && missingNow.Find(IsEnabled) is { } failing)
            return new TicketUse(ticket, predictedMissing.Count + 1, failing.Resource.Id, MayMove: mayMove);

        var shortfall = GetShortfall(predictedMissing);
        // The resource to name in the result: an enabled one if possible.
        var resourceToName = predictedMissing.Find(IsEnabled) ?? predictedMissing.FirstOrDefault();
        var shouldMove = mayMove && predictedMissing.Exists(IsEnabled) && WouldFailWithAllGroupsEnabled();
        return new TicketUse(ticket, shortfall, resourceToName?.Resource.Id ?? "", isServing, shouldMove);
    }

    /// <summary>Returns the resources that would still be missing if this site held the ticket.</summary>
    private List<TicketBinding> PredictMissingWithTicket()
    {
        // First assume that the site holds all arbitrated tickets, because a resource may need two of them.
        var missingWithAll = PredictMissing(situation, Cluster.ArbitratedTickets.Select(each => each.Id));
        if (missingWithAll.Count == 0 || Cluster.ArbitratedTickets.Count <= 1) return missingWithAll;

        // The resources of two tickets may also exclude each other, so try this ticket alone and use the better result.
        var missingWithThisOnly = PredictMissing(situation, [ticket]);
        return missingWithThisOnly.Count < missingWithAll.Count ? missingWithThisOnly : missingWithAll;
    }

    private static string GetResourceOrCloneId(TicketBinding binding) =>
        binding.Resource.Instance?.Owner.Id ?? binding.Resource.Id;

    /// <summary>
    /// Returns the number of missing resources, or <c>Unusable</c> if this site can run none of them.
    /// </summary>
    private int GetShortfall(List<TicketBinding> missing)
    {
        var areAllMissing = missing.Count > 0 && missing.Count == _bindings.DistinctBy(GetResourceOrCloneId).Count();
        // A resource that runs but is not promoted counts as missing. However, its agent may offer promotion only once
        // the site has the ticket. So unless the ticket is pinned, such a resource keeps the site usable.
        var isUnusable = areAllMissing && (IsPinned || !missing.Exists(HasRunningInstance));
        // Unusable is the largest value, so a real count is capped just below it.
        return isUnusable ? TicketUse.Unusable : Math.Min(missing.Count, TicketUse.Unusable - 1);
    }

    private bool HasRunningInstance(TicketBinding binding) =>
        IsEnabled(binding) && !situation.Table.RunningOn(binding.Resource.Index).IsEmpty;

    /// <summary>
    /// Whether a resource would be missing even with all groups enabled and managed. An operator who stops a dependency
    /// of the service does not want it moved to another site.
    /// </summary>
    private bool WouldFailWithAllGroupsEnabled()
    {
        var allTrue = Cluster.Groups.Select(_ => true).ToArray();
        var unrestricted = situation with
        {
            // IsWanted says, by group, whether the group is enabled.
            IsWanted = allTrue, IsManaged = allTrue,
            EnabledMemberCounts = [.. Cluster.Groups.Select(each => each.Members.Count)],
        };
        return PredictMissing(unrestricted, Cluster.Tickets.Select(each => each.Ticket)).Exists(IsEnabled);
    }

    /// <summary>Returns the resources that would still be missing if this site also held the given tickets.</summary>
    private List<TicketBinding> PredictMissing(Situation start, IEnumerable<string> grantedTickets)
    {
        var withTickets = start with
        {
            Table = PlanSimulator.CompletePendingActions(start), PendingTickets = [],
            Tickets = [.. grantedTickets.Select(id => new TicketState(id, Granted: true, Standby: false))
                .UnionBy(situation.Tickets, each => each.Id)],
        };
        // Simulate planning rounds until nothing is left to do, and examine the last state.
        return FindMissing(PlanSimulator.RunRounds(withTickets, static (_, _) => { }).Last().Table);
    }

    /// <summary>
    /// Returns one binding for each resource that does not run. A clone runs if one of its instances does.
    /// </summary>
    private List<TicketBinding> FindMissing(ResourceTable table) =>
    [
        .. from binding in _bindings
           group binding by GetResourceOrCloneId(binding) into instances
           where !instances.Any(each => IsRunning(each, table))
           select instances.First(),
    ];

    /// <summary>Whether the resource runs on a member, and is promoted if it is meant to be.</summary>
    private bool IsRunning(TicketBinding binding, ResourceTable table)
    {
        var mustBePromoted =
            binding.IsPromotedOnly || (binding.Resource.IsPromotable && !GroupOf(binding).StaysUnpromoted);
        var index = binding.Resource.Index;
        return situation.Members
            .Overlaps(mustBePromoted ? table.In(index, ResourceState.Promoted) : table.RunningOn(index));
    }

    /// <summary>Whether the resource is meant to run in the role that needs the ticket.</summary>
    private bool IsEnabled(TicketBinding binding)
    {
        var group = GroupOf(binding);
        if (!situation.IsWanted[group.Index]) return false;
        // Only the members before the group's first disabled one run.
        var positionInGroup = binding.Resource.Index - group.Members[0].Index;
        if (positionInGroup >= situation.GetEnabledMemberCount(group)) return false;
        var needsDisabledRole = binding.IsPromotedOnly && group.StaysUnpromoted;
        return !needsDisabledRole;
    }

    private ResourceGroup GroupOf(TicketBinding binding) =>
        SchedulerModel.GetOrCreate(Cluster).GroupOf(binding.Resource.Index);
}
