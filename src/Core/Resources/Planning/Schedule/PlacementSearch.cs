using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// The changes that let one more instance of the goal run. <paramref name="MovableRoles"/> has the indexes of the roles
/// that may be interrupted for that.
/// </summary>
internal sealed record PlacementSolution(ResourceRole Goal, PlacementChange[] Changes, SortedSet<int> MovableRoles);

/// <summary>
/// A bounded backtracking search for a placement in which one role, the goal, has one more instance. No other role may
/// lose an instance, except a clone that must avoid the goal. The search adds the instance, finds the first rule that
/// this breaks, and tries each change that would repair it, recursively. A role that does not run yet may go anywhere.
/// A running role may move only if the goal must share a node with it, which makes it part of the service that is down.
/// </summary>
/// <remarks>
/// <para>
/// For example, the goal <c>web</c> must run with <c>db</c>, which runs on n1, but only n2 allows <c>web</c>. The
/// search adds <c>web</c> to n2, which breaks the colocation. It repairs that by adding <c>db</c> to n2, which exceeds
/// the instance limit of <c>db</c>. It repairs that by removing <c>db</c> from n1.
/// </para>
/// <list type="bullet">
/// <item>A <i>role</i> is a resource, either in any role or only as the promoted instance.</item>
/// <item>A <i>change</i> adds a role to a node or removes it. <c>placement[role]</c> has the role's nodes after the
/// changes so far.</item>
/// <item>A <i>rule</i> lets its dependent (<c>web</c>) run only where one of its primaries (<c>db</c>) runs or, for an
/// anti-colocation, only where none does. If the rule <i>influences</i>, the primary may be moved for the
/// dependent.</item>
/// </list>
/// The search runs in up to three passes: the first interrupts no healthy instance, the second may move one, and the
/// third may also demote one.
/// </remarks>
internal sealed class PlacementSearch(PlacementRules rules, PlacementLimits limits, TrialPlacement placement)
{
    /// <summary>The most changes in one solution, which limits the depth of the recursion.</summary>
    private const int MaxChanges = 256;

    /// <summary>The changes on the current search path. The first one adds the goal.</summary>
    private readonly List<PlacementChange> _changes = [];

    /// <summary>The running instances that the schedule would have stopped, and that a solution has kept.</summary>
    private readonly SortedSet<(int Role, int Node)> _retainedInstances = [];

    // The remaining fields are the state of the current call of Solve.

    /// <summary>The indexes of the roles that may be interrupted.</summary>
    private SortedSet<int> _movableRoles = [];

    /// <summary>Whether the scheduler has refused a set of changes before.</summary>
    private Predicate<PlacementChange[]> _isRejected = _ => false;

    /// <summary>The worst interruption that the current pass allows.</summary>
    private Interruption _allowedInterruption;

    /// <summary>How many more rules and alternatives the current pass may examine.</summary>
    private int _budget;

    /// <summary>What a solution may interrupt. The milder kinds are tried first.</summary>
    private enum Interruption
    {
        None,
        Move,
        Demotion,
    }

    /// <summary>
    /// Searches for a way to add one instance of the goal. Applies the solution to the placement and returns it, or
    /// returns null and leaves the placement as it was.
    /// </summary>
    /// <param name="goal">The role that is to gain an instance.</param>
    /// <param name="budget">How many rules and alternatives each kind of interruption may examine.</param>
    /// <param name="isRejected">Whether the scheduler has refused these changes before.</param>
    public PlacementSolution? Solve(ResourceRole goal, int budget, Predicate<PlacementChange[]> isRejected)
    {
        if (placement[goal].Count >= limits.GetMaxInstances(goal)) return null;
        _isRejected = isRejected;
        _movableRoles = [];
        Interruption[] passes = [Interruption.None, Interruption.Move, Interruption.Demotion];
        foreach (var pass in passes)
        {
            _allowedInterruption = pass;
            _budget = budget;
            if (_allowedInterruption == Interruption.Move) _movableRoles = FindMovableRoles(goal);
            // The later passes can only help if some role may be interrupted.
            if (_allowedInterruption != Interruption.None && _movableRoles.Count == 0) return null;
            if (!TryAlternatives(GetAdditions(goal, limits.GetAllowedNodes(goal)), firstUnchecked: 0)) continue;

            // The pass has found a solution. Later searches must treat the running instances that it keeps as healthy.
            foreach (var (role, node, isAdded) in _changes)
                if (isAdded && limits.GetRunningNodes(role).Contains(node))
                    _retainedInstances.Add((role.Index, node.Index));
            var solution = new PlacementSolution(goal, [.. _changes], _movableRoles);
            _changes.Clear();
            return solution;
        }

        return null;
    }

