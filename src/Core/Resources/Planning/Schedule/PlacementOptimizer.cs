using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// Tries to improve a schedule that leaves a wanted role down (paper 4.4.5). Pacemaker's rules place one resource after
/// the other and never backtrack, so an early choice can block a later service. A <see cref="PlacementSearch"/>
/// proposes another placement, and the scheduler runs again with bans that force it. The new schedule is accepted only
/// if it runs more, and interrupts nothing but parts of the services that come up. Otherwise the proposal is rejected,
/// and the search is repeated a few times.
/// </summary>
/// <remarks>
/// A <i>role</i> is a resource, either started or promoted. A <i>goal</i> is a role that has too few instances. A
/// <i>solution</i> is a list of changes that gives one goal one more instance, and a <i>proposal</i> is the placement
/// after all solutions. A <i>component</i> is a set of resources whose placements can affect each other. A proposal
/// succeeds or fails separately in each component.
/// </remarks>
internal sealed class PlacementOptimizer
{
    /// <summary>The limit on proposals, each of which costs a full schedule.</summary>
    private const int MaxProposals = 6;

    /// <summary>
    /// The search steps that all goals share, and the minimum that each goal gets. This keeps the cost linear in the
    /// number of goals.
    /// </summary>
    private const int SharedBudget = 50_000, MinBudgetPerGoal = 200;

    /// <summary>The component number shared by all resources that use capacity, and those related to them.</summary>
    private const int CapacityComponent = -1;

    private readonly ClusterSchedule _original;
    private readonly SchedulerModel _model;
    private readonly PlacementLimits _limits;
    // The changes of solutions that the scheduler did not confirm. The search does not propose them again.
    private readonly List<PlacementChange[]> _rejected = [];

    // The model identifies each set of resources that constraints connect by its root, its lowest resource index. This
    // array maps a root to its component number. That is the root itself, except that all sets whose resources compete
    // for capacity are merged into CapacityComponent.
    private readonly int[] _componentByRoot;

    private PlacementOptimizer(ClusterSchedule original)
    {
        _original = original;
        _model = original.Input.Model;
        _limits = new PlacementLimits(original);
        _componentByRoot = [.. Enumerable.Range(0, _model.ComponentByResource.Length)];
        if (!original.State.Options.CountsCapacity) return;
        foreach (var resource in _model.Cluster.Resources)
            if (resource.Utilization.Count > 0)
                _componentByRoot[_model.ComponentByResource[resource.Index]] = CapacityComponent;
    }

    /// <summary>
    /// Returns a schedule that runs more than the original, or the original if none is found.
    /// <paramref name="computeWithBans"/> computes a schedule with additional bans.
    /// </summary>
    public static ClusterSchedule Optimize(
        ClusterSchedule original, Func<List<DynamicScore>, ClusterSchedule> computeWithBans)
    {
        List<ResourceRole>? goals = null;
        // Each resource has two roles: started and promoted.
        var roleCount = 2 * original.Input.Model.ComponentByResource.Length;
        for (var index = 0; index < roleCount; index++)
        {
            if (!PlacementLimits.LacksInstances(ResourceRole.FromIndex(index), original)) continue;
            goals ??= [];
            goals.Add(ResourceRole.FromIndex(index));
        }
        return goals is null ? original : new PlacementOptimizer(original).Optimize(goals, computeWithBans);
    }

    private ClusterSchedule Optimize(
        List<ResourceRole> goals, Func<List<DynamicScore>, ClusterSchedule> computeWithBans)
    {
        // Goals that run now, but that the schedule would stop, come first. Otherwise they could lose their node to a
        // goal that is down.
        goals =
        [
            .. goals.OrderByDescending(LosesRunningInstance)
                .ThenByDescending(goal => _model.GroupOf(goal.Resource).Priority),
        ];
        for (var proposal = 1; ; proposal++)
        {
            var placement = new TrialPlacement(_original);
            var solutions = Search(goals, placement);
            if (solutions.Count == 0) return _original;
            var bans = CreateBans(placement, solutions);
            var schedule = computeWithBans(bans);
            var failedComponents = FindFailedComponents(schedule, placement, solutions);
            if (failedComponents.Count == 0)
                return TryAdmitUniqueInstances(bans, placement, solutions, computeWithBans) ?? schedule;
            if (proposal == MaxProposals) return _original;

            // Before the last proposal, drop the goals that keep failing, so that they do not block unrelated services.
            if (proposal == MaxProposals - 1)
                goals.RemoveAll(goal => failedComponents.Contains(GetComponent(goal.Resource)));

            // Reject one solution in each failed component, so that the next search proposes something else there.
            foreach (var component in solutions.GroupBy(each => GetComponent(each.Goal.Resource)))
                if (failedComponents.Contains(component.Key))
                    _rejected.Add(FindFailedSolution([.. component], schedule, placement).Changes);
        }
    }

