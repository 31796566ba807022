using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>
/// Checks invariant L11 (served-during-faults): during a fault that the architecture claims to survive
/// (<see cref="SurvivableFaultTracker"/>), a service serves its clients again within its <see cref="RecoveryBound"/>.
/// The survivors are the nodes that the fault has spared, even if the cluster itself has since fenced or excluded them.
/// In contrast, invariant L1 (converges) checks only after the last fault, and accepts the nodes as they are then.
/// </summary>
/// <remarks>
/// The bound counts from the start of the outage or from the last fault, whichever is later. It begins anew at each
/// poll at which there are no survivors, the constraints keep the service from them, or an exemption excuses the outage
/// (scenario <c>the-bound-of-a-split-without-a-winner-begins-when-it-heals</c>).
/// <para>
/// A service consists of parts. Each part is a prefix of a resource group: the group's first few resources, which must
/// run on one node in a given role.
/// </para>
/// </remarks>
internal sealed class ServedDuringFaultsChecker(IServiceTruth truth) : IPeriodicChecker
{
    private readonly SurvivableFaultTracker _faults = new(truth);
    private bool _hasReportedViolation;
    private bool _hasSeenSurvivableFault;

    // Whether the last poll found an outage during a fault that the architecture claims to survive.
    private bool _hadOutageAtLastPoll;

    // Whether the simulated operator has intervened during such an outage.
    private bool _hasNeededOperator;

    // When a poll last found no survivors.
    private long _lackedSurvivorsAt;

    // By service: when its constraints last kept it from the survivors during an outage.
    private readonly Dictionary<string, long> _blockedByConstraintsAt = [];

    // By service: when an exemption last excused an outage that had outlasted its bound.
    private readonly Dictionary<string, long> _excusedAt = [];

    // This checker reacts to no event, and is only polled. So it names no aspect, and Look finds nothing.
    public Aspect Judges => Aspect.None;

    /// <summary>
    /// Whether the run has really tested the invariant, by recovering on its own from a survivable fault. That is not
    /// so if an outage is still open, if constraints have kept a service from the survivors, or if an operator has
    /// intervened during an outage.
    /// </summary>
    public bool IsExercised =>
        _hasSeenSurvivableFault && !_hadOutageAtLastPoll && _blockedByConstraintsAt.Count == 0 && !_hasNeededOperator;

    public string? Look() => null;

    /// <summary>Describes the first outage that has outlasted its bound; null if there is none.</summary>
    public string? Poll()
    {
        _faults.Update();
        // The sets of survivors, of which one must keep the services running. Empty unless a survivable fault is on.
        var partitions = _faults.FindSurvivors();
        // The simulated operator may intervene before the bound, and end an outage that the cluster would not have
        // ended. InvariantAfterOperatorIntervention is null until that operator steps in.
        var hasOperatorIntervened = truth.Exemptions.InvariantAfterOperatorIntervention is not null;
        _hasNeededOperator |= _hadOutageAtLastPoll && hasOperatorIntervened;
        _hadOutageAtLastPoll = partitions.Count > 0 && FindOutages().Any();
        if (partitions.Count == 0) _lackedSurvivorsAt = truth.Now;
        if (_hasReportedViolation || partitions.Count == 0) return null;
        _hasSeenSurvivableFault = true;
        var survivableSince = Math.Max(_faults.LastFaultAt, _lackedSurvivorsAt);
        foreach (var (service, downSince) in FindOutages())
        {
            if (!IsAllowedToRun(service, partitions)) _blockedByConstraintsAt[service.Id] = truth.Now;
            var lastObstacleAt = Math.Max(survivableSince, _blockedByConstraintsAt.GetValueOrDefault(service.Id));
            var waited = new TimeSpan(truth.Now - Math.Max(downSince, lastObstacleAt));
            var bound = RecoveryBound.ForService(service, truth, _faults.LongestSyncTime);
            if (waited <= bound) continue;

            // Consult the exemptions only after the bound has passed, because the run counts each exemption that it
            // grants. Once an exemption ends, the cluster gets the whole bound again
            // (scenario a-dead-board-delays-recovery-until-the-power-returns).
            if (!IsRecoveryRequired(service, FindWinners(partitions))) _excusedAt[service.Id] = truth.Now;
            var wasExcusedRecently = truth.Now - _excusedAt.GetValueOrDefault(service.Id) <= bound.Ticks;
            if (wasExcusedRecently) continue;
            _hasReportedViolation = true;
            return $"{service.Id} has served no client for {(truth.Now - downSince) / TimeSpan.TicksPerSecond} s, "
                + $"although {truth.Cluster.NamesOf(Union(partitions))} could run it "
                + $"(the bound is {(long)bound.TotalSeconds} s)";
        }

        return null;
    }

