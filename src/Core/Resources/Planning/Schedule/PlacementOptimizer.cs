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
    private readonly PlacementLimits _options;
    // The changes of solutions that the scheduler did not confirm. The search does not propose them again.
    private readonly List<PlacementChange[]> _rejected = [];

    // A component is a set of resources whose placements can affect each other. Resources that constraints connect form
    // one, which is identified by its root (its lowest resource index). This array maps each root to itself, except
    // that all roots whose resources compete for capacity map to CapacityComponent.
    private readonly int[] _componentByRoot;

    private PlacementOptimizer(ClusterSchedule original)
    {
        _original = original;
        _model = original.Input.Model;
        _options = new PlacementLimits(original);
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
        // A goal is a role that has too few instances. Each resource has two roles: started and promoted.
        for (var index = 0; index < 2 * original.Input.Model.ComponentByResource.Length; index++)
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
            var schedule = computeWithBans(CreateBans(placement, solutions));
            var failedComponents = FindFailedComponents(schedule, placement, solutions);
            if (failedComponents.Count == 0) return schedule;
            if (proposal == MaxProposals) return _original;

            // The last proposal leaves out what keeps failing, so that it does not hold up unrelated services.
            if (proposal == MaxProposals - 1)
                goals.RemoveAll(goal => failedComponents.Contains(GetComponent(goal.Resource)));
            foreach (var component in solutions.GroupBy(each => GetComponent(each.Goal.Resource)))
                if (failedComponents.Contains(component.Key))
                    _rejected.Add(FindFailedSolution([.. component], schedule, placement).Changes);
        }
    }

    private bool LosesRunningInstance(ResourceRole goal) =>
        !(_options.GetRunningNodes(goal) - _original.GetFinalNodes(goal)).IsEmpty;

    /// <summary>Returns the first solution whose goal the schedule misses, or else the last solution.</summary>
    private static PlacementSolution FindFailedSolution(
        List<PlacementSolution> solutions, ClusterSchedule schedule, TrialPlacement placement) =>
        solutions.Find(each => schedule.GetFinalNodes(each.Goal).Count < placement[each.Goal].Count) ?? solutions[^1];

    private int GetComponent(int resource) => _componentByRoot[_model.ComponentByResource[resource]];

    /// <summary>Adds as many instances of each goal to the placement as possible, and returns the solutions.</summary>
    private List<PlacementSolution> Search(List<ResourceRole> goals, TrialPlacement placement)
    {
        var search = new PlacementSearch(_model.PlacementRules, _options, placement);
        var budget = Math.Max(MinBudgetPerGoal, SharedBudget / Math.Max(1, goals.Count));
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
        var goalsByChangedResource =
            solutions.SelectMany(each => each.Changes, (each, change) => (change.Role.Resource, each.Goal))
                .ToLookup(each => each.Resource, each => each.Goal);
        List<DynamicScore> bans = [];
        foreach (var group in _model.Groups)
        {
            var firstMember = group.Members[0].Index;
            if (solutionsByComponent[GetComponent(firstMember)].FirstOrDefault() is not { } solution) continue;
            // The bans name the goal for which the group was moved, so that explanations can show it.
            var goal = goalsByChangedResource[firstMember].DefaultIfEmpty(solution.Goal).Last();
            var reason = new Reason(ReasonKind.Reconsidered, _model.Cluster.Resources[goal.Resource].Id);
            var remainingNodes = _model.Cluster.AllNodes;
            // remainingNodes has the nodes on which all earlier members are placed. Each member is banned from those of
            // them on which it is not placed itself. The ban of the first member applies to the whole group, which a
            // member index of -1 stands for.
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
        for (var index = 0; index < 2 * _model.ComponentByResource.Length; index++)
        {
            var role = ResourceRole.FromIndex(index);
            if (schedule.GetFinalNodes(role).Count < placement[role].Count)
                failedComponents.Add(GetComponent(role.Resource));
        }
        SortedSet<int> movable = [.. solutions.SelectMany(each => each.MovableRoles)];
        foreach (var (role, node) in PlacementLimits.GetStoppedRoles(schedule))
            if (!_options.IsStoppedOn(role, node) && !movable.Contains(role.Index))
                failedComponents.Add(GetComponent(role.Resource));
        return failedComponents;
    }
}