    /// <summary>
    /// Returns the roles that may be moved for the goal: the primaries of its influencing rules. The search continues
    /// from each such primary, and from each primary that is down, because the goal needs that one to start too.
    /// </summary>
    private SortedSet<int> FindMovableRoles(ResourceRole goal)
    {
        SortedSet<int> movable = [];
        SortedSet<int> visited = [goal.Index];
        var pending = new Queue<ResourceRole>([goal]);
        while (pending.TryDequeue(out var role) && _budget > 0)
            foreach (var rule in rules.GetRulesForDependent(role)
                .Where(each => !each.IsAntiColocation || each.Influences))
                foreach (var primary in rule.Primaries)
                {
                    _budget--;
                    if (rule.Influences) movable.Add(primary.Index);
                    if ((rule.Influences || placement[primary].IsEmpty) && visited.Add(primary.Index))
                        pending.Enqueue(primary);
                }

        return movable;
    }

    /// <summary>Applies one alternative after the other, until one leads to a placement without a conflict.</summary>
    /// <param name="firstUnchecked">The first change that may still have a conflict.</param>
    private bool TryAlternatives(IEnumerable<PlacementChange> alternatives, int firstUnchecked)
    {
        foreach (var change in alternatives)
        {
            if (!TrySpendBudget() || _changes.Count == MaxChanges) return false;
            if (!IsPermitted(change)) continue;
            placement.Apply(change);
            _changes.Add(change);
            if (TryRepair(firstUnchecked)) return true;
            _changes.RemoveAt(_changes.Count - 1);
            placement.Undo(change);
        }

        return false;
    }

    /// <summary>Counts one unit of work. Returns false once the budget is used up.</summary>
    private bool TrySpendBudget()
    {
        _budget--;
        return _budget >= 0;
    }

    /// <summary>
    /// Resolves the conflicts of the changes from the index <paramref name="firstUnchecked"/> on. Returns whether that
    /// gives a solution that has not been refused before.
    /// </summary>
    private bool TryRepair(int firstUnchecked)
    {
        for (; firstUnchecked < _changes.Count; firstUnchecked++)
        {
            var (role, node, isAdded) = _changes[firstUnchecked];
            var alternatives = isAdded ? FindConflictOfAddition(role, node) : FindConflictOfRemoval(role);
            if (alternatives is not null) return TryAlternatives(alternatives, firstUnchecked);
        }

        return !_isRejected([.. _changes]);
    }

    private bool IsPermitted(PlacementChange change)
    {
        var (role, node, isAdded) = change;
        // Change each instance at most once on a path, or the search would undo its own changes.
        if (_changes.Exists(each => each.Role == role && each.Node == node)) return false;
        if (isAdded) return limits.GetAllowedNodes(role).Contains(node);
        if (limits.IsPinned(role, node)) return false;
        if (!IsHealthy(role, node)) return true;
        // The change removes a healthy instance, which the current pass must allow.
        var required = role.IsPromoted ? Interruption.Demotion : Interruption.Move;
        return _allowedInterruption >= required && _movableRoles.Contains(role.Index) && !RestartsOtherService(role);
    }

    /// <summary>Whether the role runs on the node, and the schedule or an earlier solution leaves it there.</summary>
    private bool IsHealthy(ResourceRole role, NodeId node) =>
        limits.GetUndisturbedNodes(role).Contains(node) || _retainedInstances.Contains((role.Index, node.Index));

    /// <summary>
    /// Whether moving the role would restart a healthy resource that is ordered after it. Returns false for a clone,
    /// which the scheduler judges later. Returns true if the budget runs out.
    /// </summary>
    private bool RestartsOtherService(ResourceRole role)
    {
        if (limits.GetMaxInstances(role with { IsPromoted = false }) != 1) return false;
        return rules.GetRulesForPrimary(role).Any(rule => !TrySpendBudget() || RestartsDependent(rule));
    }

    /// <summary>Whether the rule is an order with one primary, and its dependent runs and must not be moved.</summary>
    private bool RestartsDependent(PlacementRule rule) => rule is { IsOrder: true, Primaries: [_] }
        && !_movableRoles.Contains(rule.Dependent.Index)
        && !limits.GetUndisturbedNodes(rule.Dependent).IsEmpty;

    /// <summary>Checks an added instance against the instance limit, the rules and the node's capacity.</summary>
    /// <returns>
    /// The alternative changes that could resolve the first conflict. Null means that there is no conflict, and an
    /// empty list that the search must give up. The other <c>FindConflict</c> methods do the same.
    /// </returns>
    private IEnumerable<PlacementChange>? FindConflictOfAddition(ResourceRole role, NodeId node)
    {
        if (placement[role].Count > limits.GetMaxInstances(role)) return GetRemovals(role, placement[role]);
        foreach (var rule in rules.GetRulesForDependent(role))
            if (FindConflict(rule, node) is { } alternatives)
                return alternatives;

        // The new instance may also conflict with the dependents that must avoid this role.
        foreach (var rule in rules.GetRulesForPrimary(role))
        {
            if (!TrySpendBudget()) return [];
            if (!rule.IsAntiColocation) continue;
            var rivals = placement[rule.Dependent] & limits.GetNodesWithSameAttribute(node, rule.Attribute);
            if (!rivals.IsEmpty) return GetRemovals(rule.Dependent, rivals);
        }

        return placement.FindShortage(role, node) is { } capacityName ? GetEvictions(node, capacityName) : null;
    }