    /// <summary>
    /// Describes an outage that the cluster must still end, or returns null. Such an outage keeps the run going until
    /// the service is back, or until <see cref="Poll"/> has reported it.
    /// </summary>
    public string? Missing()
    {
        _faults.Update();
        var partitions = _faults.FindSurvivors();
        if (_hasReportedViolation || partitions.Count == 0) return null;
        var winners = FindWinners(partitions);
        return FindOutages()
            .Where(each => IsAllowedToRun(each.Service, partitions))
            .Where(each => IsRecoveryRequired(each.Service, winners))
            .Select(each => $"{each.Service.Id} serves no client")
            .FirstOrDefault();
    }

    public string? Overdue(TimeSpan waited) => null;

    private static NodeSet Union(IReadOnlyList<NodeSet> partitions) =>
        partitions.Aggregate((all, partition) => all | partition);

    /// <summary>
    /// Returns the nodes that must recover the services: the partition that has quorum, or all that may get it as long
    /// as none has won. The loser does not count, because constraints may need more nodes than the winner has
    /// (scenario <c>only-the-winner-of-a-split-can-run-a-resource</c>).
    /// </summary>
    private NodeSet FindWinners(IReadOnlyList<NodeSet> partitions)
    {
        var quorate = partitions.Where(partition => partition.Where(truth.Quorate) == partition).ToList();
        return quorate is [var winner] ? winner : Union(partitions);
    }

    private IEnumerable<(ClientService Service, long Since)> FindOutages() =>
        from service in truth.Availability.Services
        let since = truth.Availability.GetHistory(service.Id).DownSince
        where since is not null
        select (service, since.Value);

    /// <summary>Evaluates placement rules with the attributes and the clock of the lowest surviving member.</summary>
    private PlacementRuleEvaluator CreateRuleEvaluator(NodeSet survivors)
    {
        var referenceNode = (survivors - truth.RemoteNodes).Lowest;
        return new PlacementRuleEvaluator(
            truth.Cluster, truth.AttributesOn(referenceNode), truth.DateOn(referenceNode));
    }

    /// <summary>Returns whether the constraints allow the service to run, whichever partition wins.</summary>
    /// <param name="partitions">The partitions that may win.</param>
    private bool IsAllowedToRun(ClientService service, IReadOnlyList<NodeSet> partitions) => partitions.All(partition =>
    {
        var runnable = new RunnableNodes(truth, partition, CreateRuleEvaluator(partition));
        return service.Parts.All(part => !runnable.FindNodesAcceptingColocated(part.Group).IsEmpty);
    });

    /// <summary>
    /// Returns whether the survivors could take the next step towards running the service, and no exemption applies.
    /// </summary>
    private bool IsRecoveryRequired(ClientService service, NodeSet survivors)
    {
        var rules = CreateRuleEvaluator(survivors);
        var runnable = new RunnableNodes(truth, survivors, rules);
        var exemptions = new RecoveryExemptions(new RecoveryContext(truth, survivors, rules, runnable, NodeSet.Empty));

        var missingParts =
            service.Parts.Where(part => !truth.Availability.GetServingNodes(part).Overlaps(survivors)).ToList();

        // The service is down although each part runs on some survivor. No part is to blame, so the first one stands
        // for the service, and an exemption must cover all survivors.
        if (missingParts.Count == 0)
            return !exemptions.ExcusesOutage(service.Parts[0].Group, survivors, service.Parts[0].Role);
        return missingParts.Exists(
            part => !exemptions.ExcusesOutage(part.Group, GetEligibleNodes(part, runnable), part.Role));
    }

    /// <summary>
    /// Returns the nodes on which the part could take its role now. Its dependencies are judged separately.
    /// </summary>
    private NodeSet GetEligibleNodes(GroupPrefix part, RunnableNodes runnable)
    {
        var nodes = runnable.FindForGroup(part.Group);
        var lastMember = part.Group.Members[part.MemberCount - 1];
        var running = nodes & truth.ActiveOn(lastMember.Index);
        // If no instance runs yet, the next step is a plain start, whatever role the part needs.
        if (part.Role == Role.Started || running.IsEmpty) return nodes;
        if (part.Role == Role.Unpromoted) return nodes - truth.PromotedOn(lastMember.Index);

        // The part needs a primary. A single copy is, or must become, that primary.
        var standbys = running.Count < 2 ? NodeSet.Empty : running - truth.PromotedOn(lastMember.Index);
        var mustWait = StrictReplicationRule.MustWait(truth.Cluster, lastMember, standbys);
        return mustWait ? NodeSet.Empty : runnable.FindForPromotion(part.Group, nodes);
    }
}