    /// <summary>
    /// Returns a schedule for the same proposal without the bans of the groups that it leaves down, or null if that is
    /// needless or spoils the proposal. The search never adds an instance of a globally unique clone, although a
    /// solution may have started its prerequisite (scenario <c>a-unique-instance-follows-a-better-placement</c>).
    /// </summary>
    private ClusterSchedule? TryAdmitUniqueInstances(
        List<DynamicScore> bans, TrialPlacement placement, List<PlacementSolution> solutions,
        Func<List<DynamicScore>, ClusterSchedule> computeWithBans)
    {
        if (!bans.Exists(ban => IsLeftDown(ban) && _model.Groups[ban.Group].Instance is not null)) return null;
        var schedule = computeWithBans(bans.FindAll(ban => !IsLeftDown(ban)));
        return FindFailedComponents(schedule, placement, solutions).Count == 0 ? schedule : null;

        bool IsLeftDown(DynamicScore ban) =>
            placement[new ResourceRole(_model.Groups[ban.Group].Members[0].Index)].IsEmpty;
    }

    private bool LosesRunningInstance(ResourceRole goal) =>
        !(_limits.GetRunningNodes(goal) - _original.GetFinalNodes(goal)).IsEmpty;

    /// <summary>Returns the first solution whose goal the schedule misses, or else the last solution.</summary>
    private static PlacementSolution FindFailedSolution(
        List<PlacementSolution> solutions, ClusterSchedule schedule, TrialPlacement placement) =>
        solutions.Find(each => schedule.GetFinalNodes(each.Goal).Count < placement[each.Goal].Count) ?? solutions[^1];

    private int GetComponent(int resource) => _componentByRoot[_model.ComponentByResource[resource]];

    /// <summary>Adds as many instances of each goal to the placement as possible, and returns the solutions.</summary>
    private List<PlacementSolution> Search(List<ResourceRole> goals, TrialPlacement placement)
    {
        var search = new PlacementSearch(_model.PlacementRules, _limits, placement);
        var budget = Math.Max(MinBudgetPerGoal, SharedBudget / Math.Max(1, goals.Count));
        // The rejected solutions are indexed by their first change, for a fast look-up.
        var rejected = _rejected.ToLookup(changes => changes[0]);
        List<PlacementSolution> solutions = [];
        foreach (var goal in goals)
            while (search.Solve(goal, budget, IsRejected) is { } found)
                solutions.Add(found);
        return solutions;

        bool IsRejected(PlacementChange[] candidate) => rejected[candidate[0]].Any(candidate.SequenceEqual);
    }

    /// <summary>Bans each role of the changed components from all nodes but those of the placement.</summary>
    private List<DynamicScore> CreateBans(TrialPlacement placement, List<PlacementSolution> solutions)
    {
        var solutionsByComponent = solutions.ToLookup(each => GetComponent(each.Goal.Resource));
        var goalsByChangedResource = solutions
            .SelectMany(each => each.Changes.Select(change => (change.Role.Resource, each.Goal)))
            .ToLookup(each => each.Resource, each => each.Goal);
        List<DynamicScore> bans = [];
        foreach (var group in _model.Groups)
        {
            var firstMember = group.Members[0].Index;
            // A group is left alone if no solution has changed its component.
            if (solutionsByComponent[GetComponent(firstMember)].FirstOrDefault() is not { } solution) continue;
            // The bans name the goal for which the group was moved, so that explanations can show it.
            var goal = goalsByChangedResource[firstMember].DefaultIfEmpty(solution.Goal).Last();
            var reason = new Reason(ReasonKind.Reconsidered, _model.Cluster.Resources[goal.Resource].Id);

            // A member of a group runs only where all earlier members run (remainingNodes). So it needs a ban only for
            // the remaining nodes on which it is not placed. The first member's ban applies to the whole group, which
            // DynamicScore expresses with the member index -1.
            var remainingNodes = _model.Cluster.AllNodes;
            foreach (var member in group.Members)
            {
                var placedNodes = placement[new ResourceRole(member.Index)];
                if (!placedNodes.Contains(remainingNodes))
                {
                    var memberIndex = member.Index == firstMember ? -1 : member.Index;
                    var banned = remainingNodes - placedNodes;
                    bans.Add(
                        new DynamicScore(group.Index, memberIndex, banned, Score.MinusInfinity, Role.Unknown, reason));
                }

                remainingNodes &= placedNodes;
            }

            // Force the promoted role too, except for an instance of a globally unique clone, which is never changed.
            if (group is not { IsPromotable: true, Instance: null }) continue;
            var unpromoted = _model.Cluster.AllNodes - placement[new ResourceRole(firstMember, IsPromoted: true)];
            bans.Add(new DynamicScore(group.Index, Member: -1, unpromoted, Score.MinusInfinity, Role.Promoted, reason));
        }

        return bans;
    }

    /// <summary>Returns the components in which the schedule runs less than was proposed, or interrupts more.</summary>
    private SortedSet<int> FindFailedComponents(
        ClusterSchedule schedule, TrialPlacement placement, List<PlacementSolution> solutions)
    {
        SortedSet<int> failedComponents = [];
        var roleCount = 2 * _model.ComponentByResource.Length;
        for (var index = 0; index < roleCount; index++)
        {
            var role = ResourceRole.FromIndex(index);
            if (schedule.GetFinalNodes(role).Count < placement[role].Count)
                failedComponents.Add(GetComponent(role.Resource));
        }

        // The new schedule may stop only what the original stops too, or what a solution was allowed to move.
        SortedSet<int> movable = [.. solutions.SelectMany(each => each.MovableRoles)];
        foreach (var (role, node) in PlacementLimits.GetStoppedRoles(schedule))
            if (!_limits.IsStoppedOn(role, node) && !movable.Contains(role.Index))
                failedComponents.Add(GetComponent(role.Resource));
        return failedComponents;
    }
}