    /// <summary>Checks that a removed instance is replaced, and that the role's dependents can stay.</summary>
    private IEnumerable<PlacementChange>? FindConflictOfRemoval(ResourceRole role)
    {
        // The goal must gain an instance, and other roles must not lose one.
        var netGain = _changes.Where(each => each.Role == role).Sum(each => each.IsAdded ? 1 : -1);
        var isGoal = role == _changes[0].Role;
        var requiredGain = isGoal ? 1 : 0;
        if (netGain < requiredGain && !MayYieldToGoal(role)) return GetAdditions(role, limits.GetAllowedNodes(role));
        // The dependents of the role may have needed the removed instance.
        foreach (var rule in rules.GetRulesForPrimary(role).Where(each => !each.IsAntiColocation))
        {
            if (!TrySpendBudget()) return [];
            foreach (var node in placement[rule.Dependent])
                if (FindConflict(rule, node) is { } alternatives)
                    return alternatives;
        }

        return null;
    }

    /// <summary>
    /// Whether a clone may do without an instance that has yet to start, because it must avoid a service that would
    /// otherwise be down. The schedule has given the clone that node only because the service had no place.
    /// </summary>
    private bool MayYieldToGoal(ResourceRole role)
    {
        var (goal, goalNode, _) = _changes[0];
        // The clone must keep another instance, and the goal must be getting its first one.
        if (role == goal || role.IsPromoted || placement[role].IsEmpty || placement[goal].Count > 1) return false;
        // The clone gives up only the goal's node, where it does not run yet and where it must avoid the goal.
        return !limits.GetRunningNodes(role).Contains(goalNode)
            && _changes.TrueForAll(each => each.Role != role || each.Node == goalNode)
            && rules.GetRulesForPrimary(goal).Any(rule => rule.IsAntiColocation && rule.Dependent == role);
    }

    /// <summary>Checks the rule for the instance of its dependent on that node.</summary>
    private IEnumerable<PlacementChange>? FindConflict(PlacementRule rule, NodeId node)
    {
        if (!TrySpendBudget()) return [];
        if (rule.IsOnlyForStart && limits.GetRunningNodes(rule.Dependent).Contains(node)) return null;
        var sameLocationNodes = limits.GetNodesWithSameAttribute(node, rule.Attribute);
        var removeDependent = new PlacementChange(rule.Dependent, node, IsAdded: false);
        if (rule.IsAntiColocation)
        {
            var rivals = placement[rule.Primaries[0]] & sameLocationNodes;
            return rivals.IsEmpty ? null : GetRemovals(rule.Primaries[0], rivals).Append(removeDependent);
        }

        var primaryNodes = NodeSet.Empty;
        foreach (var primary in rule.Primaries) primaryNodes |= placement[primary] - limits.GetBlockedNodes(primary);
        if (primaryNodes.Overlaps(sameLocationNodes) && primaryNodes.Count >= rule.MinInstances) return null;
        // If a primary runs at the dependent's location already, only the count is too low, and any node will do.
        var allNodes = limits.GetNodesWithSameAttribute(node, attribute: null);
        var candidateNodes = primaryNodes.Overlaps(sameLocationNodes) ? allNodes : sameLocationNodes;
        return rule.Primaries.SelectMany(primary => GetAdditions(primary, candidateNodes)).Append(removeDependent);
    }

    /// <summary>
    /// Returns the possible additions of the role. The nodes on which it runs now come first, so that a settled cluster
    /// stays as it is.
    /// </summary>
    private IEnumerable<PlacementChange> GetAdditions(ResourceRole role, NodeSet nodes)
    {
        var candidates = (nodes & limits.GetAllowedNodes(role)) - placement[role];
        var running = candidates & limits.GetRunningNodes(role);
        return running.Select(CreateAddition).Concat((candidates - running).Select(CreateAddition));

        PlacementChange CreateAddition(NodeId node) => new(role, node, IsAdded: true);
    }

    private static PlacementChange[] GetRemovals(ResourceRole role, NodeSet nodes) =>
        nodes.Select(node => new PlacementChange(role, node, IsAdded: false));

    /// <summary>
    /// Yields the removals that would free the given capacity on a node. The enumeration is lazy: the search changes
    /// the placement, but has restored it whenever it reads the next element.
    /// </summary>
    private IEnumerable<PlacementChange> GetEvictions(NodeId node, string capacityName)
    {
        var startIndex = 0;
        while (placement.FindNextConsumer(node, startIndex) is { } resource && TrySpendBudget())
        {
            if (placement.UsesCapacity(resource, capacityName))
                yield return new PlacementChange(new ResourceRole(resource), node, IsAdded: false);
            startIndex = resource + 1;
        }
    }
}
